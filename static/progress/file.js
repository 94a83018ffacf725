// Saves progress to a file, loads it, and clears it. It is the last part of the script that progress.js loads on demand.
/* global bookProgress, keepBetter, mergePage, pageRecord, withoutCopied */
(() => {
  const store = bookProgress;
  /** @type {(english: string, values?: object) => string} */
  const word = Reflect.get(globalThis, "bookSay");
  const { book } = store;

  const FILE_BYTES_MAX = 5_000_000;

  /**
   * A URL identifies a site, except on the reader's own computer, where it serves one project after another.
   * @param {string} root
   */
  const isPublic = (root) => !/^$|(^|\.)localhost$|^(127|0)\.[\d.]+$|^\[::1]$/.test(new URL(root).hostname);

  /**
   * Returns the keys under which this browser has stored the progress of the site at a URL, newest first.
   * @param {string} root
   * @returns {string[]}
   */
  const booksAt = (root) => [(isPublic(root) && store.readKey(`books:${root}`)) || book].flat();

  /** @param {string} key */
  const isCurrentBook = (key) => Object.keys(localStorage).some((name) => name.startsWith("books:") && store.readKey(name)?.[0] === key);

  /** The editors on this page may hold code that could not be stored. @returns {CodeStore[]} */
  const editors = () => Reflect.get(globalThis, "bookCodeStores") ?? [];

  /**
   * Drops the invalid fields of the exercises, which the store passes on unread.
   * @param {ReaderProgress} data
   */
  const withValidCode = (data) => {
    const text = (/** @type {unknown} */ value) => (typeof value === "string" ? value : undefined);
    for (const [name, { code, passed, earlier, page, carried }] of Object.entries(data.exercises)) {
      const versions = [earlier].flat().filter((version) => typeof version === "string");
      data.exercises[name] = { code, passed: passed === true, earlier: versions, page: text(page), carried: text(carried) };
    }
    return data;
  };

  const loadWithEditors = () => {
    const data = withValidCode(store.load());
    for (const editor of editors()) editor.exportTo(data.exercises);
    return data;
  };

  /**
   * Lists what some progress contains. The originals of what was copied to another page don't count.
   * @param {ReaderProgress} data
   * @param {HTMLElement} tools
   */
  const summarize = (data, tools) => {
    const isBesideExercise = "backup" in tools.dataset;
    const pages = Object.values(data.pages).map(withoutCopied);
    const count = (/** @type {Record<string, SlotValue>[]} */ parts) =>
      parts.flatMap(Object.values).filter((value) => value && value !== "seen").length;
    const part = (/** @type {string} */ text, /** @type {number} */ count, showsZero = !isBesideExercise) =>
      count || showsZero ? [word(text, { count })] : [];
    const solved = Object.values(data.missions).join(" ").split(" ").filter(Boolean);
    return [
      ...part("{count} module done|{count} modules done", pages.filter((page) => page.done).length),
      ...part("{count} answer|{count} answers", count([data.answers, ...pages.map((page) => page.marks)])),
      ...part("{count} task|{count} tasks", count(pages.map((page) => page.tasks))),
      ...part("{count} mission|{count} missions", solved.length, false),
      ...part("{count} exercise|{count} exercises", Object.keys(data.exercises).length, isBesideExercise),
    ].join(", ");
  };

  /**
   * The reader's code stays in the editor, which offers the other code as an earlier version, unless it is only the starter.
   * @param {string} name
   * @param {SavedCode} own
   * @param {SavedCode} added
   * @returns {SavedCode}
   */
  const mergeCode = (name, own, added) => {
    const withoutSpaces = (code = "") => code.replace(/\s/g, "");
    const isStarter = editors().some((editor) => editor.name === name && withoutSpaces(editor.starter) === withoutSpaces(own.code));
    const shown = isStarter || !own.code.trim() ? added : own;
    const earlier = [...new Set([...own.earlier, ...added.earlier, added.code])].filter((code) => code !== shown.code);
    return { ...shown, page: own.page ?? added.page, passed: own.passed || added.passed, earlier };
  };

  /**
   * Adds other progress to the reader's, and keeps the better of two values.
   * @param {ReaderProgress} added
   */
  const add = (added) => {
    const data = loadWithEditors();
    for (const [key, other] of Object.entries(added.pages)) {
      const page = pageRecord(data, key);
      mergePage(data, page, other);
      page.renamedTo ||= other.renamedTo;
    }
    for (const [id, mark] of Object.entries(added.answers)) keepBetter([data.answers, id], mark);
    for (const [demo, ids] of Object.entries(added.missions)) {
      data.missions[demo] = [...new Set(`${data.missions[demo] ?? ""} ${ids}`.trim().split(" "))].join(" ");
    }
    for (const [name, code] of Object.entries(added.exercises)) data.exercises[name] = mergeCode(name, data.exercises[name] ?? code, code);
    data.last ??= added.last;

    const isStored = store.save(data, true) && store.save(store.load());
    for (const editor of editors()) editor.importFrom(data.exercises);
    const hasHiddenCode = Object.entries(added.exercises).some(([name, { code }]) => data.exercises[name].code !== code);
    return { isStored, hasHiddenCode };
  };

  /**
   * @param {File} chosen
   * @returns {Promise<any>} `null` if the file is not JSON, or far too large
   */
  const readFile = async (chosen) => {
    try {
      return chosen.size < FILE_BYTES_MAX ? JSON.parse(await chosen.text()) : null;
    } catch {
      return null;
    }
  };

  /** @type {Record<string, (tools: HTMLElement, root: string, chosen: File) => string | Promise<string>>} each returns what to tell the reader */
  const actions = {
    export(tools, root) {
      const data = loadWithEditors();
      const text = JSON.stringify(
        { format: "book-progress", version: 2, book, root: isPublic(root) ? root : undefined, ...store.format(data) },
        null,
        2,
      );
      const link = document.createElement("a");
      link.href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
      link.download = `${book.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-")}-progress.json`;
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
      return word("Saved as {file}: {what}.", { file: link.download, what: summarize(data, tools) });
    },

    async import(tools, root, chosen) {
      const [found, file] = [await readFile(chosen), chosen.name];
      if (found?.format !== "book-progress" || ![1, 2].includes(found.version) || typeof found.book !== "string") {
        return word("“{file}” is not a progress file. Nothing was changed.", { file });
      }
      const isOwn = found.book === book || booksAt(root).includes(found.book) || found.root === root;
      if (!isOwn) return word("“{file}” is from another book, “{book}”. Nothing was changed.", { file, book: found.book });

      const added = withValidCode(store.parse(found));
      const { isStored, hasHiddenCode } = add(added);
      // The index shows the file's progress either way, so the reader must not miss the warning.
      if (!isStored) Object.assign(tools, { open: true });
      const outcome = isStored
        ? word("Added to your progress: {what}.", { what: summarize(added, tools) })
        : word("This browser can’t store “{file}”, so its progress lasts only until you leave this page.", { file });
      if (!hasHiddenCode) return outcome;
      return `${outcome} ${word("Where you already had code, the editor still shows it. Select “Restore my code” to get the file’s.")}`;
    },

    ask(tools) {
      const dialog = /** @type {HTMLDialogElement} */ (tools.querySelector("dialog"));
      const warning = word("This deletes {what}. You can’t undo this without a saved file.", { what: summarize(store.load(), tools) });
      dialog.querySelector("p")?.replaceChildren(warning);
      dialog.showModal();
      return "";
    },

    clear(_, root) {
      store.save(store.parse(), true);
      // A former title would bring its progress back if it were restored. Another site may still have that title.
      for (const former of booksAt(root).filter((former) => former !== book && !isCurrentBook(former))) {
        for (const part of ["progress", "answers", "exercises", "fingerprints", "adopted"]) localStorage.removeItem(`${part}:${former}`);
      }
      return word("Cleared.");
    },
  };

  /**
   * Hashes the progress under a key with FNV-1a, without the parts that a mere visit changes.
   * @param {string} key
   */
  const checksum = (key) => {
    const { pages, answers, missions, exercises } = store.format(store.read(key));
    let hash = 0x811c9dc5;
    for (const character of JSON.stringify([pages, answers, missions, exercises]))
      hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193);
    return hash;
  };

  /**
   * Whether the author has set a new `progress_key` since the reader's last visit, which starts a new course.
   * A site of 0.11 stored no `course`. Its author was free to change the key, so its progress still carries over.
   * @param {string} root
   */
  const isNewCourse = (root) => {
    const [former] = booksAt(root);
    return "ownKey" in document.documentElement.dataset && former !== book && store.readKey(`course:${root}`) === former;
  };

  /**
   * Adds the progress that the site stored under its former title, if it has a new one.
   * @param {string} root
   */
  const adopt = (root) => {
    const books = isNewCourse(root) ? [book] : booksAt(root);
    const [former] = books;
    if (former !== book) {
      // What this or another site left under the title lives on under its next one, unless somebody has added to it since.
      const isLeftOver = store.readKey(`adopted:${book}`) === checksum(book) && !isCurrentBook(book);
      if (isLeftOver) store.save(store.parse(), true);
      if (!add(withValidCode(store.read(former))).isStored) return;
      store.write({ adopted: checksum(former) }, former);
      localStorage.removeItem(`adopted:${book}`);
    }
    store.write({ books: [...new Set([book, ...books])], course: book }, root);
  };

  Object.assign(store, { actions, adopt });
})();

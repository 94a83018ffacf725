// What the reader has done: modules finished, answers judged by the reader's own word, tasks ticked, missions of demos solved, and
// the place of the last visit. It stays in this browser, under addresses relative to the book's root, so that it holds at any path and from disk;
// it leaves only as a file that the reader saves.
(() => {
  const word = bookSay;
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const { book } = document.documentElement.dataset;
  const { page: here } = document.body.dataset;
  const KEY = `progress:${book}`;
  // What version 2 added has its own keys, because a tab with an older script drops unknown fields from KEY.
  const ANSWERS = `answers:${book}`;
  const EXERCISES = `exercises:${book}`;

  const said = document.getElementById('_said');
  const say = (text) => {
    said.textContent = '';
    setTimeout(() => (said.textContent = text), 50);
  };
  const make = (name, className, text = '') => Object.assign(document.createElement(name), { className, textContent: text });
  const button = (className, text, act) => {
    const element = Object.assign(make('button', className, text), { type: 'button' });
    element.addEventListener('click', act);
    return element;
  };

  // ---- what is kept: { pages: { address: { done, marks: { question: "right" }, tasks: { id: true } } },
  // missions: { demo: 'one another' }, last: { page, id, text }, answers: { questionId: "right" },
  // exercises: { name: { code, passed, earlier: [code], page, carried } } }

  const entries = (value) => (value && typeof value === 'object' ? Object.entries(value) : []);
  const pick = (values, allowed) =>
    Object.fromEntries(entries(values).filter(([name, value]) => /^[\w-]{1,80}$/.test(name) && allowed.includes(value)));
  // Storage and files can hold anything, so only what is known gets in.
  const clean = (data) => {
    const pages = {};
    for (const [address, page] of entries(data?.pages)) {
      if (!address.endsWith('.html')) continue;
      const kept = { done: page?.done === true, marks: pick(page?.marks, ['right', 'wrong']), tasks: pick(page?.tasks, [true, false]) };
      if (kept.done || entries(kept.marks).length || entries(kept.tasks).length) pages[address] = kept;
    }
    const names = (value) => (typeof value === 'string' && /^[\w -]{1,500}$/.test(value) ? value : '');
    // A demo may be called as what every object has.
    const missions = { __proto__: null, ...Object.fromEntries(entries(data?.missions).filter(([demo, ids]) => names(demo) && names(ids))) };
    const said = (value) => (typeof value === 'string' ? value.slice(0, 1_000) : '');
    const { page, id, text } = data?.last ?? {};
    const last = said(page) ? { page: said(page), id: said(id), text: said(text).slice(0, 200) } : null;
    const exercises = { __proto__: null };
    for (const [name, exercise] of entries(data?.exercises)) {
      if (!/^[\w-]{1,80}$/.test(name) || typeof exercise?.code !== 'string') continue;
      const earlier = [exercise.earlier].flat().filter((code) => typeof code === 'string');
      exercises[name] = { code: exercise.code, passed: exercise.passed === true, earlier };
      for (const key of ['page', 'carried']) if (said(exercise[key])) exercises[name][key] = said(exercise[key]);
    }
    return { pages, missions, last, answers: { __proto__: null, ...pick(data?.answers, ['right', 'wrong']) }, exercises };
  };

  // Moves each answer that is stored by position to the id of the question that was there.
  const migrate = (data) => {
    for (const { dataset } of all('[data-id][data-was]')) {
      const [, address, position] = /(.*)#(.*)/.exec(dataset.was) ?? [];
      const marks = data.pages[address]?.marks;
      if (!marks?.[position]) continue;
      data.answers[dataset.id] = marks[position];
      delete marks[position];
    }
    return data;
  };

  // If storage is forbidden or full, progress lasts as long as the page.
  let memory;
  const load = () => {
    if (memory) return memory;
    const read = (key) => {
      try {
        return JSON.parse(localStorage.getItem(key));
      } catch {
        return null;
      }
    };
    return migrate(clean({ ...read(KEY), answers: read(ANSWERS), exercises: read(EXERCISES) }));
  };
  // exercise.js writes the exercises, so they are saved here only on request.
  const save = (data, withExercises) => {
    const { answers, exercises, ...rest } = data;
    try {
      // Answers go first, so that a migrated answer is never in neither place.
      localStorage.setItem(ANSWERS, JSON.stringify(answers));
      localStorage.setItem(KEY, JSON.stringify(rest));
      if (withExercises) localStorage.setItem(EXERCISES, JSON.stringify(exercises));
    } catch {
      memory = data;
    }
  };
  const page = (data, address = here) => data.pages[address] ?? { done: false, marks: {}, tasks: {} };
  // A question's answer is stored under its id, or else under its page and position.
  const markOf = (data, { dataset }) => (dataset.id ? data.answers[dataset.id] : page(data, dataset.page).marks[dataset.question ?? dataset.name]);
  const setMark = (data, { dataset }, value) => {
    if (dataset.id) data.answers[dataset.id] = value;
    else page(data).marks[dataset.question] = value;
  };
  const hasAnswered = (data, address) =>
    entries(page(data, address).marks).length > 0 || all('#_still [data-id]').some((item) => item.dataset.page === address && markOf(data, item));
  // Another tab may have written since, so every change starts from what is stored now.
  const change = (edit) => {
    const data = load();
    edit((data.pages[here] = page(data)), data);
    const kept = clean(data);
    save(kept);
    show(kept);
  };

  // ---- ticks in the navigation and on the cards

  const nav = document.getElementById('_nav');
  const links = new Map(all('a[data-page]', nav ?? undefined).map((link) => [link.dataset.page, link]));
  const titles = new Map([...links].map(([address, link]) => [address, link.textContent.trim()]));
  const cards = all('.module-card[data-page]');
  const listedLinks = all('.prose :is(td, li) > a:not(nav a, [data-page])');
  // Paths are compared without the suffix that depends on the site's URL style.
  const barePath = ({ pathname }) => pathname.replace(/(\/index)?\.html$|\/$/, '');
  const pathOf = (address) => barePath(new URL(`file:///${address}`));
  const rootPath = barePath(location).slice(0, -pathOf(here).length || undefined);

  const mark = (host, word, className) => {
    host.querySelector(':scope > .state')?.remove();
    if (word) host.append(make('span', `state ${className}`, word));
  };
  const showTicks = (data) => {
    const solved = new Set(Object.values(data.exercises).map((exercise) => exercise.passed && exercise.page && rootPath + pathOf(exercise.page)));
    const solvedWord = (link) => solved.has(barePath(link)) && ` (${word('Solved')})`;
    for (const [address, link] of links) mark(link, page(data, address).done ? ` (${word('done')})` : solvedWord(link), 'tick');
    for (const link of listedLinks) mark(link, link.pathname !== location.pathname && link.host === location.host && solvedWord(link), 'tick');
    for (const card of cards) {
      const { page: address } = card.dataset;
      const { done, tasks } = page(data, address);
      const begun = data.last?.page === address || hasAnswered(data, address) || entries(tasks).length > 0 || hasSolved(data, address);
      card.classList.toggle('done', done);
      mark(card, done ? word('Done') : begun && word('Started'), done ? 'is-done' : 'is-begun');
    }
  };

  // ---- index: how far, and where to go on

  const panel = document.getElementById('_reader');
  const showPanel = (data) => {
    if (!panel) return;
    const below = all('a[data-kind="module"]', links.get(here)?.closest('li'));
    const modules = (cards.length ? cards : below).map((element) => element.dataset.page).filter((address) => address !== here);
    const done = modules.filter((address) => page(data, address).done).length;
    const bar = panel.querySelector('progress');
    bar.max = modules.length || 1;
    bar.value = done;
    panel.querySelector('.how-far').textContent = word('{done} of {count} module done|{done} of {count} modules done', { done, count: modules.length });

    let { page: target, id, text } = data.last ?? {};
    let label = word('Continue where you left off');
    if (!modules.includes(target) || page(data, target).done) {
      const rest = [...modules.slice(modules.indexOf(target) + 1), ...modules];
      target = rest.find((address) => !page(data, address).done);
      [id, text, label] = ['', '', word(done ? 'Next' : 'Start with')];
    }
    const link = links.get(target);
    const go = panel.querySelector('a');
    go.hidden = !link;
    if (link) {
      go.href = link.getAttribute('href') + (id && `#${encodeURIComponent(id)}`);
      go.replaceChildren(make('span', 'label', label), make('span', 'where', titles.get(target)), make('span', 'at', text));
    }
    document.documentElement.toggleAttribute('data-reader', Boolean(modules.length && (data.last || done)));
  };

  // ---- graded questions: the build puts the correct choices, or the accepted range, on the answer's <details>

  const answerOf = (question) => question.querySelector('details.answer') ?? question.querySelector('details');

  // Returns a copy of a choice's explanation, without an opening such as “Option 2 is wrong because”.
  const reason = (answer, choice) => {
    const copy = answer.querySelector(`[data-reason="${choice}"]`)?.cloneNode(true);
    if (!copy) return [];
    const opening = new RegExp(`^(?:\\S+\\s+){${copy.dataset.skip}}(.?)`, 'u');
    const first = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT).nextNode();
    first.data = first.data.replace(opening, (_, letter) => letter.toUpperCase());
    return copy.childNodes;
  };

  // Moves the choices, which are list items or lettered lines of paragraphs, into a list without bullets.
  const listOf = (choices) => {
    const list = make('ol', '');
    if (choices[0].matches('li')) {
      choices[0].parentElement.replaceWith(list);
      list.append(...choices);
      return list;
    }
    (choices.at(-1).closest('p') ?? choices.at(-1)).after(list);
    for (const choice of choices) {
      const paragraph = choice.closest('p');
      if (choice.previousElementSibling?.matches('br')) choice.previousElementSibling.remove();
      list.appendChild(make('li', '')).append(choice);
      if (paragraph && !paragraph.textContent.trim() && !paragraph.children.length) paragraph.remove();
    }
    return list;
  };

  const addChoices = (question, answer, report) => {
    const choices = all('[data-choice]', question);
    const correct = answer.dataset.correct.split(' ');
    const count = 'any' in answer.dataset ? 1 : correct.length;
    // Only a numbered list has a start.
    let number = choices[0].parentElement.start;
    const list = listOf(choices);
    list.className = 'choices';
    for (const choice of choices) {
      // A task's checkbox would give the answer away.
      for (const box of all('input[id^="_task-"]', choice)) box.remove();
      for (const label of all('label[for^="_task-"]', choice)) label.replaceWith(...label.childNodes);
      choice.classList.remove('task');
      const pick = button('pick', '', () => {
        const isRight = correct.includes(choice.dataset.choice);
        pick.dataset.mark = isRight ? 'right' : 'wrong';
        const right = all('.pick[data-mark="right"]', list).length;
        const open = isRight ? count - right : 0;
        const rest = open > 0 ? [`${word('{right} of {count} right, {open} to go', { right, count, open })}. `] : [];
        report(isRight, [...rest, ...reason(answer, choice.dataset.choice)], open <= 0);
      });
      if (number >= 0) pick.dataset.number = number++;
      pick.append(...(choice.querySelector(':scope > p:only-child') ?? choice).childNodes);
      choice.replaceChildren(pick);
    }
    return list;
  };

  // Returns the value of a reader's text, or NaN. Only a number such as 1,250 depends on the page's separator of thousands.
  const valueOf = (typed, { unit = '', group = ',' }) => {
    const text = typed.normalize('NFKC').replace(/[−–]/g, '-').replace(/(?<=\d)[\s'’_](?=\d{3})|^\s*[~≈]|\p{Sc}/gu, '').trim();
    const [, sign, digits, exponent = '', divisor = 1, suffix] = /^([-+]?)\s*([\d.,]*\d)\.?(e[-+]?\d+)?(?:\s*[/⁄]\s*(\d+))?\s*(\D*\d?)$/i.exec(text) ?? [];
    const singular = (name) => name.normalize('NFKC').toLowerCase().replace(/(?<=\p{L}{3})s$/u, '');
    if (!digits || (suffix && singular(suffix) !== singular(unit))) return NaN;
    const forms = [
      /^(?:[1-9]\d{0,2}(?:,\d{2,3})*,\d{3}|\d*)(?:\.\d+)?$/.test(digits) && digits.replaceAll(',', ''),
      /^(?:[1-9]\d{0,2}(?:\.\d{3})+|\d*)(?:,\d+)?$/.test(digits) && digits.replaceAll('.', '').replace(',', '.'),
    ];
    if (digits.includes('.') ? group === '.' : group !== ',' && !digits.endsWith(',000')) forms.reverse();
    return Number(sign + forms.find(Boolean) + exponent) / divisor;
  };

  const addField = (answer, report) => {
    const { min, max, unit } = answer.dataset;
    const form = make('form', 'guess');
    const ariaLabel = word('Your answer') + (unit ? ` (${unit})` : '');
    // A phone's decimal keypad may have no minus sign.
    const field = Object.assign(make('input', ''), { inputMode: min < 0 ? 'text' : 'decimal', required: true, autocomplete: 'off', ariaLabel });
    form.append(field, ...(unit ? [make('span', 'unit', unit)] : []), make('button', 'quiet', word('Check')));
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const value = valueOf(field.value, answer.dataset);
      if (!Number.isFinite(value)) report(false, [word('Enter a number.')], false);
      else if (value >= Number(min) && value <= Number(max)) report(true, [], true);
      else report(false, [word(value < Number(min) ? 'Too low.' : 'Too high.')], true);
    });
    answer.before(form);
    return form;
  };

  // Adds a question's controls, and returns a function that resets them.
  const addGrading = (question, answer) => {
    const outcome = make('p', 'outcome');
    outcome.role = 'status';
    // Only the first complete attempt is saved.
    let isTried = false;
    const report = (isRight, why, isComplete) => {
      outcome.dataset.mark = isRight ? 'right' : 'wrong';
      outcome.replaceChildren(make('strong', '', word(isRight ? 'Correct.' : 'Not quite.')), ' ', ...why);
      if (isComplete && !isTried) change((_, data) => setMark(data, question, outcome.dataset.mark));
      isTried ||= isComplete;
    };
    const controls = answer.dataset.correct ? addChoices(question, answer, report) : addField(answer, report);
    controls.after(outcome);
    return () => {
      isTried = false;
      outcome.replaceChildren();
      controls.reset?.();
      for (const pick of all('.pick', controls)) delete pick.dataset.mark;
    };
  };

  // ---- quiz: the reader opens the answer and says how it went

  // A page that joins chapters loads this script only for its exercises.
  const isOwn = (element) => !element.closest('.whole-page');
  const questions = all('.question[data-question]').filter(isOwn).filter((question) => question.querySelector('details'));
  const choices = { right: word('I got it right'), wrong: word('I got it wrong') };
  const resets = new Map();
  for (const question of questions) {
    if (answerOf(question).matches('[data-correct], [data-min]')) {
      resets.set(question, addGrading(question, answerOf(question)));
      continue;
    }
    const group = make('div', 'marks');
    group.role = 'group';
    group.ariaLabel = word('How did you do?');
    for (const [value, text] of Object.entries(choices)) {
      const press = () => change((_, data) => setMark(data, question, markOf(data, question) === value ? undefined : value));
      const choice = button(`choice ${value}`, text, press);
      choice.dataset.value = value;
      group.append(choice);
    }
    answerOf(question).append(group);
  }

  const quizzes = all('.family-quiz').map((section) => {
    const own = questions.filter((question) => section.contains(question));
    const score = make('p', 'score-text');
    score.role = 'status';
    const pips = make('span', 'pips');
    pips.ariaHidden = 'true';
    pips.append(...own.map(() => make('span', 'pip')));
    const again = button('quiet again', word('Start over'), () => {
      change((_, data) => own.forEach((question) => setMark(data, question)));
      for (const question of own) {
        answerOf(question).open = false;
        resets.get(question)?.();
      }
      own[0].querySelector('summary').focus();
    });
    const box = make('div', 'score');
    box.append(pips, score, again);
    if (own.length) section.querySelector('h2')?.after(box);
    return { own, score, pips, again };
  });

  const showQuiz = (data) => {
    for (const question of questions) {
      const value = markOf(data, question);
      question.dataset.mark = value ?? '';
      for (const choice of all('.choice', question)) choice.ariaPressed = String(choice.dataset.value === value);
      mark(answerOf(question).querySelector('summary') ?? answerOf(question), value && ` ${word(value === 'right' ? 'Right' : 'Wrong')}`, value);
    }
    for (const { own, score, pips, again } of quizzes) {
      const values = own.map((question) => markOf(data, question));
      const right = values.filter((value) => value === 'right').length;
      const open = values.filter((value) => !value).length;
      const begun = open < own.length;
      const texts = begun || own.some((question) => resets.has(question))
        ? open ? '{right} of {count} right, {open} to go' : '{right} of {count} right'
        : '{count} question: think first, then open the answer and grade yourself.|{count} questions: think first, then open each answer and grade yourself.';
      const text = word(texts, { right, open, count: own.length });
      if (score.textContent !== text) score.textContent = text;
      values.forEach((value, index) => (pips.children[index].dataset.mark = value ?? ''));
      again.hidden = !begun;
    }
  };

  // ---- tasks

  const tasks = all('.task > input[type="checkbox"], .task input[id^="_task-"]').filter(isOwn);
  const given = new Map(tasks.map((box) => [box, box.defaultChecked]));
  const tallies = all('.family-exercise').map((section) => {
    const own = tasks.filter((box) => section.contains(box));
    const tally = make('p', 'tally');
    const bar = Object.assign(make('progress', ''), { max: own.length || 1 });
    bar.ariaHidden = 'true';
    const words = make('span', '');
    tally.append(bar, words);
    if (own.length) section.querySelector('h2')?.after(tally);
    return { own, bar, words };
  });
  for (const box of tasks) {
    box.addEventListener('change', () => change(({ tasks: kept }) => (kept[box.id] = box.checked)));
  }
  const showTasks = ({ tasks: kept }) => {
    for (const box of tasks) box.checked = kept[box.id] ?? given.get(box);
    for (const { own, bar, words } of tallies) {
      bar.value = own.filter((box) => box.checked).length;
      words.textContent = word('{done} of {count} task done|{done} of {count} tasks done', { done: bar.value, count: own.length });
    }
  };

  // ---- missions: a demo says which ones are solved, and is told when it comes alive

  const both = (one, other) => [...new Set(`${one ?? ''} ${other ?? ''}`.split(' ').filter(Boolean))].join(' ');
  const showMissions = ({ missions }) => {
    for (const { dataset } of all('figure[data-demo]:not([data-live])')) dataset.solved = missions[dataset.demo] ?? '';
  };
  document.addEventListener('solved', ({ target: { dataset } }) =>
    change((_, { missions }) => (missions[dataset.demo] = both(missions[dataset.demo], dataset.solved))),
  );

  // ---- on the index: questions and missions that are still open, mixed, five at a time; what was missed comes first

  const still = document.getElementById('_still');
  const hasSolved = ({ missions }, address) => all('#_still [data-demo]').some(({ dataset }) => dataset.page === address && missions[dataset.demo]);
  const showStill = (data) => {
    if (!still) return;
    const items = all('li', still);
    const state = (item) => {
      const { name, demo } = item.dataset;
      return demo ? both(data.missions[demo]).split(' ').includes(name) && 'right' : markOf(data, item);
    };
    const hasBegun = ({ dataset: { page: address } }) => page(data, address).done || hasAnswered(data, address) || hasSolved(data, address);
    // The first of each module, then the second of each, and so on.
    const left = items.filter((item) => state(item) !== 'right' && hasBegun(item));
    const turn = (item) => left.filter(({ dataset }) => dataset.page === item.dataset.page && !dataset.demo === !item.dataset.demo).indexOf(item);
    const open = [...left].sort((one, other) => turn(one) - turn(other));
    const missed = open.filter((item) => state(item) === 'wrong');
    const rest = [true, false].map((isMission) => open.filter((item) => !missed.includes(item) && Boolean(item.dataset.demo) === isMission));
    const mixed = [...missed, ...open.flatMap((_, at) => rest.map((kind) => kind[at]).filter(Boolean))];
    const offered = new Set(mixed.slice(0, 5));
    for (const item of items) item.hidden = !offered.has(item);
    still.hidden = !open.length;
  };

  // ---- the end of a module

  const finish = document.getElementById('_finish');
  let reached = false;
  const showFinish = (data) => {
    if (!finish) return;
    const { done } = page(data);
    const last = quizzes.flatMap(({ own }) => own);
    const right = last.filter((question) => markOf(data, question) === 'right').length;
    const complete = last.length > 0 && last.every((question) => markOf(data, question));
    const score = complete ? `${word('{right} of {count} question right.|{right} of {count} questions right.', { right, count: last.length })} ` : '';
    const [text, press] = finish.children;
    finish.hidden = false;
    finish.classList.toggle('done', done);
    finish.classList.toggle('ready', complete && reached && !done);
    text.textContent = score + word(done ? 'You have finished this module.' : 'Finished with this module?');
    press.textContent = word(done ? 'Mark as not done' : 'Mark as done');
  };
  if (finish) {
    finish.querySelector('button').addEventListener('click', () => {
      change((kept) => {
        kept.done = !kept.done;
        say(word(kept.done ? 'Module marked as done' : 'Module marked as not done'));
      });
    });
    new IntersectionObserver(([entry]) => {
      if (!entry.isIntersecting || reached) return;
      reached = true;
      show(load());
      if (finish.matches('.ready')) say(word('All questions answered. You can mark this module as done.'));
    }).observe(finish);
  }

  // ---- where the reader was, for the next visit

  if (finish) {
    const remember = () => {
      const data = load();
      const link = document.querySelector('.toc [aria-current]');
      const id = link ? decodeURIComponent(link.hash.slice(1)) : '';
      data.last = { page: here, id, text: link?.textContent ?? '' };
      save(data);
    };
    addEventListener('pagehide', remember);
    document.addEventListener('visibilitychange', () => document.hidden && remember());
    const data = load();
    if (data.last?.page !== here) save({ ...data, last: { page: here, id: '', text: '' } });
  }

  // ---- save to a file, load from it, clear

  // The editors on this page may hold code that could not be stored.
  const editors = () => globalThis.bookCodeStores ?? [];
  const loadWithEditors = () => {
    const data = load();
    for (const store of editors()) store.exportTo(data.exercises);
    return data;
  };
  for (const tools of [document.getElementById('_progress'), ...all('[data-backup]')].filter(Boolean)) {
    const isBesideExercise = 'backup' in tools.dataset;
    tools.hidden = false;
    tools.dataset.ready = '';
    const get = (name) => tools.querySelector(`[data-do="${name}"]`);
    const answer = tools.querySelector('[role="status"]');
    const what = ({ pages, missions, answers, exercises }) => {
      const kept = Object.values(pages);
      const sum = (size) => kept.reduce((total, each) => total + size(each), 0);
      const ticked = sum(({ tasks: own }) => Object.values(own).filter(Boolean).length);
      const solved = Object.values(missions).join(' ').split(' ').filter(Boolean).length;
      const part = (text, count, showsZero) => (count || showsZero ? word(text, { count }) : []);
      return [
        part('{count} module done|{count} modules done', sum(({ done }) => Number(done)), !isBesideExercise),
        part('{count} answer|{count} answers', sum(({ marks }) => entries(marks).length) + entries(answers).length, !isBesideExercise),
        part('{count} task|{count} tasks', ticked, !isBesideExercise),
        part('{count} mission|{count} missions', solved),
        part('{count} exercise|{count} exercises', entries(exercises).length, isBesideExercise),
      ].flat().join(', ');
    };

    get('export').addEventListener('click', () => {
      const file = new Blob([JSON.stringify({ format: 'book-progress', version: 2, book, ...loadWithEditors() }, null, 2)], { type: 'application/json' });
      const link = make('a', '');
      link.href = URL.createObjectURL(file);
      link.download = `${book.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}-progress.json`;
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
      answer.textContent = word('Saved as {file}: {what}.', { file: link.download, what: what(loadWithEditors()) });
    });

    const file = tools.querySelector('input[type="file"]');
    get('import').addEventListener('click', () => file.click());
    file.addEventListener('change', async () => {
      const [chosen] = file.files;
      if (!chosen) return;
      let found;
      try {
        if (chosen.size < 5_000_000) found = JSON.parse(await chosen.text());
      } catch {
        // Said below: it isn't what was asked for.
      }
      file.value = '';
      if (found?.format !== 'book-progress' || ![1, 2].includes(found.version)) {
        answer.textContent = word('“{file}” is not a progress file. Nothing was changed.', { file: chosen.name });
      } else if (found.book !== book) {
        answer.textContent = word('“{file}” is from another book, “{book}”. Nothing was changed.', { file: chosen.name, book: found.book });
      } else {
        const news = migrate(clean(found));
        const data = loadWithEditors();
        for (const [address, { done, marks, tasks: ticked }] of Object.entries(news.pages)) {
          const old = page(data, address);
          data.pages[address] = { done: old.done || done, marks: { ...old.marks, ...marks }, tasks: { ...old.tasks, ...ticked } };
        }
        for (const [demo, ids] of entries(news.missions)) data.missions[demo] = both(data.missions[demo], ids);
        Object.assign(data.answers, news.answers);
        for (const [name, added] of entries(news.exercises)) {
          // The code in this browser stays in the editor, which offers the file's code as another version.
          const own = data.exercises[name] ?? added;
          const earlier = [...new Set([...own.earlier, ...added.earlier, added.code])].filter((code) => code !== own.code);
          data.exercises[name] = { page: added.page, ...own, passed: own.passed || added.passed, earlier };
        }
        data.last ??= news.last;
        save(data, true);
        for (const store of editors()) store.importFrom(data.exercises);
        show(data);
        answer.textContent = word('Added to your progress: {what}.', { what: what(news) });
      }
    });

    if (isBesideExercise) continue;
    const dialog = tools.querySelector('dialog');
    get('ask').addEventListener('click', () => {
      dialog.querySelector('p').textContent = word('This deletes {what}. You can’t undo this without a saved file.', { what: what(load()) });
      dialog.showModal();
    });
    get('keep').addEventListener('click', () => dialog.close());
    get('clear').addEventListener('click', () => {
      dialog.close();
      memory &&= clean();
      save(clean(), true);
      show(load());
      answer.textContent = word('Cleared.');
    });
  }

  // ---- all of it, whenever something has changed here or in another tab

  const show = (data) => {
    const own = page(data);
    showTicks(data);
    showPanel(data);
    showQuiz(data);
    showTasks(own);
    showFinish(data);
    showMissions(data);
    showStill(data);
  };
  show(load());
  addEventListener('storage', (event) => [KEY, ANSWERS, EXERCISES, null].includes(event.key) && show(load()));
  addEventListener('exercise-solved', () => show(load()));
  addEventListener('pageshow', (event) => event.persisted && show(load()));
})();

// What a page can do beyond being read: choose its colours, copy code, show where the reader is, turn the page by keys.
// Everything here is an extra; without it the page loses nothing that it says.

// What a script says, in the language of the page. Values fill `{name}`; of forms parted by `|`, `count` takes its own.
globalThis.bookSay = (english, values = {}) => {
  const forms = (globalThis.bookWords?.[english] ?? english).split('|');
  const rule = forms[1] && new Intl.PluralRules(document.documentElement.lang.replaceAll('_', '-')).select(values.count);
  const form = forms[{ one: 0, few: 1 }[rule] ?? forms.length - 1];
  return form.replace(/\{(\w+)\}/g, (_, name) => values[name]);
};

(() => {
  const word = bookSay;
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const hasModifier = (event) => event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  const said = document.getElementById('_said');
  const say = (text) => {
    said.textContent = '';
    setTimeout(() => (said.textContent = text), 50);
  };

  // Colour scheme. theme.js has set it before the first paint; here it is chosen.
  const root = document.documentElement;
  const radios = all('input[name="theme"]');
  const show = (theme) => {
    if (theme === 'auto') delete root.dataset.theme;
    else root.dataset.theme = theme;
    for (const radio of radios) radio.checked = radio.value === theme;
  };
  show(root.dataset.theme ?? 'auto');
  for (const radio of radios) {
    radio.addEventListener('change', () => {
      show(radio.value);
      try {
        localStorage.setItem('theme', radio.value);
      } catch {
        // Without storage the choice holds for this page.
      }
    });
  }
  addEventListener('storage', (event) => {
    if (event.key === 'theme') show(event.newValue ?? 'auto');
  });

  // Opens the tabs and collapsible sections around an element. Returns whether any was closed.
  globalThis.bookReveal = (element) => {
    let wasHidden = false;
    for (let around = element; around; around = around.parentElement) {
      // A tab is a radio button, its label and its content, in that order.
      const label = around.matches('.tabs > .tab') ? around.previousElementSibling : around;
      const radio = label?.matches('.tabs > label') && label.control;
      if (radio && !radio.checked) wasHidden = radio.checked = true;
      if (around !== element && around.matches('details:not([open])')) wasHidden = around.open = true;
    }
    return wasHidden;
  };
  const revealTarget = () => {
    let id = location.hash.slice(1);
    try {
      if (!document.getElementById(id)) id = decodeURIComponent(id);
    } catch {
      // A malformed fragment has no target.
    }
    const target = document.getElementById(id);
    if (target && bookReveal(target)) target.scrollIntoView();
  };
  revealTarget();
  addEventListener('hashchange', revealTarget);
  // A link to the current fragment fires no `hashchange`.
  addEventListener('click', (event) => {
    if (event.target.closest?.('a')?.href === location.href) revealTarget();
  });

  // Shows the current page's entry, for a template that doesn't load theme.js.
  const nav = document.getElementById('_nav');
  const reveal = () => {
    const here = nav?.querySelector('[aria-current="page"]');
    if (here && !nav.dataset.scrolls && nav.scrollHeight > nav.clientHeight) nav.scrollTop = here.offsetTop - nav.clientHeight / 3;
  };
  reveal();
  nav?.addEventListener('toggle', reveal);

  // Contents: close after a choice on a phone, follow the scroll on a desk.
  const toc = document.getElementById('_toc');
  if (toc) {
    toc.addEventListener('click', (event) => {
      if (event.target.closest('a') && toc.matches(':popover-open')) toc.hidePopover();
    });
    const links = new Map(all('a', toc).map((link) => [decodeURIComponent(link.hash.slice(1)), link]));
    const headings = [...links.keys()].map((id) => document.getElementById(id)).filter(Boolean);
    let current;
    const follow = () => {
      const line = innerHeight * 0.3;
      let here = headings.findLast((heading) => heading.offsetHeight && heading.getBoundingClientRect().top < line);
      const isAtEnd = innerHeight + scrollY >= root.scrollHeight - 2;
      if (isAtEnd) here = headings.at(-1);
      // What was jumped to, for as long as it is near where the jump has left it.
      const target = headings.find((heading) => heading.matches(':target'));
      const place = target?.getBoundingClientRect().top;
      if (place >= 0 && place < (isAtEnd ? innerHeight : line)) here = target;
      const link = here && links.get(here.id);
      if (link === current) return;
      current?.removeAttribute('aria-current');
      current = link;
      current?.setAttribute('aria-current', 'true');
      showCurrent();
    };
    const showCurrent = () => {
      if (current && toc.scrollHeight > toc.clientHeight) toc.scrollTop = current.offsetTop - toc.clientHeight / 2;
    };
    toc.addEventListener('toggle', showCurrent);
    addEventListener('hashchange', () => requestAnimationFrame(follow));
    let waiting = false;
    addEventListener('scroll', () => {
      if (waiting) return;
      waiting = true;
      requestAnimationFrame(() => {
        waiting = false;
        follow();
      });
    }, { passive: true });
    follow();
  }

  // Copy. The clipboard needs a secure context; a selection and the old command work everywhere else.
  const copy = async (text) => {
    if (navigator.clipboard) return navigator.clipboard.writeText(text);
    const area = document.createElement('textarea');
    area.value = text;
    area.className = 'visually-hidden';
    document.body.append(area);
    area.select();
    const done = document.execCommand('copy');
    area.remove();
    if (!done) throw new Error('copying was refused');
  };
  // The link of a heading: the address bar shows it as ever, and it is in the clipboard as well.
  for (const anchor of all('.anchor')) {
    anchor.addEventListener('click', async (event) => {
      if (hasModifier(event)) return;
      try {
        await copy(anchor.href);
        anchor.dataset.done = word('Copied');
        say(word('Link copied'));
        setTimeout(() => delete anchor.dataset.done, 1600);
      } catch {
        // It is still in the address bar.
      }
    });
  }
  // The page as Markdown is a file beside it. Where it can't be fetched, as from disk, the link leads to it.
  for (const link of all('.as-markdown')) {
    link.addEventListener('click', async (event) => {
      if (hasModifier(event) || location.protocol === 'file:') return;
      event.preventDefault();
      try {
        await copy(await (await fetch(link.href)).text());
        say(word('Copied'));
        const text = link.textContent;
        link.textContent = word('Copied');
        setTimeout(() => (link.textContent = text), 1600);
      } catch {
        location.href = link.href;
      }
    });
  }
  for (const box of all('.code')) {
    const button = document.createElement('button');
    const label = document.createElement('span');
    // What is long may go on on the next sheet.
    if (box.textContent.trimEnd().split('\n').length > 25) box.classList.add('long');
    button.className = 'copy';
    button.type = 'button';
    label.textContent = word('Copy');
    button.setAttribute('aria-label', word('Copy code'));
    button.append(label);
    button.addEventListener('click', async () => {
      try {
        await copy(box.dataset.copy ?? box.querySelector('pre').textContent.replace(/\n$/, ''));
        label.textContent = word('Copied');
        button.dataset.done = 'yes';
        say(word('Copied'));
      } catch {
        label.textContent = word('Copy failed');
        button.dataset.done = 'no';
        say(word('The browser did not allow copying'));
      }
      setTimeout(() => {
        label.textContent = word('Copy');
        delete button.dataset.done;
      }, 1600);
    });
    box.append(button);
  }

  // A box that scrolls must be reachable by keys.
  for (const box of all('.prose pre, .diagram-scroll, .formula.inline')) {
    if (box.scrollWidth > box.clientWidth) box.tabIndex = 0;
  }

  // Loads a feature's script and style sheet once. A data attribute of this script has their URLs.
  const files = document.currentScript.dataset;
  const loaded = {};
  const append = (name, properties) => new Promise((onload, onerror) => document.head.append(Object.assign(document.createElement(name), properties, { onload, onerror })));
  const load = (feature) => {
    const [src, href] = files[feature].split(' ');
    return (loaded[feature] ??= Promise.all([append('link', { rel: 'stylesheet', href }), append('script', { src })]));
  };

  // link-preview.js shows a link's target in place. If it can't be loaded, the link is followed.
  const preview = (event) => {
    const link = event.target.closest?.('a');
    const source = link?.showPopover && document.getElementById(link.dataset.preview ?? '');
    if (!source || !files.preview || hasModifier(event)) return;
    event.preventDefault();
    load('preview').then(() => bookPreview(link, source, event)).catch(() => event.type === 'click' && (location.href = link.href));
  };
  addEventListener('click', preview);
  addEventListener('pointerover', preview);

  // picture-dialog.js lets readers enlarge a picture that is scaled down or cut off. It is loaded when the page first has one.
  const markReduced = ({ target: box }) => {
    const svg = box.querySelector('svg');
    // Diagrams are normally drawn at 90% or more. Their box is measured, because WebKit's sizes ignore `zoom`.
    const isScaled = svg
      ? box.clientHeight < 0.85 * svg.viewBox.baseVal.height
      : 'scalable' in box.dataset || box.clientWidth + 1 < Math.max(box.naturalWidth, Number(box.getAttribute('width')) || 0);
    const isIcon = box.clientWidth < 48;
    const isReduced = !isIcon && (isScaled || box.scrollWidth > box.clientWidth);
    (svg ?? box).toggleAttribute('data-reduced', isReduced);
    if (isReduced && files.zoom) load('zoom');
  };
  const sizes = new ResizeObserver((entries) => entries.forEach(markReduced));
  for (const box of all('.prose :is(img:not([usemap]), .diagram-scroll)')) {
    if (box.closest('a, button, label, summary, [data-choice], [class*="cards"], .hero, .widget')) continue;
    sizes.observe(box);
    box.addEventListener('load', markReduced);
  }

  // Left and right turn the page, unless they mean something where the reader is.
  // Who has clicked into a demo or an answer is still there, though a drawing or a text takes no focus.
  const OWN_KEYS = 'input, textarea, select, details, dialog, video, audio, [contenteditable], .demo, .exercise, .question, [tabindex="0"], :popover-open';
  let clicked = null;
  addEventListener('pointerdown', (event) => (clicked = event.target));
  addEventListener('keydown', (event) => {
    if (event.defaultPrevented || hasModifier(event)) return;
    const [left, right] = root.dir === 'rtl' ? ['next', 'prev'] : ['prev', 'next'];
    const rel = { ArrowLeft: left, ArrowRight: right }[event.key];
    const where = event.target.contains(clicked) ? clicked : event.target;
    if (!rel || where.closest(OWN_KEYS)) return;
    document.querySelector(`.neighbours a[rel="${rel}"]`)?.click();
  });

  // Paper can't scroll. The print styles shrink wide formulas and tables, using their widths in ems.
  const measureForPrint = () => {
    const boxes = all('.prose :is(.formula > math, .table > table)');
    root.classList.add('measuring');
    const ems = (element) => element.scrollWidth / parseFloat(getComputedStyle(element).fontSize);
    const widths = boxes.map((box) => ({ whole: ems(box), part: Math.max(0, ...[...box.children].map(ems)) }));
    root.classList.remove('measuring');
    boxes.forEach((box, index) => {
      const { whole, part } = widths[index];
      // A table that would need a font below 5pt wraps instead.
      if (box.matches('table') && whole > 83) return;
      // A formula that would become too small to read wraps between its terms.
      const wraps = box.classList.toggle('wraps', whole > 50 && box.children.length > 1);
      box.style.setProperty('--ems', (wraps ? part : whole) + 1);
    });
  };
  matchMedia('print').addEventListener('change', (event) => event.matches && measureForPrint());

  // A printed page can't be opened: open the answers for it, and close them again after.
  let opened = [];
  addEventListener('beforeprint', () => {
    opened = all('.prose details:not([open], .diagram-text, .demo-stage details, .exercise-hint, .exercise-solution)');
    for (const details of opened) details.open = true;
    measureForPrint();
  });
  addEventListener('afterprint', () => {
    for (const details of opened) details.open = false;
  });
})();

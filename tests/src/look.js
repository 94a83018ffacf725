// What bothers the eye in a demo: texts that touch each other, that something lies on, or that are cut off; and what is too
// small to press. Returns a list of sentences. `figure` is the demo.
(figure) => {
  // A menu floats over the rest of the demo, so it is checked alone.
  const stage = figure.querySelector(".tools > .menu") ?? figure.querySelector(".demo-stage");
  // It can stand in a frame.
  const document = figure.ownerDocument;
  const { innerWidth } = document.defaultView;
  const complaints = [];
  const texts = [];
  const covers = [];
  const hosts = new Map();
  const area = ({ left, right, top, bottom }) => ({ left, right, top, bottom });
  const overlap = (a, b) =>
    Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
  // What is only for those who listen is cut to nothing.
  const isHeardOnly = (element) => element !== stage && (getComputedStyle(element).clipPath === "inset(50%)" || isHeardOnly(element.parentElement));
  const isSeen = (element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest(".visually-hidden, option, title") && !isHeardOnly(element);
  // In free play, a moving message may cover anything in its path.
  const isMoving = (element) => element.closest(".message.moving");

  // The part of a box that its ancestors show, and whether one of them cuts it where nobody can scroll.
  const shown = (box, element) => {
    let isCut = false;
    for (let host = element.parentElement; host && stage.contains(host); host = host.parentElement) {
      if (host.ownerSVGElement) continue;
      if (!hosts.has(host)) {
        const { overflowX, overflowY } = getComputedStyle(host);
        hosts.set(host, { overflowX, overflowY, edge: area(host.getBoundingClientRect()) });
      }
      const { overflowX, overflowY, edge } = hosts.get(host);
      if (overflowX === "visible" && overflowY === "visible") continue;
      const beyondX = box.left < edge.left - 1 || box.right > edge.right + 1;
      const beyondY = box.top < edge.top - 1 || box.bottom > edge.bottom + 1;
      if ((beyondX && /hidden|clip/.test(overflowX)) || (beyondY && /hidden|clip/.test(overflowY))) isCut = true;
      box = { left: Math.max(box.left, edge.left), right: Math.min(box.right, edge.right), top: Math.max(box.top, edge.top), bottom: Math.min(box.bottom, edge.bottom) };
    }
    return { box, isCut };
  };

  // One for all: the document keeps every range up to date until it is collected.
  const range = document.createRange();
  const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const element = node.parentElement;
    if (!node.data.trim() || !isSeen(element)) continue;
    // Once its run has started, a question is only a reminder, which ends in an ellipsis.
    const isReminder = element.matches(":is([data-phase=guided], [data-phase=answered]) > .ask > .question");
    range.selectNodeContents(node);
    // A range doesn't account for `textLength`.
    for (const line of (element.hasAttribute("textLength") ? element : range).getClientRects()) {
      // Letters don't fill their line's height.
      const spare = line.height * 0.18;
      const whole = { ...area(line), top: line.top + spare, bottom: line.bottom - spare };
      const { box, isCut } = shown(whole, element);
      if (box.right - box.left < 1 || box.bottom - box.top < 1) {
        if (isCut && !isReminder) complaints.push(`"${node.data}" is out of sight`);
        continue;
      }
      if (isCut) complaints.push(`"${node.data}" is cut off`);
      if (box.left < -1 || box.right > innerWidth + 1) complaints.push(`"${node.data}" runs off the screen`);
      // An opaque text box takes the place of the text that the drawing has below it.
      const isReplaced = element.matches("text") && [...stage.querySelectorAll(".text-box")].some((it) => overlap(it.getBoundingClientRect(), box) > 1);
      if (!isReplaced && !isMoving(element)) texts.push({ box, element, text: node.data.trim() });
    }
  }
  for (const rect of stage.querySelectorAll(".message rect, .fault rect")) {
    if (isSeen(rect) && !isMoving(rect)) covers.push({ box: area(rect.getBoundingClientRect()), owner: rect.parentElement });
  }
  texts.forEach((a, place) => {
    for (const b of texts.slice(place + 1)) {
      if (a.element !== b.element && overlap(a.box, b.box) > 1) complaints.push(`"${a.text}" and "${b.text}" overlap`);
    }
    for (const { box, owner } of covers) {
      // What lies under it is hidden only if it was drawn before.
      const isOver = owner.compareDocumentPosition(a.element) & Node.DOCUMENT_POSITION_PRECEDING;
      if (!owner.contains(a.element) && isOver && overlap(a.box, box) > 1) {
        complaints.push(`"${a.text}" lies under "${owner.textContent}"`);
      }
    }
  });

  const canvas = document.createElement("canvas").getContext("2d");
  for (const select of stage.querySelectorAll("select")) {
    if (!isSeen(select)) continue;
    const style = getComputedStyle(select);
    canvas.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    canvas.letterSpacing = style.letterSpacing;
    const text = select.selectedOptions[0].text;
    // The browser's own arrow takes about 20 pixels.
    const room = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - 20;
    if (canvas.measureText(text).width > room) complaints.push(`"${text}" is cut off in its menu`);
  }
  for (const control of stage.querySelectorAll("button, select, input, summary, [role=button]")) {
    if (!isSeen(control)) continue;
    let { width, height } = control.getBoundingClientRect();
    // The label around a box is pressed as well.
    const label = control.type === "checkbox" && control.closest("label");
    if (label) ({ width, height } = label.getBoundingClientRect());
    // A control inside a scene scales with it and has a full-size equivalent among the tools, so WCAG's minimum of 24 applies to it.
    const least = control.closest(".demo-scene, .demo-drawing") ? 24 * (control.closest("foreignObject") ?? control).getScreenCTM().a : 43.5;
    if (width < least || height < least) {
      const name = control.ariaLabel ?? control.textContent.trim();
      complaints.push(`"${name || control.dataset.do}" is ${Math.round(width)} by ${Math.round(height)} pixels`);
    }
  }
  if (document.documentElement.scrollWidth > innerWidth + 1) complaints.push("the page scrolls sideways");
  return [...new Set(complaints)];
}

// What makes a stage hard to read. Each function runs in the page.

/** Runs in the page. Names each flaw of the cluster on screen. */
export function flaws() {
  const isOnlySpoken = (element) => element && (getComputedStyle(element).clipPath !== "none" || isOnlySpoken(element.parentElement));
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility() && !isOnlySpoken(element));
  const box = (element) => element.getBoundingClientRect();
  const name = (element) => `${element.className} “${element.textContent.slice(0, 30)}”`;
  const within = (inner, outer) => inner.left >= outer.left - 1 && inner.right <= outer.right + 1
    && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1;
  const meet = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 3;
  const [stage] = all(".cluster-scroll");
  if (!stage) return [];
  const found = all(".node, .flight, .majority-rule").filter((part) => !within(box(part), box(stage)))
    .map((part) => `${name(part)} leaves the stage`);
  const texts = all(".cluster span:not(.aloud, :has(*)), .network > b").filter((text) => text.textContent.trim());
  const frames = all(".cluster :is(.key, .entry, .hand, .rows, .member, .node)");
  for (const text of texts) {
    const crossed = frames.find((frame) => (frame.contains(text) ? !within(box(text), box(frame)) : meet(box(text), box(frame))));
    if (crossed) found.push(`${name(text)} crosses the border of ${crossed.className}`);
    if (text.scrollWidth > text.clientWidth + 1 && text.clientWidth > 0) found.push(`${name(text)} is cut off`);
  }
  const linesMeet = (one, other) => [...one.getClientRects()].some((line) => [...other.getClientRects()].some((own) => meet(line, own)));
  for (const parts of [texts, all(".node")]) {
    parts.forEach((one, index) => {
      const other = parts.slice(index + 1).find((later) => meet(box(one), box(later)) && linesMeet(one, later));
      if (other) found.push(`${name(one)} overlaps ${name(other)}`);
    });
  }
  return found;
}

/** Names the labels of the sequence diagram and the timing diagram that lie on top of each other. */
export function overlappingLabels() {
  const found = [];
  for (const picture of document.querySelectorAll(".stage-scroll .picture, .stage-head, .timing-picture, .edge-picture")) {
    // Text in a hidden SVG group still has a box.
    const isHidden = (element) => element !== picture && (getComputedStyle(element).display === "none" || isHidden(element.parentElement));
    const labels = [...picture.querySelectorAll("text")]
      .filter((text) => text.textContent.trim() && text.checkVisibility({ visibilityProperty: true }) && !isHidden(text))
      .map((text) => ({ words: text.textContent, box: text.getBoundingClientRect() }));
    // A line's box has some room above and below its letters.
    const meet = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2
      && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 4;
    labels.forEach(({ words, box }, index) => {
      const other = labels.slice(index + 1).find((later) => meet(box, later.box));
      if (other) found.push(`“${words}” overlaps “${other.words}”`);
    });
  }
  return found;
}

/** Names each label within an element whose letters have fewer pixels than `least`. */
export function smallLabels({ least, within = "[data-stage]", except = "[hidden]" }) {
  const walker = document.createTreeWalker(document.querySelector(within), NodeFilter.SHOW_TEXT);
  const found = new Set();
  while (walker.nextNode()) {
    const { data, parentElement: element } = walker.currentNode;
    if (!data.trim() || !element.checkVisibility({ visibilityProperty: true }) || element.closest(`.aloud, .unseen, [hidden], ${except}`)) continue;
    const size = parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().a ?? 1);
    if (size < least - 0.05) found.add(`“${data}” has ${size.toFixed(1)} px`);
  }
  return [...found];
}

// An imitation of the browser's translation.

/**
 * Runs in the page. Like Chrome, it replaces each text node by `font` elements, soon after the node appears.
 * Its language is upper case. It skips SVG, `code` and `translate="no"`.
 */
export function translatePage() {
  const originals = (globalThis.originals = new Map());
  const pass = () => {
    const [walker, texts] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts) {
      const parent = text.parentElement;
      if (!/[a-z]{2}/i.test(text.data) || !parent.translate || parent.closest("font, svg, code, script, style, textarea, noscript")) continue;
      const font = document.createElement("font");
      font.appendChild(document.createElement("font")).textContent = text.data.toUpperCase();
      parent.replaceChild(font, text);
      originals.set(font, text);
    }
  };
  setInterval(pass, 30);
  globalThis.translateNow = pass;
}

// Keeps a framed page from catching the scrolling of the course page around it.

/** While the frame is not in use, `style/iframe.css` lets wheel and touch pass through its scrolling boxes. */
export function keepStillInFrame() {
  // The interview room gives its frame the whole window.
  if (window === window.top || window.name === "whole-window") return;
  const { classList } = document.documentElement;
  classList.add("framed", "unused");
  // A touch that scrolls begins with `pointerdown` but ends without `click`. Keys arrive only after `focus`.
  for (const use of ["click", "focus"]) addEventListener(use, () => classList.remove("unused"), true);
  addEventListener("blur", () => classList.add("unused"));
}

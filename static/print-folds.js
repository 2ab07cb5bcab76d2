// Opens a page's folds while it is printed. Not every supported browser can do that in CSS.

addEventListener("beforeprint", () => {
  const closed = [...document.querySelectorAll("details")].filter((fold) => !fold.open);
  const setOpen = (/** @type {boolean} */ open) => closed.forEach((fold) => { fold.open = open; });
  setOpen(true);
  addEventListener("afterprint", () => setOpen(false), { once: true });
});

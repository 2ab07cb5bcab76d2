// Shows the stage alone: in a frame of a course page, or on the whole screen.
//
// `style/stage_alone.css` has the look. A page marks its stage with `data-stage`.

const { classList } = document.documentElement;

/** A frame around a link to the start page's stage has no use for the rest of that page. */
const isEmbedded = () => new URLSearchParams(location.search).get("stage") === "1"
  || (window !== window.top && location.hash.startsWith("#/play"));

/** @param {boolean} isOn */
export function present(isOn) {
  if (classList.contains("presenting") === isOn) return;
  classList.toggle("presenting", isOn);
  classList.toggle("stage-alone", isOn || isEmbedded());
  classList.remove("blanked");
  // The pressed button is hidden now. On the other one, Space would end the presentation.
  const next = document.querySelector(isOn ? "#stage" : '[data-stage] [data-present="enter"]');
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
}

/**
 * An iPhone has no full screen for pages, and a frame may lack the permission. The stage then fills the window.
 * @param {boolean} isOn
 */
export function fillScreen(isOn) {
  const change = isOn ? document.documentElement.requestFullscreen?.() : document.fullscreenElement && document.exitFullscreen();
  change?.catch(() => {});
}

/**
 * A clicker's third button blanks the screen, and any key or press brings the stage back.
 * @param {KeyboardEvent | MouseEvent} event
 */
function blank(event) {
  const isKey = event instanceof KeyboardEvent && !event.ctrlKey && !event.metaKey && /^[b.]$/i.test(event.key);
  const blanks = isKey && classList.contains("presenting") && !(event.target instanceof HTMLInputElement);
  if (!blanks && !classList.contains("blanked")) return;
  classList.toggle("blanked");
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** Lets a button with `data-present` present the stage. One with `data-fullscreen` only fills the screen. */
export function followStageButtons() {
  classList.toggle("stage-alone", isEmbedded());
  addEventListener("keydown", blank, true);
  addEventListener("click", blank, true);
  addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("[data-present], [data-fullscreen]") : null;
    if (!(button instanceof HTMLElement)) return;
    const isOn = (button.dataset.present ?? button.dataset.fullscreen) === "enter";
    if (button.dataset.present) present(isOn);
    fillScreen(isOn);
  }, true);
  // A link opens the class view, but only a press may fill the screen. A clicker has nothing but its keys.
  addEventListener("keydown", ({ key }) => {
    const isInWindow = window === window.top && !document.fullscreenElement;
    if (key.startsWith("Page") && isInWindow && document.querySelector('.presenting, [data-fullscreen="leave"]')) fillScreen(true);
  }, true);
  // The browser keeps the Escape that ends its full screen, so a lesson would not hear of it.
  addEventListener("fullscreenchange", () => {
    if (document.fullscreenElement) return;
    present(false);
    const leave = document.querySelector('[data-fullscreen="leave"]');
    if (leave instanceof HTMLElement) leave.click();
  });
  addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || event.defaultPrevented || !classList.contains("presenting") || document.querySelector(":popover-open, dialog[open]")) return;
    present(false);
    fillScreen(false);
  });
}

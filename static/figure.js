// Makes the article's figures work. The site's build has simulated every value of each control, and
// has put the frames into the page (`src/site/article/`). This script only chooses among them.

/**
 * @typedef {object} Frame What a figure shows for one design and one value.
 * @property {number[]} picture The parts of the picture.
 * @property {number} says The part with the sentence.
 * @property {string} link The address of the run in the simulator.
 *
 * @typedef {object} FigureData
 * @property {string[]} parts Pieces of markup, which frames refer to by index.
 * @property {number[]} values The control's values. A time is in seconds.
 * @property {string} suffix What follows a value on the handle.
 * @property {string} unit What follows a value in an address.
 * @property {Frame[][]} designs The frames of each design.
 */

const PLAY_MS = 7000;
/** With reduced motion, the cursor jumps this many times instead of gliding. */
const PLAY_JUMPS = 7;
/** The horizontal distance in pixels at which a drag begins. A shorter move is a click, or may start a scroll. */
const TREMBLE = 5;
/** Safari refuses to change the address more than a hundred times in ten seconds. */
const ADDRESS_DELAY_MS = 200;
/** The `history.state` of an entry that was already shown. The browser restores its scroll position. */
const VISITED = "visited";

/**
 * Like `counted` in `pending.js`. Importing that would delay the first figure by a round trip.
 * @template T
 * @param {string} what
 * @param {Promise<T>} task
 */
function counted(what, task, delayMs = 0) {
  const pending = /** @type {{ pendingWork?: Set<object> }} */ (globalThis).pendingWork ??= new Set();
  const work = { what, delayMs };
  pending.add(work);
  return task.finally(() => pending.delete(work));
}

/** -1 for a point in the left third of a box, 1 for the right third, and 0 between them. */
const endOf = (/** @type {DOMRect} */ box, /** @type {number} */ x) => Math.sign(Math.trunc(((x - box.left) / box.width - 0.5) * 6));

export class Figure {
  /** @type {FigureData | undefined} */
  #data;
  /** @type {Frame | undefined} */
  #shown;
  /** @type {Animation | undefined} */
  #playing;
  #choices = 0;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.slider = /** @type {HTMLInputElement} */ (this.part("[type=range]"));
    this.radios = /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll("[type=radio]")]);
    this.hasSteps = root.classList.contains("has-steps");
    // The HTML shows the default value, for readers without JavaScript. `data-start` sets a different initial value.
    if (this.slider.dataset.start && this.slider.value === this.slider.defaultValue) this.show(Number(this.slider.dataset.start));
    else this.#announce();
  }

  /** @param {string} selector Names a part that the build gives to every figure of this type. */
  part(selector) {
    return /** @type {HTMLElement} */ (this.root.querySelector(selector));
  }

  /** @param {string} selector */
  parts(selector) {
    return /** @type {NodeListOf<HTMLElement>} */ (this.root.querySelectorAll(selector));
  }

  /** Parsing waits until the figure is used, so that loading the page stays cheap. */
  get data() {
    this.#data ??= /** @type {FigureData} */ (JSON.parse(this.part("script").textContent ?? ""));
    return this.#data;
  }

  get index() {
    return this.slider.valueAsNumber;
  }

  get design() {
    return Math.max(0, this.radios.findIndex((radio) => radio.checked));
  }

  /** The fragment of an address that opens the figure as it is now, such as `#clock=5s&design=redlock`. */
  get fragment() {
    const value = this.data.values[this.index] + this.data.unit;
    return `#${this.root.id}=${value}${this.radios.length > 0 ? `&design=${this.radios[this.design].value}` : ""}`;
  }

  /** Shows a value and a design. An index outside the control's range shows the nearest end. */
  show(index = this.index, design = this.design) {
    this.slider.value = String(index);
    if (this.radios[design]) this.radios[design].checked = true;
    const { parts, values, suffix, designs } = this.data;
    const [frame, before] = [designs[design][this.index], this.#shown];
    if (frame === before) return;
    this.#shown = frame;
    this.#playing?.cancel();
    if (frame.picture.length > 0) this.#draw(frame.picture, before?.picture);
    // A browser's translation replaces the text, and would have to start again after each change.
    if (frame.says !== before?.says) this.part(".figure-says").innerHTML = parts[frame.says];
    this.part(".figure-value").textContent = values[this.index] + suffix;
    // Set the property on each marker: on a common ancestor, it would force a style recalculation of every cell.
    for (const marker of this.parts(".figure-slider, .figure-needle")) marker.style.setProperty("--index", String(this.index));
    this.parts(".figure-bands > .outcome-band").forEach((band, place) => band.toggleAttribute("hidden", place !== design));
    const link = this.part(".figure-open");
    const back = new URLSearchParams({ from: link.dataset.page + this.fragment });
    link.setAttribute("href", link.dataset.folder + frame.link.replace("#", `?${back}#`));
    if (this.hasSteps) this.part(".figure-play").textContent = this.index < values.length - 1 ? "Next step" : "Start again";
    this.#announce();
  }

  /** Shows the value that the reader chose, and writes it to the URL after a short delay. */
  choose(index = this.index, design = this.design) {
    this.show(index, design);
    const choice = ++this.#choices;
    // eslint-disable-next-line no-restricted-globals -- it is counted
    counted("address", new Promise((due) => { setTimeout(due, ADDRESS_DELAY_MS); }), ADDRESS_DELAY_MS).then(() => {
      if (choice === this.#choices) history.replaceState(VISITED, "", this.fragment);
    });
  }

  /**
   * Replaces the parts of the picture that have changed. Most stay the same during a drag.
   * @param {number[]} picture
   * @param {number[] | undefined} before
   */
  #draw(picture, before) {
    const [frame, { parts }] = [this.part(".figure-frame"), this.data];
    if (before?.length !== picture.length) {
      frame.innerHTML = picture.map((part) => parts[part]).join("");
      return;
    }
    picture.forEach((part, place) => {
      if (part !== before[place]) frame.children[place].outerHTML = parts[part];
    });
  }

  /** Gives screen readers the current value and caption as the slider's value text. */
  #announce() {
    const [value, says] = [".figure-handle", ".figure-says"].map((part) => this.part(part).textContent);
    this.slider.setAttribute("aria-valuetext", `${value}. ${says}`);
  }

  /** Goes to an algorithm's next step, or starts or stops uncovering a timing diagram. */
  play() {
    if (this.hasSteps) this.choose((this.index + 1) % this.data.values.length);
    else if (this.#playing) this.#playing.cancel();
    else this.#uncover();
  }

  /** Reveals the timing diagram from left to right by sliding its cover away. */
  async #uncover() {
    const [cover, button] = [this.part(".figure-cover"), this.part(".figure-play")];
    const easing = matchMedia("(prefers-reduced-motion: reduce)").matches ? `steps(${PLAY_JUMPS})` : "linear";
    this.#playing = cover.animate({ translate: ["0", "100%"] }, { duration: PLAY_MS, easing });
    this.root.classList.add("is-playing");
    button.textContent = "Stop";
    // The promise rejects if the reader stops the animation.
    await this.#playing.finished.catch(() => {});
    this.#playing = undefined;
    this.root.classList.remove("is-playing");
    button.textContent = "Play";
  }

  /**
   * Follows a pointer that has gone down on the band, on the handle, or on the picture's own grip.
   * The simulator's handle, in `src/web/view/timing/handle.rs`, must answer the same gestures alike.
   * @param {PointerEvent} down
   * @param {Element} target
   */
  drag(down, target) {
    const grip = this.root.querySelector("[data-grip]")?.getAttribute("data-grip");
    const isOnBand = Boolean(target.closest(".outcome-band, .figure-scale"));
    const handle = target.closest(".figure-handle")?.getBoundingClientRect();
    if (!isOnBand && !handle && !(grip && target.closest(`.${grip}`))) return;
    const [plot, track] = [this.part(".figure-plot"), this.slider.getBoundingClientRect()];
    const [start, cellWidth] = [this.index, track.width / this.data.values.length];
    // On the band, use the value under the pointer. On a grip, move by the distance dragged.
    const indexAt = (/** @type {PointerEvent} */ { clientX }) => (
      isOnBand ? Math.floor((clientX - track.left) / cellWidth) : start + Math.round((clientX - down.clientX) / cellWidth)
    );
    const row = target.closest(".figure-row")?.querySelector("input");
    const follow = (/** @type {PointerEvent} */ event) => {
      if (row) row.checked = true;
      this.choose(indexAt(event));
    };
    let isDragging = isOnBand && down.pointerType !== "touch";
    const listening = new AbortController();
    const options = { signal: listening.signal };
    plot.addEventListener("pointermove", (move) => {
      isDragging ||= Math.abs(move.clientX - down.clientX) >= TREMBLE;
      if (isDragging) follow(move);
    }, options);
    plot.addEventListener("pointerup", (up) => {
      // A click on either end of the handle takes one step that way.
      const side = handle && !isDragging ? endOf(handle, down.clientX) : 0;
      if (side) this.choose(start + side);
      else if (isDragging || isOnBand) follow(up);
      this.slider.focus(/** @type {FocusOptions} */ ({ preventScroll: true, focusVisible: false }));
    }, options);
    // The browser cancels a touch as soon as it interprets it as scrolling.
    for (const end of ["pointerup", "pointercancel"]) plot.addEventListener(end, () => listening.abort(), options);
    // The dragged shape is replaced on each redraw, so capture the pointer on the plot, which persists.
    plot.setPointerCapture(down.pointerId);
    down.preventDefault();
    if (isDragging) follow(down);
  }

  fillShareFields() {
    const [address, embed] = /** @type {NodeListOf<HTMLInputElement>} */ (this.parts(".figure-share input"));
    if (!embed) return;
    address.value = new URL(this.fragment, location.href).href;
    const frame = document.createElement("iframe");
    frame.title = this.root.getAttribute("aria-label") ?? "";
    Object.assign(frame, { width: "100%", height: this.root.dataset.height });
    frame.setAttribute("frameborder", "0");
    // Insert `src` as text, because setting it on the element could start a download.
    const source = new URL(`figures/${this.root.id}.html${this.fragment}`, location.href).href;
    embed.value = frame.outerHTML.replace("<iframe", `<iframe src="${source}"`);
  }

  /**
   * Shows the value and the design that an address names. A number between two values shows the nearer one.
   * @param {URLSearchParams} address
   */
  showAddress(address) {
    const text = (address.get(this.root.id) ?? "").replace(",", ".");
    const wanted = parseFloat(text) / (text.endsWith("ms") ? 1000 : 1);
    const distances = this.data.values.map((value) => Math.abs(value - wanted));
    const design = this.radios.findIndex((radio) => radio.value === address.get("design"));
    this.show(Number.isNaN(wanted) ? this.index : distances.indexOf(Math.min(...distances)), design < 0 ? this.design : design);
  }
}

/** @type {Map<Element, Figure>} */
const figures = new Map();

/**
 * The figure that contains an element, set up on first use. Returns `undefined` if there is none, or if its last part
 * (the simulator link) has not been parsed yet.
 * @param {EventTarget | null} target
 */
function figureOf(target) {
  const root = target instanceof Element ? target.closest(".figure") : null;
  if (!(root instanceof HTMLElement) || !root.querySelector(".figure-open")) return undefined;
  if (!figures.has(root)) figures.set(root, new Figure(root));
  return figures.get(root);
}

/** Makes the caption a live region, unless the slider was used: its value text already includes the caption. */
function announceUnlessSlider(/** @type {Figure} */ figure, /** @type {EventTarget | null} */ control) {
  figure.part(".figure-says").setAttribute("aria-live", control === figure.slider ? "off" : "polite");
}

/**
 * Applies a URL fragment such as `#clock=5s` to its figure, and unfolds the section that it names or lies in. Scrolls
 * there on the first visit.
 */
function openAddress() {
  const address = new URLSearchParams(location.hash.slice(1));
  const [[id = "", value = ""] = []] = address;
  const target = document.getElementById(id);
  const folded = target?.closest("section")?.querySelector(".folded:not([open])");
  folded?.toggleAttribute("open", true);
  const figure = value ? figureOf(target) : undefined;
  figure?.showAddress(address);
  if (!figure && !folded) return;
  // A frame must not scroll the page around it.
  if (window === window.top && history.state !== VISITED) target?.scrollIntoView();
  history.replaceState(VISITED, "");
}

/** Unfolds the appendix, and resets each figure to its default value. Returns a function that undoes both. */
function prepareForPrint() {
  const chosen = [...figures.values()].map((figure) => ({ figure, index: figure.index, design: figure.design }));
  const folded = document.querySelectorAll(".folded:not([open])");
  for (const { figure } of chosen) figure.show(Number(figure.slider.defaultValue), 0);
  for (const section of folded) section.toggleAttribute("open", true);
  return () => {
    for (const { figure, index, design } of chosen) figure.show(index, design);
    for (const section of folded) section.removeAttribute("open");
  };
}

function setUpFigures() {
  for (const root of document.querySelectorAll(".figure")) figureOf(root);
}

/** An article counts as read once the section before its appendix or its sources has been on screen. */
function watchForEnd() {
  const [end, main] = [document.querySelector("#appendix, #sources")?.previousElementSibling, document.querySelector("main")];
  if (!end) return;
  new IntersectionObserver(([{ isIntersecting }]) => {
    if (isIntersecting) counted("progress", import("./progress.js")).then(({ markAsRead }) => markAsRead(main?.dataset.page ?? ""), () => {});
  }).observe(end);
}

function start() {
  setUpFigures();
  watchForEnd();
  openAddress();
}

/**
 * Copies the field that belongs to a button of *Share*.
 * @param {Figure} figure
 * @param {Element} button
 */
async function copyField(figure, button) {
  figure.fillShareFields();
  const field = /** @type {HTMLInputElement} */ (figure.parts(".figure-share input")[Array.from(figure.parts(".figure-copy")).findIndex((own) => own === button)]);
  const status = figure.part(".share-status");
  try {
    await counted("copy", navigator.clipboard.writeText(field.value));
    status.textContent = "Copied.";
  } catch {
    // Plain HTTP has no clipboard.
    status.textContent = "The browser refused. Copy the selected text.";
    field.closest("details")?.setAttribute("open", "");
    field.focus();
    field.select();
  }
}

/**
 * Runs a function of `lecture.js`. If that fails, as it does without a connection, the button says so for a while.
 * @param {HTMLElement} button
 * @param {(lecture: typeof import("./lecture.js")) => unknown} action
 */
function forLecture(button, action) {
  counted("lecture", import("./lecture.js").then(action)).catch(() => {
    const label = button.textContent;
    button.textContent = "That failed. Check the connection, and reload.";
    button.addEventListener("blur", () => { button.textContent = label; }, { once: true });
  });
}

addEventListener("pointerdown", (event) => {
  if (event.isPrimary && event.button === 0 && event.target instanceof Element) figureOf(event.target)?.drag(event, event.target);
});
addEventListener("input", ({ target }) => {
  const figure = figureOf(target);
  if (!figure) return;
  announceUnlessSlider(figure, target);
  figure.choose();
});
addEventListener("click", ({ target }) => {
  const figure = figureOf(target);
  if (!figure || !(target instanceof Element)) return;
  if (target.closest(".figure-play")) {
    announceUnlessSlider(figure, target);
    figure.play();
  }
  const copy = target.closest(".figure-copy");
  if (copy) copyField(figure, copy);
  const [present, download] = ['[data-present="enter"]', ".figure-download"].map((button) => target.closest(button));
  if (present instanceof HTMLElement) forLecture(present, ({ presentFigure }) => presentFigure(figure));
  if (download instanceof HTMLElement) forLecture(download, ({ downloadFigure }) => downloadFigure(figure));
});
addEventListener("toggle", ({ target }) => figureOf(target)?.fillShareFields(), true);
addEventListener("hashchange", openAddress);
addEventListener("beforeprint", () => addEventListener("afterprint", prepareForPrint(), { once: true }));

setUpFigures();
if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
else start();

// The figures do not wait for the theme, and work without it.
counted("theme", import("./theme.js")).then(({ applyTheme }) => applyTheme(), () => {});

// Without this, "Report a mistake" names only the page, and not the place in it.
counted("report", import("./report.js")).catch(() => {});

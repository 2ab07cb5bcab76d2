// Saves the stage as it is on screen, as SVG or PNG.
//
// The cluster is HTML. Slide programs ignore HTML inside an SVG file, so this redraws each box and
// each line of text as a plain SVG shape, at the place that the browser has given it.

import { after, counted } from "./pending.js";

const SVG = "http://www.w3.org/2000/svg";
/** Nobody can press a slide. */
const LEFT_OUT = ".aloud, .node-buttons, .wire:not(.is-cut) .scissors, .network, .node-title > .symbol, .menu-layer, .offer, .pill-choice, "
  + ".head-button, .picture-row, .caption-text > b, .stage-ruler, .news-area, .durations, .folds, .row-buttons, .reach, .figure-question > button, .figure-slider > input";
/** What a copy of an SVG element needs from the page's style sheet. */
const PAINT = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "paint-order",
  "font-family", "font-size", "font-weight", "text-rendering", "visibility"];
const MARGIN = 12;
/** A PNG has at least this width, so that it stays sharp on a slide. */
const PNG_WIDTH = 1920;
/** Safari on iOS reads a download's address only after the click has returned, and may ask the user first. */
const DOWNLOAD_VALID_MS = 60_000;

/**
 * @param {string} name
 * @param {Record<string, string | number>} attributes
 */
function shape(name, attributes = {}) {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, typeof value === "number" ? String(+value.toFixed(2)) : value);
  return element;
}

/**
 * A colour in a form that any program reads. A browser computes mixed colours as `color(srgb …)`.
 * @param {string} value
 */
function plainColour(value) {
  const [, red, green, blue, alpha = "1"] = /^color\(srgb (\S+) (\S+) ([^ )]+)(?: \/ (\S+))?\)$/.exec(value) ?? [];
  if (!red) return value.replace(/^url\("[^#]*(#[^"]+)"\)$/, "url($1)");
  return `rgba(${[red, green, blue].map((part) => Math.round(255 * Number(part))).join(", ")}, ${alpha})`;
}

/** A length, or a percentage of `whole`. */
const pixels = (/** @type {string} */ value, /** @type {number} */ whole) => parseFloat(value) * (value.endsWith("%") ? whole / 100 : 1);

/**
 * The background, the border, the outline and the ring of an element.
 * @param {CSSStyleDeclaration} style
 * @param {DOMRect} box
 */
function frames(style, { x, y, width, height }) {
  const [across, down = across] = style.borderBottomLeftRadius.split(" ");
  const most = across === down && !across.endsWith("%") ? Math.min(width, height) / 2 : Infinity;
  const [rx, ry] = [Math.min(pixels(across, width), most), Math.min(pixels(down, height), most)];
  const area = (inset = 0) => ({ x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset, rx, ry });
  const drawn = style.backgroundColor === "rgba(0, 0, 0, 0)" ? [] : [shape("rect", { ...area(), fill: plainColour(style.backgroundColor) })];
  /** @param {string} line `border-top` or `outline` */
  const pen = (line) => {
    const [kind, thickness, colour] = ["style", "width", "color"].map((part) => style.getPropertyValue(`${line}-${part}`));
    const dashes = kind === "solid" ? "none" : "5 3";
    return kind !== "none" && parseFloat(thickness) > 0
      && { fill: "none", stroke: plainColour(colour), "stroke-width": parseFloat(thickness), "stroke-dasharray": dashes };
  };
  const sides = { top: [x, y, x + width, y], right: [x + width, y, x + width, y + height], bottom: [x, y + height, x + width, y + height], left: [x, y, x, y + height] };
  const borders = Object.entries(sides).map(([side, [x1, y1, x2, y2]]) => ({ ends: { x1, y1, x2, y2 }, own: pen(`border-${side}`) }));
  const whole = borders.every(({ own }) => own) && borders[0].own;
  if (whole) drawn.push(shape("rect", { ...area(whole["stroke-width"] / 2), ...whole }));
  else drawn.push(...borders.flatMap(({ ends, own }) => (own ? [shape("line", { ...ends, ...own })] : [])));
  const outline = pen("outline");
  if (outline && parseFloat(style.outlineOffset) <= 0) drawn.push(shape("rect", { ...area(outline["stroke-width"] / 2), ...outline }));
  // A ring is a shadow outside the box, without an offset or a blur.
  const [, colour, spread] = /^([^)]+\)) 0px 0px 0px ([\d.]+)px$/.exec(style.boxShadow) ?? [];
  if (colour) drawn.push(shape("rect", { ...area(-spread / 2), fill: "none", stroke: plainColour(colour), "stroke-width": spread }));
  return drawn;
}

/**
 * The shape of an element that is not drawn as a box: a radio button, or a colour cut to a polygon or to a symbol.
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @param {DOMRect} box
 * @returns {Element[] | undefined}
 */
function ownShape(element, style, { x, y, width, height }) {
  if (element.matches("[type=radio]")) {
    const [middle, r, ink] = [{ cx: x + width / 2, cy: y + height / 2 }, Math.min(width, height) / 2, plainColour(style.color)];
    const dot = element.matches(":checked") ? [shape("circle", { ...middle, r: 0.6 * r, fill: ink })] : [];
    return [shape("circle", { ...middle, r: r - 0.5, fill: "none", stroke: ink }), ...dot];
  }
  const fill = plainColour(style.backgroundColor);
  const [, corners] = /^polygon\(([^(]+)\)$/.exec(style.clipPath) ?? [];
  if (corners) {
    const points = corners.split(", ").map((corner) => corner.split(" ").map((value, axis) => [x, y][axis] + pixels(value, [width, height][axis])));
    return [shape("polygon", { points: points.join(" "), fill })];
  }
  const [, source] = /^url\("data:image\/svg\+xml,(.+)"\)$/.exec(style.maskImage ?? "") ?? [];
  if (!source) return undefined;
  const symbol = new DOMParser().parseFromString(decodeURIComponent(source).replaceAll("black", fill), "image/svg+xml").documentElement;
  for (const [name, value] of Object.entries({ x, y, width, height, fill })) symbol.setAttribute(name, String(value));
  return [symbol];
}

/**
 * One line of text. Its length is fixed, because the program that opens the file may have other fonts.
 * @param {string} words
 * @param {{ x: number, y: number, width: number, height: number }} box
 * @param {CSSStyleDeclaration} style
 */
function line(words, { x, y, width, height }, style) {
  const size = parseFloat(style.fontSize);
  const text = shape("text", {
    x, y: y + height / 2 + 0.35 * size, textLength: width, fill: plainColour(style.color),
    "font-family": style.fontFamily, "font-size": size, "font-weight": style.fontWeight, "text-decoration": style.textDecorationLine,
  });
  text.textContent = words;
  return text;
}

/**
 * The lines into which the browser has broken a text.
 * @param {Text} node
 * @param {CSSStyleDeclaration} style
 */
function lines(node, style) {
  const range = document.createRange();
  /** @type {{ words: string, x: number, y: number, width: number, height: number }[]} */
  const found = [];
  for (const { 0: word, index = 0 } of node.data.matchAll(/[^ \n]+/g)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const [{ x, y, width, height }, last] = [range.getBoundingClientRect(), found.at(-1)];
    if (last && Math.abs(last.y - y) < height / 2) Object.assign(last, { words: `${last.words} ${word}`, width: x + width - last.x });
    else if (width > 0) found.push({ words: word, x, y, width, height });
  }
  return found.map((own) => line(own.words, own, style));
}

/**
 * A copy of an SVG element that needs no style sheet.
 * @param {Element} source
 * @returns {Element}
 */
function selfContained(source) {
  const [copy, style] = [/** @type {Element} */ (source.cloneNode()), getComputedStyle(source)];
  for (const name of copy.getAttributeNames().filter((own) => /^(class|style|role|aria-.*|data-.*)$/.test(own))) copy.removeAttribute(name);
  for (const name of PAINT) copy.setAttribute(name, plainColour(style.getPropertyValue(name)));
  if (source instanceof SVGTextElement) {
    // A slide program ignores the fonts in the file.
    copy.setAttribute("textLength", source.getComputedTextLength().toFixed(2));
    copy.setAttribute("lengthAdjust", "spacingAndGlyphs");
  }
  for (const child of source.childNodes) {
    if (!(child instanceof Element)) copy.append(child.cloneNode());
    else if (!child.matches(LEFT_OUT) && getComputedStyle(child).display !== "none") copy.append(selfContained(child));
  }
  return copy;
}

/**
 * The shapes of an element and of all within it. What the page lifts above its neighbours goes to `lifted`.
 * @param {Element} element
 * @param {Element[]} lifted
 * @returns {Element[]}
 */
function redraw(element, lifted) {
  const [style, box] = [getComputedStyle(element), element.getBoundingClientRect()];
  if (element.matches(LEFT_OUT) || style.display === "none" || style.opacity === "0") return [];
  const own = ownShape(element, style, box);
  if (own || style.clipPath !== "none") return own ?? [];
  const { x, y, width, height } = box;
  if (element instanceof SVGSVGElement) {
    const copy = selfContained(element);
    for (const [name, value] of Object.entries({ x, y, width, height, overflow: "visible" })) copy.setAttribute(name, String(value));
    return [copy];
  }
  const clips = style.overflowY !== "visible";
  /** @type {Element[]} */
  const above = clips ? [] : lifted;
  /** @type {(child: Node) => Element[]} */
  const shapesOf = (child) => {
    if (child instanceof Text) return lines(child, style);
    return child instanceof Element ? redraw(child, above) : [];
  };
  const inside = [...element.childNodes].flatMap(shapesOf);
  const group = shape(clips ? "svg" : "g", clips ? { x, y, width, height, viewBox: `${x} ${y} ${width} ${height}` } : {});
  group.append(...frames(style, box), ...inside, ...(clips ? above : []));
  if (!(Number(style.zIndex) > 0)) return group.children.length > 0 ? [group] : [];
  lifted.push(group);
  return [];
}

/** The site's fonts as a style sheet that needs no other file. A font that cannot be loaded is left out. */
async function embeddedFonts() {
  const rules = [...document.styleSheets].filter(({ href }) => !href || href.startsWith(location.origin)).flatMap((sheet) => [...sheet.cssRules]);
  const faces = await Promise.allSettled(rules.filter((rule) => rule instanceof CSSFontFaceRule).map(async ({ cssText }) => {
    const [address = "", file = ""] = /url\([^)]*(fonts\/[^")]+)"?\)/.exec(cssText) ?? [];
    const content = await counted("font", fetch(new URL(file, import.meta.url)).then((font) => font.arrayBuffer()));
    const bytes = new Uint8Array(content);
    return cssText.replace(address, `url(data:font/woff2;base64,${btoa(String.fromCharCode(...bytes))})`);
  }));
  return faces.map((face) => (face.status === "fulfilled" ? face.value : "")).join("\n");
}

/**
 * A copy of the caption, placed under the stage. The caption itself may be anywhere in the panel.
 * @param {Element} stage
 */
function captionBelow(stage) {
  const caption = document.querySelector("[data-stage] .caption");
  const copy = /** @type {HTMLElement} */ (caption?.cloneNode(true) ?? document.createElement("div"));
  const { left, bottom, width } = stage.getBoundingClientRect();
  copy.style.cssText = `position:fixed;left:${left}px;top:${bottom}px;width:${width}px;height:auto;padding-block:0.5rem;pointer-events:none`;
  stage.after(copy);
  return copy;
}

/**
 * Parts of the page as an SVG file, with its size.
 * @param {Element[]} all
 * @param {string} fonts
 */
function pictureOf(all, fonts) {
  const parts = all.filter((part) => part.getClientRects().length > 0);
  const boxes = parts.map((part) => part.getBoundingClientRect());
  const [x, y] = [Math.min(...boxes.map((box) => box.left)) - MARGIN, Math.min(...boxes.map((box) => box.top)) - MARGIN];
  const width = Math.max(...boxes.map((box) => box.right)) + MARGIN - x;
  const height = Math.max(...boxes.map((box) => box.bottom)) + MARGIN - y;
  const svg = shape("svg", { width, height, viewBox: `${x} ${y} ${width} ${height}` });
  /** @type {Element[]} */
  const lifted = [];
  const ground = getComputedStyle(document.documentElement).getPropertyValue("--ground");
  svg.append(Object.assign(shape("style"), { textContent: fonts }));
  svg.append(shape("rect", { x, y, width, height, fill: ground }), ...parts.flatMap((part) => redraw(part, lifted)), ...lifted);
  // A page may define its hatching outside these parts.
  const patterns = [...document.querySelectorAll("pattern[id]")].filter(({ id }) => !svg.querySelector(`#${id}`));
  svg.append(...patterns.map(selfContained));
  return { file: new Blob([new XMLSerializer().serializeToString(svg)], { type: "image/svg+xml" }), width, height };
}

/** @param {string} fonts */
function stagePicture(fonts) {
  const stage = /** @type {Element} */ (document.querySelector("[data-stage] .stage"));
  const caption = captionBelow(stage);
  const picture = pictureOf([stage, caption], fonts);
  caption.remove();
  return picture;
}

/**
 * @param {ReturnType<typeof pictureOf>} picture
 * @returns {Promise<Blob>}
 */
async function asPng({ file, width, height }) {
  const [image, scale] = [new Image(), Math.max(2, PNG_WIDTH / width)];
  image.src = URL.createObjectURL(file);
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: width * scale, height: height * scale });
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  return new Promise((resolve, reject) => { canvas.toBlob((png) => (png ? resolve(png) : reject(new Error("The canvas is empty.")))); });
}

/**
 * Offers an article's figure as a download, or else the stage with its caption. The name's ending chooses the format.
 * @param {string} name
 * @param {Element} [figure]
 */
export async function savePicture(name, figure) {
  const fonts = await embeddedFonts();
  const picture = figure ? pictureOf([figure], fonts) : stagePicture(fonts);
  const href = URL.createObjectURL(name.endsWith(".png") ? await asPng(picture) : picture.file);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  after("download", DOWNLOAD_VALID_MS, () => URL.revokeObjectURL(href));
}

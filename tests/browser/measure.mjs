// Measures the browser figures of BENCHMARKS.md. It asserts nothing, because figures depend on the machine.
// Frames, jumps and steps are measured with the workbench's tab Inspect open, where the page draws most.
//
//     cargo xtask build && node tests/browser/measure.mjs [--brief] [article | line | start | core | phone | timing | cluster | frames | long | crowd | sweep | adversary | problems | grading]
//
// `--brief` does one short round of the first case. Its figures mean little, and `measure.test.mjs` only checks that they come.

import { parseArgs } from "node:util";
import { PATIENCE_MS } from "./engines/poll.mjs";
import { classOf } from "./homework.mjs";
import { CORE } from "./lesson_page.mjs";
import { DIST, TESTED, launch } from "./lib.mjs";
import { problemFiles, problemPage } from "./problems.mjs";
import { atRest, drawn } from "./rest.mjs";
import { compressingHost, slowDown, slowProcessor } from "./slow_line.mjs";
import { pauseAIn } from "./timing.mjs";
import { playButton, shareMore, showTools } from "./workbench.mjs";

/** Serves the released lessons, so that figures of different versions compare. */
const host = (change) => compressingHost(TESTED, change);

const percentile = (values, share) => {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
};

const { values: { brief }, positionals: wanted } = parseArgs({ options: { brief: { type: "boolean" } }, allowPositionals: true });
/** A number of rounds or a duration, and what `--brief` makes of it. */
const amount = (usual, short) => (brief ? short : usual);
const cases = (all) => all.slice(0, amount(all.length, 1));

/** The results of the visits whose median is a figure on the slow line. An earlier visit makes the host compress the files. */
async function visitsOf(visit) {
  if (!brief) await visit();
  const results = [];
  while (results.length < amount(3, 1)) results.push(await visit());
  return results;
}

const browser = await launch();
browser.on("context", (context) => context.setDefaultTimeout(PATIENCE_MS));
const wide = { viewport: { width: 1280, height: 800 } };
const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, serviceWorkers: "block" };

/** Runs in the page before its scripts. Presses the main button as soon as it exists, and notes when the press arrives and when the story has reacted. */
function pressAtOnce() {
  let label;
  new MutationObserver(() => {
    const button = document.querySelector("#main") ?? document.querySelector(".opening .main-button");
    if (!button) return;
    if (label === undefined) {
      label = button.textContent;
      setTimeout(() => {
        globalThis.pressed = performance.now();
        button.click();
      });
    }
    if (button.textContent !== label) globalThis.works ??= performance.now();
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

/**
 * Opens an address on the slow line, with an empty cache or after some time on the start page.
 * Returns the milliseconds from the navigation to the first paint, to the first press and to its result.
 */
async function slowly(site, address, secondsAtHome) {
  const context = await browser.newContext(wide);
  const tab = await context.newPage();
  await tab.addInitScript(pressAtOnce);
  // This starts the tab's process, which a visitor's browser has at hand.
  await tab.goto(`${site.url}favicon.svg`);
  await slowDown(tab);
  if (secondsAtHome) await tab.goto(site.url).then(() => tab.waitForTimeout(secondsAtHome * 1000));
  const start = Date.now();
  await tab.goto(site.url + address, { waitUntil: "commit" });
  await tab.locator("#main").waitFor();
  const times = await tab.waitForFunction(() => {
    const paint = performance.getEntriesByName("first-contentful-paint")[0];
    return paint && globalThis.works && [performance.timeOrigin, paint.startTime, globalThis.pressed, globalThis.works];
  }, null, { polling: 100 });
  const [origin, ...since] = await times.jsonValue();
  // After a redirect, the page's own clock begins later than the visit.
  const [paint, pressed, works] = since.map((time) => time + (address.startsWith("#") ? origin - start : 0));
  await context.close();
  return { paint, pressed, works };
}

/** Runs in the page. Opens the timing diagram, and times its first band. The switch then starts a second band, during which the handle moves. */
async function fillAndDrag(steps) {
  const painted = () => new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
  const isBusy = () => document.querySelector(".figure-control")?.ariaBusy !== "false";
  const start = performance.now();
  document.querySelector("#show-timing").click();
  do await painted(); while (isBusy());
  const filled = performance.now() - start;
  const step = async () => {
    const [slider, before] = [document.querySelector(".figure-slider > input"), performance.now()];
    const words = document.querySelector(".figure-handle").textContent;
    slider.value = slider.valueAsNumber % slider.max + 1;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    do await painted(); while (document.querySelector(".figure-handle").textContent === words);
    return performance.now() - before;
  };
  const [whileFilling, afterwards] = [[], []];
  while (afterwards.length < steps) afterwards.push(await step());
  document.querySelector("[data-press=switch]").click();
  // A fast machine may finish the new band between two frames, so that it is never seen busy.
  for (let frames = 0; frames < 20 && !isBusy(); frames += 1) await painted();
  while (isBusy()) whileFilling.push(await step());
  return { filled, whileFilling, afterwards };
}

/** Runs in the page before its scripts. Notes when the program has replaced the playground's stills. */
function noteTakeover() {
  new MutationObserver((_, observer) => {
    if (!document.querySelector(".play:not([data-still]) .cluster")) return;
    observer.disconnect();
    globalThis.tookOver = performance.now();
  }).observe(document, { subtree: true, childList: true });
}

/** Runs in the page before its scripts. Presses the start page's main button again and again, and notes when the answer is painted. */
function pressUntilAnswered() {
  const timer = setInterval(() => {
    document.querySelector(".play .main-button")?.click();
    if (!document.querySelector(".play .main-button")?.textContent.includes("Wake")) return;
    clearInterval(timer);
    requestAnimationFrame(() => setTimeout(() => { globalThis.answered = performance.now(); }));
  }, 20);
}

/**
 * Opens the start page on the slow line. Its first paint has the cluster, because that is static HTML.
 * Returns the milliseconds until that paint, until the answer to the first press, and until the program has taken over.
 */
async function startPageSlowly(site) {
  const tab = await browser.newPage(wide);
  await tab.addInitScript(pressUntilAnswered);
  await tab.addInitScript(noteTakeover);
  await tab.goto(`${site.url}favicon.svg`);
  await slowDown(tab);
  await tab.goto(site.url, { waitUntil: "commit" });
  await tab.waitForFunction(() => globalThis.tookOver, null, { polling: 100 });
  const times = await tab.evaluate(() => [performance.getEntriesByName("first-contentful-paint")[0].startTime, globalThis.answered, globalThis.tookOver]);
  await tab.close();
  return times;
}

/** Runs in the page. Pauses and wakes a client in turn, and returns the milliseconds from each press to the end of its frame. */
async function pausesAndWakes([client, presses]) {
  const times = [];
  for (let press = 0; press < presses; press += 1) {
    await new Promise((next) => { setTimeout(next, 100); });
    const button = document.querySelector(`.cluster :is([aria-label="Pause ${client}"], [aria-label="Wake ${client}"])`);
    const [name, start] = [button.ariaLabel, performance.now()];
    button.click();
    do await new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
    while (document.querySelector(`.cluster [aria-label="${name}"]`));
    times.push(performance.now() - start);
  }
  return times;
}

/** Runs in the page. Presses the main button up to the summary, and returns the milliseconds from each press to the end of its frame. */
async function pressesThroughStory(most) {
  const [times, place] = [[], () => JSON.stringify(document.querySelector("#lesson").dataset)];
  while (times.length < most && !document.querySelector(".story-end")) {
    await new Promise((next) => { setTimeout(next, 300); });
    const [before, start] = [place(), performance.now()];
    document.querySelector("#main").click();
    await Promise.resolve();
    dispatchEvent(new Event("flush"));
    await new Promise((next) => { requestAnimationFrame(() => setTimeout(next)); });
    // A new question ignores the button for a moment. Those presses would flatter the median.
    if (place() !== before) times.push(performance.now() - start);
  }
  return times;
}

/** Runs in the page. Starts the form's sweep, and moves the pin every 200 ms. A move counts from when it is due to the next frame. */
async function sweepWithPresses() {
  const [start, presses] = [performance.now(), []];
  const pause = (ms) => new Promise((next) => { setTimeout(next, ms); });
  let ms;
  new MutationObserver(() => { ms ??= document.querySelector(".sweep[data-measured]") ? performance.now() - start : undefined; })
    .observe(document.querySelector("dialog"), { subtree: true, attributeFilter: ["data-measured"] });
  document.querySelector(".sweep-form button").click();
  while (!ms) {
    const due = performance.now() + 200;
    await pause(200);
    const pin = document.querySelector("#sweep-pin");
    pin.stepUp();
    pin.dispatchEvent(new InputEvent("input", { bubbles: true }));
    await new Promise((next) => { requestAnimationFrame(next); });
    presses.push(performance.now() - due);
  }
  return { ms, presses, words: document.querySelector(".sweep-progress").textContent };
}

/** Runs in the page. Opens the adversary, and presses its list of faults until it ends, for at most 5 s. */
async function attackWithPresses() {
  const [start, presses, times] = [performance.now(), [], {}];
  const shows = (selector) => (document.querySelector(selector) ? Math.round(performance.now() - start) : undefined);
  new MutationObserver(() => {
    times.first ??= shows(".attacks .word-harm");
    times.all ??= shows(".adversary-status:not(:has(progress))");
  }).observe(document.body, { subtree: true, childList: true });
  [...document.querySelectorAll("button")].find((button) => button.textContent === "Attack this run").click();
  while (!times.all && performance.now() < start + 5000) {
    const due = performance.now() + 200;
    await new Promise((next) => { setTimeout(next, 200); });
    document.querySelector(".adversary summary").click();
    await new Promise((next) => { requestAnimationFrame(next); });
    presses.push(Math.round(performance.now() - due));
  }
  return { ...times, press: Math.max(...presses), presses };
}

/** Runs in the page before its scripts. Notes the script time of each frame in `frameTimes`. */
function timeFrames() {
  globalThis.frameTimes = [];
  const real = globalThis.requestAnimationFrame.bind(globalThis);
  globalThis.requestAnimationFrame = (call) => real((now) => {
    const start = performance.now();
    call(now);
    // The frame's microtasks count as script time. Painting does not.
    let turns = 30;
    const turn = () => {
      if (turns-- > 0) queueMicrotask(turn);
      else globalThis.frameTimes.push(performance.now() - start);
    };
    turn();
  });
}

/** On a busy machine, a brief round may end before its first frame. */
async function frameTimesOf(tab) {
  await tab.waitForFunction(() => globalThis.frameTimes.length > 0, null, { polling: 100 });
  return tab.evaluate(() => globalThis.frameTimes);
}

/** Opens the tab *Inspect*. Unlike a test's clicks, these do not wait for the workbench's code. */
async function inspect(tab) {
  await showTools(tab);
  await tab.getByRole("tab", { name: "Inspect" }).waitFor();
  await showTools(tab, "Inspect");
}

/** Script time per frame in ms. Stops at the end of the lesson or after `most` ms. */
async function frames(url, speed, most = 1e9) {
  const context = await browser.newContext(wide);
  const tab = await context.newPage();
  await tab.addInitScript(timeFrames);
  await tab.goto(url);
  await tab.locator(".stage:not(.is-still)").waitFor();
  await inspect(tab);
  await tab.getByRole("combobox", { name: "Speed" }).selectOption({ label: speed });
  const lanes = await tab.locator(".lane").count();
  const end = Date.now() + most;
  for (let tries = 0; tries < 40 && Date.now() < end; tries++) {
    await playButton(tab).click();
    const rests = playButton(tab);
    await rests.waitFor({ timeout: Math.min(60_000, Math.max(1, end - Date.now())) }).catch(() => {});
    const [step, all] = (await tab.locator(".event-number").innerText()).match(/\d+/g) ?? [];
    if (step === all) break;
  }
  const times = await frameTimesOf(tab);
  await context.close();
  return { lanes, times };
}

function told(what, times) {
  const figure = (share) => percentile(times, share).toFixed(2);
  console.log(`${what}: ${times.length} frames, script p50 ${figure(0.5)} ms, p95 ${figure(0.95)} ms`);
}

function toldPresses(where, times) {
  const figure = (share) => percentile(times, share).toFixed(0);
  console.log(`a press ${where}: drawn after p50 ${figure(0.5)} ms, most ${figure(1)} ms`);
}

/** Opens an address in a tab that reports CPU time, which excludes other load on the machine. */
async function opened(url) {
  // A first visit makes the host compress the files.
  if (!brief) {
    const first = await browser.newPage({ serviceWorkers: "block" });
    await first.goto(url).then(() => atRest(first));
    await first.close();
  }
  const context = await browser.newContext(wide);
  const tab = await context.newPage();
  const session = await context.newCDPSession(tab);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const start = Date.now();
  await tab.goto(url);
  await tab.locator(".stage:not(.is-still)").waitFor();
  const shown = Date.now() - start;
  await inspect(tab);
  // Let the start-up work finish, so that it does not count towards the first action.
  await atRest(tab);
  return { tab, session, shown };
}

const nodes = (tab) => tab.evaluate(() => document.querySelectorAll("*").length);

/** Main-thread time in milliseconds: script with forced layout, and the total with painting. */
async function done(session) {
  const { metrics } = await session.send("Performance.getMetrics");
  return ["ScriptDuration", "TaskDuration"].map((name) => metrics.find((m) => m.name === name).value * 1000);
}

/** Repeats an action in the page and prints its cost, drawing included. */
async function many({ tab, session }, name, times, act) {
  const costs = [];
  for (let i = 0; i < amount(times, 2); i++) {
    const before = await done(session);
    await tab.evaluate(`(async (i) => {
      ${act}
      for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
    })(${i})`);
    costs.push((await done(session)).map((after, which) => after - before[which]));
    await drawn(tab);
  }
  const [script, all] = [0, 1].map((which) => {
    const list = costs.map((cost) => cost[which]);
    const figures = [0.5, 0.99, 1].map((share) => percentile(list, share).toFixed(1));
    return `p50 ${figures[0]} ms, p99 ${figures[1]} ms, most ${figures[2]} ms`;
  });
  console.log(`${name}: script ${script}; with drawing ${all}`);
}

// The time line seeks only while it has captured the pointer, and a scripted pointer cannot be captured.
const SCRUB = `
  const line = document.querySelector("#timeline");
  line.hasPointerCapture = () => true;
  const { left, width } = line.getBoundingClientRect();
  line.dispatchEvent(new PointerEvent("pointermove", { clientX: left + width * ((i * 183) % 301) / 301, bubbles: true }));`;
const STEP_BACK = `
  const key = new KeyboardEvent("keydown", { key: "ArrowLeft", bubbles: true });
  document.querySelector("#lesson").dispatchEvent(key);`;
const SELECT = `
  const box = document.querySelector(".stage-scroll").getBoundingClientRect();
  const seen = [...document.querySelectorAll("svg.picture g[data-event]")].filter((mark) => {
    const at = mark.getBoundingClientRect();
    return at.top > box.top + 80 && at.bottom < box.bottom && at.width > 0;
  });
  const at = seen[i % seen.length].getBoundingClientRect();
  const place = { clientX: at.left + at.width / 2, clientY: at.top + at.height / 2, bubbles: true };
  document.elementFromPoint(place.clientX, place.clientY).dispatchEvent(new MouseEvent("click", place));`;

/** Runs in the page before its scripts. Moves the first slider until the figure follows, and notes when it has drawn that. */
function dragAtOnce() {
  const attempt = () => {
    const slider = document.querySelector(".figure [type=range]");
    const shown = () => document.querySelector(".figure-value")?.textContent;
    const before = shown();
    slider?.stepDown();
    slider?.dispatchEvent(new Event("input", { bubbles: true }));
    if (shown() !== before) requestAnimationFrame(() => { globalThis.works = performance.now(); });
    else {
      slider?.stepUp();
      requestAnimationFrame(attempt);
    }
  };
  requestAnimationFrame(attempt);
}

/** Runs in the page. Drags through a figure's values, and times each step's script, and its whole frame. */
async function timeSteps(figure, steps) {
  const [slider, times] = [figure.querySelector("[type=range]"), []];
  figure.scrollIntoView();
  for (let step = 0; step < steps; step += 1) {
    await new Promise(requestAnimationFrame);
    const start = performance.now();
    slider.value = Math.abs((step % (2 * slider.max)) - slider.max);
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    const script = performance.now() - start;
    // A message is the first task after the browser has drawn the frame.
    const { port1, port2 } = new MessageChannel();
    await new Promise((onmessage) => { Object.assign(port1, { onmessage }); port2.postMessage(0); });
    times.push({ script, frame: performance.now() - start });
  }
  return times;
}

const PRESSES = amount(20, 2);

const parts = {
  async article() {
    const site = await compressingHost(DIST);
    const visits = await visitsOf(async () => {
      const context = await browser.newContext(wide);
      const tab = await context.newPage();
      await tab.addInitScript(dragAtOnce);
      await tab.goto(`${site.url}favicon.svg`);
      await slowDown(tab);
      await tab.goto(`${site.url}article.html`, { waitUntil: "commit" });
      const works = await (await tab.waitForFunction(() => globalThis.works, null, { polling: 200 })).jsonValue();
      await context.close();
      return works;
    });
    console.log(`the article's first handle works after ${(percentile(visits, 0.5) / 1000).toFixed(2)} s`);
    const tab = await browser.newPage(phone);
    await tab.goto(`${site.url}article.html`);
    await tab.locator(".folded").evaluateAll((all) => all.forEach((section) => section.toggleAttribute("open", true)));
    await slowProcessor(tab);
    for (const figure of cases(await tab.locator(".figure").all())) {
      const times = await figure.evaluate(timeSteps, amount(120, 3));
      const [script, frame] = ["script", "frame"].map((part) => percentile(times.map((step) => step[part]), 0.5).toFixed(1));
      console.log(`  a step of ${await figure.getAttribute("id")}: ${script} ms of script, ${frame} ms until it is painted`);
    }
    await tab.close();
    await site.close();
  },
  async line() {
    const site = await compressingHost(DIST);
    for (const [what, address, secondsAtHome] of cases([
      ["the first lesson", "lessons/lease-expiration.html"],
      ["the first lesson, by its old address", "#/lesson/lease-expiration"],
      ["the first lesson, after 4 s on the start page", "lessons/lease-expiration.html", 4],
      ["a lesson on ZooKeeper", "lessons/zookeeper-recipe.html"],
    ])) {
      const visits = await visitsOf(() => slowly(site, address, secondsAtHome));
      const median = (key) => (percentile(visits.map((visit) => visit[key]), 0.5) / 1000).toFixed(2);
      console.log(`${what}: first paint after ${median("paint")} s, press after ${median("pressed")} s, reaction after ${median("works")} s`);
    }
    await site.close();
  },
  async start() {
    const site = await compressingHost(DIST);
    const visits = await visitsOf(() => startPageSlowly(site));
    const [shown, answered, tookOver] = [0, 1, 2].map((which) => (percentile(visits.map((visit) => visit[which]), 0.5) / 1000).toFixed(2));
    console.log(`the start page: its cluster shows after ${shown} s, the first press is answered after ${answered} s, and the program takes over after ${tookOver} s`);
    for (const run of cases(["base", "zookeeper", "redlock", "base~1s~2s~3s", "zookeeper~1s~2s", "redlock~1s~2s~3s"])) {
      const tab = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
      await tab.addInitScript(timeFrames);
      const playFrom = async (time) => {
        await tab.goto("about:blank");
        await tab.goto(`${site.url}#/play?edition=3&run=${run}&time=${time}&part=free`);
        await tab.getByRole("button", { name: "Play", exact: true }).click();
      };
      await playFrom("3s");
      await tab.waitForTimeout(amount(10_000, 500));
      told(`${run}, both pictures`, await frameTimesOf(tab));
      for (const time of cases(["3s", "100s"])) {
        await playFrom(time);
        toldPresses(`at ${time}`, await tab.evaluate(pausesAndWakes, ["A", PRESSES]));
      }
      await tab.close();
    }
    await site.close();
  },
  async core() {
    const site = await compressingHost(DIST);
    for (const id of cases(CORE)) {
      const tab = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
      await tab.goto(`${site.url}lessons/${id}.html`);
      await tab.locator("#main:focus").waitFor();
      toldPresses(`in ${id}`, await tab.evaluate(pressesThroughStory, amount(Infinity, 2)));
      await tab.close();
    }
    await site.close();
  },
  async phone() {
    const site = await compressingHost(DIST);
    for (const run of cases(["base", "zookeeper", "redlock"])) {
      const tab = await browser.newPage(phone);
      await tab.goto(`${site.url}#/play?edition=3&run=${run}&time=3s&part=free`);
      await tab.getByRole("button", { name: "Play", exact: true }).click();
      await slowProcessor(tab);
      toldPresses(`on a phone in the tab ${run}`, await tab.evaluate(pausesAndWakes, ["A", PRESSES]));
      await tab.close();
    }
    for (const id of cases(CORE)) {
      const tab = await browser.newPage(phone);
      await tab.goto(`${site.url}lessons/${id}.html`);
      await tab.locator("#main:focus").waitFor();
      await slowProcessor(tab);
      toldPresses(`on a phone in ${id}`, await tab.evaluate(pressesThroughStory, amount(Infinity, 2)));
      await tab.close();
    }
    await site.close();
  },
  async timing() {
    const site = await compressingHost(DIST);
    for (const [device, options] of cases([["a laptop", { ...wide, serviceWorkers: "block" }], ["a phone", phone]])) {
      for (const name of cases(["Lease", "ZooKeeper", "Redlock"])) {
        const tab = await browser.newPage(options);
        await tab.goto(site.url);
        await tab.locator("#playground:not(:has([data-still])) > .play").waitFor();
        await pauseAIn(tab, name);
        await tab.getByRole("button", { name: "Play freely" }).click();
        if (options === phone) await slowProcessor(tab);
        const { filled, whileFilling, afterwards } = await tab.evaluate(fillAndDrag, PRESSES);
        const told = (times) => (times.length === 0 ? "no time to measure" : `${percentile(times, 0.5).toFixed(0)} ms, at most ${Math.max(...times).toFixed(0)} ms`);
        console.log(`${name} on ${device}: the band is complete after ${filled.toFixed(0)} ms; a step while it fills takes ${told(whileFilling)}, and afterwards ${told(afterwards)}`);
        await tab.close();
      }
    }
    await site.close();
  },
  async cluster() {
    const site = await compressingHost(DIST);
    for (const [what, run, last] of cases([["five clients", "base", "C5"], ["fifty clients", "fifty", "Client 50"]])) {
      const tab = await browser.newPage({ ...wide, serviceWorkers: "block" });
      await tab.addInitScript(timeFrames);
      const address = `${site.url}lessons/herd.html#run=${run}&event=1&view=cluster`;
      await tab.goto(address);
      await tab.getByRole("button", { name: "Explore" }).click();
      await tab.getByRole("button", { name: `Pause ${last}` }).click();
      await tab.getByRole("button", { name: `Wake ${last}` }).first().click();
      for (let second = 0; second < amount(30, 1); second += 1) {
        await tab.waitForTimeout(1000);
        if (await tab.locator("#lesson:not([data-playing])").count()) await tab.getByRole("button", { name: /^Play( on)?$/ }).first().click({ timeout: 500 }).catch(() => {});
      }
      told(`the cluster with ${what}`, await frameTimesOf(tab));
      await tab.goto("about:blank");
      await tab.goto(address);
      await tab.locator("#lesson").waitFor();
      toldPresses(`among ${what}`, await tab.evaluate(pausesAndWakes, [last, PRESSES]));
      await tab.close();
    }
    await site.close();
  },
  async frames() {
    const third = await host((name, text) => {
      if (!name.includes("lease-expiration")) return text;
      const lesson = JSON.parse(text);
      lesson.scenario.clients["client-c"] = { ...lesson.scenario.clients["client-b"], start: "2s" };
      return JSON.stringify(lesson);
    });
    for (const speed of cases(["1×", "4×"])) {
      const { lanes, times } = await frames(`${third.url}lessons/lease-expiration.html`, speed, amount(undefined, 1000));
      told(`${lanes} lanes at ${speed}`, times);
    }
    third.close();
  },
  async long() {
    const long = await host((name, text) => {
      if (!name.includes("lease-expiration")) return text;
      const lesson = JSON.parse(text);
      const round = ["acquire", "read balance", "work 10ms", "write balance = balance + 1", "release", "sleep 5ms"];
      for (const id of ["client-a", "client-b"]) {
        lesson.scenario.clients[id].program = ["repeat 450", ...round, "end"];
      }
      Object.assign(lesson.scenario, { until: "2000s", invariant: null });
      lesson.variants = [{ ...lesson.variants[0], edits: [] }];
      Object.assign(lesson, { beats: [], predictions: [], tasks: [] });
      return JSON.stringify(lesson);
    });
    const eleven = await opened(`${long.url}lessons/lease-expiration.html`);
    const { tab } = eleven;
    await tab.locator("#lesson").focus();
    await tab.keyboard.press("End");
    await atRest(tab);
    const steps = await tab.locator(".event-number").innerText();
    console.log(`a long run (${steps.toLowerCase()}): open after ${eleven.shown} ms, ${await nodes(tab)} DOM nodes at its end`);
    await many(eleven, "scrubbing it", 300, SCRUB);
    await many(eleven, "stepping back", 40, STEP_BACK);
    await many(eleven, "selecting an event", 40, SELECT);

    await shareMore(tab);
    for (const name of ["Download the diagram of all messages (SVG)", "Copy as Mermaid", "Download report (Markdown)", "Download run (JSON)"]) {
      const [time, size] = await tab.getByRole("button", { name }).evaluate(async (button) => {
        let size = 0;
        const saved = URL.createObjectURL.bind(URL);
        URL.createObjectURL = (blob) => { size = blob.size; return saved(blob); };
        Object.assign(navigator.clipboard, { writeText: async (text) => { size = text.length; } });
        const start = performance.now();
        button.click();
        const time = performance.now() - start;
        while ([...globalThis.pendingWork].some(({ what }) => what === "copy")) await new Promise(requestAnimationFrame);
        return [time, size];
      });
      console.log(`${name}: ${time.toFixed(0)} ms for ${(size / 1e6).toFixed(1)} MB`);
    }
    long.close();
  },
  async crowd() {
    const crowd = await host();
    const fifty = await opened(`${crowd.url}lessons/herd.html#run=fifty`);
    console.log(`fifty clients on five servers: open after ${fifty.shown} ms`);
    let most = 0;
    await many(fifty, "scrubbing them", 300, SCRUB);
    for (let i = 0; i < amount(60, 1); i++) {
      await fifty.tab.evaluate(`(async (i) => { ${SCRUB} })(${i * 5})`);
      await atRest(fifty.tab);
      most = Math.max(most, await nodes(fifty.tab));
    }
    console.log(`at most ${most} DOM nodes at sixty places of it, at rest`);
    await many(fifty, "stepping back", 40, STEP_BACK);
    const crowded = await frames(`${crowd.url}lessons/herd.html#run=fifty`, "1×", amount(20_000, 1000));
    told("playing them at 1×", crowded.times);
    crowd.close();
  },

  async adversary() {
    const site = await compressingHost(DIST);
    for (const lesson of cases(["break-it", "redlock", "zookeeper-recipe", "postgresql", "contention"])) {
      const rounds = [];
      while (rounds.length < amount(3, 1)) {
        const tab = await browser.newPage({ ...wide, serviceWorkers: "block" });
        await tab.goto(`${site.url}lessons/${lesson}.html#workbench=1`);
        await tab.getByRole("button", { name: "Attack this run" }).first().waitFor();
        await atRest(tab);
        rounds.push(await tab.evaluate(attackWithPresses));
        await tab.close();
      }
      const median = (key) => percentile(rounds.map((round) => round[key] ?? Infinity), 0.5);
      console.log(`${lesson}: first attack ${median("first")} ms, all kinds ${median("all")} ms, slowest press ${median("press")} ms`);
      const presses = rounds.flatMap((round) => round.presses);
      console.log(`  ${presses.filter((time) => time <= 50).length} of ${presses.length} presses within 50 ms`);
    }
    site.close();
  },
  async problems() {
    const site = await compressingHost(DIST);
    for (const { id, examples } of cases(problemFiles())) {
      const times = { right: [], wrong: [] };
      const oneOfEachKind = Object.keys(times).map((one) => examples.find(({ kind }) => kind === one));
      for (const { kind, programs } of amount(examples, oneOfEachKind)) {
        const tab = await browser.newPage({ ...wide, serviceWorkers: "block" });
        await tab.goto(site.url + problemPage(id, programs));
        await tab.locator("#main").waitFor();
        await atRest(tab);
        times[kind].push(await tab.evaluate(async () => {
          const start = performance.now();
          document.getElementById("main").click();
          while (!document.querySelector("#report p")) await new Promise(requestAnimationFrame);
          return Math.round(performance.now() - start);
        }));
        await tab.close();
      }
      console.log(`${id}: wrong ${times.wrong.join(" ")} ms, right ${times.right.join(" ")} ms`);
    }
    site.close();
  },
  async grading() {
    const site = await compressingHost(DIST);
    const problems = cases(problemFiles().slice(0, 3));
    const tab = await browser.newPage({ ...wide, serviceWorkers: "block" });
    await tab.goto(`${site.url}lessons/homework.html#view=set`);
    for (const index of problems.keys()) await tab.locator(".homework-offer").getByRole("checkbox").nth(index).check();
    const files = classOf(amount(30, 2), await tab.getByLabel("Link for your students").inputValue(), problems);
    await tab.getByRole("link", { name: "Grade this assignment" }).click();
    const start = Date.now();
    await tab.getByLabel("Choose files").setInputFiles(files);
    await tab.getByRole("button", { name: "Download CSV" }).waitFor({ timeout: 3_600_000 });
    const [seconds, passed] = [(Date.now() - start) / 1000, await tab.getByRole("link", { name: "passed" }).count()];
    console.log(`${files.length} files of ${problems.map(({ id }) => id).join(", ")}: ${seconds.toFixed(0)} s, ${passed} answers passed`);
    await tab.close();
    site.close();
  },
  async sweep() {
    const [site, today] = [await host(), await compressingHost(DIST)];
    for (let round = 0; round < amount(5, 1); round += 1) {
      const context = await browser.newContext({ ...wide, serviceWorkers: "block" });
      const tab = await context.newPage();
      await tab.goto(`${site.url}lessons/lease-expiration.html#workbench=1&edits=pause+client-a+before+write%231+for+12s`);
      await tab.getByRole("button", { name: "Chart many runs" }).click();
      await tab.locator(".sweep[data-measured]").waitFor();
      await tab.getByText("More options").click();
      await tab.getByLabel("Runs per value").fill(amount("1000", "20"));
      await atRest(tab);
      const { ms, presses, words } = await tab.evaluate(sweepWithPresses);
      console.log(`${words} ${Math.round(ms)} ms; ${presses.length} moves of the pin, the slowest drawn after ${Math.round(Math.max(...presses))} ms`);
      await context.close();
      const fresh = await browser.newPage({ ...wide, serviceWorkers: "block" });
      await fresh.goto(`${today.url}lessons/choose-a-ttl.html#part=curves`);
      await fresh.locator(".sweep").waitFor();
      const start = Date.now();
      await fresh.locator(".sweep[data-measured]").waitFor();
      console.log(`  the TTL lesson's chart, with the workers' download and start: ${Date.now() - start} ms`);
      await fresh.close();
    }
    site.close();
    today.close();
  },
};
for (const name of wanted.length > 0 ? wanted : Object.keys(parts)) {
  console.log(`# ${name}`);
  try {
    if (!(name in parts)) throw new Error(`The commands are ${Object.keys(parts).join(", ")}.`);
    await parts[name]();
  } catch (error) {
    console.error(`${name} has failed:`, error);
    process.exitCode = 1;
  }
}
await browser.close();
process.exit();

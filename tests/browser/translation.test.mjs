// The browser's translation, as an imitation: no page stops, no text goes stale, and code stays as it is.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CORE } from "./lesson_page.mjs";
import { page, sample } from "./lib.mjs";
import { openLive, playTo, says } from "./playground.mjs";
import { painted } from "./rest.mjs";
import { eachSlide, openToday } from "./story.mjs";
import { translatePage } from "./translator.mjs";

/** Runs in the page. */
function flaws() {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const hasEnglish = (element) => [...element.childNodes].some((node) => {
    if (node instanceof Text) return /[a-z]{3}/.test(node.data);
    return node instanceof Element && !node.matches("code, pre, svg, bdi, textarea, .aloud, [translate=no]") && hasEnglish(node);
  });
  const stale = [...globalThis.originals].filter(([font, text]) => font.isConnected && font.textContent !== text.data.toUpperCase());
  return [
    ...all("dialog.panic").map(() => "the page has stopped"),
    ...stale.map(([font, text]) => `“${font.textContent}” should be “${text.data}”`),
    ...all(".side-panel, .caption, .transport, .beside-editor, .belief, .client-card .hand, .homework").filter(hasEnglish).map((part) => `not translated: ${part.innerText}`),
    ...all(":is(.editor-field, .editor-words button, .client-steps, .flight, .queue-path) font:not(.client-steps [translate=yes] *)").map((font) => `translated: ${font.textContent}`),
    ...[...globalThis.originals].filter(([font, text]) => font.closest(".client-steps") && /[A-Z]{3}/.test(text.data)).map(([, text]) => `a command is translated: ${text.data}`),
    ...all(".letter, .step-badge, .node-name").filter((name) => name.translate).map((name) => `a translator may change ${name.textContent}`),
  ];
}

async function check(tab, place) {
  await painted(tab);
  await tab.evaluate(() => globalThis.translateNow());
  assert.deepEqual(await tab.evaluate(flaws), [], place);
}

for (const name of sample(["Lease", "ZooKeeper", "Redlock"], 3, 2)) {
  test(`${name}: the guided round is translated`, page(async ({ open }) => {
    const tab = await openLive(open);
    await tab.evaluate(translatePage);
    await tab.locator(".play-tabs").getByText(name).click();
    await playTo(tab, name, "Next", (label) => check(tab, label));
    await says(tab, /BOTH DEPOSITS HAVE ARRIVED/);
  }));
}

test("the core is translated", page(async ({ open }) => {
  for (const id of sample(CORE, 2, 0)) {
    const tab = await openToday(open, `#/lesson/${id}`);
    await tab.evaluate(translatePage);
    await eachSlide(tab, (slide) => check(tab, `${id}, ${slide}`));
    await tab.close();
  }
}));

test("a problem and the homework page are translated", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/problem-recipe.html", { started: false });
  await tab.evaluate(translatePage);
  await tab.locator("#program-0").waitFor();
  await check(tab, "the task");
  await tab.locator("#main").click();
  await tab.locator("#report p").first().waitFor();
  await tab.getByRole("slider").press("End");
  await check(tab, "the result");
  await tab.locator("#program-0").fill("reed balance");
  await check(tab, "a mistake");

  await tab.goto(new URL("homework.html#view=set", tab.url()).href);
  await tab.evaluate(translatePage);
  for (const task of [0, 1]) {
    await tab.getByRole("checkbox").nth(task).check();
    await check(tab, "the choice of tasks");
  }
  await tab.goto(await tab.locator(".homework-link a").first().evaluate((link) => link.href));
  await tab.evaluate(translatePage);
  await tab.getByLabel("name").first().fill("Ada");
  await check(tab, "the assignment");
}));

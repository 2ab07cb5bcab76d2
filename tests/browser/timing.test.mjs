// The timing diagram on the stage: dragging a fault, the outcome band, and the scenario that asks for the shortest pause.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { DIST, page, serveDist, shot } from "./lib.mjs";
import { WINDOW, button, chooseScenario, fix, openLive, says } from "./playground.mjs";
import { main, openToday } from "./story.mjs";
import { band, dragTo, filled, outcomes, pauseAIn, slider, summary } from "./timing.mjs";

async function openPuzzle(open, options) {
  const tab = await openLive(open, options);
  await chooseScenario(tab, "The shortest pause");
  await filled(tab);
  return tab;
}

for (const [name, options] of [["Lease", WINDOW], ["ZooKeeper", PHONE], ["Redlock", { ...PHONE, colorScheme: "dark" }]]) {
  test(`${name}: a drag gives each outcome of the band, and the check removes the harm`, page(async ({ open }) => {
    const tab = await openLive(open, options);
    await pauseAIn(tab, name);
    await button(tab, "Play freely").click();
    await button(tab, "Timing").click();
    await filled(tab);
    assert.deepEqual(await outcomes(tab), ["safe", "lucky", "harm", "harm"]);
    for (const [index, words] of ["A still holds the lock", "Lucky", "A’s $10 is lost", "B’s $20 is lost"].entries()) {
      await dragTo(tab, band(tab).locator("li").nth(index));
      await summary(tab).getByText(words).waitFor();
    }
    const hidden = await tab.locator(".timing").evaluate((box) => box.scrollHeight - box.clientHeight);
    assert.ok(hidden <= 1, `${hidden} px of the picture are out of sight`);
    await accessible(tab);
    await shot(tab, `timing-${name}`);
    await fix(tab).click();
    await band(tab).locator(".is-rejected").first().waitFor();
    await filled(tab);
    assert.ok(!(await outcomes(tab)).includes("harm"));
  }));
}

test("the band is uncovered only where the learner has been, and the boundary is confirmed", page(async ({ open }) => {
  const tab = await openPuzzle(open, WINDOW);
  assert.deepEqual([await outcomes(tab), await main(tab).innerText()], [["covered"], "Show me"]);
  await slider(tab).press("ArrowLeft");
  await says(tab, "B’s $20 is lost");
  assert.deepEqual(await outcomes(tab), ["covered", "harm", "covered"]);
  for (let seconds = 13; seconds >= 8.5; seconds -= 0.5) await slider(tab).press("ArrowLeft");
  await says(tab, /^You found it\. The shortest harmful pause is 8\.9\d*\ss\..*to finish and write/);
  assert.deepEqual(await outcomes(tab), ["safe", "lucky", "harm", "harm"]);
  await tab.getByRole("option", { name: "The shortest pause ✓" }).waitFor({ state: "attached" });
}));

test("a press on an end of the handle moves it by one step", page(async ({ open }) => {
  const tab = await openPuzzle(open, PHONE);
  const handle = tab.locator(".figure-handle");
  const start = Number(await slider(tab).inputValue());
  for (const [fraction, step] of [[0.1, -1], [0.9, 0]]) {
    const { width, height } = await handle.boundingBox();
    await handle.tap({ position: { x: width * fraction, y: height / 2 }, force: true });
    await tab.waitForFunction((wanted) => Number(document.querySelector(".figure-slider > input").value) === wanted, start + step);
  }
}));

const HANDLES = {
  "the article": (open) => openToday(open, "article.html#pause=6s", { ...WINDOW, started: false }),
  "the stage": (open) => openPuzzle(open, WINDOW),
};

for (const [name, openHandle] of Object.entries(HANDLES)) {
  test(`in ${name}, the handle answers a press on the band, a click on its ends and then the arrow keys`, page(async ({ open }) => {
    const tab = await openHandle(open);
    const input = slider(tab).and(tab.locator("[aria-valuetext]")).first();
    const reaches = async (wanted) => tab.waitForFunction(([own, value]) => own.valueAsNumber === value, [await input.elementHandle(), wanted]);
    const pressAt = async (part, fraction) => {
      await tab.locator(part).first().scrollIntoViewIfNeeded();
      const { x, y, width, height } = await tab.locator(part).first().boundingBox();
      const point = { x: Math.round(x + width * fraction), y: y + height / 2 };
      await tab.mouse.move(point.x, point.y);
      await tab.mouse.down();
      return point;
    };

    const before = Number(await input.inputValue());
    await pressAt(".outcome-band", 0.15);
    await tab.waitForFunction(([own, old]) => own.valueAsNumber < old, [await input.elementHandle(), before]);
    await tab.mouse.up();
    const start = Number(await input.inputValue());
    // A hand that trembles by 4 px still clicks, and the middle of the handle takes no step.
    for (const [fraction, step] of [[0.7, 1], [0.5, 1], [0.3, 0]]) {
      const { x, y } = await pressAt(".figure-handle", fraction);
      await tab.mouse.move(x + 4, y);
      await tab.mouse.up();
      await reaches(start + step);
    }
    await tab.keyboard.press("ArrowRight");
    await reaches(start + 1);
  }));
}

test("a tap tries one length, and the main button shows the answer", page(async ({ open }) => {
  const tab = await openPuzzle(open, PHONE);
  await band(tab).tap({ position: { x: 40, y: 15 } });
  await says(tab, "No harm is done");
  assert.deepEqual(await outcomes(tab), ["covered", "safe", "covered"]);
  await main(tab).click();
  await says(tab, /^The shortest harmful pause is 8\.9\d*\ss/);
}));

test("in a lesson, the picture shows only what has happened, and a question covers the band", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/break-it.html#part=b-deposits", { ...WINDOW, reducedMotion: "reduce" });
  await tab.getByRole("button", { name: "Timing", exact: true }).click();
  await filled(tab);
  await main(tab).click();
  await tab.locator(".prediction").waitFor();
  assert.deepEqual(await outcomes(tab), ["covered"]);
  const picture = await tab.getByRole("img", { name: "Timing diagram" }).textContent();
  assert.ok(picture.includes("$120") && !picture.includes("$110"), picture);
}));

test("a link to a lesson keeps the timing diagram in front", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/break-it.html#part=lost", WINDOW);
  await tab.getByRole("button", { name: "Timing", exact: true }).click();
  await tab.waitForURL(/view=timing/);
  await tab.reload();
  await filled(tab);
}));

test("a part that tells its story in the timing diagram has no band, until the learner changes the pause", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/seat-hold.html#part=expired", { ...WINDOW, reducedMotion: "reduce" });
  const picture = tab.getByRole("img", { name: "Timing diagram" });
  await picture.getByText("A’s hold expires").waitFor();
  assert.doesNotMatch(await picture.textContent(), /owner/);
  assert.equal(await band(tab).count(), 0);
  await accessible(tab);
  await tab.getByRole("button", { name: "Change the length of the pause" }).click();
  await filled(tab);
  await picture.getByText("yes, owner B").waitFor();
  // The lesson's question comes before the result.
  assert.deepEqual(await outcomes(tab), ["covered"]);
  await dragTo(tab, band(tab), 0.1);
  await picture.getByText("yes, owner B").waitFor({ state: "detached" });
}));

test("the code loads when the picture is opened, and a failed download can be tried again", page(async ({ open, trouble, t }) => {
  let [requests, isBroken] = [0, true];
  const intercept = (request, response) => {
    const isChunk = /split_timing/.test(request.url);
    requests += Number(isChunk);
    return isChunk && isBroken && response.writeHead(404).end();
  };
  const host = await serveDist({ site: DIST, intercept });
  t.after(host.close);
  const tab = await open("lessons/break-it.html#part=lost", { ...WINDOW, url: host.url });
  const timing = tab.getByRole("button", { name: "Timing", exact: true });
  await timing.waitFor();
  assert.equal(requests, 0);
  await timing.click();
  await tab.getByText("The timing diagram could not be loaded").waitFor();
  isBroken = false;
  await tab.getByRole("button", { name: "Try again" }).click();
  await filled(tab);
  trouble.errors.length = 0;
}));

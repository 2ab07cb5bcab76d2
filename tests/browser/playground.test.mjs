// The playground on the start page: the first stories, free play, the keyboard and links.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { below, page, shot } from "./lib.mjs";
import { STORIES, WINDOW, boxes, button, chooseScenario, fix, hasFocus, live, loseMoney, mainButton, openLive, playTo, playground, says } from "./playground.mjs";
import { address, framesRequested } from "./rest.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const hash = (tab) => playground(tab).locator(".stage").getAttribute("data-run-hash");
const diagram = (tab) => playground(tab).locator(".diagram-pane");

test("each story loses money and gets it back, and nothing moves meanwhile", { concurrency: true }, async (t) => {
  const tabs = { Lease: WINDOW, ZooKeeper: PHONE, Redlock: { ...WINDOW, reducedMotion: "reduce", colorScheme: "dark" } };
  await Promise.all(Object.entries(tabs).map(([name, options]) => t.test(name, page(async ({ open }) => {
    const tab = await openLive(open, options);
    await button(tab, name).click();
    let places;
    await playTo(tab, name, "Next", async (label) => {
      places ??= await boxes(tab);
      assert.deepEqual(await boxes(tab), places, label);
      if (label !== "Reject stale writes") return;
      await says(tab, "$20 is gone");
      await shot(tab, `playground-${name}`);
      assert.equal(await framesRequested(tab), 0);
      await accessible(tab);
    });
    assert.ok(places.every((place) => place.bottom <= tab.viewportSize().height), "the main button is on the first screen");
    assert.ok(await fix(tab).isChecked());
    assert.match(await tab.locator(".cluster").innerText(), /\$130.*B wrote.*A wrote/s);
  }))));
});

test("the first screen has at most 14 controls", page(async ({ open }) => {
  const tab = await openLive(open, LAPTOP);
  await says(tab, "Now pause A");
  const controls = await tab.locator("main :is(a, button, input, select, summary, [role=slider]):visible").evaluateAll((all) => {
    const onScreen = all.filter((control) => control.getBoundingClientRect().top < innerHeight && !control.matches("[data-row]"));
    const counted = new Set(onScreen.map((control) => control.closest(".play-tabs, .picture-tabs") ?? control));
    return [...counted].map((control) => control.ariaLabel ?? control.textContent);
  });
  assert.ok(controls.includes("Pause client A") && controls.length <= 14, controls.join(" | "));
}));

test("the main button leads through the three stories, to their comparison and the course", page(async ({ open }) => {
  const tab = await openLive(open, { ...LAPTOP, reducedMotion: "reduce" });
  for (const name of Object.keys(STORIES)) {
    await playTo(tab, name, "Next");
    await says(tab, "$130");
    const lastStep = await playground(tab).locator(".algorithm li").last().boundingBox();
    assert.ok(lastStep.y + lastStep.height <= LAPTOP.viewport.height, `${name}: the retry is among the steps in sight`);
    await mainButton(tab).click();
  }
  await says(tab, "Each of these locks can fail");
  assert.deepEqual(await playground(tab).getByRole("columnheader").allInnerTexts(), Object.keys(STORIES));
  await accessible(tab);
  await shot(tab, "playground-comparison");
  await mainButton(tab).click();
  await tab.getByRole("heading", { level: 1, name: "Course" }).waitFor();
}));

test("in free play, one press tries the same pause on another lock", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await says(tab, "Now pause A");
  await loseMoney(tab);
  await button(tab, "Play freely").click();
  await button(tab, "Try this pause on Redlock").click();
  await says(tab, /You paused A for 13\.\d+\ss\. .’s \$\d0 is gone/);
  assert.equal(await button(tab, "Redlock").getAttribute("aria-pressed"), "true");
}));

test("the sequence diagram is drawn while the run plays, and takes presses", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  const drawn = () => diagram(tab).locator("text").evaluateAll((all) => all.filter((text) => {
    const { x, y, width, height } = text.getBoundingClientRect();
    return text.checkVisibility({ visibilityProperty: true }) && document.elementsFromPoint(x + width / 2, y + height / 2).length > 0;
  }).map((text) => text.textContent.replaceAll("\u00a0", " ")).join("|"));
  for (const press of ["Play freely", "Start again"]) await button(tab, press).click();
  await says(tab, "Now pause A");
  assert.match(await drawn(), /acquire.*token 41/);
  assert.doesNotMatch(await drawn(), /token 42/);
  await diagram(tab).getByRole("button", { name: "Pause Client A" }).click();
  await says(tab, "Now wake A");
  assert.match(await drawn(), /expires.*token 42/);
  await diagram(tab).getByRole("button", { name: "Wake Client A" }).click();
  await says(tab, "$20 is gone");
  await diagram(tab).locator("input").fill("5s");
  await tab.keyboard.press("Enter");
  await says(tab, /^(?!.*is gone)/);
  assert.doesNotMatch(await drawn(), /is gone/);
}));

test("each scenario takes a few presses", { concurrency: true }, async (t) => {
  const scenarios = {
    "A waiter crashes": ["ZooKeeper", ["Crash B"], "The watch has moved"],
    "A node forgets": ["Redlock", ["Crash Redis 3", "Restart Redis 3"], "granted twice, and nobody was paused"],
  };
  await Promise.all(Object.entries(scenarios).map(([label, [name, presses, result]]) => t.test(label, page(async ({ open }) => {
    const tab = await openLive(open, name === "Redlock" ? PHONE : WINDOW);
    await button(tab, name).click();
    await chooseScenario(tab, label);
    for (const press of presses) await button(tab, press).click();
    await says(tab, result);
    await accessible(tab);
  }))));
});

test("a partition cuts off the holder and a server, survives a reload and Back, and one press heals it", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await button(tab, "ZooKeeper").click();
  await playTo(tab, "ZooKeeper", "Pause");
  for (const press of ["Play freely", "Partition"]) await button(tab, press).click();
  await tab.keyboard.press("Escape");
  assert.ok(await hasFocus(button(tab, "Partition")));
  await tab.keyboard.press("Enter");
  for (const name of ["A", "ZooKeeper 1"]) await tab.getByRole("checkbox", { name, exact: true }).click();
  await accessible(tab);
  await button(tab, "Cut them off").click();
  await tab.waitForURL(/&e(dits)?=/);
  await accessible(tab);
  const look = async () => [await hash(tab), await tab.locator(".cluster").innerText()];
  const before = await look();
  assert.equal(await tab.locator(".cluster").getByText(/^cut off/).count(), 2);
  const leave = async () => {
    await tab.getByRole("link", { name: "Start chapter 1" }).click();
    await tab.locator("#lesson").waitFor();
    await tab.goBack();
  };
  for (const away of [() => tab.reload(), leave]) {
    await away();
    await live(tab);
    assert.deepEqual(await look(), before);
  }
  await button(tab, "Heal").click();
  assert.equal(await tab.locator(".is-cut-off, .is-cut").count(), 0);
}));

test("a clicker does each press that is asked for, takes it back, and blanks the screen", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await button(tab, "Present").click();
  await says(tab, "Now pause A");
  for (const [key, words] of [["PageDown", "Now wake A"], ["Space", "$20 is gone"], ["PageUp", "Now wake A"], ["PageUp", "Now pause A"]]) {
    await tab.keyboard.press(key);
    await says(tab, words);
  }
  await tab.keyboard.press("b");
  await tab.locator(".presenting.blanked").waitFor({ state: "attached" });
  await tab.keyboard.press("PageDown");
  assert.equal(await tab.locator(".blanked, .play[data-playing]").count(), 0);
}));

test("the learner shortens the TTL, rewinds, acts differently, and takes that back", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await says(tab, "Now pause A");
  await button(tab, "Play freely").click();
  await playground(tab).getByLabel("TTL").fill("3s");
  await tab.keyboard.press("Enter");
  await button(tab, "Pause A").click();
  await button(tab, "Play").click();
  await says(tab, "Now wake A");
  const [slider, before] = [playground(tab).getByRole("slider"), await hash(tab)];
  assert.match(await slider.getAttribute("aria-valuetext"), /^8\./);
  await slider.press("Home");
  await button(tab, "Faults of A").click();
  await tab.getByRole("heading", { name: "Break a distributed lock" }).click();
  assert.equal(await tab.getByRole("menu").count(), 0, "a press elsewhere closes a menu");
  await button(tab, "Faults of B").click();
  await tab.getByRole("menuitem", { name: "Partition B from all" }).click();
  await says(tab, "You cut off B.");
  await button(tab, "Play").waitFor();
  assert.notEqual(await hash(tab), before);
  await button(tab, "Undo").click();
  assert.equal(await hash(tab), before);
}));

test("no focus on the stage scrolls a page that shows it", page(async ({ open }) => {
  const tab = await openLive(open, LAPTOP);
  await says(tab, "Now pause A");
  await button(tab, "Play freely").click();
  await playground(tab).getByLabel("TTL").click();
  assert.equal(await tab.evaluate(() => scrollY), 0);
  const scrolling = await playground(tab).locator(".stage-frame :is(button, input, select):visible").evaluateAll((controls) => controls.flatMap((control) => {
    control.focus();
    return scrollY === 0 ? [] : [control.outerHTML];
  }));
  assert.deepEqual(scrolling, []);
}));

test("on a phone, Play freely brings the picture back into sight", page(async ({ open }) => {
  const tab = await openLive(open, PHONE);
  await button(tab, "Play freely").tap();
  await tab.waitForFunction(() => document.querySelector(".is-free .stage")?.getBoundingClientRect().top > 0);
}));

test("the browser's Back returns to the previous scenario and tab", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await says(tab, "This lock is a lease");
  await button(tab, "ZooKeeper").click();
  await says(tab, "Three servers keep one queue");
  await chooseScenario(tab, "A waiter crashes");
  await says(tab, "C watches B’s znode");
  await tab.goBack();
  await tab.waitForFunction(() => document.querySelector(".play-scenario select").value === "zookeeper");
  await tab.goBack();
  await says(tab, "This lock is a lease");
}));

test("the keyboard plays the guided round", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  const tabTo = async (key, target) => {
    for (let left = 9; left > 0 && !await hasFocus(target); left -= 1) await tab.keyboard.press(key);
    assert.ok(await hasFocus(target));
  };
  await says(tab, "Now pause A");
  await mainButton(tab).focus();
  await tabTo("Tab", button(tab, "Pause A"));
  await tab.keyboard.press("Enter");
  await says(tab, "Now wake A");
  await tab.keyboard.press("Enter");
  await says(tab, "$20 is gone");
  await tabTo("Shift+Tab", mainButton(tab));
  await tab.keyboard.press("Space");
  await says(tab, "stale write is rejected");
}));

test("the main button skips the beats, and a late key does not do the stop's press", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await button(tab, "Present").click();
  await mainButton(tab).click();
  await button(tab, "Skip").waitFor();
  const before = await hash(tab);
  await tab.evaluate(async () => {
    for (let presses = 0; presses < 2; presses += 1) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
      await Promise.resolve();
      dispatchEvent(new Event("flush"));
    }
  });
  await says(tab, "Now wake A");
  assert.equal(await hash(tab), before);
}));

test("a link opens the same moment, with its pause unfinished", page(async ({ open }) => {
  const tab = await openLive(open, { permissions: ["clipboard-read", "clipboard-write"] });
  await button(tab, "ZooKeeper").click();
  await playTo(tab, "ZooKeeper", "Pause");
  await button(tab, "Pause A").click();
  await says(tab, "Now wake A");
  await button(tab, "Share").click();
  await button(tab, "Copy link").click();
  await playground(tab).getByRole("status").getByText(/copied/i).waitFor();
  const link = below(await tab.evaluate(() => navigator.clipboard.readText()));
  assert.match(link, /^#\/play\?/);
  const other = await openLive(open, {}, link);
  await says(other, "Now wake A");
  assert.equal(await other.locator(".cluster").innerText(), await tab.locator(".cluster").innerText());
  assert.equal(await other.getByRole("alert").count(), 0);
  await other.evaluate(() => { location.hash = "#/play?run=nothing"; });
  await says(other, "nothing");
}));

test("a link of version 0.3.0 opens its run", page(async ({ open }) => {
  const tab = await openLive(open, {}, "#/play?v=1.4.WuuL.L57v&run=redlock&time=11784024us&e=ABKwD4D");
  await says(tab, "The changes do not affect this run");
  await button(tab, "Wake A").click();
  await says(tab, "$20 is gone");
}));

test("no frames are drawn while time is stopped, out of sight or in another view", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?part=free&time=5s");
  assert.equal(await framesRequested(tab), 0);
  await button(tab, "Play").click();
  assert.ok(await framesRequested(tab) > 0);
  await tab.evaluate(() => scrollTo(0, 2000));
  assert.equal(await framesRequested(tab), 0);
  await tab.getByRole("link", { name: "Teachers", exact: true }).click();
  assert.equal(await framesRequested(tab), 0);
  await tab.getByRole("link", { name: "Lockscope", exact: true }).click();
  await tab.evaluate(() => scrollTo(0, 0));
  assert.ok(await framesRequested(tab) > 0);
  await button(tab, "Stop").click();
  assert.equal(await framesRequested(tab), 0);
  await button(tab, "Start again").click();
  await mainButton(tab).click();
  assert.ok(await framesRequested(tab) > 0);
}));

test("Step and Back go call by call, and the badges follow", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?edition=2&run=zookeeper&part=free&time=15s");
  const inUse = (name) => playground(tab).locator(".algorithm .is-in-use", { has: tab.getByRole("img", { name, exact: true }) }).innerText();
  assert.match(await inUse("B"), /watch the predecessor/);
  const caption = playground(tab).locator(".caption-text");
  for (let presses = 0; !(await caption.innerText()).includes("B listed the queue again"); presses += 1) {
    assert.ok(presses < 6, await caption.innerText());
    await button(tab, "Step forward").click();
  }
  assert.match(await inUse("B"), /List again|Hold the lock/);
  await button(tab, "Step back").click();
  await says(tab, /The notification is not the lock|A sent its release/);
  const fonts = await tab.evaluate(async () => [...await document.fonts.ready].filter((font) => font.status === "loaded").map((font) => font.family));
  assert.deepEqual(new Set(fonts), new Set(["Inter", "JetBrains Mono"]));
}));

test("the way from the stories to the course leaves the course's address", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?edition=7&run=redlock&part=compare");
  await mainButton(tab).getByText("Next: the course").click();
  await tab.getByRole("heading", { level: 1, name: "Course" }).waitFor();
  assert.match(await address(tab), /#\/lessons$/);
}));

// Every action that a learner can take on a run. Actions find controls by role and name.
//
// An action works with any input device: `keys` has only a keyboard, `finger` only a touch screen.
// `keyboard.test.mjs` and `touch.test.mjs` run the same actions.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { dialog, edits, hash, openLesson, step, verdict } from "./lesson_page.mjs";
import { ALL_CASES, hurried } from "./lib.mjs";
import { atRest, ignorePending } from "./rest.mjs";
import { main, openToday, reaches, words } from "./story.mjs";
import { editsOf, playButton, tool, workbench } from "./workbench.mjs";

// ---- Input ---------------------------------------------------------------------------------------------------------

const button = (within, name) => within.getByRole("button", { name, exact: typeof name === "string" });

/** Finds a point in the diagram that shows the mark of a past event. */
export async function inSight(tab) {
  const point = await tab.locator("#stage .picture").first().evaluate((picture) => {
    const stage = picture.closest("#stage");
    stage.scrollIntoView({ block: "center" });
    const box = stage.getBoundingClientRect();
    // Future events are clipped and take no taps. Covered marks do not count either.
    const at = (x, y) => document.elementFromPoint(x, y)?.closest("[data-event] text:not(.f-muted)");
    for (let y = Math.min(box.bottom, innerHeight) - 8; y > box.top; y -= 6) {
      for (let x = box.left + 70; x < box.right - 4; x += 4) if (picture.contains(at(x, y) ?? null)) return [x, y];
    }
    return null;
  });
  assert.ok(point, "something that can be selected is in sight");
  return point;
}

/** The index of the option with this label, and the index of the selected option. */
const choice = (target, label) => target.evaluate((select, [source, flags]) => {
  const wanted = [...select.options].findIndex((option) => new RegExp(source, flags).test(option.text));
  return [wanted, select.selectedIndex];
}, label instanceof RegExp ? [label.source, label.flags] : [`^${label.replaceAll(/[^\w ]/g, ".")}$`, ""]);

/** A keyboard without a pointer. It must reach every control with Tab. */
export function keys(tab) {
  const key = (...names) => names.reduce((before, name) => before.then(() => tab.keyboard.press(name)), Promise.resolve());
  // Moving the focus draws nothing that the next press would need, so this skips the wait for the page.
  const move = (name) => Object.getPrototypeOf(tab.keyboard).press.call(tab.keyboard, name);
  const stand = (target) => target.first().evaluate((element) => {
    const now = document.activeElement;
    if (now === element) return "here";
    return element.compareDocumentPosition(now) & Node.DOCUMENT_POSITION_FOLLOWING ? "before" : "after";
  });
  /** A press may remove its own control. The focus must then move to another. */
  const activate = async (name) => {
    await key(name);
    await tab.waitForFunction(() => document.activeElement !== document.body && document.activeElement.checkVisibility())
      .catch(() => assert.fail(`the focus is lost after ${name}`));
  };
  const device = {
    tab,
    /**
     * Moves the focus to the target with Tab or Shift+Tab. Without ALL_CASES the way starts at the stop before the target.
     * That proves its place in the order, and `accessibility.test.mjs` walks the whole order.
     */
    async reach(target) {
      // Finding an element by its role is slow. Do it again only when the element has the focus or was replaced.
      const element = await target.first().elementHandle();
      const maybeReached = () => element.evaluate((found) => found === document.activeElement || !found.isConnected);
      if (!ALL_CASES && !(await maybeReached())) await element.focus().then(() => move("Shift+Tab"));
      const way = (await stand(target)) === "before" ? "Shift+Tab" : "Tab";
      for (let presses = 0; presses < 250; presses += 1) {
        if ((await maybeReached()) && (await stand(target)) === "here") return;
        await move(way);
      }
      assert.fail(`${target} cannot be reached with Tab`);
    },
    async press(target) {
      await device.reach(target);
      await activate("Enter");
    },
    async toggle(target) {
      await device.reach(target);
      await activate("Space");
    },
    async pick(target, label) {
      await device.reach(target);
      const [wanted, now] = await choice(target, label);
      const way = wanted - now;
      for (let n = 0; n < Math.abs(way); n += 1) await key(way > 0 ? "ArrowDown" : "ArrowUp");
      assert.equal((await choice(target, label))[1], wanted, `${label} can be chosen with arrows`);
    },
    async type(target, text) {
      await device.reach(target);
      await key("ControlOrMeta+a");
      await tab.keyboard.type(text);
    },
    /** Turns to a tab of the workbench: Tab leads to the row, arrows to the tab. */
    async turn(name) {
      const chosen = tab.getByRole("tab", { selected: true });
      await device.reach(chosen);
      for (let presses = 0; (await chosen.innerText()) !== name; presses += 1) {
        assert.ok(presses < 4, `${name} cannot be reached with arrows`);
        await key("ArrowRight");
      }
    },
    /** Works with the focus anywhere outside a text field. */
    async undo() { await activate("Control+z"); },
    async redo() { await activate("Control+Shift+z"); },
    async confirm() { await activate("Enter"); },
    async close() { await activate("Escape"); },
    async scrub(slider) {
      await device.reach(slider);
      await key("ArrowUp", "ArrowUp");
    },
    async longer(edge) {
      await device.reach(edge);
      await key("ArrowDown", "Shift+ArrowDown");
      return 1100;
    },
    /** Selects the event at the playhead. */
    async select() {
      await tab.locator("#lesson").focus();
      await key("w", "w");
    },
    async choose(name, file) {
      const chooser = tab.waitForEvent("filechooser");
      await device.press(tab.getByLabel(name));
      await (await chooser).setFiles(file);
    },
  };
  return device;
}

/** A touch screen. Its only keyboard is the one that a phone shows for a text field. */
export function finger(tab) {
  const device = {
    tab,
    async press(target) {
      await target.first().tap();
    },
    toggle: (target) => device.press(target),
    async pick(target, label) {
      // The phone shows a list of its own.
      await target.selectOption({ index: (await choice(target, label))[0] });
    },
    async type(target, text) {
      await device.press(target);
      await target.fill(text);
    },
    turn: (name) => tab.getByRole("tab", { name }).tap(),
    undo: () => device.press(tool(tab, "Undo")),
    redo: () => device.press(tool(tab, "Redo")),
    confirm: () => tab.keyboard.press("Enter"),
    close: () => device.press(button(tab.getByRole("dialog"), "Close")),
    async scrub(slider) {
      const box = await slider.boundingBox();
      await tab.touchscreen.tap(box.x + box.width * 0.9, box.y + box.height / 2);
    },
    async longer(edge) {
      await edge.scrollIntoViewIfNeeded();
      const box = await edge.boundingBox();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      const client = await tab.context().newCDPSession(tab);
      const touch = (type, points) => client.send("Input.dispatchTouchEvent", { type, touchPoints: points });
      await touch("touchStart", [{ x, y }]);
      for (let up = 4; up <= 60; up += 4) await touch("touchMove", [{ x, y: y - up }]);
      await touch("touchEnd", []);
      return null;
    },
    /** Selects a past event that is visible in the diagram. */
    select: async () => tab.touchscreen.tap(...(await inSight(tab))),
    async choose(name, file) {
      const chooser = tab.waitForEvent("filechooser");
      await device.press(tab.getByText(name, { exact: true }));
      await (await chooser).setFiles(file);
    },
  };
  return device;
}

// ---- What a person sees --------------------------------------------------------------------------------------------

/** The run's edits as text. */
const done = (tab) => tab.locator("#typed-edits ul");

/** Waits for a change of the run on screen. */
async function changes(tab, was) {
  await tab.waitForFunction((old) => document.querySelector(".stage").getAttribute("data-run-hash") !== old, was);
}

// ---- Actions -------------------------------------------------------------------------------------------------------

async function unfold(device, name) {
  const summary = device.tab.locator("summary", { hasText: name });
  if (!(await summary.evaluate((element) => element.parentElement.open))) await device.press(summary);
}

async function addEdit(device, text) {
  await unfold(device, "This run as text");
  await device.type(device.tab.getByRole("textbox", { name: /^Add edits/ }), text);
  await device.press(tool(device.tab, "Add"));
  await done(device.tab).getByText(text).waitFor({ state: "attached" });
}

async function goToPart(device, name) {
  await device.press(button(device.tab, /All parts$/));
  await device.press(button(device.tab.getByRole("navigation", { name: "All parts" }), name));
}

/**
 * Every fault of the menu: a lesson that offers it, the event, and the controls to use.
 * Some faults need an earlier fault.
 */
const MENU = [
  ["lease-expiration?event=15", [
    [{ press: "Pause now", length: "3" }, /^at \S+ pause client-a for 3s$/],
    [{ press: "Pause just before that", next: "write" }, /^pause client-a before write#\d+ for 12s$/],
    [{ press: "Kill", node: "Lock service" }, /^at \S+ kill lock-service$/, { press: "Restart", node: "Lock service" }, /^at \S+ restart lock-service$/],
    [{ press: "Cut its power", node: "Client B" }, /^at \S+ power-off client-b$/],
    [{ press: "Shut down", node: "Resource" }, /^at \S+ shut-down resource$/],
    [{ press: "Cut", way: "Lock service", length: "0.5" }, /^at \S+ cut client-a lock-service for 500ms$/],
    [{ press: "Cut", way: "Resource", length: "60" }, /^at \S+ cut client-a resource for 60s$/, { press: "Heal", way: "Resource" }, /^at \S+ heal client-a resource$/],
    [{ press: "Cut this direction only", way: "Resource" }, /^at \S+ cut client-a>resource for 12s$/],
    [{ press: "Cut", way: /everybody|two sides/ }, /^at \S+ cut \{client-a\}\|\{client-b lock-service resource\} for 12s$/],
    [{ press: "Delay the next message", way: "Resource", length: "4" }, /^delay client-a>resource#\d+ by 4s$/],
  ]],
  ["clocks-lie?event=20", [
    [{ press: "Suspend its host" }, /^at \S+ suspend client-a for 12s$/],
    [{ press: "Freeze its machine" }, /^at \S+ freeze client-a for 12s$/],
    [{ press: "Set forward", node: "Lock service", length: "8" }, /^at \S+ clock lock-service \+8s$/],
    [{ press: "Set back", length: "8" }, /^at \S+ clock client-a -8s$/],
    [{ press: "Set the clock speed", rate: "×5/4" }, /^at \S+ rate client-a 5\/4$/],
  ]],
  ["renewal-is-not-ownership?event=15", [
    [{ press: "Lose the next message" }, /^drop client-a>lock-service#\d+$/],
    [{ press: "Pause that task", task: "heartbeat" }, /^at \S+ pause client-a\.heartbeat for 12s$/],
  ]],
  ["efficiency-or-correctness?event=15", [
    [{ press: "Duplicate the next message", way: "Resource", length: "2" }, /^duplicate client-a>resource#\d+ by 2s$/],
  ]],
];

async function addFault(device, { press, node, way, next, task, rate, length }) {
  const { tab } = device;
  const was = await hash(tab);
  await device.press(tool(tab, "Add a fault"));
  const sheet = dialog(tab);
  await sheet.waitFor();
  if (node) await device.pick(sheet.getByRole("combobox", { name: "Who" }), node);
  const kinds = { Crash: /^(Kill|Restart|Cut its power|Shut down)$/, Network: /^(Cut|Heal)|message$/, Clock: /^Set / };
  const kind = Object.keys(kinds).find((name) => kinds[name].test(press));
  if (kind) await device.press(button(sheet, kind));
  const choices = [["Its network link to", way], ["Pause at its next", next], ["Only its task", task], ["Clock speed", rate]];
  for (const [name, label] of choices.filter((c) => c[1])) {
    await device.pick(sheet.getByRole("combobox", { name }), label);
  }
  if (length) await device.type(sheet.getByRole("spinbutton", { name: /^Lasts/ }), length);
  await device.press(button(sheet, press));
  await sheet.waitFor({ state: "detached" });
  await changes(tab, was);
  return (await edits(tab)).at(-1);
}

async function menu(device, acts) {
  const { tab } = device;
  for (const [first, wanted, second, after] of acts) {
    const before = [await hash(tab), await edits(tab)];
    const edit = await addFault(device, first);
    assert.match(edit, wanted);
    if (second) {
      // The earlier fault takes effect one step later.
      await device.press(button(tab, "Step forward"));
      const was = await hash(tab);
      assert.match(await addFault(device, second), after);
      await device.undo();
      await changes(tab, await hash(tab).then((now) => (now === was ? "" : now)));
    }
    const now = await hash(tab);
    await device.undo();
    if (now !== before[0]) await changes(tab, now);
    assert.deepEqual([await hash(tab), await edits(tab)], before, `${edit} is undone`);
  }
}

/** What a learner does in the workbench of a released lesson. */
const WITH_TOOLS = [
  ...MENU.map(([where, acts]) => [`every fault that ${where.replace(/\?.*/, "")} offers is injected from the page, and undone`, where, (device) => menu(device, acts)]),

  ["an edit is written in words", "lease-expiration?event=15", async (device) => {
    const { tab } = device;
    await addEdit(device, "at 4s rate client-b 3/2");
    await device.press(tool(tab, /^Remove: .*Client B/));
    assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 12s"]);
  }],

  ["a token is sent by hand", "fencing-tokens?event=40", async (device) => {
    const { tab } = device;
    await device.type(tab.getByRole("spinbutton", { name: "Send a token by hand" }), "7");
    await device.press(button(tab, "Send"));
    await done(tab).getByText(/send resource 7$/).waitFor({ state: "attached" });
  }],

  ["the edge of a pause is dragged, and typed; undo and redo", "lease-expiration?event=81", async (device) => {
    const { tab } = device;
    const before = await edits(tab);
    const first = await hash(tab);
    const by = await device.longer(tab.getByRole("button", { name: /^Length of the pause of Client A/ }).and(tab.locator(".grip")).first());
    await changes(tab, first);
    await atRest(tab);
    const [moved] = await edits(tab);
    assert.notEqual(moved, before[0]);
    if (by) assert.equal(moved, `pause client-a before write#1 for ${12_000 + by}ms`);
    await device.undo();
    await done(tab).getByText(before[0]).waitFor({ state: "attached" });
    await device.redo();
    await done(tab).getByText(moved).waitFor({ state: "attached" });
    await device.undo();
    const field = workbench(tab).getByRole("spinbutton", { name: "Length of the pause of Client A, seconds" });
    await device.type(field, "9.25");
    await device.press(button(tab, "Length of the pause of Client A: 0.1 s more"));
    await done(tab).getByText("pause client-a before write#1 for 9350ms").waitFor({ state: "attached" });
  }],

  ["a branch is named, opened, compared, deleted and brought back", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    await addEdit(device, "at 5s kill client-b");
    const second = await hash(tab);
    const branches = tab.getByRole("region", { name: "Your runs" });
    await device.press(button(branches, "Rename"));
    await device.type(branches.getByRole("textbox", { name: "Name" }), "of my own");
    await device.press(button(branches, "Rename"));
    await addEdit(device, "at 6s kill client-a");
    const other = await branches.locator("[aria-current] .branch-name").innerText();
    await device.press(button(branches, "Compare: of my own"));
    await dialog(tab).locator("#parting").waitFor();
    await device.close();
    await dialog(tab).waitFor({ state: "detached" });
    await device.press(button(branches, "Open: of my own"));
    await tab.waitForFunction((wanted) => document.querySelector(".stage").getAttribute("data-run-hash") === wanted, second);
    await device.press(button(branches, `Delete: ${other}`));
    await branches.getByText(/^Deleted: /).waitFor();
    await device.press(button(branches, "Undo"));
    await button(branches, `Open: ${other}`).waitFor();
  }],

  ["all work is saved to a file, and a file is loaded", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    await addEdit(device, "at 5s kill client-b");
    const saved = tab.waitForEvent("download");
    await device.press(button(tab, "Save to a file"));
    const text = await readFile(await (await saved).path(), "utf8");
    const buffer = Buffer.from(text.replaceAll("at 5s kill client-b", "at 6s kill client-b"));
    await device.choose("Open a file…", { name: "work.json", mimeType: "application/json", buffer });
    await tab.getByRole("status").getByText(/^Loaded/).waitFor();
    await tab.getByTitle("at 6s kill client-b").waitFor();
  }],

  ["a run is taken along as link, diagram, picture, data and report", "lease-expiration?event=40", async (device) => {
    const { tab } = device;
    const copied = () => tab.evaluate(() => navigator.clipboard.readText());
    await device.press(button(tab, "Share"));
    await unfold(device, /^More$/);
    for (const [name, wanted] of [["Copy link", /lessons\/lease-expiration\.html#v=/], ["Copy as Mermaid", /^sequenceDiagram/]]) {
      await device.press(button(dialog(tab), name));
      await tab.waitForFunction(([source]) => navigator.clipboard.readText().then((text) => new RegExp(source).test(text)), [wanted.source]);
      assert.match(await copied(), wanted);
    }
    for (const [name, ending] of [["Download the diagram of all messages (SVG)", "svg"], ["Download run (JSON)", "json"], ["Download report (Markdown)", "md"]]) {
      const saved = tab.waitForEvent("download");
      await device.press(button(dialog(tab), name));
      assert.equal((await saved).suggestedFilename(), `lockscope-lease-expiration.${ending}`);
    }
    await device.close();
    await dialog(tab).waitFor({ state: "detached" });
  }],

  ["what a lesson offers to do on a real server is unfolded and copied", "one-redis?event=0", async (device) => {
    const { tab } = device;
    await device.turn("Inspect");
    await unfold(device, "Try it on a real server");
    await device.press(button(tab, "Copy the commands"));
    await tab.locator(".notice").getByText("Commands copied.").waitFor();
    const typed = await tab.locator(".machine code").allInnerTexts();
    assert.ok(typed.length > 5 && typed[0].startsWith("redis-cli SET "), typed[0]);
    assert.equal(await tab.evaluate(() => navigator.clipboard.readText()), typed.map((line) => `${line}\n`).join(""));
  }],

  ["why something happened, step by step, and why somebody does not go on", "lease-expiration?event=29", async (device) => {
    const { tab } = device;
    await device.select();
    const chosen = tab.getByRole("region", { name: "Selected" });
    await device.press(button(chosen, "Why?"));
    const answer = tab.locator("#why");
    await device.press(answer.getByRole("listitem").getByRole("button").first());
    await answer.locator("[aria-current=true]").waitFor();
    await device.press(button(answer, "Close"));
    await answer.waitFor({ state: "detached" });
    await unfold(device, /^Program$/);
    const program = tab.getByRole("group", { name: "Program" });
    await device.press(button(program, "Client B"));
    await device.press(button(tab, "Why not?"));
    await answer.getByText(/or the lease expires/).waitFor();
    await device.press(button(answer, "The deciding factors in this run"));
    await chosen.getByText("retries its request for the lock").waitFor();
    // On a phone, the sheet lies over the picture.
    for (const handle of await tab.locator(".sheet-handle[aria-pressed=true]:visible").all()) await device.press(handle);
    await device.press(button(chosen, "Clear"));
    await chosen.waitFor({ state: "detached" });
  }],

  ["the run is seen as B sees it, and then in full again", "lease-expiration?event=60", async (device) => {
    const { tab } = device;
    await device.turn("Inspect");
    await unfold(device, /^Program$/);
    await device.press(button(tab.getByRole("group", { name: "Program" }), "Client B"));
    await device.press(button(tab, "See as Client B"));
    await tab.getByRole("img", { name: /^What Client B has seen/ }).waitFor();
    await device.press(button(tab, "See everything").first());
    await tab.getByRole("img", { name: /^Sequence diagram/ }).waitFor();
  }],

  ["something is selected in the diagram, in the log, in a program", "lease-expiration?event=60", async (device) => {
    const { tab } = device;
    const chosen = tab.getByRole("region", { name: "Selected" });
    await device.select();
    await chosen.waitFor();
    assert.ok((await tab.locator(".picture .lit").count()) > 0, "it is lit in the picture");
    await device.press(button(chosen, "Clear"));
    await chosen.waitFor({ state: "detached" });
    await device.turn("Inspect");
    const entry = tab.getByRole("region", { name: "Event by event" }).getByRole("button", { name: /Client A asks/ }).first();
    await device.press(entry);
    await entry.and(tab.locator("[aria-current=step]")).waitFor();
    await unfold(device, /^Program$/);
    await device.press(button(tab.getByRole("group", { name: "Program" }), "Client A"));
    await device.press(button(tab.getByRole("region", { name: "Client A’s program" }), /^acquire/));
    await chosen.getByText(/Client A asks/).waitFor();
    await unfold(device, "What each node knows");
    await device.press(button(tab.getByRole("table", { name: "What each node knows" }), "Resource"));
  }],

  ["the shortest pause is found, and its run opened", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    await device.press(tool(tab, "Find the shortest pause that corrupts"));
    await device.press(button(tab, /^Shortest harmful pause: 9\.201\ss/));
    await tab.getByText(/^The shortest harmful pause is/).waitFor();
    assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 9201ms"]);
  }],

  ["the adversary stops and searches again, and its attack is watched", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    ignorePending(tab, "worker");
    await device.press(button(tab, "Attack this run"));
    // A fast machine may have finished by now, and then searches once more.
    await device.press(button(dialog(tab), /^(Stop|Search again)$/));
    await button(tab, "Search again").waitFor();
    await device.press(button(tab, "Search again"));
    await button(tab, "Search again").waitFor();
    await device.press(button(dialog(tab), /^Watch: Client A is paused/));
    await dialog(tab).waitFor({ state: "detached" });
    await tab.locator(".own-title").waitFor({ state: "attached" });
  }],

  ["a defence is switched on and off, and both are compared", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    const was = await hash(tab);
    const defence = tab.getByRole("switch", { name: "The resource checks the token" });
    await device.toggle(defence);
    await changes(tab, was);
    assert.ok((await edits(tab)).includes("set resource.check token"));
    await device.press(button(tab, "Compare with the unfixed run: The resource checks the token"));
    await device.press(button(dialog(tab), "Watch this run: Without the fix"));
    await dialog(tab).waitFor({ state: "detached" });
    assert.equal(await hash(tab), was);
  }],

  ["a label is pinned, falls off, and stays on another design", "redlock-under-fire?event=0", async (device) => {
    const { tab } = device;
    const pinning = tab.locator("#pinning");
    await device.press(button(tab, "Pin the label “correctness-safe”"));
    await pinning.getByText(/is not .* because 6 of the 6/).waitFor();
    await device.press(button(tab, "See the run: A write on its way for long"));
    await verdict(tab).locator(".word-harm").waitFor();
    await device.press(tab.getByRole("switch", { name: "The resource compares versions" }));
    await device.press(button(tab, "Pin the label “correctness-safe”"));
    await pinning.getByText(/because it survived all 6 attacks/).waitFor();
  }],

  ["the TTL and the seed are changed", "lease-expiration?event=200", async (device) => {
    const { tab } = device;
    await device.type(tab.getByRole("spinbutton", { name: "TTL, seconds" }), "20");
    await device.confirm();
    await done(tab).getByText("set lease.ttl 20s").waitFor({ state: "attached" });
    const was = await hash(tab);
    await unfold(device, "This run as text");
    await device.press(tool(tab, "Try another seed"));
    await device.press(tool(tab, "Back to the lesson’s seed"));
    assert.equal(await hash(tab), was);
  }],

  ["a setting is changed, and the workbench closed", "lease-expiration?event=15", async (device) => {
    const { tab } = device;
    if (await button(tab, "Menu").isVisible()) await device.press(button(tab, "Menu"));
    await device.press(tab.getByRole("link", { name: "Help" }));
    await unfold(device, "Settings");
    await device.toggle(dialog(tab).getByRole("switch", { name: "Single-letter keys" }));
    await dialog(tab).getByRole("switch", { name: "Single-letter keys", checked: false }).waitFor();
    await device.close();
    await device.toggle(tab.getByRole("switch", { name: "Workbench" }));
    await workbench(tab).waitFor({ state: "hidden" });
  }],

  ["every message is hidden and shown again", "lease-expiration?event=29", async (device) => {
    const { tab } = device;
    const grip = tab.locator(".grip").first();
    await device.turn("Inspect");
    await device.toggle(tab.getByRole("switch", { name: "Show every message", checked: true }));
    await grip.waitFor({ state: "detached" });
    await device.toggle(tab.getByRole("switch", { name: "Show every message" }));
    await grip.waitFor();
  }],

  ["a run is played, stepped and scrubbed", "lease-expiration?event=29", async (device) => {
    const { tab } = device;
    // The learner must stop the run before it stops by itself.
    await device.pick(tab.getByRole("combobox", { name: "Speed" }), "0.25×");
    const first = await step(tab);
    await device.press(playButton(tab));
    await tab.waitForFunction((from) => Number(document.querySelector(".stage").dataset.step) > from, first);
    await device.press(tab.locator("#play.is-playing"));
    await playButton(tab).waitFor();
    const before = await step(tab);
    await device.press(button(tab, "Step forward"));
    assert.equal(await step(tab), before + 1);
    await device.press(button(tab, "Step back"));
    assert.equal(await step(tab), before);
    await device.scrub(tab.getByRole("slider", { name: "Position in the run" }));
    await tab.waitForFunction((from) => Number(document.querySelector(".stage").dataset.step) !== from, before);
    await device.turn("Inspect");
    await unfold(device, "Playback");
    await device.press(button(tab, "To the start"));
    assert.equal(await step(tab), 0);
    await device.press(tool(tab, /Go to step…/));
    await device.type(dialog(tab).getByRole("spinbutton"), "25");
    await device.press(button(dialog(tab), "Go"));
    assert.equal(await step(tab), 25);
  }],
];

/** What a learner does in the story. These use today's lessons, because no released lesson has a deed. */
const IN_THE_STORY = [
  ["a question is answered, the verdict read, and the fix switched on", "break-it", async (device) => {
    const { tab } = device;
    await goToPart(device, "A question");
    await device.press(button(words(tab), /The write is rejected/));
    await reaches(tab, "answer.1");
    await device.press(button(verdict(tab), /^Lost update/));
    await tab.getByRole("region", { name: "The verdict in full" }).waitFor();
    await device.press(button(verdict(tab), /^Lost update/));
    await device.press(button(tab, "Explore"));
    await device.toggle(tab.getByRole("switch", { name: "Reject stale writes" }));
    await reaches(tab, "rejected");
  }],

  ["a deed is done and taken back", "break-it", async (device) => {
    const { tab } = device;
    const healthy = await hash(tab);
    await device.press(button(tab, "Pause A for 12 s"));
    await changes(tab, healthy);
    await tab.locator("#lesson:not([data-playing])").waitFor();
    while (await button(tab, "Previous part").count()) await device.press(button(tab, "Previous part"));
    assert.equal(await hash(tab), healthy);
  }],

  ["a client is paused without Explore", "redlock", async (device) => {
    const { tab } = device;
    const healthy = await hash(tab);
    await device.press(button(tab, "Faults of A"));
    await device.press(tab.getByRole("menuitem", { name: "Pause A" }));
    await changes(tab, healthy);
  }],

  ["a number in the words is changed", "break-it?edition=2&part=expired", async (device) => {
    const { tab } = device;
    const was = await hash(tab);
    await device.type(words(tab).getByRole("spinbutton", { name: /pause/i }), "20");
    await device.confirm();
    await changes(tab, was);
  }],

  ["a pause is moved to reach a goal", "lease-expiration?edition=2&part=beat-it", async (device) => {
    await device.press(button(device.tab, "write"));
    await hurried(device.tab, () => device.tab.getByText("You did it.").first().waitFor());
  }],

  ["a class votes", "break-it?edition=2&part=question.1", async (device) => {
    const { tab } = device;
    for (const name of ["Explore", "Present"]) await device.press(button(tab, name));
    await device.type(tab.getByRole("textbox", { name: /^Hands/ }).first(), "12");
    await device.press(main(tab));
    await reaches(tab, "answer.1");
    assert.equal(await tab.locator(".hands b").first().innerText(), "12");
    await device.press(button(tab, "Stop presenting"));
    await button(tab, "Present").waitFor();
  }],

  ["the summary leads deeper, and back to the start", "break-it?edition=2&part=story.end", async (device) => {
    const { tab } = device;
    for (const name of ["If A crashes", "Go to the summary"]) await device.press(button(tab, name));
    await unfold(device, "More on this lesson");
    await device.press(button(tab, "Start again"));
    await reaches(tab, "in-turn");
  }],

  ["a card is sorted", "efficiency-or-correctness?part=card.1", async (device) => {
    const { tab } = device;
    await device.press(button(words(tab), "Correctness: bad data"));
    await words(tab).getByText(/^You said “bad data”/).waitFor();
    await device.press(main(tab));
    await words(tab).getByText("Card 2 of 6").waitFor();
  }],

  ["a point of the debate is heard, and all claims are seen side by side", "redlock-debate?part=point.1", async (device) => {
    const { tab } = device;
    const title = (name) => words(tab).getByRole("heading", { name });
    await device.press(button(tab, "All claims side by side, with the conclusions"));
    await device.press(button(dialog(tab), "A node restarts with its keys"));
    await title("K5").waitFor();
    const other = await words(tab).locator(".shown [aria-pressed=false]").first().innerText();
    await device.press(button(words(tab), other));
    await words(tab).getByRole("button", { name: other, pressed: true }).waitFor();
    await device.press(button(tab, "R5: A node can save its keys, or restart late"));
    await title("R5").waitFor();
  }],

  ["a task is opened, its solution shown, and the story resumed", "lease-expiration?edition=1&part=story.end", async (device) => {
    const { tab } = device;
    await device.press(button(tab, "Try the exercise"));
    await unfold(device, "A hint");
    await device.press(button(tab, "Show a solution"));
    await tab.locator(".task-goal").getByText(/does not count as your own/).waitFor();
    await device.press(button(tab, "Previous part").or(button(tab, "Back to the story")));
    await device.press(button(words(tab), "Harder exercise"));
    await tab.getByRole("heading", { name: "Harder exercise" }).waitFor();
  }],

  ["a program is typed in the sandbox, mended, given a word and run", "sandbox", async (device) => {
    const { tab } = device;
    const program = tab.getByRole("textbox", { name: "Program of all clients" });
    await device.type(program, "Read balance\nsleep(2)\nwrite balance += amount");
    await device.press(button(tab, "Rewrite it for me"));
    await device.press(button(tab, "Show all").first());
    await device.press(button(tab, "acquire"));
    assert.equal(await program.inputValue(), "read balance\nsleep 2s\nwrite balance = balance + amount\nacquire");
    await device.press(button(tab, "Run").first());
    await verdict(tab).getByText(/^Lost update/).first().waitFor();
    await unfold(device, /^Clients$/);
    await device.toggle(tab.getByRole("switch", { name: "Own program" }));
    await tab.getByRole("textbox", { name: "Program of B" }).waitFor();
    await device.press(button(tab, "Remove Client B"));
    await program.waitFor();
  }],

  ["a reported case is opened from the list, with its source", "break-it", async (device) => {
    const { tab } = device;
    if (await button(tab, "Menu").isVisible()) await device.press(button(tab, "Menu"));
    await device.press(tab.getByRole("link", { name: "Course", exact: true }));
    await device.press(tab.getByRole("link", { name: /^Cases from real software/ }));
    await device.press(tab.getByRole("link", { name: /^A slow client loses its lock/ }));
    await button(tab, "See how it happened").waitFor();
    await words(tab).getByRole("link", { name: "bman654/clodex#8" }).waitFor();
  }],
];

const permissions = ["clipboard-read", "clipboard-write"];

/** Each action has a `name`. `start(open, options)` opens its page, and `perform(device)` does it. */
export const ACTIONS = [
  ...IN_THE_STORY.map(([name, where, perform]) =>
    ({ name, perform, start: (open, options) => openToday(open, `#/lesson/${where}`, options) })),
  ...WITH_TOOLS.map(([name, where, perform]) =>
    ({ name, perform, start: (open, options) => openLesson(open, `#/lesson/${where}&workbench=1`, { permissions, ...options }) })),
];

// Takes the manual's pictures from the built site, and writes them to docs/pictures/. It needs ImageMagick.
//
//     cargo xtask build && node tests/browser/manual_pictures.mjs

import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { ASSIGNMENT, attack, button, upload } from "./homework.mjs";
import { DIST, ROOT, launch, serveDist } from "./lib.mjs";

const FOLDER = join(ROOT, "docs/pictures");
const [server, browser] = [await serveDist({ site: DIST }), await launch()];

/** Opens an address, and saves what `prepare` leads to: the element that it returns, or else the window. */
async function picture(name, address, prepare) {
  const tab = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await tab.goto(server.url + address);
  const subject = (await prepare(tab)) ?? tab;
  await tab.mouse.move(0, 0);
  const input = await subject.screenshot({ animations: "disabled" });
  // The program carries docs/, so a picture gets a small palette.
  execFileSync("convert", ["png:-", "-strip", "+dither", "-colors", "128", `png8:${join(FOLDER, `${name}.png`)}`], { input });
  await tab.close();
}

const plays = (tab) => tab.locator("#playground:not(:has([data-still])) > .play").waitFor();
const says = (tab, words) => tab.locator("#playground [aria-live] p:visible", { hasText: words }).waitFor();

mkdirSync(FOLDER, { recursive: true });

await picture("stage", "", async (tab) => {
  await plays(tab);
  await says(tab, "Now pause A");
  await button(tab, "Pause A").click();
  await says(tab, "Now wake A");
  await button(tab, "Wake A").click();
  await says(tab, "$20 is gone");
  return tab.locator("#playground");
});

await picture("redlock", "", async (tab) => {
  await plays(tab);
  await button(tab, /^Redlock$/).click();
  await button(tab, "Play freely").click();
  await tab.getByRole("combobox", { name: "Scenario" }).selectOption({ label: "A split vote" });
  await says(tab, "The vote is split");
  return tab.locator("#playground");
});

await picture("lesson", "lessons/lease-expiration.html#part=add-check", async (tab) => {
  await tab.getByRole("heading", { name: "deposit is gone" }).waitFor();
});

await picture("problem", "lessons/problem-take-turns.html", async (tab) => {
  await attack(tab);
  await tab.getByText("$10 is gone.").nth(1).waitFor();
});

await picture("grades", "lessons/homework.html#view=grade", async (tab) => {
  const deposit = "read balance\nlet new = deposit(balance)\nwrite balance = new";
  const locked = (set) => `loop\n  ${set}\n  if ok break\n  sleep 1s\nend\n${deposit}\nDEL lock`;
  const answers = {
    Ada: { "take-turns": [locked("SET lock me NX")], "holder-crashes": [locked("SET lock me NX PX 5000")] },
    Ben: { "take-turns": [locked("SETNX lock me")], "holder-crashes": [locked("SETNX lock me")] },
    Chen: { "take-turns": [deposit] },
  };
  const common = { lockscope_homework: 1, assignment: ASSIGNMENT.query, student_id: "", saved_ms: Date.UTC(2026, 3, 14, 12) };
  const files = Object.entries(answers).map(([name, own]) => upload(`${name}.json`, JSON.stringify({ ...common, name, answers: own })));
  await tab.getByLabel("Choose files").setInputFiles(files);
  await tab.locator("#grading", { hasText: "Graded 3 students" }).waitFor();
  return tab.getByRole("table").first();
});

await browser.close();
await server.close();

// Opens the workbench, and uses the tools that several test files need.

import { dialog, openLesson } from "./lesson_page.mjs";

export const workbench = (tab) => tab.locator(".workbench");
/** A button of the workbench. The story may have one of the same name. */
export const tool = (tab, name) => workbench(tab).getByRole("button", { name, exact: true });
/** The transport's button, while time stands. */
export const playButton = (tab) => tab.locator("#play:not(.is-playing)");

/** Loads the workbench's chunk without opening anything, by pointing at a tool. */
export async function loadTools(tab) {
  await tab.getByRole("button", { name: "Share" }).hover();
  await tab.locator("#workbench").waitFor({ state: "attached" });
}

/** Opens the workbench at a tab: `Change`, `Inspect`, `Runs` or `More`. */
export async function showTools(tab, name = "Change") {
  if (!(await workbench(tab).isVisible())) await tab.getByRole("switch", { name: "Workbench" }).click();
  const wanted = tab.getByRole("tab", { name, selected: false });
  if (await wanted.count()) await wanted.click();
}

/** Opens a lesson with its workbench at a tab. */
export async function openTools(open, address, name, options) {
  const tab = await openLesson(open, address, options);
  await showTools(tab, name);
  return tab;
}

/** Turns the sequence diagram into the dense diagram. The workbench must be open. */
export async function showEveryMessage(tab) {
  const off = tab.getByRole("switch", { name: "Show every message", checked: false });
  if (await off.count()) await off.click();
}

/** Opens the settings, calls `change` with their dialog, and closes them. */
export async function changeSettings(tab, change) {
  await showTools(tab, "More");
  await tool(tab, "Settings").click();
  await change(dialog(tab));
  await tab.keyboard.press("Escape");
  await dialog(tab).waitFor({ state: "detached" });
}

/** Types edits and submits them. */
export async function addEdits(tab, text) {
  await showTools(tab);
  await tab.locator("#edit").fill(text);
  await tab.keyboard.press("Enter");
}

/** The edits of the run on screen. */
export async function editsOf(tab) {
  await showTools(tab);
  return tab.locator(".edits li code").allTextContents();
}

/** Whether the element's top and bottom are on the screen, and nothing covers them. */
export const inSight = (locator) => locator.evaluate((element) => {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
});

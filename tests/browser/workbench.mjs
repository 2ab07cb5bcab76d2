// Opens the workbench, and uses the tools that several test files need.

import { dialog, openLesson } from "./lesson_page.mjs";

export const workbench = (tab) => tab.locator(".workbench");
/** A button of the workbench. The story may have one of the same name. */
export const tool = (tab, name) => workbench(tab).getByRole("button", { name, exact: true });
/** The transport's button, while time stands. */
export const playButton = (tab) => tab.locator("#play:not(.is-playing)");

/** Turns *Explore* on, if the page has it and it is off. */
export async function explore(tab) {
  const off = tab.getByRole("button", { name: "Explore", exact: true, pressed: false });
  if (await off.count()) await off.click();
}

/** Loads the workbench's chunk without opening anything, by pointing at a tool. */
export async function loadTools(tab) {
  await tab.getByRole("button", { name: "Share" }).hover();
  await tab.locator("#workbench").waitFor({ state: "attached" });
}

/** Opens the workbench at a tab, `Change` or `Inspect`, with its tools unfolded. */
export async function showTools(tab, name = "Change") {
  if (!(await workbench(tab).isVisible())) {
    await explore(tab);
    await tab.getByRole("switch", { name: "Workbench" }).click();
  }
  const wanted = tab.getByRole("tab", { name, selected: false });
  if (await wanted.count()) await wanted.click();
  // On a phone, *Inspect* pulls the sheet over the picture.
  const handle = tab.locator(".sheet-handle[aria-pressed=true]:visible");
  if (await handle.count()) await handle.click();
  await workbench(tab).locator("details.panel:not(.rules)").evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
}

/** Opens one of the lesson's exercises from its list of parts. */
export async function openTask(tab, name) {
  await tab.locator("button.progress").click();
  await tab.locator("#contents").getByRole("button", { name, exact: true }).click();
}

/** Opens the help dialog by the header's link. A phone has that in its menu. */
export async function openHelp(tab) {
  const menu = tab.getByRole("button", { name: "Menu" });
  if (await menu.isVisible()) await menu.click();
  await tab.getByRole("link", { name: "Help" }).click();
  await dialog(tab).waitFor();
}

/** Opens *Share*, with its rarer entries unfolded. */
export async function shareMore(tab) {
  await tab.getByRole("button", { name: "Share" }).click();
  await tab.locator(".share summary").click();
}

/** Opens a lesson with its workbench at a tab. */
export async function openTools(open, address, name, options) {
  const tab = await openLesson(open, address, options);
  await showTools(tab, name);
  return tab;
}

/** Turns the sequence diagram into the dense diagram. The workbench must be open. */
export async function showEveryMessage(tab) {
  const shown = await tab.getByRole("tab", { selected: true }).innerText();
  await showTools(tab, "Inspect");
  const off = tab.getByRole("switch", { name: "Show every message", checked: false });
  if (await off.count()) await off.click();
  await showTools(tab, shown);
}

/** Opens the settings, calls `change` with their dialog, and closes them. */
export async function changeSettings(tab, change) {
  await openHelp(tab);
  await dialog(tab).getByText("Settings", { exact: true }).click();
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

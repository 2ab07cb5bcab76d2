// Finds and drags the parts of the stage's timing diagram.

export const band = (tab) => tab.locator(".outcome-band");
export const slider = (tab) => tab.locator(".figure-slider > input");
export const summary = (tab) => tab.locator(".run-summary");
export const filled = (tab) => tab.locator(".figure-control[aria-busy=false]").waitFor();
export const outcomes = (tab) => band(tab).locator("li").evaluateAll((cells) => cells.map((cell) => cell.className.slice("is-".length)));

/** Opens a tab of the start page, and follows its story until A's pause has lost the money. */
export async function pauseAIn(tab, name) {
  await tab.getByRole("button", { name, exact: true }).click();
  await tab.locator(".play:not(.play-loading) [data-tab][aria-pressed=true]", { hasText: name }).waitFor();
  await tab.waitForFunction(() => {
    const isLost = document.querySelector(".play:not([data-playing]) .caption")?.textContent.includes("$20 is gone");
    if (!isLost) document.querySelector("#playground").dispatchEvent(new Event("forward"));
    return isLost;
  }, null, { polling: 300 });
}

/** Takes the handle, and lets it go at a fraction of one of the band's cells, or of the whole band. */
export async function dragTo(tab, target, fraction = 0.5) {
  const [handle, goal] = [await tab.locator(".figure-handle").boundingBox(), await target.boundingBox()];
  const y = handle.y + handle.height / 2;
  await tab.mouse.move(handle.x + handle.width / 2, y);
  await tab.mouse.down();
  await tab.mouse.move(goal.x + goal.width * fraction, y, { steps: 4 });
  await tab.mouse.up();
}

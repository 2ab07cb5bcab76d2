// Files as students hand them in, and what a student does on the pages of an assignment.

import { readFileSync } from "node:fs";

/** A file in the form that `setInputFiles` takes. */
export const upload = (name, content) => ({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });

export const handedIn = (file, link, name, answers) => upload(file, JSON.stringify({
  lockscope_homework: 1, assignment: link.split("#")[1], name, student_id: "", saved_ms: 1, answers,
}));

/** Four of five students are right, and passes take longest. A line of its own makes each program different. */
export const classOf = (size, link, problems) => Array.from({ length: size }, (_, n) => {
  const answers = problems.map(({ id, examples }) => {
    const choices = examples.filter(({ kind }) => kind === (n % 5 === 4 ? "wrong" : "right"));
    return [id, choices[n % choices.length].programs.map((text) => `let student = ${n}\n${text}`)];
  });
  return handedIn(`${n}.json`, link, `Student ${n}`, Object.fromEntries(answers));
});

// ---- A student's page ----------------------------------------------------------------------------------------------

export const button = (tab, name) => tab.getByRole("button", { name });
export const link = (tab, name) => tab.getByRole("link", { name });

/** The text of the file that a press on this control gives. */
export async function download(tab, control) {
  const [file] = await Promise.all([tab.waitForEvent("download"), control.click()]);
  return readFileSync(await file.path(), "utf8");
}

/** Downloads the answers. The page then asks who is working, and the student says that they still are. */
export async function handIn(tab) {
  const file = JSON.parse(await download(tab, button(tab, "Download my answers")));
  await button(tab, /^I am /).click();
  return file;
}

export const openFile = (tab, file) => tab.getByLabel("Continue from my file").setInputFiles(upload("mine.json", JSON.stringify(file)));
export const hasSolved = (tab, count) => tab.locator("#solved", { hasText: `${count} of ` }).waitFor();

export async function sign(tab, { name, number }) {
  await tab.getByLabel("Your name").fill(name);
  await tab.getByLabel("Student number").fill(number);
}

/** Attacks the program on screen, and returns whether it has passed. */
export async function attack(tab) {
  await button(tab, "Attack my program").click();
  await tab.locator(".problem-report:not(.is-outdated) #report p").first().waitFor();
  return await tab.getByRole("heading", { name: "Solved" }).count() > 0;
}

/** The first two problems and the first exercise, as version 0.3.0 has set them. */
const QUERY = "homework=1.c0146f81&title=%C3%9Cbung+3:+Locks,+%E9%94%81&items=take-turns,holder-crashes,break-it.2.help";
export const ASSIGNMENT = {
  query: QUERY,
  page: `lessons/homework.html#${QUERY}`,
  problem: `lessons/problem-take-turns.html?${QUERY}`,
  exercise: (edits) => `lessons/break-it.html?${QUERY}#${new URLSearchParams({ edition: 2, level: "help", edits })}`,
};

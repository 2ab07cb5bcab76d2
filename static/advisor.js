// @ts-nocheck
// The advisor's script. The address holds the answers, so Back, a reload and a copied link all work.

import { JOB, OWN_JOB, follow, mostLeft } from "./advisor-rules.js";
import { loadAhead } from "./loader.js";
import { saveAfterFirstUse } from "./offline.js";
import { counted } from "./pending.js";
import { element } from "./site.js";
import { applyTheme } from "./theme.js";

const WORDS = {
  question: (number, most) => `Question ${number} of at most ${most}`,
  assumed: "(assumed)",
  change: "Change",
  copied: "Copied as Markdown.",
  copyCode: "Copy the code",
  copiedCode: "Copied.",
  notCopied: "The browser refused to copy. The text is selected, so you can copy it yourself.",
  fitIt: "Answer a few questions to fit this design to your job",
  todo: "To do",
  run: "run",
  source: "Answers and runs",
};

const advisor = document.querySelector(".advisor");
const all = (selector, within = advisor) => [...within.querySelectorAll(selector)];
const questions = all("section[data-question]");
const sectionOf = (id) => questions.find(({ dataset }) => dataset.question === id);
const rules = JSON.parse(advisor.dataset.rules);
const ownJob = advisor.querySelector(".own-job form");
const fitIt = element("p", {}, element("a", { href: "#" }, WORDS.fitIt));

/** The typed words of the user's own job. An empty field keeps the usual word. */
function ownWords(answers) {
  const typed = all("input", ownJob).map(({ name, maxLength }) => [name, answers.get(name)?.trim().slice(0, maxLength)]);
  return Object.fromEntries(typed.filter(([, text]) => text));
}

const answersInAddress = () => new URLSearchParams(location.hash.slice(1));

/** `#design=ID` shows a design without any answers, in the words of the `job` if there is one. */
function pathInAddress() {
  const answers = answersInAddress();
  const design = all(".design").find(({ dataset }) => dataset.design === answers.get("design"))?.dataset.design;
  if (!design) return follow(rules, answers, ownWords(answers));
  return { steps: [], words: { ...rules.words, ...rules.jobs.find(({ id }) => id === answers.get(JOB))?.words }, todos: [], design };
}

/** The address with these steps, and with the user's own words if they belong to them. */
function addressOf(steps, words) {
  const own = steps[0]?.answer === OWN_JOB ? Object.entries(words) : [];
  return `#${new URLSearchParams([...steps.map(({ id, answer }) => [id, answer]), ...own])}`;
}

function answer(id, value, words = ownWords(answersInAddress())) {
  location.hash = addressOf([...pathInAddress().steps, { id, answer: value }], words);
}

function listAnswers({ steps }) {
  const words = ownWords(answersInAddress());
  const rows = steps.map(({ id, text, isAssumed }, index) => {
    const link = element("a", { href: addressOf(steps.slice(0, index), words), textContent: WORDS.change, ariaLabel: `${WORDS.change}: ${text}` });
    const row = element("li", { textContent: `${sectionOf(id).querySelector(".asks").textContent} ` });
    row.append(element("strong", { textContent: text }), isAssumed ? ` ${WORDS.assumed} ` : " ", link);
    return row;
  });
  advisor.querySelector(".answered").hidden = steps.length === 0;
  advisor.querySelector(".answered ol").replaceChildren(...rows);
}

function show() {
  const path = pathInAddress();
  const ends = all(".design, .limit");
  const shown = sectionOf(path.open) ?? ends.find(({ dataset }) => (path.limit ? dataset.limit === path.limit : dataset.design === path.design));
  for (const section of [...questions, ...ends]) section.hidden = section !== shown;
  for (const span of all("[data-word]")) span.textContent = path.words[span.dataset.word];
  for (const hint of all("[data-job]", shown)) hint.hidden = hint.dataset.job !== path.steps[0].answer;
  for (const code of all("[data-when]", shown)) code.hidden = Object.entries(JSON.parse(code.dataset.when)).some(([name, text]) => path.words[name] !== text);
  const number = path.steps.length;
  if (path.open && number > 0) shown.querySelector(".kicker").textContent = WORDS.question(number, number - 1 + mostLeft(rules, path.open));
  for (const list of all(".todo", shown)) {
    list.replaceChildren(...path.todos.map((todo) => element("li", { textContent: `${WORDS.todo}: ${todo}` })));
    list.hidden = path.todos.length === 0;
  }
  for (const status of all("[role=status]")) status.textContent = "";
  const isNamed = Boolean(path.design) && number === 0;
  advisor.classList.toggle("code-first", isNamed);
  if (isNamed) shown.querySelector(".lead").after(fitIt);
  else fitIt.remove();
  listAnswers(path);
  advisor.querySelector(".comparison").hidden = Boolean(path.open) && path.steps.length > 0;
  for (const row of all("tr[data-row]")) row.classList.toggle("chosen-row", row.dataset.row === shown.dataset.row);
  shown.querySelector("h1").focus({ preventScroll: true });
  scrollTo(0, 0);
}

function markdownOf(design) {
  // The job's words come from the user, or from a link.
  const text = ({ textContent }) => textContent.replace(/[\\`*_[\]<>&|~$]/g, "\\$&").replace(/[\r\n]+/g, " ");
  const link = (words, url) => `[${words}](${url.replace(/[\\()]/g, "\\$&")})`;
  const sentence = (part) => (part.href ? `${text(part)} (${link(WORDS.run, part.href)})` : text(part));
  const lines = all("dt", design).map((title) => `- **${text(title)}.** ${[...title.nextElementSibling.children].map(sentence).join(" ").trim()}`);
  const todos = all(".todo li", design).map((todo) => `- [ ] ${text(todo)}`);
  const parts = [`## ${text(design.querySelector("h1"))}`, lines.join("\n"), todos.join("\n"), link(WORDS.source, location.href)];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

/** Copies a text, or else selects the element that shows it. */
async function copy(text, source, status, done) {
  for (const other of all("[role=status]")) other.textContent = "";
  try {
    await counted("copy", navigator.clipboard.writeText(text));
    status.textContent = done;
  } catch {
    getSelection().selectAllChildren(source);
    status.textContent = WORDS.notCopied;
  }
}

const copyStatement = (design) => copy(markdownOf(design), design.querySelector(".statement"), design.querySelector("[role=status]"), WORDS.copied);

/** A line of code that wraps goes on to the right of its own indentation, so that Python keeps its shape on a phone. */
function codeLine(text) {
  const line = element("span", {}, text);
  line.style.setProperty("--hang", `${text.search(/[^ ]/) + 2}ch`);
  return line;
}

for (const code of all(".design-code pre")) {
  code.replaceChildren(...code.textContent.split(/(?<=\n)/).map(codeLine));
  const status = element("span", { className: "quiet", role: "status" });
  const ariaLabel = `${WORDS.copyCode}: ${code.parentElement.firstElementChild.textContent}`;
  const onclick = () => copy(`${code.textContent}\n`, code, status, WORDS.copiedCode);
  code.after(element("p", { className: "copy-code screen" }, element("button", { type: "button", className: "plain", ariaLabel, onclick }, WORDS.copyCode), status));
}

advisor.addEventListener("click", ({ target, detail }) => {
  const choice = target.closest(".choices button");
  // The second click of a double click would answer the next question unread.
  if (choice && detail < 2) answer(choice.closest("section").dataset.question, choice.value);
  if (target.closest("[data-copy]")) copyStatement(target.closest(".design"));
});
ownJob.addEventListener("submit", (event) => {
  event.preventDefault();
  answer(JOB, OWN_JOB, ownWords(new FormData(ownJob)));
});
addEventListener("hashchange", show);

applyTheme();
show();
advisor.classList.add("running");
saveAfterFirstUse();
loadAhead();

// @ts-nocheck
// The advisor's rules: where a set of answers leads. They need no page, so a test runs them without a browser.

/**
 * @typedef {{ id: string, text: string, words: Record<string, string>, next?: string, design?: string, limit?: string, todo?: string }} Answer
 * @typedef {{ id: string, answers: Answer[], assumed?: string }} Question
 * @typedef {{ id: string, answer: string, text: string, isAssumed?: boolean }} Step
 * @typedef {{ steps: Step[], words: Record<string, string>, todos: string[], design?: string, limit?: string, open?: string }} Path
 */

/** The name of the first choice in an address. */
export const JOB = "job";
/** The job whose words the user has typed. */
export const OWN_JOB = "own";

/** Braces around anything but a known word stay as they are. */
const filled = (text, words) => text.replace(/\{([^{}]+)\}/g, (whole, name) => (Object.hasOwn(words, name) ? words[name] : whole));

/**
 * Follows the answers from the job on, up to the first question that is still open.
 * @param {{ words: Record<string, string>, jobs: Answer[], questions: Question[] }} rules
 * @param {URLSearchParams} answers
 * @returns {Path}
 */
export function follow({ words, jobs, questions }, answers, ownWords = {}) {
  const path = { steps: [], words: { ...words }, todos: [] };
  const own = { id: OWN_JOB, text: ownWords.action ?? words.action, words: ownWords };
  const first = { id: JOB, answers: [...jobs, own].map((job) => ({ ...job, next: questions[0].id })) };
  // A link with the last answer showed a result once. It must not stop at a question that was added later.
  const wasFinished = answers.has(questions.at(-1).id);
  for (let question = first; question;) {
    const { id } = question;
    const isAssumed = wasFinished && !answers.has(id);
    const given = isAssumed ? question.assumed : answers.get(id);
    const answer = question.answers.find((known) => known.id === given);
    if (!answer) return { ...path, open: id };
    Object.assign(path.words, answer.words);
    path.steps.push({ id, answer: answer.id, text: answer.text, isAssumed });
    if (answer.todo) path.todos.push(filled(answer.todo, path.words));
    path.design ??= answer.design;
    path.limit = answer.limit;
    question = questions.find((later) => later.id === answer.next);
  }
  return path;
}

/** The most questions that are left, this one included. */
export function mostLeft(rules, id) {
  const question = rules.questions.find((known) => known.id === id);
  return question ? 1 + Math.max(...question.answers.map(({ next }) => mostLeft(rules, next))) : 0;
}

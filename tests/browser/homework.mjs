// Files as students hand them in, in the form that `setInputFiles` takes.

export const upload = (name, content) => ({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });

export const handedIn = (file, link, name, answers) => upload(file, JSON.stringify({
  lockscope_homework: 1, assignment: link.split("#")[1], name, student_id: "", saved_ms: 0, answers,
}));

/** Four of five students are right, and passes take longest. A line of its own makes each program different. */
export const classOf = (size, link, problems) => Array.from({ length: size }, (_, n) => {
  const answers = problems.map(({ id, examples }) => {
    const choices = examples.filter(({ kind }) => kind === (n % 5 === 4 ? "wrong" : "right"));
    return [id, choices[n % choices.length].programs.map((text) => `let student = ${n}\n${text}`)];
  });
  return handedIn(`${n}.json`, link, `Student ${n}`, Object.fromEntries(answers));
});

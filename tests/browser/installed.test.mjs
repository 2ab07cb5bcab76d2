// The installed program, alone in an empty folder: it serves the page, and makes a site of one's own lessons.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { installed } from "./installed.mjs";
import { verdict } from "./lesson_page.mjs";
import { ROOT, page, running, serveDist, shot } from "./lib.mjs";
import { main, reaches, words } from "./story.mjs";

const LESSON = "my-lessons/01-slow-deposit.md";

test("a folder of one's own lessons reloads on save, and shows its mistakes", page(async ({ open, t }) => {
  const { lockscope, serve, change } = await installed(t);
  await lockscope("new");
  const tab = await open("lessons/slow-deposit.html#part=lost", { url: await serve("my-lessons"), reducedMotion: "reduce" });
  assert.match(await verdict(tab).innerText(), /Lost update/);
  await change(LESSON, "$20 is gone", "Twenty dollars are gone");
  await words(tab).getByRole("heading", { name: "Twenty dollars are gone" }).and(tab.locator("#app h1")).waitFor();
  await change(LESSON, '"work 12s"', '"wrok <b>12s"');
  await tab.locator("#lesson-problems", { hasText: /01-slow-deposit.md:\d+:\d+: .*wrok/ }).waitFor();
  await shot(tab, "serve-problems");
  await change(LESSON, '"wrok <b>12s"', '"work 12s"');
  await tab.locator("#lesson-problems").waitFor({ state: "detached" });
  await main(tab).click();
  await reaches(tab, "rejected");
}));

test("a built site has its own title and links, stays beside other files, and explains a double click", page(async ({ open, trouble, t }) => {
  const { lockscope, change, path } = await installed(t);
  await lockscope("new");
  await lockscope("new", "my-lessons/02-second.md");
  await change("my-lessons/course.toml", /title = "My.*/, "title = “Systems <i>101</i>”");
  await change("my-lessons/course.toml", /^# (\[\[|title|url)/gm, "$1");
  await lockscope("build", "my-lessons");
  await writeFile(path("site/CNAME"), "example.org");
  await rm(path("my-lessons/02-second.md"));
  await lockscope("build", "my-lessons", "--out", "site");
  assert.deepEqual((await readdir(path("site/lessons"))).sort(), ["homework.html", "homework.json", "my-work.html", "slow-deposit-teacher.html", "slow-deposit.html", "slow-deposit.json"]);
  assert.equal(await readFile(path("site/CNAME"), "utf8"), "example.org");
  await change(LESSON, "balance == 110", "balance == 111");
  await assert.rejects(lockscope("build", "my-lessons"), { code: 1, stderr: /01-slow-deposit.md:\d+.*\n.*not written/ });

  const host = await serveDist({ site: path("site") });
  t.after(host.close);
  const tab = await open("", { url: host.url });
  assert.deepEqual([await tab.title(), await tab.locator("h1:visible").innerText()], ["Systems <i>101</i>", "Systems <i>101</i>"]);
  assert.equal(await tab.getByRole("link", { name: "Course page" }).getAttribute("href"), "https://example.org/my-course");
  await shot(tab, "own-site");
  await tab.locator(".start-button").click();
  await tab.locator("#main").waitFor();
  await running(tab);
  assert.deepEqual([trouble.errors, trouble.foreign], [[], []]);

  for (const [file, heading] of [["index.html", /^Systems/], ["lessons/slow-deposit.html", "$20 is gone"]]) {
    await tab.goto(pathToFileURL(path(`site/${file}`)).href);
    await tab.getByRole("alert").filter({ hasText: "lockscope serve ." }).waitFor();
    await tab.getByRole("heading", { name: heading }).waitFor();
    await shot(tab, `double-click-${file.length}`);
  }
  // The browser logs the modules that it refuses to run from a file.
  trouble.errors.length = trouble.foreign.length = 0;
}));

test("the built-in lessons are served beside one's own, and run by their names", page(async ({ open, t }) => {
  const { lockscope, serve, change } = await installed(t);
  assert.match((await lockscope("run", "lease-expiration")).stdout, /client-a|Client A/);
  assert.match((await lockscope("help", "own-lessons")).stdout, /lockscope build/);
  await lockscope("new");
  await change("my-lessons/course.toml", "built_in_lessons = false", "built_in_lessons = true");
  const tab = await open("", { url: await serve("my-lessons") });
  await tab.getByRole("link", { name: /^A slow deposit/ }).waitFor();
  await tab.locator('.card-link[data-lesson="redlock"]').first().click();
  await tab.locator(".stage[data-run-hash]").waitFor();
}));

test("a course in German marks its own lesson's words, and leaves the controls English", page(async ({ open, t }) => {
  const { lockscope, serve, change } = await installed(t);
  await lockscope("new");
  await change("my-lessons/course.toml", '# language = "de"', 'language = "de"');
  await change("my-lessons/course.toml", "built_in_lessons = false", "built_in_lessons = true");
  await change(LESSON, "[10 s](live:", "[10 Sekunden](live:");
  await change(LESSON, "# Remember", "# Merke");
  const url = await serve("my-lessons");
  const tab = await open("lessons/slow-deposit.html#part=expired", { url });
  await tab.locator("#words:lang(de) .unit", { hasText: "Sekunden" }).waitFor();
  await tab.locator("#main:lang(en)").waitFor();
  await tab.goto(`${url}lessons/slow-deposit.html#part=story.end`);
  await tab.locator("#words h1", { hasText: "Merke" }).waitFor();
  await tab.goto(`${url}lessons/redlock.html`);
  await tab.locator("#words:lang(en)").waitFor();
}));

test("a renamed lesson leaves a page that leads on, and that reloads when the lesson is back", page(async ({ open, trouble, t }) => {
  const { lockscope, serve, path } = await installed(t);
  await lockscope("new");
  await lockscope("new", "my-lessons/02-second.md");
  const url = await serve("my-lessons");
  const tab = await open("lessons/slow-deposit.html", { url });
  await rename(path(LESSON), path("away.md"));
  await tab.waitForFunction((home) => document.querySelector("main a.primary")?.href === home, `${url}index.html`);
  await rename(path("away.md"), path(LESSON));
  await main(tab).waitFor();
  // The browser logs the missing page.
  trouble.errors.length = 0;
}));

test("a build takes the folder that it runs in, and replaces nothing without a word", async (t) => {
  const { lockscope, inFolder, change, path } = await installed(t);
  const build = () => inFolder("my-lessons", "build");
  const inSite = (name) => path(`my-lessons/site/${name}`);
  await lockscope("new");
  await rename(path("my-lessons/course.toml"), path("my-lessons/Course.TOML"));
  assert.match((await build()).stdout, /^Wrote 1 lesson /);
  assert.match(await readFile(inSite("index.html"), "utf8"), /<title>My course/);

  await writeFile(inSite("style.css"), "mine");
  await assert.rejects(build(), { code: 2, stderr: /^[^\n]*style.css was changed after the last build[^\n]*\n$/ });
  assert.equal(await readFile(inSite("style.css"), "utf8"), "mine");

  // Version 0.2.0 listed no hashes and wrote no 404.html, so a teacher may have added one.
  await change("my-lessons/site/.lockscope-files", /^404.html.*\n|\t.*/gm, "");
  await writeFile(inSite("404.html"), "mine");
  assert.equal((await build()).stderr, "");
  assert.equal(await readFile(inSite("404.html"), "utf8"), "mine");

  await rm(inSite(".lockscope-files"));
  await assert.rejects(build(), { code: 2, stderr: /lacks the hidden file .lockscope-files/ });
});

test("a folder of 0.2.0 builds, whatever its ids and other files are", async (t) => {
  const { lockscope, change, path } = await installed(t);
  await lockscope("new");
  await change("my-lessons/course.toml", "built_in_lessons = false", "built_in_lessons = true");
  const ids = ["slow-deposit-teacher", "problem-take-turns", "problem-receipt", "design-fenced", "write-skew"];
  for (const id of ids) await lockscope("new", `my-lessons/00-${id}.md`);
  await mkdir(path("my-lessons/problems"));
  const others = { "problems/week-1.toml": "points = 3", "problems/staff.toml": '[[roles]]\nname = "tutor"', "playground.toml": "swings = 2" };
  for (const [name, text] of Object.entries(others)) await writeFile(path(`my-lessons/${name}`), text);
  const { stderr } = await lockscope("build", "my-lessons");
  for (const cause of [...ids.slice(0, 4), ...Object.keys(others)]) assert.ok(stderr.includes(cause), stderr);
  for (const id of ids) assert.match(await readFile(path(`site/lessons/${id}.html`), "utf8"), /<title>A slow deposit/, id);
});

test("a short file adds a scenario to the start page, and another one a term", async (t) => {
  const { lockscope, change, path } = await installed(t);
  await lockscope("new");
  await lockscope("new", "my-lessons/playground.toml");
  await writeFile(path("my-lessons/terms.toml"), "\ufeff[[terms]]\r\nwords = [“semaphore”]\r\nmeaning = “A lock for several holders.”");
  assert.match((await lockscope("check", "my-lessons")).stdout, /playground\.toml: every scenario passed/);
  await lockscope("build", "my-lessons");
  const { scenarios } = JSON.parse(await readFile(path("site/playground.json"), "utf8"));
  assert.deepEqual(scenarios.slice(2, 5).map(({ variant }) => variant), ["base.late-write", "base.holder-cut-off", "zookeeper"]);
  const earlier = JSON.parse(await readFile(path("site/playground.4.json"), "utf8"));
  assert.ok(earlier.scenarios.some(({ variant }) => variant === "base.holder-cut-off"), "links from an earlier edition still find it");
  assert.match(await readFile(path("site/terms.js"), "utf8"), /several holders.*znode/);
  await change("my-lessons/playground.toml", "partition client-a", "partition A");
  await assert.rejects(lockscope("check", "my-lessons"), { stderr: /playground\.toml:10:9: .*found the node `A`/ });
});

test("the manual's public repository publishes a site without its solutions", async (t) => {
  const { lockscope, path } = await installed(t);
  await lockscope("new");
  await mkdir(path("my-lessons/problems"));
  const problem = await readFile(join(ROOT, "lessons/problems/01-take-turns.toml"), "utf8");
  await writeFile(path("my-lessons/problems/01-exam.toml"), problem.replace(/^lesson = .*/m, "").replace(/(\[\[right\]\][^]*?'''\n)/, "$1# top secret\n"));
  const manual = await readFile(join(ROOT, "docs/hosting.md"), "utf8");
  const [, steps] = /### On a free account[^]*?```sh\n([^]*?)```/.exec(manual);
  const shell = (script, folder) => promisify(execFile)("sh", ["-ec", script], { cwd: path(folder), env: { PATH: `${path("")}:${process.env.PATH}` } });
  await shell(steps, "");
  const [, job] = /run: \|\n([^]*?)\n *- uses/.exec(await readFile(path("public/.github/workflows/pages.yml"), "utf8"));
  assert.match((await shell(job, "public")).stdout, /This publishes the folder 'site'/);
  assert.ok((await readdir(path("public/site/lessons"))).includes("problem-exam.html"));
  assert.equal((await shell("grep -rl 'top secret' my-lessons public", "")).stdout, "my-lessons/problems/01-exam.toml\n");
});

// The installed program, alone in an empty folder: it serves the page, and makes a site of one's own lessons.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFile, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { binary } from "./cli.mjs";
import { verdict } from "./lesson_page.mjs";
import { page, running, serveDist, shot } from "./lib.mjs";
import { main, reaches, words } from "./story.mjs";

const LESSON = "my-lessons/01-slow-deposit.md";

/** Copies the program into an empty folder. */
async function installed(t) {
  const cwd = await mkdtemp(join(tmpdir(), "lockscope-installed-"));
  const program = join(cwd, "lockscope");
  await copyFile(binary(), program);
  t.after(() => rm(cwd, { recursive: true, force: true }));
  return {
    path: (name) => join(cwd, name),
    lockscope: (...args) => promisify(execFile)(program, args, { cwd }),
    change: async (name, from, to) => writeFile(join(cwd, name), (await readFile(join(cwd, name), "utf8")).replace(from, to)),
    async serve(...args) {
      const server = spawn(program, ["serve", ...args, "--port", "0"], { cwd, stdio: ["ignore", "pipe", "ignore"] });
      t.after(() => server.kill());
      for (let said = ""; ;) {
        said += await once(server.stdout, "data");
        if (/http:\S+\s/.test(said)) return /http:\S+/.exec(said)[0];
      }
    },
  };
}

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
  assert.deepEqual((await readdir(path("site/lessons"))).sort(), ["slow-deposit-teacher.html", "slow-deposit.html", "slow-deposit.json"]);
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

// `lockscope serve` adds this script to each page. It reloads after a change, and shows the lessons' problems.

const ASK_EVERY_MS = 300;
const HEADING = "Your lessons have problems. Each line starts with file, line and column.";
const version = new URL(import.meta.url).searchParams.get("version");

const note = Object.assign(document.createElement("pre"), { id: "lesson-problems", role: "alert", tabIndex: 0 });
note.style.cssText = "position: fixed; inset: 0 0 auto; z-index: 9; max-height: 40vh; overflow: auto; margin: 0; padding: 1rem;"
  + "white-space: pre-wrap; font: 1rem/1.5 system-ui; color: CanvasText; background: Canvas; border-bottom: 4px solid crimson";

function show(problems) {
  const words = [HEADING, ...problems].join("\n");
  if (problems.length === 0) note.remove();
  else if (!note.isConnected || note.textContent !== words) document.body.append(Object.assign(note, { textContent: words }));
}

async function ask() {
  try {
    const news = await (await fetch(`/reload${location.pathname}`)).json();
    if (news.version !== version) return location.reload();
    show(news.problems);
  } catch {
    // The server has stopped. The page reloads if it comes back with another page.
  }
  setTimeout(ask, ASK_EVERY_MS);
}

ask();

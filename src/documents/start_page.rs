//! Renders the start page's learning paths, lessons and reported cases, with their thumbnails.

use super::html::html;
use super::prose::{plain, said, tag};
use super::teacher::TEACHER;
use crate::diagram::Element;
use crate::lesson::{BASE, Lesson, MarkKind, Thumbnail};
use crate::run::Run;

const START_HERE: &str = "Start here: break it";
/// Suggested learning paths, as lists of lesson ids.
const PATHS: [(&str, &[&str]); 2] = [
    ("With a class", &["break-it", "lease-expiration", "fencing-tokens"]),
    (
        "An interview tonight",
        &[
            "break-it",
            "efficiency-or-correctness",
            "fencing-tokens",
            "what-a-fence-does-not-do",
            "redlock-under-fire",
            "ask-the-resource",
        ],
    ),
];
const READ: &str = "Read and print";

/// The width of a thumbnail.
const WIDTH: u32 = 320;
/// The height of a client's row in a thumbnail.
const ROW: u32 = 18;

/// The gallery of cases, each with its reported symptom and source thread.
pub fn cases(lessons: &[Lesson]) -> String {
    let cases = lessons.iter().filter_map(|lesson| Some((lesson, lesson.report.as_ref()?)));
    html(&tag(
        "ol",
        "cards cases",
        cases.map(|(lesson, report)| {
            let more = read(lesson, "", READ);
            let thread = plain(format!(" · {}", report.thread));
            tag("li", "", [link(lesson, None, report.symptom.as_str())]).holding([tag(
                "p",
                "card-more quiet",
                [more, thread],
            )])
        }),
    ))
}

/// The lesson list. Each card opens the simulation, and the links below it open the printable
/// pages.
///
/// A lesson whose base variant does not run has no thumbnail. `check` reports the reason.
pub fn home(lessons: &[Lesson]) -> String {
    let lessons: Vec<&Lesson> = lessons.iter().filter(|l| l.report.is_none()).collect();
    let paths: Vec<Element> = PATHS.iter().filter_map(|p| path_of(&lessons, p)).collect();
    let paths = (!paths.is_empty()).then(|| html(&tag("ul", "paths quiet", paths)));
    let list = tag("ol", "cards", lessons.iter().copied().enumerate().map(card));
    // The list comes first, to give one starting point. Shorter paths follow for learners with less
    // time.
    html(&list) + &paths.unwrap_or_default()
}

/// A short learning path through some lessons. `None` if fewer than two of its lessons exist.
fn path_of(lessons: &[&Lesson], (name, ids): &(&str, &[&str])) -> Option<Element> {
    let on: Vec<&&Lesson> =
        ids.iter().filter_map(|id| lessons.iter().find(|l| l.id == *id)).collect();
    let minutes = on.iter().map(|l| l.minutes).sum();
    let steps = on.iter().enumerate().flat_map(|(i, lesson)| {
        let link = said("a", "", &lesson.title).with("href", format!("#/lesson/{}", lesson.id));
        [Some(link), (i + 1 < on.len()).then(|| plain(" → "))].into_iter().flatten()
    });
    let head = [said("strong", "", *name), plain(path_minutes(minutes))];
    (on.len() > 1).then(|| tag("li", "", head).holding(steps))
}

fn card((index, lesson): (usize, &Lesson)) -> Element {
    // Mark the first lesson as the starting point for new visitors.
    let first = index == 0;
    let number = lesson.number.map_or(String::new(), lesson_number);
    let facts = format!("{number}{} min · {}", lesson.minutes, lesson.class.word());
    let ways = [read(lesson, "", READ), plain(" · "), read(lesson, "-teacher", TEACHER)];
    let link = link(lesson, first.then_some(START_HERE), &facts);
    tag("li", if first { "first" } else { "" }, [link, tag("p", "card-more quiet", ways)])
}

/// The link that opens the simulation: title, incident, detail line and the run's thumbnail.
fn link(lesson: &Lesson, go: Option<&str>, quiet: &str) -> Element {
    let words = tag(
        "span",
        "card-words",
        [
            said("span", "card-title", &lesson.title),
            said("span", "card-hook", &lesson.hook),
            said("span", "quiet", quiet),
        ],
    );
    let words = words.holding(go.map(|go| said("span", "go", go)));
    let run = lesson.compile(BASE, &[]).ok().map(Run::of);
    let link = tag("a", "card-link", [words]).with("href", format!("#/lesson/{}", lesson.id));
    link.holding(run.map(|run| thumbnail(&Thumbnail::of(&run))))
}

/// A link to one of a lesson's static pages.
fn read(lesson: &Lesson, ending: &str, what: &str) -> Element {
    let href = format!("lessons/{}{ending}.html", lesson.id);
    said("a", "", what).with("href", href).with("aria-label", format!("{what}: {}", lesson.title))
}

/// Draws a run's thumbnail: one row per client, and marks for decisive events. Truth is solid.
/// Belief without truth is hatched in another colour.
fn thumbnail(data: &Thumbnail) -> Element {
    let x = |unit: u32| unit * WIDTH / 1000;
    let line = |y: u32| path("tiny-line", format!("M0 {y}H{WIDTH}"));
    let mut drawn = Vec::new();
    for (index, lane) in data.lanes.iter().enumerate() {
        let y = 8 + ROW * index as u32;
        drawn.push(line(y + 5));
        for (spans, class, dy, height) in [
            (&lane.belief, "tiny-belief", 1, 8),
            (&lane.truth, "tiny-truth", 1, 8),
            (&lane.work, "tiny-work", 1, 8),
            (&lane.stopped, "tiny-stopped", 11, 2),
        ] {
            drawn.extend(spans.iter().map(|(from, to)| {
                let rect = tag("rect", class, []).with("x", x(*from)).with("y", y + dy);
                rect.with("width", (x(*to) - x(*from)).max(1)).with("height", height)
            }));
        }
        // A short vertical stroke marks each wake-up of the client.
        drawn.extend(lane.woken.iter().map(|at| path("tiny-woken", format!("M{} {y}v10", x(*at)))));
    }
    let base = 14 + ROW * data.lanes.len() as u32;
    drawn.push(line(base + 3));
    drawn.extend(data.marks.iter().filter_map(|mark| {
        let x = x(mark.at);
        let left = x.saturating_sub(3);
        Some(match mark.kind {
            MarkKind::Accept => path("tiny-accept", format!("M{left} {base}h6v6h-6z")),
            MarkKind::Reject => {
                let left = x.saturating_sub(1);
                path("tiny-reject", format!("M{left} {base}h3l2 2v3l-2 2h-3l-2-2v-3z"))
            }
            MarkKind::Harm => {
                let top = base - 2;
                path("tiny-harm", format!("M{x} {top}l2 3 4 1-3 3 1 4-4-2-4 2 1-4-3-3 4-1z"))
            }
            MarkKind::Stale => path("tiny-stale", format!("M{left} {base}h6v6h-6z")),
            _ => return None,
        })
    }));
    let view = format!("-6 0 {} {}", WIDTH + 12, base + 12);
    tag("svg", "tiny", drawn).with("viewBox", view).with("aria-hidden", "true")
}

fn path(class: &str, d: String) -> Element {
    tag("path", class, []).with("d", d)
}

/// The prefix of a lesson's detail line.
fn lesson_number(number: u32) -> String {
    format!("Lesson {number} · ")
}

fn path_minutes(minutes: u32) -> String {
    format!(", {minutes} min: ")
}

//! Tests of hand-outs, teacher's sheets and static pages. They must match the run, keep answers
//! apart from questions, and escape lesson text.

use std::rc::Rc;

use lockscope_core::run::{Link, Run};
use lockscope_core::sim::EventId;
use lockscope_diagram::{Element, layout};
use lockscope_documents as documents;
use lockscope_documents::{PrintedRun, WIDTH};
use lockscope_lesson as lesson;
use lockscope_lesson::{Lesson, anchor, misconception};
use lockscope_site::pages;
use lockscope_site::pages::Shell;
use lockscope_site::pages::first_slide::first_slide;
use lockscope_state::State;
use lockscope_state::links::address::Route;

use crate::support::lessons;

const SHELL: Shell<'_> = Shell { style: "../style.css", icon: "../favicon.svg", home: "../" };

/// A lesson with one of everything that a document shows.
const SMALL: &str = r##"+++
id = "small"
title = "Small <b>&</b>"
minutes = 2
class = "correctness"
hook = "A \"hook\" <script>alert(1)</script>."
say = "A word."
[scenario]
system = "lease"
until = "30s"
cells = { balance = 100 }
[scenario.settings]
"lease.ttl" = "2s"
[scenario.clients.client-a]
label = "A <i>"
program = ["acquire", "read balance", "write balance = balance - 10", "release"]
[scenario.clients.client-b]
program = ["acquire", "read balance", "write balance = balance - 10", "release"]
[variants.base]
title = "Late <u>"
edits = ["pause client-a before write#1 for 4s"]
expect = ["corruption == 1"]
[variants.fixed]
edits = ["pause client-a before write#1 for 4s", "set resource.check token"]
expect = ["corruption == 0"]
[[predict]]
id = "late"
question = "Is it accepted <now>?"
at = "resume client-a"
shown = "accept client-a"
why = "Because nobody compares <it>."
answers = [
    { text = "Yes", when = "accept client-a" },
    { text = "No <x>", when = "reject client-a", misconception = "M7" },
]
[[recall]]
question = "Who?"
answer = "Only the <resource>."
[teach]
script = [{ minute = 0, say = "Look <here>.", show = "late" }, { minute = 1, say = "And here." }]
board = "A ->\nB <-"
discuss = [{ question = "Why <?>", answer = "So <!>." }]
+++

It *begins*, and [here](#late) it ends.

## Late {#late at="accept client-a"}

- one `<a>`
- two

## Not now {#fixed at="reject client-a" variant="fixed"}

Rejected.
"##;

fn small() -> Lesson {
    lesson::parse(SMALL).expect("the small lesson can be read")
}

/// The hand-out of a run, as the page prints it.
fn handout(
    lesson: &Lesson,
    edits: &[&str],
    told: &[(usize, EventId)],
    leaves: Option<EventId>,
) -> Element {
    let edits: Vec<String> = edits.iter().map(|e| e.to_string()).collect();
    let run = Rc::new(Run::of(lesson.compile("base", &edits).expect("it compiles")));
    let picture = layout(&run, WIDTH);
    let (frames, left) = documents::story(lesson, &run, told, leaves);
    let scene = PrintedRun { title: "Mine".into(), run: &run, picture: &picture, frames, left };
    documents::handout(lesson, &[scene], &[Some(run.clone())])
}

fn base_beats(lesson: &Lesson) -> Vec<(usize, EventId)> {
    let run = Run::of(lesson.compile("base", &[]).expect("it compiles"));
    let beats = lesson.beats.iter().enumerate().filter(|b| b.1.variant == "base");
    beats.map(|(i, b)| (i, anchor(&run, &b.at.text).expect("it happens"))).collect()
}

/// Writes the document as an outline, with one line per element that has text. Pictures appear as
/// their labels.
fn outline(element: &Element, depth: usize, out: &mut String) {
    let attribute = |name| element.attributes.iter().find(|a| a.0 == name).map(|a| a.1.as_str());
    let inline = ["strong", "em", "code", "span", "sup", ""].contains(&element.tag);
    if element.tag == "svg" {
        if let Some(name) = attribute("aria-label") {
            out.push_str(&format!("{:depth$}[{name}]\n", ""));
        }
        return;
    }
    let said = spoken(element);
    if inline || said.is_empty() {
        element.children.iter().for_each(|c| outline(c, depth, out));
        return;
    }
    let flat = element
        .children
        .iter()
        .all(|c| ["strong", "em", "code", "span", "sup", "cite", ""].contains(&c.tag));
    let class = attribute("class").map_or(String::new(), |c| format!(".{}", c.replace(' ', ".")));
    out.push_str(&format!("{:depth$}{}{class}", "", element.tag));
    if flat {
        out.push_str(&format!(" {said}\n"));
        return;
    }
    out.push('\n');
    element.children.iter().for_each(|c| outline(c, depth + 2, out));
}

fn spoken(element: &Element) -> String {
    let mut text = element.text.clone();
    if element.tag != "svg" || !element.children.is_empty() {
        element.children.iter().for_each(|c| text.push_str(&spoken(c)));
    }
    text
}

#[test]
fn the_handout_of_the_small_lesson_reads_as_before() {
    let lesson = small();
    let mut text = String::new();
    outline(&handout(&lesson, &[], &base_beats(&lesson), None), 0, &mut text);
    expect_test::expect_file!["../snapshots/handout.txt"].assert_eq(&text);
}

#[test]
fn the_teachers_sheet_of_the_small_lesson_is_the_same_file_as_before() {
    let page = pages::teacher_page(&small(), &SHELL);
    expect_test::expect_file!["../snapshots/teacher.html"].assert_eq(&page);
}

#[test]
fn nothing_that_a_lesson_says_becomes_markup() {
    let lesson = small();
    for page in [
        pages::lesson_page(&lesson, first_slide(&lesson).as_ref(), &SHELL),
        pages::teacher_page(&lesson, &SHELL),
        pages::start_page(&pages::Course::default(), &[lesson], &[]),
    ] {
        for foreign in
            ["<script", "<b>", "<i>", "<u>", "<now>", "<it>", "<x>", "<here>", "<!>", "<?>"]
        {
            assert!(!page.contains(foreign), "{foreign} in {page}");
        }
        assert!(page.contains("Small &lt;b&gt;&amp;&lt;/b&gt;"));
    }
}

fn with_page(lesson: Lesson) -> (Lesson, String) {
    let page = pages::lesson_page(&lesson, None, &SHELL);
    (lesson, page)
}

/// Today's lessons with their pages. The race's page takes thousands of runs, so the tests share them.
fn pages() -> &'static [(Lesson, String)] {
    static PAGES: std::sync::OnceLock<Vec<(Lesson, String)>> = std::sync::OnceLock::new();
    PAGES.get_or_init(|| lessons().into_iter().map(with_page).collect())
}

#[test]
fn every_beat_of_every_lesson_has_its_frame_on_the_page() {
    for (lesson, page) in pages() {
        for beat in &lesson.beats {
            assert!(
                page.contains(&format!("<li id=\"{}\">", beat.id)),
                "{} {}",
                lesson.id,
                beat.id
            );
        }
        let figures = |sweep| lesson.plan(sweep, 0).expect("it is right").figures().len();
        assert_eq!(
            page.matches("class=\"chart\"").count(),
            lesson.sweeps.iter().map(figures).sum::<usize>()
        );
        // Expect one picture or sweep per beat and per design of a race, plus one with empty lifelines.
        assert_eq!(
            page.matches("class=\"still\"").count() + lesson.sweeps.len(),
            lesson.beats.len() + lesson.race.as_ref().map_or(0, |race| race.designs.len()) + 1,
            "{}",
            lesson.id
        );
        assert_eq!(page.matches("id=\"hatch-hold\"").count(), 1, "{}", lesson.id);
    }
}

#[test]
fn the_page_of_questions_tells_no_answer() {
    for (lesson, page) in pages().iter().filter(|(lesson, _)| !lesson.predictions.is_empty()) {
        let (_, after) = page.split_once("<h2>Questions</h2>").expect("there are questions");
        let (between, answers) =
            after.split_once("<section class=\"leaf decided\">").expect("and answers");
        let (predictions, _) = between.split_once("</section>").expect("they end");
        let (_, recall) = between.split_once("<h2>From memory</h2>").expect("recall follows");
        let questions = [predictions, recall].concat();
        let written = |text: &str| lockscope_diagram::escape(text);
        assert!(!questions.contains("The run:"), "{}", lesson.id);
        for question in &lesson.predictions {
            assert!(questions.contains(&written(&question.question)), "{}", question.id);
            assert!(!questions.contains(&written(&question.why)), "{}", question.id);
            assert!(answers.contains(&written(&question.why)), "{}", question.id);
        }
        for item in &lesson.recall {
            assert!(questions.contains(&written(&item.question)));
            assert!(
                !questions.contains(&written(&item.answer))
                    && answers.contains(&written(&item.answer))
            );
        }
    }
}

#[test]
fn a_handout_asks_before_it_tells_and_orders_answers_as_the_page_does() {
    for lesson in lessons().into_iter().filter(|lesson| !lesson.predictions.is_empty()) {
        let mut expected = vec!["Tick one answer before you look"];
        for (index, question) in lesson.predictions.iter().enumerate() {
            expected.push(&question.question);
            expected.extend(lesson.answer_order(index).iter().map(|i| &*question.answers[*i].text));
        }
        expected.push("Draw it yourself");
        let (story, deeper) = lesson.beats.split_at(lesson.story().len());
        expected.extend(story.iter().map(|beat| &*beat.title));
        expected.extend(lesson.remember.lines.first().map(|_| "Remember"));
        expected.extend(deeper.iter().map(|beat| &*beat.title));
        expected.extend(lesson.ask.as_deref());
        expected.extend(["Answers", &lesson.say]);
        let text = spoken(&documents::story_handout(&lesson));
        let mut rest = text.as_str();
        for words in expected {
            (_, rest) = rest.split_once(words).unwrap_or_else(|| panic!("{}: {words}", lesson.id));
        }
    }
}

/// The routes of a document's links into the simulation of its lesson.
fn routes(page: &str, lesson: &Lesson) -> impl Iterator<Item = String> + use<> {
    let own = format!("href=\"{}.html#", lesson.id);
    let queries = page.split(&own).skip(1).filter_map(|rest| rest.split('"').next());
    let routes = queries.filter(|query| query.contains('='));
    Vec::from_iter(routes.map(|query| format!("#/lesson/{}?{query}", lesson.id))).into_iter()
}

#[test]
#[ignore = "long"]
fn a_long_log_is_cut_to_a_few_pages_and_says_so() {
    for (lesson, page) in pages() {
        // The log stands twice: for the screen and for paper.
        let rows = page.matches("<td class=\"time\">").count() / 2;
        assert!(rows <= 120, "{}: {rows}", lesson.id);
        if lesson.id == "contention" {
            assert!(page.contains(&format!("This list has {rows} of ")));
        }
    }
}

#[test]
fn every_link_into_the_page_opens_the_edition_of_its_document() {
    let earlier: Vec<_> = crate::support::earlier().into_iter().map(with_page).collect();
    for (lesson, page) in pages().iter().chain(&earlier) {
        let both = page.clone() + &pages::teacher_page(lesson, &SHELL);
        let links = routes(&both, lesson).filter_map(|route| Link::read(&route));
        let opened: Vec<_> = links.map(|link| (link.edition(), link.unread)).collect();
        assert!(opened.len() > lesson.beats.len());
        assert!(opened.iter().all(|o| *o == (Some(lesson.edition), vec![])), "{}", lesson.id);
    }
}

#[test]
fn the_teachers_links_open_the_parts_and_questions_that_they_name() {
    let page = pages::teacher_page(&small(), &SHELL);
    let links: Vec<_> = routes(&page, &small()).filter(|to| to.contains("part=")).collect();
    assert_eq!(links.len(), 4, "a cue, a question and two parts");
    for link in links {
        let Route::Lesson { place, .. } = Route::parse(&link) else { panic!("{link}") };
        let state = State::open(small(), &place).expect("it opens");
        assert_eq!(Some(state.slide().content.id(state.lesson())), place.part);
    }
}

#[test]
fn a_run_of_the_learners_own_is_told_by_what_decides_it() {
    let lesson = small();
    let own = spoken(&handout(&lesson, &["at 100ms kill client-b"], &[], None));
    for words in ["kill client-b", "Client B crashes", "The resource accepts A <i>'s"] {
        assert!(own.contains(words), "{words} in {own}");
    }
    let told = base_beats(&lesson);
    let mut outlines = [String::new(), String::new()];
    outline(&handout(&lesson, &[], &told, None), 0, &mut outlines[0]);
    outline(&handout(&lesson, &[], &told, Some(told[0].1)), 0, &mut outlines[1]);
    let frames = |text: &String| text.matches("figure.frame").count();
    assert!(frames(&outlines[1]) > frames(&outlines[0]), "what nobody tells has frames of its own");
}

#[test]
fn a_teacher_finds_every_moment_and_what_makes_each_other_answer_tempting() {
    for lesson in lessons() {
        let page = pages::teacher_page(&lesson, &SHELL);
        let answers = lesson.predictions.iter().flat_map(|p| &p.answers);
        for name in answers.filter_map(|a| a.misconception.as_deref()) {
            let thought = misconception(name).unwrap_or(name);
            assert!(page.contains(&lockscope_diagram::escape(thought)), "{} {name}", lesson.id);
        }
        for beat in &lesson.beats {
            let run = Run::of(lesson.compile(&beat.variant, &[]).expect("it compiles"));
            let event = anchor(&run, &beat.at.text).expect("it happens").0;
            let variant = if beat.variant == "base" && lesson.race.is_none() {
                String::new()
            } else {
                format!("run={}&amp;", beat.variant)
            };
            let part = &beat.id;
            let edition = if lesson.edition > 1 {
                format!("edition={}&amp;", lesson.edition)
            } else {
                String::new()
            };
            let address = format!(
                "href=\"{}.html#{edition}{variant}event={event}&amp;part={part}&amp;present=1\"",
                lesson.id
            );
            assert!(page.contains(&address), "{} {address}", lesson.id);
        }
        for cue in &lesson.teach.script {
            assert!(page.contains(&lockscope_diagram::escape(&cue.say)));
        }
    }
}

#[test]
fn a_shortened_log_keeps_its_harm() {
    let program = "loop; acquire; read x; work 1s; write x = x + 1; release; end";
    let case =
        crate::support::counters("lease", program, "500ms").set("lease.ttl", "5s").until("250s");
    let run = case.edits("pause client-a before write#70 for 12s").run();
    let harm =
        run.judgement.findings.iter().find(|f| f.is_failure()).expect("a stale write").event();
    let table = pages::html(&lockscope_documents::film_strip::log(&run));
    assert!(table.contains("This list has 120 of"));
    assert!(table.contains(&lockscope_narrate::moment(run.record.event(harm).at)));
}

//! Renders the advisor. `static/advisor.js` shows one section at a time, and fills in the user's words.
//!
//! Without scripts, the page lists all designs, all limits and the comparison.

use lockscope_diagram::{Element, Still, StoryLayout, layout_story, still};
use lockscope_documents::film_strip::verdict;
use lockscope_documents::markup::{details, section};
use lockscope_documents::prose::{plain, tag, text_tag};
use lockscope_lesson::{BASE, Lesson};
use serde_json::{Value, json};

use super::advisor::{Advisor, Code, Design, Example, Limit, Question};
use super::lesson_run::{LessonRun, lesson_named};
use super::statement::Claim;
use crate::pages::elements::{button, link};
use crate::pages::static_page::{Shell, page};

const TITLE: &str = "Choose a design";
const ABOUT: &str = "Answer a few questions. You get a design, its code and a guarantee statement.";
const WHICH_JOB: &str = "What do your workers have to do?";
const OWN_JOB: &str = "Something else";
const OWN_ACTION: &str = "The workers have to…";
const OWN_RESOURCE: &str = "The system that they change is…";
const STATEMENT: &str = "Guarantee statement";
const SCENARIO: &str = "Open the scenario that tests this statement";
const MANUAL: &str = "Open the vendor’s manual";
const NO_DESIGN: &str = "None of these designs fits";
const UNTESTED: &str =
    "No run tests the advice below, so it has no code and no guarantee statement.";
const NOT_FOR: &str = "This design is not enough if…";
const OTHER_CASES: &str = "Is one of these your case?";
const SIDE_BY_SIDE: &str = "The designs side by side";
const LINKS_ARE_RUNS: &str = "Each link opens a run that shows it.";

/// Two pictures stand side by side in a window, and one fits a phone.
const PICTURE: (i32, i32) = (390, 380);

/// The page.
///
/// # Errors
/// The file names a lesson or a run that does not exist.
pub fn advisor_page(
    advisor: &Advisor,
    lessons: &[Lesson],
    shell: &Shell<'_>,
) -> Result<String, String> {
    let writer = Writer { advisor, lessons };
    let mut main = tag("main", "tool advisor", [writer.jobs()]);
    for question in &advisor.questions {
        main.children.push(writer.question(question));
    }
    for design in &advisor.designs {
        main.children.push(writer.design(design)?);
    }
    for limit in &advisor.limits {
        main.children.push(writer.limit(limit)?);
    }
    main.children.push(section("answered", "Your answers", [tag("ol", "", [])]).with("hidden", ""));
    let comparison = [text_tag("p", "quiet", LINKS_ARE_RUNS), advisor.comparison.table(lessons)?];
    main.children.push(section("comparison", SIDE_BY_SIDE, comparison));
    Ok(page(shell, TITLE, ABOUT, main.with("data-rules", rules(advisor))))
}

/// What `static/advisor-rules.js` follows.
fn rules(advisor: &Advisor) -> Value {
    let jobs = advisor
        .jobs
        .iter()
        .map(|job| json!({ "id": job.id, "text": job.title, "words": job.words }));
    let questions = advisor.questions.iter().map(|question| {
        let answers = Value::from_iter(question.answers.iter().map(|answer| {
            json!({
                "id": answer.id, "text": answer.text, "words": answer.words,
                "next": answer.next, "design": answer.design, "limit": answer.limit,
                "todo": answer.todo,
            })
        }));
        json!({ "id": question.id, "assumed": question.assumed, "answers": answers })
    });
    let (jobs, questions) = (Value::from_iter(jobs), Value::from_iter(questions));
    json!({ "words": advisor.words, "jobs": jobs, "questions": questions })
}

struct Writer<'a> {
    advisor: &'a Advisor,
    lessons: &'a [Lesson],
}

impl Writer<'_> {
    /// An element whose text has a span for each name between braces.
    fn filled(&self, name: &'static str, class: &str, text: &str) -> Element {
        let (mut element, mut rest) = (tag(name, class, []), text);
        while let Some((before, (word, after))) =
            rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?)))
        {
            let usual = self.advisor.words.get(word).map_or("", String::as_str);
            element
                .children
                .extend([plain(before), text_tag("span", "", usual).with("data-word", word)]);
            rest = after;
        }
        element.holding([plain(rest)])
    }

    fn jobs(&self) -> Element {
        let jobs = self.advisor.jobs.iter().map(|job| choice(&job.id, &job.title));
        let field = |label: &str, name: &str, example: &str| {
            let input = Element::new("input")
                .with("type", "text")
                .with("name", name)
                .with("placeholder", example);
            tag(
                "label",
                "stack",
                [plain(label), input.with("maxlength", 60).with("autocomplete", "off")],
            )
        };
        let own = [
            field(OWN_ACTION, "action", "ship the order"),
            field(OWN_RESOURCE, "resource", "the warehouse system"),
            text_tag("button", "plain", "Go on"),
        ];
        let own = details("own-job", OWN_JOB, [tag("form", "", own)]);
        let asking = tag(
            "div",
            "",
            [text_tag("h2", "asks", WHICH_JOB), tag("ul", "choices jobs", jobs), own],
        );
        tag(
            "section",
            "",
            [
                heading(text_tag("h1", "", TITLE)),
                text_tag("p", "lead", ABOUT),
                asking.with("class", "needs-script"),
            ],
        )
        .with("data-question", "job")
    }

    fn question(&self, question: &Question) -> Element {
        let hints = self.advisor.jobs.iter().filter_map(|job| {
            Some(text_tag("p", "note", job.hints.get(&question.id)?).with("data-job", &job.id))
        });
        let answers = question.answers.iter().map(|answer| choice(&answer.id, &answer.text));
        let top = [
            tag("p", "kicker", []),
            heading(self.filled("h1", "asks", &question.text)),
            text_tag("p", "lead", &question.why),
        ];
        let section =
            tag("section", "", top).holding(hints).holding([tag("ul", "choices", answers)]);
        section.with("data-question", &question.id).with("hidden", "")
    }

    /// A remaining risk links to the run that shows it.
    fn claim(&self, design: &Design, claim: &Claim) -> Result<Element, String> {
        let Some(scenario) = design.scenario.as_ref().filter(|_| claim.may.is_some()) else {
            return Ok(self.filled("span", "", &claim.text));
        };
        let run = format!("{scenario}/{}", claim.variant.as_deref().unwrap_or(BASE));
        Ok(self.filled("a", "", &claim.text).with("href", LessonRun::of(self.lessons, &run)?.href))
    }

    fn statement(&self, design: &Design) -> Result<Element, String> {
        let mut statement = tag("dl", "statement", []);
        for (title, claims) in design.statement.lines() {
            let mut line = tag("dd", "", []);
            for claim in &claims {
                line.children.extend([self.claim(design, claim)?, plain(" ")]);
            }
            statement.children.extend([text_tag("dt", "", title), line]);
        }
        let copy = button("plain needs-script", "Copy the guarantee").with("data-copy", "");
        let status = tag("p", "quiet", []).with("role", "status");
        let head = tag("div", "panel-head", [text_tag("h2", "", STATEMENT), copy]);
        let mut all = tag("div", "", [head, status, statement]);
        if let Some(scenario) = &design.scenario {
            let href = LessonRun::of(self.lessons, &format!("{scenario}/{BASE}"))?.href;
            all.children.push(tag("p", "more screen", [link(SCENARIO, href)]));
        }
        Ok(all)
    }

    fn sample(&self, code: &Code) -> Element {
        let says = code.says.as_ref().map(|says| self.filled("p", "", says));
        let text = code.text.as_ref().map(|text| text_tag("pre", "", text.trim_end()));
        let manual = code.manual.as_ref().map(|address| {
            let link = link(MANUAL, address);
            tag("p", "more", [link.with("aria-label", format!("{MANUAL}: {}", code.title))])
        });
        let (frame, title) = if code.folded { ("details", "summary") } else { ("div", "h2") };
        let parts = [Some(text_tag(title, "", &code.title)), says, text, manual];
        tag(frame, "", parts.into_iter().flatten()).with("data-when", json!(code.when))
    }

    /// The design's code, and its folded sources.
    fn code(&self, design: &Design) -> Element {
        let samples = design.code.iter().map(|code| self.sample(code));
        tag("div", "design-code", samples).holding(self.sources(&design.sources))
    }

    fn sources(&self, names: &[String]) -> Option<Element> {
        let sources = names.iter().filter_map(|name| self.advisor.sources.get(name));
        let list = tag("ul", "", sources.map(|source| text_tag("li", "", source)));
        (!names.is_empty()).then(|| details("cited", "Sources", [list]))
    }

    fn lesson_links(&self, ids: &[String]) -> Result<Option<Element>, String> {
        let mut more = tag("p", "more", [plain("Lessons: ")]);
        for id in ids {
            let title = &lesson_named(self.lessons, id)?.title;
            more.children.push(link(title, format!("lessons/{id}.html")));
        }
        Ok((!ids.is_empty()).then_some(more))
    }

    fn advice(&self, limit: &Limit) -> Result<Element, String> {
        let points = limit.advice.iter().map(|point| self.filled("li", "", point));
        Ok(tag("div", "advice", [tag("ul", "", points)])
            .holding(self.lesson_links(&limit.lessons)?)
            .holding(self.sources(&limit.sources)))
    }

    /// The cases of these limits, each with its folded advice.
    fn near(&self, title: &str, ids: &[String]) -> Result<Option<Element>, String> {
        let mut near = tag("div", "near", [text_tag("h2", "", title)]);
        for limit in
            ids.iter().filter_map(|id| self.advisor.limits.iter().find(|one| one.id == *id))
        {
            let title = tag("p", "", [text_tag("strong", "", &limit.title)]);
            near.children.push(details("", &limit.case, [title, self.advice(limit)?]));
        }
        Ok((!ids.is_empty()).then_some(near))
    }

    fn limit(&self, limit: &Limit) -> Result<Element, String> {
        let parts = [
            text_tag("p", "kicker", NO_DESIGN),
            heading(text_tag("h1", "", &limit.title)),
            text_tag("p", "lead", format!("{} {UNTESTED}", limit.case)),
            self.advice(limit)?,
        ];
        let section = tag("section", "limit", parts).holding(self.near(OTHER_CASES, &limit.near)?);
        Ok(section.with("data-limit", &limit.id))
    }

    fn design(&self, design: &Design) -> Result<Element, String> {
        let top = [
            text_tag("p", "kicker", "Your design"),
            heading(text_tag("h1", "", &design.title)),
            self.filled("p", "lead", &design.summary),
            tag("ul", "todo note", []).with("hidden", ""),
        ];
        let outcome = [
            self.statement(design)?,
            self.code(design),
            self.example("A run of this design", &design.shown)?,
            self.example("A run of the cheaper choice", &design.cheaper)?,
        ];
        Ok(tag("section", "design", top)
            .holding(self.near(NOT_FOR, &design.near)?)
            .holding([tag("div", "outcome", outcome)])
            .holding(self.lesson_links(&design.lessons)?)
            .with("data-design", &design.id)
            .with("data-row", &design.row))
    }

    fn example(&self, role: &str, example: &Example) -> Result<Element, String> {
        let LessonRun { run, href } = LessonRun::of(self.lessons, &example.run)?;
        let (width, height) = PICTURE;
        let picture =
            layout_story(&run, &StoryLayout { width, height, tokens: true, told: Vec::new() });
        let caption = [
            text_tag("p", "kicker", role),
            text_tag("h2", "", &example.title),
            text_tag("p", "", &example.says),
        ];
        let open = link("Open this run", href)
            .with("aria-label", format!("Open this run: {}", example.title));
        Ok(tag("div", "example", caption).holding([
            still(&run, &picture, &Still::default()),
            verdict(&run),
            tag("p", "screen", [open]),
        ]))
    }
}

/// The script moves the focus to the heading of each new section.
fn heading(heading: Element) -> Element {
    heading.with("tabindex", "-1")
}

fn choice(id: &str, text: &str) -> Element {
    tag("li", "", [button("", text).with("value", id)])
}

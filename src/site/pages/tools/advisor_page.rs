//! Renders the advisor. `static/advisor.js` shows one section at a time, and fills in the user's words.
//!
//! Without scripts, the page lists all designs and the comparison.

use lockscope_diagram::{Element, Still, StoryLayout, layout_story, still};
use lockscope_documents::film_strip::verdict;
use lockscope_documents::prose::{plain, said, tag};
use lockscope_lesson::Lesson;
use serde_json::json;

use super::advisor::{Advisor, Design, Example, Question, Words};
use super::lesson_run::{LessonRun, lesson_named};
use crate::pages::static_page::{Shell, page};

const TITLE: &str = "Choose a design";
const ABOUT: &str =
    "Answer up to six questions. You get a design, a guarantee statement and two runs.";
const WHICH_JOB: &str = "What do your workers have to do?";
const OWN_JOB: &str = "Something else";
const OWN_ACTION: &str = "The workers have to…";
const OWN_RESOURCE: &str = "The system that they change is…";
const STATEMENT: &str = "Guarantee statement";
const SIDE_BY_SIDE: &str = "The designs side by side";
const LINKS_ARE_RUNS: &str = "Each link opens a run that shows it.";

/// Two pictures stand side by side in a window, and one fits a phone.
const PICTURE: (i32, i32) = (390, 380);

/// The page.
///
/// # Errors
/// The file names a lesson, a run or a word that does not exist.
pub fn advisor_page(
    advisor: &Advisor,
    lessons: &[Lesson],
    shell: &Shell<'_>,
) -> Result<String, String> {
    let writer = Writer { advisor, lessons };
    let mut main = tag("main", "tool advisor", [writer.jobs()]);
    for question in &advisor.questions {
        main.children.push(writer.question(question)?);
    }
    for design in &advisor.designs {
        main.children.push(writer.design(design)?);
    }
    main.children.push(
        tag("section", "answered", [said("h2", "", "Your answers"), tag("ol", "", [])])
            .with("hidden", ""),
    );
    let comparison = [
        said("h2", "", SIDE_BY_SIDE),
        said("p", "quiet", LINKS_ARE_RUNS),
        advisor.comparison.table(lessons)?,
    ];
    main.children.push(tag("section", "comparison", comparison));
    Ok(page(shell, TITLE, ABOUT, main.with("data-words", json!(advisor.words))))
}

struct Writer<'a> {
    advisor: &'a Advisor,
    lessons: &'a [Lesson],
}

impl Writer<'_> {
    /// An element whose text has a span for each name between braces.
    fn filled(&self, name: &'static str, class: &str, text: &str) -> Result<Element, String> {
        let (mut element, mut rest) = (tag(name, class, []), text);
        while let Some((before, (word, after))) =
            rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?)))
        {
            let usual =
                self.advisor.words.get(word).ok_or_else(|| format!("`[words]` lacks `{word}`"))?;
            element
                .children
                .extend([plain(before), said("span", "", usual).with("data-word", word)]);
            rest = after;
        }
        Ok(element.holding([plain(rest)]))
    }

    fn jobs(&self) -> Element {
        let jobs = self.advisor.jobs.iter().map(|job| choice(&job.id, &job.title, &job.words));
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
            said("button", "plain", "Go on"),
        ];
        let own = tag("details", "own-job", [said("summary", "", OWN_JOB), tag("form", "", own)]);
        let asking =
            tag("div", "", [said("h2", "asks", WHICH_JOB), tag("ul", "choices", jobs), own]);
        tag(
            "section",
            "",
            [
                heading(said("h1", "", TITLE)),
                said("p", "lead", ABOUT),
                asking.with("class", "needs-script"),
            ],
        )
        .with("data-question", "job")
    }

    fn question(&self, question: &Question) -> Result<Element, String> {
        let hints = self.advisor.jobs.iter().filter_map(|job| {
            Some(said("p", "note", job.hints.get(&question.id)?).with("data-job", &job.id))
        });
        let answers = question.answers.iter().map(|answer| {
            let mut item = choice(&answer.id, &answer.text, &answer.words);
            let effects = [
                ("data-next", &answer.next),
                ("data-design", &answer.design),
                ("data-todo", &answer.todo),
            ];
            item.children[0].attributes.extend(
                effects.into_iter().filter_map(|(name, value)| Some((name, value.clone()?))),
            );
            item
        });
        let top = [
            tag("p", "kicker", []),
            heading(self.filled("h1", "asks", &question.text)?),
            said("p", "lead", &question.why),
        ];
        let section =
            tag("section", "", top).holding(hints).holding([tag("ul", "choices", answers)]);
        Ok(section.with("data-question", &question.id).with("hidden", ""))
    }

    fn design(&self, design: &Design) -> Result<Element, String> {
        let mut statement = tag("dl", "statement", []);
        for (title, text) in design.statement.lines() {
            statement.children.extend([said("dt", "", title), self.filled("dd", "", text)?]);
        }
        let copy = said("button", "plain needs-script", "Copy the statement")
            .with("type", "button")
            .with("data-copy", "");
        let status = tag("p", "quiet", []).with("role", "status");
        let statement = tag(
            "div",
            "",
            [tag("div", "panel-head", [said("h2", "", STATEMENT), copy]), status, statement],
        );
        let mut more = tag("p", "more", [plain("Lessons: ")]);
        for id in &design.lessons {
            let title = &lesson_named(self.lessons, id)?.title;
            more.children.push(said("a", "", title).with("href", format!("lessons/{id}.html")));
        }
        let parts = [
            said("p", "kicker", "Your design"),
            heading(said("h1", "", &design.title)),
            self.filled("p", "lead", &design.summary)?,
            tag("ul", "todo note", []).with("hidden", ""),
            tag(
                "div",
                "outcome",
                [
                    statement,
                    self.example("A run of this design", &design.shown)?,
                    self.example("A run of the cheaper choice", &design.cheaper)?,
                ],
            ),
            more,
        ];
        Ok(tag("section", "design", parts)
            .with("data-design", &design.id)
            .with("data-row", &design.row))
    }

    fn example(&self, role: &str, example: &Example) -> Result<Element, String> {
        let LessonRun { run, href } = LessonRun::of(self.lessons, &example.run)?;
        let (width, height) = PICTURE;
        let picture =
            layout_story(&run, &StoryLayout { width, height, tokens: true, told: Vec::new() });
        let caption = [
            said("p", "kicker", role),
            said("h2", "", &example.title),
            said("p", "", &example.says),
        ];
        let open = said("a", "", "Open this run")
            .with("href", href)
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

fn choice(id: &str, text: &str, words: &Words) -> Element {
    let button = said("button", "", text).with("type", "button").with("value", id);
    tag("li", "", [button.with("data-words", json!(words))])
}

//! Renders a debate as tables: claims and replies, rulings, and the designs that earn a label. All
//! outcomes come from running the variants.

use lockscope_diagram::Element;
use lockscope_lesson::{DebatePoint, Lesson, PointRun, RunOutcome};

use super::markup::{headed_table, row_heading, section};
use super::prose::{Prose, address, plain, run_link, tag, text_tag};

const DEBATE: &str = "The debate, claim by claim";
const DEBATE_NOTE: &str = "The claims are paraphrased. Below each claim, you find the runs that test it. The figures for each run count the leases that ended early and the leases that a \
    client overran. “Granted twice” counts the grants made while another client’s lease should \
    still have been valid.";
const NO_ANSWER: &str = "This claim got no direct answer.";
const NO_CLAIM: &str = "This is a general point rather than a reply.";
const GAVE_UP: &str = "Conceded:";
const RULINGS: &str = "Conclusions";
const RULINGS_HEAD: [&str; 4] =
    ["What may fail", "With a correctness lock", "With an efficiency lock", "So"];
const PINNED: &str = "Designs under attack";
const DESIGN: &str = "Fixes switched on";
const NO_DEFENCE: &str = "Nothing";
const ALL_DEFENCES: &str = "All of these";

/// How a reference to a run is rendered.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RunLinks {
    /// As plain text, for paper.
    Paper,
    /// As a link to the interactive page.
    Site,
    /// As a button in the interactive page, with attributes that identify the run.
    Page,
}

struct DebateSheet<'l> {
    lesson: &'l Lesson,
    ways: RunLinks,
}

/// The debate and its rulings, if the lesson has a debate.
pub fn debate(lesson: &Lesson, ways: RunLinks) -> Option<Element> {
    let sheet = DebateSheet { lesson, ways };
    let body = tag("div", "debate", [text_tag("p", "quiet", DEBATE_NOTE), sheet.claims()]);
    (!lesson.debate.is_empty()).then(|| body.holding(sheet.rulings()))
}

/// The debate on a sheet, with its heading.
pub fn debated(lesson: &Lesson, ways: RunLinks) -> Option<Element> {
    debate(lesson, ways).map(|body| section(leaf(ways, "leaf"), DEBATE, [body]))
}

/// A section's CSS class: a separate page on paper, part of the normal flow on screen.
fn leaf(ways: RunLinks, class: &'static str) -> &'static str {
    if ways == RunLinks::Paper { class } else { "wide" }
}

impl DebateSheet<'_> {
    /// One row per claim, with its replies. Replies to no claim come last.
    fn claims(&self) -> Element {
        let lesson = self.lesson;
        let opens = lesson.opens();
        let mut told: Vec<&str> = Vec::new();
        let mut rows = Vec::new();
        for (index, point) in lesson.debate.iter().enumerate().filter(|(_, p)| p.by == opens) {
            let replies = lesson.replies(&point.id).into_iter().map(|(number, reply)| {
                if told.contains(&reply.id.as_str()) {
                    let note = format!("{} also answers this claim: {}.", reply.id, reply.title);
                    return text_tag("p", "quiet", note);
                }
                told.push(&reply.id);
                self.point(number, reply)
            });
            let replies: Vec<Element> = replies.collect();
            let answer = match replies.is_empty() {
                true => text_tag("p", "quiet", NO_ANSWER),
                false => tag("div", "", replies),
            };
            rows.push(tag("tr", "", [cell(self.point(index, point)), cell(answer)]));
        }
        let rest = lesson.debate.iter().enumerate().filter(|(_, p)| p.by != opens);
        for (index, point) in rest.filter(|(_, p)| !told.contains(&p.id.as_str())) {
            let nothing = text_tag("p", "quiet", NO_CLAIM);
            rows.push(tag("tr", "", [cell(nothing), cell(self.point(index, point))]));
        }
        let other = lesson.debate.iter().find(|p| p.by != opens).map_or("", |p| p.by.as_str());
        headed_table("events claims", &[opens, other], rows)
    }

    fn point(&self, index: usize, point: &DebatePoint) -> Element {
        let prose = Prose { lesson: self.lesson, links: self.ways == RunLinks::Site };
        let name = [text_tag("strong", "", &point.id), plain(format!(" {}", point.title))];
        let mark = (self.ways != RunLinks::Page).then(|| prose.mark(&point.evidence));
        let runs = point.runs.iter().map(|shown| self.shown(index, shown));
        let gave_up = point.gave_up.as_ref().map(|words| {
            let who = text_tag("strong", "", format!("{} ", GAVE_UP));
            tag("p", "gave-up", [who, plain(words)])
        });
        tag("div", "point", [tag("p", "named", name)])
            .holding([tag("p", "", [plain(format!("{} ", point.claim))]).holding(mark)])
            .holding([tag("ul", "shown", runs)])
            .holding(gave_up)
    }

    /// A run, what it shows, and its figures.
    fn shown(&self, point: usize, shown: &PointRun) -> Element {
        let variant = &shown.variant.text;
        let figures = self
            .lesson
            .outcome_of(variant)
            .map(|outcome| text_tag("span", "figures-of", format!(" {}", figures(&outcome))));
        let way = self.way(variant, Some(point));
        // A button wraps as its own block, so the description goes below it.
        let shows = match self.ways {
            RunLinks::Page => text_tag("span", "says", &shown.shows),
            _ => plain(format!(": {}", shown.shows)),
        };
        tag("li", "", [way, shows]).holding(figures)
    }

    /// A run's title as text, a link or a button.
    fn way(&self, variant: &str, point: Option<usize>) -> Element {
        let title = self.lesson.variant(variant).map_or("", |v| v.title.as_str());
        match self.ways {
            RunLinks::Paper => text_tag("em", "", title),
            RunLinks::Site => text_tag("a", "", title)
                .with("href", address(self.lesson, run_link(self.lesson, variant))),
            RunLinks::Page => {
                let button = text_tag("button", "link", title).with("type", "button");
                let button = button.with("data-run", variant);
                match point {
                    Some(point) => button.with("data-point", point),
                    None => button,
                }
            }
        }
    }

    /// The table of rulings, by failure model and by the lock's purpose.
    fn rulings(&self) -> Option<Element> {
        let came = |variant: &str| {
            let outcome = self.lesson.outcome_of(variant).unwrap_or_default();
            let word = text_tag("strong", "", outcome_sentence(&outcome));
            cell(tag("div", "", [word, plain(" "), self.way(variant, None)]))
        };
        let row = |ruling: &lockscope_lesson::Ruling| {
            let when = row_heading(&ruling.when);
            let (wrong, wasteful) = (came(&ruling.correctness.text), came(&ruling.efficiency.text));
            tag("tr", "", [when, wrong, wasteful, text_tag("td", "", &ruling.says)])
        };
        let table =
            headed_table("events rulings", &RULINGS_HEAD, self.lesson.rulings.iter().map(row));
        let title = text_tag("h3", "", RULINGS);
        (!self.lesson.rulings.is_empty()).then(|| tag("div", "ruled", [title, table]))
    }
}

fn cell(inside: Element) -> Element {
    tag("td", "", [inside])
}

/// The table of outcomes for each design under each attack. The designs use no defence, each single
/// defence, all but the essential one, and all.
pub fn pinned(lesson: &Lesson, ways: RunLinks) -> Option<Element> {
    let pin = lesson.pin.as_ref()?;
    let count = lesson.defences.len();
    let needed = lesson.defences.iter().position(|d| d.edit.text == pin.needs.text)?;
    let mut designs = vec![(NO_DEFENCE.to_string(), vec![false; count])];
    for (index, defence) in lesson.defences.iter().enumerate() {
        designs.push((defence.title.clone(), (0..count).map(|i| i == index).collect()));
    }
    let without = lesson.defences.get(needed).map_or("", |d| d.title.as_str());
    designs.push((format!("All but “{without}”"), (0..count).map(|i| i != needed).collect()));
    designs.push((ALL_DEFENCES.to_string(), vec![true; count]));
    let row = |(name, design): &(String, Vec<bool>)| {
        let outcomes: Vec<RunOutcome> = pin
            .attacks
            .iter()
            .map(|attack| lesson.outcome_of_attack(&attack.text, design).unwrap_or_default())
            .collect();
        let stays = outcomes.iter().all(RunOutcome::is_harmless);
        let cells = outcomes.iter().map(|o| text_tag("td", "", withstood(o)));
        let label =
            tag("td", "", [text_tag("strong", "", if stays { "stays" } else { "falls off" })]);
        tag("tr", "", [row_heading(name)]).holding(cells).holding([label])
    };
    let label = format!("The label “{}”", pin.label);
    let mut columns = vec![DESIGN];
    for attack in &pin.attacks {
        columns.push(lesson.variant(&attack.text).map_or("", |v| v.title.as_str()));
    }
    columns.push(&label);
    let table = headed_table("events pinned", &columns, designs.iter().map(row));
    let note = format!(
        "Each design faces {} attacks. A design that survives these attacks might still fail \
         under other attacks.",
        pin.attacks.len()
    );
    Some(section(leaf(ways, "leaf decided"), PINNED, [text_tag("p", "quiet", note), table]))
}

/// A run's outcome in a few words.
fn outcome_sentence(outcome: &RunOutcome) -> &'static str {
    match outcome {
        RunOutcome { wrong: true, .. } => "The data is wrong.",
        RunOutcome { twice: true, undecided: true, .. } => "The work is done twice.",
        RunOutcome { undecided: true, .. } => "The judge cannot tell whether the data is correct.",
        RunOutcome { twice: true, .. } => "The work is done twice, but the data is correct.",
        RunOutcome { refused: 1.., .. } => {
            "The storage rejects the stale write, and the data is correct."
        }
        RunOutcome { rightful: 1.., .. } => {
            "The storage rejects the current holder, but the data is correct."
        }
        _ => "The data is correct.",
    }
}

/// The outcome of an attack on a design.
pub fn withstood(outcome: &RunOutcome) -> &'static str {
    match outcome {
        RunOutcome { wrong: true, .. } => "wrong",
        RunOutcome { twice: true, .. } => "duplicate work",
        RunOutcome { undecided: true, .. } => "cannot tell",
        RunOutcome { refused: 1.., .. } => "stale write rejected",
        _ => "no harm",
    }
}

/// The counts that matter in a debate about locks, followed by the outcome.
pub fn figures(outcome: &RunOutcome) -> String {
    let RunOutcome { broken, outlived, double, .. } = outcome;
    let came = outcome_sentence(outcome);
    format!("Leases ended early {broken} · overrun {outlived} · granted twice {double}. {came}")
}

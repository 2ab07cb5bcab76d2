//! A race as elements: its scoreboard, and one small picture per design.

use lockscope_core::run::Link;
use lockscope_core::search::HarmCounts;
use lockscope_core::systems::Check;
use lockscope_diagram::{Element, Still, StoryLayout, layout_story, still};
use lockscope_lesson::{Lesson, RACE_VIEW, Race, Standing, Standings};
use lockscope_narrate as narrate;

use super::markup::headed_table;
use super::prose::{plain, tag, text_tag};
use super::scoreboard::{self, COLUMNS, LEGEND, SEARCHES, Unit};

const SCROLL: &str = "Scroll the table sideways for more columns.";
const COUNTING: &str = "counting…";
/// The layout size of a picture. It is that of a phone, so that the words stay legible.
const WIDTH: i32 = 380;
const HEIGHT: i32 = 340;

/// Renders a lesson's race.
pub struct RaceSheet<'l> {
    /// The lesson.
    pub lesson: &'l Lesson,
    /// The lesson's race.
    pub race: &'l Race,
    /// Whether the links stand on a static page. Otherwise they are routes for the program.
    pub is_static: bool,
    /// What all links share: the lesson, its source and the seed.
    pub link: Link,
}

impl RaceSheet<'_> {
    /// The URL of the race under these faults.
    pub fn address(&self, faults: &[String]) -> String {
        self.url(Link {
            view: Some(RACE_VIEW.into()),
            edits: Some(faults.to_vec()),
            ..self.link.clone()
        })
    }

    /// The URL of the lesson's story.
    pub fn story_address(&self) -> Option<String> {
        let part = Some(self.lesson.beats.first()?.id.clone());
        Some(self.url(Link { part, ..self.link.clone() }))
    }

    fn url(&self, link: Link) -> String {
        let link = if link.own_file { link } else { link.of_edition(self.lesson.edition) };
        if self.is_static { link.write_for_page() } else { link.write_plain() }
    }

    /// The design's title, as a link to the end of its run.
    fn run_link(&self, Standing { name, title, run, .. }: &Standing) -> Element {
        let part = self.lesson.beats.iter().find(|beat| beat.variant == *name);
        let link = Link {
            variant: Some(name.clone()),
            edits: Some(run.compiled.edits.iter().map(ToString::to_string).collect()),
            event: (run.record.events.len() as u32).checked_sub(1),
            part: part.map(|beat| beat.id.clone()),
            ..self.link.clone()
        };
        text_tag("a", "", title).with("href", self.url(link))
    }

    /// The table, and the faults that did not apply. `counts` may lack the later designs.
    pub fn scoreboard(&self, name: &str, standings: &Standings, counts: &[HarmCounts]) -> Element {
        let headings = scoreboard::headings(self.race);
        let columns = Vec::from_iter(headings.iter().map(String::as_str).chain(SEARCHES));
        let (mut rows, mut notes) = (Vec::new(), Vec::new());
        for (index, entry) in standings.entries.iter().enumerate() {
            rows.push(self.row(entry, counts.get(index)));
            for fault in &entry.skipped {
                notes.push(text_tag(
                    "p",
                    "",
                    format!("* {}", scoreboard::skipped(&entry.title, fault)),
                ));
            }
        }
        let table = headed_table("", &columns, rows);
        // On a narrow screen, the keyboard must be able to scroll the table.
        let table = tag("section", "wide", [table]).with("tabindex", 0).with("aria-label", name);
        tag("div", "scoreboard", [table, text_tag("p", "scroll-hint", SCROLL)]).holding(notes)
    }

    fn row(&self, entry: &Standing, counts: Option<&HarmCounts>) -> Element {
        let cell =
            |harm: bool, text: String| text_tag("td", if harm { "harmed" } else { "" }, text);
        let star = plain(if entry.skipped.is_empty() { "" } else { "\u{a0}*" });
        let name = tag("th", "", [self.run_link(entry), star]).with("scope", "row");
        let mut cells = vec![name, result("td", entry)];
        for column in COLUMNS {
            let harm = column.unit == Unit::Harm && (column.value)(&entry.run) > Some(0);
            cells.push(cell(harm, column.text(&entry.run)));
        }
        for count in [counts.map(|c| c.pauses), counts.map(|c| c.crashes)] {
            cells.push(match count {
                Some(count) => cell(count.harmful > 0, scoreboard::share(count)),
                None => cell(false, COUNTING.into()),
            });
        }
        tag("tr", "", cells)
    }

    /// The runs side by side.
    pub fn pictures(&self, standings: &Standings) -> Element {
        let mut figures = Vec::new();
        for entry in &standings.entries {
            let run = &entry.run;
            let tokens = matches!(Check::of(&run.compiled.settings), Check::Token(_));
            let layout = StoryLayout { width: WIDTH, height: HEIGHT, tokens, told: Vec::new() };
            let headline = narrate::headline(run);
            let name = Some(format!("{} {}", headline.word, headline.rest));
            let image =
                still(run, &layout_story(run, &layout), &Still { name, ..Still::default() });
            let caption = tag("figcaption", "", [self.run_link(entry), result("span", entry)]);
            figures.push(tag("figure", "", [caption, image]));
        }
        tag("div", "race-pictures", figures)
    }
}

fn result(name: &'static str, entry: &Standing) -> Element {
    text_tag(name, scoreboard::finish_word(entry.finish), scoreboard::result(entry))
}

/// Explains the scoreboard's columns.
pub fn race_legend() -> Element {
    tag("ul", "plain-list race-legend", LEGEND.iter().map(|line| text_tag("li", "", *line)))
}

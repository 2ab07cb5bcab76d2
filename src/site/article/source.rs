//! The articles' source files in `lessons/article/`. Their format is internal, and may change.

use std::collections::BTreeMap;

use lockscope_lesson::Lesson;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::folder::Folder;

/// The folders of the two articles. Each has a `text.toml` and a `figures.toml`.
pub const FIRST: &str = "article/";
pub const LOCK_SERVICE: &str = "article/lock-service/";
const RUNS: &str = "article/runs/";

/// One article.
pub struct Article {
    /// Its path in the site.
    pub page: &'static str,
    /// Its prose.
    pub text: Text,
    /// The content of each file in its folder that the text names.
    pub(super) files: BTreeMap<String, String>,
}

impl Article {
    pub(super) fn read(from: &Folder, folder: &str, page: &'static str) -> Result<Self, String> {
        let text: Text = parse(from, &text_file(folder))?;
        let mut files = BTreeMap::new();
        for name in &text.files {
            let file = format!("{folder}{name}");
            let content = from.text(&file)?.ok_or_else(|| format!("{file} is missing"))?;
            files.insert(name.clone(), content);
        }
        Ok(Article { page, text, files })
    }
}

/// An article's prose.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    /// The heading.
    pub title: String,
    /// The description for search engines and link previews.
    pub about: String,
    /// The sections.
    #[serde(rename = "section")]
    pub sections: Vec<Section>,
    /// The line below the heading.
    pub(super) byline: Option<String>,
    /// The sentence above the first figure on a phone, where that figure comes before the text. An
    /// article that has one opens with its text and that figure side by side on a laptop.
    pub(super) teaser: Option<String>,
    /// The files in the article's folder that the text shows. An SVG drawing is inlined, so that it
    /// uses the page's colours. Any other file is a listing, which readers can download.
    #[serde(default)]
    files: Vec<String>,
}

/// A section of the article.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    /// The fragment of its address.
    pub id: String,
    /// The ids under which releases had this subject. Their addresses lead here.
    #[serde(default)]
    pub(super) former_ids: Vec<String>,
    /// The heading. A section without one continues the previous section.
    #[serde(default)]
    pub title: String,
    /// Shows only the heading until the reader presses it.
    #[serde(default)]
    pub(super) folded: bool,
    /// Markdown. `![](ID)` shows a figure, and `![](FILE)` a drawing or a listing.
    pub text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Figures {
    figure: Vec<FigureSource>,
}

/// A figure as its author has written it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FigureSource {
    /// The name in addresses.
    pub id: String,
    /// The name for screen readers, and the heading where the figure is shown alone.
    pub title: String,
    /// The introduction on the figure's standalone page, for readers who have not seen the article.
    pub(super) setup: String,
    /// What the simulator suggests to a reader who comes from this figure.
    pub(super) to_try: String,
    pub(super) picture: Picture,
    /// The line above the control.
    pub(super) question: String,
    /// The handle's label, which is followed by the value.
    pub(super) handle: String,
    /// The control's values, as in a sweep: `FROM..TO:STEP`. A cluster has its steps instead.
    #[serde(default)]
    pub(super) values: String,
    /// The initial value when JavaScript is available. Defaults to `shows`.
    pub(super) starts: Option<String>,
    /// The default value, which should illustrate the point best. It is shown in print and without
    /// JavaScript.
    pub(super) shows: String,
    /// The designs to switch between. Most figures have only one.
    #[serde(rename = "design", default)]
    pub designs: Vec<Design>,
    borrows: Option<BorrowedDesigns>,
}

/// Designs of another figure in the same file, for a figure that shows only some of them.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct BorrowedDesigns {
    figure: String,
    designs: Vec<String>,
}

/// What a figure shows above its control.
#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "lowercase", deny_unknown_fields)]
pub enum Picture {
    /// The timing diagram.
    Timing {
        /// The end of the time axis.
        until: String,
        /// The event that the control moves along the axis. The band then lies on the axis.
        /// Every run must have this event.
        moves: Option<String>,
        /// The part of the picture that can be dragged as well.
        grip: Option<Grip>,
        /// Shows the tokens although no storage checks them.
        #[serde(default)]
        tokens: bool,
    },
    /// The cluster, at each of these steps.
    Cluster { steps: Vec<Step> },
    /// The bands of all designs, above each other.
    Bands {},
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Grip {
    /// The block of a pause.
    Pause,
    /// The line of a delayed write.
    Flight,
}

/// One of the designs that a figure compares: a scenario that is run at each value of the control.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Design {
    /// The name in addresses.
    #[serde(default)]
    pub id: String,
    /// The name on the switch.
    #[serde(default)]
    pub label: String,
    /// A second line below that name, where several bands are visible at once.
    pub detail: Option<String>,
    /// A heading above this band and those that follow.
    pub heading: Option<String>,
    /// `SCENARIO/VARIANT`. Here and in `edits`, `{value}` stands for the control's value.
    pub run: String,
    #[serde(default)]
    pub edits: Vec<String>,
    /// For a control whose value is a count: at value N, the first N of these edits apply.
    #[serde(default)]
    pub counted_edits: Vec<String>,
    /// Assertions about the run of every value.
    #[serde(default)]
    pub expect: Vec<String>,
    /// The stretches of the band, in order.
    #[serde(default)]
    pub band: Vec<Stretch>,
}

/// A range of consecutive values that have the same outcome and caption.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stretch {
    /// The first value.
    pub from: String,
    /// The outcome that every run of the stretch must have, as the band labels it: for example
    /// `safe`, `lucky` or `A’s $10 lost`. If it is wrong, the error gives the right label.
    pub outcome: String,
    pub title: String,
    /// How these runs end. `{wakeups}`, `{recovery}` and `{validity}` are taken from each run.
    pub says: String,
    /// Assertions for what `title` and `says` claim. `{value}` is the control's value.
    pub expect: Vec<String>,
}

/// One step in a figure that walks through an algorithm.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The event to show.
    pub at: String,
    pub title: String,
    pub says: String,
    /// Assertions for what `title` and `says` claim.
    pub expect: Vec<String>,
}

pub fn text_file(folder: &str) -> String {
    format!("{folder}text.toml")
}

pub fn figures(from: &Folder, folder: &str) -> Result<Vec<FigureSource>, String> {
    let mut figures = parse::<Figures>(from, &format!("{folder}figures.toml"))?.figure;
    for index in 0..figures.len() {
        let Some(BorrowedDesigns { figure, designs }) = figures[index].borrows.clone() else {
            continue;
        };
        for id in designs {
            let lender = figures.iter().find(|lender| lender.id == figure);
            let design =
                lender.and_then(|lender| lender.designs.iter().find(|design| design.id == id));
            let design =
                design.ok_or_else(|| format!("no figure `{figure}` has a design `{id}`"))?;
            // The heading and the detail tell it from designs that are not borrowed.
            let design = Design { heading: None, detail: None, ..design.clone() };
            figures[index].designs.push(design);
        }
    }
    Ok(figures)
}

fn parse<T: DeserializeOwned>(folder: &Folder, name: &str) -> Result<T, String> {
    let text = folder.text(name)?.unwrap_or_default();
    lockscope_lesson::read_toml(&text).map_err(|error| folder.blame(name, &error.to_string()))
}

pub fn scenarios(folder: &Folder) -> Result<Vec<Lesson>, String> {
    let files = folder.list()?.others.into_iter().filter(|name| name.starts_with(RUNS));
    files.map(|name| folder.scenario(&name)).collect()
}

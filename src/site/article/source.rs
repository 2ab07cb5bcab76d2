//! The articles' source files in `lessons/article/`. Their format is internal, and may change.

use std::collections::BTreeMap;

use lockscope_lesson::Lesson;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::folder::Folder;
use crate::tools::scenario;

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
    /// The markup of each SVG file in its folder that the text names.
    pub(super) drawings: BTreeMap<String, String>,
}

impl Article {
    pub(super) fn read(from: &Folder, folder: &str, page: &'static str) -> Result<Self, String> {
        let text: Text = parse(from, &text_file(folder))?;
        let mut drawings = BTreeMap::new();
        for name in &text.drawings {
            let file = format!("{folder}{name}");
            let markup = from.text(&file)?.ok_or_else(|| format!("{file} is missing"))?;
            drawings.insert(name.clone(), markup);
        }
        Ok(Article { page, text, drawings })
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
    /// The sections. The first one has no heading.
    #[serde(rename = "section")]
    pub sections: Vec<Section>,
    /// The names of the SVG files in the article's folder. They are inlined, so that they use the
    /// page's colours.
    #[serde(default)]
    drawings: Vec<String>,
    pub(super) debate: Option<DebateTable>,
}

/// A section of the article.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    /// The fragment of its address.
    pub id: String,
    /// The heading.
    #[serde(default)]
    pub title: String,
    /// Markdown. `![](ID)` shows a figure, `![](FILE)` a drawing, and `![](debate)` the debate
    /// table.
    pub text: String,
}

/// Says which lesson has the debate, and which figures the table's rows link to.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DebateTable {
    pub lesson: String,
    /// The id of a figure, by the id of the row's reply.
    pub figures: BTreeMap<String, String>,
}

impl DebateTable {
    /// Whether the lesson has every reply that the article links to a figure.
    pub fn fits(&self, lesson: &Lesson) -> bool {
        self.figures.keys().all(|reply| lesson.point(reply).is_some())
    }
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
    #[serde(rename = "design")]
    pub designs: Vec<Design>,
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
#[derive(Deserialize)]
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
#[derive(Deserialize)]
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
    Ok(parse::<Figures>(from, &format!("{folder}figures.toml"))?.figure)
}

fn parse<T: DeserializeOwned>(folder: &Folder, name: &str) -> Result<T, String> {
    let text = folder.text(name)?.unwrap_or_default();
    lockscope_lesson::read_toml(&text).map_err(|error| folder.blame(name, &error.to_string()))
}

pub fn scenarios(folder: &Folder) -> Result<Vec<Lesson>, String> {
    let files = folder.list()?.others.into_iter().filter(|name| name.starts_with(RUNS));
    files.map(|name| scenario(folder, &name)).collect()
}

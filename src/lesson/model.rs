//! The data model of a lesson, shared by lesson files and packed lessons.

use lockscope_core::judge::Verdict;
use lockscope_core::run::{self, ClientSpec, Compiled, ResourceSpec, Scenario, ScenarioError};
use lockscope_core::sim::Table;
use lockscope_core::systems::{Basis, Registry};
use serde::{Deserialize, Serialize};

use super::debate::{DebatePoint, Pin, Ruling};
use super::exercise::{LessonTask, Level, Predict, Recall};
use super::position::SourceText;
use super::race::Race;
use super::sweep::Sweep;
use super::text::{Block, LinkTarget};

/// The variant that is run by default; every lesson has it.
pub const BASE: &str = "base";

/// A lesson.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Lesson {
    /// The name in links and file names: `lease-expiration`.
    pub id: String,
    /// The edition, from 1. Links and saved work open the edition that they were made on.
    #[serde(default = "first_edition")]
    pub edition: u32,
    /// The site's newest edition, if this one is outdated. The site build fills it in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub newest_edition: Option<u32>,
    /// The lesson that follows in the course. The site build fills it in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<NextLesson>,
    /// The lesson number, from the start of the file name. A case study has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// The title.
    pub title: String,
    /// The expected duration in minutes.
    pub minutes: u32,
    /// The kind of lock that the lesson is about.
    pub class: Class,
    /// The curriculum items that the lesson covers: `A4`, `B15.1`.
    #[serde(default)]
    pub covers: Vec<String>,
    /// The fault kinds offered to the learner: at most four of [`lockscope_core::run::fault_offers`].
    #[serde(default)]
    pub faults: Vec<String>,
    /// The picture that the lesson's parts show.
    #[serde(default, skip_serializing_if = "PictureKind::is_default")]
    pub picture: PictureKind,
    /// The opening sentence: a concrete incident.
    pub hook: String,
    /// An interviewer's question, which `say` answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ask: Option<String>,
    /// Two or three sentences to say aloud at the end.
    pub say: String,
    /// The scenario that all variants share.
    pub scenario: Scenario,
    /// Variants, [`BASE`] first, then in the order of the file.
    #[serde(default)]
    pub variants: Vec<Variant>,
    /// Switches beside the diagram. Each adds one edit.
    #[serde(default)]
    pub defences: Vec<Defence>,
    /// Questions before the deciding event.
    #[serde(default)]
    pub predictions: Vec<Predict>,
    /// Questions at the end.
    #[serde(default)]
    pub recall: Vec<Recall>,
    /// Tasks for the learner, at most one per level.
    #[serde(default)]
    pub tasks: Vec<LessonTask>,
    /// Cases to sort into two trays.
    #[serde(default)]
    pub cards: Vec<Card>,
    /// A debate between two speakers. Runs demonstrate each claim.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub debate: Vec<DebatePoint>,
    /// The debate's conclusions, one per failure assumption.
    #[serde(default, rename = "verdict", skip_serializing_if = "Vec::is_empty")]
    pub rulings: Vec<Ruling>,
    /// A design challenge: a label that a design keeps only if it survives all attacks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pin: Option<Pin>,
    /// Designs that face the same faults side by side. The page opens on the race.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub race: Option<Race>,
    /// Charts of many runs, which parts show.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sweeps: Vec<Sweep>,
    /// Sources for the claims that no run can demonstrate.
    #[serde(default)]
    pub evidence: Vec<Evidence>,
    /// Exercises that reproduce the lesson on real servers on the learner's machine.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub machines: Vec<RealServer>,
    /// The public report that the lesson retells. A lesson with a report is a case study.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<CaseReport>,
    /// The teacher's notes. The page does not need them, because the site build generates the
    /// teacher's sheet.
    #[serde(skip)]
    pub teach: Teach,
    /// The text before the first beat.
    #[serde(default)]
    pub intro: Vec<Block>,
    /// Beats: pieces of the story, each anchored to an event. The deeper ones come last.
    #[serde(default)]
    pub beats: Vec<Beat>,
    /// The summary that ends the story: the list below `# Remember`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remember: Vec<Block>,
}

fn first_edition() -> u32 {
    run::link::FIRST_EDITION
}

/// The lesson that follows another one.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct NextLesson {
    /// The lesson's id.
    pub id: String,
    /// The lesson's title.
    pub title: String,
}

/// The kind of lock, defined by the consequence of its failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Class {
    /// Two holders would corrupt something.
    Correctness,
    /// Two holders would waste something.
    Efficiency,
}

impl Class {
    /// Both, in the order of the documentation.
    pub const ALL: [Class; 2] = [Class::Correctness, Class::Efficiency];

    /// Classifies a run with two holders. A broken invariant means correctness. Duplicate work
    /// without other harm means efficiency.
    pub fn of(verdict: &Verdict) -> Option<Class> {
        let broken = verdict.invariant_broken > Some(0);
        let harm = verdict.corruption + verdict.lost_updates + verdict.torn_sections > 0;
        let twice = verdict.duplicate_work > Some(0);
        match (broken, harm, twice) {
            (true, ..) => Some(Class::Correctness),
            (false, false, true) => Some(Class::Efficiency),
            _ => None,
        }
    }

    /// The keyword in lesson files.
    pub const fn word(self) -> &'static str {
        match self {
            Class::Correctness => "correctness",
            Class::Efficiency => "efficiency",
        }
    }
}

/// One of the two pictures of a run.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PictureKind {
    /// The sequence diagram.
    #[default]
    History,
    /// The nodes at one moment.
    Cluster,
}

impl PictureKind {
    /// Both, in the order of the documentation.
    pub const ALL: [PictureKind; 2] = [PictureKind::History, PictureKind::Cluster];

    /// The keyword in lesson files.
    pub const fn word(self) -> &'static str {
        match self {
            PictureKind::History => "history",
            PictureKind::Cluster => "cluster",
        }
    }

    /// The picture with this keyword.
    pub fn of_word(word: &str) -> Option<PictureKind> {
        PictureKind::ALL.into_iter().find(|kind| kind.word() == word)
    }

    #[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    fn is_default(&self) -> bool {
        *self == PictureKind::default()
    }
}

/// An exercise with real servers on the learner's machine.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RealServer {
    /// The title, which says what the exercise shows.
    pub title: String,
    /// The prerequisites: `Redis 7.0 or later`.
    pub needs: String,
    /// The commands to type, in order.
    #[serde(default)]
    pub lines: Vec<Typed>,
}

impl RealServer {
    /// All commands as one text, ready to paste into a terminal.
    pub fn script(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.text.as_str(), "\n"]).collect()
    }
}

/// A command to type, and its output.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Typed {
    /// The command line.
    #[serde(rename = "type")]
    pub text: SourceText,
    /// The expected output, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prints: Option<SourceText>,
    /// A remark shown after the output.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// The scenario with some edits, and the expected results.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Variant {
    /// The variant's name: `base`, `fixed`, or one that the author chooses.
    pub name: String,
    /// The title on the variant's tab.
    pub title: String,
    /// See [`Scenario::typed`].
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub typed: bool,
    /// A system in place of the scenario's. It makes the variant a design of its own, which
    /// inherits less: see [`Lesson::scenario_of`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub system: Option<String>,
    /// Locks that replace all of the scenario's locks, unless this is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub locks: Vec<String>,
    /// Resources that replace all of the scenario's resources, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub resources: Table<String, ResourceSpec>,
    /// Tables that replace all of the scenario's tables, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub tables: Table<String, Vec<String>>,
    /// Overrides of the scenario's settings, for those that no edit can change.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub settings: Table<String, String>,
    /// Clients that replace the scenario's clients of the same ids.
    #[serde(default, skip_serializing_if = "Clients::is_empty")]
    pub clients: Clients,
    /// Cells that replace all of the scenario's cells, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub cells: Table<String, i64>,
    /// Overrides of the scenario's labels.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub labels: Table<String, String>,
    /// An invariant in place of the scenario's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invariant: Option<String>,
    /// A final condition in place of the scenario's.
    #[serde(default, rename = "final", skip_serializing_if = "Option::is_none")]
    pub final_condition: Option<String>,
    /// First rows that replace all of the scenario's, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub rows: Table<String, Vec<Table<String, i64>>>,
    /// Whether the variant adds a gateway to a scenario without one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gateway: bool,
    /// The edits applied to the scenario.
    #[serde(default)]
    pub edits: Vec<SourceText>,
    /// The assertions about the variant's run.
    #[serde(default)]
    pub expect: Vec<SourceText>,
    /// A description of the run, for learners who arrive by a link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shows: Option<String>,
    /// The event that a link to the variant jumps to. Without one, the playhead stays where it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<SourceText>,
}

/// Clients by node id.
pub type Clients = Table<String, ClientSpec>;

/// A switch: one edit with a name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Defence {
    /// The switch's label: `The resource checks the token`.
    pub title: String,
    /// The edit that the switch adds.
    pub edit: SourceText,
}

/// A piece of the story.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Beat {
    /// The id used in links.
    pub id: String,
    /// The heading text.
    pub title: String,
    /// The event that the beat describes: `grant client-a#1`.
    pub at: SourceText,
    /// The variant that the beat belongs to.
    pub variant: String,
    /// The body text.
    #[serde(default)]
    pub blocks: Vec<Block>,
    /// What the learner does before the story goes on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deed: Option<Deed>,
    /// The id of a sweep whose chart stands in place of the run's picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sweep: Option<String>,
    /// The only picture that the beat shows, in place of the lesson's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<PictureKind>,
    /// The id of a node that the cluster rings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
    /// A variant whose cluster stands beside the beat's own, at the same event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beside: Option<String>,
    /// Whether the beat stands below `# Go deeper`, outside the story.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub deeper: bool,
}

/// An action that a beat asks of the learner.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Deed {
    /// The variant that the button leads to.
    pub variant: String,
    /// The label of the main button.
    pub button: String,
    /// The id of the node on which the cluster offers the deed, in place of what its edit names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<String>,
    /// An assertion. Any run that fulfils it completes the deed, as the button does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub goal: Option<SourceText>,
    /// Advice after an attempt that misses the goal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hint: Option<String>,
}

/// A case to sort by the consequence of doing its work twice. Its run determines the answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Card {
    /// The description of the case.
    pub text: String,
    /// The correct tray.
    pub tray: Class,
    /// The variant whose run shows the consequence. Its title is also the card's title.
    pub variant: SourceText,
    /// The misconception behind choosing the other tray. It may be empty.
    pub misconception: String,
    /// The explanation, in a sentence or two.
    pub why: String,
}

/// The source of a claim that no run can demonstrate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Evidence {
    /// The id that the text cites: `[^id]`.
    pub id: String,
    /// The kind of evidence.
    pub kind: Basis,
    /// The statement that the source makes.
    pub says: String,
    /// The author and location, such as a title or chapter.
    #[serde(rename = "where")]
    pub place: String,
}

/// A public report about real software: an incident, a question, or a fault found in the code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct CaseReport {
    /// The discussion thread: `owner/project#number`, a ticket key or a URL.
    pub thread: String,
    /// The reported symptom. For a bug never seen in practice, the symptom that an operator would
    /// see.
    pub symptom: String,
}

impl CaseReport {
    /// The thread's URL, if any. The same URL form works for issues and pull requests.
    pub fn address(&self) -> Option<String> {
        if is_address(&self.thread) {
            return Some(self.thread.clone());
        }
        let (project, number) = self.thread.split_once('#')?;
        Some(format!("https://github.com/{project}/issues/{number}"))
    }
}

/// Whether a text is a URL that the page may link to.
pub fn is_address(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let odd = |c: char| c.is_whitespace() || c.is_control() || "\"'<>\\`".contains(c);
    rest.is_some_and(|rest| !rest.is_empty() && !rest.contains(odd))
}

/// Notes for teaching the lesson in a few minutes with a projector.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
pub struct Teach {
    /// The teacher's script, in time order.
    pub script: Vec<Cue>,
    /// A plain-text sketch to draw on the board.
    pub board: String,
    /// Discussion questions, each with a model answer.
    pub discuss: Vec<(String, String)>,
}

/// A line of a teacher's script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Cue {
    /// The starting minute, from 0.
    pub minute: u32,
    /// The text to say.
    pub say: String,
    /// The id of the beat to show meanwhile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub show: Option<SourceText>,
}

impl Variant {
    /// A variant that leaves the scenario unchanged.
    pub fn plain(name: &str, title: String) -> Variant {
        Variant {
            typed: false,
            name: name.into(),
            title,
            system: None,
            locks: Vec::new(),
            resources: Table::new(),
            tables: Table::new(),
            settings: Table::new(),
            clients: Table::new(),
            cells: Table::new(),
            labels: Table::new(),
            invariant: None,
            final_condition: None,
            rows: Table::new(),
            gateway: false,
            edits: Vec::new(),
            expect: Vec::new(),
            shows: None,
            at: None,
        }
    }

    /// Whether two variants differ in their edits only.
    pub fn same_scene(&self, other: &Variant) -> bool {
        (&self.settings, &self.clients, &self.cells, &self.invariant, self.gateway)
            == (&other.settings, &other.clients, &other.cells, &other.invariant, other.gateway)
            && self.labels == other.labels
            && (&self.rows, &self.final_condition) == (&other.rows, &other.final_condition)
            && (&self.system, &self.locks, &self.resources, &self.tables)
                == (&other.system, &other.locks, &other.resources, &other.tables)
    }

    /// Whether the variant overrides the part of the scenario at this path.
    pub fn has_own(&self, path: &[&str]) -> bool {
        match path.first() {
            Some(&"settings") => path.get(1).is_some_and(|key| self.settings.contains_key(*key)),
            Some(&"system") => self.system.is_some(),
            Some(&"locks") => !self.locks.is_empty(),
            Some(&"resources") => !self.resources.is_empty(),
            Some(&"clients") => path.get(1).is_some_and(|id| self.clients.contains_key(*id)),
            Some(&"tables") => !self.tables.is_empty(),
            Some(&"cells") => !self.cells.is_empty(),
            Some(&"rows") => !self.rows.is_empty(),
            Some(&"final") => self.final_condition.is_some(),
            Some(&"invariant") => self.invariant.is_some(),
            _ => false,
        }
    }
}

impl Lesson {
    /// A lesson without words, whose only run is this scenario.
    pub fn of_scenario(scenario: Scenario) -> Lesson {
        Lesson {
            id: String::new(),
            edition: first_edition(),
            newest_edition: None,
            next: None,
            number: None,
            title: String::new(),
            minutes: 0,
            class: Class::Correctness,
            covers: Vec::new(),
            faults: Vec::new(),
            picture: PictureKind::default(),
            hook: String::new(),
            ask: None,
            say: String::new(),
            scenario,
            variants: vec![Variant::plain(BASE, String::new())],
            defences: Vec::new(),
            predictions: Vec::new(),
            recall: Vec::new(),
            tasks: Vec::new(),
            cards: Vec::new(),
            debate: Vec::new(),
            rulings: Vec::new(),
            pin: None,
            race: None,
            sweeps: Vec::new(),
            evidence: Vec::new(),
            machines: Vec::new(),
            report: None,
            teach: Teach::default(),
            intro: Vec::new(),
            beats: Vec::new(),
            remember: Vec::new(),
        }
    }

    /// The beats of the story, without those below `# Go deeper`.
    pub fn story(&self) -> &[Beat] {
        &self.beats[..self.beats.partition_point(|beat| !beat.deeper)]
    }

    /// The names of the live numbers, each once, in the order of the text.
    pub fn live_names(&self) -> Vec<&str> {
        let blocks = self.intro.iter().chain(self.beats.iter().flat_map(|beat| &beat.blocks));
        let mut names = Vec::new();
        for (target, _) in blocks.flat_map(Block::links) {
            if let LinkTarget::Live(name) = target
                && !names.contains(&name.as_str())
            {
                names.push(name.as_str());
            }
        }
        names
    }

    /// The point with this name, and its index.
    pub fn point(&self, id: &str) -> Option<(usize, &DebatePoint)> {
        self.debate.iter().enumerate().find(|(_, point)| point.id == id)
    }

    /// The speaker of the first point. Points by another speaker are the opponent's.
    pub fn opens(&self) -> &str {
        self.debate.first().map_or("", |point| point.by.as_str())
    }

    /// The points that answer this one, with their indices.
    pub fn replies(&self, id: &str) -> Vec<(usize, &DebatePoint)> {
        let points = self.debate.iter().enumerate();
        points.filter(|(_, point)| point.answers.iter().any(|a| a == id)).collect()
    }

    /// The task of this level.
    pub fn task(&self, level: Level) -> Option<(usize, &LessonTask)> {
        self.tasks.iter().enumerate().find(|(_, t)| t.level == level)
    }

    /// The index of the first beat that links to a variant.
    pub fn links_to(&self, variant: &str) -> Option<usize> {
        self.beats.iter().position(|beat| beat.blocks.iter().any(|b| b.links_to(variant)))
    }

    /// The variant with this name.
    pub fn variant(&self, name: &str) -> Option<&Variant> {
        self.variants.iter().find(|v| v.name == name)
    }

    /// The names of the systems that the lesson's variants simulate. A name may repeat.
    pub fn systems(&self) -> impl Iterator<Item = &str> {
        let others = self.variants.iter().filter_map(|variant| variant.system.as_deref());
        std::iter::once(self.scenario.system.as_str()).chain(others)
    }

    /// The lesson's scenario with the variant's overrides applied.
    ///
    /// A variant with a system inherits no settings, tables or gateway. It inherits the clients only
    /// if it has none, and the data only if it has neither cells nor resources.
    pub fn scenario_of(&self, variant: &Variant) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.typed |= variant.typed;
        if let Some(system) = &variant.system {
            scenario.system.clone_from(system);
            (scenario.settings, scenario.gateway) = (Table::new(), false);
            (scenario.tables, scenario.rows) = (Table::new(), Table::new());
            if !variant.clients.is_empty() {
                scenario.clients = Table::new();
                scenario.hidden.clear();
            }
            if !variant.cells.is_empty() || !variant.resources.is_empty() {
                (scenario.cells, scenario.resources) = (Table::new(), Table::new());
            }
        }
        if !variant.tables.is_empty() {
            scenario.tables = variant.tables.clone();
            let rows = std::mem::take(&mut scenario.rows).into_iter();
            scenario.rows = rows.filter(|(table, _)| variant.tables.contains_key(table)).collect();
        }
        if !variant.rows.is_empty() {
            scenario.rows = variant.rows.clone();
        }
        if variant.final_condition.is_some() {
            scenario.final_condition.clone_from(&variant.final_condition);
        }
        if !variant.locks.is_empty() {
            scenario.locks = variant.locks.clone();
        }
        if !variant.resources.is_empty() {
            scenario.resources = variant.resources.clone();
        }
        for (key, value) in &variant.settings {
            scenario.settings.insert(key.clone(), value.clone());
        }
        for (id, client) in &variant.clients {
            scenario.clients.insert(id.clone(), client.clone());
        }
        for (id, label) in &variant.labels {
            scenario.labels.insert(id.clone(), label.clone());
        }
        if !variant.cells.is_empty() {
            scenario.cells.clone_from(&variant.cells);
        }
        scenario.gateway |= variant.gateway;
        if variant.invariant.is_some() {
            scenario.invariant.clone_from(&variant.invariant);
        }
        scenario
    }

    /// Compiles a variant with `extra_edits` appended to its own.
    ///
    /// # Errors
    /// All compile errors. Edit indices count the variant's own edits first, then the extra ones.
    pub fn compile(
        &self,
        variant: &str,
        extra_edits: &[String],
    ) -> Result<Compiled, Vec<ScenarioError>> {
        let Some(found) = self.variant(variant) else {
            let names = self.variants.iter().map(|v| v.name.as_str());
            let known = lockscope_core::sim::instead(variant, "variants", names);
            let message = format!("no variant `{variant}`{known}");
            let place = run::ErrorPath { path: vec!["variants".into()], at: 0 };
            return Err(vec![ScenarioError { place, message }]);
        };
        let mut edits: Vec<String> = found.edits.iter().map(|e| e.text.clone()).collect();
        edits.extend_from_slice(extra_edits);
        run::compile(&self.scenario_of(found), &edits, &Registry::standard())
    }

    /// Compiles a variant's scenario with these edits instead of its own.
    ///
    /// # Errors
    /// All compile errors.
    pub fn compile_edited(
        &self,
        variant: &str,
        edits: &[SourceText],
    ) -> Result<Compiled, Vec<ScenarioError>> {
        // An unknown variant was already reported where it is referenced.
        let Some(found) = self.variant(variant) else { return Err(Vec::new()) };
        let edits: Vec<String> = edits.iter().map(|e| e.text.clone()).collect();
        run::compile(&self.scenario_of(found), &edits, &Registry::standard())
    }
}

//! A playground as the page gets it: its tabs, and their scenarios with the place of each stop.

use lockscope_cluster::{Act, Caption, RowFault};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_lesson as lesson;
use lockscope_lesson::{Lesson, NextLesson};
use lockscope_narrate::Tone;
use lockscope_player::StageBeat;
use lockscope_state::State;
use lockscope_state::stage::Leg;
use serde::{Deserialize, Serialize};

/// The press on *Reject stale writes*.
pub(crate) const SWITCH: &str = "switch";

/// The start of a press that adds an edit.
pub(crate) const ADD: &str = "add ";

/// The content of a playground's file.
#[derive(Debug)]
pub struct Playground {
    /// Each of its variants is a tab.
    pub lesson: Lesson,
    pub(crate) scenarios: Vec<Scenario>,
}

/// A run, and the presses that it asks for.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Scenario {
    pub tab: usize,
    /// The name of its variant: `zookeeper.herd`, or the tab's own.
    pub variant: String,
    pub title: String,
    pub edits: Vec<String>,
    /// When each further client starts.
    pub joins: Vec<String>,
    /// The microsecond at which it opens.
    pub from: u64,
    /// Each client that starts at another time than in its tab, and that time.
    pub starts: Vec<[String; 2]>,
    /// The lesson that its last stop leads to.
    pub then: Option<NextLesson>,
    /// Where only one picture fits, it is the sequence diagram.
    pub needs_diagram: bool,
    /// Whether the scenario opens on the timing diagram and asks the learner to find the shortest
    /// fault duration that does harm.
    #[serde(default)]
    pub is_puzzle: bool,
    /// Whether the pictures leave out commands, and tokens until the storage compares them.
    #[serde(default)]
    pub is_plain: bool,
    /// Its column of the table that compares the tabs: each row's heading, and its cell.
    #[serde(default)]
    pub facts: Vec<[String; 2]>,
    pub stops: Vec<Stop>,
}

/// A moment at which time waits.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Stop {
    /// The hash of its run. The words hold for no other, so any press of the learner's own ends them.
    pub run: u64,
    /// The words may name the TTL, which the hash shows only if a lock expires.
    pub ttl: u64,
    pub event: u32,
    /// The events whose calls the diagram shows unfolded, at this stop and while playing up to it.
    #[serde(default)]
    pub subjects: Vec<u32>,
    /// Each of these replaces its part of the usual caption, unless it is empty.
    pub title: String,
    pub text: String,
    pub ask: String,
    /// The text of an [`Act`], [`SWITCH`], an edit after [`ADD`], or nothing.
    pub press: String,
    /// The words on the main button, unless it has the usual ones.
    #[serde(default)]
    pub button: String,
    /// If the press is a pause that waits for the client's next write: the number of that message.
    pub before_write: Option<u32>,
    /// The captions on the way here.
    pub beats: Vec<ScenarioBeat>,
}

/// A caption from one event on.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct ScenarioBeat {
    pub event: u32,
    pub title: String,
    /// Only a scenario's `opening` has more than one sentence.
    pub text: String,
    pub millis: Option<u32>,
    /// The nodes to highlight during this beat.
    #[serde(default)]
    pub nodes: Vec<u16>,
}

#[derive(Deserialize)]
struct Packed {
    #[serde(default)]
    scenarios: Vec<Scenario>,
}

impl Playground {
    /// The JSON that the page fetches: a packed lesson with one more key.
    pub fn pack(&self) -> String {
        let mut packed = serde_json::json!(self.lesson);
        packed["scenarios"] = serde_json::json!(self.scenarios);
        packed.to_string()
    }

    /// Reads what [`Playground::pack`] has written.
    pub fn unpack(text: &str) -> Option<Playground> {
        let Packed { scenarios } = lesson::unpack_in_page(text).ok()?;
        Some(Playground { lesson: lesson::unpack_in_page(text).ok()?, scenarios })
    }

    /// The name and the title of each scenario of a tab.
    pub fn scenarios_of(&self, tab: usize) -> impl Iterator<Item = (&str, &str)> {
        let own = self.scenarios.iter().filter(move |own| own.tab == tab);
        own.map(|own| (own.variant.as_str(), own.title.as_str()))
    }

    /// Gives each `then` its lesson's title. Drops those that the site lacks.
    pub fn link_lessons(&mut self, lessons: &[Lesson]) {
        for scenario in &mut self.scenarios {
            scenario.then = scenario.then.take().and_then(|NextLesson { id, .. }| {
                let lesson = lessons.iter().find(|lesson| lesson.id == id)?;
                Some(NextLesson { id, title: lesson.title.clone() })
            });
        }
    }

    pub(crate) fn scenario(&self, variant: &str) -> Option<&Scenario> {
        self.scenarios.iter().find(|own| own.variant == variant)
    }

    /// The scenario with which a tab opens.
    pub(crate) fn first_story(&self, tab: usize) -> Option<&Scenario> {
        self.scenario(&self.lesson.variants.get(tab)?.name)
    }
}

impl Stop {
    /// Converts this stop and the beats before it into the form that the state uses. Each beat
    /// lasts until the next one, or until this stop.
    pub fn leg(&self) -> Leg {
        let beats = self.beats.iter().enumerate().map(|(index, beat)| StageBeat {
            events: beat.event..self.beats.get(index + 1).map_or(self.event, |next| next.event),
            caption: Caption {
                tone: Tone::Calm,
                title: beat.title.clone(),
                text: beat.text.clone(),
            },
            millis: beat.millis,
            subjects: beat.nodes.iter().copied().map(ProcId).collect(),
        });
        let subjects = self.subjects.iter().copied().map(EventId).collect();
        Leg { stop: self.event, beats: beats.collect(), subjects }
    }

    pub fn act(&self) -> Option<Act> {
        Act::parse(&self.press)
    }

    /// The fault that this stop's press makes, if that is a pause just before a write.
    pub fn pause_before_write(&self) -> Option<RowFault> {
        self.before_write.map(|write| RowFault::PauseBeforeCall(MsgId(write)))
    }

    /// Its time, given the state of its run. The playhead at time 0 stands before all events.
    pub fn at(&self, state: &State) -> Micros {
        state.show().time(self.event).max(Micros(1))
    }
}

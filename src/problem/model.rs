//! A problem as the page gets it. It has no solutions.

use lockscope_adversary::Brief;
use lockscope_core::run::Scenario;
use lockscope_editor::Word;
use serde::{Deserialize, Serialize};

use crate::requirement::Requirement;
use crate::words::Offer;

/// A task for the learner.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Problem {
    /// The file's name without its number: `take-turns`.
    pub id: String,
    /// The number in the file's name.
    pub number: Option<u32>,
    /// The title.
    pub title: String,
    /// One paragraph.
    pub story: String,
    /// What a program must achieve. The last entry is the time limit.
    pub goal: Vec<String>,
    /// What the servers, the data and the inputs are.
    pub world: Vec<String>,
    /// What the adversary may do.
    pub faults: Vec<String>,
    /// The learner writes one program for each.
    pub roles: Vec<Role>,
    /// The hints, the gentlest first.
    pub hints: Vec<String>,
    /// The lines of the author's shortest solution.
    pub par: usize,
    /// The id of the lesson that explains the idea.
    pub lesson: Option<String>,
    /// A program must pass on each. There is at least one.
    pub data_sets: Vec<DataSet>,
    pub(crate) idea: Option<String>,
    pub(crate) work_first: Option<String>,
    pub(crate) offers: Vec<Offer>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) beyond: Option<Beyond>,
    #[serde(default)]
    pub(crate) remarks: Remarks,
    /// The brief without its targets.
    pub(crate) limits: Brief,
}

/// Clients that run the same program.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Role {
    /// A noun in lower case: `teller`.
    pub name: String,
    /// The node ids: `teller-a`.
    pub clients: Vec<String>,
    /// The program with which the learner begins.
    pub starter: String,
    /// Whether the program may run for ever.
    pub endless: bool,
}

/// The numbers and start times of some runs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct DataSet {
    /// What is special about it.
    pub about: String,
    /// Its clients have no programs.
    pub(crate) scenario: Scenario,
    /// What happens in each of its runs, such as a slow request.
    pub(crate) edits: Vec<String>,
    /// Each choice of the servers that are down from the start, by their ids.
    #[serde(default)]
    pub(crate) outages: Vec<Vec<String>>,
    pub(crate) requirements: Vec<Requirement>,
}

/// The control flow that has a button before the learner asks for all words.
const LOOP_WORDS: [&str; 3] = ["if", "loop", "break"];

/// A fault that the adversary leaves out, and that a pass then shows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Beyond {
    pub says: String,
    /// They join those of the first data set.
    pub edits: Vec<String>,
}

/// What a pass says about a habit that the task allows, and a real system does not forgive.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Remarks {
    pub same_value: Option<String>,
    pub fixed_wait: Option<String>,
    pub unchecked_release: Option<String>,
    pub unchecked_renewal: Option<String>,
}

/// What one target of the adversary stands for.
pub(crate) struct Setup<'p> {
    pub data_set: usize,
    /// The ids of the servers that are down.
    pub down: &'p [String],
}

impl Problem {
    /// In the order of the adversary's targets: each data set, and then their further outages.
    pub(crate) fn setups(&self) -> Vec<Setup<'_>> {
        let (mut first, mut further) = (Vec::new(), Vec::new());
        for (data_set, set) in self.data_sets.iter().enumerate() {
            let mut choices = set.outages.iter().map(|down| Setup { data_set, down });
            first.push(choices.next().unwrap_or(Setup { data_set, down: &[] }));
            further.extend(choices);
        }
        first.extend(further);
        first
    }

    /// The starter of each role.
    pub fn starters(&self) -> Vec<String> {
        self.roles.iter().map(|role| role.starter.clone()).collect()
    }

    /// The words for the editor: the problem's own, its given steps, and then control flow.
    pub fn words(&self) -> Vec<Word> {
        let flow = lockscope_editor::Group::Flow
            .words()
            .map(|word| Word { is_folded: !LOOP_WORDS.contains(&&*word.key), ..word });
        self.offers.iter().map(Offer::word).chain(flow).collect()
    }

    /// The name of the system, whose code the page must load.
    pub fn system(&self) -> &str {
        &self.data_sets[0].scenario.system
    }

    /// The role of the client with this node id.
    pub fn role_of(&self, client: &str) -> Option<usize> {
        self.roles.iter().position(|role| role.clients.iter().any(|id| id == client))
    }
}

//! Edits: one-line changes to a run, such as faults. Lessons, links, the page and the terminal share
//! one syntax. The fault table lists the kinds of edit.

mod parser;
mod printer;

pub use parser::{EditError, MOST_STEP, parse_edit};

use super::fault_spec::{EditForm, FaultSpec};
use crate::sim::{Micros, Ratio};

/// How many edits a run may have.
pub const MOST_EDITS: usize = 200;

/// One line of change to a scenario. It names nodes by id, so it applies to any run with those nodes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Edit {
    /// The edit's row in the fault table. The row's form decides what the other fields hold.
    pub fault: &'static FaultSpec,
    /// What the edit affects.
    pub target: EditTarget,
    /// The value after the target.
    pub argument: EditArgument,
    /// What triggers the edit.
    pub when: When,
    /// The duration of the fault, or a message's delay.
    pub lasts: Option<Micros>,
}

/// What an edit affects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditTarget {
    /// A node.
    Node(String),
    /// One task of a node.
    Task(String, String),
    /// Network links.
    Links(Ways),
    /// One message: its sender, its receiver and its number between them.
    Message(String, String, u32),
    /// A setting, by its key.
    Setting(String),
}

impl EditTarget {
    /// The id of the node, or of a message's sender. Empty for links and settings.
    pub fn node(&self) -> &str {
        match self {
            Self::Node(node) | Self::Task(node, _) | Self::Message(node, ..) => node,
            Self::Links(_) | Self::Setting(_) => "",
        }
    }

    /// The name of the task, by default `main`.
    pub fn task(&self) -> &str {
        if let Self::Task(_, task) = self { task } else { "main" }
    }
}

/// The value after an edit's target.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditArgument {
    /// The form takes no value.
    None,
    /// A clock step in microseconds. It is signed, so it does not count as a duration.
    Step(i64),
    /// A clock rate.
    Rate(Ratio),
    /// A token that is sent by hand.
    Token(i64),
    /// The server that replaces the target.
    Successor(String),
    /// The client whose session ends.
    Client(String),
    /// The name of a lock.
    Lock(String),
    /// The value of a setting.
    Value(String),
}

/// What triggers an edit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum When {
    /// At a moment.
    At(Micros),
    /// Before the n-th execution of an instruction by the stopped task, or else by the client's
    /// main task.
    Before(String, u32),
    /// At the start of the run, or when the named message is sent.
    Untimed,
}

/// The role of a time value in an edit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum EditNumber {
    /// The time at which the edit applies.
    Moment,
    /// The duration of a fault, or a message's delay.
    Length,
    /// The new value of a setting.
    Value,
}

impl Edit {
    /// The time of the edit, if it names one.
    pub fn at(&self) -> Option<Micros> {
        if let When::At(at) = self.when { Some(at) } else { None }
    }

    /// Whether the edit stops a process or a task.
    pub fn is_stop(&self) -> bool {
        matches!(self.fault.form, EditForm::Stop(_))
    }

    /// The key, value and time of a `set` edit.
    pub fn setting(&self) -> Option<(&str, &str, Option<Micros>)> {
        match (&self.target, &self.argument) {
            (EditTarget::Setting(key), EditArgument::Value(value)) => Some((key, value, self.at())),
            _ => None,
        }
    }

    /// The edit's time values, in written order. An edit triggered by an instruction or a message
    /// has no start time.
    pub fn spans(&self) -> Vec<(EditNumber, Micros)> {
        let value = self.setting().and_then(|(_, value, _)| Micros::parse(value));
        let all = [
            (EditNumber::Moment, self.at()),
            (EditNumber::Length, self.lasts),
            (EditNumber::Value, value),
        ];
        all.iter().filter_map(|&(which, time)| Some((which, time?))).collect()
    }

    /// Returns the edit with one time value replaced. Setting the start time of a `before` pause
    /// replaces its trigger. An edit without such a value stays unchanged.
    #[must_use]
    pub fn with(&self, which: EditNumber, time: Micros) -> Edit {
        let mut edit = self.clone();
        match (which, &mut edit.argument) {
            (EditNumber::Moment, _) if !matches!(self.when, When::Untimed) => {
                edit.when = When::At(time)
            }
            (EditNumber::Length, _) if self.lasts.is_some() => edit.lasts = Some(time),
            (EditNumber::Value, EditArgument::Value(value)) => *value = time.to_string(),
            _ => {}
        }
        edit
    }
}

/// A set of directed network links.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ways {
    /// Both directions between two nodes.
    Between(String, String),
    /// One direction.
    OneWay(String, String),
    /// Both directions between every node of one group and every node of the other.
    Groups(Vec<String>, Vec<String>),
}

impl Ways {
    /// Every direction, as pairs of node ids.
    pub fn pairs(&self) -> Vec<(&str, &str)> {
        match self {
            Ways::OneWay(a, b) => vec![(a, b)],
            Ways::Between(a, b) => vec![(a, b), (b, a)],
            Ways::Groups(left, right) => left
                .iter()
                .flat_map(|a| right.iter().flat_map(move |b| [(a.as_str(), b.as_str()), (b, a)]))
                .collect(),
        }
    }
}

//! The columns of the fault table: what a row says about one kind of edit.
//!
//! Texts for the learner are templates. They may use these placeholders:
//!
//! | placeholder | value |
//! |---|---|
//! | `{node}`, `{peer}` | the label of the node, and of the other end of a link or message |
//! | `{target}` | like `{node}`, but with the task if the edit names one; or a setting's key |
//! | `{span}` | the duration, or the size of a clock step |
//! | `{way}`, `{sign}` | the direction of a clock step: `forward` or `back`, `+` or `−` |
//! | `{task}`, `{number}`, `{rate}`, `{value}` | that part of the edit |

use std::fmt;

use crate::judge::EventMark;
use crate::sim::{CrashKind, Fault, Halt, MessageFault, Micros, ProcId, Ratio};
use crate::systems::Locks;

/// One kind of edit: a row of the fault table.
pub struct FaultSpec {
    /// The keyword. Lessons and links contain it, so it never changes.
    pub word: &'static str,
    /// The syntax around the keyword, and the simulator's fault that the edit becomes.
    pub form: EditForm,
    /// Whether the edit counts as a fault in assertions. A repair or a setting does not.
    pub is_fault: bool,
    /// The word with which a lesson's `faults` key offers the edit, and the fault menu's phrase for
    /// that word. Several rows may share both.
    pub offered_as: Option<(&'static str, &'static str)>,
    /// The edit's buttons in the fault menu.
    pub buttons: &'static [MenuButton],
    /// A template that says what the edit does. The narrator adds its time and duration.
    pub says: &'static str,
    /// A template that names the edit in the labels of its times: "Length of *the cut*".
    pub noun: &'static str,
    /// The texts of the generic event, if the fault emits that instead of an event of its own.
    pub event: Option<FaultEvent>,
    /// The reference for `lockscope schema`.
    pub docs: &'static [SyntaxDoc],
}

/// One way to write an edit: the syntax, an example and the meaning.
pub type SyntaxDoc = (&'static str, &'static str, &'static str);

/// Directed links, each from a sender to a receiver.
type Directions = Vec<(ProcId, ProcId)>;

/// The syntax of an edit. Most forms hold the function that makes a fault from the parsed values.
#[derive(Clone, Copy)]
pub enum EditForm {
    /// `at TIME WORD NODE`
    Node(fn(ProcId) -> Fault<Locks>),

    /// `at TIME WORD NODE +DURATION`, or with `-`. The step is in microseconds.
    NodeStep(fn(ProcId, i64) -> Fault<Locks>),
    /// `at TIME WORD NODE RATIO`
    NodeRate(fn(ProcId, Ratio) -> Fault<Locks>),
    /// `at TIME WORD LINKS`
    Links(fn(Directions) -> Fault<Locks>),
    /// `at TIME WORD LINKS [for DURATION]`
    LinksFor(fn(Directions, Option<Micros>) -> Fault<Locks>),
    /// `WORD NODE>NODE#N`
    Message(MessageFault),
    /// `WORD NODE>NODE#N by DURATION`
    MessageBy(fn(Micros) -> MessageFault),
    /// `WORD NODE>NODE#N [by DURATION]`
    MessageMaybeBy(fn(Option<Micros>) -> MessageFault),
    /// `at TIME WORD NODE for DURATION`. An instruction can also trigger the stop. It gets drag handles.
    Stop(Halt),
    /// Like `Node`, but an instruction can also trigger the crash.
    Crash(CrashKind),
    /// `at TIME WORD SERVER to SERVER`
    FailOver,
    /// `at TIME WORD SERVER LOCK`
    Evict,
    /// `at TIME WORD SERVER CLIENT`
    Terminate,
    /// `[at TIME] WORD SETTING VALUE`
    Setting,
    /// `[at TIME] WORD RESOURCE TOKEN`
    Token,
}

impl EditForm {
    /// Whether the edit names one message. The message triggers it, so it has no time.
    pub fn names_message(self) -> bool {
        matches!(self, Self::Message(_) | Self::MessageBy(_) | Self::MessageMaybeBy(_))
    }

    /// The word before the duration, if the form takes one.
    pub fn duration_word(self) -> Option<&'static str> {
        match self {
            Self::Stop(_) | Self::LinksFor(_) => Some("for"),
            Self::MessageBy(_) | Self::MessageMaybeBy(_) => Some("by"),
            _ => None,
        }
    }

    /// Whether the edit is incomplete without a duration.
    pub fn needs_duration(self) -> bool {
        matches!(self, Self::Stop(_) | Self::MessageBy(_))
    }
}

/// A button of the fault menu.
#[derive(PartialEq, Eq, Debug)]
pub struct MenuButton {
    /// Where the button appears.
    pub slot: MenuSlot,
    /// The text on the button.
    pub label: &'static str,
}

/// A position in the fault menu. It decides which of the menu's fields go into the edit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MenuSlot {
    /// Among the stops of a process.
    Stop,
    /// Beside the choice of an instruction.
    Instruction,
    /// Beside the choice of a task.
    Task,
    /// Among the crashes, while the process is alive.
    Crash,
    /// In place of the crashes, while the process is down.
    Down,
    /// Among the other faults of a process.
    Process,
    /// Among the clock steps, with a positive step.
    ClockForward,
    /// Among the clock steps, with a negative step.
    ClockBack,
    /// Beside the choice of a clock rate.
    ClockRate,
    /// Below the choice of a peer or of two sides, while the links work.
    Link,
    /// Like `Link`, but only for the direction to the peer.
    OneWay,
    /// In place of `Link` and `OneWay`, while the links are cut.
    CutLink,
    /// Below the choice of a peer, for the next message to it.
    Message,
}

/// The texts of a fault's generic event. The event's kind is the fault's keyword.
pub struct FaultEvent {
    /// A template for the sentence in the log, in explanations and in exports.
    pub sentence: &'static str,
    /// The mark on the node's lane in the diagram.
    pub mark: EventMark,
}

/// The keyword identifies a row.
impl PartialEq for FaultSpec {
    fn eq(&self, other: &FaultSpec) -> bool {
        self.word == other.word
    }
}

impl Eq for FaultSpec {}

impl fmt::Debug for FaultSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word)
    }
}

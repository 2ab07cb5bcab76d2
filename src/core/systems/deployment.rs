//! How a system's servers work together. Sentences and pictures depend on this, never on a name.

use super::wording::NumberFormat;

/// Servers that grant a lock only together. Pictures show them side by side under one name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Group {
    /// The group's name: `Redis masters`.
    pub name: &'static str,
    /// The common prefix of the servers' labels. The rest of a label identifies the server.
    pub each: &'static str,
}

/// Describes a system's messages for the diagram.
#[derive(Clone, Copy, Default, Debug)]
pub struct Traffic {
    /// The names of heartbeat messages. Pictures omit them for lack of room.
    pub beats: &'static [&'static str],
    /// The three messages of a consensus round: the leader's proposal, the followers'
    /// acknowledgement and the commit. All three carry the change number as their token.
    pub round: Option<[&'static str; 3]>,
    /// The system's name for the change number: `zxid`, `index`.
    pub change: &'static str,
    /// The display format of the change number.
    pub figures: NumberFormat,
    /// The system's name for one leader's tenure: `epoch`, `term`.
    pub term: &'static str,
}

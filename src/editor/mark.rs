//! What a run says about a line of the program.

/// A marked line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineMark {
    /// The line.
    pub line: usize,
    /// Why it is marked.
    pub kind: MarkKind,
    /// A few words: `A`, or `A is paused for 11 s`.
    pub label: String,
}

/// Why a line is marked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkKind {
    /// A client is at this line.
    Client,
    /// A fault strikes here.
    Fault,
}

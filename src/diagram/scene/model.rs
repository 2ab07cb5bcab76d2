//! The records that several parts of a scene share: messages, bars and spans.

use lockscope_core::judge::{IntervalKind, Token};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};

/// How a message ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum End {
    Arrives(Micros),
    /// Lost at this time. The flag is true if the loss was at the receiver.
    Lost(Micros, bool),
    Open,
}

/// A message to draw.
#[derive(Clone, Debug)]
pub(crate) struct Flight {
    pub id: MsgId,
    pub from: ProcId,
    pub to: ProcId,
    pub event: EventId,
    pub sent: Micros,
    pub end: End,
    /// The start, end and event of a hold at a network cut.
    pub held: Option<(Micros, Micros, EventId)>,
    pub words: String,
    pub plate: Option<Token>,
    /// A routine reply, drawn lightly.
    pub soft: bool,
    /// The message is part of a fan-out.
    pub many: bool,
    /// Another message of the fan-out already has the "lost" or "held" label.
    pub hushed: bool,
    /// The label is dropped if it does not fit.
    pub spare: bool,
}

/// One message of a mark that shows several.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leg {
    pub from: ProcId,
    pub to: ProcId,
    pub sent: Micros,
    pub arrived: Micros,
}

/// A bar beside a lifeline.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bar {
    pub kind: IntervalKind,
    pub client: ProcId,
    pub event: EventId,
    pub from: Micros,
    pub to: Micros,
    /// The column index, counted leftwards from the lifeline.
    pub column: i32,
    /// The belief continues after its truth has ended.
    pub stale: bool,
    /// The event for the end cap, if the bar ended without a release.
    pub cap: Option<EventId>,
}

/// A span on a lane.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stretch {
    pub node: ProcId,
    pub event: EventId,
    pub from: Micros,
    pub to: Micros,
    /// The event that ended the span, if any.
    pub ended: Option<EventId>,
}

/// A network cut.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CutSpan {
    pub from: ProcId,
    pub to: ProcId,
    pub both: bool,
    pub event: EventId,
    pub at: Micros,
    pub until: Micros,
    pub healed: Option<EventId>,
}

//! The functions that shared code calls only while the workbench is in use.
//!
//! A direct call would put them into the story's download. A call through these pointers lets the
//! build move them into the workbench's chunk.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_core::run::perspective::{Observation, Perspective};
use lockscope_core::sim::{EventId, Local, ProcId};
use lockscope_diagram::Picture;
use lockscope_narrate::{self as narrate, Explained, NodeReport};

use crate::current_run::shown_run::ShownRun;
use crate::stage::Playhead;

/// The full picture, the log's sentences, the verdict's explanation, and a node's perspective.
#[derive(Debug)]
pub struct WorkbenchLogic {
    pub(crate) picture: fn(&Run, i32) -> Picture,
    pub(crate) sentence: fn(&Run, EventId) -> String,
    pub(crate) summary: fn(&ShownRun, Playhead) -> Rc<str>,
    pub(crate) explained: fn(&ShownRun, Playhead) -> Option<Rc<Explained>>,
    pub(crate) perspective: fn(&Run, ProcId) -> Perspective,
    pub(crate) seen_sentence: fn(&Run, ProcId, &Observation) -> String,
    pub(crate) worth_telling: fn(&Run, &Observation) -> bool,
    pub(crate) own_time: fn(&Run, &Perspective, Option<EventId>) -> Option<Local>,
    pub(crate) own_report: fn(&Run, &Perspective, Option<EventId>) -> NodeReport,
}

pub(super) const WORKBENCH_LOGIC: WorkbenchLogic = WorkbenchLogic {
    picture: lockscope_diagram::layout,
    sentence: narrate::sentence_then,
    summary: ShownRun::summary,
    explained: ShownRun::explained,
    perspective: Perspective::of,
    seen_sentence: narrate::seen_sentence,
    worth_telling: narrate::worth_telling,
    own_time: narrate::own_time,
    own_report: narrate::own_report,
};

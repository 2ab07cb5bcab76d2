//! The workbench and its tools: the selection, comparisons, the adversary and sweeps.

pub(crate) mod action;
pub mod adversary;
mod comparison;
pub mod logic;
mod selection;
pub(crate) mod strings;
pub mod sweep;
mod tabs;

use std::rc::Rc;

use lockscope_core::run::perspective::Perspective;
use lockscope_core::run::{Divergence, Run, RunKey};
use lockscope_core::sim::ProcId;
use lockscope_narrate::Why;
use logic::WorkbenchLogic;

/// What the workbench shows, and what the learner has selected.
#[derive(Clone, Default, Debug)]
pub struct Workbench {
    is_open: bool,
    logic: Option<&'static WorkbenchLogic>,
    tab: Tab,
    focus: (u32, Option<Panel>),
    report: Option<(u64, String)>,
    every_message: bool,
    program: ProcId,
    selection: Selection,
    comparison: Option<Rc<Comparison>>,
}

impl Workbench {
    /// A workbench whose code has not loaded yet.
    pub(crate) fn new(is_open: bool, every_message: bool) -> Workbench {
        Workbench { is_open, every_message, ..Workbench::default() }
    }

    /// Whether the workbench is open.
    pub fn is_open(&self) -> bool {
        self.is_open
    }

    /// `None` until the workbench's code has loaded.
    pub fn logic(&self) -> Option<&'static WorkbenchLogic> {
        self.logic
    }

    /// The tab in front.
    pub fn tab(&self) -> Tab {
        self.tab
    }

    /// The panel that last asked for the focus. The counter distinguishes equal requests.
    pub fn focus(&self) -> (u32, Option<Panel>) {
        self.focus
    }

    /// The id of the run that the last change led to, and a description of that change.
    pub fn report(&self) -> Option<&(u64, String)> {
        self.report.as_ref()
    }

    /// Whether the sequence diagram is the dense one while the workbench is open.
    pub fn every_message(&self) -> bool {
        self.every_message
    }

    /// The node whose program is shown.
    pub fn program(&self) -> ProcId {
        self.program
    }

    /// The selected event, the open query and the perspective.
    pub fn selection(&self) -> &Selection {
        &self.selection
    }

    /// The open comparison of two runs.
    pub fn comparison(&self) -> Option<&Rc<Comparison>> {
        self.comparison.as_ref()
    }

    /// Notes that the workbench's code is there. A caller makes that code a part of its download.
    pub(crate) fn load_logic(&mut self) {
        self.logic = Some(&logic::WORKBENCH_LOGIC);
    }

    pub(crate) fn close(&mut self) {
        self.is_open = false;
    }

    /// Closes the workbench, and drops the selection and the perspective.
    pub(crate) fn put_away(&mut self) {
        self.close();
        self.selection = Selection::default();
    }

    pub(crate) fn select_node(&mut self, node: ProcId) {
        self.program = node;
    }

    pub(crate) fn select_event(&mut self, event: Option<u32>) {
        self.selection.chosen = event;
    }

    pub(crate) fn end_perspective(&mut self) {
        self.selection.perspective = None;
    }
}

/// A tab of the workbench.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Tab {
    /// Faults, fixes and searches.
    #[default]
    Change,
    /// What each node knows, the program and the log.
    Inspect,
}

/// A place that a key can focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// The event log.
    Log,
    /// The picture.
    Diagram,
    /// The program of the selected node.
    Program,
    /// What each node knows.
    Knows,
    /// The first duration in the list of faults.
    Length,
}

/// The learner's selection and perspective.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Selection {
    /// The event that is selected.
    pub chosen: Option<u32>,
    /// The query whose answer is on screen.
    pub asked: Option<Explanation>,

    /// One node's observations, while the page shows that node's perspective.
    pub perspective: Option<Rc<Perspective>>,
}

/// An open “why?” query.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Explanation {
    /// The causes of an event.
    Event(Rc<Why>),
    /// A node's obstacles and the beliefs it relies on.
    Node(ProcId),
}

/// A comparison of two runs.
#[derive(Debug)]
pub struct Comparison {
    /// The comparison's title.
    pub title: String,
    /// The two runs. The current run comes first, or for a defence, the run with the defence on.
    pub sides: [ComparedRun; 2],
    /// The names of the two runs in sentences.
    pub called: [&'static str; 2],
    /// The divergence. `None` if the runs are equal or one cannot be simulated.
    pub divergence: Option<Divergence>,
}

/// One of the two runs.
#[derive(Debug)]
pub struct ComparedRun {
    /// The display name.
    pub name: String,
    /// The inputs that determine the run.
    pub run_key: RunKey,
    /// The run, or the reason why it cannot be simulated.
    pub run: Result<Run, String>,
}

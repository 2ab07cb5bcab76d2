//! The actions of the workbench and its tools.
#![allow(missing_docs, reason = "the names say it")]

use lockscope_core::sim::ProcId;

use super::{Panel, Tab};

/// Opens the workbench, or a part of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorkbenchAction {
    /// Opens or closes the workbench.
    Open(bool),
    /// The download of the workbench's code has ended. The page then repeats the actions that waited.
    LoadEnded,
    /// Asks for the verdict's explanation, whose code loads with the workbench.
    Explain,
    /// Switches between the dense diagram and the story's.
    EveryMessage(bool),
    /// Opens the workbench at a tab.
    Tab(Tab),
    /// Opens the workbench at a panel, and focuses the panel.
    Panel(Panel),
}

/// Changes the selection or the perspective.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SelectAction {
    /// Shows the program of a node.
    Program(ProcId),
    /// Selects a node and announces it.
    Node(ProcId),
    /// Selects an event.
    Event(u32),
    /// Selects the latest event of a line of a program: node, task, line.
    Line(ProcId, usize, usize),
    /// Clears the selection and the query.
    Clear,
    /// Asks why this event happened, by default the selected one. Asking again closes the answer.
    Why(Option<u32>),
    /// Asks what a node waits for and relies on.
    WhyNode(ProcId),

    /// Switches to a node's perspective, or to the global view with `None`.
    Perspective(Option<ProcId>),
}

/// Compares the run on screen with another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchAction {
    /// Compares the current run with another. `None` closes the comparison.
    Compare(Option<Against>),
    /// Puts one of the two compared runs on screen.
    Side(usize),
}

/// The run to compare the current run with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Against {
    /// A branch, by its id.
    Branch(u64),
    /// The same run with one defence switched the other way.
    Defence(usize),
}

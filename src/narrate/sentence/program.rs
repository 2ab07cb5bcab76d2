//! Sentences for a program that starts, works, sleeps, ends or reaches a limit of the run.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{
    ArithmeticError, Limit, MOST_AT_ONCE, MOST_EVENTS, Overflow, ProcId, Stored, What,
};

use crate::format::{quoted, span, thousands};
use crate::narrator::Narrator;

/// A clause that names the limit, if the run has ended because it stores or scans too much.
pub fn overflowed(run: &Run) -> Option<String> {
    let Overflow::Stored(stored, most) = run.overflow()? else {
        return Some("the programs scanned more rows or znodes than one run allows".into());
    };
    let what = match stored {
        Stored::Keys => "keys on one server",
        Stored::Rows => "rows in one table",
        Stored::Znodes => "znodes",
    };
    Some(format!("the programs stored more than the limit of {} {what}", thousands(most)))
}

impl Narrator<'_> {
    pub(super) fn program_sentence(
        &self,
        node: ProcId,
        me: &str,
        what: &What<Testimony>,
    ) -> String {
        match what {
            What::Start => format!("{me} starts."),
            What::Work(d) => format!("{me} works for {}.", span(*d)),
            What::Sleep(d) => format!("{me} sleeps for {}.", span(*d)),
            What::Handle(task) if !self.run.compiled.is_handler(node, *task) => {
                format!("{me} starts its task {}.", self.task(node, *task))
            }
            What::Handle(task) => format!("{me} runs its {} handler.", self.task(node, *task)),
            What::End(0) => format!("{me} finishes its program."),
            What::End(task) => format!("{me} finishes its task {}.", self.task(node, *task)),
            What::Limit(limit) => {
                format!("The run stops here because {}.", self.limited(*limit, node))
            }
            _ => String::new(),
        }
    }

    /// A clause that names the limit that the run reached.
    pub fn limited(&self, limit: Limit, node: ProcId) -> String {
        match limit {
            Limit::Steps => {
                format!("{} executed too many lines in a row without waiting", self.name(node))
            }
            Limit::Arithmetic { error, task, pc } => {
                let tasks = &self.run.compiled.plan.procs[usize::from(node.0)].tasks;
                let line = quoted(tasks[usize::from(task)].lines[usize::from(pc)].text.trim());
                let what = match error {
                    ArithmeticError::DivisionByZero => "divided by zero",
                    ArithmeticError::Fraction => {
                        "used a negative exponent, which gives no whole number,"
                    }
                    ArithmeticError::Overflow => "needed a number that does not fit in 64 bits",
                };
                format!("{} {what} in {line}", self.name(node))
            }
            Limit::AtOnce => {
                format!("{} events happened without any time passing", thousands(MOST_AT_ONCE))
            }
            Limit::Budget => overflowed(self.run)
                .unwrap_or_else(|| "the programs executed more lines than one run allows".into()),
            Limit::Events => {
                format!("it reached the limit of {} events", thousands(MOST_EVENTS))
            }
        }
    }

    pub(super) fn task(&self, node: ProcId, task: usize) -> String {
        let tasks = self.run.names().tasks.get(usize::from(node.0));
        quoted(tasks.and_then(|t| t.get(task)).map_or("?", String::as_str))
    }
}

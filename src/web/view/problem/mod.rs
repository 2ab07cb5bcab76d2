//! A problem's page: the learner's program on the left, and the adversary's answer on the right.

mod attempt;
mod navigation;
pub(super) mod page;
mod programs;
mod report;
mod stage;
mod staged_run;
mod task;

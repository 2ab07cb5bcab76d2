//! The sandbox's controls. They take the place of a lesson's words.

mod clients;
mod draft;
pub(super) mod incident;
pub(super) mod panel;
mod saving;
mod texts;

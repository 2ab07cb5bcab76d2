//! Lockscope simulates distributed locks, judges each run, and shows it as text and diagrams.
//!
//! `ARCHITECTURE.md` describes the modules. Start reading at [`run::Run::of`].

// Markup is read token by token (`ui::browser::html`).
#![recursion_limit = "512"]

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
#[cfg(not(target_arch = "wasm32"))]
pub mod conformance;
pub mod diagram;
pub mod documents;
pub mod input;
pub mod json;
pub mod lesson;
pub mod narrate;
#[cfg(not(target_arch = "wasm32"))]
pub mod parallel;
pub mod sandbox;
#[cfg(not(target_arch = "wasm32"))]
pub mod site;
pub mod ui;

// Callers need not know that these rooms are separate packages.
pub use lockscope_core::{judge, run, search, sim, systems};
pub use lockscope_sweep as sweep;

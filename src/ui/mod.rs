//! The web interface: Yew components that render marks, facts and sentences, independent of any
//! protocol.
//!
//! One reducer holds the state of an open lesson. The state and its logic are plain Rust and are
//! tested natively. Components and browser access (animation, storage, the live region) compile
//! only for wasm32.
//!
//! Each folder imports only from those before it: `strings`, `state`, `browser`, `view`.

pub mod state;
pub mod strings;

#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(target_arch = "wasm32")]
mod view;

#[cfg(target_arch = "wasm32")]
pub use view::{WORKBENCH_CHUNK, WorkbenchChunk, start};

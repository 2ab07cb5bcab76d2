//! The sweep's simulation as a WebAssembly module. `worker.js` runs it, once for each core.
//!
//! It is separate from the page, so that a release can compile it for speed.

use lockscope_sweep::{Plan, Results};
use wasm_bindgen::prelude::wasm_bindgen;

/// Measures one point of a plan. [`Results::take_reply`] reads the answer.
#[wasm_bindgen]
pub fn measure(plan: &str, point: usize) -> String {
    let plan = serde_json::from_str::<Plan>(plan).map_err(|error| error.to_string());
    Results::reply(point, &plan.and_then(|plan| plan.measure(point)))
}

fn main() {}

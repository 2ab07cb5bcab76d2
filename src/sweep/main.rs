//! The sweep's simulation as a WebAssembly module. `worker.js` runs it, once for each core.

/// Measures one point of a plan. [`lockscope_sweep::Results::take_reply`] reads the answer.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn measure(plan: &str, point: usize) -> String {
    lockscope_core::systems::Registry::link_all();
    let plan = serde_json::from_str::<lockscope_sweep::Plan>(plan).map_err(|e| e.to_string());
    lockscope_sweep::Results::reply(point, &plan.and_then(|plan| plan.measure(point)))
}

fn main() {}

//! The lesson parser as a WebAssembly module. `worker.js` runs it when a user opens a file.
//!
//! It is separate from the page, so that other visitors never download it.

/// Exports [`lockscope::lesson::read_for_page`].
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn read(name: &str, bytes: &[u8]) -> String {
    lockscope::systems::Registry::link_all();
    lockscope::lesson::read_for_page(name, bytes)
}

fn main() {}

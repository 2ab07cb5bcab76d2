//! The parsers of lessons and homework as a WebAssembly module. `worker.js` runs it when a user opens a file.
//!
//! It is separate from the page, so that other visitors never download it.

use lockscope_core::systems::Registry;
use wasm_bindgen::prelude::wasm_bindgen;

/// Exports [`lockscope_lesson::read_for_page`].
#[wasm_bindgen]
pub fn read(name: &str, bytes: &[u8]) -> String {
    Registry::link_all();
    lockscope_lesson::read_for_page(name, bytes)
}

/// Exports [`lockscope_homework::unpack_for_page`].
#[wasm_bindgen]
pub fn unpack(name: &str, bytes: &[u8]) -> String {
    lockscope_homework::unpack_for_page(name, bytes)
}

fn main() {}

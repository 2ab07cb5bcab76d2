//! Gives loads and stores of eight bytes the alignment of four, so that gzip finds more repetitions.
//!
//! An alignment is only a hint, and a lower one is always valid. Most such accesses have it already.

use std::convert::Infallible;

use wasm_encoder::MemArg;
use wasm_encoder::reencode::{Error, Reencode, utils};

use crate::rewrite::rewritten;

/// Four bytes, as a power of two.
const HIGHEST: u32 = 2;

/// The same module without higher alignments.
pub fn capped(wasm: &[u8]) -> Result<Vec<u8>, String> {
    rewritten(wasm, &mut Capper)
        .map_err(|error| format!("the program's alignments could not be lowered: {error}."))
}

struct Capper;

impl Reencode for Capper {
    type Error = Infallible;

    fn mem_arg(&mut self, old: wasmparser::MemArg) -> Result<MemArg, Error> {
        utils::mem_arg(self, old).map(|old| MemArg { align: old.align.min(HIGHEST), ..old })
    }
}

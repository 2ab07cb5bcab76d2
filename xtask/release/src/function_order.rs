//! Sorts a module's functions so that gzip compresses it better.
//!
//! gzip finds a repetition only within 32 kB, and generic code makes many functions that differ in a
//! few bytes. So each function follows the ones that it resembles most.

use std::collections::VecDeque;
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, FunctionBody, FunctionSectionReader, Parser, Payload,
    TypeRef,
};

/// Two functions resemble each other by the runs of this many bytes that both contain.
const RUN_BYTES: usize = 6;
/// A run that more functions contain says little, and counting it takes long.
const MOST_SHARERS: usize = 400;
/// The next function is compared with this much of the latest code.
const RECENT_BYTES: usize = 30_000;

/// The same module with its functions sorted, and without custom sections.
pub fn sorted(wasm: &[u8]) -> Result<Vec<u8>, String> {
    let failed = |error: Error| format!("the program's functions could not be sorted: {error}.");
    let (mut sorter, mut module) = (Sorter::of(wasm).map_err(failed)?, Module::new());
    sorter.parse_core_module(&mut module, Parser::new(0), wasm).map_err(failed)?;
    Ok(module.finish())
}

/// Writes a module again. Positions count only the functions that have a body.
struct Sorter {
    /// Imported functions have the first indices, and keep them.
    imported: usize,
    /// The old position of each function, in the new order.
    order: Vec<usize>,
    /// The new position of each function, in the old order.
    places: Vec<usize>,
}

impl Sorter {
    fn of(wasm: &[u8]) -> Result<Sorter, Error> {
        let (mut imported, mut bodies) = (0, Vec::new());
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::CodeSectionEntry(body) => bodies.push(body),
                _ => {}
            }
        }
        let code: Vec<&[u8]> = bodies.iter().map(FunctionBody::as_bytes).collect();
        let order = by_resemblance(&code);
        let mut places = vec![0; order.len()];
        order.iter().enumerate().for_each(|(place, old)| places[*old] = place);
        Ok(Sorter { imported, order, places })
    }
}

impl Reencode for Sorter {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        let old = (index as usize).checked_sub(self.imported);
        Ok(old.map_or(index, |old| (self.imported + self.places[old]) as u32))
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in &self.order {
            functions.function(types[*old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        let order = self.order.clone();
        order.into_iter().try_for_each(|old| self.parse_function_body(code, bodies[old].clone()))
    }

    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: CustomSectionReader<'_>,
    ) -> Result<(), Error> {
        Ok(())
    }
}

/// For each run of bytes that a few functions share, those functions.
fn sharers(code: &[&[u8]]) -> Vec<Vec<usize>> {
    let mut runs: Vec<(u64, usize)> = Vec::new();
    for (function, bytes) in code.iter().enumerate() {
        let mut run = 0_u64;
        for byte in *bytes {
            run = (run << 8 | u64::from(*byte)) & (u64::MAX >> (64 - 8 * RUN_BYTES));
            runs.push((run, function));
        }
    }
    runs.sort_unstable();
    runs.dedup();
    let shared =
        runs.chunk_by(|a, b| a.0 == b.0).filter(|same| (2..=MOST_SHARERS).contains(&same.len()));
    shared.map(|same| same.iter().map(|(_, function)| *function).collect()).collect()
}

/// All positions. The next one is always that of the function which is most like the latest code.
fn by_resemblance(code: &[&[u8]]) -> Vec<usize> {
    let sharers = sharers(code);
    let mut runs_of = vec![Vec::new(); code.len()];
    for (run, functions) in sharers.iter().enumerate() {
        functions.iter().for_each(|function| runs_of[*function].push(run));
    }
    let mut recent_uses = vec![0_i32; sharers.len()];
    let mut count = |function: usize, change: i32, scores: &mut [f32]| {
        for &run in &runs_of[function] {
            let was_recent = recent_uses[run] > 0;
            recent_uses[run] += change;
            if was_recent != (recent_uses[run] > 0) {
                // A rare run gains most, because few other functions can stand in for its neighbour.
                let weight = change as f32 / (sharers[run].len() as f32).sqrt();
                for &other in &sharers[run] {
                    scores[other] += weight / (code[other].len() + 20) as f32;
                }
            }
        }
    };
    let (mut order, mut scores) = (Vec::new(), vec![0.0; code.len()]);
    let (mut recent, mut recent_bytes) = (VecDeque::new(), 0);
    while order.len() < code.len() {
        let next = highest(&scores);
        order.push(next);
        scores[next] = f32::NEG_INFINITY;
        count(next, 1, &mut scores);
        recent.push_back(next);
        recent_bytes += code[next].len();
        while recent_bytes > RECENT_BYTES
            && let Some(old) = recent.pop_front()
        {
            recent_bytes -= code[old].len();
            count(old, -1, &mut scores);
        }
    }
    order
}

/// The first of the highest scores.
fn highest(scores: &[f32]) -> usize {
    let (mut best, mut index) = (0, 1);
    while index < scores.len() {
        if scores[index] > scores[best] {
            best = index;
        }
        index += 1;
    }
    best
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_function_comes_once_and_beside_its_like() {
        let code: [&[u8]; 4] = [
            b"the first kind, one",
            b"another sort, 1",
            b"the first kind, two",
            b"another sort, 2",
        ];
        assert_eq!(super::by_resemblance(&code), [0, 2, 1, 3]);
    }
}

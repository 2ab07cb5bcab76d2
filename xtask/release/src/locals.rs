//! Renumbers the local variables of functions, so that gzip finds more repetitions.
//!
//! The same code has other bytes in each function, because its locals have other numbers there.
//! Only parameters keep their numbers. All other locals start at zero, so any numbering does the same.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, Function, ValType};
use wasmparser::{FunctionBody, Operator, Parser, Payload};

use crate::rewrite::rewritten;

/// The number of the local that points to a function's stack frame. Few functions have more
/// parameters. A higher number gains little, and leaves more locals unused.
const FRAME_POINTER: usize = 10;
/// The surroundings of a use of a local: this many instructions before it, and after it.
const SURROUNDINGS: [(usize, usize); 5] = [(1, 1), (0, 2), (2, 0), (0, 5), (5, 0)];
/// How many earlier uses with the same surroundings vote for their number.
const VOTERS: usize = 4;
/// The votes that these uses share. Each count of voters divides it.
const VOTES: u32 = 12;

/// The same module, with locals that count from a fixed number whatever the parameters are.
pub fn from_fixed_number(wasm: &[u8]) -> Result<Vec<u8>, String> {
    renumbered(wasm, around_frame_pointer)
}

/// The same module, with the numbers that similar code in the preceding functions has.
pub fn like_preceding_code(wasm: &[u8]) -> Result<Vec<u8>, String> {
    let mut history = History::default();
    renumbered(wasm, |body| history.numbers(body))
}

/// A function's code.
struct Body<'a> {
    parameters: usize,
    /// The types of the locals that follow the parameters.
    types: Vec<ValType>,
    operators: Vec<Operator<'a>>,
    /// The bytes of each operator, without the number of a local.
    shapes: Vec<&'a [u8]>,
    /// The position of each operator that names a local, and that local.
    uses: Vec<(usize, usize)>,
}

impl Body<'_> {
    /// The type of a local that is no parameter.
    fn type_of(&self, local: usize) -> Option<ValType> {
        self.types.get(local.checked_sub(self.parameters)?).copied()
    }

    fn locals(&self) -> std::ops::Range<usize> {
        self.parameters..self.parameters + self.types.len()
    }
}

/// The new number of each local that is no parameter. No two are the same.
type Numbers = BTreeMap<usize, usize>;

/// Numbers by frequency: from the frame pointer down to the parameters, and then up from it.
fn around_frame_pointer(body: &Body<'_>) -> Numbers {
    let frame_pointer = body.operators.windows(4).find_map(|window| match window {
        [Operator::GlobalGet { .. }, _, _, Operator::LocalTee { local_index }] => {
            Some(*local_index as usize).filter(|local| body.locals().contains(local))
        }
        _ => None,
    });
    let mut uses = vec![0; body.locals().end];
    body.uses.iter().for_each(|(_, local)| uses[*local] += 1);
    let mut others = Vec::from_iter(body.locals().filter(|local| Some(*local) != frame_pointer));
    // Locals of one type stay together, because a function declares them in groups.
    others.sort_by_key(|&local| {
        let kind = body.type_of(local);
        (kind == Some(ValType::I32), kind, Reverse(uses[local]))
    });
    let middle = FRAME_POINTER.max(body.parameters);
    let numbers = (body.parameters..middle).rev().chain(middle + 1..);
    others.into_iter().zip(numbers).chain(frame_pointer.map(|local| (local, middle))).collect()
}

/// The numbers that locals have had so far, by the hash of their surroundings.
#[derive(Default)]
struct History(HashMap<u64, Vec<usize>>);

impl History {
    /// Lets locals of one type swap their numbers. The most votes choose first.
    fn numbers(&mut self, body: &Body<'_>) -> Numbers {
        let uses = Vec::from_iter(body.uses.iter().map(|&(at, local)| (local, hashes(body, at))));
        let mut votes = BTreeMap::<(usize, usize), u32>::new();
        for &(local, hashes) in &uses {
            // Without better advice, a local keeps its number.
            *votes.entry((local, local)).or_default() += 1;
            for earlier in hashes.iter().filter_map(|hash| self.0.get(hash)) {
                let voters = &earlier[earlier.len().saturating_sub(VOTERS)..];
                for &number in voters {
                    *votes.entry((local, number)).or_default() += VOTES / voters.len() as u32;
                }
            }
        }
        let mut wishes = Vec::from_iter(votes.keys().copied());
        wishes.sort_by_key(|wish| Reverse(votes[wish]));
        // A local whose wishes all fail takes any free number. Unused locals come last.
        let locals = uses.iter().map(|(local, _)| *local).chain(body.locals());
        let (mut numbers, mut taken) = (Numbers::new(), vec![false; body.locals().end]);
        let mut grant = |(local, number): (usize, usize)| {
            let fits = body.type_of(local).is_some() && body.type_of(local) == body.type_of(number);
            if fits && !taken[number] && !numbers.contains_key(&local) {
                taken[number] = true;
                numbers.insert(local, number);
            }
        };
        wishes.into_iter().for_each(&mut grant);
        locals.for_each(|local| body.locals().for_each(|number| grant((local, number))));
        for (local, hashes) in uses {
            let number = numbers.get(&local).copied().unwrap_or(local);
            hashes.into_iter().for_each(|hash| self.0.entry(hash).or_default().push(number));
        }
        numbers
    }
}

/// An FNV-1a hash for each of the surroundings of an operator. A collision costs only bytes.
fn hashes(body: &Body<'_>, at: usize) -> [u64; SURROUNDINGS.len()] {
    SURROUNDINGS.map(|(before, after)| {
        let shapes = &body.shapes[at.saturating_sub(before)..body.shapes.len().min(at + after + 1)];
        let step = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
        shapes.iter().fold(before as u64, |hash, shape| shape.iter().fold(hash, step))
    })
}

fn renumbered(wasm: &[u8], numbers: impl FnMut(&Body<'_>) -> Numbers) -> Result<Vec<u8>, String> {
    parameter_counts(wasm)
        .and_then(|counts| rewritten(wasm, &mut Renumberer { counts: counts.into_iter(), numbers }))
        .map_err(|error| format!("the program's locals could not be renumbered: {error}."))
}

/// How many parameters each function with a body has.
fn parameter_counts(wasm: &[u8]) -> Result<Vec<usize>, Error> {
    let (mut types, mut counts) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::TypeSection(section) => {
                types = section.into_iter_err_on_gc_types().collect::<Result<_, _>>()?;
            }
            Payload::FunctionSection(section) => {
                for index in section {
                    counts.push(types[index? as usize].params().len());
                }
            }
            _ => {}
        }
    }
    Ok(counts)
}

/// Writes a module again, with the numbers that a function chooses.
struct Renumberer<F> {
    /// The parameter counts of the functions that are still to come.
    counts: std::vec::IntoIter<usize>,
    numbers: F,
}

impl<F: FnMut(&Body<'_>) -> Numbers> Renumberer<F> {
    fn read<'a>(&mut self, code: &FunctionBody<'a>) -> Result<Body<'a>, Error> {
        let mut types = Vec::new();
        for group in code.get_locals_reader()? {
            let (count, kind) = group?;
            types.resize(types.len() + count as usize, self.val_type(kind)?);
        }
        let (mut operators, mut shapes, mut uses) = (Vec::new(), Vec::new(), Vec::new());
        let mut reader = code.get_operators_reader()?;
        let offset = |position| (position - code.range().start) as usize;
        while !reader.eof() {
            let (mut operator, start) = reader.read_with_offset()?;
            let mut shape = &code.as_bytes()[offset(start)..offset(reader.original_position())];
            if let Some(local) = local_of(&mut operator) {
                uses.push((operators.len(), *local as usize));
                shape = &shape[..1];
            }
            operators.push(operator);
            shapes.push(shape);
        }
        let parameters = self.counts.next().unwrap_or_default();
        Ok(Body { parameters, types, operators, shapes, uses })
    }
}

impl<F: FnMut(&Body<'_>) -> Numbers> Reencode for Renumberer<F> {
    type Error = Infallible;

    fn parse_function_body(
        &mut self,
        section: &mut CodeSection,
        code: FunctionBody<'_>,
    ) -> Result<(), Error> {
        let body = self.read(&code)?;
        let numbers = (self.numbers)(&body);
        let end = numbers.values().max().map_or(body.parameters, |last| last + 1);
        let mut types = vec![ValType::I32; end - body.parameters];
        for (local, kind) in body.locals().zip(&body.types) {
            types[numbers[&local] - body.parameters] = *kind;
        }
        let mut function = Function::new_with_locals_types(types);
        for mut operator in body.operators {
            if let Some(local) = local_of(&mut operator) {
                *local = numbers.get(&(*local as usize)).map_or(*local, |number| *number as u32);
            }
            function.instruction(&self.instruction(operator)?);
        }
        section.function(&function);
        Ok(())
    }
}

fn local_of<'o>(operator: &'o mut Operator<'_>) -> Option<&'o mut u32> {
    match operator {
        Operator::LocalGet { local_index }
        | Operator::LocalSet { local_index }
        | Operator::LocalTee { local_index } => Some(local_index),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{FunctionSection, Module, TypeSection};

    use super::ValType::{I32, I64};
    use super::*;

    /// A module of functions that each use their first parameter and three locals.
    fn module(parameters: usize, functions: &[(&[ValType], [u32; 3])]) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function(vec![I32; parameters], []);
        let (mut declared, mut code) = (FunctionSection::new(), CodeSection::new());
        for &(locals, [frame, small, wide]) in functions {
            let mut body = Function::new_with_locals_types(locals.iter().copied());
            let mut write = body.instructions();
            write.global_get(0).i32_const(16).i32_sub().local_tee(frame).global_set(0);
            write.local_get(0).local_set(small).local_get(wide).drop().end();
            declared.function(0);
            code.function(&body);
        }
        let mut module = Module::new();
        module.section(&types).section(&declared).section(&code);
        module.finish()
    }

    #[test]
    fn the_same_code_gets_the_same_numbers_after_any_few_parameters() {
        let (old, new) = ([I32, I32, I64], [I32, I32, I64, I32]);
        assert_eq!(
            from_fixed_number(&module(7, &[(&old, [7, 8, 9])])),
            Ok(module(7, &[(&new, [10, 8, 9])]))
        );
        assert_eq!(
            from_fixed_number(&module(8, &[(&old, [9, 8, 10])])),
            Ok(module(8, &[(&new[1..], [10, 8, 9])]))
        );
    }

    #[test]
    fn many_parameters_keep_their_numbers() {
        let old = module(11, &[(&[I32, I32, I64], [12, 11, 13])]);
        assert_eq!(from_fixed_number(&old), Ok(module(11, &[(&[I32, I64, I32], [11, 13, 12])])));
    }

    #[test]
    fn a_function_takes_the_numbers_of_the_preceding_one() {
        let first = (&[I32, I32, I64][..], [1, 2, 3]);
        let old = module(1, &[first, (first.0, [2, 1, 3])]);
        assert_eq!(like_preceding_code(&old), Ok(module(1, &[first, first])));
    }

    #[test]
    fn a_local_takes_no_number_of_another_type() {
        let old = module(1, &[(&[I32, I32, I64], [1, 2, 3]), (&[I32, I64, I32], [1, 3, 2])]);
        assert_eq!(like_preceding_code(&old).as_ref(), Ok(&old));
    }
}

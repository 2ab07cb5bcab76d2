//! Turns short `memory.copy` instructions into calls of plain functions.
//!
//! The compiler's flags make each move of a small struct a `memory.copy`, because that is shorter
//! than its loads and stores. Browsers run that instruction as a slow call into their runtime. A
//! function with the loads and stores is shorter still at each use, and browsers inline it.

use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{CodeSection, Function, FunctionSection, MemArg, TypeSection, ValType};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, Operator, Parser, Payload,
    TypeSectionReader,
};

use crate::rewrite::{imported_functions, rewritten};

/// The lengths in bytes that get a function.
const LENGTHS: [i32; 12] = [12, 16, 20, 24, 28, 32, 36, 40, 44, 48, 56, 64];

/// The same module with a function for each of the [`LENGTHS`].
pub fn as_calls(wasm: &[u8]) -> Result<Vec<u8>, String> {
    Rewriter::of(wasm)
        .and_then(|mut rewriter| rewritten(wasm, &mut rewriter))
        .map_err(|error: Error| format!("the program's copies could not be rewritten: {error}."))
}

/// Appends the functions and their type. The fields are their first indices.
struct Rewriter {
    copy_type: u32,
    first_copy: u32,
}

impl Rewriter {
    fn of(wasm: &[u8]) -> Result<Rewriter, Error> {
        let (mut types, mut functions) = (0, 0);
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(section) => types = section.count(),
                Payload::ImportSection(imports) => functions += imported_functions(imports)?,
                Payload::FunctionSection(section) => functions += section.count(),
                _ => {}
            }
        }
        Ok(Rewriter { copy_type: types, first_copy: functions })
    }
}

impl Reencode for Rewriter {
    type Error = Infallible;

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        section: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_type_section(self, types, section)?;
        types.ty().function([ValType::I32, ValType::I32], []);
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_function_section(self, functions, section)?;
        for _ in LENGTHS {
            functions.function(self.copy_type);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_code_section(self, code, section)?;
        for length in LENGTHS {
            code.function(&copy(length));
        }
        Ok(())
    }

    fn parse_function_body(
        &mut self,
        code: &mut CodeSection,
        body: FunctionBody<'_>,
    ) -> Result<(), Error> {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let mut operators = body.get_operators_reader()?.into_iter().peekable();
        while let Some(operator) = operators.next().transpose()? {
            if let Operator::I32Const { value } = operator
                && let Some(index) = LENGTHS.iter().position(|length| *length == value)
                && operators
                    .next_if(|next| matches!(next, Ok(Operator::MemoryCopy { .. })))
                    .is_some()
            {
                function.instructions().call(self.first_copy + index as u32);
            } else {
                function.instruction(&self.instruction(operator)?);
            }
        }
        code.function(&function);
        Ok(())
    }
}

/// Copies from its second address to its first. All loads come before the stores, because the
/// ranges may overlap.
fn copy(length: i32) -> Function {
    let mut function = Function::new([]);
    let mut code = function.instructions();
    let at = |offset: i32| MemArg { offset: offset as u64, align: 0, memory_index: 0 };
    // The last word overlaps the one before it, if the length is no multiple of eight.
    let words: Vec<i32> = (0..length).step_by(8).map(|offset| offset.min(length - 8)).collect();
    for offset in &words {
        code.local_get(0).local_get(1).i64_load(at(*offset));
    }
    for offset in words.iter().rev() {
        code.i64_store(at(*offset));
    }
    code.end();
    function
}

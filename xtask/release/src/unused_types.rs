//! Removes the function types that a module does not use.
//!
//! The splitter copies all types of the program into every chunk. Most shared chunks hold only a few
//! functions, and each new system adds more such chunks.

use std::convert::Infallible;

use wasm_encoder::TypeSection;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::TypeSectionReader;

use crate::rewrite::rewritten;

/// The same module with only the types that it uses.
pub fn removed(wasm: &[u8]) -> Result<Vec<u8>, String> {
    let mut types = UsedTypes(Vec::new());
    // The type section comes first, so only the second pass knows its content.
    rewritten(wasm, &mut types)
        .and_then(|_| rewritten(wasm, &mut types))
        .map_err(|error| format!("the program's types could not be reduced: {error}."))
}

/// The old indices, in the order of their first use.
struct UsedTypes(Vec<u32>);

impl Reencode for UsedTypes {
    type Error = Infallible;

    fn type_index(&mut self, old: u32) -> Result<u32, Error> {
        let index = self.0.iter().position(|used| *used == old).unwrap_or_else(|| {
            self.0.push(old);
            self.0.len() - 1
        });
        Ok(index as u32)
    }

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        section: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        let all = section.into_iter_err_on_gc_types().collect::<Result<Vec<_>, _>>()?;
        for old in self.0.clone() {
            types.ty().func_type(&self.func_type(all[old as usize].clone())?);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{CodeSection, Function, FunctionSection, Module, ValType};

    use super::*;

    /// A module with these types, and one function of the last.
    fn module(parameters: &[&[ValType]]) -> Vec<u8> {
        let (mut types, mut body) = (TypeSection::new(), Function::new([]));
        for list in parameters {
            types.ty().function(list.iter().copied(), []);
        }
        body.instructions().local_get(0).drop().end();
        let mut module = Module::new();
        module.section(&types).section(FunctionSection::new().function(types.len() - 1));
        module.section(CodeSection::new().function(&body));
        module.finish()
    }

    #[test]
    fn a_function_keeps_its_type_and_the_other_types_go() {
        let all = module(&[&[], &[ValType::I32], &[ValType::I64]]);
        assert_eq!(removed(&all), Ok(module(&[&[ValType::I64]])));
    }
}

//! What the steps that rewrite a WebAssembly module share.

use std::convert::Infallible;

use wasm_encoder::Module;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::{ImportSectionReader, Parser, TypeRef};

/// The module as this step writes it.
pub fn rewritten(
    wasm: &[u8],
    step: &mut impl Reencode<Error = Infallible>,
) -> Result<Vec<u8>, Error> {
    let mut module = Module::new();
    step.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// The number of imported functions. They have the first indices.
pub fn imported_functions(imports: ImportSectionReader<'_>) -> Result<u32, Error> {
    let mut count = 0;
    for import in imports.into_imports() {
        count += u32::from(matches!(import?.ty, TypeRef::Func(_)));
    }
    Ok(count)
}

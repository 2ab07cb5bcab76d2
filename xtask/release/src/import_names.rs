//! Numbers the functions that a module imports from its bindings.
//!
//! wasm-bindgen ends each name with a hash. gzip cannot shorten that, and both files have it.

use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{ImportSection, Module};
use wasmparser::{ImportSectionReader, Parser};

/// The module and its bindings, with short names.
pub fn shortened(wasm: &[u8], bindings: String) -> Result<(Vec<u8>, String), String> {
    let (mut renamer, mut module) = (Renamer { bindings }, Module::new());
    renamer
        .parse_core_module(&mut module, Parser::new(0), wasm)
        .map_err(|error| format!("the program's imports could not be renamed: {error}."))?;
    Ok((module.finish(), renamer.bindings))
}

struct Renamer {
    bindings: String,
}

impl Reencode for Renamer {
    type Error = Infallible;

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Result<(), Error> {
        for (index, import) in section.into_imports().enumerate() {
            let import = import?;
            let mut name = import.name.to_owned();
            if name.starts_with("__wbg_") {
                name = format!("i{index}");
                self.bindings = self.bindings.replace(import.name, &name);
            }
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }
}

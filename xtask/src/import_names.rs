//! Shortens the names by which the main module imports its bindings.
//!
//! wasm-bindgen ends each name with a hash, which gzip cannot shrink. Module and script each hold
//! about 200 such names, and together they weigh 6 kB.

use std::convert::Infallible;

use wasm_encoder::ImportSection;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::ImportSectionReader;

use crate::rewrite::rewritten;

/// Renames the imports in a module and in the script that provides them.
pub fn shortened(wasm: &[u8], script: &[u8]) -> Result<[Vec<u8>; 2], String> {
    let mut renamer = Renamer { script: String::from_utf8_lossy(script).into_owned() };
    let module = rewritten(wasm, &mut renamer)
        .map_err(|error| format!("the program's imports could not be renamed: {error}."))?;
    Ok([module, renamer.script.into()])
}

struct Renamer {
    script: String,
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
            // The hash also makes the name unique in the script.
            if name.starts_with("__wbg_") {
                name = format!("_{index}");
                self.script = self.script.replace(import.name, &name);
            }
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }
}

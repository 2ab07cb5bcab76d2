//! Shortens the names by which a module imports its bindings.
//!
//! Each name ends in a hash that gzip cannot compress, and both module and script contain it.

use std::convert::Infallible;

use wasm_encoder::ImportSection;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::ImportSectionReader;

use crate::rewrite::rewritten;

/// How wasm-bindgen begins the names that have a hash.
const PREFIX: &str = "__wbg_";

/// The module and its script, both with the short names.
pub fn shortened(wasm: &[u8], script: String) -> Result<(Vec<u8>, String), String> {
    let mut renamer = Renamer { script };
    let wasm = rewritten(wasm, &mut renamer)
        .map_err(|error| format!("the program's imports could not be renamed: {error}."))?;
    Ok((wasm, renamer.script))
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
        for (number, import) in section.into_imports().enumerate() {
            let import = import?;
            let mut name = import.name.to_owned();
            // A name stays, unless the script has it once, as the key of an object.
            let key = format!("{name}:");
            if name.starts_with(PREFIX)
                && self.script.contains(&key)
                && self.script.matches(&name).count() == 1
            {
                name = format!("_{number}");
                self.script = self.script.replace(&key, &format!("{name}:"));
            }
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{EntityType, Module};

    use super::*;

    fn module(names: [&str; 3]) -> Vec<u8> {
        let mut imports = ImportSection::new();
        for name in names {
            imports.import("./bindings.js", name, EntityType::Function(0));
        }
        let mut module = Module::new();
        module.section(&imports);
        module.finish()
    }

    #[test]
    fn module_and_script_agree_on_each_name() {
        let old = module(["load", "__wbg_new_1f", "__wbg_get_2e"]);
        assert_eq!(
            shortened(&old, "{load:a,__wbg_new_1f:b,__wbg_get_2e:c}.__wbg_get_2e".into()),
            Ok((
                module(["load", "_1", "__wbg_get_2e"]),
                "{load:a,_1:b,__wbg_get_2e:c}.__wbg_get_2e".into()
            ))
        );
    }
}

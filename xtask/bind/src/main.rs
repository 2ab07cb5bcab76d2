//! Makes the JavaScript bindings of a WebAssembly module: `xtask-bind dev|release MODULE FOLDER`.

use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = match &arguments[..] {
        [profile, module, folder] => bind(profile == "release", module, folder),
        _ => Err("xtask-bind takes dev or release, a module and a folder.".into()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("error: {message}");
            ExitCode::FAILURE
        }
    }
}

/// Writes `lockscope.js` and `lockscope_bg.wasm` into the folder.
fn bind(is_release: bool, module: &str, folder: &str) -> Result<(), String> {
    let mut bindgen = Bindgen::new();
    bindgen
        .input_path(module)
        .out_name("lockscope")
        .typescript(false)
        // loader.js fetches the module itself, to show the progress.
        .omit_default_module_path(true)
        .debug(!is_release)
        // The chunks share the main module's table and stack pointer.
        .keep_lld_exports(true)
        // No browser reads debug sections without an extension.
        .keep_debug(false)
        .remove_name_section(is_release)
        .remove_producers_section(is_release);
    bindgen
        .web(true)
        .and_then(|bindgen| bindgen.generate(folder))
        .map_err(|error| format!("the bindings could not be made: {error:#}."))
}

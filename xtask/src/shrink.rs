//! Makes the files of a release smaller. The steps that need Node.js are left out without it.

use std::path::Path;
use std::time::Instant;

use lockscope::site::files::{Files, about, content_hash, read_folder, write_folder};

use crate::profile::Profile;
use crate::workspace::{program, root, run, seconds};
use crate::{function_order, import_names, prerequisites, small_copies, unused_types};

/// Inlining would undo what the compiler's flags in `wasm.rs` gain.
const WASM_OPT: [&str; 2] = ["-Oz", "--skip-pass=inlining-optimizing"];

/// Shrinks the program: its main module, its chunks and their scripts.
pub fn program_files(
    profile: Profile,
    main: &str,
    bindings: &str,
    files: &mut Files,
) -> Result<(), String> {
    let start = Instant::now();
    // Only the main module repays the time of wasm-opt: it gains two per cent.
    through_tool(profile, files, &|name| name == main, &|folder| {
        let (tool, module) = ("xtask/node_modules/binaryen/bin/wasm-opt", folder.join(main));
        run(program("node").arg(tool).args(WASM_OPT).arg(&module).arg("-o").arg(&module))
    })?;
    let shortened = import_names::shortened(&files[main], &files[bindings])?;
    files.extend([main.to_owned(), bindings.to_owned()].into_iter().zip(shortened));
    for (_, wasm) in files.iter_mut().filter(|(name, _)| has_ending(name, "wasm")) {
        *wasm = function_order::sorted(&small_copies::as_calls(wasm)?)?;
        *wasm = unused_types::removed(wasm)?;
    }
    minify(profile, files)?;
    println!("Shrank the program in {}.", seconds(start.elapsed()));
    Ok(())
}

/// Minifies scripts and styles. The service worker's source stays, because the build writes into it.
pub fn minify(profile: Profile, files: &mut Files) -> Result<(), String> {
    let is_code = |name: &str| has_ending(name, "js") || has_ending(name, "css");
    let tool = |folder: &Path| run(program("node").arg("xtask/minify.mjs").arg(folder));
    through_tool(profile, files, &|name| is_code(name) && name != "service-worker.js", &tool)
}

fn has_ending(name: &str, ending: &str) -> bool {
    name.rsplit('.').next() == Some(ending)
}

/// Lets a Node.js tool rewrite some files in a folder. The folder stays, so a second build of the same files is free.
fn through_tool(
    profile: Profile,
    files: &mut Files,
    is_chosen: &dyn Fn(&str) -> bool,
    tool: &dyn Fn(&Path) -> Result<(), String>,
) -> Result<(), String> {
    if profile != Profile::Release {
        return Ok(());
    }
    if let Err(reason) = prerequisites::build_packages() {
        println!("The site stays larger than it could be: {reason}");
        return Ok(());
    }
    let mut chosen = files.clone();
    chosen.retain(|name, _| is_chosen(name));
    let folder =
        root().join("target/shrunk").join(content_hash(chosen.values().map(Vec::as_slice)));
    if !folder.exists() {
        let unfinished = folder.with_extension("unfinished");
        write_folder(&unfinished, &chosen)?;
        tool(&unfinished)?;
        std::fs::rename(&unfinished, &folder).map_err(about(&folder))?;
    }
    read_folder(&folder, "", files)
}

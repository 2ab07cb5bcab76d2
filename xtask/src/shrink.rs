//! Makes the files of a release smaller, with tools that need Node.js. Without it, they stay as they are.

use std::path::Path;

use crate::files::{self, Files, about, read_folder, write_folder};
use crate::prerequisites;
use crate::profile::Profile;
use crate::workspace::{program, root, run};

const WASM_OPT: [&str; 8] = [
    // Small additions become the offsets of loads and stores. The first kilobyte is the far end of
    // the stack, so no valid address wraps around.
    "--low-memory-unused",
    // These rebuild the control flow. The result needs two rounds.
    "--flatten",
    "--rereloop",
    "-Oz",
    "-Oz",
    // Inlining would undo what the compiler's flags in `wasm.rs` gain.
    "--skip-pass=inlining-optimizing",
    // A repeated expression compresses better than a local that holds its value.
    "--skip-pass=local-cse",
    // So do two similar functions, compared with one that takes their difference as a parameter.
    "--skip-pass=merge-similar-functions",
];

/// Optimises the module with this name.
pub fn module(profile: Profile, module: &str, files: &mut Files) -> Result<(), String> {
    through_tool(profile, files, &|name| name == module, &|folder| {
        let (tool, module) = ("xtask/node_modules/binaryen/bin/wasm-opt", folder.join(module));
        run(program("node").arg(tool).args(WASM_OPT).arg(&module).arg("-o").arg(&module))
    })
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
    let folder = root().join("target/shrunk").join(files::hash(&chosen));
    if !folder.exists() {
        let unfinished = folder.with_extension("unfinished");
        write_folder(&unfinished, &chosen)?;
        tool(&unfinished)?;
        std::fs::rename(&unfinished, &folder).map_err(about(&folder))?;
    }
    files.append(&mut read_folder(&folder)?);
    Ok(())
}

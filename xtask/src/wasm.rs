//! Compiles the program and the file reader to WebAssembly, and makes their bindings.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use lockscope::lesson::Lesson;
use lockscope::sandbox::SANDBOX;
use wasm_bindgen_cli_support::Bindgen;

use crate::chunks::{self, ChunkFiles, Split};
use crate::files::{Files, content_hash, read_folder};
use crate::workspace::{about, compile_binaries, concurrently, root, seconds};
use crate::{prerequisites, shrink};

/// The optimisation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Cargo's profile `quick`. It compiles quickly; the page is large and slower.
    Dev,
    /// Fully optimised, for publishing.
    Release,
}

/// The paths of the program's files in [`Files`]. Their folders carry the hash of their content.
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// The ES modules: the bindings, then the loader of the chunks.
    pub modules: [String; 2],
    /// The main module.
    pub wasm: String,
    /// The files of each chunk.
    pub chunks: ChunkFiles,
    /// The worker that reads a user's own file.
    pub reader: String,
}

impl Program {
    /// The files that a lesson needs besides the main module, without repetition.
    pub fn chunks_of(&self, lesson: &Lesson) -> BTreeSet<&str> {
        // The workbench's chunk has the race's page and the sandbox.
        let needs_workbench = lesson.race.is_some() || lesson.id == SANDBOX;
        let names = lesson.systems().chain(needs_workbench.then_some("workbench"));
        names.filter_map(|name| self.chunks.get(name)).flatten().map(String::as_str).collect()
    }
}

/// The names that wasm-bindgen gives a module and its script.
const MODULE: &str = "lockscope_bg.wasm";
const BINDINGS: &str = "lockscope.js";

/// The compiler's flags for the smallest download. BENCHMARKS.md has the effect of each.
const SMALL: [&str; 3] = [
    // Small functions repeat each other's bytes. A function with others inlined does not.
    "-Cllvm-args=-inline-max-stacksize=0",
    // One instruction moves a struct. `small_copies.rs` makes that fast again.
    "-Cllvm-args=-max-store-memcpy=1",
    // Strength reduction rewrites each loop in a way of its own.
    "-Cllvm-args=-disable-lsr",
];

/// Compiles the program and puts its files into `files`.
pub fn program(profile: Profile, files: &mut Files) -> Result<Program, String> {
    let start = Instant::now();
    let [page, reader] = compile(profile)?;
    println!("Compiled in {}.", seconds(start.elapsed()));
    let (page, reader) = concurrently(|| page_files(profile, &page), || bindings(profile, &reader));
    let ((page, mut chunks), mut reader) = (page?, reader?);
    reader.insert("worker.js".into(), include_bytes!("../../src/reader/worker.js").into());
    let (folder, reader) =
        (add_folder("program", page, files), add_folder("reader", reader, files));
    let path = |name: &str| format!("{folder}/{name}");
    chunks.values_mut().flatten().for_each(|name| *name = path(name));
    Ok(Program {
        modules: [BINDINGS, chunks::LOADER].map(path),
        wasm: path(MODULE),
        chunks,
        reader: format!("{reader}/worker.js"),
    })
}

/// The main module, its bindings and its chunks.
fn page_files(profile: Profile, compiled: &Path) -> Result<(Files, ChunkFiles), String> {
    let Split { main, mut files, chunks } = chunks::split(compiled)?;
    files.append(&mut bindings(profile, &main)?);
    if profile == Profile::Release {
        shrink::program_files(MODULE, BINDINGS, &mut files)?;
    }
    Ok((files, chunks))
}

/// Adds files that refer to each other by name, and returns their folder.
fn add_folder(name: &str, made: Files, files: &mut Files) -> String {
    let folder = format!("{name}-{}", content_hash(made.values().map(Vec::as_slice)));
    files.extend(made.into_iter().map(|(name, bytes)| (format!("{folder}/{name}"), bytes)));
    folder
}

/// Returns the paths of the compiled program and reader. One cargo call links both side by side.
fn compile(profile: Profile) -> Result<[PathBuf; 2], String> {
    let names = ["lockscope", "lockscope-reader"];
    let target =
        ["--package", names[0], "--package", names[1], "--target", prerequisites::WASM_TARGET];
    let (cargo_profile, duration) = match profile {
        Profile::Dev => ("quick", "about a minute"),
        Profile::Release => ("release", "a few minutes"),
    };
    println!("Compiling the program for the browser. The first time takes {duration}.");
    let options = ["--profile", cargo_profile, "--config", &rustflags(profile)];
    compile_binaries(names, &[&target[..], &options].concat())
}

/// The compiler's flags, as a cargo setting.
fn rustflags(profile: Profile) -> String {
    // The splitter follows the relocations.
    let mut flags = vec!["-Clink-arg=--emit-relocs".to_owned()];
    if profile == Profile::Release {
        flags.extend(SMALL.map(String::from));
        flags.extend(hide_local_paths());
    }
    format!("target.{}.rustflags={}", prerequisites::WASM_TARGET, serde_json::Value::from(flags))
}

/// The flags that remove local paths from panic messages.
/// They would publish the builder's home folder and make builds differ between machines.
fn hide_local_paths() -> Vec<String> {
    let mut flags = vec![format!("--remap-path-prefix={}=.", root().display())];
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| {
        let home = std::env::home_dir()?;
        Some(home.join(".cargo"))
    });
    if let Some(home) = home {
        flags.push(format!("--remap-path-prefix={}=cargo", home.display()));
    }
    flags
}

/// The module with its bindings.
fn bindings(profile: Profile, compiled: &Path) -> Result<Files, String> {
    let folder = &compiled.with_extension("bindings");
    let start = Instant::now();
    let name = compiled.file_name().unwrap_or_default().display();
    println!("Making the JavaScript bindings of {name}.");
    let release = profile == Profile::Release;
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(about(folder))?;
    }
    let mut bindgen = Bindgen::new();
    bindgen
        .input_path(compiled)
        .out_name("lockscope")
        .typescript(false)
        // loader.js fetches the module itself, to show the progress.
        .omit_default_module_path(true)
        .debug(!release)
        // The chunks share the main module's table and stack pointer.
        .keep_lld_exports(true)
        // No browser reads debug sections without an extension.
        .keep_debug(false)
        .remove_name_section(release)
        .remove_producers_section(release);
    bindgen
        .web(true)
        .and_then(|bindgen| bindgen.generate(folder))
        .map_err(|error| format!("the bindings could not be made: {error:#}."))?;
    println!("Made the bindings of {name} in {}.", seconds(start.elapsed()));
    let mut files = Files::new();
    read_folder(folder, "", &mut files)?;
    Ok(files)
}

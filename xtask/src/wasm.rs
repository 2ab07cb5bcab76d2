//! Compiles the program and its two workers to WebAssembly, and makes their bindings.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use lockscope::site::files::{Files, about, content_hash, read_folder};
use lockscope::site::{ChunkFiles, Program};
use wasm_bindgen_cli_support::Bindgen;

use crate::chunks::{self, Split};
use crate::profile::Profile;
use crate::workspace::{compile_binaries, concurrently, root, seconds};
use crate::{prerequisites, shrink};

/// The names that wasm-bindgen gives a module and its script.
const MODULE: &str = "lockscope_bg.wasm";
const BINDINGS: &str = "lockscope.js";

/// Every cargo call for the browser names all three. They then agree on features, and share macros.
pub const WASM_PACKAGES: [&str; 5] = [
    "--package=lockscope-web",
    "--package=lockscope-reader",
    "--package=lockscope-sweeper",
    "--target",
    prerequisites::WASM_TARGET,
];

/// The splitter follows the relocations.
const RELOCATIONS: &str = "-Clink-arg=--emit-relocs";

/// The compiler's flags for the smallest download. BENCHMARKS.md has the effect of each.
const SMALL: [&str; 3] = [
    // Small functions repeat each other's bytes. A function with others inlined does not.
    "-Cllvm-args=-inline-max-stacksize=0",
    // One instruction moves a struct. `small_copies.rs` makes that fast again.
    "-Cllvm-args=-max-store-memcpy=1",
    // Strength reduction rewrites each loop in a way of its own.
    "-Cllvm-args=-disable-lsr",
];

/// The compiler's flags for the fastest sweep. A browser makes a call of each `memory.copy`, so
/// events and messages move by vector instructions instead.
const FAST: [&str; 3] = [
    "-Ctarget-feature=+simd128",
    "-Cllvm-args=-max-store-memcpy=24",
    "-Cllvm-args=-max-store-memmove=24",
];

/// Compiles the program and puts its files into `files`.
pub fn program(profile: Profile, files: &mut Files) -> Result<Program, String> {
    let start = Instant::now();
    let [page, reader] = compile(profile)?;
    println!("Compiled in {}.", seconds(start.elapsed()));
    let (page, workers) = concurrently(
        || page_files(profile, &page),
        || {
            Ok::<_, String>([
                bindings(profile, &reader)?,
                bindings(profile, &compile_sweeper(profile)?)?,
            ])
        },
    );
    let ((page, mut chunks), [reader, sweeper]) = (page?, workers?);
    let mut add_worker = |name: &str, mut made: Files, script: &[u8]| {
        made.insert("worker.js".into(), script.into());
        format!("{}/worker.js", add_folder(name, made, files))
    };
    let reader = add_worker("reader", reader, include_bytes!("../../src/reader/worker.js"));
    let sweeper = add_worker("sweeper", sweeper, include_bytes!("../../src/sweeper/worker.js"));
    let folder = add_folder("program", page, files);
    let path = |name: &str| format!("{folder}/{name}");
    chunks.values_mut().flatten().for_each(|name| *name = path(name));
    Ok(Program {
        modules: [BINDINGS, chunks::LOADER].map(path),
        wasm: path(MODULE),
        chunks,
        reader,
        sweeper,
    })
}

/// The main module, its bindings and its chunks.
fn page_files(profile: Profile, compiled: &Path) -> Result<(Files, ChunkFiles), String> {
    let Split { main, mut files, mut chunks } = chunks::split(compiled)?;
    files.append(&mut bindings(profile, &main)?);
    if profile != Profile::Dev {
        shrink::program_files(profile, MODULE, BINDINGS, &mut files)?;
    }
    chunks::pack_small(&mut files, &mut chunks);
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
    println!("Compiling the program for the browser. The first time takes a few minutes.");
    compile_for(
        profile,
        ["lockscope-page", "lockscope-reader"],
        &[&[RELOCATIONS][..], &SMALL].concat(),
        &[],
    )
}

/// Compiles the sweep's worker. Only a sweep downloads it, so a release compiles it for speed.
fn compile_sweeper(profile: Profile) -> Result<PathBuf, String> {
    // A profile of its own would compile every macro again.
    let fast = ["profile.page.opt-level=3", "profile.page.package.lockscope-core.opt-level=3"];
    compile_for(profile, ["lockscope-sweeper"], &FAST, &fast).map(|[path]| path)
}

/// Compiles binaries for the browser. A dev build ignores the compiler's flags and cargo's settings,
/// so that all its binaries share one build of the core.
fn compile_for<const N: usize>(
    profile: Profile,
    names: [&str; N],
    flags: &[&str],
    settings: &[&str],
) -> Result<[PathBuf; N], String> {
    let (cargo_profile, flags) = match profile {
        Profile::Dev => ("dev", vec![RELOCATIONS.into()]),
        Profile::Release | Profile::Install => {
            ("page", flags.iter().map(|flag| (*flag).into()).chain(hide_local_paths()).collect())
        }
    };
    let flags = serde_json::Value::from(flags);
    let rustflags = format!("target.{}.rustflags={flags}", prerequisites::WASM_TARGET);
    let mut options = WASM_PACKAGES.to_vec();
    options.extend(names.contains(&"lockscope-page").then_some("--features=chunks"));
    options.extend(["--profile", cargo_profile, "--config", &rustflags]);
    options.extend(settings.iter().flat_map(|setting| ["--config", setting]));
    compile_binaries(names, &options)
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
    let release = profile != Profile::Dev;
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

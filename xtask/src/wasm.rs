//! Compiles the page and its two workers to WebAssembly, and makes their bindings.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc;

use crate::cargo_build::{self, Build, SHARED_FEATURES};
use crate::files::{self, Files, below, modified, read_folder, write_folder};
use crate::prerequisites::{self, WASM_TARGET};
use crate::profile::Profile;
use crate::shrink;
use crate::workspace::{ask, cargo, concurrently, linting_cargo, program, root, run};

/// The names that `xtask-bind` gives a module and its script.
const MODULE: &str = "lockscope_bg.wasm";
const BINDINGS: &str = "lockscope.js";
/// The names that `xtask-release` gives the script that loads chunks, and their list.
const CHUNK_LOADER: &str = "chunks.js";
const CHUNK_LIST: &str = "chunks.txt";

const PAGE: &str = "lockscope-page";
const READER: &str = "lockscope-reader";
const SWEEPER: &str = "lockscope-sweeper";

/// Splits the page into chunks, which docs/internals.md lists.
pub const CHUNKS: &str = "--features=lockscope-web/chunks";

/// The compiler's flags for the page of a release. docs/internals.md has the effect of each.
const SMALL: [&str; 3] = [
    // The splitter follows the relocations.
    "-Clink-arg=--emit-relocs",
    // Small functions repeat each other's bytes. A function with others inlined does not.
    "-Cllvm-args=-inline-max-stacksize=0",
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

/// Returns the compiled files by their paths in a site, and `program.json`, which says which is which.
pub fn compile(profile: Profile) -> Result<Files, String> {
    prerequisites::wasm_target()?;
    with_site_paths(if profile == Profile::Dev {
        for_development(cargo())?
    } else {
        for_release(profile)?
    })
}

/// Like [`compile`] for [`Profile::Dev`], but a lint is an error.
pub fn compile_and_lint() -> Result<Files, String> {
    with_site_paths(for_development(linting_cargo())?)
}

fn with_site_paths([mut page, reader, sweeper]: [Files; 3]) -> Result<Files, String> {
    let mut files = Files::new();
    let reader = add_worker("reader", reader, &mut files)?;
    let sweeper = add_worker("sweeper", sweeper, &mut files)?;
    let list = String::from_utf8_lossy(&page.remove(CHUNK_LIST).unwrap_or_default()).into_owned();
    let folder = add_folder("program", page, &mut files);
    let path = |name| format!("{folder}/{name}");
    let chunks = chunks_of(&list).map(|(name, files)| (name, Vec::from_iter(files.map(path))));
    let chunks = BTreeMap::from_iter(chunks);
    let (modules, wasm) = ([BINDINGS, CHUNK_LOADER].map(path), path(MODULE));
    // `src/site/program.rs` reads this. The paths are plain ASCII, so Rust's quotes are JSON's.
    let json = format!(
        r#"{{"modules":{modules:?},"wasm":{wasm:?},"chunks":{chunks:?},"reader":{reader:?},"sweeper":{sweeper:?}}}"#
    );
    files.insert("program.json".into(), json.into());
    Ok(files)
}

/// Each chunk of the splitter's list, with its files.
fn chunks_of(list: &str) -> impl Iterator<Item = (&str, impl Iterator<Item = &str>)> {
    list.lines().filter_map(|line| line.split_once(' ')).map(|(name, all)| (name, all.split(' ')))
}

/// Selects the unoptimised page and its workers. All three share one build of the core.
pub fn dev_selection() -> Vec<&'static str> {
    let targets = ["--target", WASM_TARGET, "--bin", PAGE, "--bin", READER, "--bin", SWEEPER];
    [&SHARED_FEATURES[..], &targets].concat()
}

/// The files of page, reader and sweeper.
fn for_development(mut cargo: Command) -> Result<[Files; 3], String> {
    cargo.arg("build").args(dev_selection());
    let binder = &Binder::new(Profile::Dev)?;
    // The workers are compiled first. They get their bindings on the core that the page leaves idle.
    let (compiled, modules) = mpsc::channel::<PathBuf>();
    let (build, bound) = concurrently(
        || Build::watched(&mut cargo, move |module| drop(compiled.send(module))),
        move || modules.iter().try_for_each(|module| binder.update(&module).map(drop)),
    );
    let (build, ()) = (build?, bound?);
    let files = |name| binder.bind(&build.program(name)?);
    let mut page = files(PAGE)?;
    // This page has no chunks to load.
    page.insert(CHUNK_LOADER.into(), Vec::new());
    Ok([page, files(READER)?, files(SWEEPER)?])
}

/// The files of page, reader and sweeper.
fn for_release(profile: Profile) -> Result<[Files; 3], String> {
    // Linking the page takes one core for minutes. The tools and the sweeper use the others.
    let others = || {
        let (binder, tool) = (Binder::new(profile)?, cargo_build::release_tool()?);
        let options = ["--profile=sweeper", "-p", SWEEPER];
        let sweeper = binder.bind(&optimised(&options, &FAST)?.program(SWEEPER)?)?;
        Ok::<_, String>((binder, tool, sweeper))
    };
    let options = ["--profile=page", CHUNKS, "-p", "lockscope-web", "-p", READER, "--bins"];
    let (build, others) = concurrently(|| optimised(&options, &SMALL), others);
    let (build, (binder, tool, sweeper)) = (build?, others?);
    let (page, reader) = (build.program(PAGE)?, build.program(READER)?);
    let (page, reader) = concurrently(
        || in_chunks(profile, &page, &binder, &tool),
        || sorted(&reader, &binder, &tool),
    );
    Ok([page?, reader?, sweeper])
}

/// A module with its bindings. It was linked with the page's flags, so it has relocations to drop.
fn sorted(module: &Path, binder: &Binder, tool: &Path) -> Result<Files, String> {
    let folder = module.with_extension("sorted");
    write_folder(&folder, &binder.bind(module)?)?;
    run(program(tool).arg("sort").arg(&folder))?;
    read_folder(&folder)
}

/// The main module with its bindings, and the chunks.
fn in_chunks(profile: Profile, page: &Path, binder: &Binder, tool: &Path) -> Result<Files, String> {
    println!("Splitting the page, and making it smaller.");
    let (main, folder) = (page.with_file_name("main.wasm"), page.with_extension("chunks"));
    write_folder(&folder, &Files::new())?;
    run(program(tool).arg("split").args([page, &main, &folder]))?;
    let mut files = read_folder(&folder)?;
    files.append(&mut binder.bind(&main)?);
    // Only what every lesson downloads repays the time of wasm-opt: it gains a few per cent.
    shrink::module(profile, MODULE, &mut files)?;
    shrink::minify(profile, &mut files)?;
    write_folder(&folder, &files)?;
    run(program(tool).arg("pack").arg(&folder))?;
    let files = read_folder(&folder)?;
    print_sizes(tool, &folder, &String::from_utf8_lossy(&files[CHUNK_LIST]));
    Ok(files)
}

/// `tests/browser/download.test.mjs` holds a whole lesson to its budget.
fn print_sizes(tool: &Path, folder: &Path, list: &str) {
    println!("Downloads, after gzip:");
    let chunks = chunks_of(list).map(|(name, files)| (name, files.collect()));
    let main = ("the main module", vec![MODULE, BINDINGS, CHUNK_LOADER]);
    for (name, files) in std::iter::once(main).chain(chunks) {
        let sizes = ask(program(tool).arg("sizes").arg(folder).args(files)).unwrap_or_default();
        let bytes: usize = sizes.lines().filter_map(|size| size.parse::<usize>().ok()).sum();
        println!("  {name:<16} {:>5} kB", bytes.div_ceil(1000));
    }
}

/// Adds a worker's module with the script of its package, and returns the script's path.
fn add_worker(name: &str, mut made: Files, files: &mut Files) -> Result<String, String> {
    let script = files::read(&root().join("src").join(name).join("worker.js"))?;
    made.insert("worker.js".into(), script);
    Ok(format!("{}/worker.js", add_folder(name, made, files)))
}

/// Adds files that refer to each other by name, and returns their folder.
fn add_folder(name: &str, made: Files, files: &mut Files) -> String {
    let folder = format!("{name}-{}", files::hash(&made));
    files.extend(below(&format!("{folder}/"), made));
    folder
}

/// Compiles with these options for cargo, and these flags for the compiler.
fn optimised(options: &[&str], flags: &[&str]) -> Result<Build, String> {
    let flags = flags.iter().map(|flag| (*flag).to_owned()).chain(hide_local_paths());
    let quoted = |flag: String| format!("\"{}\"", flag.replace('\\', r"\\").replace('"', "\\\""));
    let flags = Vec::from_iter(flags.map(quoted)).join(",");
    let rustflags = format!("--config=target.{WASM_TARGET}.rustflags=[{flags}]");
    Build::of(cargo().args(["build", "--target", WASM_TARGET, &rustflags]).args(options))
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

/// The compiled `xtask-bind`.
struct Binder {
    tool: PathBuf,
    profile: &'static str,
}

impl Binder {
    fn new(profile: Profile) -> Result<Binder, String> {
        let profile = if profile == Profile::Dev { "dev" } else { "release" };
        Ok(Binder { tool: cargo_build::binary("xtask-bind")?, profile })
    }

    /// A module with its bindings.
    fn bind(&self, module: &Path) -> Result<Files, String> {
        read_folder(&self.update(module)?)
    }

    /// Makes the bindings, and returns their folder. Those of an unchanged module are still there.
    fn update(&self, module: &Path) -> Result<PathBuf, String> {
        let folder = module.with_extension("bindings");
        if modified(&folder.join(BINDINGS)) <= modified(module).max(modified(&self.tool)) {
            println!(
                "Making the bindings of {}.",
                module.file_name().unwrap_or_default().display()
            );
            write_folder(&folder, &Files::new())?;
            run(program(&self.tool).arg(self.profile).arg(module).arg(&folder))?;
        }
        Ok(folder)
    }
}

//! Compiles the program and the file reader to WebAssembly, and makes their bindings.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use wasm_bindgen_cli_support::Bindgen;

use crate::files::{Files, content_hash, read_folder};
use crate::prerequisites;
use crate::workspace::{
    about, compile_binaries, concurrently, program as run_program, root, seconds, xtask_path,
};

/// The optimisation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Cargo's profile `quick`. It compiles quickly; the page is large and slower.
    Dev,
    /// Fully optimised, for publishing.
    Release,
}

/// The names of the program's files in [`Files`], each with the hash of its content.
#[derive(Debug)]
pub struct Program {
    /// The bindings, an ES module.
    pub js: String,
    /// The program itself.
    pub wasm: String,
    /// The worker that reads a user's own file.
    pub reader: String,
}

/// `-O3` rather than `-Oz`: the simulator is hot, and after gzip the sizes are within a percent.
const OPTIMISE: &str = "-O3";

/// Compiles the program and puts its files into `files`.
pub fn program(profile: Profile, files: &mut Files) -> Result<Program, String> {
    let start = Instant::now();
    let [page, reader] = compile(profile)?;
    println!("Compiled in {}.", seconds(start.elapsed()));
    // The reader skips `wasm-opt`, which would slow every build for a download that few make.
    let (page, reader) =
        concurrently(|| add_page(profile, &page, files), || bindings(profile, &reader));
    let (js, wasm) = page?;
    Ok(Program { js, wasm, reader: add_reader(reader?, files) })
}

/// Adds the page's bindings and module to `files`, and returns their names.
fn add_page(
    profile: Profile,
    compiled: &Path,
    files: &mut Files,
) -> Result<(String, String), String> {
    let mut made = bindings(profile, compiled)?;
    let wasm = made.remove("lockscope_bg.wasm").ok_or("wasm-bindgen wrote no wasm file.")?;
    let js = made.remove("lockscope.js").ok_or("wasm-bindgen wrote no JavaScript file.")?;
    // The remaining files are JavaScript snippets of crates. The bindings import them by these paths.
    files.append(&mut made);

    let wasm = match profile {
        Profile::Dev => wasm,
        Profile::Release => optimise(wasm, compiled)?,
    };
    let mut add = |ending: &str, bytes: Vec<u8>| {
        let name = format!("lockscope-{}.{ending}", content_hash([&bytes[..]]));
        files.insert(name.clone(), bytes);
        name
    };
    Ok((add("js", js), add("wasm", wasm)))
}

/// Adds the reader to `files`, and returns its worker's name. The folder carries the hash, because
/// the files refer to each other by name.
fn add_reader(mut reader: Files, files: &mut Files) -> String {
    reader.insert("worker.js".into(), include_bytes!("../../src/reader/worker.js").into());
    let folder = format!("reader-{}", content_hash(reader.values().map(Vec::as_slice)));
    files.extend(reader.into_iter().map(|(name, bytes)| (format!("{folder}/{name}"), bytes)));
    format!("{folder}/worker.js")
}

/// Returns the paths of the compiled program and reader. One cargo call links both side by side.
fn compile(profile: Profile) -> Result<[PathBuf; 2], String> {
    let names = ["lockscope", "lockscope-reader"];
    let target =
        ["--package", names[0], "--package", names[1], "--target", prerequisites::WASM_TARGET];
    let (options, duration): (&[&str], _) = match profile {
        Profile::Dev => (&["--profile", "quick"], "about a minute"),
        Profile::Release => (&["--release", "--config", &hide_local_paths()], "a few minutes"),
    };
    println!("Compiling the program for the browser. The first time takes {duration}.");
    compile_binaries(names, &[&target, options].concat())
}

/// A cargo setting that removes local paths from panic messages.
/// They would publish the builder's home folder and make builds differ between machines.
fn hide_local_paths() -> String {
    let mut flags = vec![format!("--remap-path-prefix={}=.", root().display())];
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| {
        let home = std::env::home_dir()?;
        Some(home.join(".cargo"))
    });
    if let Some(home) = home {
        flags.push(format!("--remap-path-prefix={}=cargo", home.display()));
    }
    let flags = serde_json::Value::from(flags);
    format!("target.{}.rustflags={flags}", prerequisites::WASM_TARGET)
}

/// Returns the bindings. It reuses earlier ones unless the module or xtask has changed since.
fn bindings(profile: Profile, compiled: &Path) -> Result<Files, String> {
    let folder = compiled.with_extension("bindings");
    let stamp = folder.with_extension("stamp");
    let modified =
        |path: &Path| fs::metadata(path).and_then(|file| file.modified()).map_err(about(path));
    let inputs = format!("{:?}", (modified(compiled)?, modified(&xtask_path()?).ok()));
    if !folder.exists() || !fs::read_to_string(&stamp).is_ok_and(|known| known == inputs) {
        generate_bindings(profile, compiled, &folder)?;
        fs::write(&stamp, inputs).map_err(about(&stamp))?;
    }
    let mut files = Files::new();
    read_folder(&folder, "", &mut files)?;
    Ok(files)
}

fn generate_bindings(profile: Profile, compiled: &Path, folder: &Path) -> Result<(), String> {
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
        // boot.js finds the module by the link in index.html: its name carries a hash.
        .omit_default_module_path(true)
        .debug(!release)
        // No browser reads debug sections without an extension.
        .keep_debug(false)
        .remove_name_section(release)
        .remove_producers_section(release);
    bindgen
        .web(true)
        .and_then(|bindgen| bindgen.generate(folder))
        .map_err(|error| format!("the bindings could not be made: {error:#}."))?;
    println!("Made the bindings of {name} in {}.", seconds(start.elapsed()));
    Ok(())
}

/// Lets `wasm-opt` shrink the module, if Node.js is there to run it.
fn optimise(wasm: Vec<u8>, compiled: &Path) -> Result<Vec<u8>, String> {
    let start = Instant::now();
    let script = match prerequisites::wasm_opt() {
        Ok(script) => script,
        Err(reason) => {
            println!("The program stays a little larger than it could be: {reason}");
            return Ok(wasm);
        }
    };
    // The hash in the name makes a second build of the same program free.
    let name = content_hash([&wasm[..], OPTIMISE.as_bytes()]);
    let output = compiled.with_file_name(format!("lockscope-{name}.optimised.wasm"));
    if let Ok(known) = fs::read(&output) {
        return Ok(known);
    }
    println!("Shrinking the program with wasm-opt.");
    let input = compiled.with_file_name("lockscope-input.wasm");
    fs::write(&input, &wasm).map_err(about(&input))?;
    let mut command = run_program("node");
    command.arg(script).arg(OPTIMISE).arg(&input).arg("-o").arg(&output);
    crate::workspace::run(&mut command)?;
    let optimised = fs::read(&output).map_err(about(&output))?;
    println!("wasm-opt took {}.", seconds(start.elapsed()));
    Ok(optimised)
}

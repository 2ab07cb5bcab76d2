//! Splits the compiled program into a main module and chunks that load on demand.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope::site::ChunkFiles;
use lockscope::site::files::{Files, about, read_folder};
use wasm_encoder::{CustomSection, Module};

/// The script through which the main module loads a chunk.
pub const LOADER: &str = "chunks.js";

/// How the splitter's script requests a file, and the replacement. The page's own function takes a
/// request that began earlier, and copes with a host that does not know the file's type.
const FETCH: (&str, &str) = ("fetch(new URL(", "lockscope.fetchChunk(new URL(");

/// The module whose custom sections hold the small files. `static/loader.js` takes them out.
const PACK: &str = "small_chunks.wasm";
/// A request for a smaller file costs more time than its bytes.
const SMALL_BYTES: usize = 8_000;

/// A split program.
pub struct Split {
    /// The main module. It still needs its bindings.
    pub main: PathBuf,
    /// The chunks' files, and [`LOADER`].
    pub files: Files,
    /// Which chunk needs which files.
    pub chunks: ChunkFiles,
}

/// Splits a module that was linked with `--emit-relocs`.
pub fn split(compiled: &Path) -> Result<Split, String> {
    let wasm = fs::read(compiled).map_err(about(compiled))?;
    let (folder, main) = (compiled.with_extension("chunks"), compiled.with_file_name("main.wasm"));
    if folder.exists() {
        fs::remove_dir_all(&folder).map_err(about(&folder))?;
    }
    let link_name = format!("./{LOADER}");
    let mut options = wasm_split_cli_support::Options::new(&wasm);
    (options.output_dir, options.main_out_path) = (&folder, &main);
    (options.link_name, options.main_module) = (&link_name, "./lockscope.js");
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| format!("the program could not be split: {error:#}."))?;
    let mut files = Files::new();
    read_folder(&folder, "", &mut files)?;
    let loader = String::from_utf8_lossy(files.get(LOADER).map_or(&[], Vec::as_slice));
    if !loader.contains(FETCH.0) {
        return Err(format!("the splitter's script no longer contains `{}`.", FETCH.0));
    }
    files.insert(LOADER.into(), loader.replace(FETCH.0, FETCH.1).into());
    let names = |stems: Vec<String>| stems.into_iter().map(|stem| stem + ".wasm").collect();
    let chunks = split.prefetch_map.into_iter().map(|(name, stems)| (name, names(stems))).collect();
    Ok(Split { main, files, chunks })
}

/// Puts the small files into one. The splitter writes a file for each set of chunks that share code,
/// so there are dozens, and most hold a single function.
pub fn pack_small(files: &mut Files, chunks: &mut ChunkFiles) {
    let mut loader = String::from_utf8_lossy(&files[LOADER]).into_owned();
    let mut pack = Module::new();
    let is_small =
        |name: &String, bytes: &mut Vec<u8>| name.ends_with(".wasm") && bytes.len() < SMALL_BYTES;
    for (name, bytes) in files.extract_if(.., is_small) {
        loader = loader.replace(&format!("./{name}"), &format!("./{PACK}#{name}"));
        pack.section(&CustomSection { name: name.into(), data: bytes.into() });
    }
    for names in chunks.values_mut() {
        if names.extract_if(.., |name| !files.contains_key(name)).count() > 0 {
            names.push(PACK.into());
        }
    }
    files.extend([(PACK.into(), pack.finish()), (LOADER.into(), loader.into())]);
}

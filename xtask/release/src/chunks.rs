//! Splits the compiled page into a main module and chunks that load on demand.

use std::collections::BTreeSet;
use std::error::Error;
use std::path::Path;
use std::{fs, io};

use wasm_encoder::{CustomSection, Module};

/// The script through which the main module loads a chunk.
const LOADER: &str = "chunks.js";
/// Has a line for each chunk: its name, then its files. Chunks share the files with their common code.
const LIST: &str = "chunks.txt";

/// The calls of the splitter's script that functions of `static/loader.js` replace.
const REPLACED_CALLS: [(&str, &str); 2] = [
    // The page takes a request that began earlier, and copes with a host that does not know the type.
    ("fetch(new URL(", "lockscope.fetchChunk(new URL("),
    // Leaving a page cuts its downloads off, which is no error to log.
    ("console.error(e)", "lockscope.logIfUnexpected(e)"),
];

/// The modules whose custom sections hold the small files. `static/loader.js` takes them out.
/// Every lesson downloads the first, so it holds only files that [`SAVING`] needs.
const PACKS: [&str; 2] = ["small_saving.wasm", "small_chunks.wasm"];
/// The chunk that has a pack of its own.
const SAVING: &str = "saved_work";
/// A smaller file goes into a pack, because a separate request would cost more time than the extra bytes.
const SMALL_BYTES: usize = 10_000;

/// Splits a module that was linked with `--emit-relocs`. The folder gets the chunks, [`LOADER`] and [`LIST`].
pub fn split(module: &Path, main: &Path, folder: &Path) -> Result<(), Box<dyn Error>> {
    let wasm = fs::read(module)?;
    let link_name = format!("./{LOADER}");
    let mut options = wasm_split_cli_support::Options::new(&wasm);
    (options.output_dir, options.main_out_path) = (folder, main);
    (options.link_name, options.main_module) = (&link_name, "./lockscope.js");
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| format!("the page could not be split: {error:#}."))?;
    let mut loader = fs::read_to_string(folder.join(LOADER))?;
    for (call, replacement) in REPLACED_CALLS {
        loader = patched(&loader, call, replacement)?;
    }
    fs::write(folder.join(LOADER), loader)?;
    let line = |(name, stems): (String, Vec<String>)| {
        stems.iter().fold(name, |line, stem| format!("{line} {stem}.wasm"))
    };
    let mut lines = Vec::from_iter(split.prefetch_map.into_iter().map(line));
    lines.sort();
    Ok(fs::write(folder.join(LIST), lines.join("\n"))?)
}

/// Replaces `text` in the script that the splitter generated, and fails if it is not there.
/// Otherwise a new splitter version could break the page without breaking the build.
fn patched(script: &str, text: &str, replacement: &str) -> Result<String, String> {
    if script.contains(text) {
        Ok(script.replace(text, replacement))
    } else {
        Err(format!("the splitter's script no longer contains `{text}`."))
    }
}

/// The names of a folder's modules, in order.
pub fn modules(folder: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name.ends_with(".wasm"));
    names.sort();
    Ok(names)
}

/// Puts the small files into the [`PACKS`]. The splitter writes a file for each set of chunks that
/// share code, so there are dozens, and most hold a single function.
pub fn pack_small(folder: &Path) -> Result<(), Box<dyn Error>> {
    let (mut loader, list) =
        (fs::read_to_string(folder.join(LOADER))?, fs::read_to_string(folder.join(LIST))?);
    let needs = |chunk: &str, name: &str| {
        let files = list.lines().find_map(|line| line.strip_prefix(chunk)?.strip_prefix(' '));
        files.is_some_and(|files| files.split(' ').any(|file| file == name))
    };
    let pack_of = |name: &str| usize::from(!needs(SAVING, name));
    let mut packs = PACKS.map(|_| Module::new());
    for name in modules(folder)? {
        let (bytes, pack) = (fs::read(folder.join(&name))?, pack_of(&name));
        if bytes.len() < SMALL_BYTES {
            fs::remove_file(folder.join(&name))?;
            loader = patched(&loader, &format!("./{name}"), &format!("./{}#{name}", PACKS[pack]))?;
            packs[pack].section(&CustomSection { name: name.into(), data: bytes.into() });
        }
    }
    let mut lines = Vec::new();
    for line in list.lines() {
        let mut words = Vec::from_iter(line.split(' '));
        let packed = words.extract_if(1.., |file| !folder.join(file).exists());
        let needed = BTreeSet::from_iter(packed.map(|file| PACKS[pack_of(file)]));
        words.extend(needed);
        lines.push(words.join(" "));
    }
    for (name, pack) in PACKS.into_iter().zip(packs) {
        fs::write(folder.join(name), pack.finish())?;
    }
    fs::write(folder.join(LOADER), loader)?;
    Ok(fs::write(folder.join(LIST), lines.join("\n"))?)
}

//! What a visitor downloads, after gzip.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;
use lockscope::lesson::Lesson;
use lockscope::site::files::Files;
use lockscope::site::{IMPORTED, Program, stays_online};

/// The files that every page with scripts loads.
const SHARED: [&str; 4] = ["from-file.js", "style.css", "favicon.svg", "boot.js"];

/// A table of the downloads. `tests/browser/download.test.mjs` holds the first lesson to its budget.
pub fn table(program: &Program, lessons: &[Lesson], files: &Files) -> String {
    let size = |name: &str| files.get(name).map_or(0, |bytes| gzip_len(bytes));
    let shared: usize = SHARED.into_iter().chain(IMPORTED).map(size).sum();
    let main: usize = program.modules.iter().chain([&program.wasm]).map(|name| size(name)).sum();
    let mut rows =
        vec![("the start page".to_owned(), shared + size("index.html") + size("home.js"))];
    if let Some(lesson) = lessons.first() {
        let own = ["html", "json"].map(|ending| size(&format!("lessons/{}.{ending}", lesson.id)));
        let chunks = program.chunks_of(lesson).into_iter().map(size);
        rows.push(("the first lesson".into(), shared + main + chunks.chain(own).sum::<usize>()));
    }
    rows.push(("  of that, the program".into(), main));
    for (name, chunk) in &program.chunks {
        rows.push((format!("{name} adds"), chunk.iter().map(|name| size(name)).sum()));
    }
    let saved = files.keys().filter(|name| !stays_online(name));
    rows.push(("all files for offline use".into(), saved.map(|name| size(name)).sum()));
    let row =
        |(what, bytes): (String, usize)| format!("  {what:<28} {:>5} kB\n", bytes.div_ceil(1000));
    format!("Downloads, after gzip:\n{}", rows.into_iter().map(row).collect::<String>())
}

fn gzip_len(bytes: &[u8]) -> usize {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    // Writing to memory does not fail; if it ever did, the raw size is an honest upper bound.
    match encoder.write_all(bytes).and_then(|()| encoder.finish()) {
        Ok(packed) => packed.len(),
        Err(_) => bytes.len(),
    }
}

//! Where the files of the compiled program are in a site.

use std::collections::{BTreeMap, BTreeSet};

use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::SANDBOX;
use serde::{Deserialize, Serialize};

use super::files::Files;

/// The file of a bundle that holds the [`Program`]. No site publishes it.
const MANIFEST: &str = "program.json";

/// The name of the workbench's chunk.
pub const WORKBENCH: &str = "workbench";
/// The chunk with the code that simulates the start page's first run.
pub const OPENING: &str = "opening";
/// The chunk with the start page's stage.
pub const STAGE: &str = "playground";
/// The chunk that draws the insides of each system with a chunk.
const SHAPES: &str = "shapes";

/// The files that each chunk needs, by its name. Chunks share the files with their common code.
pub type ChunkFiles = BTreeMap<String, Vec<String>>;

/// The paths of the program's files. Their folders carry the hash of their content.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Program {
    /// The ES modules: the bindings, then the loader of the chunks.
    pub modules: [String; 2],
    /// The main module.
    pub wasm: String,
    /// The files of each chunk.
    pub chunks: ChunkFiles,
    /// The worker that reads a user's own file.
    pub reader: String,
    /// The worker that measures sweeps.
    pub sweeper: String,
}

impl Program {
    /// The files that a lesson needs besides the main module, without repetition.
    pub fn chunks_of(&self, lesson: &Lesson) -> BTreeSet<&str> {
        // The workbench's chunk has the race's page and the sandbox.
        let needs_workbench = lesson.race.is_some() || lesson.id == SANDBOX;
        self.files_of(lesson.systems().chain(needs_workbench.then_some(WORKBENCH)))
    }

    /// The files of the chunks with these names.
    pub(crate) fn files_of<'n>(&self, names: impl Iterator<Item = &'n str>) -> BTreeSet<&str> {
        let with_shapes =
            names.flat_map(|name| [Some(name), Registry::is_chunk(name).then_some(SHAPES)]);
        with_shapes
            .flatten()
            .filter_map(|name| self.chunks.get(name))
            .flatten()
            .map(String::as_str)
            .collect()
    }

    /// The files of one chunk, separated by spaces.
    pub(crate) fn listed_files(&self, chunk: &str) -> String {
        self.chunks.get(chunk).map(|files| files.join(" ")).unwrap_or_default()
    }

    /// Notes the paths in a base.
    pub fn store(&self, base: &mut Files) {
        // This cannot fail: the paths are text under text keys.
        base.insert(MANIFEST.into(), serde_json::to_vec(self).unwrap_or_default());
    }

    /// Takes the note out of a base again.
    pub fn take(base: &mut Files) -> Option<Program> {
        serde_json::from_slice(&base.remove(MANIFEST)?).ok()
    }
}

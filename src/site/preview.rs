//! A site for its author: it opens at once, because it writes only the pages that a browser asks for.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::base::Compiled;
use crate::boot_tags::{self, Release};
use crate::lessons;
use crate::outline::Outline;
use crate::program::Program;

/// An outline that writes its pages on request. Browsers do not save it, because saving would
/// write every page.
pub struct Preview {
    outline: Outline,
    program: Program,
    id: String,
    written: Mutex<BTreeMap<String, Result<String, String>>>,
}

impl Preview {
    /// Connects an outline to the compiled page.
    pub fn new(mut outline: Outline, compiled: Compiled) -> Preview {
        // The program's paths carry the hash of its files, which are too large to hash again.
        let Compiled { program, mut files } = compiled;
        let mut described = outline.files.clone();
        program.store(&mut described);
        let id = boot_tags::id(&described);
        outline.files.append(&mut files);
        Preview { outline, program, id, written: Mutex::default() }
    }

    /// A file that is no page.
    pub fn file(&self, path: &str) -> Option<Vec<u8>> {
        let Outline { files, unwritten, .. } = &self.outline;
        files.get(path).cloned().or_else(|| Some(unwritten.write(path, files)?.ok()?.into()))
    }

    /// A page, or why it cannot be written. Every page changes when any script, style or lesson does.
    pub fn page(&self, path: &str) -> Option<Result<String, String>> {
        let written = || self.written.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(page) = written().get(path) {
            return Some(page.clone());
        }
        let Outline { files, unwritten, lessons, layout, .. } = &self.outline;
        let page = match files.get(path) {
            Some(page) => Ok(String::from_utf8_lossy(page).into_owned()),
            None => unwritten.write(path, files)?,
        };
        let (program, lessons_version) = (&self.program, lessons::version(files));
        let release = Release { layout, program, lessons, lessons_version, offline: false };
        let page =
            page.and_then(|page| boot_tags::complete(path, &page, &self.id, &release, files));
        written().insert(path.into(), page.clone());
        Some(page)
    }
}

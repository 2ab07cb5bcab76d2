//! Pages that simulate runs. All of them together take seconds, so each is written only when needed.

use std::collections::BTreeMap;

use crate::files::{Files, versioned};
use crate::pages::{ARTICLE, FIGURE_PAGES, Shell, WALK_THROUGH};
use crate::{parallel, style_sheet};

type Writer = Box<dyn Fn(&Shell<'_>) -> Result<String, String> + Send + Sync>;

/// The functions that write pages, by the pages' paths.
#[derive(Default)]
pub struct Unwritten(BTreeMap<String, Writer>);

impl Unwritten {
    /// Adds a page.
    pub fn add(
        &mut self,
        path: impl Into<String>,
        write: impl Fn(&Shell<'_>) -> Result<String, String> + Send + Sync + 'static,
    ) {
        self.0.insert(path.into(), Box::new(write));
    }

    /// The paths of all pages.
    pub fn paths(&self) -> impl Iterator<Item = &String> {
        self.0.keys()
    }

    /// Writes one page, or returns `None` if there is no such page. `files` has the style sheet and the icon.
    pub fn write(&self, path: &str, files: &Files) -> Option<Result<String, String>> {
        self.0.get(path).map(|write| in_shell(path, write, files))
    }

    /// Writes every page into `files`.
    pub fn write_all(self, files: &mut Files) -> Result<(), String> {
        let writers = Vec::from_iter(self.0);
        let pages = parallel::map(&writers, |(path, write)| in_shell(path, write, files));
        for ((path, _), page) in writers.into_iter().zip(pages) {
            files.insert(path, page?.into());
        }
        Ok(())
    }
}

fn in_shell(path: &str, write: &Writer, files: &Files) -> Result<String, String> {
    let up = "../".repeat(path.matches('/').count());
    let address = |name| versioned(name, files).map(|address| format!("{up}{address}"));
    let sheet = match path {
        _ if path.starts_with("lessons/") => style_sheet::LESSON_PAGES,
        _ if path.starts_with(FIGURE_PAGES) => style_sheet::PICTURES,
        ARTICLE | WALK_THROUGH => style_sheet::PICTURES,
        _ => style_sheet::READING,
    };
    let (style, icon) = (address(sheet)?, address("favicon.svg")?);
    write(&Shell { style: &style, icon: &icon, home: &format!("{up}index.html") })
}

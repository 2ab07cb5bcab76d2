//! What every site has besides its lessons.

use std::fs;
use std::path::Path;

use crate::files::{Files, about, read_folder};
use crate::program::Program;
use crate::unwritten::Unwritten;
use crate::{bundle, evidence, style_sheet};

/// The folder of the real servers' transcripts, in a clone and in a bundle.
pub const TRANSCRIPTS: &str = "tests/golden/";
/// The folder of a bundle that holds the compiled page.
const COMPILED: &str = "compiled/";

/// The scripts, the styles, the start page's template and the evidence pages.
pub struct Base {
    pub(crate) files: Files,
    pub(crate) unwritten: Unwritten,
}

impl Base {
    /// The base that a bundle holds.
    ///
    /// # Errors
    /// A style sheet is wrong.
    pub fn of_bundle(bundle: &[u8]) -> Result<Base, String> {
        Base::new(bundle::folder(bundle, bundle::BASE), bundle::folder(bundle, TRANSCRIPTS))
    }

    /// The base as it stands in a clone's files.
    ///
    /// # Errors
    /// A file cannot be read, or a style sheet is wrong.
    pub fn of_clone(clone: &Path) -> Result<Base, String> {
        let (mut files, mut transcripts) = (Files::new(), Files::new());
        read_folder(&clone.join("static"), "", &mut files)?;
        let template = clone.join("index.html");
        files.insert("index.html".into(), fs::read(&template).map_err(about(&template))?);
        read_folder(&clone.join(TRANSCRIPTS), "", &mut transcripts)?;
        Base::new(files, transcripts)
    }

    fn new(mut files: Files, transcripts: Files) -> Result<Base, String> {
        style_sheet::join(&mut files)?;
        let mut unwritten = Unwritten::default();
        evidence::add(transcripts, &mut unwritten);
        Ok(Base { files, unwritten })
    }

    /// One of the scripts or styles.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }
}

/// The compiled page. The default one has no files, and a lesson then shows only its text.
#[derive(Default)]
pub struct Compiled {
    /// Which file is which.
    pub program: Program,
    /// The modules and their bindings.
    pub files: Files,
}

impl Compiled {
    /// The page that a bundle holds.
    pub fn of_bundle(bundle: &[u8]) -> Option<Compiled> {
        let mut files = bundle::folder(bundle, COMPILED);
        Some(Compiled { program: Program::take(&mut files)?, files })
    }
}

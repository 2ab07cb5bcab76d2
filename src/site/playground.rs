//! Reads the playground of the start page, if the folder of lessons has its file.

use std::rc::Rc;

use lockscope_diagram::Element;
use lockscope_lesson::{self as lesson, Lesson};
use lockscope_playground::{Play, check, still, system_of};

use super::files::Files;
use super::folder::{Folder, PLAYGROUND};
use super::lessons::complaint;

/// The packed scenario, which the program fetches.
pub const PACKED: &str = "playground.json";

/// What the start page needs of its playground.
pub struct Playground {
    /// The first moment.
    pub still: Element,
    /// The system of the first tab.
    pub system: String,
}

/// Reads a folder's playground, and plays the guided round of each tab. `None` if it has none.
///
/// # Errors
/// The mistakes of the file, one to a line.
pub fn read(folder: &Folder) -> Result<Option<Rc<Lesson>>, String> {
    if folder.text(PLAYGROUND)?.is_none() || is_unrelated(folder) {
        return Ok(None);
    }
    let place = folder.shown(PLAYGROUND);
    let lesson = folder.draft(PLAYGROUND)?.runnable();
    let lesson = Rc::new(lesson.map_err(|errors| complaint(&place, &errors))?);
    check(&lesson).map_err(|why| format!("{place}: {why}"))?;
    Ok(Some(lesson))
}

/// A folder may be older than playgrounds, and have a file of that name for another purpose.
fn is_unrelated(folder: &Folder) -> bool {
    folder.text(PLAYGROUND).is_ok_and(|text| text.is_some_and(|text| !text.contains("scenario")))
}

/// Packs the playground of the first folder that has one.
pub fn add(
    folders: &[&Folder],
    files: &mut Files,
    warnings: &mut Vec<String>,
) -> Result<Option<Playground>, String> {
    warnings.extend(folders.iter().filter(|folder| is_unrelated(folder)).map(|folder| {
        let file = folder.shown(PLAYGROUND);
        format!("{file}: this has no `[scenario]`, so it is no playground. The site leaves it out.")
    }));
    let found = folders.iter().find_map(|folder| read(folder).transpose()).transpose()?;
    Ok(found.and_then(|lesson| {
        let still = still(&Play::open(&lesson, 0)?);
        files.insert(PACKED.into(), lesson::pack(&lesson).into());
        Some(Playground { still, system: system_of(&lesson, 0).into() })
    }))
}

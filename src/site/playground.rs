//! Reads the playground of the start page, if the folder of lessons has its file.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_playground::{Play, Playground, check};

use super::files::Files;
use super::folder::{Folder, PLAYGROUND};
use super::lessons::complaint;

/// The packed scenario, which the program fetches.
pub const PACKED: &str = "playground.json";

/// Reads a folder's playground, and plays its guided rounds and scenarios. `None` if it has none.
///
/// # Errors
/// The mistakes of the file, one to a line.
pub fn read(folder: &Folder) -> Result<Option<Playground>, String> {
    if folder.text(PLAYGROUND)?.is_none() || is_unrelated(folder) {
        return Ok(None);
    }
    let lesson = runnable(folder, PLAYGROUND)?;
    check(&lesson).map_err(|why| format!("{}: {why}", folder.shown(PLAYGROUND)))?;
    with_scenarios(folder, PLAYGROUND, lesson).map(Some)
}

fn with_scenarios(folder: &Folder, name: &str, lesson: Lesson) -> Result<Playground, String> {
    let text = folder.text(name)?.unwrap_or_default();
    Playground::read(lesson, &text).map_err(|why| format!("{}: {why}", folder.shown(name)))
}

fn runnable(folder: &Folder, name: &str) -> Result<Lesson, String> {
    folder.draft(name)?.runnable().map_err(|errors| complaint(&folder.shown(name), &errors))
}

/// Packs the earlier editions that the folder keeps, so that their links open the runs they had.
fn add_earlier(folder: &Folder, newest: u32, files: &mut Files) -> Result<(), String> {
    for edition in 1..newest {
        let name = format!("earlier/playground-{edition}.toml");
        if folder.text(&name)?.is_some() {
            let earlier = Lesson { edition, ..runnable(folder, &name)? };
            files.insert(
                format!("playground.{edition}.json"),
                with_scenarios(folder, &name, earlier)?.pack().into(),
            );
        }
    }
    Ok(())
}

/// A folder may be older than playgrounds, and have a file of that name for another purpose.
fn is_unrelated(folder: &Folder) -> bool {
    folder.text(PLAYGROUND).is_ok_and(|text| text.is_some_and(|text| !text.contains("scenario")))
}

/// Packs the playground of the first folder that has one. Returns its first moment.
pub fn add(
    folders: &[&Folder],
    files: &mut Files,
    warnings: &mut Vec<String>,
) -> Result<Option<Play>, String> {
    warnings.extend(folders.iter().filter(|folder| is_unrelated(folder)).map(|folder| {
        let file = folder.shown(PLAYGROUND);
        format!("{file}: this has no `[scenario]`, so it is no playground. The site leaves it out.")
    }));
    let found = folders.iter().find_map(|folder| Some((folder, read(folder).transpose()?)));
    let Some((folder, file)) = found else { return Ok(None) };
    let file = Rc::new(file?);
    add_earlier(folder, file.lesson.edition, files)?;
    Ok(Play::open(&file, 0, false).inspect(|_| _ = files.insert(PACKED.into(), file.pack().into())))
}

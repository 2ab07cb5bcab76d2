//! Reads the playground of the start page, if the folder of lessons has its file.

use std::rc::Rc;

use lockscope_lesson::{FileKind, Lesson, has_only_scenarios};
use lockscope_playground::{Play, Playground, check};

use super::files::Files;
use super::folder::{BUILT_IN_HINT, Folder, PLAYGROUND};
use super::lessons::complaint;

/// The packed scenario, which the program fetches.
pub const PACKED: &str = "playground.json";

/// Reads a folder's playground, and plays its guided rounds and scenarios. `None` if it has none.
/// A file with only scenarios adds to the playground of `built_in`.
///
/// # Errors
/// The mistakes of the file, one to a line.
pub fn read(
    folder: &Folder,
    built_in: &Folder,
    warnings: &mut Vec<String>,
) -> Result<Option<Playground>, String> {
    match folder.text(PLAYGROUND)? {
        Some(text) if is_meant(&text) => {
            read_file(folder, PLAYGROUND, built_in, warnings).map(Some)
        }
        _ => Ok(None),
    }
}

/// Like [`read`], for a playground's file of any name.
///
/// # Errors
/// The mistakes of the file, one to a line.
pub fn read_file(
    folder: &Folder,
    name: &str,
    built_in: &Folder,
    warnings: &mut Vec<String>,
) -> Result<Playground, String> {
    // A playground with tabs may be in any form that a lesson can have.
    let kinds = [FileKind::Playground, FileKind::Scenario, FileKind::Lesson];
    if let Some(why) = folder.kind(name).refusal(&kinds, FileKind::Playground.noun()) {
        return Err(folder.blame(name, &why));
    }
    let adds = is_addition(folder, name);
    let (base, base_name) = if adds { (built_in, PLAYGROUND) } else { (folder, name) };
    let mut file = Playground::of(runnable(base, base_name)?);
    check(&file.lesson).map_err(|why| base.blame(base_name, &why))?;
    if adds {
        add_scenarios(&mut file, built_in, PLAYGROUND)?;
    }
    warnings.extend(add_scenarios(&mut file, folder, name)?);
    Ok(file)
}

/// Returns the scenarios that a file adds to the built-in playground, as the variants of a lesson,
/// and the mistakes in their stops. See [`Playground::runs_of_scenarios`].
///
/// # Errors
/// The file cannot be parsed, or a scenario cannot be started.
pub fn runs_of_scenarios(text: &str, built_in: &Folder) -> Result<(Lesson, Vec<String>), String> {
    Playground::of(runnable(built_in, PLAYGROUND)?).runs_of_scenarios(text)
}

/// Whether a file only adds scenarios to the built-in playground, and defines no tabs.
fn is_addition(folder: &Folder, name: &str) -> bool {
    folder.text(name).is_ok_and(|text| text.is_some_and(|text| has_only_scenarios(&text)))
}

/// Returns the warnings.
fn add_scenarios(
    file: &mut Playground,
    folder: &Folder,
    name: &str,
) -> Result<Vec<String>, String> {
    let named = |message: String| folder.blame(name, &message);
    let warnings = file.add_scenarios(&folder.text(name)?.unwrap_or_default()).map_err(named)?;
    Ok(warnings.into_iter().map(named).collect())
}

fn runnable(folder: &Folder, name: &str) -> Result<Lesson, String> {
    folder.draft(name)?.runnable().map_err(|errors| complaint(&folder.shown(name), &errors))
}

/// Packs the playground's earlier editions, so that old links still open the same runs. If `own`
/// only adds scenarios, they are added to each edition of `built_in`, because links to them also
/// name an edition.
fn add_earlier(
    own: &Folder,
    built_in: &Folder,
    newest: u32,
    files: &mut Files,
) -> Result<(), String> {
    let folder = if is_addition(own, PLAYGROUND) { built_in } else { own };
    for edition in 1..newest {
        let name = format!("earlier/playground-{edition}.toml");
        if folder.text(&name)?.is_some() {
            let mut earlier = Playground::of(Lesson { edition, ..runnable(folder, &name)? });
            add_scenarios(&mut earlier, folder, &name)?;
            if is_addition(own, PLAYGROUND) {
                // Ignore errors: no link can exist to a scenario that never worked in this edition.
                let _ = add_scenarios(&mut earlier, own, PLAYGROUND);
            }
            earlier.link_lessons(&[]);
            files.insert(format!("playground.{edition}.json"), earlier.pack().into());
        }
    }
    Ok(())
}

/// Whether a file looks like a playground. A folder from an earlier release may have an unrelated
/// file with the same name.
pub(crate) fn is_meant(text: &str) -> bool {
    text.contains("scenario")
}

/// Packs the playground of the first folder that has one. Returns its first moment.
pub fn add(
    folders: &[&Folder],
    built_in: &Folder,
    lessons: &[Lesson],
    files: &mut Files,
    warnings: &mut Vec<String>,
) -> Result<Option<Play>, String> {
    let found = folders
        .iter()
        .find_map(|folder| Some((folder, read(folder, built_in, warnings).transpose()?)));
    let Some((folder, file)) = found else { return Ok(None) };
    let mut file = file?;
    let text = folder.text(PLAYGROUND)?.unwrap_or_default();
    // A built-in scenario may lead to a lesson that this site lacks, which deserves no warning.
    for id in file.link_lessons(lessons).iter().filter(|id| text.contains(*id)) {
        warnings.push(format!(
            "{}: there is no lesson `{id}`, so no scenario leads to it. {BUILT_IN_HINT}",
            folder.shown(PLAYGROUND)
        ));
    }
    let file = Rc::new(file);
    add_earlier(folder, built_in, file.lesson.edition, files)?;
    Ok(Play::open(&file, 0, false).inspect(|_| _ = files.insert(PACKED.into(), file.pack().into())))
}

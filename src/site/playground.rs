//! Reads the playground of the start page, if the folder of lessons has its file.

use std::rc::Rc;

use lockscope_lesson::{FileKind, Lesson, has_only_scenarios};
use lockscope_playground::{Mode, Play, Playground, check};

use super::files::Files;
use super::findings::Findings;
use super::folder::{Folder, PLAYGROUND, complaint};
use super::puzzles;

/// The packed scenario, which the program fetches.
pub const PACKED: &str = "playground.json";
/// The first edition to which authors could add scenarios.
const OLDEST_FALLBACK: u32 = 3;

/// Plays an author's playground, and adds the result to the findings.
pub fn read_own(folder: &Folder, built_in: &Folder, found: &mut Findings) -> Option<Playground> {
    let mut warnings = Vec::new();
    let playground = found.keep(read(folder, built_in, &mut warnings))??;
    let but = if warnings.is_empty() { "" } else { ", but see the warnings above" };
    let file = folder.shown(PLAYGROUND);
    found.tested.push(format!("{file}: every scenario passed, with its assertions{but}"));
    found.warnings.append(&mut warnings);
    Some(playground)
}

/// Reads a folder's playground, and plays its guided rounds and scenarios. `None` if it has none.
/// A file with only scenarios adds to the playground of `built_in`.
///
/// # Errors
/// The mistakes of the file, one to a line.
fn read(
    folder: &Folder,
    built_in: &Folder,
    warnings: &mut Vec<String>,
) -> Result<Option<Playground>, String> {
    let name = PLAYGROUND;
    if !folder.uses(name)? {
        return Ok(None);
    }
    // A playground with tabs may be in any form that a lesson can have.
    let kinds = [FileKind::Playground, FileKind::Scenario, FileKind::Lesson];
    if let Some(why) = folder.kind(name).refusal(&kinds, FileKind::Playground.noun()) {
        return Err(folder.blame(name, &why));
    }
    let file = if is_addition(folder, name) {
        read_addition(folder, name, built_in, warnings)?
    } else {
        let mut file = Playground::of(folder.scenario(name)?);
        check(&file.lesson).map_err(|why| folder.blame(name, &why))?;
        let failed = lockscope_lesson::check(&file.lesson).failed;
        if !failed.is_empty() {
            return Err(complaint(&folder.shown(name), &failed));
        }
        warnings.extend(add_scenarios(&mut file, folder, name)?);
        file
    };
    let unsolvable = puzzles::warnings(&file.lesson, &folder.text(name)?.unwrap_or_default());
    warnings.extend(unsolvable.iter().flatten().map(|warning| folder.blame(name, warning)));
    Ok(Some(file))
}

/// Adds an author's scenarios to the built-in playground. Scenarios that were written for earlier
/// runs may fail on today's, so they get the newest edition that they pass.
fn read_addition(
    folder: &Folder,
    name: &str,
    built_in: &Folder,
    warnings: &mut Vec<String>,
) -> Result<Playground, String> {
    let mut file = Playground::of(built_in.scenario(PLAYGROUND)?);
    add_scenarios(&mut file, built_in, PLAYGROUND)?;
    let newest = file.lesson.edition;
    let mistake = match add_scenarios(&mut file, folder, name) {
        Ok(own) => {
            warnings.extend(own);
            return Ok(file);
        }
        Err(mistake) => mistake,
    };
    let Some(edition) = edition_passed(&folder.text(name)?.unwrap_or_default(), built_in, newest)
    else {
        return Err(mistake);
    };
    warnings.push(format!(
        "{mistake}. The scenarios pass on edition {edition} of the built-in playground, so the \
         site uses that. Correct them to get edition {newest}"
    ));
    let mut file = earlier_edition(built_in, edition)?.ok_or(mistake)?;
    warnings.extend(add_scenarios(&mut file, folder, name)?);
    Ok(file)
}

/// The newest built-in edition below `limit` on which the scenarios in `text` pass.
fn edition_passed(text: &str, built_in: &Folder, limit: u32) -> Option<u32> {
    (OLDEST_FALLBACK..limit).rev().find(|edition| {
        let earlier = earlier_edition(built_in, *edition).ok().flatten();
        earlier.is_some_and(|mut earlier| earlier.add_scenarios(text).is_ok())
    })
}

fn earlier_name(edition: u32) -> String {
    format!("earlier/playground-{edition}.toml")
}

/// An earlier edition of a folder's playground, with its own scenarios. `None` if it is not kept.
fn earlier_edition(folder: &Folder, edition: u32) -> Result<Option<Playground>, String> {
    let name = earlier_name(edition);
    if folder.text(&name)?.is_none() {
        return Ok(None);
    }
    let mut file = Playground::of(folder.scenario(&name)?);
    file.lesson.edition = edition;
    add_scenarios(&mut file, folder, &name)?;
    Ok(Some(file))
}

/// Returns the scenarios that a file adds to the built-in playground, as the variants of a lesson,
/// and the mistakes in their stops. See [`Playground::runs_of_scenarios`].
///
/// # Errors
/// The file cannot be parsed, or a scenario cannot be started.
pub fn runs_of_scenarios(text: &str, built_in: &Folder) -> Result<(Lesson, Vec<String>), String> {
    let newest = built_in.scenario(PLAYGROUND)?;
    let passes = Playground::of(newest.clone()).add_scenarios(text).is_ok();
    let tabs = match (!passes).then(|| edition_passed(text, built_in, newest.edition)).flatten() {
        Some(edition) => built_in.scenario(&earlier_name(edition))?,
        None => newest,
    };
    Playground::of(tabs).runs_of_scenarios(text)
}

/// Adds a playground's scenarios to its own `tabs` as variants, and returns their first mistake.
pub fn add_runs_of_scenarios(tabs: &mut Lesson, text: &str) -> Option<String> {
    let mut playground = Playground::of(tabs.clone());
    if let Ok((runs, _)) = playground.runs_of_scenarios(text) {
        for mut run in runs.variants {
            // The tab has the name of its unnamed scenario.
            if playground.lesson.variant(&run.name).is_some() {
                run.name.push('.');
            }
            tabs.variants.push(run);
        }
    }
    playground.add_scenarios(text).err()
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
        if let Some(mut earlier) = earlier_edition(folder, edition)? {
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

/// Packs the author's `own` playground, or else the built-in one if it is among the site's
/// `folders`. Returns its first moment.
pub fn add(
    own: Option<Playground>,
    folders: &[&Folder],
    built_in: &Folder,
    lessons: &[Lesson],
    files: &mut Files,
) -> Result<Option<Play>, String> {
    let (folder, file) = match (own, folders) {
        (None, [_, other]) => (*other, read(other, built_in, &mut Vec::new())?),
        (own, _) => (folders[0], own),
    };
    let Some(mut file) = file else { return Ok(None) };
    file.link_lessons(lessons);
    let file = Rc::new(file);
    add_earlier(folder, built_in, file.lesson.edition, files)?;
    Ok(Play::open(&file, 0, Mode::Story)
        .inspect(|_| _ = files.insert(PACKED.into(), file.pack().into())))
}

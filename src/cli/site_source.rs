//! What `check`, `serve` and `build` share: the folder of lessons that they read.

use std::path::Path;

use lockscope_site::{Base, Findings, Folder, Outline};

use super::built_in;
use super::claims::{Attack, Claims};

/// The folder that a site is made of.
pub struct SiteSource<'a> {
    /// The user's folder, or `None` for the built-in lessons.
    pub folder: Option<&'a str>,
}

impl<'a> SiteSource<'a> {
    /// The folder that a command's arguments name.
    pub fn of(folder: Option<&'a str>, command: &str) -> Result<SiteSource<'a>, String> {
        match folder {
            None => Ok(SiteSource { folder: has_course(".").then_some(".") }),
            Some(name) if Path::new(name).is_dir() => Ok(SiteSource { folder }),
            Some(file) if Path::new(file).exists() => Err(format!(
                "{file} is a file. `lockscope {command}` takes the folder that it is in."
            )),
            Some(name) => Err(format!("There is no folder {name}. `lockscope new` starts one.")),
        }
    }

    /// Reads the user's folder, or else the built-in lessons.
    pub fn read(&self, base: Result<Base, String>, found: &mut Findings) -> Option<Outline> {
        let folder = self.folder.map_or_else(built_in::lessons, |own| Folder::Disk(own.into()));
        read_folder(base, &folder, found)
    }
}

/// The one reading of a folder. `None` if `found` has errors.
pub fn read_folder(
    base: Result<Base, String>,
    folder: &Folder,
    found: &mut Findings,
) -> Option<Outline> {
    let base = base.map_err(|why| found.errors.push(why)).ok()?;
    let outline = Outline::read(base, folder, &built_in::lessons(), found)?;
    let is_empty =
        outline.lessons.is_empty() && found.problems.is_empty() && found.tested.is_empty();
    if is_empty && !matches!(folder, Folder::Trial(..)) {
        let path = folder.shown("");
        let path = path.trim_end_matches(['/', '\\']);
        found.errors.push(format!("{path}: there is no lesson in this folder"));
        return None;
    }
    Some(outline)
}

/// Tests the claims of a site's files. Returns all that keeps it from being published, and the
/// warnings, a line each.
pub fn verdict(found: Findings) -> (Vec<String>, Vec<String>) {
    let Claims { failures, warnings, .. } = Claims::of(&found, Attack::UntilSolved);
    let errors = found.errors.iter().flat_map(|file| file.lines()).map(String::from);
    (errors.chain(failures).collect(), [found.warnings, warnings].concat())
}

/// Whether a folder has a course file, and so holds somebody's own lessons.
pub fn has_course(folder: &str) -> bool {
    Folder::Disk(folder.into()).spelling("course.toml").is_some()
}

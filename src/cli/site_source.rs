//! What `serve` and `build` share: the folder of lessons that they make a site of.

use std::path::Path;

use lockscope_site::{Base, Folder, Outline};

use super::built_in;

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

    /// Reads the lessons.
    ///
    /// # Errors
    /// The mistakes of the first wrong file, one to a line.
    pub fn outline(&self, base: Base) -> Result<Outline, String> {
        let built_in = built_in::lessons();
        let own = self.folder.map(|folder| Folder::Disk(folder.into()));
        Outline::new(base, own.as_ref().unwrap_or(&built_in), &built_in)
    }

    /// The folder whose lessons need a check. A course may consist of built-in lessons alone.
    pub fn to_check(&self, outline: Option<&Outline>) -> Option<&'a str> {
        let has_lessons = outline.is_some_and(|outline| !outline.lessons.is_empty());
        let is_empty =
            |folder: &str| Folder::Disk(folder.into()).list().is_ok_and(|l| l.lessons.is_empty());
        self.folder.filter(|folder| !(has_lessons && is_empty(folder)))
    }
}

/// Whether a folder has a course file, and so holds somebody's own lessons.
pub fn has_course(folder: &str) -> bool {
    Folder::Disk(folder.into()).spelling("course.toml").is_some()
}

/// Adds the error of a build to the problems that a check has found. Both report the first wrong file.
pub fn add_unsaid(error: Option<&str>, problems: &mut Vec<String>) {
    for line in error.unwrap_or_default().lines().map(String::from) {
        if !problems.contains(&line) {
            problems.push(line);
        }
    }
}

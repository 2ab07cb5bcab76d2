//! Puts a site together: first the pages of its lessons, then their way to the program.

use lockscope_lesson::Lesson;

use super::boot_tags::{self, Release};
use super::files::Files;
use super::folder::Folder;
use super::program::Program;
use super::scripts::{self, Imports};
use super::tools::{self, Tools};
use super::{index_page, lessons, offline};
use crate::pages::Course;

/// A site whose pages do not know the program yet. The program can compile meanwhile.
pub struct Site {
    /// The files so far.
    pub files: Files,
    /// The newest edition of each lesson.
    pub lessons: Vec<Lesson>,
    /// Remarks for the author that do not stop the build.
    pub warnings: Vec<String>,
    course: Course,
    tools: Tools,
    imports: Imports,
}

impl Site {
    /// Adds the pages of a folder's lessons to a base. The folder's course can ask for those of
    /// `built_in` too.
    ///
    /// # Errors
    /// The mistakes of a file, one to a line.
    pub fn new(mut files: Files, folder: &Folder, built_in: &Folder) -> Result<Site, String> {
        let mut course = index_page::course(folder)?;
        let folders = if course.built_in_lessons { vec![folder, built_in] } else { vec![folder] };
        let mut lessons = lessons::pack_lessons(&folders, &mut files)?;
        let imports = scripts::version_imports(&mut files);
        lessons::pages(&lessons, &mut files)?;
        lessons.retain(|lesson| lesson.newest_edition.is_none());
        if course.built_in_lessons {
            course.borrow_groups(index_page::course(built_in)?, &lessons);
        }
        let tools = tools::add(&folders, &lessons, &mut files)?;
        index_page::add(&course, &lessons, &tools.all, &mut files)?;
        let place = folder.shown(index_page::COURSE);
        let unknown =
            |id| format!("{place}: there is no lesson `{id}`, so the page leaves it out.");
        let warnings = course.unknown_lessons(&lessons).into_iter().map(unknown).collect();
        Ok(Site { files, lessons, warnings, course, tools, imports })
    }

    /// Connects the pages to the program, whose files must be among the site's by now.
    /// With `offline`, a browser saves the site. It then shows a change only at its second visit.
    ///
    /// # Errors
    /// The base lacks a file.
    pub fn finish(&mut self, program: &Program, offline: bool) -> Result<(), String> {
        let Site { files, lessons, course, tools, imports, .. } = self;
        let address = course.address.as_deref();
        let release = Release { program, imports, lessons, tools, address, offline };
        let id = boot_tags::write(&release, files)?;
        if offline { offline::list_release(&id, imports, files) } else { Ok(()) }
    }
}

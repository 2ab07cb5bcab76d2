//! Writes a whole site: first all its pages, then their way to the program.

use lockscope_lesson::Lesson;

use crate::files::Files;
use crate::layout::Layout;
use crate::outline::Outline;
use crate::program::Program;
use crate::{boot_tags, lessons, offline};

/// A site with all its pages. They do not know the program yet.
pub struct Site {
    /// The files so far.
    pub files: Files,
    /// The newest edition of each lesson.
    pub lessons: Vec<Lesson>,
    layout: Layout,
}

impl Outline {
    /// Writes every page.
    ///
    /// # Errors
    /// The file of a tool names a run that it cannot show.
    pub fn write(self) -> Result<Site, String> {
        let Outline { mut files, unwritten, lessons, layout, .. } = self;
        unwritten.write_all(&mut files)?;
        Ok(Site { files, lessons: lessons.to_vec(), layout })
    }
}

impl Site {
    /// Gives the site a public address, unless its course names one.
    pub fn default_address(&mut self, address: String) {
        self.layout.course.address.get_or_insert(address);
    }

    /// Names the repository for *Report a mistake*, unless the course names one.
    pub fn default_repository(&mut self, address: String) {
        self.layout.course.repository.get_or_insert(address);
    }

    /// Connects the pages to the program, whose files must be among the site's by now.
    /// With `offline`, a browser saves the site.
    ///
    /// # Errors
    /// The base lacks a file.
    pub fn finish(&mut self, program: &Program, offline: bool) -> Result<(), String> {
        let Site { files, lessons, layout, .. } = self;
        let lessons_version = lessons::version(files);
        let release = boot_tags::Release { layout, program, lessons, lessons_version, offline };
        let id = boot_tags::id(files);
        for path in Vec::from_iter(files.keys().filter(|path| path.ends_with(".html")).cloned()) {
            let page = String::from_utf8_lossy(&files[&path]);
            let page = boot_tags::complete(&path, &page, &id, &release, files)?;
            files.insert(path, page.into());
        }
        if offline { offline::list_release(&id, &release, files) } else { Ok(()) }
    }
}

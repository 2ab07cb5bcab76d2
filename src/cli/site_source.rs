//! What `serve` and `build` share: they check a folder of lessons, and make a site of it.

use std::path::Path;

use lockscope_site::{Folder, Site};

use super::args::Args;
use super::{built_in, check};

/// The folder that a site is made of.
pub struct SiteSource<'a> {
    /// The user's folder, or `None` for the built-in lessons.
    pub folder: Option<&'a str>,
}

/// The outcome of a build.
pub struct Built {
    /// The site, unless a file has errors. Failed assertions do not prevent it.
    pub site: Option<Site>,
    /// The errors and the failed assertions.
    pub problems: Vec<String>,
}

impl<'a> SiteSource<'a> {
    /// The folder that a command's arguments name.
    pub fn of(args: &Args<'a>, command: &str) -> Result<SiteSource<'a>, String> {
        match args.plain[..] {
            [] => Ok(SiteSource { folder: None }),
            [folder] if Path::new(folder).is_dir() => Ok(SiteSource { folder: Some(folder) }),
            [file] if Path::new(file).exists() => Err(format!(
                "{file} is a file. `lockscope {command}` takes the folder that it is in."
            )),
            [folder] => Err(format!("There is no folder {folder}. `lockscope new` starts one.")),
            _ => Err(format!(
                "`lockscope {command}` takes one FOLDER. Put quotes around a name with spaces."
            )),
        }
    }

    /// Builds the site. With `offline`, browsers save it.
    ///
    /// # Errors
    /// The program has no page.
    pub fn build(&self, offline: bool) -> Result<Built, String> {
        let (base, program) = built_in::base()?;
        let built_in = built_in::lessons();
        let own = self.folder.map(|folder| Folder::Disk(folder.into()));
        let site = Site::new(base, own.as_ref().unwrap_or(&built_in), &built_in)
            .and_then(|mut site| site.finish(&program, offline).map(|()| site));
        // A course may consist of built-in lessons alone.
        let is_empty = own.is_some_and(|own| own.list().is_ok_and(|all| all.lessons.is_empty()));
        let has_lessons = site.as_ref().is_ok_and(|site| !site.lessons.is_empty());
        let checked = self.folder.filter(|_| !(is_empty && has_lessons));
        let mut problems = checked.map(check::problems).unwrap_or_default();
        // The build stops at the first wrong file, and the check has reported that one already.
        let unsaid = site.as_ref().err().into_iter().flat_map(|message| message.lines());
        let unsaid: Vec<_> =
            unsaid.map(String::from).filter(|line| !problems.contains(line)).collect();
        problems.extend(unsaid);
        Ok(Built { site: site.ok(), problems })
    }
}

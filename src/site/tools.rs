//! Adds the advisor, the interview room and the sandbox, each if the folder of lessons has its file.

use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{self as lesson, Lesson};

use super::files::{Files, versioned};
use super::folder::Folder;
use super::lessons::complaint;
use crate::pages::tools::{self, Advisor, Interview};
use crate::pages::{Shell, Tool};

/// The style sheet that only these pages load.
pub const STYLE: &str = "tools.css";

/// The tools that a site has.
#[derive(Default)]
pub struct Tools {
    /// Each tool, for the start page.
    pub all: Vec<Tool>,
    /// The sandbox's lesson.
    pub sandbox: Option<Lesson>,
}

/// Adds the pages. `files` must already hold the style sheet and the icon.
pub fn add(folders: &[&Folder], lessons: &[Lesson], files: &mut Files) -> Result<Tools, String> {
    let (style, icon) = (versioned("style.css", files)?, versioned("favicon.svg", files)?);
    let shell = Shell { style: &style, icon: &icon, home: "index.html" };
    let mut all = Vec::new();
    let advisor = read(folders, "advisor.toml", |text| {
        let advisor = Advisor::parse(text, lessons)?;
        files.insert(
            Tool::Advisor.page().into(),
            tools::advisor_page(&advisor, lessons, &shell)?.into(),
        );
        all.push(Tool::Advisor);
        Ok(advisor)
    })?;
    read(folders, "interview.toml", |text| {
        let interview = Interview::parse(text, lessons)?;
        files.insert(
            Tool::Interview.page().into(),
            tools::interview_page(&interview, lessons, &shell)?.into(),
        );
        files.insert(
            CHEAT_SHEET.into(),
            tools::cheat_sheet(&interview, advisor.as_ref(), lessons, &shell)?.into(),
        );
        all.push(Tool::Interview);
        Ok(())
    })?;
    let sandbox = sandbox(folders)?;
    if let Some(sandbox) = &sandbox {
        let shell = Shell {
            style: &format!("../{style}"),
            icon: &format!("../{icon}"),
            home: "../index.html",
        };
        files.insert(Tool::Sandbox.page().into(), tools::sandbox_page(sandbox, &shell).into());
        files.insert(format!("lessons/{SANDBOX}.json"), lesson::pack(sandbox).into());
        all.push(Tool::Sandbox);
    }
    Ok(Tools { all, sandbox })
}

/// The page of the interview room's answers.
pub const CHEAT_SHEET: &str = "cheat-sheet.html";

/// The first folder that has this file, and the file's text.
fn find<'f>(folders: &[&'f Folder], name: &str) -> Result<Option<(&'f Folder, String)>, String> {
    let text =
        |folder: &&'f Folder| Some(folder.text(name).transpose()?.map(|text| (*folder, text)));
    folders.iter().find_map(text).transpose()
}

/// What `take` makes of a file's text, or `None` without the file.
fn read<T>(
    folders: &[&Folder],
    name: &str,
    take: impl FnOnce(&str) -> Result<T, String>,
) -> Result<Option<T>, String> {
    let Some((folder, text)) = find(folders, name)? else { return Ok(None) };
    take(&text).map(Some).map_err(|why| format!("{}: {why}", folder.shown(name)))
}

/// The sandbox is a scenario without a story, so it only has to run.
fn sandbox(folders: &[&Folder]) -> Result<Option<Lesson>, String> {
    let name = "sandbox.toml";
    let Some((folder, _)) = find(folders, name)? else { return Ok(None) };
    let lesson = folder.draft(name)?.runnable();
    let lesson = lesson.map_err(|errors| complaint(&folder.shown(name), &errors))?;
    Ok(Some(Lesson { id: SANDBOX.into(), ..lesson }))
}

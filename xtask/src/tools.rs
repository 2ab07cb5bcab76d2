//! Adds the advisor, the interview room and the sandbox, each if the folder of lessons has its file.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use lockscope::documents::tools::{self, Advisor, Interview};
use lockscope::documents::{Shell, Tool};
use lockscope::lesson::{self, Lesson, ReadError};
use lockscope::sandbox::SANDBOX;

use crate::files::{Files, versioned};
use crate::lessons::complaint;
use crate::workspace::about;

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
pub fn add(folder: &Path, lessons: &[Lesson], files: &mut Files) -> Result<Tools, String> {
    let (style, icon) = (versioned("style.css", files)?, versioned("favicon.svg", files)?);
    let shell = Shell { style: &style, icon: &icon, home: "index.html" };
    let mut all = Vec::new();
    let advisor = read(&folder.join("advisor.toml"), |text| {
        let advisor = Advisor::parse(text, lessons)?;
        files.insert(
            Tool::Advisor.page().into(),
            tools::advisor_page(&advisor, lessons, &shell)?.into(),
        );
        all.push(Tool::Advisor);
        Ok(advisor)
    })?;
    read(&folder.join("interview.toml"), |text| {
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
    let sandbox = sandbox(&folder.join("sandbox.toml"))?;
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

/// What `take` makes of a file's text, or `None` without the file.
fn read<T>(path: &Path, take: impl FnOnce(&str) -> Result<T, String>) -> Result<Option<T>, String> {
    match fs::read_to_string(path) {
        Ok(text) => take(&text).map(Some).map_err(|why| format!("{}: {why}", path.display())),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(about(path)(error)),
    }
}

/// The sandbox is a scenario without a story, so it only has to run.
fn sandbox(path: &Path) -> Result<Option<Lesson>, String> {
    if !path.exists() {
        return Ok(None);
    }
    let draft = lesson::draft(&path.to_string_lossy()).map_err(ReadError::Unreadable);
    let lesson = draft.and_then(|draft| draft.runnable().map_err(ReadError::Wrong));
    Ok(Some(Lesson { id: SANDBOX.into(), ..lesson.map_err(|error| complaint(path, &error))? }))
}

//! Adds the advisor, the interview room and the sandbox, each if the folder of lessons has its file.

use std::collections::BTreeMap;
use std::sync::Arc;

use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{self as lesson, FileKind, Lesson};
use lockscope_problem::Problem;

use super::files::Files;
use super::folder::Folder;
use super::lessons::{complaint, gather};
use crate::index_page::course;
use crate::pages::tools::{self, Advisor, CHEAT_SHEET, Interview, MODEL_ANSWERS, Plan};
use crate::pages::{Shell, Tool};
use crate::unwritten::Unwritten;

const ADVISOR: &str = "advisor.toml";
const DESIGNS: &str = "designs/";

/// The tools that a site has.
#[derive(Default)]
pub struct Tools {
    /// Each tool, for the start page.
    pub all: Vec<Tool>,
    room: Option<Arc<ToolFile<Interview>>>,
    /// The sandbox's lesson.
    pub sandbox: Option<Lesson>,
    /// The scenarios of the advisor's designs.
    pub designs: Vec<Lesson>,
}

impl Tools {
    /// The interview room's questions.
    pub fn interview(&self) -> Option<&Interview> {
        self.room.as_ref().map(|file| &file.content)
    }

    /// Adds the interview room's page. This is separate from [`add`], because the study plan
    /// depends on which other pages the site has.
    pub fn add_interview_page(&self, plan: Plan, unwritten: &mut Unwritten) {
        let Some(room) = self.room.clone() else { return };
        unwritten.add(Tool::Interview.page(), move |shell| {
            room.blamed(tools::room_with_plan(&room.content, &plan, &room.lessons, shell))
        });
    }
}

/// Adds the tools' pages, except for the interview room's. `hides` says whether an author's lesson
/// overrides a built-in one.
pub fn add(
    folders: &[&Folder],
    lessons: &Arc<[Lesson]>,
    mut hides: bool,
    problems: &[Problem],
    files: &mut Files,
    unwritten: &mut Unwritten,
    warnings: &mut Vec<String>,
) -> Result<Tools, String> {
    let mut all = Vec::new();
    let mut designs = designs(folders)?;
    hides |= designs
        .extract_if(.., |design| lessons.iter().any(|lesson| lesson.id == design.id))
        .count()
        > 0;
    for design in &designs {
        add_scenario(design.clone(), files, unwritten)?;
    }
    let lessons: &Arc<[Lesson]> = &lessons.iter().chain(&designs).cloned().collect();
    // Only writing a page shows whether its runs exist. That takes seconds, so it usually waits.
    let trial = Shell { style: "", icon: "", home: "" };
    let advisor = ToolFile::read(folders, ADVISOR, lessons, warnings, |text, lessons| {
        let advisor = Advisor::parse(text, lessons)?;
        hides.then(|| tools::advisor_page(&advisor, lessons, &trial)).transpose()?;
        Ok(advisor)
    })?;
    if let Some(file) = advisor.clone() {
        all.push(Tool::Advisor);
        unwritten.add(Tool::Advisor.page(), move |shell| {
            file.blamed(tools::advisor_page(&file.content, &file.lessons, shell))
        });
    }
    let room = ToolFile::read(folders, "interview.toml", lessons, warnings, |text, lessons| {
        let room = Interview::parse(text, lessons)?.with_problems(problems)?;
        hides.then(|| tools::interview_page(&room, lessons, &trial)).transpose()?;
        hides.then(|| tools::cheat_sheet(&room, None, lessons, &trial)).transpose()?;
        Ok(room)
    })?;
    if let Some(file) = room.clone() {
        all.push(Tool::Interview);
        let answers = file.clone();
        unwritten.add(MODEL_ANSWERS, move |shell| {
            Ok(tools::model_answers(&answers.content, None, shell))
        });
        unwritten.add(CHEAT_SHEET, move |shell| {
            let advisor = advisor.as_ref().map(|advisor| &advisor.content);
            file.blamed(tools::cheat_sheet(&file.content, advisor, &file.lessons, shell))
        });
    }
    let sandbox = sandbox(folders)?;
    if let Some(sandbox) = sandbox.clone() {
        all.push(Tool::Sandbox);
        files.insert(format!("lessons/{SANDBOX}.json"), lesson::pack(&sandbox).into());
        unwritten.add(Tool::Sandbox.page(), move |shell| Ok(tools::sandbox_page(&sandbox, shell)));
    }
    Ok(Tools { all, room, sandbox, designs })
}

/// Checks a folder's interview questions or its advisor's file against its lessons.
pub fn check_file(
    kind: FileKind,
    folder: &Folder,
    name: &str,
    built_in: &Folder,
) -> Result<(), String> {
    let text = folder.text_of_kind(name, kind)?;
    let folders =
        if course(folder)?.built_in_lessons { vec![folder, built_in] } else { vec![folder] };
    let lessons = [gather(&folders, &mut Vec::new())?.0, designs(&folders)?].concat();
    let lessons =
        Vec::from_iter(lessons.into_iter().filter(|lesson| lesson.newest_edition.is_none()));
    let parsed = match kind {
        FileKind::Advisor => Advisor::parse(&text, &lessons).map(drop),
        _ => Interview::parse(&text, &lessons).map(drop),
    };
    parsed.map_err(|why| folder.blame(name, &why))
}

/// Adds the page that opens a scenario without a story.
pub fn add_scenario(
    scenario: Lesson,
    files: &mut Files,
    unwritten: &mut Unwritten,
) -> Result<(), String> {
    let id = scenario.id.clone();
    if files.insert(format!("lessons/{id}.json"), lesson::pack(&scenario).into()).is_some() {
        return Err(format!(
            "A scenario of the advisor or of an article has the id `{id}`, which is taken."
        ));
    }
    unwritten
        .add(format!("lessons/{id}.html"), move |shell| Ok(tools::scenario_page(&scenario, shell)));
    Ok(())
}

/// The first folder that has this file, and the file's text.
fn find<'f>(folders: &[&'f Folder], name: &str) -> Result<Option<(&'f Folder, String)>, String> {
    let text =
        |folder: &&'f Folder| Some(folder.text(name).transpose()?.map(|text| (*folder, text)));
    folders.iter().find_map(text).transpose()
}

/// A tool's parsed file, with the lessons that it refers to.
struct ToolFile<T> {
    place: String,
    content: T,
    lessons: Arc<[Lesson]>,
}

impl<T> ToolFile<T> {
    /// `None` if no folder has the file. A built-in tool may need a lesson or problem that one of
    /// the author's hides. The author cannot mend that tool, so the site does without it.
    fn read(
        folders: &[&Folder],
        name: &str,
        lessons: &Arc<[Lesson]>,
        warnings: &mut Vec<String>,
        parse: impl Fn(&str, &[Lesson]) -> Result<T, String>,
    ) -> Result<Option<Arc<ToolFile<T>>>, String> {
        let Some((folder, _)) = find(folders, name)? else { return Ok(None) };
        let kind = FileKind::named(name).unwrap_or(FileKind::Unknown);
        let (text, place) = (folder.text_of_kind(name, kind)?, folder.shown(name));
        match parse(&text, lessons) {
            Ok(content) => {
                Ok(Some(Arc::new(ToolFile { place, content, lessons: lessons.clone() })))
            }
            Err(why) if std::ptr::eq(folder, folders[0]) => Err(folder.blame(name, &why)),
            Err(why) => {
                warnings.push(format!(
                    "The site leaves out {place}, because one of your ids hides what it needs: {why}"
                ));
                Ok(None)
            }
        }
    }

    /// Puts the file's name before an error.
    fn blamed(&self, page: Result<String, String>) -> Result<String, String> {
        page.map_err(|why| format!("{}: {why}", self.place))
    }
}

fn sandbox(folders: &[&Folder]) -> Result<Option<Lesson>, String> {
    let name = "sandbox.toml";
    let Some((folder, _)) = find(folders, name)? else { return Ok(None) };
    let mut sandbox = scenario(folder, name)?;
    sandbox.id = SANDBOX.into();
    Ok(Some(sandbox))
}

/// The scenarios beside each advisor's file. An earlier folder hides the same file of a later one.
fn designs(folders: &[&Folder]) -> Result<Vec<Lesson>, String> {
    let mut designs = BTreeMap::new();
    for folder in folders.iter().rev() {
        if folder.text(ADVISOR)?.is_none() {
            continue;
        }
        for name in folder.list()?.others {
            if name.starts_with(DESIGNS) && name.rsplit('.').next() == Some("toml") {
                designs.insert(name.clone(), scenario(folder, &name)?);
            }
        }
    }
    Ok(designs.into_values().collect())
}

/// A scenario has no story, so it only has to run.
pub fn scenario(folder: &Folder, name: &str) -> Result<Lesson, String> {
    folder.draft(name)?.runnable().map_err(|errors| complaint(&folder.shown(name), &errors))
}

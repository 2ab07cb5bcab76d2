//! Adds the advisor, the interview room and the sandbox, each if the folder of lessons has its file.

use std::collections::BTreeMap;
use std::sync::Arc;

use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{self as lesson, FileKind, Lesson};

use super::files::Files;
use super::findings::Findings;
use super::folder::Folder;
use crate::pages::Tool;
use crate::pages::tools::{self, Advisor, Answers, CHEAT_SHEET, Interview, MODEL_ANSWERS, Plan};
use crate::unwritten::Unwritten;

const ADVISOR: &str = "advisor.toml";
pub const INTERVIEW: &str = "interview.toml";
const DESIGNS: &str = "designs/";

/// The tools that a site has.
#[derive(Default)]
pub struct Tools {
    /// Each tool, for the start page.
    pub all: Vec<Tool>,
    room: Option<Arc<ToolFile<Interview>>>,
    advisor: Option<Arc<ToolFile<Advisor>>>,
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

    /// The paths of the tools' pages.
    pub fn pages(&self) -> impl Iterator<Item = &str> {
        let answers = self.room.iter().flat_map(|_| [MODEL_ANSWERS, CHEAT_SHEET]);
        self.all.iter().map(|tool| tool.page()).chain(answers)
    }

    /// Adds the interview room's pages. This is separate from [`add`], because their links depend
    /// on which other pages the site has.
    pub fn add_interview_pages(&self, plan: Plan, unwritten: &mut Unwritten) {
        let Some(room) = &self.room else { return };
        let plan = Arc::new(plan);
        for path in [Tool::Interview.page(), MODEL_ANSWERS, CHEAT_SHEET] {
            let (room, plan, advisor) = (room.clone(), plan.clone(), self.advisor.clone());
            unwritten.add(path, move |shell| {
                let answers =
                    Answers { interview: &room.content, plan: &plan, lessons: &room.lessons };
                let advisor = advisor.as_ref().map(|file| &file.content);
                room.blamed(match path {
                    MODEL_ANSWERS => answers.page(None, shell),
                    CHEAT_SHEET => tools::cheat_sheet(&answers, advisor, shell),
                    _ => tools::interview_page(&answers, shell),
                })
            });
        }
    }
}

/// Adds the tools' pages, except for the interview room's.
pub fn add(
    folders: &[&Folder],
    lessons: &[Lesson],
    files: &mut Files,
    unwritten: &mut Unwritten,
    found: &mut Findings,
) -> Result<Tools, String> {
    let mut all = Vec::new();
    let mut designs = designs(folders)?;
    let hidden = designs.extract_if(.., |design| lessons.iter().any(|one| one.id == design.id));
    found.warnings.extend(hidden.map(|Lesson { id, .. }| {
        format!("A lesson has the id `{id}`, so the site leaves out the advisor's scenario with that id.")
    }));
    for design in &designs {
        add_scenario(design.clone(), files, unwritten)?;
    }
    let lessons: &Arc<[Lesson]> = &lessons.iter().chain(&designs).cloned().collect();
    let advisor = ToolFile::read(folders, ADVISOR, lessons, found, Advisor::parse);
    if let Some(file) = advisor.clone() {
        all.push(Tool::Advisor);
        unwritten.add(Tool::Advisor.page(), move |shell| {
            file.blamed(tools::advisor_page(&file.content, &file.lessons, shell))
        });
    }
    let room = ToolFile::read(folders, INTERVIEW, lessons, found, Interview::parse);
    all.extend(room.is_some().then_some(Tool::Interview));
    let sandbox = sandbox(folders)?;
    if let Some(sandbox) = sandbox.clone() {
        all.push(Tool::Sandbox);
        files.insert(format!("lessons/{SANDBOX}.json"), lesson::pack(&sandbox).into());
        unwritten.add(Tool::Sandbox.page(), move |shell| Ok(tools::scenario_page(&sandbox, shell)));
    }
    Ok(Tools { all, room, advisor, sandbox, designs })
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

/// The first folder that has this file.
fn find<'f>(folders: &[&'f Folder], name: &str) -> Result<Option<&'f Folder>, String> {
    let has_it = |folder: &&'f Folder| Some(folder.text(name).transpose()?.map(|_| *folder));
    folders.iter().find_map(has_it).transpose()
}

/// A tool's parsed file, with the lessons that it refers to.
struct ToolFile<T> {
    place: String,
    content: T,
    lessons: Arc<[Lesson]>,
}

impl<T> ToolFile<T> {
    /// `None` if no folder has the file, or if it has mistakes. A built-in tool may need a lesson
    /// that one of the author's hides. The author cannot fix that tool, so the site does without it.
    fn read(
        folders: &[&Folder],
        name: &str,
        lessons: &Arc<[Lesson]>,
        found: &mut Findings,
        parse: impl Fn(&str, &[Lesson]) -> Result<T, String>,
    ) -> Option<Arc<ToolFile<T>>> {
        let folder = found.keep(find(folders, name))??;
        let kind = FileKind::named(name).unwrap_or(FileKind::Unknown);
        let (text, place) = (found.keep(folder.text_of_kind(name, kind))?, folder.shown(name));
        match parse(&text, lessons) {
            Ok(content) => {
                return Some(Arc::new(ToolFile { place, content, lessons: lessons.clone() }));
            }
            Err(why) if std::ptr::eq(folder, folders[0]) => {
                found.errors.push(folder.blame(name, &why))
            }
            Err(why) => found.warnings.push(format!(
                "The site leaves out {place}, because one of your ids hides what it needs: {}",
                why.lines().next().unwrap_or_default()
            )),
        }
        None
    }

    /// Puts the file's name before an error.
    fn blamed(&self, page: Result<String, String>) -> Result<String, String> {
        page.map_err(|why| format!("{}: {why}", self.place))
    }
}

fn sandbox(folders: &[&Folder]) -> Result<Option<Lesson>, String> {
    let name = "sandbox.toml";
    let Some(folder) = find(folders, name)? else { return Ok(None) };
    let mut sandbox = folder.scenario(name)?;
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
                designs.insert(name.clone(), folder.scenario(&name)?);
            }
        }
    }
    Ok(designs.into_values().collect())
}

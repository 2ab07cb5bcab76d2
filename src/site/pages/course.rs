//! The format of `course.toml`, which arranges a site's lessons and cases, and helps to find them.

use std::collections::BTreeMap;

use lockscope_lesson::{Lesson, LessonTask};
use serde::{Deserialize, Serialize};

use super::card_picture::CardPicture;
use super::course_map::{Challenge, Chapter, ClassPlan};

/// How the start page presents the lessons. The default lists them all under one heading.
#[derive(Default, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Course {
    /// The site's public address. Most link previews need it to find their picture.
    pub address: Option<String>,
    /// The address of the repository in which *Report a mistake* opens an issue.
    pub(crate) repository: Option<String>,
    /// The start page's heading, in place of Lockscope's.
    pub title: Option<String>,
    /// The sentence under the heading.
    pub lead: Option<String>,
    /// Whether the site also has the lessons, cases and tools of Lockscope.
    pub built_in_lessons: bool,
    /// The language of the course's own lessons, as a tag such as `de` or `zh-Hans`.
    pub(crate) language: Option<String>,
    /// Whether the site has the teacher's sheets. The default is that it does.
    pub(crate) teacher_sheets: Option<bool>,
    /// Whether the site has the solutions of the course's own exercises. The default is that it does.
    pub(crate) exercise_solutions: Option<bool>,
    pub(super) links: Vec<OwnLink>,
    pub(super) start: Option<Start>,
    chapters: Vec<Chapter>,
    pub(super) groups: Vec<Group>,
    /// The ids of lessons to leave out of the lists. Their links still work.
    pub(crate) unlisted: Vec<String>,
    challenges: Vec<Challenge>,
    pub(super) plans: Vec<ClassPlan>,
    pub(super) paths: Vec<LearningPath>,
    /// By the id of the lesson.
    pictures: BTreeMap<String, CardPicture>,
    pub(super) causes: Vec<Cause>,
    /// By the part of a case's thread before `#`.
    pub(super) software: BTreeMap<String, Software>,
    pub(super) search: SearchWords,
}

/// A page beside the lessons.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tool {
    /// Leads from a few questions to a design.
    Advisor,
    /// Asks an interviewer's questions.
    Interview,
    /// An empty stage.
    Sandbox,
}

impl Tool {
    pub(crate) const ALL: [Tool; 3] = [Tool::Advisor, Tool::Interview, Tool::Sandbox];

    /// The tool's name in the course file.
    pub(super) const fn word(self) -> &'static str {
        match self {
            Tool::Advisor => "advisor",
            Tool::Interview => "interview",
            Tool::Sandbox => "sandbox",
        }
    }

    /// The tool's name.
    pub(crate) const fn title(self) -> &'static str {
        match self {
            Tool::Advisor => "Choose a design",
            Tool::Interview => "Interview",
            Tool::Sandbox => "Sandbox",
        }
    }

    /// The tool's file in the site.
    pub const fn page(self) -> &'static str {
        match self {
            Tool::Advisor => "advisor.html",
            Tool::Interview => "interview.html",
            Tool::Sandbox => "lessons/sandbox.html",
        }
    }
}

/// A link below the start page's heading.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct OwnLink {
    pub title: String,
    pub url: String,
}

/// The lesson that a first visit offers, and the words that offer it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Start {
    pub lesson: String,
    pub lead: String,
    pub button: String,
    /// The id of the part at which somebody enters who has finished the playground's first story.
    pub after_story: Option<String>,
}

/// Lessons under one heading.
#[derive(Default, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Group {
    pub title: String,
    #[serde(default)]
    pub lessons: Vec<String>,
    /// Tools, whose cards follow those of the lessons.
    #[serde(default)]
    pub tools: Vec<Tool>,
    /// Whether a path leaves these lessons out of its length.
    #[serde(default)]
    pub optional: bool,
    /// Whether the lessons are a list without pictures.
    #[serde(default)]
    pub compact: bool,
    /// Whether the last lesson leads to the start page, and not to the next group.
    #[serde(default)]
    pub stops: bool,
    /// The tool to which the last lesson leads instead.
    pub then: Option<Tool>,
}

/// A selection of lessons for one purpose.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LearningPath {
    pub id: String,
    pub title: String,
    pub hook: String,
    pub lead: String,
    /// Whether the lessons open in *Present*.
    #[serde(default)]
    pub present: bool,
    /// A tool that the path's door opens instead, if the site has it.
    pub door: Option<Tool>,
    pub groups: Vec<Group>,
}

/// Cases that go wrong for the same reason.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Cause {
    pub title: String,
    pub cases: Vec<String>,
}

/// What a report is about.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Software {
    pub name: String,
    /// The system that the software runs on, by which a reader filters the cases.
    pub system: Option<String>,
}

/// The words that people type into the search.
#[derive(Default, Debug, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct SearchWords {
    /// What an empty search offers.
    examples: Vec<String>,
    /// For a word that people type: the lessons' words for it, the closest first.
    synonyms: BTreeMap<String, Vec<String>>,
}

impl Course {
    /// A case's place on the page of the cases.
    pub(crate) fn place_of_case(&self, id: &str) -> usize {
        let mut cases = self.causes.iter().flat_map(|cause| &cause.cases);
        cases.position(|case| case == id).unwrap_or(usize::MAX)
    }

    /// Gives a course without groups the order of its chapters.
    pub(super) fn with_groups_of_chapters(mut self) -> Course {
        if self.groups.is_empty() && !self.chapters.is_empty() {
            self.groups = groups_of(&self.chapters);
        }
        self
    }

    pub(crate) fn path_ids(&self) -> Vec<String> {
        self.paths.iter().map(|path| path.id.clone()).collect()
    }

    /// Removes the plans' links to pages that the site lacks.
    pub(crate) fn keep_links(&mut self, has_page: impl Fn(&str) -> bool) {
        for step in self.plans.iter_mut().flat_map(|plan| &mut plan.steps) {
            step.page.take_if(|address| !has_page(address));
        }
    }

    /// The chapters whose core lesson exists, each with that lesson.
    pub(super) fn chapters_among<'l>(&self, lessons: &[&'l Lesson]) -> Vec<(&Chapter, &'l Lesson)> {
        let core =
            |chapter: &Chapter| lessons.iter().copied().find(|lesson| lesson.id == chapter.core);
        self.chapters.iter().filter_map(|chapter| Some((chapter, core(chapter)?))).collect()
    }

    /// If this is a chapter's core lesson, the chapter's number and the number of chapters.
    pub(crate) fn chapter_of(&self, id: &str, lessons: &[Lesson]) -> Option<(usize, usize)> {
        let chapters = self.chapters_among(&Vec::from_iter(lessons));
        Some((chapters.iter().position(|(_, core)| core.id == id)? + 1, chapters.len()))
    }

    /// The challenges whose exercise exists, each with that exercise.
    pub(crate) fn challenges_among<'l>(
        &self,
        lessons: &'l [Lesson],
    ) -> Vec<(&Challenge, &'l LessonTask)> {
        self.challenges
            .iter()
            .filter_map(|challenge| Some((challenge, challenge.task(lessons)?)))
            .collect()
    }

    /// Gives a course without challenges those of another one, except in the lessons with these ids.
    pub(crate) fn borrow_challenges(&mut self, other: Course, replaced: &[Lesson]) {
        if self.challenges.is_empty() {
            let is_kept =
                |challenge: &Challenge| replaced.iter().all(|own| own.id != challenge.lesson);
            self.challenges = other.challenges.into_iter().filter(is_kept).collect();
        }
    }

    /// Gives a course without groups those of another one, after a group of all other lessons.
    pub fn borrow_groups(&mut self, other: Course, lessons: &[Lesson]) {
        if !self.groups.is_empty() {
            return;
        }
        let ids = lessons.iter().map(|lesson| lesson.id.clone());
        let ids = ids.filter(|id| !other.unlisted.contains(id));
        let own = ids.filter(|id| other.groups.iter().all(|group| !group.lessons.contains(id)));
        let title = "This course".into();
        self.groups.push(Group { title, lessons: own.collect(), ..Group::default() });
        self.groups.extend(other.groups);
        for (id, picture) in other.pictures {
            self.pictures.entry(id).or_insert(picture);
        }
    }

    /// Where a lesson stands on the start page. Lessons without a group come last.
    pub(crate) fn place_of(&self, id: &str) -> usize {
        let mut listed = self.groups.iter().flat_map(|group| &group.lessons);
        listed.position(|other| other == id).unwrap_or(usize::MAX)
    }

    /// The groups that have this lesson, and no listed one after it.
    fn groups_ending_with(&self, id: &str) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(move |group| {
            let last = group.lessons.iter().rfind(|own| *own == id || !self.unlisted.contains(own));
            last.is_some_and(|last| last == id)
        })
    }

    /// Whether no lesson follows this one.
    pub(crate) fn stops_after(&self, id: &str) -> bool {
        self.groups_ending_with(id).any(|group| group.stops || group.then.is_some())
    }

    /// The tool that follows this lesson.
    pub(crate) fn tool_after(&self, id: &str) -> Option<Tool> {
        self.groups_ending_with(id).find_map(|group| group.then)
    }

    /// The picture on a lesson's card.
    pub(crate) fn picture_of(&self, id: &str) -> CardPicture {
        self.pictures.get(id).cloned().unwrap_or_default()
    }

    /// Adds the causes, software and search words of another course. This course's own come first.
    pub(crate) fn borrow_finding_aids(&mut self, other: Course) {
        for cause in other.causes {
            match self.causes.iter_mut().find(|own| own.title == cause.title) {
                Some(own) => own.cases.extend(cause.cases),
                None => self.causes.push(cause),
            }
        }
        for (project, software) in other.software {
            self.software.entry(project).or_insert(software);
        }
        for (typed, words) in other.search.synonyms {
            self.search.synonyms.entry(typed).or_insert(words);
        }
        if self.search.examples.is_empty() {
            self.search.examples = other.search.examples;
        }
    }

    /// What a case is about. Without an entry, its thread and its scenario tell.
    pub(super) fn software_of(&self, case: &Lesson) -> Option<Software> {
        let thread = &case.report.as_ref()?.thread;
        let project = thread.split('#').next().unwrap_or(thread);
        if let Some(software) = self.software.get(project) {
            return Some(software.clone());
        }
        let name = project.rsplit('/').next().filter(|_| !thread.contains("://"));
        // A scenario spells a system in lower case, and may shorten it. The filter lists it once.
        let simulated = &case.scenario.system;
        let mut listed = self.software.values().filter_map(|software| software.system.as_ref());
        let system = listed.find(|system| system.to_lowercase().starts_with(simulated));
        let system = Some(system.unwrap_or(simulated).clone());
        Some(Software { name: name.unwrap_or_default().into(), system })
    }
}

/// The order of a course with chapters, as groups: the core first, and then each chapter's deeper
/// lessons. *Next lesson* follows it, and a site that borrows these lessons lists them like this.
fn groups_of(chapters: &[Chapter]) -> Vec<Group> {
    let group = |title: &str, lessons| Group { title: title.into(), lessons, ..Group::default() };
    let core = group("The core", chapters.iter().map(|chapter| chapter.core.clone()).collect());
    // The last of them must not lead on to a lesson outside the chapters.
    let deeper = (1..).zip(chapters).map(|(number, own)| Group {
        compact: true,
        stops: number == chapters.len(),
        ..group(&own.title, own.lessons.clone())
    });
    let tools = Group { tools: Tool::ALL.into(), ..group("On your own", Vec::new()) };
    [Group { then: Some(Tool::Interview), ..core }]
        .into_iter()
        .chain(deeper)
        .chain([tools])
        .collect()
}

impl Software {
    /// The name, and the system if the name does not say it.
    pub(super) fn label(&self) -> String {
        match &self.system {
            Some(system) if self.name.is_empty() => system.clone(),
            Some(system) if *system != self.name => format!("{} · {system}", self.name),
            _ => self.name.clone(),
        }
    }
}

impl Group {
    /// The group's lessons that exist, in the group's order.
    pub(super) fn among<'l>(&self, lessons: &[&'l Lesson]) -> Vec<&'l Lesson> {
        let find = |id: &String| lessons.iter().copied().find(|lesson| lesson.id == *id);
        self.lessons.iter().filter_map(find).collect()
    }
}

impl LearningPath {
    /// The lessons that count towards the path's length.
    pub(super) fn required<'l>(&self, lessons: &[&'l Lesson]) -> Vec<&'l Lesson> {
        let groups = self.groups.iter().filter(|group| !group.optional);
        groups.flat_map(|group| group.among(lessons)).collect()
    }
}

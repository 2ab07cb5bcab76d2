//! Reads a folder of lessons, and decides which files and pages its site has.

use std::collections::BTreeSet;
use std::sync::Arc;

use lockscope_lesson::Lesson;
use lockscope_problem::Problem;

use super::terms;
use crate::article::Articles;
use crate::base::Base;
use crate::boot_tags::Release;
use crate::files::Files;
use crate::folder::{BUILT_IN_HINT, Folder};
use crate::pages::tools::Plan;
use crate::pages::{
    Areas, Course, SEARCH_INDEX, about_page, header, help_page, report, search_index,
};
use crate::program::Program;
use crate::quiz::{ANSWER_KEY, Bank, answer_key};
use crate::scripts::{self, Imports};
use crate::tools::{self, Tools};
use crate::unused_files::unused_files;
use crate::unwritten::Unwritten;
use crate::{homework, index_page, lessons, my_work, playground, problems};

/// A site before any run has been simulated.
pub struct Outline {
    pub(crate) files: Files,
    pub(crate) unwritten: Unwritten,
    /// The newest edition of each lesson.
    pub lessons: Arc<[Lesson]>,
    /// Remarks for the author that do not stop the build.
    pub warnings: Vec<String>,
    pub(crate) layout: Layout,
}

/// What the pages' tags need to know of a site, besides its lessons.
pub(crate) struct Layout {
    pub course: Course,
    /// The pages of the lessons that are in the course's language. Built-in ones stay English.
    translated: BTreeSet<String>,
    tools: Tools,
    pub articles: Option<Arc<Articles>>,
    problems: Vec<Problem>,
    /// The lessons that the quiz asks about.
    quizzed: BTreeSet<String>,
    /// The system of the playground's first tab.
    playground: Option<String>,
    pub imports: Imports,
}

impl Outline {
    /// Adds a folder's lessons to a base. The folder's course can ask for those of `built_in` too.
    ///
    /// # Errors
    /// The mistakes of a file, one to a line.
    pub fn new(base: Base, folder: &Folder, built_in: &Folder) -> Result<Outline, String> {
        let Base { mut files, mut unwritten } = base;
        let mut course = index_page::course(folder)?;
        let folders = if course.built_in_lessons { vec![folder, built_in] } else { vec![folder] };
        let mut warnings = unused_files(folder);
        let (mut editions, hides) = lessons::gather(&folders, &mut warnings)?;
        let newest = |editions: &[Lesson]| {
            let newest = editions.iter().filter(|lesson| lesson.newest_edition.is_none());
            newest.cloned().collect::<Arc<[Lesson]>>()
        };
        if course.built_in_lessons {
            course.borrow_groups(index_page::course(built_in)?, &newest(&editions));
            course.borrow_challenges(index_page::course(built_in)?, &lessons::read(folder)?);
        }
        lessons::pack(&mut editions, &course, &mut files);
        let lessons = newest(&editions);
        let translated = match course.language {
            Some(_) => lessons::read(folder)?.iter().flat_map(lessons::pages_of).collect(),
            None => BTreeSet::new(),
        };
        let terms = terms::add(folder, built_in, &mut files)?.into();
        lessons::add_pages(editions, &course, &terms, &mut unwritten, &mut warnings);
        let problem_files =
            problems::add(&folders, &lessons, &mut files, &mut unwritten, &mut warnings)?;
        let problems = Vec::from_iter(problem_files.iter().map(|file| file.problem.clone()));
        let tools = tools::add(
            &folders,
            &lessons,
            hides,
            &problems,
            &mut files,
            &mut unwritten,
            &mut warnings,
        )?;
        let articles = Articles::read(&folders, built_in, &lessons)?.map(Arc::new);
        articles.iter().try_for_each(|all| all.add_pages(&mut files, &mut unwritten))?;
        let play = playground::add(&folders, built_in, &lessons, &mut files, &mut warnings)?;
        warnings.extend(unknown_in_course(folder, &course, &lessons, &tools));
        warnings.extend(homework::add(&problem_files, &lessons, &mut files, &mut unwritten));

        let quiz = Bank::read(&folders, &lessons, &mut warnings)?;
        quiz.add_page(&mut files, &mut unwritten);
        let (quizzed, asking) = (quiz.lessons(), lessons.clone());
        unwritten.add(ANSWER_KEY, move |_| Ok(answer_key(&quiz, &asking)));
        let plan = Plan::of(&course, &lessons, &tools.all, articles.is_some(), !quizzed.is_empty())
            .with_problem(&problems);
        tools.add_interview_page(plan, &mut unwritten);
        my_work::add(&files, &mut unwritten);

        scripts::list_lessons(&lessons::stems(&files), &mut files);
        let imports = scripts::version_imports(&mut files);
        // The borrowed causes may name cases that this site lacks, which deserves no warning.
        course.borrow_finding_aids(index_page::course(built_in)?);
        let texts = articles.as_ref().map_or(&[][..], |articles| &articles.all);
        let (room, has_quiz) = (tools.interview(), !quizzed.is_empty());
        let index = search_index(&course, &lessons, &tools.all, room, texts, has_quiz);
        files.insert(SEARCH_INDEX.into(), index.into());
        unwritten.add(header::HELP, help_page);
        unwritten.add(report::ABOUT, |shell| Ok(about_page(shell)));
        let areas = Areas {
            lessons: &lessons,
            tools: &tools.all,
            problems: &problems,
            has_article: articles.is_some(),
            has_challenges: !course.challenges_among(&lessons).is_empty(),
        };
        index_page::add(&course, &areas, play.as_ref(), &mut files)?;
        let playground = play.map(|play| play.state.show().run.compiled.scenario.system.clone());
        let layout =
            Layout { course, translated, tools, articles, problems, quizzed, playground, imports };
        Ok(Outline { files, unwritten, lessons, warnings, layout })
    }

    /// The site's articles, if it has them.
    pub fn articles(&self) -> Option<&Articles> {
        self.layout.articles.as_deref()
    }
}

/// One warning for each lesson or tool that the course refers to but the site does not have.
fn unknown_in_course(
    folder: &Folder,
    course: &Course,
    lessons: &[Lesson],
    tools: &Tools,
) -> Vec<String> {
    let place = folder.shown(index_page::COURSE);
    let hint = if course.built_in_lessons { String::new() } else { format!(" {BUILT_IN_HINT}") };
    let unknown =
        |id| format!("{place}: there is no lesson `{id}`, so the page leaves it out.{hint}");
    let missing = course.missing_tools(&tools.all).map(|tool| {
        format!("{place}: this site has no {}, so `then` leads to the start page.", tool.page())
    });
    let without_task = course.challenges_without_task(lessons).map(|own| {
        format!("{place}: `{}` has no exercise of the level `{}`, so the page leaves the challenge out.", own.lesson, own.level)
    });
    course
        .unknown_lessons(lessons)
        .into_iter()
        .map(unknown)
        .chain(missing)
        .chain(without_task)
        .collect()
}

impl Layout {
    pub fn release<'r>(
        &'r self,
        lessons: &'r [Lesson],
        program: &'r Program,
        offline: bool,
        files: &Files,
    ) -> Release<'r> {
        let Layout { course, translated, tools, articles, problems, quizzed, playground, imports } =
            self;
        let lessons_version = lessons::version(files);
        Release {
            program,
            imports,
            lessons,
            lessons_version,
            tools,
            articles: articles.as_deref(),
            problems,
            quizzed,
            playground: playground.as_deref(),
            course,
            translated,
            offline,
        }
    }
}

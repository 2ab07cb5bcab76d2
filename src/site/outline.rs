//! Reads a folder of lessons, and decides which files and pages its site has.

use std::collections::BTreeSet;
use std::sync::Arc;

use lockscope_lesson::Lesson;

use crate::article::Articles;
use crate::base::Base;
use crate::contents::Contents;
use crate::files::Files;
use crate::findings::Findings;
use crate::folder::{Folder, QUIZ_FILE};
use crate::layout::Layout;
use crate::material::{self, Material};
use crate::pages::tools::Plan;
use crate::pages::{about_page, header, help_page, report};
use crate::quiz::{ANSWER_KEY, Bank, answer_key};
use crate::unused_files::unused_files;
use crate::unwritten::Unwritten;
use crate::{homework, lessons, my_work, playground, problems, references, scripts, terms, tools};

/// A site before any run has been simulated.
pub struct Outline {
    pub(crate) files: Files,
    pub(crate) unwritten: Unwritten,
    /// The newest edition of each lesson.
    pub lessons: Arc<[Lesson]>,
    /// What the names in the folder's files can refer to.
    pub contents: Arc<Contents>,
    pub(crate) layout: Layout,
}

impl Outline {
    /// Reads every file of a folder, looks up the names in them, and adds the result to a base.
    /// The folder's course can ask for the lessons of `built_in` too. `None` if `found` has errors.
    pub fn read(
        base: Base,
        folder: &Folder,
        built_in: &Folder,
        found: &mut Findings,
    ) -> Option<Outline> {
        let Base { mut files, mut unwritten } = base;
        found.warnings.extend(unused_files(folder));
        let own_terms = found.keep(terms::read(folder));
        let own_play = playground::read_own(folder, built_in, found);
        found.keep(Bank::check_shape(folder));
        let Material { folders, mut course, editions, lessons, problems: mut problem_files } =
            Material::read(folder, built_in, found)?;

        let terms = found.keep(terms::add(own_terms?, built_in, &mut files))?.into();
        let warnings = &mut found.warnings;
        lessons::add_pages(editions.clone(), &course, &terms, &mut files, &mut unwritten, warnings);
        problems::add(&mut problem_files, &lessons, &mut files, &mut unwritten, warnings);
        let problems = Vec::from_iter(problem_files.iter().map(|file| file.problem.clone()));
        warnings.extend(homework::add(&problem_files, &lessons, &mut files, &mut unwritten));
        warnings.extend(my_work::add(&files, &mut unwritten));
        let articles = Articles::read(&folders, built_in, &lessons, warnings);
        let articles = found.keep(articles)?.map(Arc::new);
        let tools = tools::add(&folders, &lessons, &mut files, &mut unwritten, found);
        let tools = found.keep(tools)?;
        found
            .keep(articles.iter().try_for_each(|all| all.add_pages(&mut files, &mut unwritten)))?;
        let play =
            found.keep(playground::add(own_play, &folders, built_in, &lessons, &mut files))?;
        let quizzed = add_quiz(&folders, &lessons, &mut files, &mut unwritten, found);
        unwritten.add(header::HELP, help_page);
        unwritten.add(report::ABOUT, |shell| Ok(about_page(shell)));

        let of_articles = articles.iter().flat_map(|articles| &articles.scenarios);
        let earlier = editions.iter().filter(|lesson| lesson.newest_edition.is_some());
        let tool_pages = tools.pages().map(String::from);
        let contents = Arc::new(Contents {
            lessons: lessons.to_vec(),
            others: earlier.chain(&tools.designs).chain(of_articles).cloned().collect(),
            problems: problems.iter().map(|problem| problem.id.clone()).collect(),
            paths: course.path_ids(),
            pages: files.keys().chain(unwritten.paths()).cloned().chain(tool_pages).collect(),
            anchors: articles.iter().flat_map(|articles| articles.anchors()).collect(),
            built_in: material::built_in_names(built_in),
        });
        references::check(folder, &contents, found);
        if !found.errors.is_empty() {
            return None;
        }
        course.keep_links(|address| contents.has_page(address));
        let plan = Plan::of(&course, &contents);
        tools.add_interview_pages(plan, &mut unwritten);

        scripts::list_lessons(&lessons::stems(&files), &mut files);
        let imports = scripts::version_imports(&mut files);
        // The borrowed causes may name cases that this site lacks, which deserves no warning.
        course.borrow_finding_aids(found.keep(material::course(built_in))?);
        let own = found.lessons.iter().filter(|_| course.language.is_some());
        let translated = own.flat_map(|(_, lesson)| lessons::pages_of(lesson)).collect();
        let playground =
            play.as_ref().map(|play| play.state.show().run.compiled.scenario.system.clone());
        let layout =
            Layout { course, translated, tools, articles, problems, quizzed, playground, imports };
        found.keep(layout.add_start_page(&lessons, play.as_ref(), &mut files))?;
        Some(Outline { files, unwritten, lessons, contents, layout })
    }

    /// Like [`Outline::read`], but returns only the warnings.
    ///
    /// # Errors
    /// The mistakes of the folder, one to a line.
    pub fn new(
        base: Base,
        folder: &Folder,
        built_in: &Folder,
    ) -> Result<(Outline, Vec<String>), String> {
        let mut found = Findings::default();
        let outline = Outline::read(base, folder, built_in, &mut found);
        Ok((outline.ok_or_else(|| found.errors.join("\n"))?, found.warnings))
    }

    /// Whether the course says that the site has the teacher's sheets, and does not just leave it
    /// to the default.
    pub fn asks_for_teacher_sheets(&self) -> bool {
        self.layout.course.teacher_sheets == Some(true)
    }

    /// The site's articles, if it has them.
    pub fn articles(&self) -> Option<&Articles> {
        self.layout.articles.as_deref()
    }
}

/// Adds the quiz and the key to all answers. Returns the lessons that the quiz asks about.
fn add_quiz(
    folders: &[&Folder],
    lessons: &Arc<[Lesson]>,
    files: &mut Files,
    unwritten: &mut Unwritten,
    found: &mut Findings,
) -> BTreeSet<String> {
    let quiz = Bank::read(folders, lessons, &mut found.warnings);
    let Some(quiz) = found.keep(quiz) else { return BTreeSet::new() };
    if folders[0].uses(QUIZ_FILE) == Ok(true) {
        found.tested.extend(quiz.summary(&folders[0].shown(QUIZ_FILE)));
        found.passed += quiz.sizes().iter().sum::<usize>();
    }
    quiz.add_page(files, unwritten);
    let (quizzed, lessons) = (quiz.lessons(), lessons.clone());
    unwritten.add(ANSWER_KEY, move |_| Ok(answer_key(&quiz, &lessons)));
    quizzed
}

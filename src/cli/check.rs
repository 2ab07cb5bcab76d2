//! `lockscope check`: validates lesson files and runs their assertions.

#[cfg(feature = "conformance")]
mod real_servers;

use std::path::Path;

use lockscope_lesson::{self as lesson, FileKind, Lesson};
use lockscope_problem::ProblemFile;
use lockscope_site::quiz::{Bank, BlindScores};
use lockscope_site::{
    Folder, PLAYGROUND, QUIZ_FILE, check_file, parallel, read_course, read_playground,
    read_playground_file, read_terms, unused_files,
};

use super::lesson_file::{draft, kind_of, located};
use super::output::{Report, clean};
use super::problem_file::{self, objection};
use super::program_notes::program_notes;
use crate::built_in;

/// Check lessons and problems, and run every variant and assertion in them.
#[derive(clap::Args)]
#[command(after_help = "\
Prints each error as file:line:column, including anything that a published lesson still needs.
In a folder, it also reads course.toml, terms.toml, interview.toml and advisor.toml. It plays the
scenarios of playground.toml, and simulates each instance of quiz.toml. Each can be checked alone.
For a problem, it attacks the starter and each solution. Each of them counts as one assertion.
`run` and `search` need only a scenario. The last line is
N lessons, N assertions passed, N failed")]
pub struct Options {
    /// Files, or folders. In a folder, each .md file except README.md is a lesson.
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<String>,
}

/// Runs the command.
pub fn command(options: &Options) -> Report {
    let mut totals = CheckTotals { attacks: true, ..CheckTotals::default() };
    for path in &options.paths {
        totals.path(path);
    }
    totals.report()
}

/// The errors and failed assertions of a file or folder.
pub fn problems(path: &str) -> Vec<String> {
    let mut totals = CheckTotals::default();
    totals.path(path);
    totals.errors
}

/// The warnings or the errors from playing a folder's scenarios. `None` if it has no playground.
fn playground(folder: &Folder) -> Option<Result<Vec<String>, String>> {
    let mut warnings = Vec::new();
    Some(
        read_playground(folder, &built_in::lessons(), &mut warnings).transpose()?.map(|_| warnings),
    )
}

#[derive(Default)]
struct CheckTotals {
    lessons: usize,
    passed: usize,
    failed: usize,
    unreadable: bool,
    /// Whether to attack the programs of problems. That takes seconds.
    attacks: bool,
    out: String,
    errors: Vec<String>,
    /// The id, edition and file of each lesson so far.
    seen: Vec<(String, u32, String)>,
}

impl CheckTotals {
    fn path(&mut self, path: &str) {
        if path != "-" && Path::new(path).is_dir() {
            return self.folder(path);
        }
        let (folder, name) = match (Path::new(path).parent(), Path::new(path).file_name()) {
            (Some(parent), Some(name)) if !parent.as_os_str().is_empty() => {
                (Folder::Disk(parent.into()), name.to_string_lossy())
            }
            _ => (Folder::Disk(".".into()), path.into()),
        };
        match kind_of(path) {
            FileKind::Problem => self.problem(path, None),
            FileKind::Quiz => self.quiz(&folder, &name),
            FileKind::Playground => {
                let mut warnings = Vec::new();
                let played =
                    read_playground_file(&folder, &name, &built_in::lessons(), &mut warnings);
                self.passed += usize::from(played.is_ok());
                self.playground(path, played.map(|_| warnings));
            }
            kind if kind.file_name().is_some() => {
                if self.site_file(kind, &folder, &name) {
                    self.passed += 1;
                    self.say(&format!("{path}: found {}, and no mistake in it", kind.noun()));
                }
            }
            _ => self.add(CheckTotals::of_file(path)),
        }
    }

    /// Checks a course, terms, interview or advisor file, and reports its errors. Returns whether
    /// it passed.
    fn site_file(&mut self, kind: FileKind, folder: &Folder, name: &str) -> bool {
        let errors = check_file(kind, folder, name, &built_in::lessons()).err();
        errors.iter().for_each(|errors| self.fail(errors));
        errors.is_none()
    }

    fn fail(&mut self, errors: &str) {
        self.failed += 1;
        self.refuse(errors.lines().map(String::from).collect());
    }

    fn warn(&mut self, warnings: &[String]) {
        warnings.iter().for_each(|warning| self.say(&format!("{warning} (no failure)")));
    }

    /// Checks a folder's lessons, playground, course, terms, quiz and problems, in that order.
    fn folder(&mut self, path: &str) {
        let folder = Folder::Disk(path.into());
        let mut found = match folder.list() {
            Ok(found) => found,
            Err(why) => {
                return self.refuse(vec![format!("{path}: this folder cannot be read: {why}")]);
            }
        };
        let is_one =
            |name: &mut String| name.to_lowercase().contains(".toml") && folder.is_problem(name);
        let problems = Vec::from_iter(found.others.extract_if(.., is_one));
        let played = playground(&folder);
        if found.lessons.is_empty()
            && folder.spelling(QUIZ_FILE).is_none()
            && problems.is_empty()
            && played.is_none()
        {
            self.refuse(vec![format!("{path}: there is no lesson in this folder")]);
        }
        for file in parallel::map(&found.lessons, |name| CheckTotals::of_listed(&folder, name)) {
            self.add(file);
        }
        if let Some(played) = played {
            self.playground(&folder.shown(PLAYGROUND), played);
        }
        for errors in [read_course(&folder).err(), read_terms(&folder).err()].iter().flatten() {
            self.fail(errors);
        }
        // The quiz, interview and advisor refer to lessons, so they would only repeat the errors of
        // an unreadable one.
        if !self.unreadable {
            self.files_about_lessons(&folder, &mut found.others);
        }
        let unused = unused_files(&folder);
        found
            .others
            .retain(|name| !unused.iter().any(|said| said.starts_with(&folder.shown(name))));
        self.warn(&unused);
        let ids = Vec::from_iter(self.seen.iter().map(|seen| seen.0.clone()));
        let ids = Vec::from_iter(ids.iter().map(String::as_str));
        // A folder of only problems is a part of a site, and a broken lesson has no id.
        let lessons = (!found.lessons.is_empty() && !self.unreadable).then_some(&ids[..]);
        problems.iter().for_each(|name| self.problem(&folder.shown(name), lessons));
        // Only a repeated id is left to find.
        if !self.unreadable
            && let Err(why) = folder.problems()
        {
            self.failed += 1;
            self.refuse(vec![why]);
        }
        if let [first, more @ ..] = found.others.as_slice() {
            let first = folder.shown(first);
            let more =
                if more.is_empty() { String::new() } else { format!(" and {} more", more.len()) };
            self.say(&format!(
                "{first}{more}: skipped because lesson files end in .md (no failure)"
            ));
        }
    }

    /// Checks a folder's quiz, interview and advisor files. A checked interview or advisor file is
    /// removed from `others`, the list of files that were not checked.
    fn files_about_lessons(&mut self, folder: &Folder, others: &mut Vec<String>) {
        if Bank::is_in(folder) {
            self.quiz(folder, QUIZ_FILE);
        }
        // `attacks` is off during a site build, which reads these two files itself.
        for kind in [FileKind::Interview, FileKind::Advisor] {
            if let Some(name) = kind.file_name().and_then(|name| folder.spelling(name))
                && self.attacks
            {
                self.site_file(kind, folder, &name);
                others.retain(|other| *other != name);
            }
        }
    }

    /// Checks a quiz, and prints what blind guessing would score. Each instance counts as one
    /// assertion.
    fn quiz(&mut self, folder: &Folder, name: &str) {
        let mut warnings = Vec::new();
        let bank = match Bank::of_file(folder, name, &built_in::lessons(), &mut warnings) {
            Ok(bank) => bank,
            Err(errors) => return self.fail(&errors),
        };
        self.warn(&warnings);
        let (file, sizes) = (folder.shown(name), bank.sizes());
        let (templates, instances) = (sizes.len(), sizes.iter().sum::<usize>());
        let BlindScores { chance, same_place, longest } = bank.blind_scores();
        self.passed += instances;
        self.say(&format!("{file}: {instances} instances of {templates} templates passed"));
        self.say(&format!(
            "{file}: guessing scores {chance:.0} %, the same place {same_place:.0} %, \
             the longest answer {longest:.0} %"
        ));
    }

    fn playground(&mut self, file: &str, played: Result<Vec<String>, String>) {
        match played {
            Ok(warnings) => {
                self.warn(&warnings);
                let but = if warnings.is_empty() { "" } else { ", but see the warnings above" };
                self.say(&format!("{file}: every scenario passed, with its assertions{but}"));
            }
            Err(errors) => self.fail(&errors),
        }
    }

    fn problem(&mut self, file: &str, lessons: Option<&[&str]>) {
        let linked = |read: ProblemFile| match lessons.and_then(|ids| read.unknown_lesson(ids)) {
            Some(error) => Err(vec![format!("{file}:{error}")]),
            None => Ok(read),
        };
        match problem_file::read(file).and_then(linked) {
            Ok(read) if self.attacks => {
                let objections =
                    read.examples.iter().filter_map(|one| objection(file, &read.problem, one));
                let objections = Vec::from_iter(objections);
                let (passed, failed) = (read.examples.len() - objections.len(), objections.len());
                self.add(CheckTotals {
                    passed,
                    failed,
                    errors: objections,
                    ..CheckTotals::default()
                });
                self.say(&format!("{file}: {passed} passed, {failed} failed"));
            }
            Ok(_) => {}
            Err(errors) => {
                self.failed += 1;
                self.refuse(errors);
            }
        }
    }

    fn of_file(file: &str) -> CheckTotals {
        let mut totals = CheckTotals::default();
        totals.file(file);
        totals
    }

    /// A folder may hold notes or a licence, which their author never meant as a lesson.
    fn of_listed(folder: &Folder, name: &str) -> CheckTotals {
        let file = folder.shown(name);
        let mut totals = CheckTotals::of_file(&file);
        let is_prose = |text: String| !text.contains("+++") && !text.contains("[scenario");
        if totals.unreadable && folder.text(name).ok().flatten().is_some_and(is_prose) {
            let remedy = "if this file is no lesson, change its ending from .md to .txt";
            totals.errors.push(format!("{file}: {remedy}"));
        }
        totals
    }

    fn add(&mut self, mut more: CheckTotals) {
        for (id, edition, file) in &more.seen {
            let twin = self
                .seen
                .iter()
                .find(|seen| (&seen.0, seen.1) == (id, *edition) && seen.2 != *file);
            if let Some((.., other)) = twin {
                let message = format!(
                    "{file}:1:1: found the id `{id}` of {other} again, expected another id, another `edition` or one of the files"
                );
                self.failed += 1;
                self.refuse(vec![message]);
            }
        }
        self.lessons += more.lessons;
        self.passed += more.passed;
        self.failed += more.failed;
        self.unreadable |= more.unreadable;
        self.out += &more.out;
        self.errors.append(&mut more.errors);
        self.seen.append(&mut more.seen);
    }

    fn say(&mut self, line: &str) {
        self.out += &(clean(line) + "\n");
    }

    fn file(&mut self, file: &str) {
        self.lessons += 1;
        let draft = match draft(file) {
            Ok(draft) => draft,
            Err(errors) => {
                self.failed += 1;
                return self.refuse(errors);
            }
        };
        for note in &draft.notes {
            self.say(&format!("{file}:{note} (no failure)"));
        }
        let only_lacks = draft.only_lacks();
        match draft.published() {
            Ok(lesson) => self.lesson(file, &lesson),
            Err(errors) => {
                self.failed += 1;
                self.refuse(located(file, &errors));
                if only_lacks {
                    let runs = "this stops only `check` and `build`; `lockscope run` works already";
                    self.refuse(vec![format!("{file}: {runs}")]);
                }
            }
        }
    }

    fn lesson(&mut self, file: &str, lesson: &Lesson) {
        self.seen.push((lesson.id.clone(), lesson.edition, file.into()));
        let checked = lesson::check(lesson);
        #[cfg(feature = "conformance")]
        let checked = real_servers::add_to(checked, lesson);
        self.passed += checked.passed;
        self.failed += checked.failed.len();
        for note in &checked.notes {
            self.say(&format!("{file}:{note} (no failure)"));
        }
        let mut said = Vec::new();
        for variant in &lesson.variants {
            for note in program_notes(&lesson.scenario_of(variant)) {
                if !said.contains(&note) {
                    self.say(&format!("{file}: variant {}, {note} (no failure)", variant.name));
                    said.push(note);
                }
            }
        }
        self.errors.extend(checked.failed.iter().map(|f| format!("{file}:{f}")));
        let (passed, failed) = (checked.passed, checked.failed.len());
        self.say(&format!("{file}: {passed} passed, {failed} failed"));
    }

    fn refuse(&mut self, errors: Vec<String>) {
        self.unreadable = true;
        self.errors.extend(errors);
    }

    fn report(self) -> Report {
        let CheckTotals { lessons, passed, failed, .. } = self;
        let plural = |n: usize| if n == 1 { "" } else { "s" };
        let last = format!(
            "{lessons} lesson{}, {passed} assertion{} passed, {failed} failed\n",
            plural(lessons),
            plural(passed)
        );
        let code = if self.unreadable { 2 } else { u8::from(failed > 0) };
        Report { out: self.out + &last, errors: self.errors, code }
    }
}

//! A folder of lessons, on disk or inside the program.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope_lesson::{self as lesson, Draft, FileKind, Lesson, Located, input};
use lockscope_problem::{Problem, ProblemFile};

use super::files::{Files, about};
use super::names::{self, Entry, Names};

/// The maximum depth of the search for lessons.
const DEEPEST: usize = 8;

/// The file of the start page's playground.
pub const PLAYGROUND: &str = "playground.toml";
/// The file of the terms that explain themselves.
pub const TERMS: &str = "terms.toml";
/// The file of the quiz's templates.
pub const QUIZ_FILE: &str = "quiz.toml";

/// The hint that is appended to a message about a missing lesson.
pub(crate) const BUILT_IN_HINT: &str =
    "For Lockscope's own material, write `built_in_lessons = true` in course.toml.";

/// Lesson files, with the files that arrange them.
#[derive(Debug)]
pub enum Folder {
    /// A folder on disk.
    Disk(PathBuf),
    /// A folder on disk in which one file stands in for another. That is how `check` reads a single file of any name.
    Trial(PathBuf, StandIn),
    /// The files of a bundle.
    Bundled(Files),
}

/// A file that is read in place of one with a fixed name.
#[derive(Debug)]
pub struct StandIn {
    /// Its name.
    pub name: String,
    /// The fixed name, such as `quiz.toml`.
    pub usual: &'static str,
}

/// The files of a folder, by their paths below it. Its own files come before those of its folders.
#[derive(Default, Debug)]
pub struct Listing {
    /// The lesson files.
    pub lessons: Vec<String>,
    /// All others, except hidden files, the manual, the course, the playground, the terms and the quiz.
    pub others: Vec<String>,
}

impl Folder {
    /// Lists the files.
    ///
    /// # Errors
    /// The folder cannot be read.
    pub fn list(&self) -> Result<Listing, String> {
        let mut listing = Listing::default();
        for name in self.names()? {
            let file = name.rsplit('/').next().unwrap_or_default().to_lowercase();
            // The Windows editor appends `.txt`, and Windows hides that extension.
            match file.strip_suffix(".txt").unwrap_or(&file) {
                "readme.md" | "course.toml" | PLAYGROUND | TERMS | QUIZ_FILE => {}
                file if [".md", ".markdown"].iter().any(|end| file.ends_with(end)) => {
                    listing.lessons.push(name);
                }
                _ => listing.others.push(name),
            }
        }
        Ok(listing)
    }

    /// The paths of all files, sorted, with top-level files before those in subfolders.
    pub(crate) fn names(&self) -> Result<Vec<String>, String> {
        let mut names = Vec::new();
        match self {
            Folder::Disk(path) | Folder::Trial(path, _) => walk(path, "", &mut names)?,
            Folder::Bundled(files) => names.extend(files.keys().cloned()),
        }
        names.sort_by_key(|name| (name.contains('/'), name.clone()));
        Ok(names)
    }

    /// A file's name for a message.
    pub fn shown(&self, name: &str) -> String {
        match self {
            Folder::Trial(path, file) if file.usual == name => {
                path.join(&file.name).display().to_string()
            }
            Folder::Disk(path) | Folder::Trial(path, _) => path.join(name).display().to_string(),
            Folder::Bundled(_) => format!("the built-in {name}"),
        }
    }

    /// Parses a lesson file.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn draft(&self, name: &str) -> Result<Draft, String> {
        let draft = match self {
            Folder::Disk(_) | Folder::Trial(..) => lesson::draft(&self.shown(name)),
            Folder::Bundled(files) => {
                let bytes = files.get(name).ok_or_else(|| "there is no such file".to_owned());
                bytes.map(|bytes| lesson::draft_of_bytes(name, bytes))
            }
        };
        draft.map_err(|why| format!("{}: {why}", self.shown(name)))
    }

    /// Parses a scenario. It has no story, so it only has to run.
    pub(crate) fn scenario(&self, name: &str) -> Result<Lesson, String> {
        self.draft(name)?.runnable().map_err(|errors| complaint(&self.shown(name), &errors))
    }

    /// The problem files in `problems/`, in the order of their names.
    ///
    /// # Errors
    /// The folder cannot be read.
    pub fn problem_files(&self) -> Result<Vec<String>, String> {
        let is_one = |name: &String| is_among_problems(name) && self.is_problem(name);
        Ok(self.list()?.others.into_iter().filter(is_one).collect())
    }

    /// Whether a file is meant as a problem, even if it has mistakes. A folder may be older than
    /// problems, and have TOML files for another purpose.
    pub fn is_problem(&self, name: &str) -> bool {
        if !is_toml(name) {
            return false;
        }
        let text = self.text(name).ok().flatten().unwrap_or_default();
        let has_line = |start| text.lines().any(|line| line.trim_start().starts_with(start));
        // Earlier releases ignored a file without these lines. Such a file counts as a problem only
        // if it parses, so that those folders still build.
        let kind = self.kind(name);
        let has_keys = has_line("[[role") && (has_line("starter") || has_line("[scenario"));
        // A stray line at the top, such as a code fence, makes the kind unknown.
        has_keys && matches!(kind, FileKind::Problem | FileKind::Unknown)
            || kind == FileKind::Problem && self.problem(name).is_ok()
    }

    /// Detects a file's type from its content. `Unknown` if the file is missing or unreadable.
    pub(crate) fn kind(&self, name: &str) -> FileKind {
        match self.text(name) {
            Ok(Some(text)) => FileKind::of(name, text.as_bytes()),
            _ => FileKind::Unknown,
        }
    }

    /// Reads a file as TOML text, and fails if its detected type is not `kind`. A missing file
    /// gives an empty string.
    pub(crate) fn text_of_kind(&self, name: &str, kind: FileKind) -> Result<String, String> {
        match self.kind(name).refusal(&[kind, FileKind::Empty], kind.noun()) {
            Some(why) => Err(self.blame(name, &why)),
            None => Ok(lesson::plain_toml(&self.text(name)?.unwrap_or_default())),
        }
    }

    /// Whether the folder has this file, and it is meant for the site. A folder from an earlier
    /// release may have an unrelated file with the same name, which lacks the typical keys.
    pub(crate) fn uses(&self, name: &str) -> Result<bool, String> {
        let signs: &[&str] = match name {
            _ if matches!(self, Folder::Trial(_, file) if file.usual == name) => &[""],
            TERMS => &["meaning", "words"],
            QUIZ_FILE => &["[template"],
            PLAYGROUND => &["scenario"],
            _ => &[""],
        };
        Ok(self.text(name)?.is_some_and(|text| signs.iter().any(|sign| text.contains(sign))))
    }

    /// Looks up the names in a file, and puts the file's name before each message.
    pub(crate) fn check_names(
        &self,
        name: &str,
        look: impl FnOnce(Entry<'_>, &mut Names<'_>),
    ) -> Result<String, String> {
        let text = lesson::plain_toml(&self.text(name)?.unwrap_or_default());
        self.blame_all(name, names::check(&text, look))
    }

    /// [`Folder::blame`] for the warnings or the errors of a file.
    pub(crate) fn blame_all(
        &self,
        name: &str,
        lines: Result<String, String>,
    ) -> Result<String, String> {
        lines.map(|lines| self.blame(name, &lines)).map_err(|lines| self.blame(name, &lines))
    }

    /// Puts a file's name before each line of a message. A line may begin with `LINE:COLUMN:`.
    pub(crate) fn blame(&self, name: &str, message: &str) -> String {
        let lines = message.lines().map(|line| {
            let space = if line.starts_with(|c: char| c.is_ascii_digit()) { "" } else { " " };
            format!("{}:{space}{line}", self.shown(name))
        });
        Vec::from_iter(lines).join("\n")
    }

    /// Parses a problem file.
    ///
    /// # Errors
    /// One line for each error, with its file and position.
    pub fn problem(&self, name: &str) -> Result<ProblemFile, String> {
        let shown = self.shown(name);
        let text = self.text(name)?.ok_or_else(|| format!("{shown}: there is no such file"))?;
        ProblemFile::read(name, text.as_bytes()).map_err(|errors| complaint(&shown, &errors))
    }

    /// All problems in the order of their numbers, without their solutions.
    ///
    /// # Errors
    /// A file is wrong, or two have the same id.
    pub fn problems(&self) -> Result<Vec<Problem>, String> {
        Ok(self.problems_with_solutions()?.into_iter().map(|file| file.problem).collect())
    }

    pub(crate) fn problems_with_solutions(&self) -> Result<Vec<ProblemFile>, String> {
        let mut problems: Vec<ProblemFile> = Vec::new();
        for name in self.problem_files()? {
            let read = self.problem(&name)?;
            self.check_id_is_free(&name, &read, &problems)?;
            problems.push(read);
        }
        problems.sort_by_key(|file| file.problem.number.unwrap_or(u32::MAX));
        Ok(problems)
    }

    pub(crate) fn check_id_is_free(
        &self,
        name: &str,
        read: &ProblemFile,
        others: &[ProblemFile],
    ) -> Result<(), String> {
        let (file, id) = (self.shown(name), &read.problem.id);
        if others.iter().any(|other| other.problem.id == *id) {
            return Err(format!("{file}:1:1: another problem has the id `{id}`; rename one file"));
        }
        Ok(())
    }

    /// The name that a file has on disk. It may have capitals, or end in `.txt`.
    pub fn spelling(&self, name: &str) -> Option<String> {
        let path = match self {
            Folder::Trial(_, file) if file.usual == name => return Some(name.into()),
            Folder::Disk(path) | Folder::Trial(path, _) => path,
            Folder::Bundled(_) => return None,
        };
        let names = [name.to_owned(), format!("{name}.txt")];
        names.iter().find(|name| path.join(name).exists()).cloned().or_else(|| {
            let files =
                fs::read_dir(path).ok()?.filter_map(|f| f.ok()?.file_name().into_string().ok());
            files.filter(|file| names.iter().any(|name| name.eq_ignore_ascii_case(file))).min()
        })
    }

    /// The text of a file, or `None` if the folder has no such file.
    ///
    /// # Errors
    /// The file cannot be read, or it is no text.
    pub fn text(&self, name: &str) -> Result<Option<String>, String> {
        let bytes = match self {
            Folder::Disk(_) | Folder::Trial(..) => {
                self.spelling(name).map(|name| input::bytes(&self.shown(&name))).transpose()
            }
            Folder::Bundled(files) => Ok(files.get(name).cloned()),
        };
        let text = |bytes: Vec<u8>| input::text(&bytes).map_err(|error| error.message);
        let text = bytes.and_then(|bytes| bytes.map(text).transpose());
        text.map_err(|why| format!("{}: {why}", self.shown(name)))
    }
}

/// The errors of a file, one to a line.
pub(crate) fn complaint(file: &str, errors: &[Located]) -> String {
    Vec::from_iter(errors.iter().map(|error| format!("{file}:{error}"))).join("\n")
}

pub(crate) fn is_toml(name: &str) -> bool {
    name.to_lowercase().trim_end_matches(".txt").ends_with(".toml")
}

pub(crate) fn is_among_problems(name: &str) -> bool {
    name.to_lowercase().starts_with("problems/")
}

fn walk(folder: &Path, prefix: &str, names: &mut Vec<String>) -> Result<(), String> {
    for entry in fs::read_dir(folder).map_err(about(folder))? {
        let path = entry.map_err(about(folder))?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // Editors keep their working copies under such names.
        if name.starts_with(['.', '~', '#']) {
            continue;
        }
        if !path.is_dir() {
            names.push(format!("{prefix}{name}"));
        } else if prefix.matches('/').count() < DEEPEST {
            walk(&path, &format!("{prefix}{name}/"), names)?;
        }
    }
    Ok(())
}

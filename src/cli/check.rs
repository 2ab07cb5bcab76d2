//! `lockscope check`: validates lesson files and runs their assertions.

use std::fs;
use std::path::Path;

use super::args::Args;
use super::lesson_file::{draft, located};
use super::output::{Report, clean};
use crate::conformance;
use crate::lesson::{self, Checked, Lesson, Located, SourcePosition};

/// The text for `--help`.
pub const HELP: &str = "\
lockscope check PATH...

Checks lesson files, and all lessons in a folder except README.md. Runs every variant and assertion.
Prints each error as file:line:column, including anything that a published lesson still needs.
`run` and `search` need only a scenario. The last line is
N lessons, N assertions passed, N failed
";

/// The maximum depth of the folder search.
const DEEPEST: usize = 8;

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let paths = match Args::parse(arguments, &[]) {
        Ok(args) if args.plain.is_empty() => {
            return Report::usage("`lockscope check` takes the PATH of a lesson or a folder.");
        }
        Ok(args) => args.plain,
        Err(message) => return Report::usage(message),
    };
    let mut totals = CheckTotals::default();
    for path in paths {
        totals.path(path);
    }
    totals.report()
}

#[derive(Default)]
struct CheckTotals {
    lessons: usize,
    passed: usize,
    failed: usize,
    unreadable: bool,
    out: String,
    errors: Vec<String>,
    /// The id, edition and file of each lesson so far.
    seen: Vec<(String, u32, String)>,
}

impl CheckTotals {
    fn path(&mut self, path: &str) {
        if path == "-" || !Path::new(path).is_dir() {
            self.file(path);
            return;
        }
        let mut found = FoundFiles::default();
        if let Err(error) = found.look(Path::new(path), 0) {
            self.refuse(vec![format!("{path}: this folder cannot be read: {error}")]);
        }
        if found.lessons.is_empty() {
            self.refuse(vec![format!("{path}: there is no lesson in this folder")]);
        }
        for file in found.lessons {
            self.file(&file);
        }
        if let [first, more @ ..] = found.others.as_slice() {
            let more =
                if more.is_empty() { String::new() } else { format!(" and {} more", more.len()) };
            self.say(&format!(
                "{first}{more}: skipped because lesson files end in .md (no failure)"
            ));
        }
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
                    let runs = "`lockscope run` can already run this scenario; only a lesson needs the \
                         rest";
                    self.refuse(vec![format!("{file}: {runs}")]);
                }
            }
        }
    }

    fn lesson(&mut self, file: &str, lesson: &Lesson) {
        let twin = self.seen.iter().find(|(id, edition, other)| {
            *id == lesson.id && *edition == lesson.edition && other != file
        });
        if let Some((.., other)) = twin {
            let message = format!(
                "{file}:1:1: found the id `{}` of {other} again, expected another id, another `edition` or one of the files",
                lesson.id
            );
            self.failed += 1;
            self.refuse(vec![message]);
        }
        self.seen.push((lesson.id.clone(), lesson.edition, file.into()));
        let mut checked = lesson::check(lesson);
        check_real_servers(lesson, &mut checked);
        self.passed += checked.passed;
        self.failed += checked.failed.len();
        for note in &checked.notes {
            self.say(&format!("{file}:{note} (no failure)"));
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

/// Runs a lesson's real-server commands on simulated servers, and compares the output.
fn check_real_servers(lesson: &Lesson, checked: &mut Checked) {
    for server in &lesson.machines {
        let lines: Vec<&str> = server.lines.iter().map(|line| line.text.text.as_str()).collect();
        for (line, printed) in server.lines.iter().zip(conformance::run_shell(&lines)) {
            let expected = line.prints.as_ref().map_or("", |prints| prints.text.as_str());
            let place = line.prints.as_ref().map_or(line.text.place, |prints| prints.place);
            let mut wrong = |place: SourcePosition, message: String| {
                checked.failed.push(Located { place, message });
            };
            match printed {
                Ok(printed) if printed == expected => checked.passed += 1,
                Ok(printed) => {
                    wrong(
                        place,
                        format!("a simulated server prints {printed:?}, expected {expected:?}"),
                    );
                }
                Err(what) => wrong(line.text.place, format!("not modelled: {what}")),
            }
        }
    }
}

/// The files under a folder, sorted by name.
#[derive(Default)]
struct FoundFiles {
    lessons: Vec<String>,
    others: Vec<String>,
}

impl FoundFiles {
    /// Scans a folder. Skips hidden files, the manual and the course file.
    fn look(&mut self, folder: &Path, depth: usize) -> std::io::Result<()> {
        let mut entries = Vec::new();
        for entry in fs::read_dir(folder)? {
            entries.push(entry?.path());
        }
        entries.sort();
        for path in entries {
            let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
            if name.starts_with('.') || name == "readme.md" || name == "course.toml" {
                continue;
            }
            let file = path.display().to_string();
            if path.is_dir() {
                if depth < DEEPEST {
                    self.look(&path, depth + 1)?;
                }
            // The Windows editor appends `.txt`, and Windows hides that extension.
            } else if [".md", ".md.txt", ".markdown"].iter().any(|end| name.ends_with(end)) {
                self.lessons.push(file);
            } else {
                self.others.push(file);
            }
        }
        Ok(())
    }
}

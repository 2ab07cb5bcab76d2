//! The entry points for parsing a lesson file. They return the lesson or all of its errors.

use std::ops::Range;
use std::path::Path;

use lockscope_narrate::StoryTerms;
use toml::de::DeTable;

use super::kind::{FileKind, has_only_scenarios};
use super::markdown::{body, id_of_stem};
use super::punctuation::{FENCE, Parts, Trouble, plain};
use super::source::{Located, Source};
use super::story_terms::story_terms;
use super::toml_errors::{CODE_FENCE, PASTED_FENCE, syntax_errors};
use super::toml_reader::{FrontMatterReader, short};
use super::validate::Checker;
use super::{exported_run, teacher};
use crate::input;
use crate::model::Lesson;
use crate::position::SourcePosition;

/// The reason why a lesson file failed to load.
#[derive(Debug)]
#[non_exhaustive]
pub enum ReadError {
    /// The file cannot be read. Holds the reason in plain words.
    Unreadable(String),
    /// The file was read but has these errors.
    Wrong(Vec<Located>),
}

impl std::error::Error for ReadError {}

impl std::fmt::Display for ReadError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            ReadError::Unreadable(why) => f.write_str(why),
            ReadError::Wrong(errors) => {
                f.write_str(&Vec::from_iter(errors.iter().map(Located::to_string)).join("\n"))
            }
        }
    }
}

/// A parsed file that may be incomplete. Running needs only a scenario, but publishing needs more.
#[derive(Debug, Default)]
pub struct Draft {
    lesson: Option<Lesson>,
    wrong: Vec<Located>,
    pub(super) lacks: Vec<Located>,
    /// Warnings about things that are probably unintended.
    pub notes: Vec<Located>,
    /// Advice on the length of texts.
    pub advice: Vec<Located>,
    /// A warning if the file is an exported run, and the simulation now gives another one.
    pub difference: Option<String>,
}

impl Draft {
    /// Returns the lesson if it can run.
    ///
    /// # Errors
    /// All errors, in file order.
    pub fn runnable(self) -> Result<Lesson, Vec<Located>> {
        match self.lesson {
            Some(lesson) if self.wrong.is_empty() => Ok(lesson),
            _ => Err(self.wrong),
        }
    }

    /// Whether the draft can run but lacks parts required for publishing.
    pub fn only_lacks(&self) -> bool {
        self.lesson.is_some() && self.wrong.is_empty() && !self.lacks.is_empty()
    }

    /// Returns the lesson if it is ready to publish.
    ///
    /// # Errors
    /// All errors and missing parts, in file order.
    pub fn published(mut self) -> Result<Lesson, Vec<Located>> {
        self.wrong.append(&mut self.lacks);
        self.wrong.sort();
        self.runnable()
    }
}

/// Reads a draft from a file, or from standard input for `-`.
///
/// # Errors
/// The input cannot be read.
pub fn draft(file: &str) -> Result<Draft, String> {
    let bytes = input::bytes(file)?;
    if file == "-" {
        return Ok(draft_with(file, &bytes, &|_| true));
    }
    let path = Path::new(file);
    let folder = path.parent().unwrap_or(Path::new(""));
    let mut draft = draft_with(file, &bytes, &|name| folder.join(name).is_file());
    draft.named_alike(path);
    Ok(draft)
}

/// Parses the content of a file whose neighbours are known to exist.
pub fn draft_of_bytes(name: &str, bytes: &[u8]) -> Draft {
    let mut draft = draft_with(name, bytes, &|_| true);
    draft.named_alike(Path::new(name));
    draft
}

/// A TOML text with plain quotes and spaces in place of those that word processors insert.
pub fn plain_toml(text: &str) -> String {
    plain(text).0
}

/// Reads a lesson file.
///
/// # Errors
/// The reason why the file is unreadable, or all errors in it.
pub fn read(path: &Path) -> Result<Lesson, ReadError> {
    let file = path.to_str().ok_or_else(|| "its name is not valid UTF-8".to_string());
    let draft = file.and_then(draft).map_err(ReadError::Unreadable)?;
    draft.published().map_err(ReadError::Wrong)
}

/// Parses a lesson from text.
///
/// # Errors
/// All errors, in file order.
pub fn parse(text: &str) -> Result<Lesson, Vec<Located>> {
    draft_with("", text.as_bytes(), &|_| true).published()
}

impl Draft {
    /// Takes the lesson number from the file name, and checks that the name contains the id. Links
    /// rely on this.
    fn named_alike(&mut self, path: &Path) {
        let Some(lesson) = &mut self.lesson else { return };
        let name = path.file_name().and_then(|n| n.to_str()).unwrap_or("").to_lowercase();
        let number = |stem: &str| stem.split_once('-').and_then(|(n, _)| n.parse::<u32>().ok());
        let named = |stem: &&str| id_of_stem(stem) == lesson.id;
        // File managers and editors add text: `05-id - Copy.md`, `05-id (1).md`, `05-id.md.txt`.
        let stems = || {
            let pieces = name.split(|c: char| !(c.is_ascii_alphanumeric() || c == '-'));
            pieces.map(|piece| piece.trim_matches('-'))
        };
        let found = stems().find(named);
        let stem = found.or_else(|| stems().next()).unwrap_or("");
        lesson.number = number(stem).filter(|_| lesson.report.is_none());
        // A missing or invalid id is empty here, and has its own error.
        let is_settled = found.is_some() || lesson.id.is_empty();
        if is_settled || !(number(stem).is_some() || lesson.report.is_some()) {
            return;
        }
        let (found, expected) = (short(&lesson.id), short(id_of_stem(stem)));
        let message = format!(
            "found the id `{found}` in the file `{}`, expected `{expected}`: change the id, or the \
             file's name",
            short(&name)
        );
        self.lacks.push(Located { place: SourcePosition { line: 1, column: 1 }, message });
    }
}

/// An error message if the file is of another kind, such as a quiz. Parsing it as a lesson would
/// give misleading errors. A playground with its own tabs is accepted as a scenario.
fn other_kind(name: &str, bytes: &[u8]) -> Option<String> {
    let kind = FileKind::of(name, bytes);
    let has_tabs = || input::text(bytes).is_ok_and(|text| !has_only_scenarios(&text));
    if kind == FileKind::Playground && has_tabs() {
        return None;
    }
    kind.refusal(
        &[FileKind::Lesson, FileKind::Scenario, FileKind::ExportedRun],
        "a lesson or a scenario",
    )
}

pub(super) fn draft_with(name: &str, bytes: &[u8], exists: &dyn Fn(&str) -> bool) -> Draft {
    let at_top = |message| Located { place: SourcePosition { line: 1, column: 1 }, message };
    if let Some(message) = other_kind(name, bytes) {
        return Draft { wrong: vec![at_top(message)], ..Draft::default() };
    } else if input::begins_as_json(bytes) {
        return match exported_run::read(bytes) {
            Ok((lesson, difference)) => Draft {
                lesson: Some(lesson),
                lacks: vec![at_top("found an exported run, expected a lesson".into())],
                difference,
                ..Draft::default()
            },
            Err(message) => Draft { wrong: vec![at_top(message)], ..Draft::default() },
        };
    }
    let text = match input::text(bytes) {
        Ok(text) => text,
        Err(error) => {
            let mut source = Source::new(&error.before);
            source.wrong(error.before.len(), error.message);
            return Draft { wrong: source.errors, ..Draft::default() };
        }
    };
    let (text, trouble) = plain(&text);
    let mut source = Source::new(&text);
    let lesson = lesson(&mut source, trouble, exists);
    let sorted = |mut errors: Vec<Located>| {
        errors.sort();
        errors.dedup();
        errors
    };
    let Source { errors, lacks, notes, advice, .. } = source;
    Draft {
        lesson,
        wrong: sorted(errors),
        lacks: sorted(lacks),
        notes: sorted(notes),
        advice: sorted(advice),
        difference: None,
    }
}

fn lesson(
    source: &mut Source<'_>,
    trouble: Option<Trouble>,
    exists: &dyn Fn(&str) -> bool,
) -> Option<Lesson> {
    let (front_at, rest) = split(source)?;
    let from = front_at.start;
    let words = body(source, rest, exists);
    if words.headings == 0 {
        source.lack(
            rest,
            "found no part, expected at least one heading `## Title {#id at=\"EVENT\"}`",
        );
    }
    let matter = source.text.get(front_at)?;
    let (tree, errors) = DeTable::parse_recoverable(matter);
    if !errors.is_empty() {
        match trouble {
            Some((byte, message)) => source.wrong(byte, message),
            None => syntax_errors(source, from, &errors),
        }
        return None;
    }
    let lesson = Lesson {
        intro: words.intro.clone(),
        beats: words.beats.iter().map(|draft| draft.beat.clone()).collect(),
        remember: words.remember.clone(),
        ..FrontMatterReader { source, base: from }.front(tree.get_ref())?
    };
    if !words.misread {
        teacher::check(source, &lesson.teach, &words);
    }
    Checker { source, tree: &tree, base: from }.check(&lesson, &words);
    let timed = words.beats.iter().filter(|draft| draft.shows_timing);
    let timing_parts = timed.map(|draft| draft.beat.id.clone()).collect();
    let terms = StoryTerms { timing_parts, ..story_terms(source, tree.get_ref(), from, &lesson) };
    Some(Lesson { story_terms: terms.into(), ..lesson })
}

/// Reports a third `+++` line. Otherwise part of the front matter would be parsed as body text.
fn again(source: &mut Source<'_>, mut at: usize) {
    let words = source.text.get(at..).unwrap_or_default();
    for line in words.split_inclusive('\n') {
        if line.trim_end() == FENCE {
            source.wrong(
                at,
                "found a third line `+++`, expected one above the front matter and one below it",
            );
            return;
        }
        at += line.len();
    }
}

/// The byte range of the front matter, and the offset of the body.
fn split(source: &mut Source<'_>) -> Option<(Range<usize>, usize)> {
    let text = source.text;
    match Parts::of(text) {
        Parts::Both(front, words) => {
            again(source, words);
            return Some((front, words));
        }
        Parts::Bare => {
            source.lack(
                0,
                "found no line `+++`, expected one before the front matter and one after it",
            );
            return Some((0..text.len(), text.len()));
        }
        Parts::Unopened(start) => {
            let found =
                format!("`{}`", short(text[start..].lines().next().unwrap_or_default().trim_end()));
            let expected =
                "a line `+++` before the front matter, or a scenario that begins with `[scenario]`";
            let message = match text[start..].starts_with(CODE_FENCE) {
                true => PASTED_FENCE.into(),
                false => format!("found {found}, expected {expected}"),
            };
            source.wrong(start, message);
        }
        Parts::Unclosed(_) => source
            .wrong(text.len(), "the file ends here, expected a line `+++` after the front matter"),
    }
    None
}

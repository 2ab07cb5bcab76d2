//! Changing any one name in an author's files gets a message with the file and the line.

use std::fs;
use std::ops::Range;

use lockscope_site::pages::Course;
use lockscope_site::{Base, Folder, Outline};
use toml::de::{DeTable, DeValue};

use super::author::Author;
use crate::support::usual_or_full;

/// The keys whose values are prose, or give something its name. Every other text refers to a name,
/// so this test covers a new key as soon as a sample has it.
const NOT_REFERENCES: &str = "id name title lead hook button learned about text says why story \
    answer points weak rule columns meaning belief truth question fails summary case advice \
    examples synonyms entry system repository protected means pause crash partition clock check \
    monitored may parameter slide";

/// In these tables, the keys refer to names.
const KEYS_ARE_NAMES: &str = "pictures software hints when starts settings";

/// The bytes of each word that refers to a name. Of a text in prose, only `{word}` does.
fn names(text: &str, table: &DeTable<'_>, parent: &str, found: &mut Vec<Range<usize>>) {
    let is_in = |list: &str, key: &str| list.split_whitespace().any(|one| one == key);
    for (key, value) in table.iter() {
        let name = key.get_ref().as_ref();
        let is_own_table = matches!(parent, "words" | "sources" | "hints" | "when" | "synonyms");
        if is_in(KEYS_ARE_NAMES, parent) {
            found.extend(words(text, key.span()));
        }
        let items = match value.get_ref() {
            DeValue::Array(items) => Vec::from_iter(items.iter()),
            _ => vec![value],
        };
        for item in items {
            let is_prose = is_own_table
                || is_in(NOT_REFERENCES, name)
                || name == "words" && matches!(parent, "terms" | "rows");
            match item.get_ref() {
                DeValue::Table(inner) => names(text, inner, name, found),
                DeValue::String(_) => found.extend(
                    words(text, item.span())
                        .filter(|word| !is_prose || text[..word.start].ends_with('{')),
                ),
                _ => {}
            }
        }
    }
}

/// The words in these bytes that begin with a letter.
fn words(text: &str, span: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let words = text[span].split(|c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c));
    words.filter(|word| word.starts_with(char::is_alphabetic)).map(move |word| {
        let start = word.as_ptr().addr() - text.as_ptr().addr();
        start..start + word.len()
    })
}

/// The text with each name changed in turn, and the number of the changed line.
fn mutants(text: &str) -> Vec<(String, usize)> {
    let mut found = Vec::new();
    names(text, DeTable::parse(text).expect("the sample is TOML").get_ref(), "", &mut found);
    assert!(!found.is_empty());
    let changed = |name: Range<usize>| {
        let (before, after) = text.split_at(name.end);
        (format!("{before}q{after}"), before.lines().count())
    };
    // A program gives a name to what follows `let`.
    found.retain(|name| !text[..name.start].ends_with("let "));
    found.into_iter().map(changed).collect()
}

fn assert_none(missed: &[String]) {
    assert!(missed.is_empty(), "{} changes are not reported:\n{}", missed.len(), missed.join("\n"));
}

fn assert_reported(file: &str) {
    let author = Author::new(&format!("names-{}", file.replace(['/', '.'], "-")));
    // Playing its scenarios takes most of the time of a check.
    if file != "playground.toml" {
        fs::remove_file(author.path("playground.toml")).unwrap();
    }
    let (code, said) = author.check();
    assert!(code == Some(0) && !said.contains("no failure"), "{said}");
    let mut missed = Vec::new();
    let sample = mutants(&author.read(file)).into_iter().step_by(usual_or_full(3, 1));
    for (number, (text, line)) in sample.enumerate() {
        author.write(file, &text);
        let place = format!("{}:{line}:", author.path(file).display());
        let changed = text.lines().nth(line - 1).unwrap_or_default();
        let build = (number % usual_or_full(4, 1) == 0).then(|| ("build", author.build()));
        for (command, (_, said)) in [("check", author.check())].into_iter().chain(build) {
            if !said.contains(&place) {
                let said = Vec::from_iter(said.lines().filter(|line| !line.contains(" passed")));
                missed.push(format!("{command}, line {line}: {changed}\n    {said:?}"));
                break;
            }
        }
    }
    assert_none(&missed);
}

/// A command would read all built-in lessons again for each of these hundreds of names.
#[test]
#[ignore = "long"]
fn in_the_built_in_course() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let folder = Folder::Disk(root.join("lessons"));
    let (outline, warnings) =
        Outline::new(Base::of_clone(root).unwrap(), &folder, &folder).unwrap();
    assert_eq!(warnings, [""; 0]);
    let is_missed = |(text, line): &(String, usize)| {
        let said = Course::resolve(text, &outline.contents).unwrap_or_else(|errors| errors);
        !said.lines().any(|message| message.starts_with(&format!("{line}:")))
    };
    let all = mutants(&folder.text("course.toml").unwrap().unwrap());
    assert!(all.len() > 250, "{}", all.len());
    let missed = all.into_iter().filter(is_missed);
    assert_none(&Vec::from_iter(
        missed.map(|(text, line)| text.lines().nth(line - 1).unwrap().into()),
    ));
}

#[test]
#[ignore = "long"]
fn in_a_course() {
    assert_reported("course.toml");
}

#[test]
#[ignore = "long"]
fn in_the_tools() {
    assert_reported("interview.toml");
    assert_reported("advisor.toml");
}

#[test]
#[ignore = "long"]
fn in_a_quiz() {
    assert_reported("quiz.toml");
}

#[test]
#[ignore = "long"]
fn in_terms_and_scenarios() {
    assert_reported("terms.toml");
    assert_reported("playground.toml");
}

#[test]
#[ignore = "long"]
fn in_a_problem() {
    assert_reported("problems/01-clerks.toml");
}

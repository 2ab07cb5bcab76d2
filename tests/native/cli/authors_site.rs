//! Nothing of an author's is dropped, overwritten or published in silence.

use std::fs;

use lockscope_site::files::Files;

use super::author::Author;

const COURSE: &str = "course.toml";
const PROBLEM: &str = "problems/01-clerks.toml";

/// The sample without its scenarios for the start page, which take a second to play.
fn author(name: &str) -> Author {
    let author = Author::new(name);
    fs::remove_file(author.path("playground.toml")).unwrap();
    author
}

/// `check` and `build` both fail, and say all these `parts`.
fn assert_refused(author: &Author, parts: &[&str]) {
    for (code, said) in [author.check(), author.build()] {
        assert!(
            code != Some(0) && parts.iter().all(|part| said.contains(part)),
            "{parts:?}\n{said}"
        );
        assert!(!said.contains("PASSWORD") && !said.contains("not built yet"), "{said}");
    }
}

fn text(files: &Files, path: &str) -> String {
    String::from_utf8_lossy(&files[path]).into()
}

fn files_with<'f>(files: &'f Files, words: &str) -> Vec<&'f str> {
    files.keys().filter(|path| text(files, path).contains(words)).map(String::as_str).collect()
}

#[test]
#[ignore = "long"]
fn a_mistake_in_the_course_stops_both_commands_with_its_line_and_its_fix() {
    let (homework, own) =
        (r#"["extra.challenge", "clerks"]"#, r#"`"https://github.com/me/locks"`"#);
    for (from, to, place, advice) in [
        ("\"three\"", "\"tree\"", "18:8", "did you mean `three`?"),
        (
            "[\"extra\"]",
            "[\"extra\", \"three\"]",
            "18:8",
            "found `three` twice, here and in line 3",
        ),
        ("core = \"three\"", "core = \"three\"\nlessons = [\"two\"]", "19:12", "`two` twice"),
        ("[[chapters]]", "[chapters]", "11:1", "expected `[[chapters]]`"),
        ("name =", "title =", "21:1", "found the key `title`; did you mean `name`?"),
        ("repository =", "repo =", "2:1", "did you mean `repository`?"),
        ("me/locks", "me/locks/issues", "2:14", own),
        ("me/locks", "me/locks ", "2:14", own),
        ("//github", "//me:PASSWORD@github", "2:14", "a user name or a password"),
        ("repository = \"https://", "address = \"https://PASSWORD@", "2:11", "a password"),
        (homework, r#"["one"]"#, "31:52", "write `one.challenge`"),
        (homework, r#"["clerks", "clerks"]"#, "31:62", "`clerks` twice"),
        ("homework = ", "page = \"#/\", homework = ", "31:47", "make two steps"),
        ("lessons/one.html", "lessons/ome.html", "28:46", "did you mean `lessons/one.html`?"),
        ("title = \"My", "```toml\ntitle = \"My", "1:1", "found a code fence"),
    ] {
        let author = author("wrong-course");
        author.edit(COURSE, from, to);
        assert_refused(&author, &[&format!("{COURSE}:{place}: "), advice]);
    }
}

#[test]
fn a_link_to_a_built_in_page_that_the_site_lacks_is_reported_and_left_out() {
    let author = author("no-article");
    author.edit(COURSE, "lessons/one.html#present=1", "article.html#pause=4s");
    let (files, warnings) = author.site();
    assert!(warnings[0].contains("course.toml:28:46: this site has no page `article.html`"));
    let page = text(&files, "index.html");
    assert!(page.contains("Pause the holder.") && !page.contains("article.html#pause"));
}

#[test]
fn a_plans_homework_has_the_exercise_of_an_unlisted_lesson() {
    let page = text(&author("unlisted-homework").site().0, "index.html");
    let link = page.split("homework.html?").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
    assert!(link.contains("extra") && link.contains("clerks"), "{link}");
}

#[test]
fn a_lesson_cannot_have_the_sandboxs_id() {
    let author = author("own-sandbox");
    author.add_lesson("sandbox");
    assert_refused(&author, &["02-sandbox.md:1:1: the page opens the id `sandbox` as its sandbox"]);
}

#[test]
fn each_page_or_file_that_gives_way_to_another_is_reported() {
    let author = author("gives-way");
    author.add_lesson("my-work");
    author.write("terms.toml.txt", &author.read("terms.toml"));
    author.write("slides.pdf", "");
    let warnings = author.site().1.join("\n");
    for words in
        ["the id `my-work`", "terms.toml.txt: `terms.toml` is read in its", "slides.pdf: skipped"]
    {
        assert!(warnings.contains(words), "{words}\n{warnings}");
    }
}

#[test]
fn a_problem_whose_solution_fails_is_not_published() {
    let author = author("unsolvable");
    author.edit(PROBLEM, "acquire\nread", "read");
    author.edit(PROBLEM, "release\n'", "'");
    assert_refused(&author, &["“A lock” should pass"]);
}

#[test]
fn braces_that_a_report_cannot_fill_in_are_refused() {
    for blank in ["{balance + 1}", "{ balance }", "{5}"] {
        let author = author("unfilled");
        author.edit(PROBLEM, "{balance}", blank);
        assert_refused(&author, &[&format!("26:9: found `{blank}`, expected a single variable")]);
    }
}

#[test]
fn a_path_presents_the_lessons_of_a_compact_group_too() {
    let author = author("compact-present");
    author.edit(COURSE, "door = \"advisor\"", "present = true");
    author.edit(COURSE, "tools = [\"interview\"]", "compact = true");
    let page = text(&author.site().0, "index.html");
    let path = page.split_once("id=\"/path/short\"").unwrap().1;
    let list = path.split_once("</ol>").unwrap().0;
    assert!(list.contains("lesson-list") && list.contains("one.html#present=1"), "{list}");
}

#[test]
fn next_lesson_passes_over_an_unlisted_lesson() {
    let author = author("unlisted-next");
    for (groups, expected) in [
        ("[]", Some("three")),
        (r#"[{ title = "All", lessons = ["one", "extra", "two"] }]"#, Some("two")),
        (r#"[{ title = "All", lessons = ["one", "extra"], stops = true }]"#, None),
    ] {
        author.write(COURSE, &format!("unlisted = [\"extra\"]\ngroups = {groups}"));
        let packed = text(&author.site().0, "lessons/one.json");
        let lesson: serde_json::Value = serde_json::from_str(&packed).unwrap();
        assert_eq!(lesson["next"]["id"].as_str(), expected, "{groups}");
    }
}

#[test]
#[ignore = "long"]
fn a_code_fence_around_any_file_is_named() {
    for file in
        [PROBLEM, "01-one.md", "quiz.toml", "terms.toml", "interview.toml", "playground.toml"]
    {
        let author = Author::new("fenced");
        author.write(file, &format!("```toml\n{}```\n", author.read(file)));
        assert_refused(&author, &[&format!("{file}:1:1: found a code fence")]);
    }
}

#[test]
fn a_quiz_calls_its_lessons_steps_and_needs_a_table_for_its_rows() {
    let author = author("quiz-steps");
    author.edit("01-one.md", "\"work 12s\"", "\"slow()\"");
    author.edit(
        "01-one.md",
        "[variants.base]",
        "[scenario.steps.slow]\nprogram = [\"work 12s\"]\n[variants.base]",
    );
    let (code, said) = author.check();
    assert_eq!(code, Some(0), "{said}");
    author.edit("quiz.toml", "run = ", "rows = { nosuch = [{ id = 1 }] }\nrun = ");
    assert_refused(&author, &["quiz.toml:11:10: these rows need a table `nosuch`"]);
}

#[test]
fn a_course_can_leave_out_the_teachers_sheets_and_its_solutions() {
    let author = author("private");
    let secrets = ["one-teacher.html", "A: read 100 ... work 12 s", "resource#2 by 12s"];
    let files = author.site().0;
    assert!(secrets.iter().all(|secret| !files_with(&files, secret).is_empty()));
    author.edit(COURSE, "unlisted", "teacher_sheets = false\nexercise_solutions = false\nunlisted");
    let files = author.site().0;
    for secret in secrets {
        assert_eq!(files_with(&files, secret), [""; 0], "{secret}");
    }
    assert!(
        files.keys().all(|path| !path.contains("-teacher"))
            && files.contains_key("handouts/one.html")
    );
    assert_eq!(author.check().0, Some(0));
}

#[test]
fn a_hebrew_paragraph_runs_from_right_to_left_even_if_it_begins_with_a_latin_name() {
    let author = author("hebrew");
    let hebrew = "A מפקיד 10, ואחריו B מפקיד 20.";
    author.edit("01-one.md", "A has read 100. Its work takes 12 s.", hebrew);
    author.edit(COURSE, "My course", "מנעולים מבוזרים!");
    let files = author.site().0;
    let page = text(&files, "lessons/one.html");
    assert!(page.contains(&format!("<p dir=\"rtl\">{hebrew}")), "{page}");
    assert!(page.contains("<p>B wrote 120"));
    assert!(text(&files, "index.html").contains("dir=\"rtl\">מנעולים"));
}

#[test]
fn the_hand_out_has_only_the_authors_meaning_of_a_word() {
    let author = author("own-meaning");
    author.write("terms.toml", "terms = [{ words = ['lease'], meaning = 'Mine.' }]");
    let sheet = text(&author.site().0, "handouts/one.html");
    assert!(sheet.contains("Mine.") && !sheet.contains("A lock that expires by itself"));
}

#[test]
fn a_lesson_among_a_chapters_cases_gets_a_warning() {
    let author = author("lesson-as-case");
    author.edit(COURSE, "lessons = [\"two\"]", "cases = [\"two\"]");
    assert!(author.site().1.concat().contains("the chapter lists it as a case"));
}

#[test]
fn a_card_shows_one_of_several_cells_in_its_format() {
    let author = author("card-format");
    author.edit("02-two.md", "cells = { ", "cells = { count = 3, ");
    author.edit("02-two.md", "[scenario]", "[show]\nbalance = \"money\"\n[scenario]");
    assert!(text(&author.site().0, "cards/two.svg").contains(">$1"));
}

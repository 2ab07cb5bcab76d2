//! What a teacher meets with a first folder of lessons.

use std::fs;
use std::path::Path;

use lockscope_lesson as lesson;
use lockscope_site::pages::{Shell, teacher_page};

use super::{SCENARIO, SMALL, check, file, lockscope};

const TEMPLATE: &str = include_str!("../../../src/cli/template/lesson.md");
const BELIEF: &str = "The storage knows who holds the lock.";

fn sheet(text: &str) -> String {
    assert_eq!(check(text), (Some(0), vec![]));
    teacher_page(&lesson::parse(text).unwrap(), &Shell { style: "", icon: "", home: "" })
}

fn folder_of(file: &Path) -> &str {
    file.parent().and_then(Path::to_str).unwrap()
}

#[test]
fn a_wrong_answer_takes_a_sentence_or_a_listed_code_or_nothing() {
    assert!(sheet(TEMPLATE).contains(&format!("assumption is “{BELIEF}”")));
    let without = TEMPLATE.replace(&format!(", misconception = \"{BELIEF}\""), "");
    assert!(!sheet(&without).contains("assumption is"));
    let (_, errors) = check(TEMPLATE.replace(BELIEF, "M99"));
    assert!(errors[0].contains("lockscope help misconceptions"), "{errors:?}");
    let list = lockscope(&["help", "misconceptions"], b"").out;
    assert!(lesson::MISCONCEPTIONS.iter().all(|belief| list.contains(belief)), "{list}");
    assert!(lesson::schema().contains(&format!("or M1 to M{}", lesson::MISCONCEPTIONS.len())));
}

#[test]
fn a_lesson_needs_no_teachers_notes_and_its_sheet_has_no_empty_parts() {
    let notes = &SMALL[SMALL.find("[teach]").unwrap()..SMALL.rfind("+++").unwrap()];
    for (own, has_board) in [("", false), ("[teach]\nboard = \"A\"\n", true)] {
        let sheet = sheet(&SMALL.replace(notes, own));
        assert_eq!(sheet.contains("On the board"), has_board);
        assert!(!sheet.contains("What to say") && !sheet.contains("Let them vote"));
        assert!(sheet.contains("Draw how the run"));
    }
}

#[test]
fn a_new_folder_gets_a_workflow_and_keeps_its_own_files() {
    let _ = fs::remove_dir_all(Path::new(env!("CARGO_TARGET_TMPDIR")).join("new-folder"));
    let own = file("new-folder", ".gitattributes", "mine");
    assert_eq!(lockscope(&["new", folder_of(&own)], b"").code, Some(0));
    assert_eq!(fs::read_to_string(&own).unwrap(), "mine");
    let workflow = fs::read_to_string(own.with_file_name(".github/workflows/pages.yml")).unwrap();
    let actions = Vec::from_iter(workflow.lines().filter(|line| line.contains("uses: ")));
    assert_eq!(actions.len(), 3);
    let ours = concat!(
        include_str!("../../../.github/workflows/pages.yml"),
        include_str!("../../../.github/workflows/test.yml"),
    );
    for action in actions {
        assert!(ours.contains(action), "{action}");
    }
}

#[test]
fn a_build_does_not_write_among_the_lessons() {
    let lesson = file("out-is-source", "01-small.md", SMALL);
    let folder = folder_of(&lesson);
    let said = lockscope(&["build", folder, "--out", &format!("{folder}/.")], b"");
    assert_eq!(said.code, Some(2));
    assert!(said.err.contains("--out names the folder of the lessons"), "{}", said.err);
}

#[test]
fn list_quotes_the_file_in_its_command() {
    let lesson = file("Ann's course", "01-small.md", SMALL);
    let said = lockscope(&["list", lesson.to_str().unwrap()], b"").out;
    let end =
        if cfg!(windows) { "md\" --variant" } else { r"Ann'\''s course/01-small.md' --variant" };
    assert!(said.contains(end), "{said}");
}

#[test]
fn notes_in_the_folder_get_a_remedy() {
    let notes = file("with-notes", "notes.md", "# Week 3\n");
    let said = lockscope(&["check", folder_of(&notes)], b"").err;
    assert!(said.contains("notes.md: if this file is no lesson, change its ending"), "{said}");
    let notes = file("with-notes-as-text", "notes.md.txt", "# Week 3\n");
    assert!(lockscope(&["check", folder_of(&notes)], b"").err.contains("from .md.txt to .txt"));
}

#[test]
fn a_new_lesson_needs_a_name_that_makes_an_id() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("new-id/02-2pc.md");
    assert!(lockscope(&["new", path.to_str().unwrap()], b"").err.contains("Found the name"));
}

#[test]
fn a_sum_stops_at_the_largest_number_as_the_manual_says() {
    let largest = i64::MAX.to_string();
    let scenario = SMALL.replace("100", &largest).replace("- 10", "+ 1");
    assert_eq!(check(scenario.replace("grants == 1", &format!("balance == {largest}"))).0, Some(0));
    assert!(lockscope(&["help", "programs"], b"").out.contains(&largest));
}

#[test]
fn reading_stops_at_too_many_clients_or_mistakes() {
    let errors = |more: Vec<String>| {
        lockscope(&["run", "-"], (SCENARIO.to_owned() + &more.concat()).as_bytes()).err
    };
    let client = |n| format!("[scenario.clients.c{n}x]\ncopies = 60\nprogram = [\"acquire\"]\n");
    let said = errors((100..500).map(client).chain(["never_read = 1".into()]).collect());
    assert!(said.contains("at most 64 nodes") && said.lines().count() == 1, "{said}");
    assert_eq!(errors((0..500).map(|n| format!("k{n} = 1\n")).collect()).lines().count(), 101);
}

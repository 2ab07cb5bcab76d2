//! Grading runs each answer again, once.

use expect_test::expect;
use lockscope_homework::{
    Assignment, Catalogue, Grade, Gradebook, Submission, Task, export, grade_exercise, unpack,
};
use lockscope_lesson::SourceText;
use lockscope_problem::ProblemFile;

use super::support::{
    DELAY, PAUSE, RIGHT, WRONG, grade, gradebook, numbered, other_assignment, saved_work,
    submission,
};
use crate::support::{cases, lessons};

fn book(files: &[String]) -> Gradebook {
    let files =
        files.iter().zip(1..).flat_map(|(text, n)| unpack(&format!("f{n}"), text.as_bytes()));
    gradebook(&Vec::from_iter(files))
}

#[test]
fn a_class_gets_its_table() {
    let other = Assignment::new("Week 2", other_assignment().items[1..].into()).query();
    let mut book = book(&[
        Submission { saved_ms: 2, ..numbered("Ada", "6", &[RIGHT, DELAY]) }.write(),
        numbered(" ada ", "6", &[WRONG]).write(),
        numbered("Ada", "7", &[RIGHT]).write(),
        submission("Bo", &[WRONG, PAUSE]).write().replacen('{', "{\"score\":2,", 1),
        submission("Cy", &[&format!("# mine\n\n  {WRONG} # too")]).write(),
        submission("=1+1;@x,\"\u{1b}\n\u{202e}y", &["fly", "fly"]).write(),
        Submission { assignment: other, ..submission("Bo", &[RIGHT]) }.write(),
        String::new(),
    ]);
    assert_eq!(grade(&mut book), 3);
    assert_eq!([book.passes(0), book.passes(1)], [(2, 5), (1, 5)]);
    expect![[r#"
        name,student_id,file,counts,score,max_score,Take turns,"Challenge: The lease-expiration race, slowly",identical,note
        Bo,,f7,no,,2,,,,The file is from another assignment: “Week 2”.
        ,,f8,no,,2,,,,The file is empty.
        "'=1+1;'@x,"" y",,f6,yes,0,2,does not run,does not run,,
        Ada,6,f1,yes,2,2,passed,passed,group 1,"Handed in 2 times. This file counts. 2 students have the name Ada. Their student numbers or their Moodle or Canvas ids differ, so each counts."
        ada,6,f2,no,0,2,failed,no answer,,Does not count: f1 is newer.
        Ada,7,f3,yes,1,2,passed,no answer,group 1,"2 students have the name Ada. Their student numbers or their Moodle or Canvas ids differ, so each counts."
        Bo,,f4,yes,0,2,failed,failed,group 2,
        Cy,,f5,yes,0,2,failed,no answer,group 2,
    "#]].assert_eq(export::csv(&book).strip_prefix('\u{feff}').unwrap());
}

#[test]
fn numbers_in_names_sort_by_size() {
    let book = book(&["S 10", "s 2", "T", "S 1", "S 01"].map(|name| submission(name, &[]).write()));
    let counted = book.rows.iter().filter(|row| row.counts).map(|row| row.name.as_str());
    assert_eq!(Vec::from_iter(counted), ["S 1", "s 2", "S 01", "S 10", "T"]);
}

#[test]
fn only_an_answer_with_a_time_of_its_own_is_marked_as_identical() {
    let groups = |edit| {
        book(&["Ada", "Bo"].map(|name| submission(name, &[name, edit]).write())).groups().len()
    };
    assert_eq!([groups(PAUSE), groups("at 1234ms cut client-a resource for 12s")], [0, 1]);
}

#[test]
fn programs_are_identical_if_only_their_comments_differ() {
    for (program, groups) in [
        ("# WORD\nsleep 1s # WORD", 1),
        ("-- WORD\nBEGIN -- WORD\nCOMMIT /* WORD */", 1),
        ("EVAL \"\n-- WORD\nreturn 1 -- WORD\n\" 0 # WORD", 1),
        ("EVAL \"return #KEYS\" 1 WORD", 0),
        ("EVAL \"\n--[[ why ]] return 'WORD'\n\" 0", 0),
    ] {
        let file = |name| submission(name, &[&program.replace("WORD", name)]).write();
        assert_eq!(book(&["Ada", "Bo"].map(file)).groups().len(), groups, "{program}");
    }
}

#[test]
fn saved_work_is_graded_on_the_answer_that_a_download_would_have() {
    let key = "homework.lease-expiration.1.challenge";
    let version = |text, ms| format!(r#"{{"texts":["{text}"],"status":"passed","saved_ms":{ms}}}"#);
    for (earlier, draft, score) in [(DELAY, "nonsense", 1), ("x", DELAY, 1), ("x", "nonsense", 0)] {
        let versions = format!("[{},{}]", version(PAUSE, 2), version(earlier, 1));
        let mut book =
            book(&[saved_work(&[(key, draft), (&format!("versions.{key}"), &versions)])]);
        grade(&mut book);
        assert_eq!(book.score(&book.rows[0]), Some(score), "{earlier}, {draft}");
    }
}

#[test]
fn an_oversized_answer_gets_no_link() {
    let mut book = book(&[submission("Ada", &[&"sleep 1s\n".repeat(50_000)]).write()]);
    grade(&mut book);
    assert_eq!(book.address(&book.rows[0].cells[0]), None);
}

#[test]
fn a_program_that_piles_up_keys_is_refused() {
    let sets = String::from_iter((0..25).map(|n| format!("redis.call('set', 'k{n}:' .. n, n) ")));
    let program = format!("loop\nEVAL \"local n = redis.call('incr', 'n') {sets}\" 0\nend");
    let mut book = book(&[submission("Ada", &[&program]).write()]);
    let text = include_str!("../../../lessons/problems/03-your-own-lock.toml");
    let problem = ProblemFile::read("03-your-own-lock.toml", text.as_bytes()).unwrap().problem;
    book.tasks[0] = Task::Problem(problem.into());
    grade(&mut book);
    let outcome = book.outcome(&book.rows[0].cells[0]).unwrap();
    assert!(outcome.grade == Grade::Refused && outcome.why.contains("1,000 keys"), "{outcome:?}");
}

#[test]
fn a_failed_search_is_no_grade() {
    let file = submission("Ada", &[RIGHT]).write();
    let mut book = book(std::slice::from_ref(&file));
    let job = book.step().unwrap();
    book.finish(job, None);
    assert!(book.is_done() && book.has_gaps());
    assert_eq!(book.score(&book.rows[0]), None);
    book.set_files(&unpack("again", file.as_bytes()));
    assert_eq!(book.progress(), (0, 1));
}

#[test]
fn each_exercise_passes_with_its_solution_and_fails_untouched() {
    for lesson in lessons().into_iter().chain(cases()) {
        for task in &lesson.tasks {
            let grade = |edits: &[SourceText]| {
                let edits = Vec::from_iter(edits.iter().map(|edit| edit.text.clone()));
                grade_exercise(&lesson, task.level, &edits).grade
            };
            let start = &lesson.variant(&task.variant).unwrap().edits;
            assert_eq!(
                [grade(&task.solution), grade(start)],
                [Grade::Passed, Grade::Failed],
                "{}",
                lesson.id
            );
        }
    }
}

#[test]
fn a_starter_gives_a_solution_away_even_with_another_ttl() {
    let problems = [
        ("a.toml", include_str!("../../../lessons/problems/02-holder-crashes.toml")),
        ("b.toml", include_str!("../../../lessons/problems/03-your-own-lock.toml")),
    ];
    let problems = problems.map(|(name, text)| ProblemFile::read(name, text.as_bytes()).unwrap());
    assert_eq!(
        Catalogue::of(&problems, &[]).warnings(&["a".into(), "b".into()]),
        ["“Release only your own lock” starts with a solution of “The holder crashes”."]
    );
}

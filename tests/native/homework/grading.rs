//! Grading runs each answer again, once.

use std::ops::ControlFlow;

use expect_test::expect;
use lockscope::lesson::{Level, SourceText};
use lockscope_adversary::search_on_all_cores;
use lockscope_homework::{
    Assignment, Catalogue, Grade, Gradebook, Submission, Task, export, grade_exercise, unpack,
};
use lockscope_problem::ProblemFile;

use super::support::{DELAY, PAUSE, RIGHT, WRONG, assignment, submission};
use crate::support::{cases, earlier, lessons};

fn book(files: &[String]) -> Gradebook {
    let bytes = include_bytes!("../../../lessons/problems/01-take-turns.toml");
    let problem = ProblemFile::read("01-take-turns.toml", bytes).unwrap().problem;
    let mut editions = earlier().into_iter().filter(|one| one.id == "lease-expiration");
    let exercise = editions.find_map(|one| Task::exercise(one, 1, Level::Challenge)).unwrap();
    let mut book = Gradebook::new(assignment(), vec![Task::Problem(problem.into()), exercise]);
    let files =
        files.iter().zip(1..).flat_map(|(text, n)| unpack(&format!("f{n}"), text.as_bytes()));
    book.set_files(&Vec::from_iter(files));
    book
}

#[test]
fn a_class_gets_its_table() {
    let other = Assignment::new("Week 2", assignment().items).query();
    let mut book = book(&[
        Submission { saved_ms: 2, ..submission("Ada", &[RIGHT, DELAY]) }.write(),
        submission(" ada ", &[WRONG]).write(),
        Submission { student_id: "7".into(), ..submission("Ada", &[RIGHT]) }.write(),
        submission("Bo", &[WRONG, PAUSE]).write().replacen('{', "{\"score\":2,", 1),
        submission("Cy", &[&format!("# mine\n\n  {WRONG} # too")]).write(),
        submission("=1+1;@x,\"\u{1b}\n\u{202e}y", &["fly", "fly"]).write(),
        Submission { assignment: other, ..submission("Bo", &[RIGHT]) }.write(),
        String::new(),
    ]);
    let mut searches = 0;
    while !book.is_done() {
        let Some(job) = book.step() else { continue };
        let search = search_on_all_cores(&job.brief, |_| ControlFlow::Continue(())).unwrap();
        book.finish(job, Some(&search));
        searches += 1;
    }
    assert_eq!(searches, 3);
    assert_eq!([book.passes(0), book.passes(1)], [(2, 5), (1, 5)]);
    expect![[r#"
        name,student_id,file,counts,score,max_score,Take turns,"Challenge: The lease-expiration race, slowly",identical,note
        Bo,,f7,no,,2,,,,The file is from another assignment: “Week 2”.
        ,,f8,no,,2,,,,The file is empty.
        "'=1+1;'@x,"" y",,f6,yes,0,2,does not run,does not run,,
        Ada,,f1,yes,2,2,passed,passed,group 1,Handed in 2 times. This file counts.
        ada,,f2,no,0,2,failed,no answer,,Does not count: f1 is newer.
        Ada,7,f3,yes,1,2,passed,no answer,group 1,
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

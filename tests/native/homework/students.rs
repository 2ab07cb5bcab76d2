//! Which files belong to one student, and what the teacher is told about the doubtful ones.

use expect_test::expect;
use lockscope_homework::{Assignment, Gradebook, HandedIn, Submission, export, unpack};

use super::support::{
    DELAY, RIGHT, WRONG, assignment, grade, gradebook, numbered, other_assignment, submission,
    zipped,
};
use crate::support::{Draws, seeds};

fn told(book: &Gradebook) -> String {
    let files =
        |rows: &[usize]| Vec::from_iter(rows.iter().map(|row| book.rows[*row].file.as_str()));
    String::from_iter(
        book.warnings().iter().map(|one| format!("{} {:?}\n", one.text, files(&one.rows))),
    )
}

#[test]
fn what_may_change_a_grade_is_listed() {
    let retitled =
        Assignment::new("Week three", assignment().items.into_iter().rev().collect()).query();
    let shorter = Assignment::new("Draft", assignment().items[..1].into()).query();
    let files = [
        ("王伟_701_assignsubmission_file/a.json", submission("王伟", &[])),
        ("王伟_702_assignsubmission_file/a.json", submission("王伟", &[])),
        ("lab.json", numbered("Müller, Anna", "12", &[WRONG, DELAY])),
        ("home.json", numbered("anna müller", "12", &[WRONG])),
        ("ben.json", numbered("Ben", "12", &[])),
        ("eve.json", Submission { assignment: shorter, ..numbered("Eve", "9", &[]) }),
        ("cy_LATE_5_90_a.json", numbered("Cy", "3", &[])),
        ("cy_LATE_5_91_b.json", Submission { assignment: retitled, ..numbered("Di", "4", &[]) }),
    ];
    let files = files
        .into_iter()
        .zip(1..)
        .map(|((file, own), saved_ms)| HandedIn::new(file, Ok(Submission { saved_ms, ..own })));
    let mut book = gradebook(&Vec::from_iter(files));
    book.assignment.needs_number = true;
    grade(&mut book);
    expect![[r#"
        Graded 7 students from 8 files. 7 things to check first.
        anna müller (12) gets no point for work that passes. Only home.json counts, but “Challenge: The lease-expiration race, slowly” passes in lab.json. ["home.json", "lab.json"]
        2 students have the name 王伟. Their student numbers or their Moodle or Canvas ids differ, so each counts. ["王伟_701_assignsubmission_file/a.json", "王伟_702_assignsubmission_file/a.json"]
        2 files have the student number 12, and each counts. Check who has handed them in. ["home.json", "ben.json"]
        2 files with different names or numbers came under the Canvas id 5, and each counts. ["cy_LATE_5_90_a.json", "cy_LATE_5_91_b.json"]
        The assignment requires a student number, and the file has none. ["王伟_701_assignsubmission_file/a.json", "王伟_702_assignsubmission_file/a.json"]
        Graded, although the assignment’s title is “Week three”. The tasks are the same. ["cy_LATE_5_91_b.json"]
        Graded, although the file is from a link with fewer tasks, “Draft”. The student may not have seen the others. ["eve.json"]
    "#]].assert_eq(&(book.summary() + "\n" + &told(&book)));
}

/// Students with few names hand in several files, with or without a number and an account.
#[test]
fn every_student_of_a_random_class_has_a_file_that_counts() {
    let mut book = gradebook(&[]);
    for seed in seeds(500) {
        let mut draws = Draws::new(seed);
        let (mut files, mut is_known) = (Vec::new(), Vec::new());
        for student in 0..=draws.up_to(5) {
            let name = draws.pick(&["王伟", "Ada King", "king, ada"]);
            let (has_number, system) = (draws.pick(&[true, false]), draws.pick(&[0, 1, 2]));
            // Two students may give one number by mistake. Only a course system then tells them apart.
            let number = if system > 0 { draws.up_to(1) } else { 10 + student }.to_string();
            is_known.push(has_number || system > 0);
            for _ in 0..=draws.up_to(2) {
                let count = files.len();
                let folder = [
                    String::new(),
                    format!("N_{student}_assignsubmission_file/"),
                    format!("n_{student}_{count}_"),
                ];
                let own = numbered(name, if has_number { &number } else { "" }, &[]);
                let own = Submission { saved_ms: 1 + count as u64, ..own };
                files.push(HandedIn::new(
                    &format!("{}{count}-of-{student}.json", folder[system]),
                    Ok(own),
                ));
            }
        }
        book.set_files(&files);
        for (student, is_known) in is_known.into_iter().enumerate() {
            let is_own = |file: &str| file.ends_with(&format!("-of-{student}.json"));
            let own = Vec::from_iter(files.iter().map(|one| &one.file).filter(|file| is_own(file)));
            let counted = Vec::from_iter(
                book.rows.iter().filter(|row| row.counts && is_own(&row.file)).map(|row| &row.file),
            );
            if is_known {
                assert_eq!(counted, own[own.len() - 1..], "{files:#?}");
            } else {
                assert_eq!(counted.len(), own.len(), "{files:#?}");
                assert!(own.len() == 1 || own.iter().all(|file| told(&book).contains(*file)));
            }
        }
    }
}

#[test]
#[ignore = "long"]
fn a_pass_in_a_file_that_does_not_count_is_named() {
    let week_2 = |own| Submission { assignment: other_assignment().query(), ..own };
    let files = [
        ("lab.json", numbered("Ada", "1", &[RIGHT])),
        ("home.json", numbered("Ada", "1", &[WRONG, DELAY])),
        ("bo-3.json", numbered("Bo", "2", &[WRONG])),
        ("bo-2.json", week_2(numbered("Bo", "2", &[RIGHT]))),
        ("cy-2.json", week_2(numbered("Cy", "3", &[RIGHT]))),
    ];
    let files = files
        .into_iter()
        .zip(1..)
        .map(|((file, own), saved_ms)| HandedIn::new(file, Ok(Submission { saved_ms, ..own })));
    let mut book = gradebook(&Vec::from_iter(files));
    grade(&mut book);
    let rows =
        book.rows.iter().map(|row| format!("{} {:?} {}\n", row.file, book.score(row), row.note));
    expect![[r#"
        home.json Some(1) Handed in 2 times. This file counts.
        lab.json Some(1) Does not count: home.json is newer.
        bo-3.json Some(0) Handed in 2 times. This file counts.
        bo-2.json Some(1) Does not count: bo-3.json is from this assignment.
        cy-2.json Some(1) 
        Ada (1) gets no point for work that passes. Only home.json counts, but “Take turns” passes in lab.json. ["home.json", "lab.json"]
        Bo (2) gets no point for work that passes. Only bo-3.json counts, but “Take turns” passes in bo-2.json. ["bo-3.json", "bo-2.json"]
        Graded on the shared tasks, although the file is from a link with other tasks, “Week 2”. Answers to no-lock earn no points here, and the student may not have seen all of yours. ["cy-2.json"]
    "#]].assert_eq(&(String::from_iter(rows) + &told(&book)));
    assert!(export::gradescope(&book, &book.rows[..1], "").contains("passes in lab.json"));
}

#[test]
fn two_spellings_of_a_name_or_a_number_get_one_warning() {
    let warnings = |students: [(&str, &str); 2]| {
        let file = |(name, number)| HandedIn::new(name, Ok(numbered(name, number, &[])));
        gradebook(&students.map(file)).warnings().len()
    };
    for names in [
        ["José García", "Garcia, Jose"],
        ["José", "Jose\u{301}"],
        ["Jörg Weiß", "Joerg Weiss"],
        ["Nguyễn Đức", "Nguyen Duc"],
        ["Sean O’Brien", "Sean OBrien"],
        ["王 伟", "王伟"],
        ["Anna Maria Müller", "Anna Müller"],
    ] {
        assert_eq!(warnings([(names[0], ""), (names[1], "7")]), 1, "{names:?}");
        assert_eq!(warnings([(names[0], "7"), (names[1], "7")]), 1, "{names:?}");
        assert_eq!(warnings([(names[0], "6"), (names[1], "7")]), 0, "{names:?}");
    }
    assert_eq!(warnings([("Bob Lee", "007"), ("Robert Lee", "7")]), 1);
    assert_eq!(warnings([("Anna Maria Lee", ""), ("Anna Lena Lee", "")]), 0);
    assert_eq!(warnings([("Student 12", ""), ("Student 21", "")]), 0);
}

#[test]
fn a_zipped_project_has_one_row_and_hides_no_other_file() {
    let names = Vec::from_iter((0..1200).map(|n| format!("src/{n}.rs")));
    let project = zipped(&Vec::from_iter(names.iter().map(|name| (name.as_str(), &b"fn"[..]))));
    let [ada, bo] = ["Ada", "Bo"].map(|name| submission(name, &[]).write());
    let mut class = vec![
        ("ada/a.json", ada.as_bytes()),
        ("ada/cut.json", &ada.as_bytes()[..50]),
        ("bo.json", bo.as_bytes()),
        ("cy.zip", &project),
    ];
    class.extend(
        ["ada/1", "ada/2", "ada/3", "ada/4", "d.pdf", "e.pdf", "f.pdf", "g.pdf"]
            .map(|name| (name, &b"x"[..])),
    );
    let book = gradebook(&unpack("class", &zipped(&class)[..]));
    let rows =
        String::from_iter(book.rows.iter().map(|row| format!("{}: {:.70}\n", row.file, row.note)));
    expect![[r#"
        class/ada: 4 files in here are not Lockscope homework.
        class/ada/cut.json: The file is cut off or changed. The student can download it again.
        class/cy.zip: 1,000 files in here are not Lockscope homework. The archive is too lar
        class/d.pdf: The file is not Lockscope homework. “Download my answers” gives the ri
        class/e.pdf: The file is not Lockscope homework. “Download my answers” gives the ri
        class/f.pdf: The file is not Lockscope homework. “Download my answers” gives the ri
        class/g.pdf: The file is not Lockscope homework. “Download my answers” gives the ri
        class/ada/a.json: 
        class/bo.json: 
    "#]]
    .assert_eq(&rows);
}

#[test]
fn a_file_joins_two_that_have_nothing_in_common_in_any_order() {
    let files = [("701", "p1"), ("", "p2"), ("701", "p2")];
    for times in [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]] {
        let files = files.into_iter().zip(times).map(|((number, profile), saved_ms)| {
            let own = numbered("Ada", number, &[]);
            HandedIn::new("a.json", Ok(Submission { saved_ms, profiles: profile.into(), ..own }))
        });
        let rows = gradebook(&Vec::from_iter(files)).rows;
        let rows = Vec::from_iter(rows.iter().map(|row| (row.saved_ms, row.counts)));
        assert_eq!(rows, [(3, true), (2, false), (1, false)], "{times:?}");
    }
}

#[test]
fn a_file_without_a_number_does_not_join_two_numbers() {
    let file = |(number, saved_ms)| {
        let own = Submission { saved_ms, profiles: "p".into(), ..numbered("Ada", number, &[]) };
        HandedIn::new("a.json", Ok(own))
    };
    let book = gradebook(&[("701", 3), ("702", 2), ("", 1)].map(file));
    assert_eq!(book.rows.iter().filter(|row| row.counts).count(), 2);
}

#[test]
fn the_names_of_the_files_in_one_upload_are_no_accounts() {
    let file = |name| HandedIn::new(name, Ok(submission("Ada", &[])));
    let mut book = gradebook(&[]);
    book.is_one_upload = true;
    book.set_files(&["hw_3_1_final.json", "hw_4_1_final.json"].map(file));
    assert_eq!(book.rows.iter().filter(|row| row.counts).count(), 1);
}

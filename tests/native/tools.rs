//! Tests of the advisor's and the interview room's files.

use lockscope::documents::Shell;
use lockscope::documents::tools::{Advisor, Interview, advisor_page};

use crate::support::{designs, lessons};

const ADVISOR: &str = include_str!("../../lessons/advisor.toml");
const INTERVIEW: &str = include_str!("../../lessons/interview.toml");

#[test]
fn a_mistake_in_the_advisors_file_is_named() {
    let (lessons, shell) =
        ([lessons(), designs()].concat(), Shell { style: "", icon: "", home: "" });
    for (from, to, expected) in [
        ("next = \"waste\"", "next = \"damage\"", "`waste` to `damage` leads to no later question"),
        ("design = \"redis\", ", "", "ends without a design"),
        ("design = \"claim\"", "design = \"clam\"", "names an unknown design"),
        (
            "one-redis/digest-no-lock",
            "one-redis/digest",
            "expected a lost update or duplicate work",
        ),
        ("assumed = \"effect\"", "assumed = \"gone\"", "`waste` assumes an unknown answer"),
        ("sources = [\"", "sources = [\"gone\", \"", "`[sources]` lacks `gone`"),
        ("one-redis/one-command", "one-redis/gone", "has no run `gone`"),
        ("Two workers {action}", "Two workers {act}", "lacks `act`"),
    ] {
        assert!(ADVISOR.contains(from), "{from}");
        let advisor = Advisor::parse(&ADVISOR.replacen(from, to, 1), &lessons);
        let why = advisor.and_then(|advisor| advisor_page(&advisor, &lessons, &shell)).unwrap_err();
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn every_model_answer_has_three_sentences_and_an_exercise() {
    let lessons = lessons();
    Interview::parse(INTERVIEW, &lessons).unwrap();
    let answers: Vec<_> =
        INTERVIEW.lines().filter_map(|line| line.strip_prefix("answer = ")).collect();
    assert!(answers.len() >= 12);
    for answer in answers {
        assert_eq!(answer.split(". ").count(), 3, "{answer}");
    }
    let without = INTERVIEW.replacen("lesson = \"etcd\"", "lesson = \"redlock\"", 1);
    assert!(Interview::parse(&without, &lessons).unwrap_err().contains("needs a task"));
}

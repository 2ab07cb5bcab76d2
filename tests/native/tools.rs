//! Tests of the advisor's and the interview room's files.

use lockscope_site::pages::Shell;
use lockscope_site::pages::tools::{Advisor, Interview, advisor_page};

use crate::support::{designs, lessons};

const ADVISOR: &str = include_str!("../../lessons/advisor.toml");
const INTERVIEW: &str = include_str!("../../lessons/interview.toml");

#[test]
fn a_mistake_in_the_advisors_file_is_named() {
    let (lessons, shell) =
        ([lessons(), designs()].concat(), Shell { style: "", icon: "", home: "" });
    for (from, to, expected) in [
        ("next = \"waste\"", "next = \"damage\"", "this answer leads to no later question"),
        ("design = \"redis\", ", "", "ends without a design"),
        ("design = \"claim\"", "design = \"clam\"", "no design `clam`; did you mean `claim`?"),
        (
            "one-redis/digest-no-lock",
            "one-redis/digest",
            "expected a lost update or duplicate work",
        ),
        ("assumed = \"effect\"", "assumed = \"gone\"", "no answer `gone`"),
        ("sources = [\"", "sources = [\"gone\", \"", "no source `gone`"),
        ("one-redis/one-command", "one-redis/gone", "no run `gone`"),
        ("Two workers {action}", "Two workers {act}", "no word `act`"),
        ("limit = \"order\"", "limit = \"gone\"", "no limit `gone`"),
        ("near = [\"", "near = [\"gone\", \"", "no limit `gone`"),
        ("limit = \"order\"", "limit = \"order\", next = \"span\"", "names a limit on a path"),
        ("says = \"Terraform locks its state", "# ", "this code needs `text` or `says`"),
        ("manual = \"https:", "manual = \"javascript:", "must start with https://"),
    ] {
        assert!(ADVISOR.contains(from), "{from}");
        let advisor = Advisor::parse(&ADVISOR.replacen(from, to, 1), &lessons);
        let why = advisor.and_then(|advisor| advisor_page(&advisor, &lessons, &shell)).unwrap_err();
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn every_model_answer_has_three_sentences() {
    let answers: Vec<_> =
        INTERVIEW.lines().filter_map(|line| line.strip_prefix("answer = ")).collect();
    assert!(answers.len() >= 12);
    for answer in answers {
        assert_eq!(answer.split(". ").count(), 3, "{answer}");
    }
}

#[test]
fn a_mistake_in_the_rooms_file_is_named() {
    let lessons = lessons();
    let read = |text: &str| Interview::parse(text, &lessons);
    read(INTERVIEW).unwrap();
    for (from, to, expected) in [
        ("lesson = \"break-it\"\nname", "lesson = \"write-skew\"\nname", "needs a task"),
        ("diagram = \"seat\"", "diagram = \"gone\"", "no diagram `gone`"),
        ("part = \"raft\"", "part = \"gone\"", "no part `gone`"),
        ("tonight = [", "tonight = [\"gone\", ", "there is no question `gone`"),
        ("tonight = [", "tonight = [\"redis\", ", "found `redis` twice"),
    ] {
        let why = read(&INTERVIEW.replacen(from, to, 1)).unwrap_err();
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn a_released_file_with_a_cheat_sheet_still_opens() {
    Interview::parse(include_str!("../released/course/interview.toml"), &lessons()).unwrap();
}

/// Links and stored review dates name these.
#[test]
fn the_released_questions_keep_their_ids() {
    let ids = "mutex pause redis fencing redlock zookeeper avoid ttl charge nightly which \
        contention check renewal clocks postgres";
    for id in ids.split(' ') {
        assert!(INTERVIEW.contains(&format!("id = \"{id}\"")), "{id}");
    }
}

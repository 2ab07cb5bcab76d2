//! The quiz: what its build refuses, and how its rounds play.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_diagram::timing::{Outcome, OutcomeKind};
use lockscope_lesson::{Lesson, anchor, unpack};
use lockscope_narrate as narrate;
use lockscope_site::pages::html;
use lockscope_site::quiz::Bank;

use crate::support::{cases, lessons};
use lockscope_site::{Folder, read_lessons};
use lockscope_state::action::{AnswerAction, StoryAction};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, Destination, State};
use serde_json::{Value, json};

const EXAMPLES_LESSON: &str = include_str!("../../lessons/05-lease-expiration.md");

fn example() -> String {
    let page = include_str!("../../docs/quiz-format.md").replace('\r', "");
    page.split("```").nth(1).expect("an example").trim_start_matches("toml\n").into()
}

fn bank_of(quiz: &str) -> Result<Bank, String> {
    let files = [("05-lease-expiration.md", EXAMPLES_LESSON), ("quiz.toml", quiz)];
    let folder = Folder::Bundled(files.map(|(name, text)| (name.into(), text.into())).into());
    Bank::read(&[&folder], &read_lessons(&folder)?, &mut Vec::new())
}

#[test]
fn the_manuals_example_passes_also_as_windows_saves_it() {
    for text in [example(), format!("\u{feff}{}", example().replace('\n', "\r\n"))] {
        assert_eq!(bank_of(&text).expect("no mistake").sizes(), [6]);
    }
    assert!(bank_of("title = 'Week 3'").expect("another purpose").sizes().is_empty());
}

#[test]
fn a_bad_template_is_refused_with_its_line() {
    let b_is_first = "accept client-b before accept client-a";
    for (good, bad, line, words) in [
        (b_is_first, "grants > 0", "id =", "2 right answers"),
        (b_is_first, "grants == 0", "id =", "0 right answers"),
        ("for {{pause}}s", "for 1s", "rule = \"pause >", "but the run says “A”"),
        ("rule = \"pause < ttl", "rule = \"1", "id =", "the `rule` of 2 answers"),
        ("shown = \"accept client-a", "shown = \"grant client-a", "shown", "in the picture"),
        ("of {{ttl}}", "of {{tll}}", "question", "tll"),
        ("idea = \"pause", "idea = \"no", "idea =", "there is no `[ideas.no"),
        ("require =", "requires =", "requires", "did you mean `require`"),
        (
            "require =",
            "catches = { M4 = \"1\" }\nrequire =",
            "catches",
            "no wrong answer has the idea",
        ),
        ("belief =", "main = true\nbelief =", "lesson =", "no template `catches` it"),
    ] {
        let text = example().replace(good, bad);
        let line = text.lines().position(|other| other.starts_with(line)).expect(line) + 1;
        let error = bank_of(&text).err().expect(bad);
        assert!(
            error.contains(&format!("quiz.toml:{line}:")) && error.contains(words),
            "{bad}: {error}"
        );
    }
}

/// What `static/quiz.js` makes of some instances.
fn round_of(bank: &Value, instances: &[&Value]) -> Lesson {
    let mut round = bank["round"].clone();
    let variants =
        instances.iter().flat_map(|instance| instance["variants"].as_array().expect("runs"));
    round["variants"] = json!(Vec::from_iter(variants));
    round["predictions"] =
        instances.iter().map(|instance| instance["prediction"].clone()).collect();
    unpack(&round.to_string()).expect("a lesson")
}

fn plays_to(state: State, content: Content) -> State {
    assert!(state.is_travelling(), "{content:?}");
    let arrived = state.after(Action::Story(StoryAction::Next));
    assert_eq!((arrived.slide().content, arrived.slide().event), (content, arrived.head().event));
    assert!(arrived.shows_slide() && arrived.head().event.is_some());
    arrived
}

fn built_in_bank() -> Bank {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    Bank::read(&[&folder], &[lessons(), cases()].concat(), &mut Vec::new()).expect("no mistake")
}

/// The balance that a run's accepted writes should add up to. Each job has an amount of its own,
/// and counts once, however often it was done.
fn rightful_balance(run: &Run) -> i64 {
    let (mut last_read, mut changes) = (BTreeMap::new(), BTreeSet::new());
    for note in run.record.events.iter().filter_map(|event| event.note()) {
        match note {
            Testimony::Serve(.., value) => _ = last_read.insert(note.client(), *value),
            Testimony::Accept(_, write, ..) => {
                changes.insert(write.value - last_read[&note.client()]);
            }
            _ => {}
        }
    }
    100 + changes.iter().sum::<i64>()
}

#[test]
fn no_instance_ends_on_a_verdict_or_a_balance_that_contradicts_its_run() {
    let bank: Value = serde_json::from_str(&built_in_bank().pack()).expect("JSON");
    for instance in bank["instances"].as_array().expect("instances") {
        let round = round_of(&bank, &[instance]);
        for variant in &round.variants {
            let run = Rc::new(Run::of(round.compile(&variant.name, &[]).expect("it compiles")));
            let mut notes = run.record.events.iter().filter_map(|event| event.note()).rev();
            let balance = notes.find_map(|note| match note {
                Testimony::Accept(_, write, ..) => Some(write.value),
                _ => None,
            });
            let right = rightful_balance(&run);
            // A job that is recorded as done must have changed the balance.
            let is_recorded = anchor(&run, "insert client-a").is_ok();
            let is_wrong = balance.map_or(is_recorded, |balance| balance != right);
            let place = format!("{} {}", instance["template"], variant.name);

            let verdict = narrate::result(&run).word;
            let says_wrong = Outcome::of(&run).kind == OutcomeKind::Harm;
            assert_eq!(says_wrong, is_wrong, "{place}: {verdict} {balance:?}, expected {right}");
            let end = Moment::of_event(&run, run.record.events.len() as u32 - 1);
            let picture = html(&Cluster::of(run.clone()).picture(end, &Options::default()));
            if let Some((_, shown)) = picture.split_once("should be $") {
                assert!(is_wrong && shown.starts_with(&right.to_string()), "{place}: {right}");
            }
        }
    }
}

#[test]
fn a_template_that_relies_on_its_lessons_invariant_still_builds() {
    let program = r#"programs.client-a = ["acquire", "read balance", "work 1s", "write balance = balance + 11", "release"]"#;
    let text = example()
        .replace("at = ", &format!("{program}\nexpect = [\"invariant_broken >= 1\"]\nat = "));
    assert_eq!(bank_of(&text).expect("no mistake").sizes(), [6]);
}

#[test]
fn the_quiz_cannot_be_guessed_and_the_page_plays_to_the_builds_answers() {
    let bank = built_in_bank();
    let (sizes, scores) = (bank.sizes(), bank.blind_scores());
    assert!(sizes.len() >= 18 && sizes.iter().sum::<usize>() >= 200, "{sizes:?}");
    assert!(scores.same_place.max(scores.longest) <= scores.chance + 10.0, "{scores:?}");

    let bank: Value = serde_json::from_str(&bank.pack()).expect("JSON");
    let sample = Vec::from_iter(bank["instances"].as_array().expect("instances").iter().step_by(5));
    for instances in sample.chunks(10) {
        let mut state =
            State::open(round_of(&bank, instances), &Destination::default()).expect("it runs");
        for question in 0..instances.len() {
            state = plays_to(
                state.after(Action::Story(StoryAction::Next)),
                Content::Question(question),
            );
            let mut answers = state.lesson().predictions[question].answers.iter();
            let right =
                answers.position(|answer| answer.misconception.is_none()).expect("an answer");
            state = plays_to(
                state.after(Action::Answer(AnswerAction::Guess(right))),
                Content::Feedback(question),
            );
            assert_eq!(state.has_guessed_right(question), Some(true));
        }
        assert_eq!(state.after(Action::Story(StoryAction::Next)).slide().content, Content::End);
    }
}

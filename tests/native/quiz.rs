//! The quiz: what its build refuses, and how its rounds play.

use lockscope::lesson::{Lesson, unpack};
use lockscope_site::Folder;
use lockscope_site::quiz::Bank;
use lockscope_state::action::{AnswerAction, StoryAction};
use lockscope_state::script::Content;
use lockscope_state::{Action, Destination, State};
use serde_json::{Value, json};

const EXAMPLES_LESSON: &str = include_str!("../../lessons/05-lease-expiration.md");

fn example() -> String {
    let page = include_str!("../../docs/quiz-format.md").replace('\r', "");
    page.split("```").nth(1).expect("an example").trim_start_matches("toml\n").into()
}

fn bank_of(quiz: &str) -> Result<Option<Bank>, String> {
    let files = [("05-lease-expiration.md", EXAMPLES_LESSON), ("quiz.toml", quiz)];
    let folder = Folder::Bundled(files.map(|(name, text)| (name.into(), text.into())).into());
    Bank::of_folder(&folder, &folder)
}

#[test]
fn the_manuals_example_passes_also_as_windows_saves_it() {
    for text in [example(), format!("\u{feff}{}", example().replace('\n', "\r\n"))] {
        assert_eq!(bank_of(&text).expect("no mistake").expect("a quiz").sizes(), [6]);
    }
    assert!(bank_of("title = 'Week 3'").expect("another purpose").is_none());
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
        ("require =", "requires =", "requires", "unknown field"),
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
    assert_eq!((arrived.slide().content, arrived.slide().event), (content, arrived.head.event));
    assert!(arrived.shows_slide() && arrived.head.event.is_some());
    arrived
}

#[test]
fn the_quiz_cannot_be_guessed_and_the_page_plays_to_the_builds_answers() {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    let bank = Bank::of_folder(&folder, &folder).expect("no mistake").expect("a quiz");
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
            let mut answers = state.lesson.predictions[question].answers.iter();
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

//! Tests of sorting cards: their validation in lesson files, and sorting them on the page.

use super::support::open;
use crate::support::released_text;
use lockscope::lesson::{self, Class};
use lockscope::ui::state::Action;
use lockscope::ui::state::action::{CardsAction, StoryAction};

const FILE: &str = "03-efficiency-or-correctness";

#[test]
fn a_card_belongs_where_its_run_says_and_each_tray_has_one() {
    let text = released_text(FILE);
    let spoilt = |from: &str, to: &str| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    };

    let wasteful = "tray = \"efficiency\"\nvariant = \"account\"";
    let wasteful = spoilt("tray = \"correctness\"\nvariant = \"account\"", wasteful);
    let checked = lesson::check(&lesson::parse(&wasteful).expect("it can be read"));
    let says = "in this run the invariant turns false";
    let wrong = checked.failed.iter().find(|wrong| wrong.message.starts_with(says));
    let line = wrong.and_then(|wrong| wasteful.lines().nth(wrong.place.line - 1));
    assert_eq!(line, Some("variant = \"account\""), "the card is pointed at");

    let errors = |text: &str| -> Vec<String> {
        let errors = lesson::parse(text).expect_err("it is wrong");
        errors.into_iter().map(|e| e.message).collect()
    };
    let [wrong] = &errors(&spoilt("tray = \"correctness\"", "tray = \"efficiency\""))[..] else {
        panic!("one mistake")
    };
    assert!(wrong.starts_with("found no card for the tray `correctness`"), "{wrong}");
    let unknown = spoilt("variant = \"seat\"", "variant = \"seet\"");
    let [wrong] = &errors(&unknown)[..] else { panic!("one mistake") };
    assert!(wrong.starts_with("no variant `seet`"), "{wrong}");
}

#[test]
fn what_was_said_of_a_card_is_answered_by_its_run_and_the_story_goes_on_where_it_stood() {
    let told = open(FILE)
        .after(Action::Story(StoryAction::Next(true)))
        .after(Action::Story(StoryAction::Next(true)));
    let (beat, head) = (told.beat(), told.head);
    assert!(beat.is_some());
    // The account is the second card; a learner calls it wasteful.
    let sorted = told
        .after(Action::Cards(CardsAction::Deal(1)))
        .after(Action::Cards(CardsAction::Sort(Class::Efficiency)));
    assert_eq!(sorted.card_title(1), "Account");
    assert_eq!(sorted.lesson.variants[sorted.variant].name, "account");
    assert!(sorted.at_end() && sorted.decided());
    assert!(sorted.show.run.judgement.verdict.invariant_broken > Some(0));
    assert!(!sorted.agrees(1));
    let belief = lesson::misconception("M2").expect("there is one");
    assert_eq!(sorted.stumbled(), [(belief, "Account".to_string())]);
    // The story is where it was, and the cards stay sorted.
    let back = sorted.after(Action::Story(StoryAction::Resume));
    assert_eq!((back.beat(), back.head, back.variant), (beat, head, told.variant));
    assert_eq!(back.tray(Class::Efficiency), [1]);
    let next = sorted.after(Action::Story(StoryAction::Next(true)));
    assert_eq!(next.variant, told.variant);
    assert!(next.cards.sorting.is_none());
}

#[test]
fn a_lesson_with_cards_is_done_when_all_are_sorted() {
    let mut state = open(FILE);
    let trays: Vec<Class> = state.lesson.cards.iter().map(|c| c.tray).collect();
    for (index, tray) in trays.into_iter().enumerate() {
        assert!(!state.cards.done());
        state = state
            .after(Action::Cards(CardsAction::Deal(index)))
            .after(Action::Cards(CardsAction::Sort(tray)));
        assert!(state.agrees(index), "{}", state.card_title(index));
    }
    assert!(state.cards.done() && state.stumbled().is_empty());
    assert_eq!(state.tray(Class::Efficiency).len(), state.tray(Class::Correctness).len());
    // Dealing a card that does not exist changes nothing.
    assert_eq!(state.after(Action::Cards(CardsAction::Deal(99))).cards.top, state.cards.top);
}

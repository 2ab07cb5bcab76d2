//! Tests of the `send` edit, which lets the learner send a token straight to a resource.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, parse_edit};
use lockscope_core::sim::{EventId, What};
use lockscope_diagram::{FILE_WIDTH, Shape, layout};
use lockscope_narrate as narrate;

use crate::support::{Case, Draws, race, seeds};

/// The tokens that a resource compared, each with whether it passed.
fn compared(run: &Run) -> Vec<(i64, bool)> {
    let hands = run.record.events.iter().filter_map(|e| match e.note()? {
        Testimony::Hand(_, token, why) => Some((token.0, why.is_none())),
        _ => None,
    });
    hands.collect()
}

fn judge(tokens: &[i64], check: &str) -> Run {
    let mut case = Case::new(&[("seats", 100)]).client("client-a", "0s", "work 1ms");
    for (second, token) in tokens.iter().enumerate() {
        case = case.edits(&format!("at {}s send resource {token}", second + 1));
    }
    case.set("resource.check", check).run()
}

#[test]
fn the_resource_compares_as_its_check_says() {
    let sent = [42, 41, 43, 42, 43];
    let passes = |check| compared(&judge(&sent, check)).iter().map(|c| c.1).collect::<Vec<_>>();
    assert_eq!(passes("none"), [true; 5]);
    assert_eq!(passes("token"), [true, false, true, false, true]);
    assert_eq!(passes("token-once"), [true, false, true, false, false]);
    // A token sent by hand follows no read, so it has no version to compare.
    assert_eq!(passes("version"), [false; 5]);
}

#[test]
fn each_has_an_arrow_that_comes_from_nobody() {
    let run = judge(&[42, 41], "token");
    let picture = layout(&run, FILE_WIDTH);
    let hands = run.record.events.iter().enumerate();
    let hands = hands.filter(|(_, e)| matches!(e.note(), Some(Testimony::Hand(..))));
    for (index, event) in hands {
        let mark = picture
            .marks
            .iter()
            .find(|m| m.event == EventId(index as u32) && matches!(m.shape, Shape::Hand { .. }));
        assert_eq!(mark.map(|m| m.from), Some(event.at));
    }
}

#[test]
fn what_passes_is_what_a_fold_over_the_highest_lets_pass() {
    for seed in seeds(200) {
        let mut draws = Draws::new(seed);
        let tokens: Vec<i64> = (0..12).map(|_| draws.up_to(9) as i64 - 4).collect();
        let mut highest = i64::MIN;
        let expected: Vec<(i64, bool)> = tokens
            .iter()
            .map(|t| {
                let passes = *t >= highest;
                highest = highest.max(*t);
                (*t, passes)
            })
            .collect();
        assert_eq!(compared(&judge(&tokens, "token")), expected, "seed {seed}");
    }
}

#[test]
fn it_changes_no_cell_and_gives_the_judge_nothing_to_judge() {
    let without = race().edits("set resource.check token");
    let with = race().edits("set resource.check token; at 500ms send resource 7");
    let (without, with) = (without.run(), with.run());
    assert_eq!(compared(&with), [(7, true)]);
    assert_eq!(with.judgement.verdict, without.judgement.verdict);
    let accepted = |run: &Run| {
        let is =
            |e: &&_| matches!(lockscope_core::sim::Event::note(*e), Some(Testimony::Accept(..)));
        run.record.events.iter().filter(is).count()
    };
    assert_eq!(accepted(&with), accepted(&without));
}

#[test]
fn a_higher_token_by_hand_locks_the_rightful_holder_out() {
    let case = Case::new(&[("x", 0)])
        .client("client-a", "0s", "acquire; work 1s; write x = 1; release")
        .edits("set resource.check token; at 500ms send resource 99");
    let run = case.run();
    assert_eq!(compared(&run), [(99, true)]);
    assert_eq!(run.judgement.verdict.legit_rejected, 1);
    assert_eq!(run.judgement.verdict.stale_attempts, 0);
}

#[test]
fn a_resource_that_is_down_hears_nothing_and_a_paused_one_later() {
    let run = Case::new(&[("x", 0)])
        .client("client-a", "0s", "sleep 5s")
        .edits("at 1s crash resource; at 2s send resource 42; at 3s restart resource")
        .run();
    assert_eq!(compared(&run), []);
    assert_eq!(run.unused_edits, [1]);
    let run = Case::new(&[("x", 0)])
        .client("client-a", "0s", "sleep 1s")
        .edits("at 2s pause resource for 3s; at 3s send resource 42; set resource.check token")
        .run();
    let at = |is: fn(&What<Testimony>) -> bool| {
        run.record.events.iter().find(|e| is(&e.what)).map(|e| e.at.0 / 1_000_000)
    };
    assert_eq!(at(|w| matches!(w, What::Outside(_))), Some(3));
    assert_eq!(at(|w| matches!(w, What::Note(Testimony::Hand(..)))), Some(5));
    assert!(run.unused_edits.is_empty());
}

#[test]
fn each_lock_has_a_mark_of_its_own() {
    let ledger = lockscope_core::run::ResourceSpec {
        label: None,
        cells: [("y".to_string(), 0)].into(),
        lock: Some("other".into()),
    };
    let mut case = Case::new(&[("x", 0)])
        .client("client-a", "0s", "sleep 5s")
        .set("resource.check", "token")
        .edits("at 1s send resource 42; at 2s send ledger 41; at 3s send resource 41");
    case.scenario.locks.push("other".into());
    case.scenario.resources.insert("ledger".into(), ledger);
    assert_eq!(compared(&case.run()), [(42, true), (41, true), (41, false)]);
}

#[test]
fn it_is_told_in_words_and_a_wrong_one_is_an_error_with_its_place() {
    let run = judge(&[42, 41], "token");
    let told: Vec<String> = (0..run.record.events.len() as u32)
        .map(|i| narrate::sentence(&run, EventId(i)))
        .filter(|s| s.contains("by hand"))
        .collect();
    assert_eq!(
        told,
        [
            "The resource receives token 42, which was sent by hand.",
            "The resource accepts token 42 (sent by hand) because it has not seen a higher token.",
            "The resource receives token 41, which was sent by hand.",
            "The resource rejects token 41 (sent by hand) because it has already seen token 42.",
        ]
    );
    let nodes = ["client-a", "lock-service", "resource"];
    for (text, at) in [("send resource x9f", 14), ("at 3s send resourc 4", 11), ("send", 4)] {
        let error = parse_edit(text, &nodes).expect_err(text);
        assert_eq!(error.at, at, "{text}: {error}");
    }
    let case = Case::new(&[]).client("client-a", "0s", "sleep 1s");
    let registry = lockscope_core::systems::Registry::standard();
    let edits = ["at 1s send lock-service 42".to_string()];
    let errors =
        lockscope_core::run::compile(&case.scenario, &edits, &registry).expect_err("no mark");
    assert_eq!((errors[0].place.at, errors.len()), (11, 1));
    assert!(errors[0].message.contains("`resource`"), "{}", errors[0].message);
}

//! Tests of debates and design labels, in lesson files and on the page. Runs back each claim of a
//! debate. A design earns its label by surviving attacks.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_documents as documents;
use lockscope_documents::RunLinks;
use lockscope_documents::claims_table::{Exchange, claims_table};
use lockscope_lesson as lesson;
use lockscope_lesson::{Lesson, RunOutcome};
use lockscope_site::pages::{self, Shell};
use lockscope_state::action::{DebateAction, EditAction};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, Destination, State};

use super::support::{open, spoilt};
use crate::support::released;

const FILE: &str = "16-redlock-under-fire";

fn lesson() -> Lesson {
    released(FILE)
}

fn outcome(variant: &str) -> RunOutcome {
    lesson().outcome_of(variant).expect("it runs")
}

#[test]
fn what_is_wrong_with_a_debate_or_a_label_is_said_at_its_place() {
    let paused = "runs = [{ variant = \"paused\", shows = \"The look";
    for (from, to, said, at) in [
        (
            paused,
            "runs = [{ variant = \"pausd\", shows = \"The look",
            "no variant `pausd`",
            "\"pausd\"",
        ),
        ("id = \"K8\"", "id = \"K7\"", "found the point `K7` twice", "id = \"K7\""),
        ("id = \"K8\"", "id = \"claim-8\"", "at most four letters and digits", "claim-8"),
        ("answers = [\"K5\"]", "answers = [\"K9\"]", "no point `K9`; the points are `K1`", "K9"),
        ("answers = [\"K5\"]", "answers = [\"R4\"]", "by the same speaker", "R4"),
        (
            "by = \"Martin Kleppmann\"\ntitle = \"A clock leaps\"",
            "by = \"Nobody\"\ntitle = \"A clock leaps\"",
            "found 3 speakers, expected two",
            "[[debate]]",
        ),
        (
            "evidence = \"compare-and-set\"\nanswers",
            "evidence = \"hearsay\"\nanswers",
            "no evidence `hearsay`",
            "hearsay",
        ),
        (
            "efficiency = \"mail\"",
            "efficiency = \"base\"",
            "this run has no `job`",
            "efficiency = \"base\"",
        ),
        ("correctness = \"calm\"", "correctness = \"clam\"", "no variant `clam`", "\"clam\""),
        ("attacks = [\"base\"", "attacks = [\"calm\"", "this attack does no harm", "attacks = "),
        (
            "needs = \"set resource.check version\"",
            "needs = \"set resource.check token\"",
            "no fix `set resource.check token`",
            "needs",
        ),
        (
            "needs = \"set resource.check version\"",
            "needs = \"set lock.ttl 30s\"",
            "with `A lock lasts 30 s` switched on, `restart` does harm",
            "needs",
        ),
    ] {
        let (text, wrong) = spoilt(FILE, from, to);
        let error = wrong.iter().find(|e| e.message.contains(said));
        let line = error.unwrap_or_else(|| panic!("{to}: {wrong:#?}")).place.line;
        let found = text.lines().nth(line - 1).unwrap_or("");
        assert!(found.contains(at), "{to}: {error:?} at `{found}`");
    }
}

/// A design must keep its label exactly when no attack breaks it.
#[test]
fn of_all_combinations_of_defences_the_label_stays_on_those_whose_resource_checks() {
    let lesson = lesson();
    let pin = lesson.pin.clone().expect("it has a label");
    let needed = lesson.defences.iter().position(|d| d.edit.text == pin.needs.text);
    let needed = needed.expect("it is one of them");
    let mut stayed = 0;
    for number in 0..1_u32 << lesson.defences.len() {
        let design: Vec<bool> = (0..lesson.defences.len()).map(|i| number >> i & 1 == 1).collect();
        let harms = |attack: &lesson::SourceText| {
            lesson.outcome_of_attack(&attack.text, &design).expect("it runs").harmed()
        };
        let stays = !pin.attacks.iter().any(harms);
        assert_eq!(stays, design[needed], "{design:?}");
        stayed += u32::from(stays);
    }
    assert_eq!(stayed, 16);
}

/// Clock faults and lost state break promises. Pauses and delays make holders outlive them.
#[test]
fn the_cases_of_the_debate_break_promises_or_outlive_them_as_their_kind_is() {
    let table: [(&[&str], (u64, u64), bool); 5] = [
        (&["base", "restart", "evicted", "mail", "mail-restart"], (1, 0), true),
        (&["paused", "packet", "asleep", "frozen", "unchecked", "mail-paused"], (0, 1), true),
        (&["held", "slow-answers", "asleep-boot", "asleep-wall"], (0, 0), false),
        (&["restart-durable", "restart-late", "alike", "calm", "mail-calm"], (0, 0), false),
        (&["fixed"], (1, 0), false),
    ];
    for (variants, figures, harmed) in table {
        for variant in variants {
            let found = outcome(variant);
            assert_eq!((found.broken, found.outlived), figures, "{variant}");
            assert_eq!(found.harmed(), harmed, "{variant}");
            let double = u64::from(figures.0 == 1);
            assert_eq!(found.double, double, "{variant}: granted twice only where one is broken");
        }
    }
}

#[test]
fn no_run_of_the_lesson_has_two_majorities_at_one_time() {
    let lesson = lesson();
    for variant in &lesson.variants {
        let run = Run::of(lesson.compile(&variant.name, &[]).expect("it compiles"));
        let truths = run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Truth);
        let mut truths: Vec<(Micros, Micros)> = truths.map(|i| (i.from, i.to)).collect();
        truths.sort_unstable();
        for pair in truths.windows(2) {
            assert!(pair[0].1 <= pair[1].0, "{}: {pair:?}", variant.name);
        }
    }
}

#[test]
fn a_point_is_heard_with_its_run_on_screen() {
    let told = open(FILE);
    let (k6, point) = told.lesson().point("K6").expect("it is there");
    let asleep = point.runs.iter().position(|r| r.variant.text == "asleep").expect("it is there");
    let heard = told.after(Action::Debate(DebateAction::Point(k6, asleep)));
    assert_eq!((heard.slide().content, heard.story.debate().run), (Content::Point(k6), asleep));
    assert_eq!(heard.lesson().variants[heard.variant()].name, "asleep");
    assert!(heard.verdict().is_some());
    let words = format!("{:?}", heard.page.spoken().1);
    assert!(words.contains("K6, Martin Kleppmann: A pause while answers"), "{words}");
    // The point's figures come from the run on screen.
    let verdict = &heard.show().run.judgement.verdict;
    assert_eq!((verdict.broken_promises, verdict.outlived), (0, 1));
    // A defence changes that run, and the point stays selected.
    let fenced = heard.after(Action::Edit(EditAction::Defend(4)));
    assert!(fenced.shows_slide() && !fenced.show().run.judgement.verdict.harmed());
    // A point or run that does not exist cannot be selected.
    assert!(told.after(Action::Debate(DebateAction::Point(99, 0))).story.slide() == 0);
    assert!(told.after(Action::Debate(DebateAction::Point(k6, 99))).story.slide() == 0);
}

fn tried(mut state: State) -> State {
    state = state.after(Action::Debate(DebateAction::PinLabel));
    while state.tries() {
        state = state.after(Action::Debate(DebateAction::TryAttack));
    }
    state
}

#[test]
fn a_label_is_tried_attack_by_attack_and_comes_off_with_the_run_that_broke_it() {
    let pinned = tried(open(FILE));
    let trial = pinned.story.trial().cloned().expect("it was pinned");
    assert!(!trial.stays());
    assert_eq!(trial.outcomes.len(), 6);
    let words = format!("{:?}", pinned.page.spoken().1);
    assert!(words.contains("because 6 of the 6 attacks broke it"), "{words}");
    // One action shows the successful attack on the same design. The trial's result is kept.
    let shown = pinned.after(Action::Debate(DebateAction::ShowAttack(4)));
    assert_eq!(shown.lesson().variants[shown.variant()].name, "paused");
    assert!(shown.show().run.judgement.verdict.harmed() && shown.verdict().is_some());
    assert_eq!(shown.story.trial(), pinned.story.trial());
    // Changing the design discards the trial, so the label must be pinned again.
    let other = shown.after(Action::Edit(EditAction::Defend(0)));
    assert!(other.story.trial().is_none());
    let durable = tried(other);
    let harmed: Vec<bool> = durable
        .story
        .trial()
        .expect("it is pinned")
        .outcomes
        .iter()
        .map(RunOutcome::harmed)
        .collect();
    assert_eq!(harmed, [true, false, true, true, true, true]);
    assert!(
        !durable
            .after(Action::Debate(DebateAction::ShowAttack(1)))
            .show()
            .run
            .judgement
            .verdict
            .harmed()
    );
}

#[test]
fn a_label_stays_where_the_resource_checks_and_says_that_this_is_no_proof() {
    let pinned = tried(open(FILE).after(Action::Edit(EditAction::Defend(4))));
    assert!(pinned.story.trial().cloned().expect("it was pinned").stays());
    let words = format!("{:?}", pinned.page.spoken().1);
    assert!(words.contains("because it survived all 6 attacks"), "{words}");
    assert!(words.contains("might still break"), "{words}");
    // Taking the defence away takes the label away.
    assert!(pinned.after(Action::Edit(EditAction::Defend(4))).story.trial().is_none());
    // In a lesson without a label there is nothing to pin.
    let mut plain = lesson();
    plain.pin = None;
    let plain = State::open(plain, &Destination::default()).expect("it runs");
    assert!(plain.after(Action::Debate(DebateAction::PinLabel)).story.trial().is_none());
}

#[test]
fn on_paper_the_debate_is_a_table_and_the_label_one_of_designs_against_attacks() {
    let lesson = lesson();
    let page =
        pages::lesson_page(&lesson, None, &Shell { style: "s.css", icon: "i.svg", home: "../" });
    for point in &lesson.debate {
        assert!(
            page.contains(&format!("<strong>{}</strong> {}", point.id, point.title)),
            "{}",
            point.id
        );
    }
    // The figures come from the runs: a clock breaks one promise, and a paused holder outlives
    // another.
    assert!(
        page.contains("Leases ended early 1 · overrun 0 · granted twice 1. The data is wrong.")
    );
    assert!(
        page.contains("Leases ended early 0 · overrun 1 · granted twice 0. The data is wrong.")
    );
    let rows = page.split("<table class=\"events pinned\">").nth(1).expect("it is there");
    let rows: Vec<&str> = rows.split("</table>").next().unwrap_or("").split("<tr>").collect();
    let row = |name: &str| *rows.iter().find(|r| r.contains(name)).expect(name);
    assert!(row(">Nothing<").contains("falls off"));
    assert!(row(">All but “The resource compares versions”<").contains("falls off"));
    assert!(row(">The resource compares versions<").contains("<strong>stays</strong>"));
    let table = documents::debate(&lesson, RunLinks::Page).expect("it has one");
    let table = pages::html(&table);
    assert!(table.contains("data-run=\"asleep\"") && table.contains("data-point=\"5\""), "{table}");
    let mut without = lesson;
    without.debate.clear();
    assert!(documents::debate(&without, RunLinks::Page).is_none());
}

#[test]
fn an_attack_runs_without_a_fix_that_does_not_fit_its_variant() {
    let mut lesson = lesson();
    lesson.defences[0].edit.text = "set lease.ttl 60s".into();
    let design = [true, false, false, false, false];
    assert!(lesson.outcome_of_attack("paused", &design).expect("it runs").harmed());
}

#[test]
fn a_run_that_the_judge_cannot_decide_keeps_no_label() {
    let text = crate::support::released_text(FILE).replace("stock - 10", "stock / 0");
    let lesson = lesson::parse(&text).expect("it is valid");
    let outcome = lesson.outcome_of("calm").expect("it runs");
    assert!(!outcome.harmed() && !outcome.is_harmless());
    assert_eq!(documents::withstood(&outcome), "cannot tell");
    assert!(documents::figures(&outcome).ends_with("cannot tell whether the data is correct."));
    let state = State::open(lesson, &Destination::default()).expect("it runs");
    let pinned = tried(state.after(Action::Edit(EditAction::Defend(4))));
    assert!(pinned.came_of(pinned.story.trial().unwrap()).contains("cannot rule out harm"));
}

#[test]
fn the_closing_table_has_each_reply_and_names_its_speaker() {
    let mut lesson = lesson();
    let table = |lesson: &Lesson| {
        let link = |_: &Exchange<'_>| lockscope_diagram::Element::new("span");
        pages::html(&claims_table(lesson, &link))
    };
    assert!(table(&lesson).contains("Kleppmann’s claim"));
    for (id, from, answers) in [("R9", "R4", "K3"), ("K9", "K1", "R9")] {
        let mut point = lesson.point(from).unwrap().1.clone();
        (point.id, point.title, point.answers) = (id.into(), id.into(), vec![answers.into()]);
        lesson.debate.push(point);
    }
    let table = table(&lesson);
    assert_eq!(table.matches(": R9<").count(), 2, "as a reply and as a claim");
    assert!(table.contains("Kleppmann: K9<") && !table.contains("’s claim<"), "{table}");
}

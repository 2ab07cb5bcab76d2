//! One lesson whose variants run on different systems, with different nodes.

use lockscope_core::sim::ProcId;
use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_site::pages::{self, Shell};
use lockscope_state::action::{
    Against, DebateAction, EditAction, PlaybackAction, SearchAction, SelectAction, WorkAction,
    WorkbenchAction,
};
use lockscope_state::links::address::Route;
use lockscope_state::saved_work::store::SavedStore;
use lockscope_state::{Action, State};

use super::support::{after, next_slide, opened};
use crate::support::storage::Browser;

const TEXT: &str = r#"+++
id = "designs"
title = "Designs"
minutes = 2
class = "correctness"
hook = "Two clients deposit."
say = "Each design keeps both deposits."
[scenario]
system = "lease"
settings = { "lease.ttl" = "10s" }
resources.storage.cells = { balance = 100 }
invariant = "balance >= 100"
clients.client-a.program = ["acquire", "read balance", "write balance = balance + 10", "release"]
clients.client-b.program = ["acquire", "read balance", "write balance = balance + 20", "release"]
[variants.base]
expect = ["balance == 130"]
[variants.majority]
system = "redlock"
expect = ["balance == 130"]
[variants.alone]
system = "redis"
locks = ["account"]
resources.bank.cells = { balance = 100 }
clients.teller.program = ["acquire account", "read balance", "write balance = balance + 30"]
expect = ["balance == 130", "1 of 6 crashes do harm"]
invariant = "balance <= 130"
[variants.queue]
system = "kafka"
clients.teller.program = ["produce 30", "poll n", "read balance", "write balance = balance + n"]
expect = ["balance == 130"]
[variants.database]
system = "postgres"
cells = { balance = 100 }
tables = { deposits = ["amount"] }
clients.teller.program = ["insert into deposits set amount = 30", "write balance = 130"]
expect = ["insert teller", "balance == 130"]
[[defence]]
title = "A longer TTL"
edit = "set lease.ttl 20s"
[[defence]]
title = "Compare versions"
edit = "set resource.check version"
[teach]
script = [{ minute = 0, say = "Look.", show = "alone" }]
board = "100 -> 130"
discuss = [{ question = "Which is simplest?", answer = "One teller." }]
+++

## A lease {#lease at="accept client-b"}

B deposits.

## A majority {#majority at="accept client-b" variant="majority"}

B deposits.

## One teller {#alone at="accept teller" variant="alone"}

The teller deposits.
"#;

fn designs() -> Lesson {
    lesson::parse(TEXT).expect("it parses")
}

fn show(variant: usize) -> Action {
    Action::Edit(EditAction::Variant(variant))
}

fn in_workbench(variant: usize) -> State {
    let end = Action::Playback(PlaybackAction::End);
    after(opened(designs()), [Action::Workbench(WorkbenchAction::Open(true)), show(variant), end])
}

#[test]
fn every_design_is_checked_packed_told_and_printed() {
    let lesson = designs();
    assert_eq!(lesson::check(&lesson).failed, []);
    let packed = lesson::pack(&lesson);
    assert_eq!(lesson::pack(&lesson::unpack(&packed).expect("it unpacks")), packed);
    let page = pages::lesson_page(&lesson, None, &Shell { style: "", icon: "", home: "" });
    assert!(["Storage", "Redis", "Teller", "Bank"].iter().all(|label| page.contains(label)));
    let end = (0..3).fold(opened(lesson), |state, _| next_slide(&state));
    let ids: Vec<&str> = end.show().run.names().nodes.iter().map(|node| &*node.id).collect();
    assert_eq!(ids, ["teller", "redis-a", "bank"]);
}

#[test]
fn an_error_points_at_its_line_and_names_the_design_that_inherits_it() {
    for (from, to, said) in [
        ("\"redlock\"", "\"redlok\"", "`redlok`"),
        ("[\"account\"]", "[\"account\", \"and\"]", "`and`"),
        ("[\"acquire\",", "[\"acquire shared\",", "in the variant `majority`"),
    ] {
        let text = TEXT.replacen(from, to, 1);
        let error = lesson::parse(&text).expect_err(to).remove(0);
        assert!(error.message.contains(said), "{error:?}");
        let line = text.lines().nth(error.place.line as usize - 1);
        assert!(line.is_some_and(|line| line.contains(to)), "{error:?}");
    }
}

#[test]
fn a_link_and_saved_work_keep_the_nodes_and_settings_of_their_design() {
    let edits = "at 10ms cut teller bank for 1s; set lock.ttl 3s";
    let state = in_workbench(2).after(Action::Edit(EditAction::Add(edits.into())));
    assert_eq!(state.edits().len(), 2, "{:?}", state.current.editing().wrong);
    let Route::Lesson { place, .. } = Route::parse(&Route::of(&state)) else { panic!("a lesson") };
    let linked = State::open(designs(), &place).expect("it runs");
    assert!(linked.page.link_notes().is_empty());
    assert_eq!(linked.run_key(), state.run_key());

    let (browser, branch) = (Browser::default(), state.run_key().id());
    SavedStore::default().keep(&browser, "designs", &state.to_keep(1));
    let later = opened(designs()).recall(SavedStore::default().recall(&browser, "designs"), &[]);
    let compared =
        later.after(Action::Search(SearchAction::Compare(Some(Against::Branch(branch)))));
    assert!(compared.workbench.comparison().is_some_and(|both| both.pictures(400).is_some()));
    let restored = later.after(Action::Work(WorkAction::Branch(branch)));
    assert_eq!(restored.show().run.hash(), state.show().run.hash());
}

#[test]
fn the_selected_node_follows_its_id_into_another_design() {
    let state = in_workbench(1);
    let storage = state.show().run.names().find("storage");
    let state = state.after(Action::Select(SelectAction::Perspective(storage)));
    let selected = |state: State| {
        (
            state.workbench.program(),
            state.workbench.selection().perspective.as_ref().map(|p| p.node),
        )
    };
    assert_eq!(selected(state.after(show(0))), (ProcId(3), Some(ProcId(3))));
    assert_eq!(selected(state.after(show(2))), (ProcId(0), None));
}

#[test]
fn a_design_offers_only_the_fixes_that_fit_it() {
    let offered =
        |variant| in_workbench(variant).defences().iter().map(|d| d.0).collect::<Vec<_>>();
    assert_eq!([offered(0), offered(2)], [vec![0, 1], vec![1]]);
}

#[test]
fn a_fix_that_needs_a_gateway_is_not_offered_without_one() {
    let mut lesson = lesson::parse(TEXT).unwrap();
    lesson.defences[0].edit.text = "set resource.check gateway".into();
    let state = State::open(lesson, &Default::default()).unwrap();
    assert_eq!(Vec::from_iter(state.defences().iter().map(|d| d.0)), [1]);
}

#[test]
fn a_label_outlasts_a_look_at_an_attack_that_one_of_its_fixes_does_not_fit() {
    let pin =
        "[pin]\nlabel = 'safe'\nattacks = ['base', 'alone']\nneeds = 'set lease.ttl 20s'\n[teach]";
    let lesson = lesson::parse(&TEXT.replace("[teach]", pin)).unwrap();
    let state = State::open(lesson, &Default::default()).unwrap();
    let pinned = state
        .after(Action::Edit(EditAction::Defend(0)))
        .after(Action::Debate(DebateAction::PinLabel));
    let alone = pinned.after(Action::Debate(DebateAction::ShowAttack(1)));
    assert!(alone.variant() == 2 && alone.edits().is_empty() && alone.story.trial().is_some());
    assert_eq!(alone.after(Action::Debate(DebateAction::ShowAttack(0))).edits(), pinned.edits());
}

//! A fault from a row strikes that row's call, and time stops where the caption names its outcome.

use lockscope_cluster::{Act, RowFault};
use lockscope_core::sim::{Micros, What};
use lockscope_state::action::{DragAction, PlaybackAction, SelectAction, StageAction};
use lockscope_state::current_run::{Field, Number};
use lockscope_state::stage::View;
use lockscope_state::stage::row_menu::fault_groups;
use lockscope_state::{Action, State};

use super::learner::{LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};
use crate::support::{seeds, stream};

/// Each button of each row so far, as `A: read gives 100 | Lose the reply`.
pub fn offered(state: &State) -> Vec<(String, Act)> {
    let (mut all, plays) = (Vec::new(), !state.is_stopped_by_learner());
    let mut state = state.after(Action::Playback(PlaybackAction::Pause));
    let folds = state.story_rows().folds.iter();
    let past = folds.filter(|fold| Some(fold.event().0) <= state.head().event);
    // A fold has to be opened first. A few are enough, because each needs a new layout.
    for fold in Vec::from_iter(past.rev().take(2).map(|fold| fold.event().0)) {
        state = state.after(Action::Select(SelectAction::Event(fold)));
    }
    for text in &state.story_rows().texts {
        let Some(row) = text.words(state.head().at, &state.pending_events()) else { continue };
        for group in fault_groups(&state.show().run, &text.exchanges, 0) {
            for (words, fault) in group.choices {
                all.push((format!("{row} | {} {words}", group.verb), Act::AtRow { fault, plays }));
            }
        }
    }
    all
}

fn find(state: &State, row: &str, choice: &str) -> Act {
    let all = offered(state);
    let found = all.iter().find(|(name, _)| name.starts_with(row) && name.ends_with(choice));
    found.unwrap_or_else(|| panic!("no {row} | {choice} among {all:#?}")).1
}

/// Plays on, and ends the fault when time waits for that.
fn outcome(learner: &mut Learner, act: Act) -> String {
    learner.act(act);
    learner.watch(600_000.0);
    if let Some(asked) = learner.play.asked_act() {
        learner.act(asked);
        learner.watch(600_000.0);
    }
    learner.words()
}

#[test]
fn the_caption_says_what_has_come_of_a_fault() {
    for (tab, row, choice, wanted) in [
        (ZOOKEEPER, "A: create", "Lose the reply", "A found its own znode again."),
        (ZOOKEEPER, "C: create", "Lose the reply", "C found its own znode again."),
        (ZOOKEEPER, "A: create", "Lose the request", "A found no znode of its own."),
        (REDLOCK, "A: SET", "Pause A before the reply", "A got a quorum, but too late."),
        (REDLOCK, "A: SET", "Lose the request", "The lost message has done no harm so far."),
        (LEASE, "A: read", "Pause A after the reply", "B’s $20 is gone."),
        (LEASE, "A: read", "Lose the reply", "A got no reply"),
    ] {
        let mut learner = Learner::holding(tab);
        let act = find(&learner.play.state, row, choice);
        let said = outcome(&mut learner, act);
        assert!(said.starts_with("You ") && said.contains(wanted), "{row}, {choice}: {said}");
    }
}

#[test]
fn any_fault_strikes_its_row_and_leads_to_a_stop() {
    for seed in seeds(30) {
        let (mut draw, mut learner) =
            (stream(seed, 4), Learner::holding(seed as usize % TABS.len()));
        learner.playback(PlaybackAction::Seek(Micros::from_secs(2 + draw(20))));
        let (mut faults, before) = (offered(&learner.play.state), learner.run());
        let (name, act) = faults.swap_remove(draw(faults.len() as u64 - 1) as usize);
        let Act::AtRow { fault, .. } = act else { unreachable!() };
        let place = format!("SEED={seed}, {name}");
        let said = outcome(&mut learner.clone(), Act::AtRow { fault, plays: true });
        println!("{place}: {said}");
        assert!(!said.contains("The run ends"), "{place}: {said}");
        learner.act(act);
        assert!(!learner.is_playing(), "{place} starts time that the learner has stopped");
        let (run, aimed) = (learner.run(), before.record.event(fault.event(&before).unwrap()));
        let struck = run.edit_events.last().unwrap().expect(&place);
        let (past, effect) = (&run.record.events[..struck.0 as usize], run.record.event(struck));
        let is_paused = matches!(effect.what, What::Halt(..)) && effect.node == aimed.node;
        let holds = match fault {
            RowFault::PauseBeforeCall(_) => is_paused && !past.contains(aimed),
            RowFault::PauseBeforeReply(_) | RowFault::PauseAfterReply(_) => {
                is_paused && past.contains(aimed)
            }
            RowFault::Delay(id) | RowFault::Lose(id) => effect.message() == Some(id),
        };
        assert!(
            holds && effect.at >= aimed.at && effect.at.since(aimed.at) <= Micros::from_millis(10),
            "{place}: {effect:?}"
        );
    }
}

#[test]
fn each_length_of_the_shortest_pause_gets_its_answer_and_the_question_stays() {
    let mut learner =
        Learner::of(Learner::guided(LEASE).play.in_scenario("base.shortest-pause").unwrap());
    learner.send(Action::Stage(StageAction::Front(View::Diagram)));
    let field = Field::Edit(Number { edit: 0, span: lockscope_core::run::EditNumber::Length });
    for (length, wanted) in
        [("8s", "The pause of 8 s has done no harm"), ("11s", "is gone"), ("2s", "no harm")]
    {
        learner.send(Action::Drag(DragAction::Type(field.clone(), length.into())));
        learner.send(Action::Drag(DragAction::Enter(field.clone())));
        let said = learner.words();
        assert!(
            said.contains(wanted) && said.ends_with("How short can it be and still lose money?"),
            "{said}"
        );
    }
}

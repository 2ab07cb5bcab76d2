//! Decides which run is on the stage, so that it belongs to the text in the editor or says otherwise.

use std::rc::Rc;

use lockscope_editor::MarkKind;
use lockscope_narrate::EvidenceRow;
use lockscope_problem::ShownRun;
use lockscope_state::problem::{PackedProblem, ProblemLink, stage_of};
use yew::prelude::*;

use super::attempt::Attempt;
use super::programs::Programs;
use super::stage::{ProblemStage, Replay};
use crate::browser::dispatch::Shared;
use crate::browser::{self, pending};

/// The stage follows the editor after this pause in typing. A run for each key would slow the keys.
const FOLLOWS_AFTER_MS: u32 = 400;

/// What the stage is made of.
#[derive(Clone, PartialEq)]
struct Staged {
    programs: Vec<String>,
    attempt: Option<Shared<Attempt>>,
    run: Option<ShownRun>,
}

/// The stage, the marks of its run, and a callback that moves both to a row of the evidence. The
/// marks go when the learner types, because lines then move.
///
/// An attack stays in sight while the learner mends the program, until *Play*.
#[hook]
pub fn use_stage(
    packed: &Shared<PackedProblem>,
    programs: &Programs,
    attempt: Option<&Shared<Attempt>>,
    run: Option<&ShownRun>,
) -> (Html, Replay, Callback<EvidenceRow>) {
    let (problem, compiles) = (&packed.problem, programs.mistakes.is_empty());
    let plain = |programs| Staged { programs, attempt: None, run: None };
    let followed = use_state(|| if compiles { programs.texts.clone() } else { problem.starters() });
    let last = use_mut_ref(|| plain((*followed).clone()));
    if let Some(attempt) = attempt.filter(|attempt| attempt.programs == programs.texts) {
        last.replace(Staged {
            attempt: Some(attempt.clone()),
            run: run.cloned(),
            ..plain(programs.texts.clone())
        });
    } else if *followed == programs.texts {
        last.replace(plain(programs.texts.clone()));
    }
    let staged = last.borrow().clone();
    let is_old = staged.programs != programs.texts;
    let follow = followed.setter();
    use_effect_with(
        (is_old && compiles && staged.run.is_none()).then(|| programs.texts.clone()),
        |texts| {
            let timer = texts
                .clone()
                .map(|texts| pending::after("stage", FOLLOWS_AFTER_MS, move || follow.set(texts)));
            move || drop(timer)
        },
    );
    let (stages, plays) = (use_mut_ref(|| 0), use_mut_ref(|| false));
    let opened = use_memo(staged.clone(), |_| {
        let state = stage_of(problem, &staged.programs, staged.run.as_ref())?;
        Some((stages.replace_with(|count| *count + 1), Shared(Rc::new(state)), plays.take()))
    });
    let playhead = use_state_eq(Replay::default);
    let faults =
        staged.run.iter().flat_map(|run| &run.marks).filter(|one| one.mark.kind == MarkKind::Fault);
    let marks = faults.chain(&playhead.marks).cloned().collect();
    let replay = if is_old { Replay::default() } else { Replay { marks, ..(*playhead).clone() } };
    let on_move = move |replay| playhead.set(replay);
    let route = ProblemLink::route(&problem.id, &staged.programs, staged.run.is_some());
    let on_renew = is_old.then(|| {
        programs.if_they_compile(move |texts| {
            plays.replace(true);
            followed.set(texts);
            browser::focus_soon("play");
        })
    });
    // A row belongs to one stage and its run. If the learner has changed that run, the stage begins again.
    let (choice, restarts, stage) = (use_state(|| None), use_state(|| 0), *stages.borrow());
    let chosen = (*choice).clone().filter(|(own, _)| *own == stage).map(|(_, row)| row);
    let (count, is_changed) = (*restarts, replay.is_changed);
    let on_choose = Callback::from(move |row| {
        restarts.set(count + usize::from(is_changed));
        choice.set(Some((stage, Shared(Rc::new(row)))));
    });
    let stage = html! {
        if let Some((key, opened, plays_at_once)) = (*opened).clone() {
            <ProblemStage key={format!("{key}.{count}")} {packed} {opened} {plays_at_once} {chosen} {route} {on_move} {on_renew} />
        }
    };
    (stage, replay, on_choose)
}

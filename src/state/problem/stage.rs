//! Puts a run of the learner's programs on the stage, and finds each client's line in it.

use lockscope_core::run::NodeKind;
use lockscope_editor::{LineMark, MarkKind};
use lockscope_lesson::{Lesson, PictureKind, SourceText};
use lockscope_narrate::EvidenceRow;
use lockscope_problem::{Problem, RoleMark, ShownRun};

use crate::action::GuideAction;
use crate::stage::HiddenDetails;
use crate::{Destination, State};

/// The stage for a run of a report, which plays at once. Without one, the first data set stands at
/// its start. `None` if the programs do not compile.
pub fn stage_of(problem: &Problem, programs: &[String], run: Option<&ShownRun>) -> Option<State> {
    let scenario = problem.scenario(programs, run.map_or(0, |run| run.data_set));
    // The sequence diagram keeps the whole attack in sight, beside the report that tells it.
    let picture = if run.is_some() { PictureKind::History } else { PictureKind::Cluster };
    let mut lesson = Lesson::of_scenario(scenario);
    lesson.picture = picture;
    let edit = |text: &String| SourceText { text: text.clone(), ..SourceText::default() };
    lesson.variants[0].edits = run.iter().flat_map(|run| &run.edits).map(edit).collect();
    let open = |lesson| State::open(lesson, &Destination::default()).ok();
    // The pictures mark what the judge finds. It can check a goal that names nothing but data.
    let judged = run.and_then(|run| run.missed.clone()).and_then(|goal| {
        let mut lesson = lesson.clone();
        lesson.scenario.final_condition = Some(goal);
        open(lesson)
    });
    let mut state = judged.or_else(|| open(lesson))?;
    // The storage ignores the token of a plain write, and showing it would suggest otherwise.
    let hidden = HiddenDetails { tokens: !state.show().run.names().fences, protocol: false };
    state.reduce_guide(GuideAction::Hide(hidden));
    if let Some(run) = run {
        state.stage.set_missed_goal(run.result.clone());
        state.play_from_first_fault();
    }
    Some(state)
}

/// Marks the line of each living client at the playhead. At the moment of the `chosen` row, its
/// client stands at that row's line, although it may have gone further in the same instant.
pub fn client_marks(
    problem: &Problem,
    state: &State,
    chosen: Option<&EvidenceRow>,
) -> Vec<RoleMark> {
    let (names, world) = (state.show().run.names(), state.show().world(state.head()));
    let chosen =
        chosen.filter(|row| state.head().event == Some(row.event.0)).and_then(|row| row.line);
    let mark = |client| {
        let line = match chosen.filter(|line| line.client == client) {
            Some(line) => line.index,
            None => world.source_line(client, 0).filter(|_| !world.is_down(client))?.1,
        };
        let label = state.show().cluster().name(client);
        let role = problem.role_of(&names.node(client).id)?;
        Some(RoleMark { role, mark: LineMark { line, kind: MarkKind::Client, label } })
    };
    names.of_kind(NodeKind::Client).filter_map(mark).collect()
}

//! The words for a run that the story does not describe: what the learner changed, and the outcome.

use lockscope_cluster::Remark;
use lockscope_core::run::{Edit, Run};
use lockscope_core::sim::Micros;
use lockscope_lesson::live;
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, StoryAction};
use lockscope_state::story::main_button::MainEffect;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::view::dialogs::adversary::{break_button, has_watched};
use crate::view::live_number::live_number;
use crate::view::stage::verdict::tone_class;
use crate::view::widgets::button;

/// The workbench lists all edits. Here the latest are enough.
const LISTED: usize = 3;

/// The slide that replaces the story's.
pub fn own_run(props: &StateProps) -> Html {
    let state = &props.state;
    let variant = state.exact_variant();
    let is_from_race = state.lesson().race.is_some() && state.current.undo().past().is_empty();
    let is_told = variant.is_none() && !is_from_race;
    let remarks = is_told.then(|| state.remarks());
    if let Some(remarks) = remarks.filter(|remarks| !remarks.is_empty()) {
        return told(props, &remarks);
    }
    // A learner who comes from the race needs to see which design this is.
    let design = state.lesson().race.as_ref().and(state.lesson().variants.get(state.variant()));
    let note = if design.is_some() { strings::RACE_SINGLE_RUN } else { strings::NOT_IN_THE_STORY };
    let outcome = state.short_verdict().map(|verdict| strings::titled(&verdict, note));
    let words = variant.and_then(|variant| variant.shows.clone()).or(outcome);
    let title = variant.or(design).map_or(strings::YOUR_OWN_RUN, |variant| &variant.title);
    let retimed = !state.changed_numbers(state.slide().variant).is_empty();
    html! {
        <>
            <h1>{ isolated(title) }</h1>
            if retimed {
                { numbers(props) }
            } else if variant.is_none() {
                { changes(props) }
            }
            <p class="prose">{ isolated(words.as_deref().unwrap_or(note)) }</p>
            if has_watched() && !state.workbench.is_open() {
                <p class="own-ways">{ break_button(props) }</p>
            }
        </>
    }
}

/// Tells the run as it plays: what has just happened, what follows from it, and what led to it.
fn told(props: &StateProps, remarks: &[Remark]) -> Html {
    let StateProps { state, to } = props;
    let cluster = state.show().cluster();
    let now = if state.stage.stepped() {
        cluster.caption(state.head().moment())
    } else {
        state.caption()
    };
    let in_hues = |words: &str| Html::from_iter(cluster.with_hues(words).iter().map(node));
    let earlier = match remarks.split_last() {
        Some((last, earlier)) if now.title == last.title || now.text.starts_with(&last.title) => {
            earlier
        }
        _ => remarks,
    };
    let time = |remark: &Remark| {
        let at = narrate::moment(Micros(state.show().time(remark.event).0 / 10_000 * 10_000));
        if remark.has_time { String::new() } else { format!("{at}: ") }
    };
    let link = |words: &'static str, action| button("quietly", on_click(to, action), words);
    let resume = Action::Story(StoryAction::Resume);
    let leads_back = state.main_button().effect == MainEffect::Do(resume.clone());
    html! {
        <>
            <p class="own-title">{ strings::YOUR_OWN_RUN }</p>
            <h1 class={tone_class(now.tone)}>{ in_hues(now.title.trim_end_matches('.')) }</h1>
            <p class="prose">{ in_hues(&now.text) }</p>
            if let Some(hint) = state.hint_for_hand().filter(|_| !state.playback().playing) {
                <p class="prose own-hint">
                    { isolated(&hint) }{ " " }
                    if let Some(fix) = state.suggested_fix() {
                        { button("link", on_click(to, Action::Edit(EditAction::Defend(fix))), strings::frame::SWITCH_IT_ON) }
                    }
                </p>
            }
            if state.has_own_numbers() {
                { numbers(props) }
            }
            if !earlier.is_empty() {
                <ol class="own-remarks" aria-label={strings::EARLIER_REMARKS}>
                    for remark in earlier.iter().rev().take(LISTED + 1).rev() {
                        <li>{ time(remark) }{ in_hues(&remark.title) }</li>
                    }
                </ol>
            }
            <p class="own-ways">
                if state.can_go_back() && !leads_back {
                    { link(strings::RESUME_STORY, resume) }
                }
                if state.at_end() || has_watched() && !state.workbench.is_open() {
                    { break_button(props) }
                }
            </p>
        </>
    }
}

fn numbers(props: &StateProps) -> Html {
    let names = props.state.lesson().live_names().into_iter();
    let fields =
        names.filter(|name| live::value(&props.state.show().run, name).is_some()).map(|name| {
            html! { <li>{ strings::setting_label(name) }{ " " }{ live_number(name, None, props) }</li> }
        });
    html! { <ul class="own-numbers">{ for fields }</ul> }
}

fn changes(StateProps { state, .. }: &StateProps) -> Html {
    let run = &*state.show().run;
    let written = state.current.written()[state.slide().variant].as_deref();
    let before = written.map_or(&[][..], |written| &written.compiled.edits);
    let line = |added, run, edit| {
        html! { <li>{ isolated(&strings::change_of_run(added, &in_words(state, run, edit))) }</li> }
    };
    let removed = before.iter().filter(|edit| !run.compiled.edits.contains(edit));
    let added = run.compiled.edits.iter().filter(|edit| !before.contains(edit));
    html! {
        <ul class="own-changes">
            { for added.rev().take(LISTED).map(|edit| line(true, run, edit)) }
            { for removed.take(LISTED).map(|edit| line(false, written.unwrap_or(run), edit)) }
        </ul>
    }
}

fn in_words(state: &State, run: &Run, edit: &Edit) -> String {
    let text = edit.to_string();
    match state.lesson().defences.iter().find(|defence| defence.edit.text == text) {
        Some(defence) => defence.title.clone(),
        None => narrate::edit_sentence(run.names(), edit),
    }
}

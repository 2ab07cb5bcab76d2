//! The lesson's defences as switches, and the TTL of the lock.

use lockscope_core::run::{Edit, parse_edit};
use lockscope_core::sim::Micros;
use lockscope_lesson::Defence;
use lockscope_state::action::{Against, EditAction, SearchAction};
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::seconds_field::SecondsField;
use crate::view::translation::translatable;
use crate::view::widgets::toggle;

pub fn fixes(StateProps { state, to }: &StateProps) -> Html {
    let defences = state.defences();
    if defences.is_empty() && state.ttl().is_none() {
        return html! {};
    }
    let switches = defences.into_iter().map(|(i, defence)| {
        let on = state.edits().contains(&defence.edit.text);
        let onclick = on_click(to, Action::Edit(EditAction::Defend(i)));
        let compare =
            on_click(to, Action::Search(SearchAction::Compare(Some(Against::Defence(i)))));
        let label = if on { strings::COMPARE_UNFIXED } else { strings::COMPARE_FIXED };
        html! {
            <li key={i}>
                { toggle(&defence.title, on, onclick) }
                // Many switches of the sandbox are mistakes, and no fixes.
                if !state.is_sandbox() {
                    <button
                        type="button"
                        class="quietly"
                        aria-haspopup="dialog"
                        onclick={compare}
                        aria-label={strings::act_on(label, &defence.title)}
                    >
                        { label }
                    </button>
                }
            </li>
        }
    });
    html! {
        <section class="panel fixes" aria-labelledby="fixes-title">
            <h2 id="fixes-title">
                { if state.is_sandbox() { strings::DESIGN } else { strings::FIXES } }
            </h2>
            // The sandbox has so many switches that they would hide the TTL.
            if state.is_sandbox() {
                <Ttl {state} {to} />
            }
            <ul>
                { for switches }
            </ul>
            if !state.is_sandbox() {
                <Ttl {state} {to} />
            }
        </section>
    }
}

/// The TTL takes a keyboard, so a task has its field only if it needs it.
fn needs_ttl(state: &State) -> bool {
    let ttl = state.ttl().map(|(key, _)| key);
    state.task_needs(|edit| edit.setting().is_some_and(|(key, ..)| Some(key) == ttl))
}

fn allowed_defences(state: &State) -> impl Iterator<Item = (usize, &Defence)> {
    state.defences().into_iter().filter(|(_, defence)| {
        let edit = parse_edit(&defence.edit.text, &[]).ok();
        let setting = edit.as_ref().and_then(Edit::setting);
        setting.is_none_or(|(key, ..)| state.task_allows_setting(key))
    })
}

pub fn has_switches(state: &State) -> bool {
    needs_ttl(state) || allowed_defences(state).next().is_some()
}

/// The settings that a task allows.
pub fn switches(StateProps { state, to }: &StateProps) -> Html {
    html! {
        <>
            if needs_ttl(state) {
                <Ttl {state} {to} />
            }
            for (index, defence) in allowed_defences(state) {
                { toggle(&defence.title, state.edits().contains(&defence.edit.text), on_click(to, Action::Edit(EditAction::Defend(index)))) }
            }
        </>
    }
}

#[component]
fn Ttl(props: &StateProps) -> Html {
    let Some((key, value)) = props.state.ttl() else { return html! {} };
    let on_change = props.to.0.reform(|ttl| Action::Edit(EditAction::Ttl(ttl)));
    translatable(html! {
        <label class="ttl">
            { strings::in_seconds(strings::ttl_name(key)) }
            <SecondsField id="ttl" least="0.001" most={Micros::from_secs(600)} step="any" {value} {on_change} />
        </label>
    })
}

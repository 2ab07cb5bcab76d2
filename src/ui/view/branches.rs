//! The branch list, with export and import of saved work.

use web_sys::{HtmlInputElement, MouseEvent, SubmitEvent};
use yew::{Callback, Html, component, use_node_ref, use_state_eq};

use super::widgets::tone;
use crate::run::Branch;
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::StateProps;
use crate::ui::browser::html::html;
use crate::ui::browser::{self, storage};
use crate::ui::state::action::{Against, PageAction, SearchAction, WorkAction};
use crate::ui::state::{Action, branches};
use crate::ui::strings;

/// How many of the latest branches are shown.
const LATEST: usize = 6;
/// The page size for older branches. Each visible branch adds render time to every edit.
const OLDER: usize = 30;

/// Renders the branch list and the controls for saved work.
#[component]
pub fn Branches(props: &StateProps) -> Html {
    let state = &props.state;
    let told = use_state_eq(String::new);
    // The paging offset: the number of newer branches to skip.
    let later = use_state_eq(|| 0);
    let list = state.work.kept.branches.list();
    // A single run from the lesson needs no list.
    let several = state.made() > 0 || list.len() > 1 || state.work.deleted.is_some();
    let end = list.len().saturating_sub(*later);
    let start = end.saturating_sub(if *later == 0 { LATEST } else { OLDER });
    // The current branch is always listed.
    let shown = list.iter().enumerate();
    let shown = shown.filter(|(i, b)| (start..end).contains(i) || b.id == state.work.branch);
    let rows = shown.map(|(_, branch)| row(props, branch));
    let turn = |word: String, to: usize| {
        let later = later.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            later.set(to);
            browser::focus("branches-title");
        });
        html! { <button type="button" class="link" {onclick}>{ word }</button> }
    };
    let revive = {
        let to = props.to.clone();
        Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Work(WorkAction::Revive));
            browser::focus("branches-title");
        })
    };
    html! {
        <section class="branches" aria-label={strings::BRANCHES}>
            if several {
                <h2 id="branches-title" tabindex="-1">{ strings::BRANCHES }<span class="quiet">{ " · " }{ strings::branches_kept() }</span></h2>
                <ul>{ for rows }</ul>
            }
            if start > 0 || *later > 0 {
                <p class="pair">
                    if start > 0 { { turn(strings::older_branches(start.min(OLDER)), list.len() - start) } }
                    if *later > 0 { { turn(strings::LATEST.into(), 0) } }
                </p>
            }
            if let Some(branch) = &state.work.deleted {
                <p class="quiet">
                    { strings::deleted(&state.name_of(branch)) }{ " " }
                    <button type="button" class="link" onclick={revive}>{ strings::UNDO }</button>
                </p>
            }
            { files(props, &told) }
        </section>
    }
}

/// Renders a branch's name and verdict. The expanded row also shows its edits and actions.
fn row(props: &StateProps, branch: &Branch) -> Html {
    let (state, id) = (&props.state, branch.id);
    let name = state.name_of(branch);
    let here = id == state.work.branch;
    let verdict = state.verdict_of(branch);
    let word = verdict.as_ref().map_or(strings::NOT_SEEN, |v| v.1.as_str());
    let act = |word: &'static str, action: Action| {
        let to = props.to.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(action.clone());
            browser::keep_focus("branches-title");
        });
        html! { <button type="button" class="link" aria-label={strings::act_on(word, &name)} {onclick}>{ word }</button> }
    };
    let edits = branch.run_key.edits.iter().map(|e| html! { <li><code>{ e }</code></li> });
    html! {
        <li key={id.to_string()} aria-current={here.then_some("true")}>
            <details>
                <summary>
                    { tone(verdict.as_ref().map(|v| v.0)) }
                    <span title={name.clone()}><span class="branch-name">{ &name }</span>{ " " }
                    <span class="quiet">{ if here { strings::ON_SCREEN } else { word } }</span></span>
                </summary>
                if branch.name.is_some() {
                    <p class="quiet">{ branches::name_of(&state.lesson, &branch.run_key) }</p>
                }
                if branch.run_key.edits.is_empty() { <p class="quiet">{ strings::NO_EDITS }</p> }
                <ul class="branch-edits">{ for edits }</ul>
                if !here {
                    <p class="pair">
                        { act(strings::OPEN_RUN, Action::Work(WorkAction::Branch(id))) }
                        { act(strings::COMPARE, Action::Search(SearchAction::Compare(Some(Against::Branch(id))))) }
                        { act(strings::DELETE, Action::Work(WorkAction::Delete(id))) }
                    </p>
                }
                if let Some((_, words)) = state.work.unopened.as_ref().filter(|u| u.0 == id) {
                    <p class="wrong">{ words }</p>
                }
                { part::<Rename>(format!("rename {id}"), RenameProps { props: props.clone(), id, name: name.clone() }) }
            </details>
        </li>
    }
}

#[derive(yew::Properties, PartialEq)]
struct RenameProps {
    props: StateProps,
    id: u64,
    name: String,
}

/// The form that renames a branch.
#[component]
fn Rename(props: &RenameProps) -> Html {
    let field = use_node_ref();
    let (to, id, typed) = (props.props.to.clone(), props.id, field.clone());
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(field) = typed.cast::<HtmlInputElement>() {
            to.dispatch(Action::Work(WorkAction::Rename(id, field.value())));
        }
    });
    let named = props.props.state.work.kept.branches.get(id).and_then(|b| b.name.clone());
    let own = format!("name-{id:x}");
    let most = crate::run::LONGEST_NAME.to_string();
    html! {
        <form class="field" {onsubmit}>
            <label for={own.clone()}>{ strings::NAME_IT }</label>
            <input type="text" id={own} ref={field} autocomplete="off" maxlength={most} value={named.unwrap_or_default()}
                aria-label={strings::act_on(strings::NAME_IT, &props.name)} />
            <button type="submit" class="plain">{ strings::RENAME }</button>
        </form>
    }
}

/// Warns that the browser cannot store the work, and offers remedies. The learner can dismiss the
/// warning.
#[component]
pub fn StorageWarning(props: &StateProps) -> Html {
    let read = use_state_eq(|| false);
    let Some((words, discards)) = storage::keeping().filter(|_| !*read) else { return html! {} };
    let (state, to) = (props.state.clone(), props.to.clone());
    let discard = Callback::from(move |_: MouseEvent| storage::discard(&state, &to));
    let close = Callback::from(move |_: MouseEvent| {
        read.set(true);
        browser::focus("lesson");
    });
    html! {
        <section class="note" id="keeping" role="alert">
            <p>{ words }</p>
            <p class="pair">
                { save(props) }
                if discards {
                    <button type="button" class="link" onclick={discard}>{ strings::DISCARD }</button>
                }
                <button type="button" class="link" onclick={close}>{ strings::CLOSE }</button>
            </p>
        </section>
    }
}

/// The button that exports all branches.
fn save(props: &StateProps) -> Html {
    let (state, to) = (props.state.clone(), props.to.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let saved = storage::save_file(&state);
        to.dispatch(Action::Page(PageAction::Notice(if saved {
            strings::WORK_SAVED
        } else {
            strings::NOT_SAVED
        })));
    });
    html! { <button type="button" class="plain" {onclick}>{ strings::SAVE_WORK }</button> }
}

/// The controls that export and import all branches.
fn files(props: &StateProps, told: &yew::UseStateHandle<String>) -> Html {
    let (state, to, setter) = (props.state.clone(), props.to.clone(), told.setter());
    let onchange = Callback::from(move |event: yew::Event| {
        let setter = setter.clone();
        if let Some(field) = storage::field(&event) {
            storage::load_file(&field, state.clone(), to.clone(), move |words| setter.set(words));
        }
    });
    let to = props.to.clone();
    let forget = Callback::from(move |_: MouseEvent| to.dispatch(Action::Work(WorkAction::Forget)));
    let state = &props.state;
    let answered = state.said.iter().any(Option::is_some)
        || state.cards.said.iter().any(Option::is_some)
        || state.tasks.solved.contains(&true);
    html! {
        <details class="files">
            <summary>{ strings::YOUR_WORK }</summary>
            <p class="quiet">{ strings::WORK_STAYS }</p>
            <p class="pair">
                { save(props) }
                <label class="plain file">{ strings::LOAD_WORK }<input type="file" accept="application/json,.json" class="aloud" {onchange} /></label>
                if answered { <button type="button" class="link" onclick={forget}>{ strings::FORGET }</button> }
            </p>
            <p role="status" id="work-told">{ &**told }</p>
        </details>
    }
}

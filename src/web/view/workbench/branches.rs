//! The list of the learner's runs in all editions of a lesson, and the controls for files.

use std::ops::Range;
use std::rc::Rc;

use lockscope_core::run::{Branch, LONGEST_NAME};
use lockscope_narrate::isolated;
use lockscope_state::action::{Against, SearchAction, WorkAction};
use lockscope_state::saved_work::other_edition::EditionBranch;
use lockscope_state::workbench::Tab;
use lockscope_state::{Action, State, strings};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::browser::site::url_of;
use crate::browser::{self, storage};
use crate::view::handlers::on_click_then;
use crate::view::open_file::OpenFile;
use crate::view::storage_warning::save_button;
use crate::view::translation::translatable;
use crate::view::widgets::{button, named_button, tone};

/// How many of the latest branches are shown.
const LATEST: usize = 6;
/// The page size for older branches. Each visible branch adds render time to every edit.
const OLDER: usize = 30;

#[derive(Properties)]
pub struct BranchesProps {
    pub page: StateProps,
}

/// Compares only what the list shows, so that playback never renders it.
impl PartialEq for BranchesProps {
    fn eq(&self, other: &BranchesProps) -> bool {
        let (a, b) = (&self.page.state, &other.page.state);
        Rc::ptr_eq(a.work.kept(), b.work.kept())
            && in_sight(a) == in_sight(b)
            && a.work.branch() == b.work.branch()
            && a.work.deleted() == b.work.deleted()
            && a.work.unopened() == b.work.unopened()
    }
}

fn in_sight(state: &State) -> bool {
    state.workbench.is_open() && state.workbench.tab() != Tab::Inspect
}

/// The branches of other editions, and a callback that reads them again.
#[hook]
fn use_other_editions(key: String) -> (Rc<Vec<EditionBranch>>, Callback<()>) {
    let read = move || Rc::new(storage::other_editions(&key));
    let branches = use_state_eq(read.clone());
    let setter = branches.setter();
    let refresh = Callback::from(move |()| setter.set(read()));
    let hear = refresh.clone();
    use_effect_with((), move |()| {
        let listener = browser::listen_to_window("storage", move |_| hear.emit(()));
        move || drop(listener)
    });
    ((*branches).clone(), refresh)
}

/// The part of a list to show, after skipping this many of its latest entries.
fn shown(length: usize, skipped: usize) -> Range<usize> {
    let end = length.saturating_sub(skipped);
    end.saturating_sub(if skipped == 0 { LATEST } else { OLDER })..end
}

/// Renders the branch list and the controls for files.
#[component]
pub fn Branches(props: &BranchesProps) -> Html {
    let (props, state) = (&props.page, &props.page.state);
    let (others, on_import) = use_other_editions(state.saved_key());
    let skipped = use_state_eq(|| 0);
    let list = state.work.kept().branches.list();
    // A single run from the lesson needs no list.
    let listed =
        list.len() > 1 || state.made() > 0 || state.work.deleted().is_some() || !others.is_empty();
    let (own, other) = (shown(list.len(), *skipped), shown(others.len(), *skipped));
    let older = own.start.min(OLDER) + other.start.min(OLDER);
    let next = *skipped + own.len().max(other.len());
    // The current branch is always listed.
    let rows =
        list.iter().enumerate().filter(|(i, b)| own.contains(i) || b.id == state.work.branch());
    let rows = rows.map(|(_, branch)| row(props, branch));
    let rows = rows.chain(others[other].iter().map(|other| edition_row(&state.lesson().id, other)));
    let turn = |word: String, to: usize| {
        let skipped = skipped.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            skipped.set(to);
            browser::focus("branches-title");
        });
        button("quietly", onclick, word)
    };
    translatable(html! {
        <section class="panel branches" aria-label={strings::BRANCHES}>
            if listed {
                <h2 id="branches-title" tabindex="-1">{ strings::BRANCHES }</h2>
                <ul>{ for rows }</ul>
            }
            if older > 0 || *skipped > 0 {
                <p class="branch-pages">
                    if older > 0 {
                        { turn(strings::older_branches(older), next) }
                    }
                    if *skipped > 0 {
                        { turn(strings::LATEST.into(), 0) }
                    }
                    <span class="quiet">{ strings::branches_kept() }</span>
                </p>
            }
            { deleted(props) }
            { files(props, on_import) }
        </section>
    })
}

/// Offers to bring back the branch that was just deleted.
fn deleted(props: &StateProps) -> Html {
    let Some(branch) = &props.state.work.deleted() else { return html! {} };
    let revive = Action::Work(WorkAction::Revive);
    let onclick = on_click_then(&props.to, revive, || _ = browser::focus("branches-title"));
    html! {
        <p class="quiet">
            { isolated(&strings::deleted(&props.state.name_of(branch))) }
            { " " }
            { button("quietly", onclick, strings::UNDO) }
        </p>
    }
}

/// Renders a branch. Its name opens it, and its other actions stand beside its verdict.
fn row(props: &StateProps, branch: &Branch) -> Html {
    let (state, id) = (&props.state, branch.id);
    let name = state.name_of(branch);
    let here = id == state.work.branch();
    // A verdict costs a simulation, so a hidden list has none.
    let verdict = in_sight(state).then(|| state.verdict_of(branch)).flatten();
    let word = verdict.as_ref().map_or(strings::NOT_SEEN, |v| v.1.as_str());
    let act = |word: &'static str, action: Action| {
        let onclick = on_click_then(&props.to, action, || browser::keep_focus("branches-title"));
        named_button("quietly", strings::act_on(word, &name), onclick, word)
    };
    // The current branch keeps its button, so that opening a branch does not lose the focus.
    let open = if here {
        Callback::noop()
    } else {
        on_click(&props.to, Action::Work(WorkAction::Branch(id)))
    };
    let compare = SearchAction::Compare(Some(Against::Branch(id)));
    html! {
        <li key={id} aria-current={here.then_some("true")}>
            { tone(verdict.as_ref().map(|v| v.0)) }
            <button
                type="button"
                class="branch-name"
                title={branch.run_key.edits.join("\n")}
                onclick={open}
                aria-label={strings::act_on(strings::OPEN_BRANCH, &name)}
                aria-disabled={here.then_some("true")}
            >
                { isolated(&name) }
            </button>
            <div class="branch-about">
                <span>{ isolated(if here { strings::ON_SCREEN } else { word }) }</span>
                if here {
                    <Rename to={&props.to} {id} given={branch.name.clone()} />
                } else {
                    { act(strings::COMPARE, Action::Search(compare)) }
                    { act(strings::DELETE, Action::Work(WorkAction::Delete(id))) }
                }
            </div>
            if let Some((_, words)) = state.work.unopened().as_ref().filter(|u| u.0 == id) {
                <p class="wrong">{ isolated(words) }</p>
            }
        </li>
    }
}

/// Renders a branch of another edition as a link to it.
fn edition_row(lesson: &str, other: &EditionBranch) -> Html {
    html! {
        <li key={format!("{} {}", other.edition, other.branch.id)}>
            <a class="branch-name" href={url_of(&other.address(lesson))}>
                { isolated(&other.name()) }
            </a>
            <div class="branch-about">{ strings::edition(other.edition) }</div>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct RenameProps {
    to: Dispatcher,
    id: u64,
    given: Option<String>,
}

/// A button that turns into the field for a branch's name.
#[component]
fn Rename(props: &RenameProps) -> Html {
    let field = use_node_ref();
    let editing = use_state_eq(|| false);
    let setter = editing.setter();
    let edit = move |on: bool| {
        setter.set(on);
        browser::focus_soon(if on { "branch-name" } else { "rename" });
    };
    if !*editing {
        let onclick = Callback::from(move |_: MouseEvent| edit(true));
        return html! {
            <button type="button" class="quietly" id="rename" {onclick}>{ strings::RENAME }</button>
        };
    }
    let (to, id, typed, cancel) = (props.to.clone(), props.id, field.clone(), edit.clone());
    let given = props.given.clone().unwrap_or_default();
    let (before, restored) = (given.clone(), field.clone());
    // A browser sends this before `submit`, and also when the learner goes elsewhere.
    let onchange = Callback::from(move |_: Event| {
        if let Some(field) = typed.cast::<HtmlInputElement>() {
            to.dispatch(Action::Work(WorkAction::Rename(id, field.value())));
        }
    });
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        edit(false);
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(field) = restored.cast::<HtmlInputElement>().filter(|_| event.key() == "Escape")
        {
            field.set_value(&before);
            event.stop_propagation();
            cancel(false);
        }
    });
    html! {
        <form {onsubmit} {onchange} {onkeydown}>
            <input
                type="text"
                id="branch-name"
                ref={field}
                autocomplete="off"
                maxlength={LONGEST_NAME.to_string()}
                value={given}
                aria-label={strings::NAME_IT}
            />
            <button type="submit" class="plain">{ strings::RENAME }</button>
        </form>
    }
}

/// The controls that save and open files.
fn files(props: &StateProps, on_import: Callback<()>) -> Html {
    let kept = props.state.work.kept();
    let answered =
        kept.answers.iter().any(|a| a.said.is_some()) || kept.solved.iter().any(|s| s.yes);
    let forget = on_click(&props.to, Action::Work(WorkAction::Forget));
    html! {
        <div class="files" role="group" aria-label={strings::FILES}>
            { save_button(props) }
            <OpenFile page={props} {on_import} />
            <p class="quiet">{ strings::WORK_STAYS }</p>
            if answered {
                { button("quietly", forget, strings::FORGET) }
            }
        </div>
    }
}

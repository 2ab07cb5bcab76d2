//! The inputs of a run as text: its edits, a field for more, and its seed.

use lockscope_narrate::isolated;
use lockscope_state::action::EditAction;
use lockscope_state::{Action, strings};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::StateProps;
use crate::view::translation::translatable;
use crate::view::widgets::button;

/// Drawn seeds stay below this, so that they are easy to read and to type.
const SEEDS: u64 = 100_000;

#[component]
pub fn TypedEdits(props: &StateProps) -> Html {
    let (state, input) = (&props.state, use_node_ref());
    let wrong = state.current.editing().wrong.as_ref();
    // Keep the typed text until the edits change. A link can also supply an invalid edit.
    let (field, unread) = (input.clone(), wrong.map(|w| w.0.clone()));
    use_effect_with(state.edits().to_vec(), move |_| {
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            field.set_value(unread.as_deref().unwrap_or_default());
        }
    });
    use_effect_with(wrong.cloned(), |wrong| {
        if wrong.is_some() {
            browser::unfold("typed-edits");
            browser::reveal("write");
        }
    });
    let (to, field) = (props.to.clone(), input.clone());
    let add = Callback::from(move |()| {
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            to.dispatch(Action::Edit(EditAction::Add(field.value())));
        }
    });
    let onsubmit = add.reform(|event: SubmitEvent| event.prevent_default());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
            event.prevent_default();
            add.emit(());
        }
    });
    translatable(html! {
        <details class="panel edits" id="typed-edits">
            <summary><h2>{ strings::EDITS_AS_TEXT }</h2></summary>
            <ul>
                for edit in state.edits() {
                    <li>
                        <code>{ isolated(edit) }</code>
                    </li>
                }
            </ul>
            <form class="write" id="write" {onsubmit}>
                <label for="edit">{ strings::ADD_EDIT }</label>
                <div class="field">
                    <textarea
                        id="edit"
                        ref={input}
                        rows="2"
                        autocomplete="off"
                        autocapitalize="off"
                        spellcheck="false"
                        placeholder={strings::EDIT_EXAMPLE}
                        aria-invalid={wrong.map(|_| "true")}
                        aria-describedby={wrong.map(|_| "edit-wrong")}
                        {onkeydown}
                    />
                    <button type="submit" class="plain">{ strings::ADD }</button>
                </div>
                <div role="alert" id="edit-wrong">
                    if let Some((text, words)) = wrong {
                        <p class="wrong">
                            if !text.is_empty() {
                                <code>{ isolated(text) }</code>
                                { " · " }
                            }
                            { isolated(words) }
                        </p>
                    }
                </div>
            </form>
            { seed(props) }
        </details>
    })
}

fn seed(StateProps { state, to }: &StateProps) -> Html {
    let (now, own) = (state.lesson().scenario.seed, state.current.own_seed());
    let to = to.clone();
    let set = Callback::from(move |seed| {
        to.dispatch(Action::Edit(EditAction::Seed(seed)));
        // The button that leads back disappears.
        browser::focus("draw-seed");
    });
    // The offset is never a multiple of `SEEDS`, so the seed always changes.
    let draw =
        set.reform(move |_: MouseEvent| (now % SEEDS + 1 + browser::now() % (SEEDS - 1)) % SEEDS);
    html! {
        <p class="seed">
            <span>{ strings::seed_is(now) }</span>
            <button type="button" class="quietly" id="draw-seed" onclick={draw}>
                { strings::DRAW_SEED }
            </button>
            if now != own {
                { button("quietly", set.reform(move |_: MouseEvent| own), strings::LESSON_SEED) }
            }
        </p>
    }
}

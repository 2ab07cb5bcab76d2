//! Saves the sandbox's run under a name or as a lesson file, and lists the saved runs.

use lockscope_core::run::LONGEST_NAME;
use lockscope_lesson::sandbox::LESSON_FILE_NAME;
use lockscope_narrate::isolated;
use lockscope_state::action::{PageAction, WorkAction};
use lockscope_state::{Action, strings};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{StateProps, on_click};
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[component]
pub fn Saving(StateProps { state, to }: &StateProps) -> Html {
    let field = use_node_ref();
    let (typed, sender, id) = (field.clone(), to.clone(), state.work.branch());
    let save = Callback::from(move |()| {
        if let Some(field) =
            typed.cast::<HtmlInputElement>().filter(|field| !field.value().trim().is_empty())
        {
            sender.dispatch(Action::Work(WorkAction::Rename(id, field.value())));
            sender.dispatch(Action::Page(PageAction::Notice(strings::RUN_SAVED)));
        }
    });
    let onsubmit = save.reform(|event: SubmitEvent| event.prevent_default());
    let onchange = save.reform(|_: Event| ());
    let shown = state.clone();
    let download = Callback::from(move |_: MouseEvent| {
        browser::save(LESSON_FILE_NAME, "text/markdown", &shown.lesson_file());
    });
    let saved = state.named_runs();
    let runs = saved.iter().map(|run| {
        let onclick = on_click(to, Action::Work(WorkAction::Branch(run.id)));
        html! {
            <li>
                <button
                    type="button"
                    class="link"
                    aria-current={(run.id == id).then_some("true")}
                    {onclick}
                >
                    { isolated(&state.name_of(run)) }
                </button>
            </li>
        }
    });
    translatable(html! {
        <details class="setup-part saving">
            <summary><h2>{ strings::frame::SAVE_THIS_RUN }</h2></summary>
            if state.variant() > 0 {
                <form {onsubmit} {onchange}>
                    <input
                        type="text"
                        ref={field}
                        required=true
                        autocomplete="off"
                        maxlength={LONGEST_NAME.to_string()}
                        aria-label={strings::NAME_OF_RUN}
                        placeholder={strings::NAME_OF_RUN}
                    />
                    <button type="submit" class="plain">{ strings::SAVE }</button>
                </form>
                <p>
                    { button("quietly", download, strings::SAVE_LESSON_FILE) }
                </p>
            }
            if !saved.is_empty() {
                <h2>{ strings::SAVED_RUNS }</h2>
                <ul>{ for runs }</ul>
            }
        </details>
    })
}

//! The lesson's defences as switches. Each adds or removes one edit.

use yew::Html;

use crate::ui::browser::dispatch::{StateProps, on_click};
use crate::ui::browser::html::html;
use crate::ui::state::Action;
use crate::ui::state::action::{Against, EditAction, SearchAction};
use crate::ui::strings;

pub fn fixes(StateProps { state, to }: &StateProps) -> Html {
    if state.lesson.defences.is_empty() {
        return html! {};
    }
    let switches = state.lesson.defences.iter().enumerate().map(|(i, defence)| {
        let on = state.edits.contains(&defence.edit.text);
        let onclick = on_click(to, Action::Edit(EditAction::Defend(i)));
        let compare = on_click(to, Action::Search(SearchAction::Compare(Some(Against::Defence(i)))));
        let label = if on { strings::COMPARE_UNFIXED } else { strings::COMPARE_FIXED };
        html! {
            <li key={i}>
                <button type="button" role="switch" class="switch" aria-checked={on.to_string()} {onclick}>
                    <span>{ &defence.title }</span>
                    <span class="knob" aria-hidden="true"></span>
                </button>
                <button type="button" class="link quiet" aria-haspopup="dialog" onclick={compare}
                    aria-label={strings::act_on(label, &defence.title)}>{ label }</button>
            </li>
        }
    });
    html! {
        <section class="panel fixes" aria-labelledby="fixes-title">
            <h2 id="fixes-title">{ strings::FIXES }</h2>
            <ul>{ for switches }</ul>
        </section>
    }
}

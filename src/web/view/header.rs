//! The page header.

use lockscope_narrate::isolated;
use lockscope_state::action::{PageAction, PresentAction};
use lockscope_state::model::DialogKind;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::widgets::{logo, toggle};
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::is_framed;
use crate::browser::site::url_of;

/// The link to the start page, followed by `rest`.
pub fn header(rest: Html) -> Html {
    // The list of lessons would take the lesson's place in a course page.
    let target = is_framed().then_some("_blank");
    html! {
        <header class="top">
            <a class="brand" href={url_of("#/")} {target}>
                { logo() }
                <span>{ strings::NAME }</span>
            </a>
            { rest }
        </header>
    }
}

/// The header of a lesson.
pub fn lesson_header(props: &StateProps) -> Html {
    let StateProps { state, to } = props;
    let present = on_click(to, Action::Present(PresentAction::Enter));
    let workbench = on_click(to, Action::Page(PageAction::Workbench(!state.workbench)));
    header(html! {
        <>
            // The first slide has the title as its heading.
            <span class="lesson-title">
                if let Some(href) = state.race_address().map(|route| url_of(&route)) {
                    <a {href}>{ strings::RACE_ALL }</a>
                } else if state.can_go_back() {
                    { isolated(&state.lesson.title) }
                }
            </span>
            { share_button("quietly", props) }
            <button type="button" class="quietly" data-fullscreen="enter" onclick={present}>{ strings::PRESENT }</button>
            { toggle(strings::WORKBENCH_SWITCH, state.workbench, workbench) }
        </>
    })
}

/// The button that opens the share dialog.
pub fn share_button(class: &'static str, props: &StateProps) -> Html {
    let onclick = on_click(&props.to, Action::Page(PageAction::Dialog(Some(DialogKind::Share))));
    html! {
        <button type="button" {class} aria-haspopup="dialog" {onclick}>
            { strings::OPEN_SHARE }
        </button>
    }
}

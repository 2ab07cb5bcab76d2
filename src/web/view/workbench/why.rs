//! The answer to “why?”: the steps that led to an event, or what a node waits for.

use lockscope_core::sim::EventId;
use lockscope_narrate as narrate;
use lockscope_narrate::{Missing, isolated};
use lockscope_state::action::SelectAction;
use lockscope_state::workbench::Explanation;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{Dispatcher, on_click};
use crate::view::handlers::on_click_then;
use crate::view::widgets::button;

/// The answer to “why?”, shown in place of the log.
pub fn answer(state: &State, to: &Dispatcher, asked: &Explanation) -> Html {
    let run = &state.show().run;
    let body = match asked {
        Explanation::Event(why) => {
            let steps = why.steps.iter().enumerate().map(|(index, id)| {
                let event = id.0;
                let onclick = on_click(to, Action::Select(SelectAction::Event(event)));
                let current = (state.workbench.selection().chosen == Some(event)).then_some("true");
                html! {
                    <>
                        if index == 3 && why.left_out > 0 {
                            <li class="quiet">{ strings::left_out(why.left_out) }</li>
                        }
                        <li>
                            <button type="button" aria-current={current} {onclick}>
                                <span class="time">
                                    { narrate::moment(run.record.event(*id).at) }
                                </span>
                                { " " }
                                <span>{ isolated(&narrate::sentence_then(run, *id)) }</span>
                            </button>
                        </li>
                    </>
                }
            });
            html! {
                <>
                    <ol>{ for steps }</ol>
                    for obstacle in &why.missing {
                        { missing(obstacle, to) }
                    }
                </>
            }
        }
        Explanation::Node(client) => {
            let answers = state.obstacles(*client);
            html! {
                <>
                    <p>
                        <strong>{ strings::why_node(&run.names().node(*client).label) }</strong>
                    </p>
                    if answers.is_empty() {
                        <p>{ strings::GOES_ON }</p>
                    }
                    for obstacle in answers.iter() {
                        { missing(obstacle, to) }
                    }
                </>
            }
        }
    };
    let close =
        on_click_then(to, Action::Select(SelectAction::Clear), || _ = browser::focus("log"));
    html! {
        <div class="entries why" id="why">
            <div class="panel-head">
                <h3>{ strings::WHY_TITLE }</h3>
                { button("quietly", close, strings::CLOSE) }
            </div>
            { body }
        </div>
    }
}

/// Describes one obstacle, with buttons that select the events behind it.
fn missing(missing: &Missing, to: &Dispatcher) -> Html {
    let way = |event: Option<EventId>, word: &'static str| {
        let onclick = on_click(to, Action::Select(SelectAction::Event(event?.0)));
        Some(button("plain", onclick, word))
    };
    html! {
        <div class="missing">
            <p>{ isolated(&missing.words) }</p>
            <div class="acts">
                { way(missing.because, strings::BECAUSE) }
                { way(missing.decides, strings::DECIDES_IT) }
            </div>
        </div>
    }
}

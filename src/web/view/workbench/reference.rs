//! What a lesson rests on: commands for real servers, and the rules with their evidence.

use lockscope_core::run::{RuleRef, Run};
use lockscope_core::systems::{RESOURCE_RULES, Rules};
use lockscope_documents::shell_lines;
use lockscope_lesson::{Lesson, RealServer};
use lockscope_narrate::isolated;
use lockscope_state::action::PageAction;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, Shared};
use crate::browser::site::file_url;
use crate::browser::svg_nodes::node;
use crate::view::evidence::rule;
use crate::view::handlers::on_copy;
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[derive(Properties, PartialEq)]
pub struct ReferenceProps {
    pub lesson: Shared<Lesson>,
    pub run: Shared<Run>,
    pub to: Dispatcher,
}

/// The lesson's evidence: instructions for real servers, and rules with sources. Stepping does not
/// change this component.
#[component]
pub fn Reference(props: &ReferenceProps) -> Html {
    translatable(html! { <>{ machines(&props.lesson, &props.to) }{ rules(&props.run) }</> })
}

/// Commands to try on the learner's own machine, with copy buttons.
fn machines(lesson: &Lesson, to: &Dispatcher) -> Html {
    if lesson.machines.is_empty() {
        return html! {};
    }
    let each = |machine: &RealServer| {
        let tell = to.0.reform(|is_copied| {
            let words = if is_copied { strings::COMMANDS_COPIED } else { strings::COPY_REFUSED };
            Action::Page(PageAction::Notice(words))
        });
        let onclick = on_copy(machine.script(), tell);
        html! {
            <>
                <h3>{ isolated(&machine.title) }</h3>
                <p>{ isolated(&machine.needs) }</p>
                { node(&shell_lines(machine)) }
                { button("plain", onclick, strings::COPY_COMMANDS) }
            </>
        }
    };
    html! {
        <details class="panel rules">
            <summary>
                <h2>{ strings::REAL_SERVER }</h2>
            </summary>
            { for lesson.machines.iter().map(each) }
        </details>
    }
}

/// The rules of the lock service and the resource, each with a badge that links to its evidence.
fn rules(run: &Run) -> Html {
    let list = |rules: &'static Rules| {
        html! {
            <>
                <h3>{ rules.title }</h3>
                <ul>
                    for ground in RuleRef::each(rules) {
                        { rule(&ground) }
                    }
                </ul>
            </>
        }
    };
    let of_system = run.names().rules.iter();
    html! {
        <details class="panel rules">
            <summary>
                <h2>{ strings::RULES_AND_EVIDENCE }</h2>
            </summary>
            <p class="quiet">
                <a href={file_url("evidence/index.html")} target="_blank" rel="noopener">
                    { strings::ALL_RECORDINGS }
                </a>
            </p>
            { for of_system.chain([&RESOURCE_RULES]).map(list) }
        </details>
    }
}

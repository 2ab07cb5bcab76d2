//! The executed lines that a verdict or a problem's report shows.

use lockscope_narrate::{Evidence, EvidenceRow, isolated};
use lockscope_state::strings;
use yew::prelude::*;

/// With `on_choose`, each row is a button.
pub fn executed_lines(evidence: &Evidence, on_choose: Option<&Callback<EvidenceRow>>) -> Html {
    let item = |row: &EvidenceRow| {
        let arrow = if row.code.is_empty() || row.what.is_empty() { "" } else { " → " };
        let cells = html! {
            <>
                <span>{ evidence.time(row) }{ " " }</span>
                <span>
                    if row.line.is_some() {
                        <b>{ isolated(&row.who) }</b>
                        { format!(" {} ", row.place()) }
                        <code translate="no">{ isolated(&row.code) }</code>
                    }
                    { isolated(&format!("{arrow}{}", row.what)) }
                </span>
            </>
        };
        let chosen = row.clone();
        html! {
            <li class={row.is_fault.then_some("word-near")}>
                if let Some(on_choose) = on_choose {
                    <button type="button" onclick={on_choose.reform(move |_| chosen.clone())}>{ cells }</button>
                } else {
                    <div>{ cells }</div>
                }
            </li>
        }
    };
    html! {
        if !evidence.rows.is_empty() {
            <ol class="executed" aria-label={strings::EXECUTED_LINES}>{ for evidence.rows.iter().map(item) }</ol>
            if let Some(note) = evidence.note() {
                <p class="quiet">{ note }</p>
            }
        }
    }
}

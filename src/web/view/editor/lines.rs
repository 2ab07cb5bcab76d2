//! The coloured and numbered lines that show through the text field.

use lockscope_editor::{Ink, LineMark, MarkKind, Mistake, Note, Span, Word, highlight, strings};
use lockscope_narrate::isolated;
use lockscope_state::problem::variables::ClientVariables;
use yew::prelude::*;

use super::variables::{badge, hue_of};

/// The lines. They give the field its height, and wrap where it does.
pub fn lines(
    text: &str,
    words: &[Word],
    marks: &[LineMark],
    clients: &[ClientVariables],
    notes: &[Note],
) -> Html {
    html! {
        <div class="editor-lines" aria-hidden="true">
            if Mistake::of_size(text).is_some() {
                <div>{ text }{ "\n" }</div>
            } else {
                for (index, spans) in highlight(text, words).iter().enumerate() {
                    { line(index, spans, marks, clients, notes.iter().any(|note| note.line == index)) }
                }
            }
        </div>
    }
}

fn line(
    index: usize,
    spans: &[Span<'_>],
    marks: &[LineMark],
    clients: &[ClientVariables],
    is_wrong: bool,
) -> Html {
    let here = || marks.iter().filter(|mark| mark.line == index);
    let has = |kind| here().any(|mark| mark.kind == kind);
    let labels_of = |kind| here().filter(move |mark| mark.kind == kind).map(|mark| &*mark.label);
    let labels = Vec::from_iter(labels_of(MarkKind::Fault)).join(" · ");
    let class = classes!(
        has(MarkKind::Client).then_some("has-client"),
        has(MarkKind::Fault).then_some("has-fault"),
        is_wrong.then_some("has-mistake")
    );
    html! {
        <div {class} data-line={(index + 1).to_string()}>
            for span in spans {
                <span class={class_of(span.ink)}>{ span.text }</span>
            }
            if let Some(first) = labels_of(MarkKind::Client).next() {
                <div class={classes!("step-badges", hue_of(first, clients))}>
                    { for labels_of(MarkKind::Client).map(|name| badge(name, clients)) }
                </div>
            }
            if !labels.is_empty() {
                <div class="editor-label" data-code={String::from_iter(spans.iter().map(|span| span.text))}><b>{ isolated(&labels) }</b></div>
            }
        </div>
    }
}

fn class_of(ink: Ink) -> Option<&'static str> {
    match ink {
        Ink::Plain => None,
        Ink::Keyword => Some("ink-keyword"),
        Ink::Call => Some("ink-call"),
        Ink::Value => Some("ink-value"),
        Ink::Comment => Some("ink-comment"),
    }
}

/// The marks in words. A long line has no room for its label, so everybody sees those of the faults.
pub fn marks_in_words(marks: &[LineMark]) -> Html {
    html! {
        for mark in marks {
            <p class={if mark.kind == MarkKind::Fault { "editor-fault" } else { "aloud" }}>
                { strings::line(mark.line) }{ ": " }{ isolated(&mark.label) }
            </p>
        }
    }
}

//! The coloured and numbered lines that show through the text field.

use lockscope_editor::{Ink, LineMark, MarkKind, Mistake, Note, Span, Word, highlight, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

/// The lines. They give the field its height, and wrap where it does.
pub fn lines(text: &str, words: &[Word], marks: &[LineMark], notes: &[Note]) -> Html {
    html! {
        <div class="editor-lines" aria-hidden="true">
            if Mistake::of_size(text).is_some() {
                <div>{ text }{ "\n" }</div>
            } else {
                for (index, spans) in highlight(text, words).iter().enumerate() {
                    { line(index, spans, marks, notes.iter().any(|note| note.line == index)) }
                }
            }
        </div>
    }
}

fn line(index: usize, spans: &[Span<'_>], marks: &[LineMark], is_wrong: bool) -> Html {
    let here = || marks.iter().filter(|mark| mark.line == index);
    let has = |kind| here().any(|mark| mark.kind == kind);
    // A client's letter after a fault's words would read as a part of them.
    let told = here().filter(|mark| mark.kind == MarkKind::Fault || !has(MarkKind::Fault));
    let labels = Vec::from_iter(told.map(|mark| mark.label.as_str())).join(" · ");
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

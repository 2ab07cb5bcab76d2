//! Renders a lesson's text: paragraphs, lists, links and evidence popovers.

use lockscope_documents::prose::citation;
use lockscope_lesson::language::own_seconds;
use lockscope_lesson::{Block, Inline, LinkTarget, live};
use lockscope_narrate::isolated;
use lockscope_state::action::{PageAction, PlaybackAction, StoryAction, TaskAction};
use lockscope_state::page::DialogKind;
use lockscope_state::story::script::{Content, variant_index};
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::site::url_of;
use crate::browser::svg_nodes::node;
use crate::view::live_number::live_number;
use crate::view::widgets::close_popover;

/// The popovers for all evidence badges in these blocks.
pub fn evidence(list: &[Block], state: &State) -> Html {
    let all = state.lesson().evidence.iter();
    all.filter(|e| list.iter().any(|b| b.refers_to(&e.id))).map(|e| source(&e.id, state)).collect()
}

/// The popover for one piece of evidence.
pub fn source(id: &str, state: &State) -> Html {
    let Some(e) = state.lesson().evidence.iter().find(|e| e.id == id) else { return html! {} };
    html! {
        <div key={e.id.clone()} popover="auto" class="evidence" id={format!("evidence-{}", e.id)}>
            <p>
                <strong>{ e.kind.word() }</strong>
                { ": " }
                { strings::basis(e.kind) }
            </p>
            <p>{ isolated(&e.says) }</p>
            <p class="quiet">{ node(&citation(e)) }</p>
            { close_popover(format!("evidence-{}", e.id)) }
        </div>
    }
}

pub fn blocks(list: &[Block], props: &StateProps) -> Html {
    let block = |block: &Block| match block {
        Block::Paragraph(line) if block.is_row() => {
            html! { <p class="run-row">{ inlines(line, props) }</p> }
        }
        Block::Paragraph(line) => html! { <p>{ inlines(line, props) }</p> },
        Block::List(items) => html! { <ul>{ list_items(items, props) }</ul> },
        Block::Steps(items) => html! { <ol>{ list_items(items, props) }</ol> },
        Block::Code(text) => html! {
            <pre tabindex="0">
                <code>{ isolated(text) }</code>
            </pre>
        },
        Block::Quote(inner) => html! { <blockquote>{ blocks(inner, props) }</blockquote> },
    };
    list.iter().map(block).collect()
}

fn list_items(items: &[Vec<Block>], props: &StateProps) -> Html {
    html! {
        for item in items {
            <li>{ blocks(item, props) }</li>
        }
    }
}

/// The mark after a claim. It opens the evidence, and the story waits meanwhile.
pub fn mark(id: &str, StateProps { state, to }: &StateProps) -> Html {
    let Some(evidence) = state.lesson().evidence.iter().find(|e| e.id == id) else {
        return html! {};
    };
    let word = evidence.kind.word();
    html! {
        <button
            type="button"
            class="source"
            popovertarget={format!("evidence-{id}")}
            aria-label={strings::where_from(word)}
            title={strings::where_from(word)}
            onclick={on_click(to, Action::Playback(PlaybackAction::Pause))}
        />
    }
}

fn inlines(line: &[Inline], props: &StateProps) -> Html {
    let inline = |inline: &Inline| match inline {
        Inline::Text(text) => isolated(&with_units_bound(text)).into(),
        Inline::Emphasis(inner) => html! { <em>{ inlines(inner, props) }</em> },
        Inline::Strong(inner) => html! { <strong>{ inlines(inner, props) }</strong> },
        Inline::Code(text) => html! { <code>{ isolated(text) }</code> },
        Inline::Link(target, inner) => link(target, inner, props),
        Inline::Evidence(id) => mark(id, props),
    };
    line.iter().map(inline).collect()
}

fn link(target: &LinkTarget, inner: &[Inline], props: &StateProps) -> Html {
    let words = inlines(inner, props);
    let (state, lesson) = (&props.state, props.state.lesson());
    let mut pressed = None;
    let action = match target {
        LinkTarget::Lesson(id) => {
            return html! { <a href={url_of(&format!("#/lesson/{id}"))}>{ words }</a> };
        }
        LinkTarget::Live(name) if live::value(&state.show().run, name).is_none() => return words,
        LinkTarget::Live(name) => {
            let text = String::from_iter(inner.iter().map(Inline::plain_text));
            return live_number(name, own_seconds(&text).map(|(_, unit)| unit), props);
        }
        LinkTarget::Beat(id) => {
            let beat = lesson.beats.iter().position(|beat| beat.id == *id).unwrap_or(0);
            Action::Story(StoryAction::Open(Content::Part(beat)))
        }
        LinkTarget::Run(name) => {
            pressed = Some(state.exact_variant().is_some_and(|v| v.name == *name).to_string());
            Action::Story(StoryAction::Follow(variant_index(lesson, name)))
        }
        LinkTarget::Search(name) => Action::Page(PageAction::Dialog(Some(DialogKind::EveryPause(
            variant_index(lesson, name),
        )))),
        LinkTarget::Level(level) => Action::Task(TaskAction::Level(Some(*level))),
    };
    html! {
        <button
            type="button"
            class="link"
            aria-pressed={pressed}
            onclick={on_click(&props.to, action)}
        >
            { words }
        </button>
    }
}

/// Keeps `12 s` on one line.
fn with_units_bound(text: &str) -> String {
    let mut bound = String::new();
    for (index, word) in text.split(' ').enumerate() {
        let is_unit = matches!(word.trim_end_matches(['.', ',', '?']), "s" | "ms");
        bound.extend((index > 0).then_some(if is_unit { '\u{a0}' } else { ' ' }));
        bound.push_str(word);
    }
    bound
}

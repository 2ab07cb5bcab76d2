//! Renders a lesson's text: paragraphs, lists, links and evidence popovers.

use web_sys::MouseEvent;
use yew::{Callback, Html};

use crate::lesson::{Beat, Block, Inline, LinkTarget, Variant};
use crate::ui::browser::dispatch::Dispatcher;
use crate::ui::browser::html::html;
use crate::ui::state::action::{StoryAction, TaskAction};
use crate::ui::state::{Action, State, own_edits};
use crate::ui::{browser, strings};

/// A linked variant's description, and the beat's sibling links.
pub fn linked_variant(variant: &Variant, beat: &Beat, state: &State, to: &Dispatcher) -> Html {
    let rows: Vec<Block> = beat.blocks.iter().filter(|b| b.is_row()).cloned().collect();
    html! {
        <>
            <p>{ variant.shows.as_deref().unwrap_or_default() }</p>
            { blocks(&rows, state, to) }
        </>
    }
}

/// The line above the heading: the lesson's number, title and duration. Omits the title if the
/// heading shows it.
pub fn kicker(state: &State, titled: bool) -> String {
    let lesson = &state.lesson;
    let case = lesson.report.is_some();
    strings::kicker(case, lesson.number, titled.then_some(&lesson.title), lesson.minutes)
}

/// The popovers for all evidence badges in these blocks.
pub fn evidence(list: &[Block], state: &State) -> Html {
    let all = state.lesson.evidence.iter();
    all.filter(|e| list.iter().any(|b| b.refers_to(&e.id))).map(|e| source(&e.id, state)).collect()
}

/// The popover for one piece of evidence.
pub fn source(id: &str, state: &State) -> Html {
    let Some(e) = state.lesson.evidence.iter().find(|e| e.id == id) else { return html! {} };
    html! {
        <div key={e.id.clone()} popover="auto" class="evidence" id={format!("evidence-{}", e.id)}>
            <p><strong>{ e.kind.word() }</strong>{ ": " }{ strings::basis(e.kind) }</p>
            <p>{ &e.says }</p>
            <p class="quiet">{ &e.place }</p>
        </div>
    }
}

pub fn blocks(list: &[Block], state: &State, to: &Dispatcher) -> Html {
    let block = |block: &Block| match block {
        Block::Paragraph(line) if block.is_row() => {
            html! { <p class="run-row">{ inlines(line, state, to) }</p> }
        }
        Block::Paragraph(line) => html! { <p>{ inlines(line, state, to) }</p> },
        Block::List(items) => html! { <ul>{ list_items(items, state, to) }</ul> },
        Block::Steps(items) => html! { <ol>{ list_items(items, state, to) }</ol> },
        Block::Code(text) => html! { <pre tabindex="0"><code>{ text }</code></pre> },
        Block::Quote(inner) => html! { <blockquote>{ blocks(inner, state, to) }</blockquote> },
    };
    list.iter().map(block).collect()
}

fn list_items(items: &[Vec<Block>], state: &State, to: &Dispatcher) -> Html {
    items.iter().map(|item| html! { <li>{ blocks(item, state, to) }</li> }).collect()
}

/// The badge after a claim. The badge names the kind of evidence and opens its popover.
pub fn mark(id: &str, state: &State) -> Html {
    let Some(evidence) = state.lesson.evidence.iter().find(|e| e.id == id) else { return html! {} };
    let word = evidence.kind.word();
    html! {
        <button type="button" class="badge" popovertarget={format!("evidence-{id}")}
            aria-label={strings::where_from(word)}>{ word }</button>
    }
}

fn inlines(line: &[Inline], state: &State, to: &Dispatcher) -> Html {
    let inline = |inline: &Inline| match inline {
        Inline::Text(text) => html! { text },
        Inline::Emphasis(inner) => html! { <em>{ inlines(inner, state, to) }</em> },
        Inline::Strong(inner) => html! { <strong>{ inlines(inner, state, to) }</strong> },
        Inline::Code(text) => html! { <code>{ text }</code> },
        Inline::Link(LinkTarget::Lesson(id), inner) => {
            html! { <a href={format!("#/lesson/{id}")}>{ inlines(inner, state, to) }</a> }
        }
        Inline::Link(LinkTarget::Live(name), _) => {
            use crate::ui::browser::dispatch::{Shared, StateProps};
            let state = Shared(std::rc::Rc::new(State::clone(state)));
            super::live_number::live_number(name, &StateProps { state, to: to.clone() })
        }
        Inline::Link(LinkTarget::Search(_), inner) => inlines(inner, state, to),
        Inline::Link(target, inner) => {
            let lesson = &state.lesson;
            let (action, pressed) = match target {
                LinkTarget::Beat(id) => (
                    lesson
                        .beats
                        .iter()
                        .position(|b| b.id == *id)
                        .map(|value| Action::Story(StoryAction::Beat(value))),
                    None,
                ),
                LinkTarget::Run(name) => {
                    let variant = lesson.variants.iter().position(|v| v.name == *name);
                    let now = variant.is_some_and(|v| own_edits(lesson, v) == state.edits)
                        && variant == Some(state.show.variant);
                    (
                        variant.map(|value| Action::Story(StoryAction::Follow(value))),
                        Some(now.to_string()),
                    )
                }
                LinkTarget::Level(level) => {
                    (Some(Action::Task(TaskAction::Level(Some(*level)))), None)
                }
                LinkTarget::Lesson(_) | LinkTarget::Live(_) | LinkTarget::Search(_) => (None, None),
            };
            let sender = to.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                action.iter().for_each(|action| sender.dispatch(action.clone()));
                if matches!(action, Some(Action::Task(TaskAction::Level(_)))) {
                    // The task replaces this text, so focus its title.
                    browser::focus_soon("task-title");
                }
            });
            let words = inlines(inner, state, to);
            html! { <button type="button" class="link" aria-pressed={pressed} {onclick}>{ words }</button> }
        }
        Inline::Evidence(id) => mark(id, state),
    };
    line.iter().map(inline).collect()
}

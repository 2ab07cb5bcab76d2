//! Arranges the editor: a real text field over coloured lines, then the errors, then the words.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_editor::{LineMark, MarkKind, Mistake, Word};
use lockscope_state::page::layout::Layout;
use lockscope_state::problem::variables::ClientVariables;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::field::Field;
use super::lines::{lines, marks_in_words};
use super::notes::{comparison, note_list, use_notes};
use super::words::Words;
use crate::browser;
use crate::view::translation::translatable;

#[derive(Properties, PartialEq)]
pub struct ProgramEditorProps {
    /// The text field's id. The ids of the other parts begin with it.
    pub id: AttrValue,
    /// The text field's name.
    pub label: AttrValue,
    /// The caller owns the text. A `VersionedDraft` keeps it across visits.
    pub text: AttrValue,
    /// Gets the whole text after each key. The caller passes it back unchanged.
    pub on_change: Callback<String>,
    /// Ctrl+Enter, or Command+Enter.
    pub on_submit: Callback<()>,
    pub words: Rc<Vec<Word>>,
    /// What the compiler says about `text`.
    #[prop_or_default]
    pub mistakes: Vec<Mistake>,
    #[prop_or_default]
    pub marks: Vec<LineMark>,
    /// The clients that the marks name.
    #[prop_or_default]
    pub clients: Vec<ClientVariables>,
    /// Says whether a rewrite would compile. A text that is no program has none.
    #[prop_or_default]
    pub compiles: Option<Callback<String, bool>>,
}

#[component]
pub fn ProgramEditor(props: &ProgramEditorProps) -> Html {
    let ProgramEditorProps { id, label, text, words, mistakes, marks, .. } = props;
    let (node, has_caret) = (use_node_ref(), use_memo((), |()| Cell::new(false)));
    // A text from the caller has no caret of the user's.
    if node.cast::<HtmlTextAreaElement>().is_some_and(|field| field.value() != text.as_str()) {
        has_caret.set(false);
    }
    let field = Field { node, has_caret: has_caret.clone(), on_change: props.on_change.clone() };
    let notes = use_notes(text, mistakes, words, props.compiles.as_ref());
    let blamed = marks.iter().find(|mark| mark.kind == MarkKind::Fault).map(|mark| mark.line);
    use_effect_with(blamed, |blamed| blamed.map_or((), |_| reveal_blamed_line()));
    let on_submit = props.on_submit.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            on_submit.emit(());
        }
    });
    translatable(html! {
        <div class="editor">
            <div class="editor-field" dir="ltr" translate="no">
                { lines(text, words, marks, &props.clients, &notes) }
                <textarea
                    ref={&field.node}
                    {id}
                    value={text}
                    aria-label={label}
                    aria-describedby={format!("{id}-notes")}
                    aria-invalid={(!notes.is_empty()).then_some("true")}
                    autocapitalize="none"
                    autocomplete="off"
                    autocorrect="off"
                    spellcheck="false"
                    oninput={field.on_input()}
                    onfocus={move |_| has_caret.set(true)}
                    {onkeydown}
                />
            </div>
            <div id={format!("{id}-notes")} class={(!notes.is_empty()).then_some("has-notes")}>
                { note_list(&notes, words, &field) }
                { marks_in_words(marks) }
            </div>
            { comparison(&notes) }
            if !words.is_empty() {
                <Words {id} {words} {field} />
            }
        </div>
    })
}

/// Scrolls a long program to the line of the fault. A phone would scroll its picture away for that.
fn reveal_blamed_line() {
    let line = browser::document().and_then(|page| page.query_selector(".has-fault").ok()?);
    if let Some(line) = line.filter(|_| browser::has_layout(Layout::Wide)) {
        browser::scroll_into_sight(&line);
    }
}

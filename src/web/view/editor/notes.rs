//! The list of a program's errors, each with its mend.

use std::rc::Rc;

use lockscope_editor::{Change, Dialect, Mistake, Note, Word, notes, strings};
use yew::prelude::*;

use super::code_text::with_code;
use super::field::Field;
use crate::browser::pending;
use crate::view::widgets::button;

/// How long the keys must rest before new notes show, in milliseconds. A half-typed line is no error.
const REST: u32 = 600;
/// More notes would push the words out of sight.
const MOST_LISTED: usize = 3;

/// The notes to show. A new note waits until the keys rest, and a mended one goes at once.
#[hook]
pub fn use_notes(
    text: &AttrValue,
    mistakes: &[Mistake],
    words: &Rc<Vec<Word>>,
    compiles: Option<&Callback<String, bool>>,
) -> Vec<Note> {
    let now =
        use_memo((text.clone(), mistakes.to_vec(), words.clone()), |(text, mistakes, words)| {
            let ask = |text: &str| compiles.is_some_and(|compiles| compiles.emit(text.into()));
            notes(text, mistakes, compiles.map(|_| Dialect { words, compiles: &ask }))
        });
    let rested = use_state_eq(|| now.clone());
    let rest = rested.setter();
    use_effect_with((text.clone(), now.clone()), |(_, now)| {
        let now = now.clone();
        let timer = pending::after("notes", REST, move || rest.set(now));
        move || drop(timer)
    });
    now.iter().filter(|note| rested.contains(note)).cloned().collect()
}

pub fn note_list(notes: &[Note], words: &Rc<Vec<Word>>, field: &Field) -> Html {
    html! {
        <div role="status">
            for note in notes.iter().take(MOST_LISTED) {
                { item(note, words.clone(), field) }
            }
            if notes.len() > MOST_LISTED {
                <p class="editor-note">{ strings::more_notes(notes.len() - MOST_LISTED) }</p>
            }
        </div>
    }
}

fn item(note: &Note, words: Rc<Vec<Word>>, field: &Field) -> Html {
    let line = note.line;
    let go = field.on_press(move |text, _| Change::to_line(text, line));
    let mend = note
        .mend
        .clone()
        .map(|mend| (mend.label(), field.on_press(move |text, _| mend.change(text, &words))));
    html! {
        <p class="editor-note">
            { button("quietly", go, strings::line(line)) }
            { ": " }
            { with_code(&note.message) }
            if let Some((label, onclick)) = mend {
                { button("plain", onclick, with_code(&label)) }
            }
        </p>
    }
}

/// The code that a note refers to. It is too long to stay in sight with the notes.
pub fn comparison(notes: &[Note]) -> Html {
    html! {
        if let Some(comparison) = notes.iter().find_map(|note| note.comparison) {
            <div class="editor-comparison" dir="ltr" translate="no">
                for (name, code) in comparison {
                    <figure><figcaption>{ name }</figcaption><pre>{ code }</pre></figure>
                }
            </div>
        }
    }
}

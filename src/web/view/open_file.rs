//! The page's one file input. It takes saved work, a lesson, a scenario or an exported run.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_narrate::isolated;
use lockscope_state::current_run::own_file::{OwnFile, is_saved_work};
use lockscope_state::strings;
use web_sys::File;
use yew::prelude::*;

use super::translation::translatable;
use crate::browser::dispatch::StateProps;
use crate::browser::homework_files::chosen;
use crate::browser::worker::Worker;
use crate::browser::{self, own_file, pending, storage};

#[derive(Clone, Properties, PartialEq)]
pub struct OpenFileProps {
    /// The open lesson, if any.
    #[prop_or_default]
    pub page: Option<StateProps>,
    /// The id of the lesson whose file the address needs.
    #[prop_or_default]
    pub needed: Option<String>,
    /// Called after saved work was imported.
    #[prop_or_default]
    pub on_import: Callback<()>,
}

/// What became of the last file.
#[derive(Default, PartialEq)]
struct Status {
    words: String,
    problems: Vec<String>,
}

impl From<String> for Status {
    fn from(words: String) -> Status {
        Status { words, problems: Vec::new() }
    }
}

/// Renders the file input and its status.
#[component]
pub fn OpenFile(props: &OpenFileProps) -> Html {
    let status = use_state_eq(Status::default);
    // Another file, or leaving the lesson, drops the reader and so cancels it.
    let reader = use_mut_ref(|| None::<Worker>);
    let (props, setter, reader) = (props.clone(), status.setter(), Rc::downgrade(&reader));
    let onchange = Callback::from(move |event: Event| {
        let Some(file) = chosen(event).into_iter().next() else { return };
        let (props, setter, reader) = (props.clone(), setter.clone(), reader.clone());
        pending::spawn("file", async move {
            let started = open(&file, props, setter.clone()).await.unwrap_or_else(|why| {
                setter.set(strings::file_not_opened(&file.name(), &why).into());
                None
            });
            if let Some(reader) = reader.upgrade() {
                reader.replace(started);
            }
        });
    });
    use_effect_with(status.words.clone(), |words| {
        if !words.is_empty() {
            browser::scroll_to_nearest("work-told");
        }
    });
    translatable(html! {
        <>
            <label class="plain file">
                { strings::OPEN_FILE }
                <input type="file" class="aloud" {onchange} />
            </label>
            <div role="status" id="work-told">
                if !status.words.is_empty() {
                    <p>{ isolated(&status.words) }</p>
                }
                if !status.problems.is_empty() {
                    { problem_list(&status.problems) }
                }
            </div>
        </>
    })
}

/// Lists the problems of a file.
pub fn problem_list(problems: &[String]) -> Html {
    html! {
        <ul class="file-problems">
            for line in problems {
                <li>{ isolated(line) }</li>
            }
        </ul>
    }
}

/// Imports saved work at once. For any other file, returns the reader that works on it.
async fn open(
    file: &File,
    props: OpenFileProps,
    status: UseStateSetter<Status>,
) -> Result<Option<Worker>, String> {
    let (name, bytes) = (file.name(), own_file::bytes(file).await?);
    if is_saved_work(&bytes) {
        let words = storage::import(&bytes, props.page.as_ref());
        props.on_import.emit(());
        status.set(words.into());
        return Ok(None);
    }
    status.set(strings::reading(&name).into());
    let done = move |reply: Option<String>| {
        let reply = reply.unwrap_or_default();
        match OwnFile::from_reply(&reply) {
            None => status.set(strings::file_not_opened(&name, strings::NO_READER).into()),
            Some((OwnFile { problems, .. }, None)) => {
                status.set(Status { words: strings::file_has_errors(&name), problems })
            }
            Some((_, Some(lesson))) => {
                own_file::keep(&lesson.id, &reply);
                browser::visit(&address(&lesson, props.needed.as_ref()));
            }
        }
    };
    Ok(Some(own_file::read(&file.name(), &bytes, done).ok_or(strings::NO_READER)?))
}

/// Where a lesson from a file opens. A link that waited for this file keeps its run and position.
fn address(lesson: &Lesson, needed: Option<&String>) -> String {
    if needed == Some(&lesson.id) {
        return browser::site::route();
    }
    // The user comes from the workbench, and needs it to open the file again.
    format!("#/lesson/{}?file=1&workbench=1", lesson.id)
}

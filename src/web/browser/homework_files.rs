//! Takes the files that somebody drops or chooses, and has the reader unpack them.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Object, Reflect, Uint8Array};
use lockscope_homework::{HandedIn, MOST_ARCHIVE_BYTES, is_clutter, strings};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList, HtmlInputElement};
use yew::platform::pinned::oneshot;
use yew::prelude::*;

use super::dom::listen_to_window;
use super::worker::Worker;

/// The files of an input element, or of a drop's `dataTransfer`.
fn files_of(owner: &JsValue) -> Vec<File> {
    let list = Reflect::get(owner, &"files".into()).ok().filter(JsValue::is_object);
    let Some(list) = list.map(FileList::unchecked_from_js) else { return Vec::new() };
    (0..).map_while(|index| list.get(index)).collect()
}

/// The files that a file input has changed to. The same files can then be chosen again.
pub fn chosen(event: Event) -> Vec<File> {
    let input: HtmlInputElement = event.target_unchecked_into();
    let files = files_of(&input);
    input.set_value("");
    files
}

/// The whole window takes files. Otherwise a drop beside the mark would leave the page.
#[hook]
pub fn use_drops(on_files: Callback<Vec<File>>) {
    use_effect_with((), move |()| {
        let on_drop = move |event: Event| {
            let files = files_of(&Reflect::get(&event, &"dataTransfer".into()).unwrap_or_default());
            if !files.is_empty() {
                event.prevent_default();
                on_files.emit(files);
            }
        };
        let listeners = [
            listen_to_window("dragover", |event| event.prevent_default()),
            listen_to_window("drop", on_drop),
        ];
        move || drop(listeners)
    });
}

/// Reads one file at a time, so that a large class needs little memory.
pub async fn read(files: Vec<File>) -> Vec<HandedIn> {
    let (mut reader, mut found) = (Reader::default(), Vec::new());
    for file in files {
        let path =
            Reflect::get(&file, &"webkitRelativePath".into()).unwrap_or_default().as_string();
        let name = path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name());
        if !is_clutter(&name) {
            let more = reader.unpack(&name, &file).await;
            found.extend(more.unwrap_or_else(|why| vec![HandedIn::new(&name, Err(why.into()))]));
        }
    }
    found
}

#[derive(Default)]
struct Reader {
    worker: Option<Worker>,
    awaited: Rc<RefCell<Option<oneshot::Sender<Option<String>>>>>,
}

impl Reader {
    async fn unpack(&mut self, name: &str, file: &File) -> Result<Vec<HandedIn>, &'static str> {
        if file.size() > MOST_ARCHIVE_BYTES as f64 {
            return Err(strings::TOO_LARGE);
        }
        let buffer =
            JsFuture::from(file.array_buffer()).await.map_err(|_| strings::MAYBE_FOLDER)?;
        self.ask(name, &Uint8Array::new(&buffer)).await.ok_or(strings::READER_FAILED)
    }

    /// After a failure, the next file gets a new worker.
    async fn ask(&mut self, name: &str, bytes: &Uint8Array) -> Option<Vec<HandedIn>> {
        let ((sender, reply), awaited) = (oneshot::channel(), self.awaited.clone());
        awaited.replace(Some(sender));
        let on_reply = move |text| _ = awaited.take().map(|sender| sender.send(text));
        let worker = self.worker.take().or_else(|| Worker::start("data-reader", on_reply))?;
        let content = Object::new();
        Reflect::set(&content, &"homework".into(), bytes).ok()?;
        worker.send(name, &content);
        let found = serde_json::from_str(&reply.await.ok()??).ok()?;
        self.worker = Some(worker);
        Some(found)
    }
}

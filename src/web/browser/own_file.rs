//! Reads the user's own lesson file with the reader module, and keeps the result for this tab.
//!
//! The reader replies with the packed lesson and its errors. Session storage keeps that reply, so a
//! reload needs no reader.

use std::cell::RefCell;

use js_sys::Uint8Array;
use lockscope_core::sim::Table;
use lockscope_state::strings;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use super::storage::{read_item, session, write_item};
use super::worker::Worker;

/// The largest file that the page takes into memory. The reader has a lower limit for lessons.
const MOST_MIB: u32 = 128;
/// The session storage key prefix for the reader's reply. The lesson's id follows.
const KEY: &str = "lockscope.file.";

thread_local! {
    /// The replies by lesson id, for when session storage is blocked or full.
    static REPLIES: RefCell<Table<String, String>> = RefCell::default();
}

/// The content of a file.
///
/// # Errors
/// The file is too large, or the browser cannot read it.
pub async fn bytes(file: &File) -> Result<Vec<u8>, String> {
    if file.size() > f64::from(MOST_MIB * 1024 * 1024) {
        return Err(strings::too_large(MOST_MIB));
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| strings::UNREADABLE)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// Loads the reader and passes it a file. `done` gets the reply, or `None` if the reader fails.
pub fn read(
    name: &str,
    bytes: &[u8],
    done: impl Fn(Option<String>) + Clone + 'static,
) -> Option<Worker> {
    let reader = Worker::start("data-reader", done)?;
    reader.send(name, &Uint8Array::from(bytes));
    Some(reader)
}

/// Keeps the reader's reply until the tab closes.
pub fn keep(id: &str, reply: &str) {
    let key = format!("{KEY}{id}");
    if !write_item(session(), &key, Some(reply)) {
        // A reload must not bring back an older version of the file.
        write_item(session(), &key, None);
    }
    REPLIES.with_borrow_mut(|replies| replies.insert(key, reply.into()));
}

/// The reader's reply for the lesson with this id, if this tab has opened its file.
pub fn recall(id: &str) -> Option<String> {
    let key = format!("{KEY}{id}");
    REPLIES.with_borrow(|replies| replies.get(&key).cloned()).or_else(|| read_item(session(), &key))
}

//! The students who share this browser. `static/storage.js` keeps their work apart.

use wasm_bindgen::prelude::wasm_bindgen;

use super::storage::{local, session};

const HAS_LEFT: &str = "lockscope.has-left";

#[wasm_bindgen]
extern "C" {
    /// Somebody who works in this browser.
    #[derive(Clone)]
    pub type Student;

    #[wasm_bindgen(method, getter)]
    pub fn id(this: &Student) -> String;

    /// It may be empty.
    #[wasm_bindgen(method, getter)]
    pub fn name(this: &Student) -> String;

    /// The student number. It may be empty.
    #[wasm_bindgen(method, getter)]
    pub fn number(this: &Student) -> String;

    /// Name and number, or words that stand for them.
    #[wasm_bindgen(method, getter)]
    pub fn label(this: &Student) -> String;

    /// Whether the browser has stored anything of this student's.
    #[wasm_bindgen(method, getter, js_name = hasWork)]
    pub fn has_work(this: &Student) -> bool;

    /// Those with work, and the current one. None if the storage is blocked.
    #[wasm_bindgen(js_namespace = lockscope, js_name = students)]
    fn all() -> Vec<Student>;

    /// The id of the student whose work the page shows.
    #[wasm_bindgen(js_namespace = lockscope, js_name = currentStudent)]
    pub fn current_id() -> String;

    /// Lets this student work, or a new one. False if the browser cannot store that.
    #[wasm_bindgen(js_namespace = lockscope, js_name = switchStudent)]
    pub fn switch_to(id: Option<String>) -> bool;

    #[wasm_bindgen(js_namespace = lockscope, js_name = lookAtStudent)]
    fn look_at(id: &str);

    /// Removes all work of the current student, and lets a new one begin.
    #[wasm_bindgen(js_namespace = lockscope, js_name = removeStudent)]
    pub fn remove_current() -> bool;
}

/// The student whose work the page shows, unless the storage is blocked.
pub fn current() -> Option<Student> {
    all().into_iter().find(|one| one.id() == current_id())
}

/// Runs `act` on another student's part of the storage.
pub fn as_student<T>(student: &Student, act: impl FnOnce() -> T) -> T {
    let own = current_id();
    look_at(&student.id());
    let result = act();
    look_at(&own);
    result
}

/// The other students with work in this browser.
pub fn others() -> Vec<Student> {
    all().into_iter().filter(|one| one.id() != current_id()).collect()
}

/// Whether the current student has handed in, and nobody has said since who is at the computer.
pub fn may_have_left() -> bool {
    let mut storages = [local(), session()].into_iter().flatten();
    storages.any(|storage| storage.get_item(HAS_LEFT).is_ok_and(|flag| flag.is_some()))
}

/// Sets what [`may_have_left`] tells. If the storage is full, at least this tab knows.
pub fn set_has_left(has_left: bool) {
    for storage in [local(), session()].into_iter().flatten() {
        if !has_left {
            let _ = storage.remove_item(HAS_LEFT);
        } else if storage.set_item(HAS_LEFT, "1").is_ok() {
            return;
        }
    }
}

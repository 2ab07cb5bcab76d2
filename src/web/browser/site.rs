//! The functions of `static/boot.js`. That script knows the site's addresses and files.
//!
//! A *route* is a link's fragment, such as `#/lesson/ID?event=5`. Its URL depends on the site.

use js_sys::Promise;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(js_namespace = lockscope)]
extern "C" {
    /// The route in the address bar. The window's event `route` reports each visit.
    pub fn route() -> String;

    /// The full URL of a route.
    #[wasm_bindgen(js_name = urlOf)]
    pub fn url_of(route: &str) -> String;

    /// The student whose answer a teacher has opened here.
    pub fn author() -> Option<String>;

    /// Opens a route afresh, even if the page is already there.
    pub(super) fn visit(route: &str);

    /// The route of a class plan's step before or after this route's. It is empty beyond the plan's ends.
    #[wasm_bindgen(js_name = turnPlan)]
    pub(super) fn turn_plan(way: i32, route: &str) -> Option<String>;

    /// Whether the build wrote the packed lesson with this stem.
    #[wasm_bindgen(js_name = isBuilt)]
    pub fn is_built(stem: &str) -> bool;

    /// Requests the packed lesson with this stem.
    #[wasm_bindgen(js_name = fetchLesson)]
    pub(super) fn fetch_lesson(stem: &str) -> Promise;

    /// Requests the packed playground of the start page: the newest, or an earlier edition.
    #[wasm_bindgen(js_name = fetchPlayground)]
    pub(super) fn fetch_playground(edition: Option<u32>) -> Promise;

    /// Offers the stage as a download. The name's ending chooses PNG or SVG.
    #[wasm_bindgen(js_name = savePicture)]
    pub fn save_picture(name: &str) -> Promise;

    /// Adds the style sheet of the workbench's chunk. The promise fails if the download does.
    #[wasm_bindgen(js_name = loadWorkbenchStyle)]
    pub fn load_workbench_style() -> Promise;

    /// The full URL of a file of the site.
    #[wasm_bindgen(js_name = fileUrl)]
    pub fn file_url(path: &str) -> String;

    /// Puts the program's part of the page in place of the static part.
    #[wasm_bindgen(js_name = showApp)]
    pub fn show_app();

    /// Whether the static page's main button was pressed. Only the first call can say so.
    #[wasm_bindgen(js_name = takeFirstPress)]
    pub fn take_first_press() -> bool;

    /// Sets whether a phone shows only the header's menu.
    #[wasm_bindgen(js_name = foldHeader)]
    pub fn fold_header(is_folded: bool);

    /// Sets whether the lesson's static text prints in place of the program's hand-out.
    #[wasm_bindgen(js_name = printStatic)]
    pub fn print_static(on: bool);

    /// A term in a text.
    pub type FoundTerm;

    /// All of the text before it.
    #[wasm_bindgen(method, getter)]
    pub fn before(this: &FoundTerm) -> String;

    #[wasm_bindgen(method, getter)]
    pub fn word(this: &FoundTerm) -> String;

    /// Its index, which is the same for all its spellings.
    #[wasm_bindgen(method, getter)]
    pub fn term(this: &FoundTerm) -> u32;

    /// Each [`FoundTerm`] of a text about this system.
    #[wasm_bindgen(js_name = findTerms)]
    pub fn find_terms(text: &str, system: &str) -> js_sys::Array;

    /// Shows the report of a crash.
    #[wasm_bindgen(js_name = showPanic)]
    pub fn show_panic(message: &str);
}

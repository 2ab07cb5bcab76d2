//! What the server answers: the last site that could be built, and the problems of the newest files.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use lockscope_site::Preview;
use lockscope_site::files::content_hash;
use lockscope_site::pages::NOT_FOUND;
use serde_json::json;

/// The script that reloads a page.
const SCRIPT: (&str, &str) = ("reload.js", include_str!("reload.js"));
/// The script asks for news at this folder, followed by its page's path.
const NEWS: &str = "reload/";
/// Stands for a page that cannot be written, so that the script can show why.
const BLANK_PAGE: &str = "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\">\
    <title>Lockscope</title></head><body></body></html>";

/// A site that changes while it is served.
pub struct LiveSite {
    /// Whether the pages get the script.
    reloads: bool,
    newest: Mutex<Newest>,
}

#[derive(Default)]
struct Newest {
    preview: Option<Arc<Preview>>,
    problems: Vec<String>,
}

impl LiveSite {
    pub fn new(reloads: bool) -> LiveSite {
        LiveSite { reloads, newest: Mutex::default() }
    }

    pub fn show(&self, preview: Preview) {
        *self.newest() = Newest { preview: Some(Arc::new(preview)), problems: Vec::new() };
    }

    pub fn show_problems(&self, problems: Vec<String>) {
        self.newest().problems = problems;
    }

    /// The answer to a request.
    pub fn file(&self, path: &str) -> Option<Vec<u8>> {
        if self.reloads && path == SCRIPT.0 {
            Some(SCRIPT.1.into())
        } else if let Some(page) = path.strip_prefix(NEWS).filter(|_| self.reloads) {
            Some(self.news(page).into())
        } else if path.ends_with(".html") {
            Some(self.with_script(self.page(path)?.as_deref().unwrap_or(BLANK_PAGE)).into())
        } else {
            self.preview()?.file(path)
        }
    }

    fn newest(&self) -> MutexGuard<'_, Newest> {
        self.newest.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A page may take seconds, so nobody holds the lock while it is written.
    fn preview(&self) -> Option<Arc<Preview>> {
        self.newest().preview.clone()
    }

    /// A page, or why it cannot be written.
    fn page(&self, path: &str) -> Option<Result<String, String>> {
        self.preview().map_or_else(|| Some(Ok(BLANK_PAGE.into())), |preview| preview.page(path))
    }

    fn with_script(&self, html: &str) -> String {
        if !self.reloads {
            return html.into();
        }
        let address = format!("/{}?version={}", SCRIPT.0, version(html));
        let tag = format!("<script type=\"module\" src=\"{address}\"></script></head>");
        html.replacen("</head>", &tag, 1)
    }

    fn news(&self, path: &str) -> String {
        let page = self.page(path).or_else(|| self.page(NOT_FOUND));
        let version = page.as_ref().map(|page| version(page.as_deref().unwrap_or(BLANK_PAGE)));
        let mut problems = self.newest().problems.clone();
        problems.extend(page.and_then(Result::err));
        json!({ "version": version, "problems": problems }).to_string()
    }
}

/// The version depends only on the text. A restarted server therefore reloads only a page that differs.
fn version(html: &str) -> String {
    content_hash([html.as_bytes()])
}

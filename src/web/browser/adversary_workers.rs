//! Runs the adversary's search in the pool of workers.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lockscope_adversary::{Brief, Search};

use super::device::now;
use super::worker_news::News;
use super::worker_pool::{self, Workload};

/// A search during or after its work.
pub struct SearchProgress {
    pub search: RefCell<Search>,
    /// The workers did not load, or one has failed.
    pub has_failed: Cell<bool>,
    pub news: News,
    order: String,
    begun: u64,
}

impl SearchProgress {
    /// Starts a search. The brief must be valid.
    pub fn start(brief: Brief) -> Rc<SearchProgress> {
        let json = serde_json::to_string(&brief).unwrap_or_default();
        let progress = Rc::new(SearchProgress {
            order: format!("{{\"attack\":{json}}}"),
            search: Search::new(brief).into(),
            has_failed: false.into(),
            news: News::default(),
            begun: now(),
        });
        worker_pool::start(&(progress.clone() as Rc<dyn Workload>));
        progress
    }

    pub fn spent_ms(&self) -> u64 {
        now().saturating_sub(self.begun)
    }
}

impl Workload for SearchProgress {
    fn order(&self) -> &str {
        &self.order
    }

    fn next_job(&self) -> Option<String> {
        serde_json::to_string(&self.search.borrow_mut().next_job()?).ok()
    }

    fn take(&self, reply: Option<String>) {
        let found = || self.search.borrow().attacks.len();
        let before = found();
        match reply.and_then(|reply| serde_json::from_str(&reply).ok()) {
            Some(reply) => self.search.borrow_mut().take(reply),
            None => self.has_failed.set(true),
        }
        if self.has_failed.get() || self.search.borrow().is_over() {
            self.stop();
        } else if found() > before {
            self.news.tell();
        } else {
            self.news.tell_progress();
        }
    }

    fn stop(&self) {
        if self.is_running() {
            worker_pool::release(!self.search.borrow().is_complete());
            self.news.tell();
        }
    }
}

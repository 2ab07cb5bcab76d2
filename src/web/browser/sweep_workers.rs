//! Measures a sweep's points in the pool of workers.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_narrate::plan_json;
use lockscope_state::strings;
use lockscope_sweep::Results;

use super::worker_news::News;
use super::worker_pool::{self, Workload};

/// A sweep before, during or after its measurement.
pub struct SweepProgress {
    /// The points so far.
    pub results: RefCell<Results>,
    /// Why the sweep has stopped early.
    pub problem: RefCell<Option<String>>,
    pub news: News,
    order: String,
    /// The points that no worker has, the next one last.
    waiting: RefCell<Vec<usize>>,
}

impl SweepProgress {
    /// A sweep that has not started.
    pub fn new(results: Results) -> Rc<SweepProgress> {
        Rc::new(SweepProgress {
            order: format!("{{\"sweep\":{}}}", plan_json(&results)),
            results: results.into(),
            problem: RefCell::default(),
            news: News::default(),
            waiting: RefCell::default(),
        })
    }

    /// Measures the points that are still missing.
    pub fn start(self: &Rc<Self>) {
        let points = self.results.borrow().points.clone();
        let missing: Vec<_> =
            (0..points.len()).rev().filter(|point| points[*point].is_none()).collect();
        if missing.is_empty() {
            return;
        }
        self.waiting.replace(missing);
        self.problem.take();
        worker_pool::start(&(self.clone() as Rc<dyn Workload>));
        self.news.tell();
    }
}

impl Workload for SweepProgress {
    fn order(&self) -> &str {
        &self.order
    }

    fn next_job(&self) -> Option<String> {
        self.waiting.borrow_mut().pop().map(|point| point.to_string())
    }

    fn take(&self, reply: Option<String>) {
        let reply = reply.ok_or_else(|| strings::NO_SWEEPER.to_owned());
        let problem = reply.and_then(|reply| self.results.borrow_mut().take_reply(&reply)).err();
        if problem.is_some() || self.results.borrow().is_complete() {
            self.problem.replace(problem);
            self.stop();
        } else {
            self.news.tell_progress();
        }
    }

    fn stop(&self) {
        if self.is_running() {
            worker_pool::release(!self.results.borrow().is_complete());
            self.news.tell();
        }
    }
}

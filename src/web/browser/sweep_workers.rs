//! Measures a sweep's points in workers, one for each core.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use lockscope_narrate::plan_json;
use lockscope_state::strings;
use lockscope_sweep::Results;
use yew::Callback;

use super::device::now;
use super::worker::{Worker, cores};

/// Each worker has its own copy of the simulation in memory.
const MOST_WORKERS: usize = 16;
/// With a second point in its queue, a worker never waits for the page.
const POINTS_AHEAD: usize = 2;
/// Drawing takes time from the workers, so the chart grows in steps.
const REDRAW_MS: u64 = 350;

thread_local! {
    /// The workers outlive a finished sweep, because the browser needs half a second to optimise their code.
    static WORKERS: RefCell<Vec<Worker>> = const { RefCell::new(Vec::new()) };
    /// The indices of the workers that have started. In WebKit, one can take many seconds longer than the others.
    static READY: RefCell<Vec<usize>> = const { RefCell::new(Vec::new()) };
    /// The sweep that the workers are measuring.
    static RUNNING: RefCell<Weak<SweepProgress>> = const { RefCell::new(Weak::new()) };
}

/// A sweep before, during or after its measurement. Only one runs at a time.
pub struct SweepProgress {
    /// The points so far.
    pub results: RefCell<Results>,
    /// Why the sweep has stopped early.
    pub problem: RefCell<Option<String>>,
    /// Called when there is something new to draw.
    pub on_news: RefCell<Callback<()>>,
    plan: String,
    /// The points that no worker has, the next one last.
    waiting: RefCell<Vec<usize>>,
    told: Cell<u64>,
}

impl SweepProgress {
    /// A sweep that has not started.
    pub fn new(results: Results) -> Rc<SweepProgress> {
        Rc::new(SweepProgress {
            plan: plan_json(&results).to_string(),
            results: results.into(),
            problem: RefCell::default(),
            on_news: RefCell::default(),
            waiting: RefCell::default(),
            told: Cell::new(0),
        })
    }

    pub fn is_running(&self) -> bool {
        RUNNING.with_borrow(|running| std::ptr::eq(running.as_ptr(), self))
    }

    /// Measures the points that are still missing.
    pub fn start(self: &Rc<Self>) {
        running().inspect(|other| other.stop());
        let points = self.results.borrow().points.clone();
        let missing: Vec<_> =
            (0..points.len()).rev().filter(|point| points[*point].is_none()).collect();
        if missing.is_empty() {
            return;
        }
        self.waiting.replace(missing);
        let count = WORKERS.with_borrow_mut(|workers| {
            let start = |index| Worker::start("data-sweeper", move |reply| hear(index, reply));
            workers.extend((workers.len()..cores().min(MOST_WORKERS)).map_while(start));
            workers.len()
        });
        self.problem.replace((count == 0).then(|| strings::NO_SWEEPER.into()));
        if count > 0 {
            RUNNING.set(Rc::downgrade(self));
        }
        READY
            .with_borrow(|ready| ready.repeat(POINTS_AHEAD))
            .into_iter()
            .for_each(|worker| self.feed(worker));
        self.tell();
    }

    /// Keeps the points so far. Only ending a worker interrupts its point.
    pub fn stop(&self) {
        if self.is_running() {
            RUNNING.take();
            if !self.results.borrow().is_complete() {
                WORKERS.take();
                READY.take();
            }
            self.tell();
        }
    }

    fn feed(&self, worker: usize) {
        if let Some(point) = self.waiting.borrow_mut().pop() {
            WORKERS
                .with_borrow(|workers| workers[worker].send(&self.plan, &point.to_string().into()));
        }
    }

    fn tell(&self) {
        self.told.set(now());
        let on_news = self.on_news.borrow().clone();
        on_news.emit(());
    }
}

fn running() -> Option<Rc<SweepProgress>> {
    RUNNING.with_borrow(Weak::upgrade)
}

fn hear(worker: usize, reply: Option<String>) {
    let has_started = reply.as_deref() == Some("");
    READY.with_borrow_mut(|ready| ready.extend(has_started.then_some(worker)));
    let Some(sweep) = running() else { return };
    if has_started {
        return (0..POINTS_AHEAD).for_each(|_| sweep.feed(worker));
    }
    sweep.feed(worker);
    let reply = reply.ok_or_else(|| strings::NO_SWEEPER.to_owned());
    let problem = reply.and_then(|reply| sweep.results.borrow_mut().take_reply(&reply)).err();
    if problem.is_some() || sweep.results.borrow().is_complete() {
        sweep.problem.replace(problem);
        sweep.stop();
    } else if now() >= sweep.told.get() + REDRAW_MS {
        sweep.tell();
    }
}

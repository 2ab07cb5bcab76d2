//! One worker for each core, which simulate the many runs of a sweep or of the adversary.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use super::pending::Pending;
use super::worker::{Worker, cores};

/// Each worker has its own copy of the simulation in memory.
const MOST_WORKERS: usize = 16;
/// With further jobs in its queue, a worker does not wait for the page.
const JOBS_AHEAD: usize = 3;

/// Work that the pool divides among its workers.
pub trait Workload {
    /// What all jobs have in common. `src/sweeper/main.rs` reads it.
    fn order(&self) -> &str;
    /// `None` if no job can start now.
    fn next_job(&self) -> Option<String>;
    /// Takes a job's reply, or `None` if a worker has failed.
    fn take(&self, reply: Option<String>);
    /// Releases the pool, and keeps the results so far.
    fn stop(&self);

    fn is_running(&self) -> bool {
        running().is_some_and(|running| std::ptr::addr_eq(Rc::as_ptr(&running), self))
    }
}

struct Member {
    worker: Worker,
    /// In WebKit, one worker can take many seconds longer to start than the others.
    has_started: bool,
    /// Its start, once a workload waits for that.
    awaited_start: Option<Pending>,
    jobs: usize,
    /// How many of those jobs belong to an earlier workload.
    outdated: usize,
}

thread_local! {
    /// The workers outlive a workload, because the browser needs half a second to optimise their code.
    static MEMBERS: RefCell<Vec<Member>> = const { RefCell::new(Vec::new()) };
    static RUNNING: RefCell<Option<Weak<dyn Workload>>> = const { RefCell::new(None) };
}

/// Starts the workers ahead of their work. False if the browser cannot.
pub fn prepare() -> bool {
    let member = |index| {
        let worker = Worker::start("data-sweeper", move |reply| hear(index, reply))?;
        Some(Member { worker, has_started: false, awaited_start: None, jobs: 0, outdated: 0 })
    };
    MEMBERS.with_borrow_mut(|members| {
        members.extend((members.len()..cores().min(MOST_WORKERS)).map_while(member));
        !members.is_empty()
    })
}

/// Gives the pool to a workload. Only one runs at a time.
pub fn start(workload: &Rc<dyn Workload>) {
    running().inspect(|other| other.stop());
    MEMBERS.with_borrow_mut(|members| members.iter_mut().for_each(|one| one.outdated = one.jobs));
    RUNNING.set(Some(Rc::downgrade(workload)));
    if prepare() { feed() } else { workload.take(None) }
}

/// Frees the pool. Only ending a worker interrupts its job.
pub fn release(interrupts: bool) {
    RUNNING.take();
    if interrupts {
        MEMBERS.take();
    }
}

fn running() -> Option<Rc<dyn Workload>> {
    RUNNING.with_borrow(|running| running.as_ref()?.upgrade())
}

fn feed() {
    let Some(workload) = running() else { return };
    MEMBERS.with_borrow_mut(|members| {
        for member in members.iter_mut().filter(|member| !member.has_started) {
            member.awaited_start = Some(Pending::new("worker"));
        }
        let has_room = |member: &&mut Member| member.has_started && member.jobs < JOBS_AHEAD;
        while let Some(member) = members.iter_mut().filter(has_room).min_by_key(|one| one.jobs)
            && let Some(job) = workload.next_job()
        {
            member.jobs += 1;
            member.worker.send(workload.order(), &job.into());
        }
    });
}

fn hear(index: usize, reply: Option<String>) {
    let is_wanted = MEMBERS.with_borrow_mut(|members| match (members.get_mut(index), &reply) {
        (Some(member), Some(_)) if member.has_started => {
            member.jobs -= 1;
            let is_current = member.outdated == 0;
            member.outdated = member.outdated.saturating_sub(1);
            is_current
        }
        (Some(member), Some(_)) => {
            member.has_started = true;
            member.awaited_start = None;
            false
        }
        _ => {
            // The next workload starts new workers.
            members.clear();
            true
        }
    });
    if let Some(workload) = running().filter(|_| is_wanted) {
        workload.take(reply);
    }
    feed();
}

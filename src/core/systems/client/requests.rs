//! A client library's pending requests and their timeouts.

use super::beliefs::ClientState;
use super::context::ClientCx;
use crate::judge::{Ask, LockId, Testimony};
use crate::sim::{ClockKind, Cx, Local, Micros, TimerId};
use crate::systems::Locks;

/// A lock library's pending requests and their timeouts.
#[derive(Clone, Debug)]
pub struct Requests<T> {
    open: Vec<(u64, T, Option<Timeout>)>,
}

#[derive(Clone, Copy, Debug)]
struct Timeout {
    timer: TimerId,
    deadline: Local,
}

impl<T> Default for Requests<T> {
    fn default() -> Self {
        Requests { open: Vec::new() }
    }
}

impl<T> Requests<T> {
    /// Adds a request. With `within`, sets a timer whose key is [`ClientState::key`] of the request
    /// number.
    pub fn add(&mut self, cx: &mut Cx<'_, Locks>, number: u64, within: Option<Micros>, what: T) {
        let timer = within.map(|span| {
            let deadline = cx.clock(ClockKind::Mono).plus(span);
            Timeout {
                timer: cx.timer(ClockKind::Mono, deadline, ClientState::key(number)),
                deadline,
            }
        });
        self.open.push((number, what, timer));
    }

    /// Adds an entry that sends nothing, and only waits for its timer.
    pub(crate) fn set_timer(&mut self, cx: &mut ClientCx, span: Option<Micros>, what: T) {
        let number = cx.state.request();
        self.add(cx, number, span, what);
    }

    /// Removes a request that was answered or timed out. Returns `None` if it was abandoned
    /// earlier.
    pub fn take(&mut self, cx: &mut Cx<'_, Locks>, number: u64) -> Option<T> {
        let index = self.open.iter().position(|r| r.0 == number)?;
        let (_, what, timer) = self.open.remove(index);
        if let Some(Timeout { timer, .. }) = timer {
            cx.cancel(timer);
        }
        Some(what)
    }

    /// Removes and returns all requests that match `lost`, for example after their connection
    /// closed.
    pub fn take_where(&mut self, cx: &mut Cx<'_, Locks>, lost: impl Fn(&T) -> bool) -> Vec<T> {
        let lost: Vec<u64> = self.open.iter().filter(|r| lost(&r.1)).map(|r| r.0).collect();
        lost.into_iter().filter_map(|number| self.take(cx, number)).collect()
    }

    /// Makes the timer of the first matching request due now. Returns false if none matches.
    pub(crate) fn hurry(&mut self, cx: &mut Cx<'_, Locks>, matches: impl Fn(&T) -> bool) -> bool {
        let Some(number) = self.open.iter().find(|r| matches(&r.1)).map(|r| r.0) else {
            return false;
        };
        if let Some(what) = self.take(cx, number) {
            self.add(cx, number, Some(Micros::ZERO), what);
        }
        true
    }

    /// Looks up a pending request.
    pub fn get(&self, number: u64) -> Option<&T> {
        self.open.iter().find(|r| r.0 == number).map(|r| &r.1)
    }

    /// Whether a pending request matches.
    pub fn any(&self, matches: impl Fn(&T) -> bool) -> bool {
        self.open.iter().any(|r| matches(&r.1))
    }

    /// When the timer of the first matching request fires, on the monotonic clock.
    pub(crate) fn deadline(&self, matches: impl Fn(&T) -> bool) -> Option<Local> {
        let (_, _, timeout) = self.open.iter().find(|(_, what, _)| matches(what))?;
        timeout.map(|timeout| timeout.deadline)
    }

    /// Whether no request is pending.
    pub fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Forgets all requests. Their timers die with the process.
    pub fn clear(&mut self) {
        self.open.clear();
    }
}

/// The testimony for sending a request.
pub fn asks(lock: LockId, ask: Ask, first: bool, within: Option<Micros>) -> Option<Testimony> {
    Some(Testimony::Ask { lock, ask, first, within })
}

//! How the client for a single Redis waits for a release by pub/sub.

use super::client::{RedisClient, Subscription};
use super::events::SUBSCRIBE;
use super::pending_call::{CallPurpose, PendingCall};
use super::protocol::Command;
use super::testimony::LockKeys;
use super::wording::request;
use crate::judge::{LockId, OwnEvent, Testimony};
use crate::sim::{ClockKind, ConnId, Micros, Outcome};
use crate::systems::ClientCx;

impl RedisClient {
    /// Waits for a lock whose holder has `ttl_ms` left. An expiry publishes nothing, so the client
    /// sleeps no longer than that.
    pub(super) fn await_release(&mut self, cx: &mut ClientCx, open: PendingCall, ttl_ms: i64) {
        let Some(own) = self.subscriptions.iter_mut().find(|own| own.lock == open.lock) else {
            return self.subscribe(cx, open);
        };
        if std::mem::take(&mut own.has_news) {
            return self.retry(cx, open);
        }
        // A key still exists in the millisecond of its expiry.
        let ttl = u64::try_from(ttl_ms).ok().map(|ms| Micros::from_millis(ms + 1));
        let sleep = PendingCall { step: CallPurpose::Listen, ..open };
        self.open.set_timer(cx, open.patience(cx, ttl), sleep);
    }

    fn subscribe(&mut self, cx: &mut ClientCx, open: PendingCall) {
        let (lock, conn, number) = (open.lock, cx.connect_further(self.server), cx.state.request());
        self.subscriptions.push(Subscription { lock, conn, has_news: false });
        let command = Command::Subscribe(vec![LockKeys::channel(lock)], false);
        let note = Testimony::Own(OwnEvent { lock: Some(lock), ..SUBSCRIBE.event() });
        cx.send(conn, request(command, number, 0).with_token(None), Some(note));
        let open = PendingCall { step: CallPurpose::Subscribe, conn: Some(conn), ..open };
        let patience = open.patience(cx, Some(self.options.timeout));
        self.open.add(cx, number, patience, open);
    }

    pub(super) fn retry(&mut self, cx: &mut ClientCx, open: PendingCall) {
        if open.until.is_some_and(|until| cx.clock(ClockKind::Mono) >= until) {
            return self.give_up(cx, open, Outcome::Refused);
        }
        self.take(cx, PendingCall { tries: open.tries + 1, ..open });
    }

    /// Wakes one sleeper through its timer, so that a paused task stays asleep.
    pub(super) fn hear_release(&mut self, cx: &mut ClientCx, conn: ConnId) {
        let Some(own) = self.subscriptions.iter_mut().find(|own| own.conn == conn) else { return };
        let sleeps = |open: &PendingCall| open.step == CallPurpose::Listen && open.lock == own.lock;
        own.has_news = !self.open.hurry(cx, sleeps);
    }

    /// Ends the subscription, unless another task still waits for the lock.
    pub(super) fn unsubscribe(&mut self, cx: &mut ClientCx, lock: LockId) {
        use CallPurpose::{Listen, Set, Subscribe};
        let Some(own) = self.subscriptions.iter().find(|own| own.lock == lock) else { return };
        if !self.open.any(|open| open.lock == lock && matches!(open.step, Listen | Set | Subscribe))
        {
            let command = Command::Unsubscribe(vec![LockKeys::channel(lock)], false);
            let body = request(command, cx.state.request(), 0).with_token(None);
            cx.send(own.conn, body, None);
            self.drop_subscriptions(cx, &|own| own.lock == lock);
        }
    }

    pub(super) fn drop_subscriptions(
        &mut self,
        cx: &mut ClientCx,
        picks: &dyn Fn(&Subscription) -> bool,
    ) {
        for own in self.subscriptions.extract_if(.., |own| picks(own)) {
            cx.abandon_further(own.conn);
        }
    }
}

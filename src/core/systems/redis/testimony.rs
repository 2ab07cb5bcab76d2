//! A Redis server's testimony: reports changes of lock keys to the judge. This code decides
//! nothing.
//!
//! The server's record is the truth. A lock is held from the command that sets its key. It ends
//! when the key is deleted, gets another value or expires on the server's clock. A counter stays with
//! the client that has counted to 1.

use super::events::{HOLD_COUNT, PAST_EXPIRY};
use super::keyspace::{KeyEntry, KeyEvent, KeyValue, Keyspace};
use super::observer::{Agreed, KeyChange, MasterVote, RedisObserver, VoteEffect};
use super::protocol::{Bounds, Command, Reply, SetCondition, SetReply};
use super::scripts::Script;
use super::signatures::LONGEST_TTL_MS;
use super::string::Text;
use crate::judge::{Ask, Grant, LockId, Mode, OwnEvent, Reason, Testimony, Token, TruthEnd};
use crate::sim::{ClockKind, Cx, Local, Micros, ProcId};
use crate::systems::Locks;

/// The keys of a lock.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LockKeys {
    /// The key that exists while a client holds the lock.
    pub lock: Text,
    /// The counter for the lock's fencing tokens.
    pub counter: Text,
}

impl LockKeys {
    /// The channel that announces a lock's release.
    pub(super) fn channel(lock: LockId) -> Text {
        Text::new(&format!("lock:{}:channel", lock.0))
    }

    /// The keys of the n-th lock of a scenario.
    pub fn of(lock: LockId) -> LockKeys {
        LockKeys { lock: LockKeys::lock(lock), counter: LockKeys::counter(lock) }
    }

    pub(super) fn lock(lock: LockId) -> Text {
        Text::new(&format!("lock:{}", lock.0))
    }

    pub(super) fn counter(lock: LockId) -> Text {
        Text::new(&format!("lock:{}:token", lock.0))
    }
}

#[derive(Clone, Debug)]
pub(super) struct HeldKey {
    pub(super) client: ProcId,
    value: Text,
    pub(super) expires: Option<i64>,
    pub(super) token: Option<Token>,
    /// The hold count of a re-entrant lock.
    pub(super) holds: Option<i64>,
}

/// The state of one lock on this server.
#[derive(Clone, Debug)]
pub(super) struct LockKeyState {
    pub(super) lock: LockId,
    /// The number of independent servers that vote on the lock.
    masters: usize,
    pub(super) keys: LockKeys,
    pub(super) held: Option<HeldKey>,
    /// The value and expiry last reported. Used only with several masters.
    said: Option<(Text, Option<Micros>)>,
    /// The clients that have set each value, the newest last.
    owners: Vec<(Text, ProcId)>,
}

/// Tracks the lock keys of one server.
#[derive(Clone, Default, Debug)]
pub struct Witness {
    pub(super) seats: Vec<LockKeyState>,
    /// The number of masters, including this one.
    masters: usize,
}

/// The sender and intent of a command, as far as the server knows them.
#[derive(Clone, Copy, Debug)]
pub(super) struct CommandContext {
    /// The sender.
    pub by: ProcId,
    /// Whether the command is an acquire. Any other command that sets the key takes the lock
    /// silently.
    pub asks: bool,
    /// Whether the sender intends to extend the lock.
    pub extends: bool,
    /// The sender's request number.
    pub request: u64,
}

impl CommandContext {
    pub(super) fn of(by: ProcId, command: &Command, request: u64) -> CommandContext {
        let asks = match command {
            Command::Set(set) => set.only == SetCondition::Absent,
            Command::Eval(script, _) | Command::EvalSha(Some(script), _) => {
                matches!(script, Script::Acquire | Script::AcquireForever | Script::AddHold)
            }
            Command::Exec => true,
            _ => false,
        };
        // Deleting one of several keys moves the majority's expiry, but is not an extension.
        let gives_back = match command {
            Command::Del(_) | Command::DelIf(..) | Command::GetDel(_) => true,
            Command::Eval(script, _) | Command::EvalSha(Some(script), _) => {
                *script == Script::Release
            }
            _ => false,
        };
        let may_reenter = matches!(command, Command::Eval(Script::AddHold, _));
        CommandContext { by, asks, extends: may_reenter || !asks && !gives_back, request }
    }

    /// The context of a change that no client requested.
    pub(super) const fn nobodys(by: ProcId) -> CommandContext {
        CommandContext { by, asks: false, extends: false, request: 0 }
    }
}

/// The first wall-clock reading at which a key with this expiry is gone.
pub(super) fn gone_at(end: i64) -> Local {
    Local(end.saturating_add(1).saturating_mul(1_000))
}

pub(super) fn text(entry: Option<&KeyEntry>) -> Option<&Text> {
    match entry.map(|entry| &entry.value) {
        Some(KeyValue::Text(text) | KeyValue::Holds(text, _)) => Some(text),
        _ => None,
    }
}

/// Why `EXPIRE` has left an existing key alone.
fn unmet_bound(only: Bounds, has_ttl: bool) -> &'static str {
    match has_ttl {
        true if only.absent => "NX demands a key without a TTL",
        false if only.present => "XX demands a key with a TTL",
        _ if only.later => "GT demands a later expiry than the key has",
        _ => "LT demands an earlier expiry than the key has",
    }
}

/// An extension counts once a majority agrees to it. A majority may also consist of keys from several
/// attempts. The last attempt extends that promise once it has a majority of its own.
fn is_extended(agreed: Agreed, turn: &VoteEffect, context: CommandContext) -> bool {
    match agreed {
        Agreed::Now => turn.made.is_none(),
        Agreed::Before => context.extends && turn.moved.is_some(),
        Agreed::No => false,
    }
}

const FIRST_COUNT: Text = Text::Number(1);

/// The value that the holder has given to a lock's key. Other clients raise a counter afterwards.
fn holders_value(cx: &mut Cx<'_, Locks>, lock: LockId, entry: Option<&KeyEntry>) -> Option<Text> {
    let value = text(entry)?;
    Some(if cx.observer::<RedisObserver>().is_counter(lock) { FIRST_COUNT } else { value.clone() })
}

fn holds(entry: Option<&KeyEntry>) -> Option<i64> {
    if let KeyValue::Holds(_, holds) = entry?.value { Some(holds) } else { None }
}

impl Witness {
    /// Tracks `locks` locks on one of `masters` masters.
    pub fn new(locks: usize, masters: usize) -> Witness {
        let seat = |lock| LockKeyState {
            lock,
            masters,
            keys: LockKeys::of(lock),
            held: None,
            said: None,
            owners: Vec::new(),
        };
        Witness { seats: (0..locks as u16).map(LockId).map(seat).collect(), masters }
    }

    /// The testimony for a message to a subscriber, if the channel is a lock's.
    pub(super) fn wakes(&self, channel: &Text, client: ProcId) -> Option<Testimony> {
        let mut locks = self.seats.iter().map(|seat| seat.lock);
        Some(Testimony::Wake(locks.find(|lock| LockKeys::channel(*lock) == *channel)?, client))
    }

    /// Reports changed keys.
    pub(super) fn changed(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        keys: &Keyspace,
        changes: &[(Text, KeyEvent)],
        context: CommandContext,
    ) {
        for index in 0..self.seats.len() {
            let seat = &mut self.seats[index];
            let lock = seat.lock;
            let last = changes.iter().rev().find(|c| c.0 == seat.keys.lock).map(|c| c.1);
            let counted = changes.iter().any(|c| c.0 == seat.keys.counter);
            let is_attempt =
                changes.iter().any(|c| c.1 == KeyEvent::IncrBy && c.0 == seat.keys.lock)
                    && cx.observer::<RedisObserver>().is_counter(lock);
            if let Some(entry) = keys.raw(&seat.keys.lock).filter(|_| last.is_some()) {
                let sets = changes.iter().any(|c| c.1 == KeyEvent::Set && c.0 == seat.keys.lock);
                let change = KeyChange {
                    request: context.request,
                    ttl: term(cx, entry.expires),
                    value: text(Some(entry)).and_then(Text::number),
                    takes: sets && seat.held.as_ref().is_none_or(|held| held.client != context.by),
                };
                cx.observer::<RedisObserver>().note_change(lock, context.by, change);
            }
            if let Some(what) = last.filter(|what| is_attempt && !what.deletes()) {
                let asks = text(keys.raw(&seat.keys.lock)) == Some(&FIRST_COUNT);
                let context = CommandContext { asks, extends: !asks, ..context };
                seat.look(cx, keys, (what, counted), context);
                if !asks {
                    self.refuses(cx, (lock, context.by), Ask::Acquire, None);
                }
            } else if let Some(what) = last {
                seat.look(cx, keys, (what, counted), context);
            } else if counted {
                seat.mint(cx, keys, context.by);
            }
        }
    }

    /// Reports a reply if it is a refusal. One of several masters only declines, and the client
    /// decides the outcome.
    pub(super) fn answered(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        command: &Command,
        reply: &Reply,
        by: ProcId,
    ) {
        let error = match reply {
            Reply::Nil | Reply::Number(0) => None,
            _ if reply.taken_for().is_some() => None,
            Reply::Error(refusal) => Some(refusal.text()),
            _ => return,
        };
        let (key, ask) = match command {
            // Nil is the old value here, and no refusal.
            Command::Set(set) if set.reply == SetReply::Old && error.is_none() => return,
            Command::Set(set) => match &set.only {
                SetCondition::Equal(old) if *old == set.value || self.has_set(by, old) => {
                    (Some(&set.key), Ask::Renew)
                }
                SetCondition::Absent | SetCondition::Equal(_) => (Some(&set.key), Ask::Acquire),
                _ => return,
            },
            Command::DelIf(key, _) => (Some(key), Ask::Release),
            Command::Eval(script, call) | Command::EvalSha(Some(script), call) => {
                let ask = match script {
                    Script::Acquire | Script::AcquireForever | Script::AddHold => Ask::Acquire,
                    Script::Extend | Script::Refresh | Script::ExtendHold => Ask::Renew,
                    Script::Release | Script::DropHold => Ask::Release,
                };
                (call.keys.first(), ask)
            }
            Command::Expire { key, .. } => (Some(key), Ask::Renew),
            Command::Del(keys) => (keys.first(), Ask::Release),
            _ => return,
        };
        let Some(seat) = self.seats.iter().find(|seat| Some(&seat.keys.lock) == key) else {
            return;
        };
        let lock = seat.lock;
        match (command, &seat.held) {
            (Command::Expire { only, .. }, Some(held)) if error.is_none() && self.masters == 1 => {
                let why = Reason::Because(unmet_bound(*only, held.expires.is_some()));
                cx.note(Testimony::Refuse(lock, by, ask, why));
            }
            _ => self.refuses(cx, (lock, by), ask, error),
        }
    }

    /// Whether a client has ever given a lock's key this value.
    fn has_set(&self, client: ProcId, value: &Text) -> bool {
        let mut owners = self.seats.iter().flat_map(|seat| &seat.owners);
        owners.any(|(set, by)| (set, *by) == (value, client))
    }

    /// Reports a refusal. Without an error, the state of the key is its reason.
    pub(super) fn refuses(
        &self,
        cx: &mut Cx<'_, Locks>,
        (lock, by): (LockId, ProcId),
        ask: Ask,
        error: Option<&'static str>,
    ) {
        if error.is_none() && cx.observer::<RedisObserver>().is_unserved(lock) {
            return;
        }
        let held = self.seats.get(usize::from(lock.0)).and_then(|seat| seat.held.as_ref());
        let why = error
            .map_or(held.map_or(Reason::Free, |held| Reason::Held(held.client)), Reason::Error);
        match self.masters {
            1 => cx.note(Testimony::Refuse(lock, by, ask, why)),
            _ => cx.note(Testimony::Decline(lock, by, ask)),
        };
    }

    /// Reports the locks after a restart. While the server was down, no client could see a change.
    /// A recovered key may be missing or belong to an earlier holder.
    pub(super) fn restarted(&mut self, cx: &mut Cx<'_, Locks>, keys: &Keyspace, now: i64) {
        for seat in &mut self.seats {
            let there = keys.live(&seat.keys.lock, now);
            let value = holders_value(cx, seat.lock, there);
            let expires = there.and_then(|entry| entry.expires);
            let known = seat.held.as_ref().map(|held| (held.value.clone(), held.expires));
            if known == value.clone().map(|value| (value, expires)) {
                continue;
            }
            let owner = |value: &Text| seat.owners.iter().rfind(|o| o.0 == *value).map(|o| o.1);
            seat.held = value.and_then(|value| {
                let token = value.number().map(Token);
                Some(HeldKey { client: owner(&value)?, value, expires, token, holds: holds(there) })
            });
            seat.vote(cx, TruthEnd::Forgotten, CommandContext::nobodys(cx.me()));
        }
    }

    /// Reports the server's locks after its promotion to master.
    pub(super) fn leads(&mut self, cx: &mut Cx<'_, Locks>, keys: &Keyspace, now: i64) {
        let me = cx.me();
        cx.observer::<RedisObserver>().lead(me);
        for seat in &mut self.seats {
            let lock = seat.lock;
            let there = keys.live(&seat.keys.lock, now);
            let expires = there.and_then(|entry| entry.expires);
            // The observer knows which client set the key on the old master.
            seat.held = holders_value(cx, lock, there).map(|value| {
                let (client, token) =
                    cx.observer::<RedisObserver>().owner_of(lock, &value).unwrap_or((me, None));
                HeldKey { client, value, expires, token, holds: holds(there) }
            });
            seat.vote(cx, TruthEnd::Forgotten, CommandContext::nobodys(me));
        }
    }

    /// The server becomes a replica. Its keys are no longer authoritative.
    pub(super) fn steps_down(&mut self) {
        self.seats.iter_mut().for_each(|seat| seat.held = None);
    }

    /// Reports the new expiry times after a wall-clock change.
    pub(super) fn clock_changed(&mut self, cx: &mut Cx<'_, Locks>, keys: &Keyspace) {
        for seat in &mut self.seats {
            // An expired key that was not yet deleted is live again if the clock went back.
            if seat.held.is_some() && keys.raw(&seat.keys.lock).is_some() {
                seat.vote(cx, TruthEnd::Forgotten, CommandContext::nobodys(cx.me()));
            }
        }
    }

    /// Whether the token belongs to the holder right now.
    pub(super) fn holds(&self, lock: LockId, token: Token, keys: &Keyspace, now: i64) -> bool {
        self.seats.get(usize::from(lock.0)).is_some_and(|seat| {
            let there = keys.live(&seat.keys.lock, now).is_some();
            there && seat.held.as_ref().is_some_and(|held| held.token == Some(token))
        })
    }
}

impl LockKeyState {
    /// Compares the key with its last reported state.
    fn look(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        keys: &Keyspace,
        (what, counted): (KeyEvent, bool),
        context: CommandContext,
    ) {
        let (lock, there) = (self.lock, keys.raw(&self.keys.lock));
        let expires = there.and_then(|entry| entry.expires);
        let old = self.held.take();
        let own = old.as_ref().is_some_and(|held| held.client == context.by);
        let why = match what {
            KeyEvent::Evicted => TruthEnd::Forgotten,
            _ if own => TruthEnd::Released,
            _ => TruthEnd::Removed(context.by),
        };
        let (holds, held_before) = (holds(there), old.as_ref().and_then(|held| held.holds));
        // An owner keeps its value, so only the count tells a new grant from a re-entry.
        let old = old.filter(|_| !(context.asks && holds == Some(1)));
        let (me, now, wall) = (cx.me(), cx.now(), cx.clock(ClockKind::Wall));
        let lasts = |held: &HeldKey| held.expires.is_none_or(|end| wall < gone_at(end));
        let is_reentry =
            own && old.as_ref().is_some_and(|held| lasts(held) && Some(&held.value) == text(there));
        let is_recount = old.is_some() && holds.is_some() && holds != held_before;
        self.held = holders_value(cx, lock, there).map(|value| match old {
            // Programs may all use one value. A successful `NX` still makes its sender the holder.
            Some(held) if held.value == value && (own || !context.asks) => {
                HeldKey { expires, holds, ..held }
            }
            // A holder that gives its living key a new value, such as a later time, keeps the lock.
            Some(held)
                if own
                    && !context.asks
                    && self.masters == 1
                    && held.holds.is_none()
                    && let Some(grant) = cx.observer::<RedisObserver>().revalue(
                        (lock, now),
                        &held.value,
                        &value,
                    ) =>
            {
                let token = value.number().map(Token);
                if let Some(token) = token {
                    cx.note(Testimony::Mint(grant, token));
                }
                HeldKey { token, value, expires, ..held }
            }
            _ => {
                let count = keys.raw(&self.keys.counter);
                let number = text(count).filter(|_| counted).and_then(Text::number);
                let token = number.or(value.number()).map(Token);
                HeldKey { client: context.by, value, expires, token, holds }
            }
        });
        if let Some(held) = &self.held {
            let owner = (held.value.clone(), held.client);
            if self.owners.last() != Some(&owner) {
                self.owners.push(owner);
            }
        }
        self.vote(cx, why, context);
        if context.asks && !is_reentry && cx.observer::<RedisObserver>().is_deposed(me) {
            self.unheard(cx);
        }
        if is_recount {
            let (client, lock) = (Some(context.by), Some(lock));
            cx.note(Testimony::Own(OwnEvent { client, lock, value: holds, ..HOLD_COUNT.event() }));
        }
        if is_recount && counted {
            self.mint(cx, keys, context.by);
        }
    }

    /// Reports the key's state to the observer, and the consequences to the judge.
    fn vote(&mut self, cx: &mut Cx<'_, Locks>, why: TruthEnd, context: CommandContext) {
        let (lock, me, now) = (self.lock, cx.me(), cx.now());
        if cx.observer::<RedisObserver>().is_unserved(lock) {
            self.held = None;
            return;
        } else if cx.observer::<RedisObserver>().is_deposed(me) {
            return;
        }
        let vote = self.held.as_ref().map(|held| MasterVote {
            master: me,
            value: held.value.clone(),
            client: held.client,
            gone: held.expires.and_then(|end| cx.when(ClockKind::Wall, gone_at(end))),
        });
        if self.masters > 1 {
            self.say(cx, vote.as_ref(), why, context);
        }
        let token = self.held.as_ref().and_then(|held| held.token);
        let own_term = self.held.as_ref().and_then(|held| term(cx, held.expires));
        let sets = self.held.as_ref().filter(|_| context.asks || context.extends);
        let value = sets.map(|held| held.value.clone());
        let agreed = value.as_ref().map_or(Agreed::No, |v| {
            cx.observer::<RedisObserver>().agrees((lock, self.masters), v, (me, context.request))
        });
        let is_past = vote.as_ref().and_then(|vote| vote.gone).is_some_and(|gone| gone <= now);
        if let Some(value) = value.as_ref().filter(|_| is_past) {
            self.report_past_expiry(cx, value, context.by);
        }
        if self.masters == 1 && context.by == me {
            cx.observer::<RedisObserver>().revive(lock, now, vote.as_ref());
        }
        let mut turn =
            cx.observer::<RedisObserver>().vote((lock, self.masters), now, me, vote, why);
        if cx.is_stopped() {
            // The clock changed while the server is stopped. Report only the new expiry, which is a
            // fact about the clock. The server reports the rest when it resumes.
            if let Some((grant, TruthEnd::Expired(end))) = turn.ended {
                cx.note(Testimony::Expires(grant, Some(end)));
            }
            (turn.ended, turn.made) = (None, None);
        }
        if let Some((grant, why)) = turn.ended {
            cx.note(Testimony::Free(grant, why));
        }
        if let Some(value) = value.filter(|_| is_extended(agreed, &turn, context))
            && let Some((grant, ends)) = cx.observer::<RedisObserver>().seated(lock, &value)
        {
            let promised = cx.observer::<RedisObserver>().promised(lock, &value, now);
            cx.note(Testimony::Extend(grant, promised.or(own_term), ends, context.by));
        } else if let Some((grant, ends)) = turn.moved {
            // Another master now counts, or a clock changed.
            cx.note(Testimony::Expires(grant, ends));
        }
        if let Some((client, value, ends)) = turn.made {
            let promised = cx.observer::<RedisObserver>().promised(lock, &value, now);
            // Keys from several attempts do not promise the last attempt's full validity.
            let most = ends.filter(|_| agreed == Agreed::No).map(|ends| ends.since(now));
            let promised = promised.map(|p| most.map_or(p, |most| p.min(most)));
            let grant = Grant(cx.note(Testimony::Grant {
                lock,
                client,
                mode: Mode::Exclusive,
                token,
                term: promised.or(if self.masters > 1 {
                    ends.map(|end| end.since(now))
                } else {
                    own_term
                }),
                expires: ends,
                asked: context.asks,
                woken: false,
            }));
            cx.observer::<RedisObserver>().seat(lock, (client, value, ends), (grant, token));
        }
    }

    /// Reports a grant by a master that does not yet know it was replaced. The grant does not
    /// count.
    fn unheard(&self, cx: &mut Cx<'_, Locks>) {
        let Some(held) = &self.held else { return };
        let (lock, client, value, token) = (self.lock, held.client, held.value.clone(), held.token);
        let term = term(cx, held.expires);
        let grant = void_grant(cx, (lock, client), token, (term, TruthEnd::Forgotten));
        cx.observer::<RedisObserver>().remember(lock, (value, client), (grant, token));
    }

    /// Reports a command that makes a lock's key expire at once. On a single server, that cuts the
    /// holder's lease short.
    fn report_past_expiry(&self, cx: &mut Cx<'_, Locks>, value: &Text, by: ProcId) {
        let now = cx.now();
        let held = cx.observer::<RedisObserver>().seated(self.lock, value);
        cx.note(Testimony::Own(OwnEvent { client: Some(by), ..PAST_EXPIRY.event() }));
        if let Some((grant, ends)) = held
            && self.masters == 1
            && ends.is_none_or(|end| end > now)
        {
            cx.note(Testimony::Extend(grant, Some(Micros::ZERO), Some(now), by));
        }
    }

    /// Reports the key on one of several masters, if the key changed.
    fn say(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        vote: Option<&MasterVote>,
        why: TruthEnd,
        context: CommandContext,
    ) {
        let (lock, now) = (self.lock, cx.now());
        let has = vote.map(|vote| (vote.value.clone(), vote.gone));
        let before = std::mem::replace(&mut self.said, has.clone());
        if before == has {
            return;
        }
        let same = before.as_ref().map(|b| &b.0) == has.as_ref().map(|h| &h.0);
        let until = has.and_then(|has| has.1);
        if same && context.by == cx.me() {
            cx.note(Testimony::Moves(lock, until));
            return;
        }
        let token = self.held.as_ref().and_then(|held| held.token);
        let of = vote.map(|vote| (vote.client, token));
        let ended = before.filter(|_| !same).map(|(_, end)| match end.filter(|end| *end <= now) {
            Some(end) => TruthEnd::Expired(end),
            None => why,
        });
        cx.note(Testimony::Keep { lock, of, until, ended });
    }

    /// A client incremented the counter in a separate request. The count becomes the token of its
    /// latest grant.
    fn mint(&mut self, cx: &mut Cx<'_, Locks>, keys: &Keyspace, by: ProcId) {
        let count = text(keys.raw(&self.keys.counter)).and_then(Text::number);
        let grant = cx.observer::<RedisObserver>().grant_by(self.lock, by);
        if let (Some(grant), Some(token)) = (grant, count.map(Token)) {
            if let Some(held) = self.held.as_mut().filter(|held| held.client == by) {
                held.token = Some(token);
            }
            cx.observer::<RedisObserver>().mint(self.lock, grant, token);
            cx.note(Testimony::Mint(grant, token));
        }
    }
}

/// Reports a grant that ends immediately. Either no majority ever had the key at once, or the
/// server has been replaced.
pub(super) fn void_grant(
    cx: &mut Cx<'_, Locks>,
    (lock, client): (LockId, ProcId),
    token: Option<Token>,
    (term, why): (Option<Micros>, TruthEnd),
) -> Grant {
    let (mode, asked, woken) = (Mode::Exclusive, true, false);
    // An already expired grant does not overlap another client's grant. A grant by a replaced
    // master does, although it does not count.
    let expires = if let TruthEnd::Expired(end) = why { Some(end) } else { None };
    let grant = Testimony::Grant { lock, client, mode, token, term, expires, asked, woken };
    let grant = Grant(cx.note(grant));
    cx.note(Testimony::Free(grant, why));
    grant
}

/// The remaining TTL of a key with this expiry, on its server's clock.
fn term(cx: &Cx<'_, Locks>, expires: Option<i64>) -> Option<Micros> {
    let now = cx.clock(ClockKind::Wall).0.div_euclid(1_000);
    let left = expires?.saturating_sub(now);
    Some(Micros::from_millis(left.clamp(0, LONGEST_TTL_MS).cast_unsigned()))
}

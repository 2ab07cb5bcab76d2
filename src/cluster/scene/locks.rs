//! A lock server's keys, queues and partitions.

use lockscope_core::judge::{Ask, Grant, LockId, Seat, Testimony, TruthEnd};
use lockscope_core::run::{NodeKind, event};
use lockscope_core::sim::{Event, EventId, Micros, ProcId, Timer, What};
use lockscope_core::systems::Fact;

use super::model::{DOWN, Entry, Key, News, Server};
use super::reading::{LINGER, Reading};

/// How long a released entry keeps its place: about as long as its watcher takes to hear of it.
const RELEASED: Micros = Micros::from_millis(250);

impl Key {
    pub(crate) fn vacant(lock: LockId, vacancy: &'static str) -> Key {
        let (holder, token, timer, version, expired) = Default::default();
        Key {
            lock,
            holder,
            holds: false,
            token,
            vacancy,
            hold_count: None,
            renewed: None,
            timer,
            version,
            waiting: Vec::new(),
            expired,
        }
    }
}

impl<'r> Reading<'r> {
    /// Fills in what the server `informed` knows of each lock. Without one, nothing is known.
    pub(super) fn read_locks(&self, server: &mut Server, informed: Option<ProcId>) {
        let facts = informed.map_or(&[][..], |node| self.facts(node));
        // A database whose clients take no locks needs no card for one.
        let takes_none =
            self.tiers.databases.contains(&server.node) && self.run.judgement.metrics.attempts == 0;
        if !takes_none && !self.tiers.has_queue {
            server.keys =
                self.served_locks().flat_map(|lock| self.keys(lock, server.node, facts)).collect();
        }
    }

    pub(super) fn served_locks(&self) -> impl Iterator<Item = LockId> {
        let locks = (0..self.run.names().locks.len() as u16).map(LockId);
        locks.filter(|lock| !self.run.is_unserved(*lock) && !self.tiers.spare_locks.contains(lock))
    }

    fn keys(&self, lock: LockId, place: ProcId, facts: &[Fact]) -> Vec<Key> {
        let is_independent = self.run.names().deployment.is_independent();
        let mut keys: Vec<Key> = Vec::new();
        let (mut waiting, mut version) = (Vec::new(), None);
        for fact in facts {
            match *fact {
                Fact::Holder { lock: of, client, token, .. } if of == lock => {
                    let hold = self.held(lock, client);
                    let token = token.or(hold.and_then(|hold| hold.token));
                    let (holder, holds, timer) =
                        (Some(client), hold.is_some(), self.session(client, facts));
                    keys.push(Key { holder, holds, token, timer, ..Key::vacant(lock, "") });
                }
                Fact::Copy { lock: of, token } if of == lock => {
                    keys.push(Key { token, ..Key::vacant(lock, "copy") });
                }
                Fact::Closed { lock: of, until } if of == lock => {
                    let timer = Some(Timer { until: Some(until), span: Micros::ZERO });
                    keys.push(Key { timer, ..Key::vacant(lock, "closed") });
                }
                Fact::Ring { lock: of, until, span } if of == lock => {
                    if let Some(key) = keys.last_mut() {
                        let term = key.holder.and_then(|holder| self.term(lock, holder, place));
                        key.timer = Some(Timer { until, span: term.unwrap_or(span) });
                    }
                }
                Fact::HoldCount { lock: of, count } if of == lock => {
                    if let Some(key) = keys.last_mut() {
                        key.hold_count = Some(count);
                    }
                }
                Fact::Queue { lock: of, waiting: ref clients } if of == lock => {
                    waiting.clone_from(clients)
                }
                Fact::Version { lock: of, version: number } if of == lock => version = Some(number),
                _ => {}
            }
        }
        // The world may lag behind an expiry or a deletion that the learner has already seen.
        let record = &self.run.record;
        let mut unsettled = self.past().take_while(|(id, _)| id.0 >= self.world.events());
        let is_freed = unsettled.any(|(id, event)| {
            matches!(event.note(), Some(Testimony::Free(..)))
                && (event.node, event::lock(record, id, event)) == (place, Some(lock))
        });
        let expired = self.expired(lock, place);
        keys.retain(|key| {
            let is_gone = is_freed || expired.is_some_and(|e| Some(e.0) == key.holder);
            key.holds || is_independent || !is_gone
        });
        if keys.is_empty() {
            let vacancy = match facts {
                [] if self.world.is_down(place) => DOWN,
                [] => "",
                _ if is_independent || self.is_replica(facts) => "no key",
                _ => "free",
            };
            keys.push(Key { expired, ..Key::vacant(lock, vacancy) });
        }
        (keys[0].waiting, keys[0].version) = (waiting, version);
        keys
    }

    /// The TTL of a holder's grant, or of its key on one of several nodes. A program can name
    /// another one than the setting.
    fn term(&self, lock: LockId, holder: ProcId, place: ProcId) -> Option<Micros> {
        if self.run.names().deployment.is_independent() {
            self.run.names().single_try(holder)?;
            return self.own_past(place).find_map(|event| match *event.note()? {
                Testimony::Keep { lock: of, until, .. } if of == lock => {
                    Some(until?.since(event.at))
                }
                _ => None,
            });
        }
        match self.run.record.event(self.held(lock, holder)?.grant.0).note()? {
            Testimony::Grant { term, .. } => *term,
            _ => None,
        }
    }

    fn is_replica(&self, facts: &[Fact]) -> bool {
        let locks = (0..self.run.names().locks.len() as u16).map(LockId);
        let decides = |fact: &Fact| matches!(fact, Fact::Holder { .. } | Fact::Closed { .. });
        !facts.iter().any(decides) && !locks.map(Fact::free).any(|free| facts.contains(&free))
    }

    /// The holder whose record of a lock has just expired at this place.
    fn expired(&self, lock: LockId, place: ProcId) -> Option<(ProcId, Micros)> {
        let record = &self.run.record;
        let is_here = |node| self.tiers.place(node) == place;
        let mut changes = self.past().filter(|(id, event)| {
            is_here(event.node)
                && match event.note() {
                    Some(Testimony::Keep { lock: of, .. }) => *of == lock,
                    Some(Testimony::Free(..) | Testimony::Grant { .. }) => {
                        !self.run.names().deployment.is_independent()
                            && event::lock(record, *id, event) == Some(lock)
                    }
                    _ => false,
                }
        });
        let (_, last) = changes.next()?;
        let holder = match last.note()? {
            Testimony::Free(_, TruthEnd::Expired(_)) => last,
            Testimony::Keep { of: None, ended: Some(TruthEnd::Expired(_)), .. } => {
                // A server that was down in between did not see the key expire.
                let (kept, event) = changes.next()?;
                let mut since = self.past().take_while(|(id, _)| *id > kept);
                let is_crash = |later: &Event<Testimony>| {
                    later.node == last.node && matches!(later.what, What::Crash(_))
                };
                (!since.any(|(_, later)| is_crash(later))).then_some(event)?
            }
            _ => return None,
        };
        Some((event::client(record, holder)?, last.at.plus(LINGER)))
    }

    /// The timer of a client's last session among these facts.
    fn session(&self, client: ProcId, facts: &[Fact]) -> Option<Timer> {
        facts.iter().rev().find_map(|fact| match *fact {
            Fact::Session { client: of, until, span, .. } if of == client => {
                Some(Timer { until, span })
            }
            _ => None,
        })
    }

    pub(super) fn queue(&self, lock: LockId, facts: &[Fact]) -> Vec<Entry> {
        let mut entries = Vec::new();
        for (index, fact) in facts.iter().enumerate() {
            let Fact::Seat { lock: of, client, number, ref name, holds } = *fact else { continue };
            if of == lock {
                let hold = self.held(lock, client).filter(|_| holds);
                let is_old = self.account.is_old_entry(lock, number);
                let next_fact = facts.get(index + 1..index + 2).unwrap_or_default();
                entries.push(Entry {
                    client,
                    number,
                    name: name.clone(),
                    label: self.entry_label(name, number),
                    watched: (!holds && !is_old).then(|| self.last_watched(client)).flatten(),
                    holds: hold.is_some(),
                    token: hold.and_then(|hold| hold.token),
                    is_old,
                    timer: self.session(client, next_fact),
                    watches: self.watched_by(client).filter(|_| !is_old),
                    gone: None,
                });
            }
        }
        if !facts.is_empty() {
            self.add_gone_waiter(lock, &mut entries);
            self.add_gone(lock, &mut entries);
        }
        entries
    }

    fn entry_label(&self, name: &str, number: i64) -> String {
        self.tiers.system.map_or_else(|| format!("#{number}"), |own| own.entry_label(name, number))
    }

    fn last_watched(&self, client: ProcId) -> Option<ProcId> {
        let last = self.past().find_map(|(_, event)| match *event.note()? {
            Testimony::Watched { watcher, of, .. } if watcher == client => Some(of),
            Testimony::Ask { ask: Ask::Acquire | Ask::Enter, .. } if event.node == client => {
                Some(None)
            }
            _ => None,
        });
        last.flatten()
    }

    /// A watch lives on the server that its client is connected to.
    fn watched_by(&self, client: ProcId) -> Option<ProcId> {
        let servers = self.run.names().of_kind(NodeKind::Service);
        let running = servers.filter(|server| !self.world.is_down(*server));
        running.flat_map(|server| self.facts(server)).find_map(|fact| match *fact {
            Fact::Watch { watcher, of } if watcher == client => Some(of),
            _ => None,
        })
    }

    /// Keeps the holder that has just gone in its place, so that the learner sees why the next one
    /// wakes. An expired entry stays for as long as its client thinks that it has the lock.
    fn add_gone(&self, lock: LockId, entries: &mut Vec<Entry>) {
        let has_stale = self.account.stale().next().is_some();
        let is_recent = |event: &Event<Testimony>| event.at.plus(LINGER) >= self.moment.at;
        let mut is_last = true;
        for (id, event) in self.past().take_while(|(_, event)| has_stale || is_recent(event)) {
            if let Some(Testimony::Free(grant, why)) = event.note()
                && event::lock(&self.run.record, id, event) == Some(lock)
            {
                let is_stale = self.account.stale().any(|hold| hold.grant == *grant);
                if std::mem::take(&mut is_last) && is_recent(event) || is_stale {
                    self.add_gone_holder(lock, id, (*grant, why), entries);
                }
            }
        }
    }

    fn add_gone_holder(
        &self,
        lock: LockId,
        id: EventId,
        (grant, why): (Grant, &TruthEnd),
        entries: &mut Vec<Entry>,
    ) {
        let (record, event) = (&self.run.record, self.run.record.event(id));
        let stale = self.account.stale().find(|hold| hold.grant == grant);
        let Some(client) = event::grantee(record, grant) else { return };
        let before =
            record.events[..id.0 as usize].iter().rev().find_map(|event| match event.note()? {
                Testimony::Line(of, seats) if *of == lock => {
                    Some(seats.iter().find(|seat| seat.client == client && seat.holds))
                }
                _ => None,
            });
        let Some(seat) = before.flatten() else { return };
        let gone = match why {
            TruthEnd::Expired(_) if stale.is_some() => {
                News { text: self.expiry(), until: Micros(u64::MAX) }
            }
            TruthEnd::Expired(_) => News::at(event, self.expiry()),
            _ => News { text: "deleted".into(), until: event.at.plus(RELEASED) },
        };
        // After the queue's parent is deleted, the client's next znode can have the same number.
        entries.retain(|own| own.holds || (own.client, own.number) != (client, seat.number));
        // A stale holder still sends this token, so the learner can compare it with the next one.
        let token = stale.and_then(|hold| hold.token);
        entries.insert(0, Entry { token, ..self.gone(seat, event, gone) });
    }

    /// The same for a waiter, whose successor must now watch another entry.
    fn add_gone_waiter(&self, lock: LockId, entries: &mut Vec<Entry>) {
        let line = |event: &'r Event<Testimony>| match event.note()? {
            Testimony::Line(of, seats) if *of == lock => Some((event, seats)),
            _ => None,
        };
        let Some((event, now)) = self.recent().find_map(line) else { return };
        let before = self.past().filter_map(|(_, event)| line(event)).nth(1);
        let seats = before.into_iter().flat_map(|(_, seats)| seats.iter());
        for seat in seats.filter(|seat| now.iter().all(|other| other.number != seat.number)) {
            if !seat.holds && entries.iter().all(|entry| entry.number != seat.number) {
                let place = entries.partition_point(|entry| entry.number < seat.number);
                let has_lapsed = self.recent().any(|own| {
                    matches!(own.note(), Some(Testimony::Lapse { client, .. }) if *client == seat.client)
                });
                let why = if has_lapsed { self.expiry() } else { "deleted".into() };
                entries.insert(place, self.gone(seat, event, News::at(event, why)));
            }
        }
    }

    fn expiry(&self) -> String {
        format!("{} expired", self.run.names().wording.untimed_grant)
    }

    /// An entry that went at this event. Only the world before that has its name.
    fn gone(&self, seat: &Seat, end: &Event<Testimony>, why: News) -> Entry {
        let (client, number) = (seat.client, seat.number);
        let count = self.run.record.events.partition_point(|event| event.at < end.at) as u32;
        let facts = self.run.world_at(EventId(count.saturating_sub(1))).facts(end.node);
        let name = facts.into_iter().find_map(|fact| match fact {
            Fact::Seat { client: of, number: own, name, .. } if (of, own) == (client, number) => {
                Some(name)
            }
            _ => None,
        });
        let name = name.unwrap_or_else(|| format!("#{number}").into());
        let (label, gone) = (self.entry_label(&name, number), Some(why));
        Entry { client, number, name, label, gone, ..Entry::default() }
    }
}

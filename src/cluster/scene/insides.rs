//! Reads what only some systems have: queues, tables, sessions, a replica's wire and a library's timers.

use lockscope_core::judge::{EventMeaning, Testimony};
use lockscope_core::sim::{Micros, ProcId, What};
use lockscope_core::systems::{Fact, Mechanism};
use lockscope_narrate::account::Belief;
use lockscope_narrate::{named_rule, reported_value};

use super::model::{Client, Key, Partition, Replication, RuleState, Server, Table};
use super::reading::{Reading, ShapeReaders};

impl ShapeReaders {
    pub const ALL: ShapeReaders = ShapeReaders {
        scene: |reading, scene, cost| {
            scene.saga = reading.saga();
            if reading.tiers.is_crowd {
                scene.load = cost.load(reading.run, reading.moment);
            }
        },
        rule: |reading, server| reading.read_rule(server),
        group: |reading, server| reading.read_group(server),
        server: |reading, server, informed| reading.read_insides(server, informed),
        client: |reading, client| reading.read_library(client),
    };
}

impl Reading<'_> {
    /// Fills in a server's queues, tables, partitions, sessions and replication. `informed` is the
    /// node whose state the picture shows for it, such as a group's leader.
    fn read_insides(&self, server: &mut Server, informed: Option<ProcId>) {
        if self.tiers.has_queue {
            let facts = informed.map_or(&[][..], |node| self.facts(node));
            server.queues =
                self.served_locks().map(|lock| (lock, self.queue(lock, facts))).collect();
            // Ending a session takes a quorum, so a countdown without one would run out in vain.
            if server.members.iter().any(|own| Some(own.node) == informed && own.lacks_quorum) {
                let entries = server.queues.iter_mut().flat_map(|(_, queue)| queue);
                entries.for_each(|entry| entry.timer = None);
            }
        }
        for fact in self.facts(server.node) {
            match *fact {
                Fact::Table { ref name, ref columns, ref rows, earlier } => {
                    let (name, columns, rows) = (name.clone(), columns.clone(), rows.clone());
                    server.tables.push(Table { name, columns, rows, earlier });
                }
                Fact::Partition { lock, first, ref messages, committed } if informed.is_some() => {
                    server.partitions.push(Partition {
                        lock,
                        first,
                        messages: messages.clone(),
                        committed,
                    });
                }
                _ => {}
            }
        }
        let Some(node) = informed else { return };
        server.insides = self.world.insides(node);
        server.replication = server.insides.primary.map(|primary| self.replication(primary, node));
        if let Some(system) = self.tiers.system.filter(|_| !server.tables.is_empty()) {
            let events = &self.run.record.events;
            let past = &events[..events.len().min(self.world.events() as usize)];
            system.add_row_history(&self.run.compiled.settings, past, &mut server.insides.rows);
        }
        if self.run.mechanism() == Mechanism::Record {
            for key in &mut server.keys {
                key.renewed = self.last_renewal(key);
            }
        }
    }

    /// Sets the state of the lesson's named rule, which is shown on the first server that has data.
    fn read_rule(&self, server: &mut Server) {
        let is_here = |_: &_| self.tiers.data_places().first() == Some(&server.node);
        let Some(rule) = named_rule(self.run).filter(is_here) else { return };
        let has_ended = self.world.events() as usize >= self.run.record.events.len();
        let state = if rule.broken_at.is_some_and(|at| self.moment.has_seen(at)) {
            RuleState::Broken
        } else if rule.is_final && (rule.broken_at.is_some() || !has_ended) {
            RuleState::Pending
        } else {
            RuleState::Holds
        };
        server.rule = Some((rule.name.into(), state));
    }

    fn replication(&self, primary: ProcId, replica: ProcId) -> Replication {
        if self.world.is_down(primary) {
            Replication::Stopped
        } else if self.is_apart(primary, replica) {
            Replication::Cut
        } else {
            Replication::Connected
        }
    }

    fn last_renewal(&self, key: &Key) -> Option<Micros> {
        let grant = self.held(key.lock, key.holder?)?.grant;
        let (_, written) = self.past().find(|(id, event)| {
            *id == grant.0
                || matches!(event.note(), Some(Testimony::Extend(of, ..)) if *of == grant)
        })?;
        Some(written.at)
    }

    fn read_library(&self, client: &mut Client) {
        if client.belief != Belief::Done && !client.condition.is_down {
            client.timers = self.world.insides(client.node).timers;
            client.result = self.last_result(client.node);
        }
    }

    /// What the last reply of a database has told a client.
    fn last_result(&self, client: ProcId) -> Option<String> {
        let record = &self.run.record;
        for event in self.own_past(client) {
            match &event.what {
                What::Note(Testimony::Own(read))
                    if read.spec.meaning == EventMeaning::ReadColumn =>
                {
                    return Some(format!(
                        "saw {} = {}",
                        read.text.as_deref()?,
                        reported_value(self.run, read, event.at)?
                    ));
                }
                What::Deliver(reply) => {
                    let cause = record.event(record.sending(*reply)).causes.iter().next()?;
                    let Testimony::Own(decision) = record.event(cause).note()? else { return None };
                    return match decision.spec.meaning {
                        EventMeaning::NoRow => Some("matched no row".into()),
                        EventMeaning::Conflict => Some("found the key taken".into()),
                        _ => None,
                    };
                }
                What::Restart => break,
                _ => {}
            }
        }
        None
    }
}

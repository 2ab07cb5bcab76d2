//! One bar for each client, with its words: what it has, or only thinks that it has.

use lockscope_core::judge::{Interval, IntervalKind, Mode, Testimony, TruthEnd};
use lockscope_core::sim::{EventId, Micros, Table};
use lockscope_narrate as narrate;

use super::draft::Plot;
use super::model::{ClientBar, Standing, Subject};
use crate::palette::Role;
use crate::scene::messages::slow;
use crate::scene::names::short;

impl Plot<'_> {
    pub(super) fn client_bars(&mut self) {
        let intervals = &self.run.judgement.intervals;
        let of_kind = |kind| intervals.iter().filter(move |i| i.kind == kind);
        let truths: Table<_, _> = of_kind(IntervalKind::Truth).map(|i| (i.grant, i)).collect();
        let mut believed = Table::new();
        let mut busy_until = None;
        for belief in of_kind(IntervalKind::Belief) {
            believed.entry(belief.grant).or_insert((belief, belief)).1 = belief;
            // The first bar explains the others. A second holder at the same time is news.
            let worded = !self.crowd
                && (busy_until.is_none_or(|until| belief.from < until)
                    || self.run.names().locks.len() > 1)
                || self.told.contains(&belief.began);
            self.belief(belief, truths.get(&belief.grant).copied(), worded);
            busy_until = busy_until.max(Some(belief.to));
        }
        let slow = slow(self.run);
        for truth in truths.values() {
            self.unused(truth, believed.get(&truth.grant).copied(), slow);
        }
        let mut explained = None;
        for section in self.spans.sections.clone() {
            let (client, event, from, to) = (section.node, section.event, section.from, section.to);
            let word = if self.is_transaction(event) { "transaction" } else { "works" };
            let words: &[&str] = if explained.replace(word) == Some(word) { &[] } else { &[word] };
            self.bar(ClientBar { client, event, standing: Standing::Unlocked, from, to }, words);
        }
    }

    /// Whether the first request of a section opens a transaction.
    fn is_transaction(&self, began: EventId) -> bool {
        let record = &self.run.record;
        let client = record.event(began).node;
        let later = record.events[began.0 as usize..].iter();
        let first =
            later.filter(|e| e.node == client && e.note().is_some()).find_map(|e| e.message());
        first.is_some_and(|message| record.message(message).body.name == "begin")
    }

    fn belief(&mut self, belief: &Interval, truth: Option<&Interval>, worded: bool) {
        let lost = truth.filter(|truth| !truth.open && truth.to < belief.to);
        let turn = lost.map_or(belief.to, |truth| truth.to.max(belief.from));
        let names = self.run.names();
        let the_lock = format!("the\u{a0}{}", names.wording.lock);
        let (lock, it) = match names.locks.len() {
            1 => (the_lock.as_str(), "it"),
            _ => (names.lock(belief.lock), names.lock(belief.lock)),
        };
        let has = if belief.mode == Mode::Shared { "shares" } else { "has" };
        let ttl = truth.filter(|_| self.bars.is_empty()).and_then(|truth| self.ttl(truth));
        let ttl = ttl.map_or(String::new(), |ttl| format!("\nfor {}", narrate::span(ttl)));
        let words = [&*format!("{has} {lock}{ttl}"), &format!("{has}\u{a0}{it}{ttl}")];
        self.bar(ClientBar { to: turn, ..held(belief) }, if worded { &words } else { &[] });
        if let Some(truth) = lost {
            let ended = truth.ended.filter(|_| turn > belief.from);
            let (event, still) = ended.map_or((belief.began, ""), |event| (event, "still "));
            let bar = ClientBar { event, standing: Standing::Stale, from: turn, ..held(belief) };
            // Short wordings stand close to those of other lanes, so they name the client.
            let who = short(self.run, belief.client);
            let full = format!("{still}thinks it\nhas {lock}");
            self.bar(
                bar,
                &[
                    &full,
                    &format!("{who} {still}thinks it has\u{a0}{it}"),
                    &format!("{who} thinks it\u{a0}has {it}"),
                ],
            );
        }
    }

    /// The TTL of a grant, if it comes to matter.
    fn ttl(&self, truth: &Interval) -> Option<Micros> {
        let note = |id| self.run.record.event(id).note();
        match (note(truth.grant.0)?, note(truth.ended?)?) {
            (Testimony::Grant { term, .. }, Testimony::Free(_, TruthEnd::Expired(_))) => {
                term.filter(|_| self.run.names().group.is_none())
            }
            _ => None,
        }
    }

    /// The parts of a grant before its first belief and after its last one. The usual travel time
    /// of a grant or a release is left out.
    fn unused(&mut self, truth: &Interval, beliefs: Option<(&Interval, &Interval)>, slow: Micros) {
        let has = format!("has the\u{a0}{}", self.run.names().wording.lock);
        let known = beliefs.map_or(truth.to, |(first, _)| first.from.min(truth.to));
        if self.crowd && beliefs.is_some() {
            // A crowd has no arrows that would explain a gap between two turns.
            let words: &[&str] = if truth.ordinal == 1 { &[&has] } else { &[] };
            self.bar(ClientBar { to: known, ..held(truth) }, words);
        } else if known.since(truth.from) > slow {
            let in_full = format!("has the {},\nbut does not know", self.run.names().wording.lock);
            let words = [in_full.as_str(), "has it, unaware"];
            self.bar(ClientBar { to: known, ..held(truth) }, &words);
        }
        if let Some((_, last)) = beliefs.filter(|(_, last)| last.to.plus(slow) < truth.to) {
            let bar =
                ClientBar { event: last.ended.unwrap_or(last.began), from: last.to, ..held(truth) };
            let noun = self.run.names().wording.lock;
            self.bar(bar, &[&format!("{noun} still in its\u{a0}name"), "still in its\u{a0}name"]);
        }
    }

    fn bar(&mut self, bar: ClientBar, wordings: &[&str]) {
        if bar.from >= bar.to {
            return;
        }
        self.bars.push(ClientBar { to: bar.to.min(self.run.end), ..bar });
        if !wordings.is_empty() {
            let note = self.say(bar.event, Subject::Bar, wordings);
            (note.node, note.at) = (bar.client, bar.from);
            note.role = match bar.standing {
                Standing::Holds | Standing::Queued => Role::Hold,
                Standing::Stale => Role::Stale,
                Standing::Unlocked => Role::Muted,
            };
        }
    }
}

fn held(interval: &Interval) -> ClientBar {
    let Interval { client, began, from, to, .. } = *interval;
    ClientBar { client, event: began, standing: Standing::Holds, from, to }
}

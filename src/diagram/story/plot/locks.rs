//! The notes on nodes and locks: what happens to them, and what a client concludes.

use lockscope_core::judge::{
    Ask, Ballot, EventMeaning, Finding, Grant, OwnEvent, Rejection, ServerRole, SessionState,
    Testimony, TruthEnd, Unmet,
};
use lockscope_core::run::event;
use lockscope_core::run::why::{forgotten, is_deleted_by_hand, is_presumed};
use lockscope_core::sim::{CrashKind, Event, EventId, Micros, Outcome, Table, What};
use lockscope_core::systems::Check;
use lockscope_narrate as narrate;
use lockscope_narrate::account::is_regained;

use super::draft::Plot;
use super::model::{Bearing, Note};
use crate::palette::Role;
use crate::scene::signs::{Sign, SignKind, signs};

impl Plot<'_> {
    /// Takes over the signs of the full picture that have news.
    pub(super) fn signs(&mut self) {
        let run = self.run;
        for sign in signs(run) {
            if !self.takes_over(&sign) {
                continue;
            }
            let lines = sign.words.last().map_or(&[][..], Vec::as_slice);
            let mut note = Note::new(run, sign.event, &lines.join(" "));
            (note.at, note.node, note.role) = (sign.at, sign.node, sign.role);
            (note.sign, note.strong) = (sign.kind, sign.kind != SignKind::Bare);
            note.message = self.request(sign.event).filter(|_| sign.at == self.time(sign.event));
            match run.record.event(sign.event).note() {
                None => self.word_fault(&mut note),
                Some(Testimony::Grant { .. } | Testimony::Mint(..)) => {
                    // Red is for what a client loses.
                    note.role = Role::Stale;
                    if let Some(why) = narrate::lost_counter(run, sign.event) {
                        note.words += &format!("\n{why}");
                    }
                }
                Some(Testimony::Free(grant, why)) => {
                    note.words = self.ending(sign.event, *grant, *why).unwrap_or(lines[0].clone());
                    if note.message.is_none() && !is_presumed(run, grant.0) {
                        note.date();
                    }
                }
                Some(Testimony::Reject(.., why)) => {
                    // A version check knows nothing of the lock.
                    let is_outdated =
                        matches!(why, Rejection::Version | Rejection::Unmet(Unmet::Version));
                    let reason = if is_outdated { "its read is outdated" } else { &lines[0] };
                    note.words = format!("rejected: {reason}");
                    note.role = self.role_of(sign.event, Role::Ink);
                }
                Some(Testimony::Own(own)) => self.word_own(&mut note, own),
                Some(_) => self.name_node(&mut note),
            }
            // A broadcast may do the same on each of its servers.
            let call = |note: &Note| note.message.map(|request| self.pairs.call(request));
            let mut of_this_call = self
                .notes
                .iter()
                .rev()
                .take_while(|other| call(other).is_some() && call(other) == call(&note));
            if of_this_call.any(|other| other.node != note.node && other.words == note.words) {
                continue;
            }
            if self.crowd && note.strong {
                self.want(note.message);
            }
            self.notes.push(note);
        }
    }

    /// A note stands in a gutter, so it has to say whose it is, unless it stands under a request.
    fn name_node(&self, note: &mut Note) {
        if note.message.is_none() {
            note.words = format!("{}: {}", self.name(note.node), note.words);
        }
    }

    fn word_own(&self, note: &mut Note, own: &OwnEvent) {
        if let (EventMeaning::RowWait, Some(waiter), Some(holder)) =
            (own.spec.meaning, own.client, own.other)
        {
            note.words =
                format!("{} waits for {}’s row lock", self.name(waiter), self.name(holder));
            note.stress(Role::Hold);
            return;
        }
        if let Some(long) = own.spec.mark.and_then(|mark| mark.long_label) {
            let template = long.replace('\n', " ") + "{detail}";
            note.words = narrate::fill_at(self.run, (note.node, Some(note.at)), own, &template);
        }
        self.name_node(note);
        if note.sign == SignKind::Expired && note.message.is_none() {
            note.date();
        } else if self.is_client(note.node) && !note.strong && self.trigger(note.event).is_some() {
            note.bearing = Bearing::Concludes;
        }
    }

    fn word_fault(&self, note: &mut Note) {
        let (run, who) = (self.run, self.name(note.node));
        note.words = match run.record.event(note.event).what {
            What::Crash(CrashKind::Kill) => format!("{who} crashes"),
            What::Crash(CrashKind::Power) => format!("{who} loses power"),
            What::Crash(CrashKind::Clean) => format!("{who} shuts down"),
            What::Restart => match forgotten(run, note.event).iter().map(|mark| mark.1).max() {
                Some(token) => {
                    format!(
                        "{who} restarts\nand forgets token {}",
                        narrate::figure(run.names(), token)
                    )
                }
                None => format!("{who} restarts"),
            },
            What::Set(edit)
                if let Some((key, value, _)) = run.compiled.edits[edit].setting()
                    && let Some(check) = Check::set_by(key, value) =>
            {
                let does = if check == Check::None { "accepts every" } else { "checks each" };
                note.words = format!("{who} now {does} write");
                return;
            }
            _ => format!("{who}: {}", note.words),
        };
        note.date();
    }

    fn takes_over(&self, sign: &Sign) -> bool {
        let event = self.run.record.event(sign.event);
        let has_own_words = sign.of_finding
            || sign.kind == SignKind::Corruption
            || matches!(event.note(), Some(Testimony::Accept(..)))
            || matches!(event.what, What::PauseTask(..));
        // A failed check already says why the belief ends.
        let checked = self.failed_check_before(sign.event).is_some();
        let minor = checked
            || self.is_evident(sign.event)
            || self.repeats_failure(sign)
            || self.is_disconnect_behind_write(sign.event)
            || matches!(
                event.note(),
                Some(
                    Testimony::Stand(ServerRole::Seeks) | Testimony::Session(SessionState::Resumed)
                )
            );
        let wanted = !minor && (sign.needed || !self.crowd) || self.told.contains(&sign.event);
        wanted
            && !has_own_words
            && !self.is_about_unused_order(sign.event)
            && !sign.words.is_empty()
    }

    /// Whether a client's library notices a lost connection in the instant after the client has sent a
    /// write, and leaves its belief as it is. The note would only split the write into two rows.
    fn is_disconnect_behind_write(&self, id: EventId) -> bool {
        let (events, event) = (&self.run.record.events, self.run.record.event(id));
        if !matches!(event.note(), Some(Testimony::Session(SessionState::Unsure))) {
            return false;
        }
        let (before, after) = events.split_at(id.0 as usize);
        let is_now = |other: &&Event<Testimony>| other.at == event.at;
        let is_own = |other: &&Event<Testimony>| other.node == event.node;
        let mut before = before.iter().rev().take_while(is_now).filter(is_own);
        let mut after = after.iter().take_while(is_now).filter(is_own);
        before.any(|other| matches!(other.note(), Some(Testimony::Write(..))))
            && !after.any(|other| matches!(other.note(), Some(Testimony::Doubt(..))))
    }

    /// A storage that takes claims compares values only for equality, so a lower one is no news.
    fn is_about_unused_order(&self, id: EventId) -> bool {
        let found = Vec::from_iter(
            self.run.judgement.findings.iter().filter(|finding| finding.event() == id),
        );
        matches!(found[..], [Finding::TokenRegress { .. }])
            && !self.run.has_ordered_tokens()
            && matches!(self.run.check(id), Check::Claim | Check::LastClaim)
    }

    /// Whether an event only does what its client's request and reply say, as a commit under `COMMIT` does.
    fn is_evident(&self, id: EventId) -> bool {
        let (record, evident) =
            (&self.run.record, self.system.map_or(&[][..], |system| system.evident_events()));
        let Some(Testimony::Own(reported)) = record.event(id).note() else { return false };
        evident.iter().any(|spec| spec.kind == reported.spec.kind) && self.request(id).is_some()
    }

    /// Whether a sign only follows from a session's failure that its lane shows in the same instant.
    fn repeats_failure(&self, sign: &Sign) -> bool {
        let shown = match self.run.record.event(sign.event).note() {
            _ if !self.run.names().wording.held_by_session => return false,
            Some(Testimony::Free(_, TruthEnd::SessionEnded)) => SignKind::Expired,
            Some(Testimony::Doubt(..)) => SignKind::Bare,
            Some(Testimony::Own(_)) if (sign.kind, sign.role) == (SignKind::Bare, Role::Stale) => {
                SignKind::Bare
            }
            _ => return false,
        };
        self.notes.iter().any(|n| (n.node, n.at, n.sign) == (sign.node, sign.at, shown))
    }

    /// The failed check that makes a client give up its belief at this event.
    fn failed_check_before(&self, id: EventId) -> Option<EventId> {
        let before = EventId(id.0.checked_sub(1)?);
        let notes = [before, id].map(|id| self.run.record.event(id).note());
        matches!(notes, [Some(Testimony::Check(_, false, _)), Some(Testimony::Doubt(..))])
            .then_some(before)
    }

    /// Words the end of a grant by its holder's name, because its token may not be shown.
    fn ending(&self, id: EventId, grant: Grant, why: TruthEnd) -> Option<String> {
        let (run, names) = (self.run, self.run.names());
        let holder = self.name(event::grantee(&run.record, grant)?);
        if is_presumed(run, grant.0) {
            return Some(format!("{holder} only thinks it has the {}", names.wording.lock));
        }
        Some(match why {
            TruthEnd::Removed(by) if self.is_client(by) => {
                format!("{} {} {holder}’s lock", self.name(by), narrate::removed(run, id))
            }
            TruthEnd::LeftGroup => format!("{holder} leaves the group"),
            _ if is_deleted_by_hand(run, run.record.event(id)) => return None,
            _ if names.deployment.is_consensus() => return None,
            _ if names.deployment.is_independent() => format!("{holder}’s quorum is gone"),
            TruthEnd::Expired(_) if !names.deployment.beats().is_empty() => {
                format!("{holder}’s {} expires", names.wording.untimed_grant)
            }
            TruthEnd::Expired(_) => format!("{holder}’s lock expires"),
            _ => format!("{holder}’s lock is gone"),
        })
    }

    /// Adds what no message says: counts, checks and timeouts.
    pub(super) fn conclusions(&mut self) {
        let run = self.run;
        let (mut checked, mut last_asked) = (Table::new(), Table::new());
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let Some(note) = event.note().filter(|_| self.has_room_for(id)) else { continue };
            match *note {
                Testimony::Ask { ask, .. } => _ = last_asked.insert(event.node, ask),
                Testimony::Count(_, _, ballot, spent, left) => self.count(id, ballot, spent, left),
                Testimony::Check(_, holds, _)
                    if checked.insert(event.node, holds) != Some(holds) =>
                {
                    self.mention(id);
                }
                Testimony::Told(_, outcome, _)
                    if outcome.unknown() || outcome == Outcome::Closed =>
                {
                    self.mention(id);
                }
                Testimony::Answer(_, Ask::Renew, outcome) if outcome.unknown() => self.mention(id),
                // A release that was never sent has no arrow.
                Testimony::Answer(_, Ask::Release, Outcome::Closed)
                    if last_asked.get(&event.node) != Some(&Ask::Release) =>
                {
                    let words = format!("{}’s release fails: no connection", self.name(event.node));
                    self.say(id, &words).bearing = Bearing::Concludes;
                }
                Testimony::Extend(grant, .., by) if self.is_client(by) => {
                    if let Some(holder) =
                        event::grantee(&run.record, grant).filter(|own| *own != by)
                    {
                        let words =
                            format!("{} renews {}’s lock", self.name(by), self.name(holder));
                        self.say(id, &words).stress(Role::Stale).message = self.request(id);
                    }
                }
                Testimony::Believe(_, grant, _)
                    if run.has_ordered_tokens() && is_regained(run, grant, id) =>
                {
                    let (who, wording) = (self.name(event.node), run.names().wording);
                    let words = format!(
                        "{who}’s earlier {} had not ended, so its {} is the same",
                        wording.lock, wording.token
                    );
                    self.say(id, &words).bearing = Bearing::Concludes;
                }
                _ => {}
            }
        }
    }

    pub fn hide_deadlines(&mut self) {
        for index in 0..self.notes.len() {
            let event = self.run.record.event(self.notes[index].event);
            if matches!(event.note(), Some(Testimony::Count(.., Some(_)))) {
                self.notes[index].words = format!("{} has a quorum", self.name(event.node));
            }
        }
    }

    /// The votes of one attempt, and the sum that gives the validity time.
    fn count(&mut self, id: EventId, ballot: Ballot, spent: Micros, left: Option<Micros>) {
        let (event, [yes, _, of]) = (self.run.record.event(id), ballot.counts());
        let (who, span) = (self.name(event.node), narrate::span);
        let words = match left {
            Some(left) => {
                let sum = narrate::validity_terms(self.run, event.at, spent, left).map(|terms| {
                    let [ttl, spent, drift] = terms.map(span);
                    format!("\n= {ttl} −\u{a0}{spent}\u{a0}spent −\u{a0}{drift}\u{a0}drift")
                });
                format!("{who} has a quorum, valid for {}{}", span(left), sum.unwrap_or_default())
            }
            None if ballot.carried() => {
                format!("{who} has {yes} of {of}, but too late\n{} spent", span(spent))
            }
            None => format!("{who} has no quorum: {yes} of {of}"),
        };
        self.say(id, &words).stress(Role::Hold).bearing = Bearing::Concludes;
    }
}

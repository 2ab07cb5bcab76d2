//! What happens to a lock: grants, refusals, renewals, votes and ends. Repetitions are left out.

use lockscope_core::internal::Check;
use lockscope_core::judge::{Ask, Grant, OwnEvent, ServerRole, SessionState, Testimony, TruthEnd};
use lockscope_core::run::event;
use lockscope_core::run::why::{forgotten, is_deleted_by_hand};
use lockscope_core::sim::{EventId, MsgId, ProcId, Set, Table, What};
use lockscope_narrate as narrate;

use super::draft::Plot;
use super::model::{Arrow, Note, Subject};
use crate::palette::Role;
use crate::scene::broadcasts::broadcasts;
use crate::scene::names::short;
use crate::scene::signs::{Sign, SignKind, signs};
use crate::scene::votes::{VoteCount, vote_counts};

/// How many renewals of one grant, or like vote counts in a row, are shown before the rest is not.
const REPEATS: usize = 2;

impl Plot<'_> {
    /// Takes over the signs of the full picture that have news.
    pub(super) fn signs(&mut self) {
        for sign in signs(self.run) {
            if !self.takes_over(&sign) {
                continue;
            }
            let subject = if sign.kind == SignKind::Bare {
                Subject::Moment
            } else {
                Subject::Sign(sign.kind)
            };
            let between = if sign.kind == SignKind::Rejected { "\n" } else { " " };
            let mut lines = sign.words.last().cloned().unwrap_or_default();
            let said = self.run.record.event(sign.event).note();
            if let Some(Testimony::Free(..)) = said {
                // The second line is the time, and this picture has no axis.
                lines.truncate(1);
            }
            if sign.kind == SignKind::Restart {
                let highest = forgotten(self.run, sign.event).iter().map(|mark| mark.1).max();
                lines.extend(highest.map(|token| {
                    format!("forgets token\u{a0}{}", narrate::figure(self.run.names(), token))
                }));
            }
            if let What::Set(edit) = self.run.record.event(sign.event).what
                && let Some((key, value, _)) = self.run.compiled.edits[edit].setting()
                && let Some(check) = Check::set_by(key, value)
            {
                lines = vec![
                    if check == Check::None { "accepts every write" } else { "checks each write" }
                        .into(),
                ];
            }
            let words = lines.join(between);
            let mut note = Note::new(self.run, sign.event, subject, &[&words]);
            (note.at, note.node, note.role) = (sign.at, sign.node, sign.role);
            (note.message, note.strong) = (sign.message, sign.kind != SignKind::Bare);
            match said {
                // Red is for what a client loses.
                Some(Testimony::Grant { .. } | Testimony::Mint(..)) => note.role = Role::Stale,
                Some(Testimony::Free(grant, why)) => self.word_end(&mut note, *grant, *why),
                Some(Testimony::Own(own)) if own.span.is_none() => {
                    if let Some(long) = own.spec.mark.and_then(|mark| mark.long_label) {
                        note.wordings.insert(0, narrate::fill(self.run, sign.node, own, long));
                    }
                    // An event with a duration comes from a timer, not from a request.
                    let request = own.client.and_then(|client| self.request(sign.event, client));
                    self.draw(request, Arrow::ROUTINE);
                }
                Some(Testimony::Reject(_, None, _) | Testimony::Mark(_)) => {
                    note.message = self.trigger(sign.event);
                }
                _ => {}
            }
            self.notes.push(note);
        }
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
            || self.repeats_failure(sign)
            || matches!(
                event.note(),
                Some(
                    Testimony::Stand(ServerRole::Seeks) | Testimony::Session(SessionState::Resumed)
                )
            );
        let wanted = !minor && (sign.needed || !self.crowd) || self.told.contains(&sign.event);
        wanted && !has_own_words && !sign.words.is_empty()
    }

    /// Whether a sign only follows from a session's failure that its lane shows in the same instant.
    fn repeats_failure(&self, sign: &Sign) -> bool {
        let shown = match self.run.record.event(sign.event).note() {
            _ if !self.run.names().wording.held_by_session => return false,
            Some(Testimony::Free(_, TruthEnd::SessionEnded)) => Subject::Sign(SignKind::Expired),
            Some(Testimony::Doubt(..)) => Subject::Moment,
            Some(Testimony::Own(_)) if (sign.kind, sign.role) == (SignKind::Bare, Role::Stale) => {
                Subject::Moment
            }
            _ => return false,
        };
        self.notes.iter().any(|n| (n.node, n.at, n.subject) == (sign.node, sign.at, shown))
    }

    /// The failed check that makes a client give up its belief at this event.
    pub(super) fn failed_check_before(&self, id: EventId) -> Option<EventId> {
        let before = EventId(id.0.checked_sub(1)?);
        let notes = [before, id].map(|id| self.run.record.event(id).note());
        matches!(notes, [Some(Testimony::Check(_, false)), Some(Testimony::Doubt(..))])
            .then_some(before)
    }

    /// Words the end of a grant by its holder's name, because its token may not be shown.
    fn word_end(&mut self, note: &mut Note, grant: Grant, why: TruthEnd) {
        let run = self.run;
        let granted = run.record.event(grant.0);
        let Some(Testimony::Grant { client, term, .. }) = granted.note() else { return };
        let (holder, deployment) = (short(run, *client), run.names().deployment);
        note.wordings = match why {
            TruthEnd::Removed(by) if self.is_client(by) => {
                self.draw(self.request(note.event, by), Arrow::NEWS);
                (note.role, note.message) = (Role::Danger, self.request(note.event, by));
                vec![format!(
                    "{} {} {holder}’s\u{a0}lock",
                    short(run, by),
                    narrate::removed(run, note.event)
                )]
            }
            TruthEnd::LeftGroup => {
                vec![format!("{holder} leaves the\u{a0}group"), format!("{holder} leaves")]
            }
            _ if deployment.is_consensus()
                || is_deleted_by_hand(run, run.record.event(note.event)) =>
            {
                return;
            }
            _ if deployment.is_independent() => vec![format!("{holder}’s quorum is\u{a0}gone")],
            TruthEnd::Expired(_) if !deployment.beats().is_empty() => {
                let noun = run.names().wording.untimed_grant;
                vec![format!("{holder}’s {noun} expires"), format!("{noun} expires")]
            }
            TruthEnd::Expired(at) if *term == Some(at.since(granted.at)) => {
                let ttl = narrate::span(at.since(granted.at));
                vec![
                    format!("{holder}’s lock expires after {ttl}"),
                    format!("{holder}’s lock expires"),
                ]
            }
            TruthEnd::Expired(_) => vec![format!("{holder}’s lock expires"), "lock expires".into()],
            _ => vec![format!("{holder}’s lock is\u{a0}gone")],
        };
    }

    pub(super) fn lock_requests(&mut self) {
        let run = self.run;
        let mut refused: Set<(ProcId, Ask)> = Set::new();
        let mut checked = Table::new();
        let (mut to_release, mut seats) = (Set::new(), Vec::new());
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let Some(note) = event.note().filter(|_| self.has_room_for(id)) else { continue };
            match *note {
                Testimony::Grant { client, .. } if run.names().group.is_none() => {
                    self.draw(self.request(id, client), Arrow::ROUTINE);
                }
                Testimony::Line(_, ref now) => {
                    seats = now.iter().map(|seat| seat.client).collect();
                }
                Testimony::Ask { ask: Ask::Acquire | Ask::Enter, first: true, .. }
                    if run.names().deployment.is_consensus() =>
                {
                    self.draw(event.message(), Arrow::ROUTINE);
                }
                Testimony::Believe(lock, grant, _) => {
                    let token = run.record.event(grant.0).note().and_then(Testimony::token);
                    self.draw(self.trigger(id), Arrow { token, ..Arrow::ROUTINE });
                    // A waiter in a queue gets no grant. It finds that nobody is ahead of it.
                    match seats.contains(&event.node) {
                        true => {
                            self.word(self.trigger(id), Some(id), &["first in the queue", "first"])
                        }
                        false => self.word(self.trigger(id), None, &["granted"]),
                    }
                    refused.retain(|refusal| refusal.0 != event.node);
                    to_release.insert((event.node, lock));
                }
                Testimony::Mint(_, token) => {
                    self.draw(self.trigger(id), Arrow::ROUTINE);
                    self.draw(self.reply(id), Arrow { token: Some(token), ..Arrow::ROUTINE });
                }
                Testimony::Ask { ask: Ask::Release, lock, .. }
                    if to_release.remove(&(event.node, lock)) =>
                {
                    self.draw(event.message(), Arrow::ROUTINE);
                }
                // A session that has locked twice frees the lock only with its second release.
                Testimony::Free(_, TruthEnd::Released) if run.names().wording.held_by_session => {
                    self.draw(self.trigger(id), Arrow::ROUTINE);
                }
                Testimony::Queue(_, client, _) if !run.names().deployment.is_consensus() => {
                    self.draw(self.request(id, client), Arrow::ROUTINE);
                    let note = self.say(id, Subject::Moment, &["waits"]);
                    (note.node, note.role) = (client, Role::Muted);
                }
                Testimony::Refuse(_, client, ask @ (Ask::Acquire | Ask::Renew), _)
                    if refused.insert((client, ask)) =>
                {
                    self.mention(id);
                }
                // The arrow shows what led to the system's own mark.
                Testimony::Own(OwnEvent { client: Some(_), .. }) if self.has_note(id) => {
                    self.draw(self.trigger(id), Arrow::ROUTINE);
                }
                Testimony::Check(_, holds) if checked.insert(event.node, holds) != Some(holds) => {
                    self.mention(id)
                }
                _ => {}
            }
        }
    }

    /// Shows the first renewals of each grant, and the last one with their count.
    pub(super) fn renewals(&mut self) {
        let run = self.run;
        let mut all: Table<Grant, Vec<(EventId, ProcId)>> = Table::new();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            if let Some(Testimony::Extend(grant, .., by)) = event.note() {
                all.entry(*grant).or_default().push((id, *by));
            }
        }
        for (grant, renewals) in all {
            let holder = event::grantee(&run.record, grant);
            for (count, &(id, by)) in (1..).zip(&renewals) {
                let notable = count <= REPEATS || count == renewals.len();
                if !(notable && !self.crowd && run.names().group.is_none()
                    || self.told.contains(&id))
                {
                    continue;
                }
                self.draw(self.request(id, by), Arrow::ROUTINE);
                let words = match holder.filter(|holder| *holder != by) {
                    Some(holder) => {
                        format!("{} renews {}’s lock", short(run, by), short(run, holder))
                    }
                    None if count > REPEATS => format!("renewal {count}"),
                    None => "renewed".into(),
                };
                self.say(id, Subject::Moment, &[&words]);
            }
        }
    }

    /// Shows each round of a majority lock as one request, one answer and the count.
    pub(super) fn vote_counts(&mut self) {
        let record = &self.run.record;
        let mut requests = Table::new();
        for broadcast in broadcasts(self.run) {
            let Some(first) = broadcast.out.first().copied() else { continue };
            let arrival = |id: &_| record.message(*id).delivered.unwrap_or(EventId(u32::MAX));
            let quickest = broadcast.out.iter().copied().min_by_key(arrival).unwrap_or(first);
            // One arrow stands for all, so it must not be the one to a server that is down.
            self.arrows.swap(first.0 as usize, quickest.0 as usize);
            let reply = broadcast.back.iter().copied().min_by_key(arrival);
            requests.insert(record.message(first).sent, (quickest, reply));
        }
        let mut repeats: Table<ProcId, usize> = Table::new();
        for count in vote_counts(self.run) {
            let renews = matches!(
                record.event(count.event).note(),
                Some(Testimony::Count(_, Ask::Renew, ..))
            );
            let seen = repeats.entry(count.node).or_default();
            // Failed attempts and successful renewals are what repeats.
            *seen = if renews == count.left.is_some() { *seen + 1 } else { 0 };
            let told = self.told.contains(&count.event) || self.told.contains(&count.asked);
            if *seen <= REPEATS && !self.crowd || told {
                let (request, reply) = requests.get(&count.asked).copied().unzip();
                self.draw(request, Arrow::ROUTINE);
                let verb = if renews { "renew" } else { "acquire" };
                let all = format!("{verb} on all\u{a0}{}", count.ballot.counts()[2]);
                self.word(request, None, &[&all, verb]);
                // If a timeout ends the round, the first reply stands for those that were counted.
                let reply = self.trigger(count.event).or(reply.flatten());
                self.draw(reply, Arrow::ROUTINE);
                self.vote_count(&count, renews, reply);
            }
        }
    }

    fn vote_count(&mut self, count: &VoteCount, renews: bool, reply: Option<MsgId>) {
        let record = &self.run.record;
        let [yes, _, of] = count.ballot.counts();
        let late = if count.ballot.carried() && count.left.is_none() { ",\ntoo late" } else { "" };
        let verb = if renews { "extended" } else { "granted" };
        let share = format!("{yes}\u{a0}of\u{a0}{of}");
        let wordings = [format!("{share} {verb}{late}"), format!("{share}{late}")];
        let wordings = wordings.each_ref().map(String::as_str);
        let arrived = reply.and_then(|reply| record.message(reply).delivered);
        if arrived.is_some_and(|id| record.event(id).at == record.event(count.event).at) {
            self.word(reply, Some(count.event), &wordings);
        } else {
            self.word(reply, None, &["votes"]);
            self.say(count.event, Subject::Moment, &wordings).strong = true;
        }
        if let Some(request) = record.event(count.asked).message() {
            self.say(count.event, Subject::Votes(count.ballot), &[]).node =
                record.message(request).to;
        }
    }
}

//! Sentences about pieces of work: what was done twice, missed, lost or left half done.

use lockscope_core::judge::{
    EventMeaning, Finding, OwnEvent, Repeat, RowId, Section, Subject, Testimony, Work,
};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::EventId;

use super::format::{and, capital, count, distinct, one_line, quoted, times};
use super::headline_clauses::{in_total, paragraph};
use super::ledger::Ledger;
use super::narrator::Narrator;

impl<'r> Narrator<'r> {
    pub fn own_event(&self, id: EventId) -> Option<&'r OwnEvent> {
        match self.note(id)? {
            Testimony::Own(own) => Some(own),
            _ => None,
        }
    }

    /// `the job “mail” for row 1 of the outbox table`, or `the message “10”` without a job.
    pub fn work(&self, job: u16, subject: Subject) -> String {
        let what = match subject {
            Subject::None => return self.job(job),
            Subject::Value(value) => value.to_string(),
            Subject::Period(..0) => "a period before the start of the run".into(),
            Subject::Period(index) => format!("period {}", index.saturating_add(1)),
            Subject::Row(row) => self.row(row),
            Subject::Message(appended) => {
                let value = self.own_event(appended).and_then(|own| own.value);
                format!("the message “{}”", value.unwrap_or_default())
            }
        };
        if job == Work::UNNAMED { what } else { format!("{} for {what}", self.job(job)) }
    }

    pub fn row(&self, row: RowId) -> String {
        let table = self.run.compiled.scenario.tables.keys().nth(usize::from(row.table));
        format!("row {} of the {} table", row.id, one_line(table.map_or("?", String::as_str)))
    }

    /// The row that a statement's event names.
    pub fn row_of(&self, id: EventId) -> Option<String> {
        let own = self.own_event(id)?;
        let row = own.value.map(|key| format!("row {key} of ")).unwrap_or_default();
        Some(format!("{row}the {} table", one_line(own.text.as_ref()?)))
    }

    /// Whether the client of `event` ended a wait without a row, after the change that it missed.
    pub fn waited_in_vain(&self, event: EventId, missed: EventId) -> bool {
        let table = self.own_event(missed).map(|own| &own.text);
        let report =
            |id, wanted| self.own_event(EventId(id)).filter(|own| own.spec.meaning == wanted);
        (missed.0..event.0).any(|id| {
            let answer = report(id, EventMeaning::Proceed).and(report(id + 1, EventMeaning::NoRow));
            answer.is_some_and(|own| own.client == self.client(event) && Some(&own.text) == table)
        })
    }

    /// The first piece of work that took effect again: the event, the work, and how often it has.
    pub fn duplicated(&self) -> Option<(EventId, Work, usize)> {
        let mut all = self.findings_so_far().filter_map(|f| match *f {
            Finding::Duplicate { event, job, subject } => Some((event, Work { job, subject })),
            _ => None,
        });
        let (event, work) = all.next()?;
        Some((event, work, 2 + all.filter(|other| other.1 == work).count()))
    }

    /// `$10 counted twice`, for the first duplicate work that has added a sum of money again.
    pub fn counted_twice(&self) -> Option<String> {
        self.first_counted_twice(&mut self.findings_so_far())
    }

    /// The same for one finding.
    pub fn counted_twice_at(&self, finding: &Finding) -> Option<String> {
        self.first_counted_twice(&mut std::iter::once(finding))
    }

    fn first_counted_twice(&self, findings: &mut dyn Iterator<Item = &Finding>) -> Option<String> {
        let mut duplicates =
            findings.filter(|finding| matches!(finding, Finding::Duplicate { .. })).peekable();
        self.run.compiled.scenario.currency.as_ref().and(duplicates.peek())?;
        let ledger = Ledger::of_sums(self.run);
        let harm = duplicates
            .filter_map(|finding| ledger.harm(self.run, finding))
            .find(|harm| harm.is_damage())?;
        Some(harm.words(self.run, &|client| self.name(client)))
    }

    /// `The job “mail” ran twice.` `how_often` can also be `again`.
    pub fn repeated(&self, event: EventId, Work { job, subject }: Work, how_often: &str) -> String {
        let what = self.work(job, subject);
        let whose = self.client(event).map_or("a".into(), |client| self.whose(client));
        let is_append = self.own_event(event).is_some_and(|own| own.is_append());
        match (job, subject) {
            (Work::UNNAMED, Subject::Row(_)) => {
                format!("{whose} retry applied the same statement {how_often}, this time to {what}")
            }
            (Work::UNNAMED, Subject::None) => {
                format!("{whose} retry applied the same update {how_often}")
            }
            (Work::UNNAMED, _) if is_append => format!("{what} was queued {how_often}"),
            (Work::UNNAMED, _) => format!("{what} was handled {how_often}"),
            _ => format!("{what} ran {how_often}"),
        }
    }

    /// Work that ran again in vain is the cost of a lock that only saves effort.
    pub fn ran_in_vain(&self) -> Option<String> {
        let Repeat { work, begun } = *self.judged.repeats.first()?;
        let (what, begun) = (self.work(work.job, work.subject), times(begun as usize));
        Some(format!("{what} was started {begun}, but it took effect only once."))
    }

    pub fn missed(&self, job: u16, subject: Subject) -> String {
        let verb = match (job, subject) {
            (Work::UNNAMED, Subject::Row(_)) => "finished",
            (Work::UNNAMED, _) => "handled",
            _ => "done",
        };
        let work = capital(&self.work(job, subject));
        let is_begun = self.judged.partly_done.contains(&Work { job, subject });
        let how = if is_begun { "only partly" } else { "never" };
        format!("{work} was {how} {verb}, and no client will get to it.")
    }

    pub fn first_missed(&self) -> Option<(u16, Subject)> {
        self.judged.findings.iter().find_map(|finding| match *finding {
            Finding::Missed { job, subject, .. } => Some((job, subject)),
            _ => None,
        })
    }

    /// Describes the first piece of missed work.
    pub fn missed_work(&self) -> Option<String> {
        let first = self.first_missed().map(|(job, subject)| self.missed(job, subject))?;
        let all = self.judged.verdict.missed_work.unwrap_or(0);
        Some(paragraph(&[Some(first), in_total(all, "pieces of work were missed")]))
    }

    pub fn lost_commit(&self, event: EventId, section: Section) -> String {
        let new = self.own_event(event).and_then(|own| own.other);
        let old = self.run.names().of_kind(NodeKind::Service).find(|server| Some(*server) != new);
        let [old, new] =
            [old, new].map(|server| server.map_or_else(|| self.service(), |s| self.name(s)));
        let whose = self.whose(section.client);
        format!("{old} accepted {whose} write, but {new} took over without that write.")
    }

    /// What a section did to tables and queues up to an event, as things that it wrote.
    pub fn written_rows(&self, section: Section, event: EventId) -> Vec<String> {
        let is_its = |id: &EventId| self.own_event(*id).and_then(OwnEvent::writer) == Some(section);
        let what =
            |id| self.row_of(id).unwrap_or_else(|| self.work(Work::UNNAMED, Subject::Message(id)));
        distinct((0..=event.0).map(EventId).take(self.events.len()).filter(is_its).map(what))
    }

    /// `Client A never made its write.`, for clients that ended after a failed write.
    pub fn unmade(&self) -> Option<String> {
        let clients = self.unmade_writers();
        let who = match clients[..] {
            [] => return None,
            [one] => return Some(format!("{} ended without making its write.", self.name(one))),
            [one, other] => and(&[self.name(one), self.name(other)]),
            _ => capital(&format!("{} clients", count(clients.len()))),
        };
        Some(format!("{who} ended without making their writes."))
    }

    pub fn luck(&self) -> Option<String> {
        let said = "But these tokens are random values without an order, so another seed ends differently.";
        self.is_lucky().then(|| said.into())
    }

    /// Quotes the final condition, with the values that break it.
    pub fn final_broken(&self) -> String {
        let text = one_line(self.run.compiled.scenario.final_condition.as_deref().unwrap_or(""));
        let condition = self.run.compiled.setup.final_condition.as_ref();
        let values = self.mentioned(condition, &self.judged.values);
        format!("The run ends with {values}, which breaks the condition {}.", quoted(&text))
    }
}

//! Tells what each line did to the data, in the order of time. That shows a cause for which no clue
//! looks, such as a decision on an old row, or a retry of a change that had arrived.

use lockscope_core::judge::{Ask, EventMeaning, OwnEvent, Testimony};
use lockscope_core::sim::{Event, EventId, Outcome, ProcId, Set, Table, What};
use lockscope_editor::mentions;
use lockscope_narrate::adversary::{and, capital};
use lockscope_narrate::{Loss, LossKind, amount, request_behind, span};

use super::scene::Scene;

type Clues = Table<EventId, String>;

const MOST_DEEDS: usize = 16;
/// A longer trail begins so many deeds before the first fault.
const BEFORE_FAULT: usize = 5;
const MOST_IN_SENTENCE: usize = 3;

/// Something that a client does or learns.
struct Deed {
    event: EventId,
    client: ProcId,
    /// `commits`. It is empty for a write that only a given step can name.
    does: String,
    sort: Sort,
    /// How often in a row its line does it.
    times: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sort {
    /// Only the first of its kind is told, so that polls do not fill the trail.
    Look,
    Change,
    /// A change of the cell or row with this number.
    Write(i64),
    /// A call without an answer. The client's next look is news again.
    Silence,
    /// It undoes the client's writes, and no line need ask for it.
    Rollback,
    /// A commit or a release. An end after it is no news.
    Close,
    End,
    /// No line asks for it.
    Fate,
}

impl Scene<'_> {
    /// The trail's sentences, with these clues in their places.
    pub fn trail(&self, told: Clues) -> Vec<String> {
        let mut all = self.deeds();
        // A client that never ends may repeat any line, so a repeat shows nothing then.
        let repeat = self.repeated_write(&all).filter(|own| !self.run.cut_off.contains(&own.0));
        let Some((client, line)) = repeat else { return self.sentences(all, told) };
        let name = self.name(client);
        let mut repeat = format!("Line {} takes effect more than once for {name}.", line + 1);
        all.retain(|deed| deed.sort != Sort::End);
        if all.len() > MOST_DEEDS {
            all.retain(|deed| deed.client == client);
            repeat += " The steps of the others are left out here.";
        }
        [vec![repeat], self.sentences(all, told)].concat()
    }

    /// The same for the clients on a cause's chain, up to the event that shows the harm.
    pub fn trail_of(&self, cast: &[ProcId], harm: EventId, told: Clues) -> Vec<String> {
        let mut all = self.deeds();
        all.retain(|deed| {
            cast.contains(&deed.client) && deed.event < harm && deed.sort != Sort::End
        });
        self.sentences(all, told)
    }

    fn sentences(&self, mut all: Vec<Deed>, mut told: Clues) -> Vec<String> {
        all.retain(|deed| !told.contains_key(&deed.event));
        all.dedup_by(|next, deed| {
            let is_same = (next.client, &next.does) == (deed.client, &deed.does)
                && self.asking_line(next) == self.asking_line(deed);
            deed.times += u32::from(is_same && deed.sort != Sort::Rollback);
            is_same
        });
        let fault = self.run.edit_events.iter().flatten().min();
        let calm = all.partition_point(|deed| Some(&deed.event) < fault);
        let first = calm.saturating_sub(BEFORE_FAULT).min(all.len().saturating_sub(MOST_DEEDS));
        let (shown, clues) = (&all[first..all.len().min(first + MOST_DEEDS)], told.clone());
        let turns = shown.chunk_by(|a, b| {
            a.client == b.client && !clues.keys().any(|clue| (a.event..b.event).contains(clue))
        });
        for deeds in turns.flat_map(|turn| turn.chunks(MOST_IN_SENTENCE)) {
            let clauses = Vec::from_iter(deeds.iter().map(|deed| self.clause(deed)));
            let name = capital(&self.name(deeds[0].client));
            told.insert(deeds[0].event, format!("{name} {}.", and(&clauses)));
        }
        if first > 0 {
            told.insert(EventId(0), "Earlier steps are left out here.".into());
        }
        if let Some(next) = all.get(first + MOST_DEEDS) {
            told.insert(next.event, "Later steps are left out here.".into());
        }
        told.into_values().collect()
    }

    /// A client, and the line with which it changes the same cell or row twice.
    fn repeated_write(&self, deeds: &[Deed]) -> Option<(ProcId, usize)> {
        let mut kept: Vec<(&Deed, usize)> = Vec::new();
        for deed in deeds {
            match deed.sort {
                Sort::Write(_) => kept.extend(self.asking_line(deed).map(|line| (deed, line))),
                Sort::Rollback => kept.retain(|write| write.0.client != deed.client),
                _ => {}
            }
        }
        let key = |&(deed, line): &(&Deed, usize)| (deed.client, deed.sort, line);
        let is_repeated = |one: &_| kept.iter().filter(|other| key(other) == *one).count() > 1;
        kept.iter().map(key).find(is_repeated).map(|(client, _, line)| (client, line))
    }

    /// The deeds that are worth telling.
    fn deeds(&self) -> Vec<Deed> {
        let (mut seen, mut last) = (Set::new(), Table::new());
        let mut all = Vec::from_iter(self.events().filter_map(|(id, event)| self.deed(id, event)));
        all.retain(|deed| match (last.insert(deed.client, deed.sort), deed.sort) {
            (before, Sort::Look) => {
                seen.insert((deed.client, deed.does.clone())) || before == Some(Sort::Silence)
            }
            (Some(Sort::Close), Sort::End) => false,
            _ => true,
        });
        all
    }

    fn clause(&self, deed: &Deed) -> String {
        let line = self.asking_line(deed);
        let code = line.map_or("", |line| self.code(deed.client, line));
        let does = match self.run.compiled.scenario.steps.keys().find(|step| mentions(code, step)) {
            _ if !deed.does.is_empty() => deed.does.clone(),
            Some(step) => format!("runs `{step}`"),
            None => "runs a given step".into(),
        };
        let does = if deed.times > 1 { format!("{does} {} times", deed.times) } else { does };
        does + &line.map(|line| format!(" (line {})", line + 1)).unwrap_or_default()
    }

    fn asking_line(&self, deed: &Deed) -> Option<usize> {
        if matches!(deed.sort, Sort::Fate | Sort::Rollback | Sort::End) {
            return None;
        }
        // Another task may have sent a request since the one that an answer belongs to.
        match self.run.record.event(deed.event).note() {
            Some(Testimony::Answer(..)) => self.line_of(deed.event),
            _ => self.line_of(request_behind(self.run, deed.event, deed.client)?.sent),
        }
    }

    /// Whether a client has acted as the holder since it last asked for the lock.
    fn has_used_lock(&self, client: ProcId, before: EventId) -> bool {
        let earlier = self.run.record.events[..before.0 as usize].iter().rev();
        let notes = earlier.filter(|event| event.node == client).filter_map(Event::note);
        let mut attempt =
            notes.take_while(|note| !matches!(note, Testimony::Ask { ask: Ask::Acquire, .. }));
        attempt.any(|note| matches!(note, Testimony::Believe(..)) || note.operation().is_some())
    }

    fn has_started(&self, node: ProcId, before: EventId) -> bool {
        let mut earlier = self.run.record.events[..before.0 as usize].iter();
        earlier.any(|event| event.node == node && matches!(event.what, What::Start))
    }

    fn deed(&self, id: EventId, event: &Event<Testimony>) -> Option<Deed> {
        let (sort, does) = match &event.what {
            What::End(0) => (Sort::End, "ends its program".into()),
            What::Crash(_) => (Sort::Fate, "goes down".into()),
            What::Restart => (Sort::Fate, "restarts".into()),
            What::Halt(..) if !self.has_started(event.node, id) => {
                (Sort::Fate, "starts late".into())
            }
            What::Halt(..) => (Sort::Fate, "is paused".into()),
            What::Note(Testimony::Own(own)) => row_deed(own)?,
            What::Note(Testimony::Answer(_, Ask::Release, Outcome::Ok))
                if !self.has_used_lock(event.node, id) =>
            {
                (Sort::Look, "cleans up after its attempt".into())
            }
            What::Note(Testimony::Believe(_, grant, _))
                if Loss::of(self.run, *grant)
                    .is_some_and(|loss| loss.event <= id || loss.kind == LossKind::NeverHeld) =>
            {
                (Sort::Change, "wrongly thinks that it has the lock".into())
            }
            What::Note(note) => self.cell_or_lock_deed(note)?,
            _ => return None,
        };
        let note = event.note();
        let client =
            note.and_then(|note| note.operation().map(|op| op.section.client).or(note.client()));
        Some(Deed { event: id, client: client.unwrap_or(event.node), does, sort, times: 1 })
    }

    fn cell_or_lock_deed(&self, note: &Testimony) -> Option<(Sort, String)> {
        let run = self.run;
        let cell = note.operation().map(|op| run.names().cell(op.cell));
        let is_hidden = run.compiled.scenario.hidden.iter().any(|name| Some(&**name) == cell);
        Some(match note {
            Testimony::Accept(..) if is_hidden => (Sort::Change, String::new()),
            _ if is_hidden => return None,
            Testimony::Accept(op, write, ..) => {
                (Sort::Write(op.cell.0.into()), format!("writes {}", amount(run, write.value)))
            }
            Testimony::Serve(_, _, value) => (Sort::Look, format!("reads {}", amount(run, *value))),
            Testimony::Reject(op, write, _) => {
                let token =
                    op.token.filter(|_| op.fenced).map(|token| format!(" with token {}", token.0));
                let what = write.map_or("call".into(), |(write, _)| {
                    format!("write of {}", amount(run, write.value))
                });
                (Sort::Look, format!("has its {what}{} rejected", token.unwrap_or_default()))
            }
            Testimony::Believe(..) => (Sort::Change, "gets the lock".into()),
            Testimony::Answer(_, Ask::List, _) => (Sort::Change, "lists the queue".into()),
            Testimony::Answer(_, Ask::Acquire, Outcome::Refused) => {
                (Sort::Look, "is refused the lock".into())
            }
            Testimony::Answer(_, _, Outcome::Timeout) => (Sort::Silence, "gets no answer".into()),
            Testimony::Answer(_, Ask::Release, Outcome::Ok) => {
                (Sort::Close, "releases the lock".into())
            }
            Testimony::Answer(_, Ask::Release, Outcome::Refused) => {
                (Sort::Look, "has its release refused".into())
            }
            _ => return None,
        })
    }
}

fn row_deed(own: &OwnEvent) -> Option<(Sort, String)> {
    let table = own.text.as_deref().unwrap_or_default();
    let row = format!("row {} of `{table}`", own.value.unwrap_or_default());
    let values = own.detail.iter().flat_map(|row| row.iter());
    let values = Vec::from_iter(values.map(|(name, value)| format!("{name} = {value}"))).join(", ");
    let with =
        |word| if values.is_empty() { row.clone() } else { format!("{row} {word} `{values}`") };
    Some(match own.spec.meaning {
        EventMeaning::Select => (Sort::Look, format!("finds {}", with("with"))),
        EventMeaning::NoRow => (Sort::Look, format!("finds no matching row in `{table}`")),
        EventMeaning::Skip => (Sort::Look, format!("skips the locked {row}")),
        EventMeaning::Conflict => (Sort::Look, format!("finds its key taken in `{table}`")),
        EventMeaning::RowWait => {
            (Sort::Look, "waits for a row that another transaction has locked".into())
        }
        EventMeaning::NoAnswer => (Sort::Silence, "gets no answer".into()),
        EventMeaning::Insert => (Sort::Change, format!("inserts {}", with("with"))),
        EventMeaning::Update => {
            (Sort::Write(own.value.unwrap_or_default()), format!("sets {}", with("to")))
        }
        EventMeaning::Delete => (Sort::Change, format!("deletes {row}")),
        EventMeaning::Commit => (Sort::Close, "commits".into()),
        EventMeaning::Deadlock => (Sort::Change, "is cancelled in a deadlock".into()),
        EventMeaning::Rollback => (Sort::Rollback, "has its transaction rolled back".into()),
        EventMeaning::IdleTimeout => {
            (Sort::Fate, format!("loses its session after being idle for {}", span(own.span?)))
        }
        _ => return None,
    })
}

//! Collects the extra lanes of a lesson that opens on the timing diagram: the time left on a lease,
//! a row's hold and a scheduled job. The lesson's terms select the lanes, and the run fills them.

use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_narrate::StoryTerms;

use super::coordinates::{Lane, Span};

/// A lane that a lesson has asked for.
#[derive(Clone, Debug)]
pub(super) struct StoryLane {
    pub name: String,
    /// Whether it is drawn above the clients with the lock, rather than below them with the data.
    pub is_above: bool,
}

/// How a period looks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Look {
    Plain,
    /// It belongs to a client.
    Owned(ProcId),
    Wrong,
}

/// A period in which a lane has one state.
#[derive(Clone, Debug)]
pub(super) struct Period {
    pub lane: Lane,
    pub span: Span,
    /// Its label, longest wording first.
    pub texts: Vec<String>,
    pub look: Look,
}

/// A period in which a lease counts down to one deadline. A renewal starts a new one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Countdown {
    pub lane: Lane,
    pub client: ProcId,
    pub span: Span,
    pub deadline: Micros,
}

/// A client's request to a lane above it.
#[derive(Clone, Debug)]
pub(super) struct Request {
    pub lane: Lane,
    pub client: ProcId,
    pub at: Micros,
    pub has_failed: bool,
    /// Its label, longest wording first. Empty if it would repeat the client's previous label.
    pub texts: Vec<String>,
}

impl Request {
    pub fn accepted(lane: Lane, client: ProcId, at: Micros, texts: Vec<String>) -> Request {
        Request { lane, client, at, has_failed: false, texts }
    }
}

/// A moment that gets a label above the lanes.
#[derive(Clone, Debug)]
pub(super) struct Note {
    pub at: Micros,
    pub texts: Vec<String>,
}

/// A lesson's extra lanes, and what they show.
#[derive(Clone, Default, Debug)]
pub(super) struct StoryFacts {
    /// [`Lane::Story`] has an index into these.
    pub lanes: Vec<StoryLane>,
    pub periods: Vec<Period>,
    pub countdowns: Vec<Countdown>,
    /// The most time that a lease ever has left.
    pub longest_lease: Micros,
    pub requests: Vec<Request>,
    pub notes: Vec<Note>,
}

impl StoryFacts {
    pub fn of(run: &Run) -> StoryFacts {
        let mut facts = StoryFacts::default();
        let Some(terms) = StoryTerms::of(run).filter(|terms| !terms.timing_parts.is_empty()) else {
            return facts;
        };
        facts.add_lease(run);
        facts.add_rows(run, terms);
        if let Some(schedule) = &terms.schedule {
            facts.add_job(run, schedule);
        }
        facts
    }

    /// Drops the facts after `now`, and ends the periods in progress there.
    pub fn cut_off(&mut self, now: Micros) {
        self.periods.retain_mut(|period| period.span.cut_off(now));
        self.countdowns.retain_mut(|countdown| countdown.span.cut_off(now));
        self.requests.retain(|request| request.at <= now);
        self.notes.retain(|note| note.at <= now);
    }

    pub fn add_lane(&mut self, name: &str, is_above: bool) -> Lane {
        self.lanes.push(StoryLane { name: name.into(), is_above });
        Lane::Story(self.lanes.len() - 1)
    }

    /// Adds a period to a lane, and cuts off the lane's previous period where the new one starts.
    pub fn begin(&mut self, lane: Lane, span: Span, texts: Vec<String>, look: Look) {
        if let Some(last) = self.periods.iter_mut().rfind(|period| period.lane == lane) {
            last.span.to = last.span.to.min(span.from);
        }
        self.periods.push(Period { lane, span, texts, look });
    }

    /// Adds a request, without its label if that repeats the same client's previous label.
    pub fn add_request(&mut self, mut request: Request) {
        let mut earlier = self.requests.iter().rev().filter(|other| other.client == request.client);
        let last_label = earlier.find(|other| !other.texts.is_empty()).map(|other| &other.texts);
        if last_label == Some(&request.texts) {
            request.texts.clear();
        }
        self.requests.push(request);
    }
}

//! Finds what in a run deserves a mark. A scene knows times and nodes, but no pixels.

pub(super) mod bars;
pub(super) mod broadcasts;
pub(super) mod consensus;
pub(super) mod crowd;
mod exchanges;
pub(super) mod folds;
pub(super) mod inbox;
pub(super) mod instant;
pub(super) mod keys;
pub(super) mod message_words;
pub(super) mod messages;
pub(super) mod model;
pub(super) mod names;
pub(super) mod plain_words;
pub(super) mod queue;
pub(super) mod retries;
pub(super) mod signs;
pub(super) mod spans;
pub(super) mod votes;

use consensus::{Decision, Lapse, ReplicationRound, RoleChange};
use crowd::MessageBundle;
use exchanges::Exchange;
use folds::Fold;
use lockscope_core::judge::Finding;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, Set, sort_by_key};
use model::{Bar, Flight, Stretch};
use queue::{QueueState, QueueWatch, Woken};
use spans::LaneSpans;
use votes::{HeldBy, VoteCount};

/// The scene: everything that a picture shows, without positions.
#[derive(Debug, Default)]
pub(super) struct Scene {
    pub flights: Vec<Flight>,
    pub bars: Vec<Bar>,
    pub spans: LaneSpans,
    pub folds: Vec<Fold>,
    /// The remainders of broken promises.
    pub broken: Vec<Bar>,
    /// Each server's records of a majority lock.
    pub held_by: Vec<HeldBy>,
    /// The clients' vote counts.
    pub vote_counts: Vec<VoteCount>,
    /// The retry delays of clients whose delays vary.
    pub retry_delays: Vec<Stretch>,
    /// The replication rounds of a consensus system.
    pub rounds: Vec<ReplicationRound>,
    pub decisions: Vec<Decision>,
    pub role_changes: Vec<RoleChange>,
    pub lapses: Vec<Lapse>,
    /// Queue states, watches and wake-up counts.
    pub queue_states: Vec<QueueState>,
    pub watches: Vec<QueueWatch>,
    pub woken: Vec<Woken>,
    /// Messages queued behind a held message, each paired with that message.
    behind: Vec<(EventId, EventId)>,
    /// Message bundles between a crowd and one server.
    pub bundles: Vec<MessageBundle>,
    /// Moments at which many messages are sent. They get extra room below.
    pub busy: Set<Micros>,
    /// The run has many clients.
    pub crowd: bool,
    /// The events of exchanges hidden in folds.
    pub quiet: Set<EventId>,
    /// The moments at which something is drawn, in order.
    pub moments: Vec<Micros>,
}

impl Scene {
    /// Builds the scene of a run.
    pub fn of(run: &Run) -> Scene {
        let slow = messages::slow(run);
        let (rounds, decisions, in_rounds) = consensus::rounds(run, slow);
        let bars = bars::bars(run);
        let mut scene = Scene {
            crowd: crowd::is_crowd(run),
            spans: LaneSpans::of(run, &bars),
            broken: bars::broken_promises(run, &bars),
            bars,
            held_by: votes::held_by(run),
            vote_counts: votes::vote_counts(run),
            retry_delays: retries::retry_delays(run),
            rounds,
            decisions,
            role_changes: consensus::role_changes(run),
            lapses: consensus::lapses(run),
            queue_states: queue::queue_states(run),
            watches: queue::watches(run),
            woken: queue::woken(run),
            ..Scene::default()
        };
        let broadcasts = broadcasts::broadcasts(run);
        let beats = consensus::heartbeats(run, slow);
        let mut hidden = scene.fold_time(run, exchanges::exchanges(run, &broadcasts), &beats);
        let late = consensus::lost_after_exit(run);
        for id in beats.iter().chain(in_rounds.iter()).chain(late.iter()) {
            hidden.insert(*id);
        }
        scene.flights = messages::flights(run, &hidden);
        scene.behind = consensus::hide_behind_held(run, slow, &mut scene.flights);
        scene.bundles = crowd::bundle_messages(run, &mut scene.flights);
        let busy = scene.bundles.iter().filter(|bundle| bundle.legs.len() > 3 && bundle.at_once);
        scene.busy = busy.map(|bundle| bundle.from).collect();
        broadcasts::share_labels(run, (&broadcasts, &scene.vote_counts), slow, &mut scene.flights);
        scene
    }

    /// Events that have no mark of their own, each with the event whose mark shows it.
    pub fn shared(&self) -> Vec<(EventId, EventId)> {
        let bundles = self.bundles.iter().map(|bundle| (bundle.event, &bundle.others));
        let rounds = self.rounds.iter().map(|round| (round.event, &round.others));
        let mut shared = self.behind.clone();
        for (event, others) in bundles.chain(rounds) {
            shared.extend(others.iter().map(|other| (*other, event)));
        }
        sort_by_key(&mut shared, |pair| *pair);
        shared
    }

    /// Finds the moments to draw and the stretches to fold. Returns the messages hidden in folds.
    fn fold_time(
        &mut self,
        run: &Run,
        mut exchanges: Vec<Exchange>,
        beats: &Set<MsgId>,
    ) -> Set<MsgId> {
        let mut routine = vec![false; run.record.messages.len()];
        for id in exchanges.iter().flat_map(|e| &e.messages).chain(beats.iter()) {
            routine[id.0 as usize] = true;
        }
        let said: Set<EventId> = exchanges.iter().flat_map(|e| e.events.iter().copied()).collect();
        let mut moments: Vec<Micros> = self.fixed_moments(run);
        moments.extend(run.record.events.iter().enumerate().filter_map(|(index, event)| {
            let hidden = event.message().is_some_and(|m| routine[m.0 as usize]);
            let hidden = hidden || said.contains(&EventId(index as u32));
            (!hidden && folds::is_drawn(event)).then_some(event.at)
        }));
        folds::keep_foldable(run, &mut exchanges, &mut moments);
        self.moments = moments;
        self.folds = folds::folds(run, &self.moments, &exchanges, beats, &self.retry_delays);
        self.quiet = exchanges.iter().flat_map(|e| e.events.iter().copied()).collect();
        let quiet = &self.quiet;
        self.vote_counts.retain(|count| !quiet.contains(&count.event));
        exchanges.iter().flat_map(|e| e.messages.iter().copied()).collect()
    }

    /// The moments that are always drawn, such as the ends of spans.
    fn fixed_moments(&self, run: &Run) -> Vec<Micros> {
        let mut moments = vec![Micros::ZERO, run.end];
        moments.extend(self.bars.iter().flat_map(|b| [b.from, b.to.min(run.end)]));
        moments.extend(self.spans.sections.iter().flat_map(|s| [s.from, s.to]));
        moments.extend(self.broken.iter().map(|b| b.to));
        moments.extend(self.held_by.iter().flat_map(|k| [k.from, k.to]));
        moments.extend(self.vote_counts.iter().filter_map(|t| t.good));
        moments.extend(self.lapses.iter().flat_map(|l| [l.heard, l.due]));
        let found = run.judgement.findings.iter().map(Finding::event);
        moments.extend(found.map(|e| run.record.event(e).at));
        moments
    }
}

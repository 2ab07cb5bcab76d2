//! How fast a run's time passes on screen. Messages take long enough to be read, and waits run faster.

use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, What, sort};
use lockscope_diagram::usual_travel;

use crate::traffic::Traffic;

/// How long a message with a label travels on screen, and how long a dot does.
const NEWS: Micros = Micros::from_millis(600);
const ROUTINE: Micros = Micros::from_millis(130);
/// A client's work takes at least this long on screen, so that the learner can pause it there.
const SHORTEST_WORK: Micros = Micros::from_millis(1800);
/// A wait runs at least this many times faster than real time.
const FAST: u64 = 3;
/// No wait takes longer than this on screen.
const LONGEST_WAIT: Micros = Micros::from_secs(5);
/// A shorter wait is over before anybody could read its speed.
const NOTABLE_WAIT: Micros = Micros::from_millis(1500);

/// The speed of real time, in the unit of [`Stretch::speed`].
const REAL: u64 = 1_000_000;

/// A span of time with one speed.
#[derive(Clone, Copy, Debug)]
struct Stretch {
    from: Micros,
    /// Simulated microseconds in a second on screen.
    speed: u64,
    /// The speed that the picture names, during a wait.
    fast_forward: Option<u32>,
}

/// The speed of time throughout a run.
#[derive(Debug)]
pub struct Tempo {
    stretches: Vec<Stretch>,
}

/// Something that slows time down while it lasts.
#[derive(Clone, Copy, PartialEq)]
struct Sight {
    from: Micros,
    to: Micros,
    speed: u64,
    /// It ends a wait.
    is_news: bool,
}

impl Sight {
    fn new(from: Micros, lasts: Micros, on_screen: Micros, is_news: bool) -> Sight {
        let speed = (lasts.0.saturating_mul(REAL) / on_screen.0.max(1)).max(1);
        Sight { from, to: from.plus(lasts), speed, is_news }
    }
}

impl Tempo {
    pub(crate) fn of(run: &Run, traffic: &[Traffic], is_crowd: bool) -> Tempo {
        let mut sights = sights(run, traffic, is_crowd);
        sights.retain(|sight| sight.from < sight.to);
        // A request to five servers is five equal sights.
        sights.dedup();
        let mut edges = vec![Micros::ZERO];
        edges.extend(sights.iter().flat_map(|sight| [sight.from, sight.to]));
        sort(&mut edges);
        edges.dedup();
        // For each edge: the lowest speed that anything asks for, and whether there is news.
        let mut asked = vec![(u64::MAX, false); edges.len()];
        for sight in &sights {
            let [from, to] = [sight.from, sight.to].map(|at| edges.partition_point(|e| *e < at));
            for (speed, has_news) in &mut asked[from..to] {
                (*speed, *has_news) = (sight.speed.min(*speed), *has_news || sight.is_news);
            }
        }
        let mut stretches = Vec::with_capacity(edges.len());
        for phase in asked.chunk_by(|one, next| one.1 == next.1) {
            let (first, is_wait) = (stretches.len(), !phase[0].1);
            let lasts = edges.get(first + phase.len()).unwrap_or(&run.end).since(edges[first]);
            let times = lasts.0.div_ceil(LONGEST_WAIT.0).max(FAST);
            let fast_forward = (is_wait && lasts >= NOTABLE_WAIT).then_some(times as u32);
            // Each heartbeat of a very long wait would slow it down again.
            let heeds = !is_wait || times == FAST;
            for (from, (speed, _)) in edges[first..].iter().zip(phase) {
                let speed =
                    if heeds { times.saturating_mul(REAL).min(*speed) } else { times * REAL };
                stretches.push(Stretch { from: *from, speed, fast_forward });
            }
        }
        Tempo { stretches }
    }

    fn index(&self, at: Micros) -> usize {
        self.stretches.partition_point(|stretch| stretch.from <= at).saturating_sub(1)
    }

    /// The simulated time after this many milliseconds on screen.
    pub fn after(&self, at: Micros, millis: f64) -> Micros {
        let (mut at, mut left) = (at, (millis * 1000.0) as u64);
        for index in self.index(at)..self.stretches.len() {
            let speed = self.stretches[index].speed;
            let reach = at.plus(Micros(left.saturating_mul(speed).div_ceil(REAL)));
            match self.stretches.get(index + 1).filter(|next| next.from < reach) {
                Some(next) => {
                    left = left.saturating_sub(next.from.since(at).0 * REAL / speed);
                    at = next.from;
                }
                None => return reach,
            }
        }
        at
    }

    /// The milliseconds on screen from one time to a later one.
    pub fn millis_between(&self, from: Micros, to: Micros) -> u64 {
        let stretches = &self.stretches[self.index(from)..=self.index(to.max(from))];
        let ends = stretches.iter().skip(1).map(|next| next.from).chain([to]);
        let each = stretches.iter().zip(ends);
        each.map(|(one, end)| end.since(one.from.max(from)).0 * REAL / one.speed).sum::<u64>()
            / 1000
    }

    /// How many times faster than real time a wait runs, if this time lies in one.
    pub fn fast_forward(&self, at: Micros) -> Option<u32> {
        self.stretches[self.index(at)].fast_forward
    }
}

fn sights(run: &Run, traffic: &[Traffic], is_crowd: bool) -> Vec<Sight> {
    let (record, usual) = (&run.record, usual_travel(run));
    let mut sights = Vec::new();
    for (message, kind) in record.messages.iter().zip(traffic) {
        let (on_screen, is_news) = match kind {
            Traffic::News => (if is_crowd { Micros(NEWS.0 / 2) } else { NEWS }, true),
            Traffic::Routine if !is_crowd => (ROUTINE, false),
            Traffic::Routine | Traffic::Hidden => continue,
        };
        let sent = record.event(message.sent).at;
        sights.push(Sight::new(sent, usual, on_screen, is_news));
        let late = message.delivered.map(|event| record.event(event).at);
        if let Some(arrives) = late.filter(|arrives| *arrives > sent.plus(usual)) {
            sights.push(Sight::new(arrives.since(usual), usual, on_screen, is_news));
        }
    }
    if !is_crowd {
        add_work(run, &mut sights);
    }
    sights
}

/// Adds each short piece of work, without the pauses in it. Long work is a wait like any other.
fn add_work(run: &Run, sights: &mut Vec<Sight>) {
    // For each node: the index of its latest work, and how much of it a pause has left.
    let mut latest = vec![(usize::MAX, Micros::ZERO); run.names().nodes.len()];
    for event in &run.record.events {
        let (index, left) = &mut latest[usize::from(event.node.0)];
        let sight = match (&event.what, sights.get_mut(*index)) {
            (What::Work(span), _) if span.0 < FAST * SHORTEST_WORK.0 => {
                Sight::new(event.at, *span, SHORTEST_WORK, true)
            }
            (What::Halt(..) | What::Crash(_), Some(work)) if event.at < work.to => {
                (*left, work.to) = (work.to.since(event.at), event.at);
                continue;
            }
            (What::Resume, Some(work)) => {
                Sight { from: event.at, to: event.at.plus(std::mem::take(left)), ..*work }
            }
            _ => continue,
        };
        *index = sights.len();
        sights.push(sight);
    }
}

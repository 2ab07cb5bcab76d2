//! A search: which work comes next, what it has found, and when it ends.

use std::cmp::Reverse;

use lockscope_core::run::{Run, compile};
use lockscope_core::sim::{Micros, sort_by_key};
use lockscope_core::systems::Registry;

use crate::agenda::Agenda;
use crate::brief::Brief;
use crate::cause::Cause;
use crate::counted_loop::CountedLoop;
use crate::faults::Kind;
use crate::job::{Attack, Job, Lead, Rank, Reply, Task, Turn};
use crate::outcome::{Gap, SearchOutcome};
use crate::queue::Queue;
use crate::work::Work;

const MOST_SAMPLES: usize = 3;
/// Once an attack is known, several faults get so many events to show a flaw of the program's own.
/// So do the later rounds of loops.
const FURTHER_EVENTS: u64 = 10_000_000;

/// A search before, during or after its work. It tries no fault, then one, then more, and ends with
/// the first number that shows a flaw of the program's [own](Cause::Own).
pub struct Search {
    /// What was asked.
    pub brief: Brief,
    /// The attacks so far, the best first. With a single fault, there is one for each kind and cause.
    pub attacks: Vec<Attack>,
    /// The first run that meets one of the target's [watched](crate::Target::watched) conditions.
    pub noticed: Option<Attack>,
    /// The number of faults that the search is trying, or tried last.
    pub faults: usize,
    /// The kinds that have a place in a run without faults.
    pub applicable: Vec<Kind>,
    /// The longest fault, unless it must outlast a loop.
    pub longest: Micros,
    /// How long a fault can outlast a loop before some run meets the simulator's limit.
    pub outlasted: Option<Micros>,
    /// A loop that no fault has outlasted.
    pub counted_loop: Option<CountedLoop>,
    /// The search for a flaw of the program's own ended after this percentage of its present work.
    pub gave_up_at: Option<u64>,
    /// The run without a fault has more rounds of a loop than several faults are tried in.
    pub has_long_loop: bool,
    /// The fewest faults for which the budget for loops ran out before the last round.
    pub rounds_left_out: Option<usize>,
    work: Work,
    sampled_runs: u64,
    samples: Vec<(usize, Attack)>,
    agenda: Agenda,
    queue: Queue,
    /// The events that fewer faults took.
    events_before: u64,
    /// The events that several faults have taken since the first attack.
    further_events: u64,
    /// The events that this number of faults has taken in later rounds.
    events_in_rounds: u64,
}

impl Search {
    /// A search that has tried nothing.
    pub fn new(brief: Brief) -> Search {
        let mut queue = Queue::default();
        let survey = |target| (target, Lead::new(Task::Survey, 1, 1));
        queue.fill((0..brief.targets.len()).map(survey).collect());
        Search {
            brief,
            attacks: Vec::new(),
            noticed: None,
            faults: 0,
            applicable: Vec::new(),
            longest: Micros::ZERO,
            outlasted: None,
            counted_loop: None,
            gave_up_at: None,
            has_long_loop: false,
            rounds_left_out: None,
            work: Work::default(),
            sampled_runs: 0,
            samples: Vec::new(),
            agenda: Agenda::default(),
            queue,
            events_before: 0,
            further_events: 0,
            events_in_rounds: 0,
        }
    }

    /// The runs that were judged.
    pub fn runs(&self) -> u64 {
        self.work.runs
    }

    /// How many of those runs were unreduced or random.
    pub fn sampled_runs(&self) -> u64 {
        self.sampled_runs
    }

    /// The events that were simulated.
    pub fn events(&self) -> u64 {
        self.work.events
    }

    /// The runs that reached the simulator's limit of events or instructions, and so have no result.
    pub fn cut_short(&self) -> u64 {
        self.work.cut_short
    }

    /// Some of the single faults that the scenario withstood, the most disturbing first.
    pub fn samples(&self) -> impl Iterator<Item = &Attack> {
        self.samples.iter().map(|sample| &sample.1)
    }

    /// Whether nothing is left to try.
    pub fn is_complete(&self) -> bool {
        self.queue.is_empty()
    }

    /// Whether the search is complete, or has used its budget.
    pub fn is_over(&self) -> bool {
        self.is_complete() || self.work.events > self.brief.budget && !self.queue.is_shrinking()
    }

    /// The result so far.
    pub fn outcome(&self) -> SearchOutcome {
        if !self.attacks.is_empty() {
            return SearchOutcome::Broken;
        }
        self.gap().map_or(SearchOutcome::Withstood, SearchOutcome::Undecided)
    }

    /// Why a search without an attack is undecided. Pairs of faults are never tried in all rounds
    /// of a loop, so leaving out more of them is no gap.
    fn gap(&self) -> Option<Gap> {
        if !self.is_over() {
            Some(Gap::Stopped)
        } else if let Some(counted) = self.counted_loop {
            Some(Gap::CountedLoop(counted))
        } else if !self.is_complete() {
            Some(Gap::Budget)
        } else if self.work.cut_short > 0 {
            Some(Gap::RunsCutShort)
        } else if self.work.undecided > 0 {
            Some(Gap::UndecidedRuns)
        } else {
            (self.rounds_left_out == Some(1)).then_some(Gap::LaterRounds)
        }
    }

    /// Whether the scenario has withstood everything that the brief allows.
    pub fn has_passed(&self) -> bool {
        matches!(self.outcome(), SearchOutcome::Withstood)
    }

    /// Whether an attack shows a flaw that a correct lock does not have.
    pub fn has_own_flaw(&self) -> bool {
        self.attacks.first().is_some_and(|best| best.cause == Cause::Own)
    }

    /// The events that later rounds may still take. `None` if they have taken too many.
    fn left_for_rounds(&self) -> Option<u64> {
        let most = if self.attacks.is_empty() { u64::MAX } else { FURTHER_EVENTS };
        self.brief.events_for_rounds().min(most).checked_sub(self.events_in_rounds)
    }

    /// The cost of the finished jobs, and of all that will be done.
    fn progress(&self) -> (u64, u64) {
        let ((done, all), rounds) = (self.queue.progress(), self.queue.cost_of(Task::is_in_rounds));
        (done, all - rounds.saturating_sub(self.left_for_rounds().unwrap_or(0)))
    }

    /// An estimate of the finished part of this number of faults.
    pub fn percent(&self) -> u64 {
        let (done, all) = self.progress();
        let ordered = share(100, done, all);
        if all == 0 { 100 } else { ordered.max(share(100, self.further_events, FURTHER_EVENTS)) }
    }

    /// An estimate of the time left for this number of faults, in the unit of the time so far.
    pub fn time_left(&self, spent: u64) -> u64 {
        let ((done, all), events) = (self.progress(), self.work.events);
        let mut left = share((events - self.events_before).max(1), all - done, done);
        if self.further_events > 0 {
            left = left.min(FURTHER_EVENTS.saturating_sub(self.further_events));
        }
        share(spent, left.min(self.brief.budget.saturating_sub(events)), events)
    }

    /// Simulates an attack from its edits, as a link or a command would.
    pub fn run_of(&self, attack: &Attack) -> Option<Run> {
        let scenario = &self.brief.targets.get(attack.target)?.scenario;
        compile(scenario, &attack.edits, &Registry::standard()).ok().map(Run::of)
    }

    /// `None` until further replies have come, and when the search is over.
    pub fn next_job(&mut self) -> Option<Job> {
        if self.is_over() { None } else { self.queue.next_job() }
    }

    /// Takes the reply to any job, also to one that has become needless.
    pub fn take(&mut self, reply: Reply) {
        self.queue.store(reply);
        while !self.is_over()
            && let Some((job, reply)) = self.queue.next_reply()
        {
            self.work = self.work + reply.work;
            // The end of the budget may have ended the job early, so it stays open.
            if !self.is_over() {
                self.queue.finish();
            }
            self.count(&job, reply);
            if job.task.is_in_rounds() && self.left_for_rounds().is_none() {
                self.rounds_left_out.get_or_insert(self.faults);
                self.queue.retain(|_, task| !task.is_in_rounds());
            }
            if self.further_events > FURTHER_EVENTS && !self.queue.is_shrinking() {
                let (done, all) = self.queue.progress();
                self.gave_up_at = (done < all).then(|| share(100, done, all));
                self.queue.retain(|_, _| false);
                return;
            }
            self.plan();
        }
    }

    /// Gives the queue the work that has become due.
    fn plan(&mut self) {
        loop {
            let wants_pairs = self.brief.depth() > 1 && self.attacks.is_empty();
            let agenda = &mut self.agenda;
            self.queue.add_first_pairs(|| if wants_pairs { agenda.first_pairs() } else { vec![] });
            if !self.is_complete() || self.has_own_flaw() || self.faults == self.brief.depth() {
                return;
            }
            self.faults += 1;
            self.events_before = self.work.events;
            self.events_in_rounds = 0;
            self.queue.fill(self.agenda.work(&self.brief, self.faults));
        }
    }

    fn count(&mut self, job: &Job, reply: Reply) {
        self.longest = self.longest.max(Micros(reply.longest_us));
        self.outlasted = self.outlasted.into_iter().chain(reply.outlasted_us.map(Micros)).min();
        self.counted_loop = self.counted_loop.or(reply.counted_loop);
        if job.task.is_sample() {
            self.sampled_runs += reply.work.runs;
        }
        if job.task.is_in_rounds() {
            self.events_in_rounds += reply.work.events;
        }
        if self.faults > 1 && !self.attacks.is_empty() {
            self.further_events += reply.work.events;
        }
        for lead in reply.leads.into_iter().filter(|lead| lead.places > 0) {
            match lead.task {
                Task::Single(kind) => self.applicable.push(kind),
                Task::Rounds(Turn::Longest, _) => self.has_long_loop = true,
                _ => {}
            }
            self.agenda.add_lead(job.target, lead);
        }
        reply.openings.into_iter().for_each(|one| self.agenda.add_opening(job.target, one));
        self.samples.extend(reply.samples);
        sort_by_key(&mut self.samples, |(novelty, attack)| {
            // A late start says less about a program than the faults that it has to survive.
            let is_extra = attack.faults.iter().all(|fault| self.brief.extra(fault.kind).is_some());
            (is_extra, attack.target, Reverse(*novelty))
        });
        // Samples with the same novelty are mostly the same story.
        self.samples.dedup_by_key(|sample| sample.0);
        self.samples.truncate(MOST_SAMPLES);
        for (rank, strikes) in reply.findings {
            if self.is_news(job.target, rank, &Vec::from_iter(strikes.iter().map(|s| s.kind))) {
                self.queue.push_front(job.target, Task::Shrink(strikes));
            }
        }
        reply.attack.into_iter().for_each(|attack| self.add_attack(attack));
    }

    /// Whether an attack with faults of these kinds says something that no known one does.
    fn is_news(&self, target: usize, rank: Rank, kinds: &[Kind]) -> bool {
        if rank.goal >= self.brief.targets[target].goals.len() {
            return self.noticed.is_none() && rank.cause == Cause::Own;
        }
        let covers = |known: &Attack| match kinds {
            _ if kinds.len() < known.faults.len() && rank.cause <= known.cause => false,
            _ if self.brief.wants_one => known.goal <= Some(rank.goal) || kinds.len() > 1,
            [] | [_] => {
                (known.kind(), known.cause) == (kinds.first().copied(), rank.cause)
                    && known.goal <= Some(rank.goal)
            }
            _ => known.cause <= rank.cause,
        };
        !self.attacks.iter().any(covers)
    }

    fn add_attack(&mut self, attack: Attack) {
        let (cause, goal) = (attack.cause, attack.goal.unwrap_or_default());
        let kinds = Vec::from_iter(attack.faults.iter().map(|fault| fault.kind));
        if !self.is_news(attack.target, Rank { cause, goal }, &kinds) {
            return;
        }
        if goal >= self.brief.targets[attack.target].goals.len() {
            self.noticed = Some(attack);
            return;
        }
        let wants_one = self.brief.wants_one;
        if cause == Cause::Own {
            self.queue.retain(|target, task| match *task {
                Task::Shrink(_) => true,
                // A pair from before the last single faults is the fewest only if they all fail.
                Task::Single(_) | Task::Outlast if kinds.len() > 1 => true,
                Task::Rounds(turn, _) if turn.faults() < kinds.len() => true,
                Task::Single(kind) | Task::Rounds(Turn::Longest, kind) => match kinds == [kind] {
                    // Another place may meet an earlier goal.
                    true => goal > 0 && target == attack.target,
                    false => !wants_one && !kinds.is_empty(),
                },
                _ => false,
            });
        }
        self.attacks.retain(|old| {
            let is_replaced = match old.faults.len() {
                1 => (old.kind(), old.cause) == (attack.kind(), cause) && kinds.len() == 1,
                count => old.cause >= cause && count > kinds.len(),
            };
            !wants_one && !is_replaced
        });
        self.attacks.push(attack);
        sort_by_key(&mut self.attacks, |one| (one.cause, one.goal, one.kind()));
    }
}

fn share(whole: u64, part: u64, of: u64) -> u64 {
    let exact = u128::from(whole) * u128::from(part) / u128::from(of.max(1));
    u64::try_from(exact).unwrap_or(u64::MAX)
}

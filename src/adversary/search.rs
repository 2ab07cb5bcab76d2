//! Divides a search into jobs, and collects their replies.
//!
//! The search takes replies in the order of their jobs. So its result does not depend on the number
//! or the speed of the attackers.

use std::cmp::Reverse;
use std::collections::VecDeque;

use lockscope_core::run::{Run, compile};
use lockscope_core::sim::{Micros, Set, sort_by_key};
use lockscope_core::systems::Registry;

use crate::brief::Brief;
use crate::faults::Kind;
use crate::job::{Attack, Job, Lead, Reply, Task, Work};

/// A job's places times the events of one run. Such a job takes some milliseconds.
const JOB_SIZE: usize = 10_000;
/// A fine place has about so many times the lengths of a coarse one.
const FINE_COST: usize = 10;
/// The most jobs whose replies the search has not taken.
const MOST_OPEN: usize = 256;
const MOST_SAMPLES: usize = 3;

/// A search before, during or after its work. It tries no fault, then one, then more, and ends with
/// the first number that meets a goal.
pub struct Search {
    /// What was asked.
    pub brief: Brief,
    /// The attacks so far, the best first. With a single fault, there is one for each kind that works.
    pub attacks: Vec<Attack>,
    /// The number of faults that the search is trying, or tried last.
    pub faults: usize,
    /// The kinds that have a place in a run without faults.
    pub applicable: Vec<Kind>,
    /// The longest fault.
    pub longest: Micros,
    work: Work,
    samples: Vec<(usize, Attack)>,
    /// The work for this number of faults, each with its target.
    waiting: VecDeque<(usize, Lead)>,
    /// The first place of the front lead that no job has.
    next_place: usize,
    /// The jobs that are handed out, each with its weight.
    open: VecDeque<(Job, u64, Option<Reply>)>,
    next_number: u64,
    /// The work for the next number of faults.
    leads: Vec<(usize, Lead)>,
    fingerprints: Set<(usize, u64)>,
    /// The weight of the finished jobs, and of all jobs, for this number of faults.
    progress: (u64, u64),
    /// The events that fewer faults took.
    events_before: u64,
}

impl Search {
    /// A search that has tried nothing.
    pub fn new(brief: Brief) -> Search {
        let survey = Lead { task: Task::Survey, places: 1, events: 1, fingerprint: 0, novelty: 0 };
        Search {
            attacks: Vec::new(),
            faults: 0,
            applicable: Vec::new(),
            longest: Micros::ZERO,
            work: Work::default(),
            samples: Vec::new(),
            waiting: (0..brief.targets.len()).map(|target| (target, survey)).collect(),
            next_place: 0,
            open: VecDeque::new(),
            next_number: 0,
            leads: Vec::new(),
            fingerprints: Set::new(),
            progress: (0, brief.targets.len() as u64),
            events_before: 0,
            brief,
        }
    }

    /// The runs that were judged.
    pub fn runs(&self) -> u64 {
        self.work.runs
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
        self.waiting.is_empty() && self.open.is_empty()
    }

    /// Whether the search is complete, or has used its budget.
    pub fn is_over(&self) -> bool {
        self.is_complete() || self.work.events > self.brief.budget
    }

    /// Whether the scenario has withstood everything that the brief allows.
    pub fn has_passed(&self) -> bool {
        self.is_complete() && self.attacks.is_empty() && self.work.cut_short == 0
    }

    /// An estimate of the finished part of this number of faults.
    pub fn percent(&self) -> u64 {
        (self.progress.0 * 100).checked_div(self.progress.1).unwrap_or(100)
    }

    /// An estimate of the time left for this number of faults, in the unit of the time so far.
    pub fn time_left(&self, spent: u64) -> u64 {
        let share = |whole: u64, part: u64, of: u64| {
            let exact = u128::from(whole) * u128::from(part) / u128::from(of.max(1));
            u64::try_from(exact).unwrap_or(u64::MAX)
        };
        let ((done, all), events) = (self.progress, self.work.events);
        let left = share((events - self.events_before).max(1), all - done, done);
        share(spent, left.min(self.brief.budget.saturating_sub(events)), events)
    }

    /// Simulates an attack from its edits, as a link or a command would.
    pub fn run_of(&self, attack: &Attack) -> Option<Run> {
        let scenario = &self.brief.targets.get(attack.target)?.scenario;
        compile(scenario, &attack.edits, &Registry::standard()).ok().map(Run::of)
    }

    /// `None` until further replies have come, and when the search is over.
    pub fn next_job(&mut self) -> Option<Job> {
        if self.is_over() || self.open.len() >= MOST_OPEN {
            return None;
        }
        let (target, lead) = *self.waiting.front()?;
        let size = match lead.task {
            Task::Combine(_, 1) => JOB_SIZE / (lead.events as usize).max(1),
            Task::Single(_) | Task::Open => JOB_SIZE / FINE_COST / (lead.events as usize).max(1),
            _ => 1,
        };
        let places = self.next_place..lead.places.min(self.next_place + size.max(1));
        self.next_place = places.end % lead.places;
        if self.next_place == 0 {
            self.waiting.pop_front();
        }
        let weight = places.len() as u64 * weight_of_place(&lead);
        let job = Job { number: self.next_number, target, task: lead.task, places };
        self.next_number += 1;
        self.open.push_back((job.clone(), weight, None));
        Some(job)
    }

    /// Takes the reply to any job, also to one that has become needless.
    pub fn take(&mut self, reply: Reply) {
        if let Some(open) = self.open.iter_mut().find(|open| open.0.number == reply.number) {
            open.2 = Some(reply);
        }
        while !self.is_over()
            && let Some(reply) = self.open.front_mut().and_then(|open| open.2.take())
        {
            self.work = self.work + reply.work;
            // The job may have ended early, so it stays open.
            if self.is_over() && reply.attack.is_none() {
                return;
            }
            let Some((job, weight, _)) = self.open.pop_front() else { return };
            self.progress.0 += weight;
            self.count(&job, reply);
            while self.is_complete()
                && self.attacks.is_empty()
                && self.faults < self.brief.most_faults
            {
                self.add_a_fault();
            }
        }
    }

    fn count(&mut self, job: &Job, reply: Reply) {
        self.longest = self.longest.max(Micros(reply.longest_us));
        for lead in reply.leads.into_iter().filter(|lead| lead.places > 0) {
            if let Task::Single(kind) = lead.task {
                self.applicable.push(kind);
            }
            if job.task == Task::Survey || self.fingerprints.insert((job.target, lead.fingerprint))
            {
                self.leads.push((job.target, lead));
            }
        }
        self.samples.extend(reply.samples);
        sort_by_key(&mut self.samples, |(novelty, attack)| (attack.target, Reverse(*novelty)));
        // Samples with the same novelty are mostly the same story.
        self.samples.dedup_by_key(|sample| sample.0);
        self.samples.truncate(MOST_SAMPLES);
        if let Some(attack) = reply.attack {
            self.add_attack(job, attack);
        }
    }

    fn add_attack(&mut self, found_by: &Job, attack: Attack) {
        let goal = attack.goal;
        let wants_one = self.brief.wants_one;
        let is_needed = |target, task| {
            let may_improve = task == found_by.task && goal > Some(0);
            matches!(task, Task::Single(_))
                && match wants_one {
                    true => may_improve && target == found_by.target,
                    false => may_improve || task != found_by.task,
                }
        };
        if self.waiting.front().is_some_and(|front| !is_needed(front.0, front.1.task)) {
            self.next_place = 0;
        }
        self.waiting.retain(|waiting| is_needed(waiting.0, waiting.1.task));
        self.open.retain(|open| is_needed(open.0.target, open.0.task));
        self.weigh();
        self.attacks.retain(|other| other.kind() != attack.kind() || other.goal <= goal);
        if self.attacks.iter().all(|other| other.kind() != attack.kind()) {
            self.attacks.push(attack);
        }
        sort_by_key(&mut self.attacks, |attack| (attack.goal, attack.kind()));
    }

    fn add_a_fault(&mut self) {
        self.faults += 1;
        // What disturbs most comes first, so that a stopped search has tried it.
        sort_by_key(&mut self.leads, |(target, lead)| {
            (
                lead.task == Task::Open,
                lead.task == Task::Single(Kind::LateStart),
                *target,
                Reverse(lead.novelty),
            )
        });
        let mut repeats = Vec::new();
        for &(target, mut lead) in &self.leads {
            if let (Task::Combine(opening, _), 3) = (lead.task, self.faults) {
                repeats.push((target, Lead { task: Task::Repeat(opening), places: 1, ..lead }));
                lead.task = Task::Combine(opening, 2);
            }
            self.waiting.push_back((target, lead));
        }
        repeats.into_iter().rev().for_each(|repeat| self.waiting.push_front(repeat));
        self.leads.retain(|(_, lead)| matches!(lead.task, Task::Combine(..)));
        (self.progress.0, self.events_before) = (0, self.work.events);
        self.weigh();
    }

    fn weigh(&mut self) {
        let waiting =
            self.waiting.iter().map(|(_, lead)| lead.places as u64 * weight_of_place(lead));
        let open = self.open.iter().map(|open| open.1);
        let front = self.waiting.front().map_or(0, |front| weight_of_place(&front.1));
        self.progress.1 =
            self.progress.0 + waiting.chain(open).sum::<u64>() - self.next_place as u64 * front;
    }
}

/// A guess at the cost of one place, in no unit.
fn weight_of_place(lead: &Lead) -> u64 {
    let runs = match lead.task {
        Task::Single(kind) if kind.has_length() => FINE_COST * FINE_COST,
        Task::Open => FINE_COST,
        Task::Combine(_, 2) => lead.places,
        _ => 1,
    };
    u64::from(lead.events) * runs as u64
}

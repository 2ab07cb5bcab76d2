//! Lists the first faults of a combination, each with what its run offers to further ones.

use crate::finding::Findings;
use crate::job::{Job, Opening, Reply};
use crate::lengths::lengths;
use crate::longest_accepted::longest_accepted;
use crate::places::places;
use crate::schedule::{Probe, Schedule};
use crate::shrink::attack;
use crate::strike::Grain;
use crate::survey::{COARSE_LENGTHS, Survey};
use crate::trace::Trace;

/// Lists each place with each of its lengths, unless that fault is an attack by itself.
pub(crate) fn open(
    survey: &Survey,
    job: &Job,
    grain: Grain,
    findings: &mut Findings<'_>,
    reply: &mut Reply,
) {
    let (arena, is_repeat) = (&survey.arena, grain == Grain::Repeats);
    let (mut fork, mut past) = (arena.start(), Trace::default());
    for &place in &(if is_repeat { &survey.repeats } else { &survey.coarse })[job.places.clone()] {
        arena.counted(&mut fork.world, |w| past.follow(w, place.at, Some(&mut fork.referee)));
        let open = Schedule::default().with(&fork, arena.longest_at(place));
        // Only fingerprints from the start compare, so each continues that of the past.
        let longest = open.probe(arena, past.sequel());
        let ends = lengths(arena, &longest, open.strikes[0], Grain::Coarse);
        let ends = longest_accepted(arena, &fork, place).into_iter().chain(ends);
        let shorter =
            ends.map(|length| open.with_end(arena, 0, length).probe(arena, past.sequel()));
        let mut sample = (0, place);
        for probe in shorter.chain([longest]) {
            let mut shapes = survey.shapes.clone();
            let novelty = probe.trace.steps.iter().filter(|s| shapes.insert(s.shape.sum())).count();
            let opening = opening(survey, &probe, fork.world.cost(), novelty);
            if !findings.judge(probe.ended) {
                reply.openings.push(Opening { is_repeat, ..opening });
                sample = if novelty > sample.0 { (novelty, opening.strike) } else { sample };
            }
            if findings.is_done() {
                return;
            }
        }
        if sample.0 > 0 && !is_repeat {
            reply.samples.push((sample.0, attack(arena, job.target, &[sample.1], None)));
        }
    }
}

fn opening(survey: &Survey, probe: &Probe, events_before: u32, novelty: usize) -> Opening {
    let (arena, strike) = (&survey.arena, probe.ended.strikes[0]);
    let is_longest = strike == arena.longest_at(strike);
    let [next, repeats] = [Grain::Coarse, Grain::Repeats].map(|grain| match arena.limits.depth() {
        1 => Vec::new(),
        _ => places(arena, probe, &survey.coarse, grain),
    });
    let lengths = |has_length| if has_length { COARSE_LENGTHS / 2 } else { 1 };
    let runs: u64 = next.iter().map(|place| lengths(place.kind.has_length())).sum();
    let who = [strike.node, strike.peer().unwrap_or(strike.node)].map(|node| node.0.into());
    let marks = who.into_iter().chain([strike.kind as u64, is_longest.into()]);
    Opening {
        strike,
        is_longest,
        has_lengths: next.iter().chain([&strike]).any(|one| one.kind.has_length()),
        is_repeat: false,
        places: [next.len(), repeats.len()],
        events: u64::from(probe.ended.world.cost() - events_before),
        runs: lengths(is_longest && strike.kind.has_length()) * runs / next.len().max(1) as u64,
        fingerprint: marks.fold(probe.trace.fingerprint, |all, mark| all.with(mark)).sum(),
        novelty,
    }
}

//! Every press on the cluster is an ordinary edit, and does what its button says.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options, Side};
use lockscope_core::run::event;
use lockscope_core::sim::Micros;

use super::support::buttons;
use crate::run::random_scripts::script;
use crate::support::{Case, Draws, race, seeds};

/// Presses a button, and returns the time at which that shows.
fn press(case: &mut Case, cluster: &Cluster, act: Act, moment: Moment) -> Option<Micros> {
    let (edits, at) = act.apply(cluster.run(), &case.edits, moment)?;
    case.edits = edits;
    Some(at)
}

fn offered(cluster: &Cluster, moment: Moment) -> Vec<(String, Act)> {
    // A wire has its scissors while the learner chooses a partition.
    let modes = [None, Some(Side::default())].map(|side| Options { side, ..Options::default() });
    let all = modes.iter().flat_map(|options| buttons(&cluster.picture(moment, options)));
    all.filter(|(_, act)| !matches!(act, Act::Choose(_))).collect()
}

#[test]
fn a_press_keeps_the_past_and_turns_its_button_into_the_opposite() {
    for seed in seeds(80) {
        let (mut case, mut draws, mut now) = (script(seed), Draws::new(seed), Micros::ZERO);
        for _ in 0..4 {
            let cluster = Cluster::of(Rc::new(case.run()));
            now = now.plus(Micros(draws.up_to(1_500_000)));
            let moment = Moment::at(cluster.run(), now);
            let all = offered(&cluster, moment);
            let (name, act) = &all[draws.up_to(all.len() as u64 - 1) as usize];
            let is_over = now >= cluster.run().end;
            let Some(at) = press(&mut case, &cluster, *act, moment).filter(|_| !is_over) else {
                break;
            };
            let after = Cluster::of(Rc::new(case.run()));
            let opposite = match *act {
                Act::Pause(node) => Act::Wake(node),
                Act::Crash(node) => Act::Restart(node),
                Act::Cut(one, other) => Act::Heal(one, other),
                Act::Heal(one, other) => Act::Cut(one, other),
                _ => continue,
            };
            let past = |cluster: &Cluster| {
                let events = cluster.run().record.events.iter().take_while(|e| e.at < at);
                Vec::from_iter(events.map(|e| (e.at, e.node, event::kind(e))))
            };
            assert_eq!(past(&after), past(&cluster), "{name}");
            let then = offered(&after, Moment::at(after.run(), at));
            assert!(then.iter().any(|(_, act)| *act == opposite), "{name} at {at}: {then:?}");
            now = at;
        }
    }
}

#[test]
fn a_held_message_waits_for_the_learner_and_then_arrives_or_is_lost() {
    let mut case = race();
    let mut press_named = |start: &str, millis| {
        let cluster = Cluster::of(Rc::new(case.run()));
        let moment = Moment::at(cluster.run(), Micros::from_millis(millis));
        let mut all = offered(&cluster, moment).into_iter();
        let (_, act) = all.find(|(name, _)| name.starts_with(start)).expect(start);
        press(&mut case, &cluster, act, moment).expect("it changes the run");
        let run = case.run();
        let first = &run.record.messages[0];
        (first.delivered.map(|event| run.record.event(event).at), first.lost.is_some())
    };
    assert_eq!(press_named("Hold back the message “acquire”", 10), (None, false));
    assert_eq!(press_named("Deliver", 2_000), (Some(Micros::from_millis(2_025)), false));
    assert_eq!(press_named("Lose", 1_000), (None, true));
}

//! The adversary shortens a delay in the middle of a run. That must give the planned run.

use lockscope_core::run::compile;
use lockscope_core::sim::{Micros, Record};
use lockscope_core::systems::Registry;

use crate::support::{Draws, HAND_MADE, hand_made, random_case, random_faults, replaying, seeds};

#[test]
fn a_shortened_delay_gives_the_run_of_the_shorter_one() {
    let mut shortened = 0;
    for seed in seeds(100) {
        let mut draws = Draws::new(!seed);
        let case = match seed % 2 {
            0 => random_case(seed),
            _ => random_faults(hand_made(draws.pick(&HAND_MADE)).until("40s"), &mut draws, 5000),
        };
        let run = case.run();
        let all = Vec::from_iter(run.record.messages.iter().filter(|one| one.copy_of.is_none()));
        let Some(&message) = all.get(draws.up_to(all.len() as u64) as usize) else { continue };
        let short = Micros::from_millis(1 + draws.up_to(8000));
        let [long, planned] = [Micros::from_secs(9), short].map(|span| {
            let delay = format!("delay {} by {span}", run.names().message(message));
            let edits = [&case.edits[..], &[delay]].concat();
            compile(&case.scenario, &edits, &Registry::standard()).map(|given| given.world())
        });
        let (Ok(mut long), Ok(mut planned)) = (long, planned) else { continue };
        let (mut record, mut expected) = (Record::default(), Record::default());
        while long.step_before(run.record.event(message.sent).at.plus(short), &mut record) {}
        let Some(mut world) = long.with_shorter_delay(case.edits.len(), short) else { continue };
        world.run(&mut record);
        planned.run(&mut expected);
        assert_eq!(format!("{:?}", record.events), format!("{:?}", expected.events));
        shortened += 1;
    }
    assert!(shortened >= 50 || replaying(), "only {shortened} delays were shortened");
}

//! Links to a moment of the playground.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_playground::{Linked, Play, Playground, Simulated};

use super::guided_round::{at_first_harm, fence};
use super::learner::{Learner, TABS, file, read};

const FIRST_EDITION: &str = include_str!("../../../lessons/earlier/playground-1.toml");

pub fn opened(file: &Rc<Playground>, link: &str) -> Learner {
    let simulated = Simulated::of_link(file, &Linked::read(link).unwrap()).unwrap();
    Learner::of(Play::of(simulated).unwrap())
}

#[test]
fn a_link_keeps_the_guided_round() {
    for tab in TABS {
        fence(&mut opened(&file(), &at_first_harm(tab).play.link()));
    }
}

#[test]
fn a_damaged_link_says_so() {
    let (file, link) = (file(), at_first_harm(1).play.link());
    let cut_off = &link[..link.find("&e=").unwrap() + 5];
    for damaged in [
        cut_off,
        "#/play?run=none",
        "#/play?run=base.none",
        "#/play?edits=no+edit",
        "#/play?run=base~soon",
    ] {
        assert_ne!(opened(&file, damaged).play.state.page.link_notes(), [""; 0], "{damaged}");
    }
    assert!(opened(&file, "#/play?time=9h").now <= Micros::from_secs(120));
}

#[test]
fn a_link_of_version_0_3_0_opens_its_run_on_the_first_edition() {
    let link = "#/play?v=1.4.WuuL.L57v&run=redlock&time=11784024us&e=ABKwD4D";
    assert_eq!(Linked::read(link).unwrap().edition(), Some(1));
    let learner = opened(&read(FIRST_EDITION).unwrap(), link);
    assert!(learner.words().ends_with("The changes do not affect this run."));
    assert_eq!((learner.now, learner.play.state.edits().len()), (Micros(11_784_024), 1));
}

#[test]
fn an_older_link_to_a_stop_keeps_its_words() {
    let link = at_first_harm(0).play.link();
    let older = link.replace(&format!("v=1.{}.", lockscope_core::run::link::RULES), "v=1.7.");
    let [today, then] = [link, older].map(|link| opened(&file(), &link).words());
    assert!(then.starts_with(today.split('.').next().unwrap()), "{then}");
    assert!(then.contains("rules have changed") && !today.contains("rules have changed"));
}

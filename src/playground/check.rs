//! Plays the guided round of each tab, so that a site never promises what its file cannot show.

use std::rc::Rc;

use lockscope_cluster::{Act, fix};
use lockscope_lesson::Lesson;
use lockscope_narrate::Tone;
use lockscope_state::Action;

use crate::caption::words;
use crate::mode::Mode;
use crate::play::{Play, Press};
use crate::scenario::Playground;

/// Checks a playground's file.
///
/// # Errors
/// Names the first variant whose guided round fails, and what the round needs.
pub fn check(file: &Lesson) -> Result<(), String> {
    // The round must also work for a learner who has left a scenario's stops.
    let bare = Rc::new(Playground::of(file.clone()));
    for (tab, variant) in file.variants.iter().enumerate() {
        let name = &variant.name;
        guided_round(&bare, tab).map_err(|why| format!("in the variant `{name}`, {why}"))?;
    }
    Ok(())
}

fn guided_round(file: &Rc<Playground>, tab: usize) -> Result<(), String> {
    let needs_deposit = "expected a client that acquires the lock, reads a cell, works and writes";
    let obey =
        |play: &Play, act| play.after(Action::Hand(act, play.state.head().at)).at_next_stop();
    let play = Play::open(file, tab, Mode::Story)
        .ok_or_else(|| format!("no client reads; {needs_deposit}"))?;
    if play.is_checking() {
        return Err("the storage checks writes; expected `resource.check` to be `none`".into());
    }
    let play = play.at_next_stop();
    let Some(Act::Pause(client)) = play.asked_act() else {
        return Err(format!("no client can be paused before its write; {needs_deposit}"));
    };
    let play = obey(&play, Act::Pause(client));
    if play.asked_act() != Some(Act::Wake(client)) || play.state.is_stuck() {
        return Err("nobody writes while the first client is paused; expected a second client, \
            and a lock that expires before `until`"
            .into());
    }
    let play = obey(&play, Act::Wake(client));
    if words(&play).caption.tone != Tone::Harm {
        return Err("a pause of the first client does no harm; expected two clients that read \
            and write the same cell"
            .into());
    }
    match play.press(Press::Switch, play.state.head().at).at_next_stop().has_rejected() {
        true => Ok(()),
        false => Err(format!(
            "“{}” rejects no write; expected monotonically increasing tokens",
            fix::TITLE
        )),
    }
}

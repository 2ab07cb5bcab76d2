//! Plays the guided round of each tab, so that a site never promises what its file cannot show.

use std::rc::Rc;

use lockscope_cluster::{Act, fix};
use lockscope_lesson::Lesson;

use crate::guide::Cue;
use crate::play::{Play, Press};

/// More real time than any round takes, in milliseconds.
const WHOLE_ROUND: f64 = 1e9;

/// Checks a playground's file.
///
/// # Errors
/// Names the first variant whose guided round fails, and what the round needs.
pub fn check(lesson: &Rc<Lesson>) -> Result<(), String> {
    for (tab, variant) in lesson.variants.iter().enumerate() {
        let name = &variant.name;
        guided_round(lesson, tab).map_err(|why| format!("in the variant `{name}`, {why}"))?;
    }
    Ok(())
}

fn next_cue(play: &mut Play) -> Option<Cue> {
    if play.cue().is_some() {
        play.advance(WHOLE_ROUND);
    }
    play.advance(WHOLE_ROUND);
    play.cue()
}

fn guided_round(lesson: &Rc<Lesson>, tab: usize) -> Result<(), String> {
    let needs_deposit = "expected a client that acquires the lock, reads a cell, works and writes";
    let mut play =
        Play::open(lesson, tab).ok_or_else(|| format!("no client reads; {needs_deposit}"))?;
    if play.is_checking() {
        return Err("the storage checks writes; expected `resource.check` to be `none`".into());
    }
    let Some(Cue::Pause(client)) = next_cue(&mut play) else {
        return Err(format!("no client can be paused before its write; {needs_deposit}"));
    };
    play.act(Act::Pause(client));
    if next_cue(&mut play) != Some(Cue::Wake(client)) {
        return Err("nobody writes while the first client is paused; expected a second client, \
            and a lock that expires before `until`"
            .into());
    }
    play.act(Act::Wake(client));
    if next_cue(&mut play) != Some(Cue::Harm) {
        return Err("a pause of the first client does no harm; expected two clients that read \
            and write the same cell"
            .into());
    }
    play.press(Press::Switch);
    match next_cue(&mut play) {
        Some(Cue::Rejection(_)) => Ok(()),
        _ => Err(format!("“{}” rejects no write; expected tokens that rise", fix::TITLE)),
    }
}

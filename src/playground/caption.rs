//! The words under the cluster. They change only when something matters, so a screen reader can follow.

use lockscope_cluster::{Remark, fix, short_name};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_narrate::{Tone, amount};

use crate::guide::{Cue, Phase};
use crate::play::Play;
use crate::sections::{depositor, is_overtaken, last_pause, since_read, until};

/// For how much simulated time a remark stays, once no fault lasts.
const REMARK_STAYS: Micros = Micros::from_secs(6);

/// What has happened, and what follows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// The colour of the title.
    pub tone: Tone,
    /// One short sentence.
    pub title: String,
    /// One or two more sentences.
    pub text: String,
}

fn calm(title: &str, text: &str) -> Caption {
    Caption { tone: Tone::Calm, title: title.into(), text: text.into() }
}

fn of_remark(remark: &Remark) -> Caption {
    Caption { tone: remark.tone, title: remark.title.clone(), text: remark.text.clone() }
}

/// A caption about a client, whose name replaces each `{}`.
fn about(run: &Run, client: ProcId, title: &str, text: &str) -> Caption {
    let name = short_name(run, client);
    calm(&title.replace("{}", &name), &text.replace("{}", &name))
}

/// The caption of this moment.
pub fn caption(play: &Play) -> Caption {
    match play.cue() {
        Some(cue) => of_cue(play, cue),
        None => running(play),
    }
}

fn of_cue(play: &Play, cue: Cue) -> Caption {
    let (run, at) = (play.round.run(), play.at);
    match cue {
        Cue::Pause(client) if last_pause(run, at).is_some() => about(
            run,
            client,
            "Nothing was lost. Now pause {}.",
            "{} is about to write. Keep it paused until another client has deposited.",
        ),
        Cue::Pause(client) => about(
            run,
            client,
            "Now pause {}.",
            "{} has read the balance and is about to write. Time waits for you.",
        ),
        Cue::Wake(client) => about(run, client, "Now wake {}.", why_wake(run, client, at)),
        Cue::Harm | Cue::Rejection(_) => outcome(play),
        Cue::Replay if play.is_checking() => calm(
            "The same run again.",
            "This time the storage rejects stale writes. You only need to watch.",
        ),
        Cue::Replay => calm("The same run again.", "This time the storage accepts every write."),
        Cue::Counted => counted(run, at),
        Cue::NewRound if !play.is_running() => calm(
            "The last round ran out of time.",
            "Everything works again. Press “Play” to begin a new round.",
        ),
        Cue::NewRound => calm("A new round begins.", "The account has its first balance again."),
        Cue::Link => calm("The link opens at this moment.", "Press “Play” to see what follows."),
        Cue::BrokenLink => calm(
            "This link does not open its run.",
            "It may be cut off, or from another version. A new round begins.",
        ),
    }
}

fn why_wake(run: &Run, client: ProcId, at: Micros) -> &'static str {
    if is_overtaken(run, client, at) {
        "The balance has changed since {} read it, and {} does not know."
    } else if since_read(run, client, at).is_some() {
        "Every client is paused, so nobody can deposit."
    } else {
        "This pause loses nothing, because {} is not between its read and its write."
    }
}

/// The cluster's remark on a harm or a rejection. At a harm it points to the switch.
fn outcome(play: &Play) -> Caption {
    let mut caption = latest_remark(play).map_or_else(|| calm("", ""), of_remark);
    if !play.is_checking() {
        caption.text = format!("{}\nNow switch on “{}”.", caption.text, fix::TITLE);
    }
    caption
}

fn counted(run: &Run, at: Micros) -> Caption {
    let deposits = || until(run, at).iter().filter(|event| depositor(event).is_some());
    let balance = deposits().next_back().and_then(|event| event.note().and_then(Testimony::value));
    let title = match deposits().count() {
        2 => "Both deposits count.",
        _ => "Nothing is lost this time.",
    };
    let balance = amount(run, balance.unwrap_or(0));
    let text = format!("The rejected client has tried again, and the balance is {balance}.");
    Caption { tone: Tone::Fenced, title: title.into(), text }
}

fn latest_remark(play: &Play) -> Option<&Remark> {
    let past = until(play.round.run(), play.at).len();
    let remarks = play.cluster().remarks();
    remarks.iter().rfind(|remark| !remark.is_routine && (remark.event as usize) < past)
}

fn running(play: &Play) -> Caption {
    let run = play.round.run();
    let is_recent = |remark: &&Remark| {
        let at = run.record.events[remark.event as usize].at;
        let stays = play.at < at.plus(REMARK_STAYS) || play.round.has_open_fault(play.at);
        stays && play.told_until < at
    };
    match (play.phase, latest_remark(play).filter(is_recent), play.invited()) {
        (Phase::Retrying(client), ..) => about(
            run,
            client,
            "{} tries again.",
            "It asks for the lock, reads the new balance and adds its deposit.",
        ),
        _ if play.is_repeating => of_cue(play, Cue::Replay),
        (_, Some(remark), _) => of_remark(remark),
        (_, _, Some(client)) => about(
            run,
            client,
            "{} holds the lock.",
            "It reads the balance and adds its deposit. Pause {} before it writes.",
        ),
        (Phase::Guided, ..) => {
            calm("The clients take turns.", "Wait until the next one has the lock.")
        }
        _ if play.is_checking() => calm(
            "Now play as you like.",
            "Pause any client at any moment. Can you still make money disappear?",
        ),
        _ => calm(
            "Now play as you like.",
            "Pause any client at any moment. Which pauses lose money, and which do not?",
        ),
    }
}

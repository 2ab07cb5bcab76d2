//! Texts for the fault menu, and the names and announcements of faults.

use crate::sim::{Halt, Ratio};

pub const LENGTH: &str = "Seconds, how long or far";
pub const MORE_FAULTS: &str = "More faults";
pub const FEWER_FAULTS: &str = "Fewer faults";
pub const TWO_SIDES: &str = "two sides…";
pub const NOBODY_LEFT: &str = "Nobody is left on the other side.";
pub const NO_MESSAGE: &str = "No message goes that way any more.";
pub const BAD_LENGTH: &str =
    "A length is a number of seconds from 0.001 to 600, such as 12 or 0.5.";
pub const WHICH: &str = "Which one";
pub const PAUSE_NOW: &str = "Pause now";
pub const ITS_NEXT: &str = "Its next";
pub const PAUSE_BEFORE: &str = "Pause just before that";
pub const EVERYBODY: &str = "everybody";
pub const CUT_ONE_WAY: &str = "Cut this direction only";
pub const LOSE: &str = "Lose the next message";
pub const DELAY: &str = "Delay the next message";
pub const CRASH: &str = "Kill";
pub const POWER_OFF: &str = "Cut its power";
pub const SHUT_DOWN: &str = "Shut down";
pub const STOP_IT: &str = "Stop it";
pub const LET_IT_DIE: &str = "Let it die";
pub const ITS_CLOCKS: &str = "Its clocks";
pub const SUSPEND: &str = "Let its host sleep";
pub const FREEZE: &str = "Freeze its machine";
pub const ONE_TASK: &str = "Only its task";
pub const PAUSE_TASK: &str = "Pause that task";
pub const CLOCK_FORWARD: &str = "Set forward";
pub const CLOCK_BACK: &str = "Set back";
pub const SPEED_OF_CLOCKS: &str = "Their speed";
pub const SET_RATE: &str = "Let them run so";
pub const DUPLICATE: &str = "Let a copy of the next message arrive too";
pub const RESTART: &str = "Restart";
pub const CUT: &str = "Cut";
pub const HEAL: &str = "Heal";
pub const WAY_TO: &str = "The way to";
pub const DOWN: &str = "It is down.";
pub const PROGRAM_OVER: &str = "Its program is over.";
pub const A_CUT: &str = "the cut";
pub const A_TOKEN: &str = "the token sent by hand";
pub const A_HEALING: &str = "the healing";

pub fn a_pause_of(who: &str) -> String {
    format!("the pause of {who}")
}

pub fn a_stop_of(how: Halt, who: &str) -> String {
    match how {
        Halt::Pause => a_pause_of(who),
        Halt::Suspend => format!("the sleep of {who}"),
        Halt::Freeze => format!("the freeze of {who}"),
    }
}

pub fn a_clock_of(who: &str) -> String {
    format!("the change of {who}’s clock")
}

pub fn a_copy_of(from: &str, to: &str, number: u32) -> String {
    format!("the copy of message {number} from {from} to {to}")
}

pub fn a_crash_of(who: &str) -> String {
    format!("the crash of {who}")
}

pub fn a_restart_of(who: &str) -> String {
    format!("the restart of {who}")
}

pub fn a_delay_of(from: &str, to: &str, number: u32) -> String {
    format!("the delay of message {number} from {from} to {to}")
}

pub fn a_change_of(setting: &str) -> String {
    format!("the change of {setting}")
}

pub fn paused(who: &str, span: &str) -> String {
    format!("Paused {who} for {span}. Undo brings the old run back.")
}

pub fn will_pause(who: &str, word: &str, span: &str) -> String {
    format!("{who} will pause before its next {word} for {span}.")
}

pub fn cut_one_way(from: &str, to: &str, span: &str) -> String {
    format!("Cut {from} to {to}, one way, for {span}.")
}

pub fn lost(from: &str, to: &str) -> String {
    format!("Next message {from} to {to}: will be lost.")
}

pub fn delayed(from: &str, to: &str, span: &str) -> String {
    format!("Next message {from} to {to}: held for {span}.")
}

pub fn crashed(who: &str) -> String {
    format!("{who} crashes. Undo brings the old run back.")
}

pub fn powered_off(who: &str) -> String {
    format!("{who} loses its power. Undo takes it back.")
}

pub fn shut_down(who: &str) -> String {
    format!("{who} is shut down. Undo takes it back.")
}

pub fn suspended(who: &str, span: &str) -> String {
    format!("{who} sleeps for {span}. Undo takes it back.")
}

pub fn frozen(who: &str, span: &str) -> String {
    format!("{who} is frozen for {span}. Undo takes it back.")
}

pub fn task_paused(task: &str, who: &str, span: &str) -> String {
    format!("Paused {task} of {who} for {span}.")
}

pub fn clock_set(who: &str, forward: bool, span: &str) -> String {
    let way = if forward { "forward" } else { "back" };
    format!("Wall clock of {who} set {way} by {span}.")
}

pub fn clock_rate(who: &str, rate: Ratio) -> String {
    format!("Clocks of {who} run at {rate} of true speed.")
}

pub fn duplicated(from: &str, to: &str, span: &str) -> String {
    format!("Next message {from} to {to}: copied, {span} later.")
}

pub fn restarted(who: &str) -> String {
    format!("{who} starts again.")
}

pub fn cut(a: &str, b: &str, span: &str) -> String {
    format!("Cut {a} from {b} for {span}.")
}

pub fn healed(a: &str, b: &str) -> String {
    format!("Healed the way between {a} and {b}.")
}

pub fn stopped_until(moment: &str) -> String {
    format!("It is stopped already, until {moment}.")
}

pub fn together_with(label: &str) -> String {
    format!("On one side with {label}; the others on the other")
}

/// Lists the kinds of fault that a lesson offers.
pub fn offered(kinds: &str) -> String {
    format!("This lesson offers: {kinds}.")
}

/// The display name for a fault keyword from a lesson file.
pub fn fault(word: &'static str) -> &'static str {
    match word {
        "suspend" => "a host that sleeps",
        "freeze" => "a machine that freezes",
        "pause" => "a pause",
        "cut" => "a cut",
        "crash" => "a death",
        "clock" => "a clock that is wrong",
        "delay" => "a message delayed",
        "drop" => "a message lost",
        "duplicate" => "a message twice",
        other => other,
    }
}

pub fn break_at(moment: &str) -> String {
    format!("Break it at {moment}")
}

/// `just_before` is the playhead's time, if the fault starts slightly later.
pub fn past_stays(just_before: Option<String>) -> String {
    let stays = match just_before {
        Some(at) => format!("What happened at {at} stays, so this begins just after it."),
        None => "What has happened stays.".into(),
    };
    format!("{stays} The old future is one undo away.")
}

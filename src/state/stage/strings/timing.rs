//! Texts for the stage's timing diagram.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

pub const TAB: &str = "Timing";
pub const PICTURE: &str = "Timing diagram";
pub const NOT_LOADED: &str = "The timing diagram could not be loaded. Check the connection.";
pub const TRY_AGAIN: &str = "Try again";
pub const NO_FAULT: &str = "Pause a client or delay a message, and then drag its length here.";
pub const TOO_LONG: &str = "This run is too long to try other lengths.";
pub const KEEP_LOOKING: &str = "Find the point where the harm begins, and let go there.";
pub const FOUND: &str = "You found it.";
pub const SHOW_ME: &str = "Show me";

/// The question above the band. `noun` names the fault.
pub fn question(noun: &str, client: &str, moves_write: bool) -> String {
    match noun {
        _ if moves_write => format!("What happens if {client}’s write arrives here?"),
        "pause" => format!("What happens if {client} wakes up here?"),
        "delay" => "What happens if the message arrives here?".into(),
        _ => format!("What happens if the {noun} ends here?"),
    }
}

/// The handle's label, such as `Pause 12 s`. For an open-ended fault, it is `End the pause`.
pub fn handle(noun: &str, length: Option<Micros>) -> String {
    let (first, rest) = noun.split_at(1);
    match length {
        Some(length) => format!("{}{rest} {}", first.to_uppercase(), narrate::span(length)),
        None => format!("End the {noun}"),
    }
}

/// The button that opens the band.
pub fn change_length(noun: &str) -> String {
    format!("Change the length of the {noun}")
}

pub fn without_later_presses(noun: &str) -> String {
    format!("The band ignores what you did after the {noun}.")
}

pub fn harmful_anyway(noun: &str) -> String {
    format!("This run does harm even without this {noun}.")
}

pub fn shortest(noun: &str, is_harmful: bool, length: Micros) -> String {
    let length = narrate::span(length);
    if is_harmful {
        format!("Shortest harmful {noun}: {length}")
    } else {
        format!("Shortest {noun} with a rejection: {length}")
    }
}

//! Texts for the label exercise.

pub const ON_NOTHING: &str = "No fix is switched on.";
pub const NOT_TRIED: &str = "not tried";
pub const SHOW_ATTACK: &str = "See";
pub const LOOSE: &str = "not pinned";
pub const STAYS: &str = "stays";
pub const HOLDS: &str = "holds so far";
pub const FALLEN: &str = "fell off";
pub const PIN_AGAIN: &str = "Try again";

pub fn pin_title(label: &str) -> String {
    format!("Pin “{label}” on your design")
}

pub fn pin_about(attacks: usize) -> String {
    format!(
        "Your design consists of the fixes that are switched on above. Pin the label to run \
         {attacks} attacks against the design. The design keeps the label if it survives every \
         attack."
    )
}

pub fn pin_it(label: &str) -> String {
    format!("Pin the label “{label}”")
}

pub fn design(on: &[&str]) -> String {
    match on {
        [] => ON_NOTHING.into(),
        titles => format!("Switched on: {}.", titles.join("; ")),
    }
}

pub fn attack_of(number: usize, all: usize) -> String {
    format!("Attack {number} of {all}")
}

pub fn label_pinned(label: &str, attacks: usize) -> String {
    format!("“{label}” is pinned. The page now runs {attacks} attacks.")
}

/// Describes whether a label survived the attacks.
pub fn label_came_of(label: &str, harmful: usize, all: usize) -> String {
    match harmful {
        0 => format!(
            "Your design keeps the label “{label}” because it survived all {all} attacks. Other \
             attacks might still break the design."
        ),
        1 => format!("Your design is not “{label}” because one of the {all} attacks broke it."),
        n => format!("Your design is not “{label}” because {n} of the {all} attacks broke it."),
    }
}

pub fn attack_shown(title: &str) -> String {
    format!("The page now shows the attack “{title}” against your design.")
}

pub fn see_attack(title: &str) -> String {
    format!("See the run: {title}")
}

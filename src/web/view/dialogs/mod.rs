//! The modal dialogs. `current` chooses the open one, and `frame` surrounds it.

pub(super) mod adversary;
mod attack_list;
mod comparison;
pub(super) mod current;
mod export;
mod fault_menu;
pub(super) mod frame;
mod go_to_step;
mod help;
mod settings;

//! A tab's scenario, with the clients that the learner has added.
//!
//! Adding a client makes a new variant. Its name has the start of each added client, as in
//! `zookeeper~12s~20s`, so that *Undo* and links work as they do for any variant.

use lockscope_core::sim::Micros;
use lockscope_diagram::MOST_HUES;
use lockscope_lesson::{Lesson, Variant};

const JOINS: char = '~';

/// The name of the system that a tab simulates.
pub fn system_of(file: &Lesson, tab: usize) -> &str {
    let own = file.variants.get(tab).and_then(|variant| variant.system.as_deref());
    own.unwrap_or(&file.scenario.system)
}

/// The tab that a variant's name belongs to.
pub fn tab_of(file: &Lesson, name: &str) -> Option<usize> {
    file.variant_index(name.split(JOINS).next()?)
}

/// The file as a lesson with only this tab's variant.
pub fn lesson_of(file: &Lesson, tab: usize) -> Option<Lesson> {
    let variants = vec![file.variants.get(tab)?.clone()];
    Some(Lesson { variants, beats: Vec::new(), defences: Vec::new(), ..file.clone() })
}

/// A variant with one more client, which starts at this time. The clients' programs repeat in
/// turn. `None` if there is no hue left for it.
pub fn with_client(lesson: &Lesson, variant: &Variant, start: Micros) -> Option<Variant> {
    let [first, now] = [&lesson.variants[0], variant].map(|own| lesson.scenario_of(own).clients);
    let mut client = first
        .values()
        .nth(now.len().checked_rem(first.len())?)
        .filter(|_| now.len() < MOST_HUES)?
        .clone();
    (client.label, client.start) = (None, Some(start.to_string()));
    let id =
        ('a'..='z').map(|letter| format!("client-{letter}")).find(|id| !now.contains_key(id))?;
    // A variant of another system replaces all clients if it names one.
    let mut larger = Variant { clients: now, ..variant.clone() };
    larger.clients.insert(id, client);
    larger.name += &format!("{JOINS}{start}");
    Some(larger)
}

/// The variant with this name, if the name adds clients to the tab's.
pub fn named(lesson: &Lesson, name: &str) -> Option<Variant> {
    let mut starts = name.split_once(JOINS)?.1.split(JOINS);
    let first = lesson.variants[0].clone();
    starts.try_fold(first, |variant, start| with_client(lesson, &variant, Micros::parse(start)?))
}

//! The notes on a scenario that a real server would not take as it is, such as the short spelling of SQL.

use lockscope_core::run::Scenario;
use lockscope_core::systems::Registry;
use lockscope_editor::remarks;

/// Each note with its place, such as `client-a, line 2: …`. Clients with the same program share theirs.
pub fn program_notes(scenario: &Scenario) -> Vec<String> {
    let (mut notes, mut seen) = (Vec::new(), Vec::new());
    for (id, client) in &scenario.clients {
        let tasks = client.tasks.iter().chain(&client.on);
        let mut parts = vec![(id.clone(), &client.program)];
        parts.extend(tasks.map(|(name, lines)| (format!("{id}.{name}"), lines)));
        let lines = Vec::from_iter(parts.iter().map(|part| part.1));
        if !seen.contains(&lines) {
            notes.extend(notes_on(&parts));
            seen.push(lines);
        }
    }
    for (name, step) in &scenario.steps {
        notes.extend(notes_on(&[(format!("the step {name}"), &step.program)]));
    }
    let system = Registry::standard().find(&scenario.system);
    for (key, value) in &scenario.settings {
        let note = system.and_then(|system| system.note_on_setting(key, value));
        notes.extend(note.map(|note| format!("{key}: {note}")));
    }
    notes
}

/// The parts count as one text, because the tasks of a client share their locals.
fn notes_on(parts: &[(String, &Vec<String>)]) -> Vec<String> {
    let numbered =
        parts.iter().flat_map(|(name, lines)| lines.iter().zip(1..).map(move |line| (name, line)));
    let lines = Vec::from_iter(numbered);
    let text =
        Vec::from_iter(lines.iter().map(|(_, (code, _))| code.replace('\n', " "))).join("\n");
    let placed = remarks(&text).into_iter().filter_map(|note| {
        let (name, (_, number)) = lines.get(note.line)?;
        Some(format!("{name}, line {number}: {}", note.message))
    });
    placed.collect()
}

//! The systems that the sandbox offers, and the words that each understands.

use lockscope_core::run::{ClientSpec, compile};
use lockscope_core::systems::Registry;
use lockscope_editor::{Group, Word};

use crate::{Lesson, Variant};

/// The groups in the order of the page. A system has a group if it compiles these lines.
const GROUPS: [(Group, &str); 9] = [
    (Group::Queue, "produce 1"),
    (Group::Lock, "acquire"),
    (Group::Storage, ""),
    (Group::Time, ""),
    (Group::Flow, ""),
    (Group::Sql, "rollback"),
    (Group::Keys, "DEL lock"),
    (Group::Recipe, "enter"),
    (Group::Fence, "acquire as token\nread balance fence token"),
];

/// The variants that stand for a system. Each has its title, settings and labels, but no clients.
pub fn services(sandbox: &Lesson) -> impl Iterator<Item = &Variant> {
    sandbox.variants.iter().filter(|variant| variant.system.is_some() && variant.clients.is_empty())
}

/// The variants that stand for a lock service: those without tables and without a queue.
pub fn systems(sandbox: &Lesson) -> impl Iterator<Item = &Variant> {
    services(sandbox)
        .filter(|service| service.tables.is_empty() && compiles(sandbox, service, "acquire"))
}

/// The words that the editor offers on a system.
pub fn program_words(sandbox: &Lesson, system: &str) -> Vec<Word> {
    let Some(service) = services(sandbox).find(|service| service.name == system) else {
        return Vec::new();
    };
    let groups = GROUPS.into_iter().filter(|(group, line)| {
        (*group != Group::Sql || !service.tables.is_empty()) && compiles(sandbox, service, line)
    });
    let words = groups.flat_map(|(group, _)| group.words()).map(|word| {
        let lines = word.lines.replace("+ 10", "+ amount").replace("job deposit", "job deposit me");
        word.inserting(&lines)
    });
    // An older server lacks some commands.
    let is_known =
        |word: &Word| word.group != Group::Keys || compiles(sandbox, service, &word.lines);
    words.filter(is_known).collect()
}

fn compiles(sandbox: &Lesson, service: &Variant, lines: &str) -> bool {
    let mut scenario = sandbox.scenario_of(service);
    let client = ClientSpec {
        program: ["let me = 1"].into_iter().chain(lines.lines()).map(String::from).collect(),
        ..ClientSpec::default()
    };
    scenario.clients = [("client-a".into(), client)].into();
    compile(&scenario, &[], &Registry::standard()).is_ok()
}

//! The systems that the sandbox offers, and the words that each understands.

use lockscope_core::run::{ClientSpec, compile};
use lockscope_core::systems::Registry;
use lockscope_editor::{Group, Word};

use crate::{Lesson, Variant};

/// The groups in the order of the page. A system has a group if it compiles these lines.
const GROUPS: [(Group, &str); 11] = [
    (Group::Queue, "produce 1"),
    (Group::Lock, "acquire"),
    (Group::Storage, ""),
    (Group::Time, ""),
    (Group::Flow, ""),
    (Group::Sql, "rollback"),
    (Group::Keys, "DEL lock"),
    (Group::Nodes, "DEL lock on all"),
    (Group::Znodes, "getChildren"),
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

/// The first service with the commands of this line, unless the present one has them.
pub fn service_for<'l>(sandbox: &'l Lesson, system: &str, line: &str) -> Option<&'l Variant> {
    let verb = line.split_whitespace().next()?;
    // Several systems have these, each with a meaning of its own.
    let is_shared = ["begin", "commit", "insert", "locked", "unlocked", "watch"].contains(&verb);
    let group = Group::of_command(verb).filter(|_| !is_shared)?;
    let present = services(sandbox).find(|service| service.name == system);
    let names_nodes = line.split_whitespace().any(|word| word.eq_ignore_ascii_case("on"));
    if group == Group::Keys
        && names_nodes
        && present.is_some_and(|service| has_group(sandbox, service, Group::Nodes))
    {
        return None;
    }
    let compares = line.to_ascii_uppercase().contains("IFEQ");
    let has_it = |service: &&Variant| {
        has_group(sandbox, service, group)
            && (!compares || compiles(sandbox, service, "DELEX lock IFEQ me"))
    };
    services(sandbox)
        .filter(has_it)
        .all(|service| service.name != system)
        .then(|| services(sandbox).find(has_it))?
}

/// The words that the editor offers on a system.
pub fn program_words(sandbox: &Lesson, system: &str) -> Vec<Word> {
    let Some(service) = services(sandbox).find(|service| service.name == system) else {
        return Vec::new();
    };
    let groups =
        GROUPS.iter().map(|group| group.0).filter(|group| has_group(sandbox, service, *group));
    let words = groups.flat_map(Group::words).map(|word| {
        let amount = if word.group == Group::Sql { "+ :amount" } else { "+ amount" };
        let lines = word.lines.replace("+ 10", amount).replace("job deposit", "job deposit me");
        word.inserting(&lines)
    });
    // An older server lacks some commands.
    let is_known =
        |word: &Word| word.group != Group::Keys || compiles(sandbox, service, &word.lines);
    words.filter(is_known).collect()
}

fn has_group(sandbox: &Lesson, service: &Variant, group: Group) -> bool {
    let line = GROUPS.iter().find(|own| own.0 == group).map_or("", |own| own.1);
    (group != Group::Sql || !service.tables.is_empty()) && compiles(sandbox, service, line)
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

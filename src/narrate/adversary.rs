//! The adversary's results in words: an attack, a pass, and the bounds of the search.

use lockscope_adversary::{Allowance, Attack, AttackFault, Kind, NamedGoal, Scope, Search};
use lockscope_core::judge::Testimony;
use lockscope_core::run::{Edit, EditTarget, Names, NodeKind, Run};
use lockscope_core::sim::{MessageInfo, Micros, Set, What};
use lockscope_core::systems::Body;

use super::articles::with_article;
use super::edit::{edit_sentence, edit_text};
pub use super::format::{and, capital};
use super::format::{count, span, tally};
use super::narrator::Narrator;
use super::result::{Ending, result};

/// A kind of fault in the plural: `lost messages`.
pub fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::LateStart => "late starts",
        Kind::Pause => "pauses",
        Kind::Crash => "crashes with a restart",
        Kind::Kill => "crashes for good",
        Kind::Drop => "lost messages",
        Kind::Delay => "late messages",
        Kind::Cut => "cut links",
        Kind::ClockForward => "forward clock jumps",
        Kind::ClockBack => "backward clock jumps",
        Kind::Restart => "server restarts",
        Kind::FailOver => "failovers",
        Kind::PowerOff => "power losses",
    }
}

/// `two faults`.
pub fn fault_count(faults: usize) -> String {
    format!("{} fault{}", count(faults), if faults <= 1 { "" } else { "s" })
}

/// What the adversary does, in one sentence. `run` is the attack's run.
pub fn attack_sentence(run: &Run, attack: &Attack) -> String {
    let clauses = Vec::from_iter(attack.faults.iter().filter_map(|fault| clause(run, fault)));
    match &clauses[..] {
        [] => "The clients run undisturbed.".into(),
        [one] => format!("{}.", capital(one)),
        [most @ .., last] => format!("{}, and {last}.", capital(&most.join(", "))),
    }
}

/// One fault, as a part of a sentence.
pub fn clause(run: &Run, fault: &AttackFault) -> Option<String> {
    let (names, edits) = (run.names(), run.compiled.edits.get(fault.edits.clone())?);
    let first = edits.first()?;
    let text = |template: &str| edit_text(names, first, template);
    let sentence = edit_sentence(names, first);
    let plain = sentence.trim_end_matches('.');
    let plain = plain.strip_prefix("The ").map_or(plain.into(), |rest| format!("the {rest}"));
    Some(match (fault.kind, edits.get(1)) {
        (Kind::LateStart, _) => text("{node} starts {span} late"),
        (Kind::Drop, _) => format!("{} is lost", message(run, first)?),
        (Kind::Delay, _) => format!("{} arrives {} late", message(run, first)?, span(first.lasts?)),
        (Kind::FailOver, Some(next)) => plain + &edit_text(names, next, " and {value} takes over"),
        (Kind::Crash, _) => plain + " and restarts from its first line",
        (_, Some(_)) => plain + " and restarts",
        _ => plain,
    })
}

/// A message by its name and time, because nobody counts messages.
fn message(run: &Run, edit: &Edit) -> Option<String> {
    let (names, record) = (run.names(), &run.record);
    let EditTarget::Message(from, to, number) = &edit.target else { return None };
    let address = (names.find(from)?, names.find(to)?, *number);
    let index = record.messages.iter().position(|m| (m.from, m.to, m.number) == address)?;
    let sent = &record.messages[index];
    let text = |template: &str| edit_text(names, edit, template);
    let named = request_of(run, index);
    let about = named.unwrap_or(sent);
    let (name, at) = (about.body.name, span(record.event(about.sent).at));
    Some(match named {
        Some(_) => format!("{} “{name}” at {at}", text("{node}’s reply to {peer}’s")),
        None => format!("{} “{name}” to {} at {at}", text("{node}’s"), text("{peer}")),
    })
}

/// The client's request that the message with this index answers.
pub fn request_of(run: &Run, index: usize) -> Option<&MessageInfo<Body>> {
    let (names, record) = (run.names(), &run.record);
    let sent = &record.messages[index];
    let is_for_client = names.node(sent.to).kind == NodeKind::Client;
    let request = record.messages[..index].iter().rfind(|earlier| {
        (earlier.from, earlier.conn, earlier.body.request)
            == (sent.to, sent.conn, sent.body.request)
    });
    request.filter(|_| is_for_client && sent.body.request > 0)
}

/// What the attack achieves, in a few words.
pub fn outcome(run: &Run, attack: &Attack) -> String {
    match attack.named_goal() {
        Some(NamedGoal::Overlap) => "Two holders at once.".into(),
        Some(NamedGoal::Stall) => "No progress.".into(),
        Some(NamedGoal::Missed) => "Missed work.".into(),
        Some(NamedGoal::Unfinished) => "A program does not end.".into(),
        Some(NamedGoal::Final) => "The final condition is false.".into(),
        Some(NamedGoal::Harm | NamedGoal::Corruption) => {
            match blind_write(run).or_else(|| repeated_write(run)) {
                Some(slip) => format!(
                    "{}: {slip}, a flaw that no lock prevents.",
                    result(run).word.trim_end_matches('.')
                ),
                None => result(run).word,
            }
        }
        None if attack.values.is_empty() => result(run).word,
        None => {
            let values = attack.values.iter().map(|(name, value)| format!("{name} is {value}"));
            format!("At the end, {}.", and(&Vec::from_iter(values)))
        }
    }
}

/// Most short programs ignore a failed read. That flaw has nothing to do with their lock.
pub fn blind_write(run: &Run) -> Option<String> {
    let mut unanswered = Vec::new();
    for event in &run.record.events {
        match event.note() {
            Some(Testimony::Read(op)) => unanswered.push(op.section),
            Some(Testimony::Learn(_)) => unanswered.retain(|section| section.client != event.node),
            Some(Testimony::Write(op, _)) if unanswered.contains(&op.section) => {
                let client = with_article(&run.names().node(event.node).label);
                return Some(format!("{client} writes although its read failed"));
            }
            _ => {}
        }
    }
    None
}

/// A restarted program does not know that its write has already taken effect.
fn repeated_write(run: &Run) -> Option<String> {
    let (mut written, mut forgotten) = (Set::new(), Set::new());
    let client = run.record.events.iter().find_map(|event| {
        if matches!(event.what, What::Restart) {
            let own = written.iter().filter(|(client, _)| *client == event.node);
            own.for_each(|write| _ = forgotten.insert(*write));
        }
        let Testimony::Accept(op, ..) = event.note()? else { return None };
        let write = (op.section.client, op.cell);
        written.insert(write);
        forgotten.contains(&write).then_some(op.section.client)
    })?;
    let client = with_article(&run.names().node(client).label);
    (Narrator::of(run).ending() == Ending::WrongData)
        .then(|| format!("{client} repeats its write after the restart"))
}

fn runs(search: &Search) -> String {
    tally(search.runs().try_into().unwrap_or(u32::MAX), "run")
}

/// The answer of a search that is over or stopped. A pass claims only what was tried.
pub fn answer(search: &Search) -> String {
    let (runs, faults) = (runs(search), search.faults);
    match search.attacks.first().map(|attack| attack.faults.len()) {
        Some(0) => "This goes wrong without any fault.".into(),
        Some(1) => "One fault breaks this.".into(),
        Some(n) => format!("{} together break this.", capital(&fault_count(n))),
        None if search.has_passed() => {
            let most = if faults > 1 { "up to " } else { "" };
            format!("No attack found in {runs} with {most}{}.", fault_count(faults))
        }
        None if search.is_complete() => format!(
            "This answer is partial. No attack found in {runs}, but {} ran too long to judge.",
            search.cut_short()
        ),
        None => format!(
            "This answer is partial, because the search {}. No attack found in {runs}. {}",
            if search.is_over() { "used up its budget" } else { "was stopped" },
            coverage(search)
        ),
    }
}

/// The answer for a reader who may skip the bounds. A pass says whether kinds were left out.
pub fn answer_with_kinds(search: &Search) -> String {
    let (answer, allowed) = (answer(search), &search.brief.faults[..]);
    match allowed {
        _ if !search.has_passed() || allowed.len() >= Kind::all().count() => answer,
        [one] => format!("{answer} The search tried only {}.", kind_name(one.kind)),
        _ => format!("{answer} The search tried only the chosen kinds of faults."),
    }
}

fn coverage(search: &Search) -> String {
    let part =
        format!("about {}% of the runs with {}", search.percent(), fault_count(search.faults));
    match search.faults {
        0 => "It tried no fault.".into(),
        1 => format!("It tried {part}."),
        2 => format!("It finished the runs with one fault, and {part}."),
        _ => format!("It finished the runs with up to two faults, and {part}."),
    }
}

/// The state of a running search. An earlier guess at the time left would be wild.
pub fn progress(search: &Search, spent_ms: u64) -> String {
    let left = match search.time_left(spent_ms).div_ceil(1000) {
        _ if spent_ms < 3000 || search.faults == 0 => String::new(),
        seconds @ 0..=90 => format!(" About {} s left.", seconds.max(1).next_multiple_of(5)),
        seconds => format!(" About {} min left.", seconds.div_ceil(60)),
    };
    let cleared = if search.faults > 1 { "No attack with fewer. " } else { "" };
    format!("Trying {}. {cleared}{} so far.{left}", fault_count(search.faults.max(1)), runs(search))
}

/// Which faults the search may use, and which it leaves out.
pub fn bounds(search: &Search, names: &Names) -> Vec<String> {
    let allowed = || search.brief.faults.iter().chain(&search.brief.alone);
    let (mut tried, mut placeless, mut left_out) = (Vec::new(), Vec::new(), Vec::new());
    for kind in Kind::all() {
        match allowed().find(|allowance| allowance.kind == kind) {
            Some(allowance) if search.applicable.contains(&kind) => {
                tried.push(allowance_name(allowance, names));
            }
            Some(_) if search.runs() == 0 => {}
            Some(_) => placeless.push(kind_name(kind).into()),
            None => left_out.push(kind_name(kind).into()),
        }
    }
    left_out.extend(
        ["duplicated messages", "clock drift", "frozen machines", "evictions"].map(String::from),
    );
    let lists = [("Allowed", tried), ("Without a place here", placeless), ("Left out", left_out)];
    let lists = lists.iter().filter(|list| !list.1.is_empty());
    let mut said = Vec::from_iter(lists.map(|(title, list)| format!("{title}: {}.", and(list))));
    if search.longest > Micros::ZERO && search.applicable.iter().any(|kind| kind.has_length()) {
        said.push(format!("No pause, delay or cut lasts longer than {}.", span(search.longest)));
    }
    said.push("The search tries chosen moments and lengths, so it can miss an attack.".into());
    said
}

/// `pauses (only clients)`.
pub fn allowance_name(allowance: &Allowance, names: &Names) -> String {
    let Allowance { kind, scopes } = allowance;
    if kind.everywhere().scopes.iter().all(|scope| scopes.contains(scope)) {
        return kind_name(*kind).into();
    }
    let name = |scope: &Scope| match names.find(&scope.to_string()) {
        Some(node) if matches!(scope, Scope::Node(_)) => with_article(&names.node(node).label),
        _ => scope.to_string(),
    };
    format!("{} (only {})", kind_name(*kind), and(&Vec::from_iter(scopes.iter().map(name))))
}

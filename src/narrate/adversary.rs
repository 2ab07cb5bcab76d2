//! The adversary's results in words: an attack, a pass, and the bounds of the search.

use lockscope_adversary::{
    Allowance, Attack, AttackFault, Brief, Cause, Gap, Kind, NamedGoal, Scope, Search,
    SearchOutcome, blind_writer, is_fault, repeating_writer,
};
use lockscope_core::run::{Edit, EditTarget, Names, NodeKind, Run};
use lockscope_core::sim::{MessageInfo, Micros};
use lockscope_core::systems::Body;

use super::articles::with_article;
use super::edit::{edit_sentence, edit_text};
pub use super::format::{and, capital};
use super::format::{count, span, tally};
use super::narrator::Narrator;
use super::result::{Ending, Headline, result};
use crate::account::Severity;
use crate::articles::{inside_sentence, sentence_case};

/// A kind of fault in the plural: `lost messages`.
pub fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::LateStart => "late starts",
        Kind::Pause => "pauses",
        Kind::Crash => "crashes with a restart",
        Kind::Kill => "crashes for good",
        Kind::Drop => "lost messages",
        Kind::Delay => "late messages",
        Kind::Cut => "network partitions",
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
        [] if has_faults(run) => "The run has only the given faults.".into(),
        [] => "The clients run undisturbed.".into(),
        [one] => format!("{}.", capital(one)),
        [most @ .., last] => format!("{}, and {last}.", capital(&most.join(", "))),
    }
}

fn has_faults(run: &Run) -> bool {
    run.compiled.edits.iter().any(is_fault)
}

/// The run to which the adversary adds nothing.
fn given_run(search: &Search) -> Option<Run> {
    search.run_of(&Attack::undisturbed(search.brief.targets.first()?.edits.clone()))
}

/// What a fault of the adversary's is called, because the given run may have some already.
fn added_fault(given: Option<&Run>) -> &'static str {
    if given.is_some_and(has_faults) { "further fault" } else { "fault" }
}

/// One fault, as a part of a sentence.
pub fn clause(run: &Run, fault: &AttackFault) -> Option<String> {
    let (names, edits) = (run.names(), run.compiled.edits.get(fault.edits.clone())?);
    let first = edits.first()?;
    let text = |template: &str| edit_text(names, first, template);
    let plain = inside_sentence(edit_sentence(names, first).trim_end_matches('.'));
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

/// What the attack achieves: the verdict of its run, and the goal if that verdict does not say it.
pub fn outcome(run: &Run, attack: &Attack) -> String {
    let Headline { ending, word: verdict, .. } = result(run);
    let goal = match (attack.named_goal(), ending) {
        // Many attacks end so, and only their causes tell them apart.
        (Some(NamedGoal::Stall), Ending::Stalled(_) | Ending::NoHolder(_))
        | (Some(NamedGoal::Stall | NamedGoal::Missed), Ending::Missed) => {
            let narrator = Narrator::of(run);
            let why = narrator.why_waiting(&narrator.blocked_clients(narrator.ending()));
            let said = [narrator.missed_work(), why.or_else(|| narrator.why_stalled())];
            match Vec::from_iter(said.into_iter().flatten()).join(" ") {
                why if why.is_empty() => return verdict,
                why => &sentence_case(run.names(), &why),
            }
        }
        (Some(NamedGoal::Overlap), _) => "The lock has two holders at once.",
        (Some(NamedGoal::Stall), _) => "A client is stalled.",
        (Some(NamedGoal::Missed), _) => "Work is missed too.",
        (Some(NamedGoal::Unfinished), _) => "A program does not end.",
        (Some(NamedGoal::Final), _) => "The final condition is false.",
        (Some(NamedGoal::Harm | NamedGoal::Corruption), _) => {
            let Some(slip) = blind_write(run).or_else(|| repeated_write(run)) else {
                return verdict;
            };
            return format!(
                "{}: {slip}, a flaw that no lock prevents.",
                verdict.trim_end_matches('.')
            );
        }
        (None, _) if attack.values.is_empty() => return verdict,
        (None, _) => {
            let values = attack.values.iter().map(|(name, value)| format!("{name} is {value}"));
            return format!("At the end, {}.", and(&Vec::from_iter(values)));
        }
    };
    // The data may be safe, but an attack must not read like a pass.
    if ending == Ending::Safe { goal.into() } else { format!("{verdict} {goal}") }
}

/// Most short programs ignore a failed read. That flaw has nothing to do with their lock.
pub fn blind_write(run: &Run) -> Option<String> {
    let client = with_article(&run.names().node(blind_writer(&run.record.events)?).label);
    Some(format!("{client} writes although its read failed"))
}

/// A restarted program does not know that its write has already taken effect.
fn repeated_write(run: &Run) -> Option<String> {
    let client = with_article(&run.names().node(repeating_writer(&run.record.events)?).label);
    (Narrator::of(run).ending() == Ending::WrongData)
        .then(|| format!("{client} repeats its write after the restart"))
}

/// The heading and the explanation of attacks that are no flaw of this program's lock.
pub fn cause_words(attack: &Attack) -> Option<[&'static str; 2]> {
    match attack.cause {
        Cause::Own => None,
        Cause::EveryLease if attack.named_goal() == Some(NamedGoal::Overlap) => Some([
            "These break every lease",
            "The holder loses its lease to a long fault or to its servers, and does not know it.",
        ]),
        Cause::EveryLease => Some([
            "These break every lease without fencing",
            "A write arrives after its client has lost the lock, because of a long pause, a slow \
             network or a fault of the servers. Only a check at the storage stops that write.",
        ]),
        Cause::AnyLock => Some([
            "No lock prevents these",
            "These need something else: a check of each read, a transaction, an idempotency key, \
             or servers that stay up and keep time.",
        ]),
    }
}

fn runs(search: &Search) -> String {
    tally(search.runs().try_into().unwrap_or(u32::MAX), "run")
}

/// The answer of a search that is over or stopped. A pass claims only what was tried.
pub fn answer(search: &Search) -> String {
    match search.outcome() {
        SearchOutcome::Broken => {
            let fault = added_fault(given_run(search).as_ref());
            match search.attacks[0].faults.len() {
                0 => format!("This goes wrong without any {fault}."),
                1 => format!("One {fault} breaks this."),
                several => capital(&format!("{} {fault}s together break this.", count(several))),
            }
        }
        SearchOutcome::Withstood => {
            format!("{} {}", pass_goal(search), pass_bounds(search, &Names::default()))
        }
        SearchOutcome::Undecided(gap) => partial_answer(search, gap),
    }
}

/// Says that a search has found no attack, and why that is no pass.
fn partial_answer(search: &Search, gap: Gap) -> String {
    let found = format!("No attack found in {}", runs(search));
    let ended_early = |how: &str| {
        let coverage = coverage(search, search.percent());
        format!("This answer is partial, because the search {how}. {found}. {coverage}")
    };
    let but = match gap {
        Gap::Stopped => return ended_early("was stopped"),
        Gap::Budget => return ended_early("used up its budget"),
        Gap::RunsCutShort => &format!("{} ran too long to judge", search.cut_short()),
        Gap::UndecidedRuns => "the verdict of some runs is “Cannot tell” or “Arithmetic error”",
        Gap::CountedLoop(_) => "a loop counts more tries than can be simulated",
        Gap::LaterRounds => "the budget for loops ran out before all rounds had each single fault",
    };
    format!("This answer is partial. {found}, but {but}.")
}

fn goal_name(goal: &str) -> String {
    match NamedGoal::of(goal) {
        Some(NamedGoal::Harm) => "harm to the data".into(),
        Some(NamedGoal::Corruption) => "corrupted data".into(),
        Some(NamedGoal::Overlap) => "two holders at once".into(),
        Some(NamedGoal::Stall) => "an outage".into(),
        Some(NamedGoal::Missed) => "missed work".into(),
        Some(NamedGoal::Final) => "a false final condition".into(),
        Some(NamedGoal::Unfinished) => "a program that does not end".into(),
        None => format!("“{goal}”"),
    }
}

/// `A`, `A or B`, `A, B or C`.
pub fn or(items: &[String]) -> String {
    match items {
        [most @ .., last] if !most.is_empty() => format!("{} or {last}", most.join(", ")),
        one => one.concat(),
    }
}

/// `a late start`.
pub fn extra_name(kind: Kind) -> &'static str {
    if kind == Kind::LateStart { "a late start" } else { "a slow request" }
}

/// The first sentence of a pass: what its runs looked for.
pub fn pass_goal(search: &Search) -> String {
    let goals = search.brief.targets.iter().take(1).flat_map(|target| &target.goals);
    let goals = Vec::from_iter(goals.map(|goal| goal_name(goal)));
    let flaw = flaw_without_fault(search).unwrap_or_default();
    format!("No attack found in {} that looked for {}.{flaw}", runs(search), or(&goals))
}

/// A further sentence, if the given run goes wrong in a way that was no goal.
fn flaw_without_fault(search: &Search) -> Option<String> {
    let run = given_run(search)?;
    let Headline { ending, word, .. } = result(&run);
    let (fault, verdict) = (added_fault(Some(&run)), word.trim_end_matches('.'));
    (ending.severity() >= Severity::Risk)
        .then(|| format!(" But even without a {fault}, the verdict is “{verdict}”."))
}

/// The rest of a pass: the faults of its runs, and those that the budget did not allow.
pub fn pass_bounds(search: &Search, names: &Names) -> String {
    let Brief { faults, extras, most_faults, outlasts_loops, .. } = &search.brief;
    let extras = Vec::from_iter(extras.iter().map(|one| extra_name(one.allowance.kind).into()));
    // An allowed kind without a place, such as a failover on one server, was never tried.
    let tried = faults.iter().filter(|one| search.applicable.contains(&one.kind));
    let kinds = match Kind::all().all(|kind| faults.contains(&kind.everywhere())) {
        true => "every kind of fault that has a place here".into(),
        false => and(&Vec::from_iter(tried.map(|one| allowance_name(one, names)))),
    };
    let mut parts = match most_faults {
        _ if kinds.is_empty() => vec!["no fault".into()],
        1 => vec![kinds, "one in a run".into()],
        most => vec![kinds, format!("up to {} in a run", count(*most))],
    };
    if !outlasts_loops && has_lengths(search, faults) {
        parts.push(format!("for at most {} each", span(search.longest)));
    }
    parts.extend((!extras.is_empty()).then(|| format!("and also {}", and(&extras))));
    format!("The search tried {}.{}", parts.join(", "), rounds_left_out(search))
}

/// A further sentence with a space before it, or nothing.
fn rounds_left_out(search: &Search) -> &'static str {
    match search.rounds_left_out {
        None => "",
        Some(1) => {
            " Its budget for loops ran out, so it left out some single faults in later rounds."
        }
        Some(_) => {
            " Its budget for loops ran out, so it left out some pairs of faults in later rounds."
        }
    }
}

/// Whether the search has tried one of these that lasts for some time.
fn has_lengths<'a>(search: &Search, allowed: impl IntoIterator<Item = &'a Allowance>) -> bool {
    let lasts = |one: &Allowance| one.kind.has_length() && search.applicable.contains(&one.kind);
    search.longest > Micros::ZERO && allowed.into_iter().any(lasts)
}

/// How far a search has looked, if none of its attacks shows a flaw of the program's own.
pub fn no_own_flaw(search: &Search) -> Option<String> {
    let how_far = match search.gave_up_at {
        _ if search.attacks.is_empty() || search.has_own_flaw() => return None,
        None if search.is_complete() => {
            let most = if search.faults > 1 { "up to " } else { "" };
            format!(" with {most}{}.", fault_count(search.faults))
        }
        percent => format!(". {}", coverage(search, percent.unwrap_or(search.percent()))),
    };
    let (runs, rounds) = (runs(search), rounds_left_out(search));
    Some(format!("The search found no flaw in the program itself in {runs}{how_far}{rounds}"))
}

fn coverage(search: &Search, percent: u64) -> String {
    let part = format!("about {percent}% of the runs with {}", fault_count(search.faults));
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
    let cleared = match search.attacks.is_empty() {
        _ if search.faults <= 1 => "",
        true => "No attack with fewer. ",
        false => "So far, each attack breaks a correct lock too. ",
    };
    let Brief { most_faults, extras, .. } = &search.brief;
    let mut tried = fault_count(search.faults.max(1).min(*most_faults));
    if search.faults > *most_faults {
        let extras =
            Vec::from_iter(extras.iter().map(|extra| extra_name(extra.allowance.kind).into()));
        tried += &format!(", with {}", or(&extras));
    }
    format!("Trying {tried}. {cleared}{} so far.{left}", runs(search))
}

/// Which faults the search may use, and which it leaves out.
pub fn bounds(search: &Search, names: &Names) -> Vec<String> {
    let tried = search.brief.allowances().filter(|one| search.applicable.contains(&one.kind));
    let tried = Vec::from_iter(tried.map(|allowance| allowance_name(allowance, names)));
    let mut said = Vec::from_iter(titled("Allowed", &tried));
    if !search.brief.outlasts_loops && has_lengths(search, &search.brief.faults) {
        said.push(format!("No pause, delay or cut lasts longer than {}.", span(search.longest)));
    }
    said.extend(blind_spots(search));
    said
}

/// What a search has not tried. A pass has named the rest of its [bounds] already.
pub fn blind_spots(search: &Search) -> Vec<String> {
    let (mut placeless, mut left_out) = (Vec::new(), Vec::new());
    for kind in Kind::all().filter(|kind| !search.applicable.contains(kind)) {
        match search.brief.allowances().any(|allowance| allowance.kind == kind) {
            true if search.runs() == 0 => {}
            true => placeless.push(kind_name(kind).into()),
            false => left_out.push(kind_name(kind).into()),
        }
    }
    left_out.extend(
        ["duplicated messages", "clock drift", "frozen machines", "evictions"].map(String::from),
    );
    let outlasts = search.brief.outlasts_loops && has_lengths(search, search.brief.allowances());
    let lengths = outlasts.then(|| {
        let alone = match search.outlasted {
            Some(limit) => {
                format!("up to about {} min, the simulator’s limit", limit.0 / 60_000_000)
            }
            None => "until nothing new happens".into(),
        };
        let together = span(search.longest);
        format!(
            "A single fault or late start lasts {alone}. With others, it lasts at most {together}."
        )
    });
    let method = match u32::try_from(search.sampled_runs()).unwrap_or(u32::MAX) {
        0 => "The search tries chosen moments and lengths".into(),
        runs => format!(
            "The search tries chosen moments and lengths, and checks that choice with {}",
            tally(runs, "sampled run")
        ),
    };
    let lists = [titled("Without a place here", &placeless), titled("Left out", &left_out)];
    let caveat = format!("{method}. It can still miss an attack.");
    let loops = (search.has_long_loop && search.faults > 1)
        .then(|| "Several faults together are tried in only some rounds of a loop.".into());
    lists.into_iter().chain([lengths, loops, Some(caveat)]).flatten().collect()
}

fn titled(title: &str, list: &[String]) -> Option<String> {
    (!list.is_empty()).then(|| format!("{title}: {}.", and(list)))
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
    let on = if matches!(kind, Kind::Drop | Kind::Delay | Kind::Cut) { "on links of " } else { "" };
    format!("{} (only {on}{})", kind_name(*kind), and(&Vec::from_iter(scopes.iter().map(name))))
}

//! Throws a late start and faults at a program, within what the text of its task allows.

use lockscope_core::run::{NodeKind, Run, Scenario, compile};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;

use crate::support::Draws;

/// One random run.
pub struct Throw {
    pub run: Run,
    pub description: String,
    /// Neither a late start nor a slow request counts.
    pub faults: u64,
    pub has_late_start: bool,
    /// When the last fault or late start is over.
    pub calm_from: Micros,
}

#[derive(Clone, Copy)]
enum Fault {
    Pause,
    Kill,
    PowerOff,
    CrashAndRestart,
    LateMessage,
    LostMessage,
    SlowRequest,
    ServerClock,
    ServerRestart,
    ServerDeath,
}

struct Allowed {
    kinds: &'static [Fault],
    most: u64,
    /// It can happen once besides.
    extra: Option<Fault>,
}

fn allowed(problem: usize) -> Allowed {
    use Fault::*;
    let kinds: &[Fault] = match problem {
        1 | 5 => &[Pause],
        2 | 4 | 7 | 13 => &[Kill],
        3 | 14 => &[LateMessage],
        6 => &[Pause, ServerClock, ServerRestart, ServerDeath],
        8 | 12 => &[Kill, Pause],
        9 => &[LateMessage, LostMessage],
        10 => &[PowerOff, Pause, ServerClock],
        11 => &[CrashAndRestart, ServerRestart],
        _ => panic!("say which faults the task of problem {problem} allows"),
    };
    let extra = match problem {
        2 | 4 | 7 | 13 => Some(SlowRequest),
        14 => Some(Kill),
        _ => None,
    };
    Allowed { kinds, most: if [1, 4, 6, 14].contains(&problem) { 1 } else { 2 }, extra }
}

/// `None` for a run that is too long to judge.
pub fn throw(problem: usize, scenario: &Scenario, draws: &mut Draws) -> Option<Throw> {
    let (mut scenario, mut late_start) = (scenario.clone(), Micros::ZERO);
    let late = draws.pick(&Vec::from_iter(scenario.clients.keys())).clone();
    if draws.up_to(2) > 0 {
        let start = &mut scenario.clients.get_mut(&late)?.start;
        let usual = start.as_deref().and_then(Micros::parse).unwrap_or_default();
        late_start = usual.plus(length(draws));
        *start = Some(late_start.to_string());
    }
    let mut edits = vec!["set run.overtime 150s".to_string()];
    if problem == 14 {
        edits.extend(redlock_world(draws));
    }
    let run_of = |edits: &[String]| {
        let run = Run::of(compile(&scenario, edits, &Registry::standard()).unwrap());
        run.limit().is_none().then_some(run)
    };
    let Allowed { kinds, most, extra } = allowed(problem);
    let faults = draws.up_to(most + 1).min(most);
    let mut chosen = Vec::from_iter((0..faults).map(|_| draws.pick(kinds)));
    chosen.extend(extra.filter(|_| draws.up_to(2) == 0));
    let mut run = run_of(&edits)?;
    for fault in chosen {
        edits.extend(edits_of(fault, &run, draws));
        run = run_of(&edits)?;
    }
    let ends = run.compiled.edits.iter().zip(&run.edit_events).filter_map(|(edit, event)| {
        Some(run.record.event((*event)?).at.plus(edit.lasts.unwrap_or_default()))
    });
    Some(Throw {
        calm_from: ends.fold(late_start, Micros::max),
        description: format!("{late} starting at {late_start} or as usual, and {edits:?}"),
        has_late_start: late_start > Micros::ZERO,
        faults,
        run,
    })
}

/// Up to two nodes are down, and the task promises no timeout.
fn redlock_world(draws: &mut Draws) -> Vec<String> {
    let nodes = (0..draws.up_to(2)).map(|_| draws.pick(&['a', 'b', 'c', 'd', 'e']));
    let mut edits = Vec::from_iter(nodes.map(|node| format!("at 0s kill redis-{node}")));
    edits.dedup();
    let timeouts: &[&str] = if edits.is_empty() { &["200ms", "3s", "24h"] } else { &["200ms"] };
    edits.push(format!("set redlock.patience {}", draws.pick(timeouts)));
    edits
}

fn length(draws: &mut Draws) -> Micros {
    let most = draws.pick(&[300, 3_000, 6_000, 12_000, 25_000]);
    Micros::from_millis(1 + draws.up_to(most))
}

fn edits_of(fault: Fault, run: &Run, draws: &mut Draws) -> Vec<String> {
    let (names, record) = (run.names(), &run.record);
    let id = |node| names.node(node).id.as_str();
    let client = draws.pick(&Vec::from_iter(names.of_kind(NodeKind::Client).map(id)));
    let server = draws.pick(&Vec::from_iter(names.of_kind(NodeKind::Service).map(id)));
    let moments =
        record.events.iter().map(|event| event.at).filter(|at| *at < Micros::from_secs(60));
    let at = draws.pick(&Vec::from_iter(moments)).plus(Micros::from_millis(draws.up_to(60)));
    let lasts = length(draws);
    let restart = |node, after_ms| {
        let back = at.plus(Micros::from_millis(after_ms));
        vec![format!("at {at} kill {node}"), format!("at {back} restart {node}")]
    };
    let peer =
        if matches!(fault, Fault::SlowRequest) { NodeKind::Resource } else { NodeKind::Service };
    let mut messages = Vec::from_iter(&record.messages);
    messages.retain(|message| {
        [message.from, message.to].iter().any(|end| names.node(*end).kind == peer)
    });
    let message = (!messages.is_empty()).then(|| draws.pick(&messages));
    let message = message
        .map(|message| format!("{}>{}#{}", id(message.from), id(message.to), message.number));
    let edit = match (fault, message) {
        (Fault::Kill, _) if client == "relay" => return restart(client, 1000),
        (Fault::CrashAndRestart, _) => return restart(client, 1000),
        (Fault::ServerRestart, _) => return restart(server, 200),
        (Fault::Pause, _) => format!("at {at} pause {client} for {lasts}"),
        (Fault::Kill, _) => format!("at {at} kill {client}"),
        (Fault::PowerOff, _) => format!("at {at} power-off {client}"),
        (Fault::ServerDeath, _) => format!("at {at} kill {server}"),
        (Fault::ServerClock, _) => format!("at {at} clock {server} +{lasts}"),
        (_, None) => return Vec::new(),
        (Fault::LateMessage, Some(message)) => format!("delay {message} by {lasts}"),
        (Fault::LostMessage, Some(message)) => format!("drop {message}"),
        (Fault::SlowRequest, Some(message)) => {
            format!("delay {message} by {}ms", 1 + draws.up_to(499))
        }
    };
    vec![edit]
}

//! Shared test helpers: a scenario builder, lesson loaders and random generators.

mod hand_made;
pub mod postgres;
mod random;
pub mod redis;
pub mod storage;
pub mod zookeeper;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

pub use hand_made::{HAND_MADE, hand_made, random_faults};
use lockscope_core::judge::{Finding, Verdict};
use lockscope_core::run::{
    ClientSpec, EditForm, FAULTS, FaultSpec, ResourceSpec, Run, Scenario, compile, event,
};
use lockscope_core::search::{CrashPoint, CrashSearch};
use lockscope_core::sim::{EventId, Halt, Micros, ProcId, Purpose, Table, World, keyed, up_to};
use lockscope_core::systems::{COMMON, Locks, Registry, SettingKind};
use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_state::Action;
use lockscope_state::action::EditAction;
use lockscope_state::current_run::faults::{Injection, MenuChoice};
pub use random::{Draws, replay_hint, seeds, usual_or_full};

/// The folder of fixtures from a released version. Its lessons stay fixed when the current lessons
/// change.
pub const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released");

/// Whether the run's settings let the storage notice a read that comes between another client's
/// read and write.
pub fn storage_checks_reads(run: &Run) -> bool {
    let setting = |key| run.setting_at(key, run.end);
    match setting("resource.check").as_str() {
        "token" => setting("resource.reads") == "token",
        check => ["version", "claim", "last-claim"].contains(&check),
    }
}

/// Loads a released lesson by its file name without the extension.
pub fn released(name: &str) -> Lesson {
    read(format!("{RELEASED}/lessons/{name}.md").as_ref())
}

/// The source text of a released lesson, for tests that insert mistakes.
pub fn released_text(name: &str) -> String {
    let path = format!("{RELEASED}/lessons/{name}.md");
    std::fs::read_to_string(&path).unwrap_or_else(|e| panic!("{path}: {e}")).replace("\r\n", "\n")
}

/// Every lesson of the current course.
pub fn lessons() -> Vec<Lesson> {
    lessons_in(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons"))
}

/// Every case study of the current course.
pub fn cases() -> Vec<Lesson> {
    lessons_in(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/cases"))
}

/// The scenario of each design of the advisor.
pub fn designs() -> Vec<Lesson> {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/designs")).unwrap();
    let read = |path: PathBuf| lesson::draft(path.to_str().unwrap()).unwrap().runnable().unwrap();
    files.flatten().map(|file| read(file.path())).collect()
}

/// Every earlier edition that the site keeps.
pub fn earlier() -> Vec<Lesson> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/earlier");
    ["", "/2", "/3", "/4"].map(|edition| lessons_in(&format!("{folder}{edition}"))).concat()
}

/// The lessons of a folder, in the order of their files.
pub fn lessons_in(folder: &str) -> Vec<Lesson> {
    let paths = std::fs::read_dir(folder).expect("the folder is there").flatten().map(|e| e.path());
    let is_lesson =
        |p: &PathBuf| p.extension().is_some_and(|e| e == "md") && !p.ends_with("README.md");
    let mut paths: Vec<PathBuf> = paths.filter(is_lesson).collect();
    paths.sort();
    assert!(!paths.is_empty(), "{folder}");
    paths.iter().map(|path| read(path)).collect()
}

/// Parses each file once, because hundreds of tests ask for the same lessons.
fn read(path: &Path) -> Lesson {
    static PARSED: Mutex<BTreeMap<PathBuf, Lesson>> = Mutex::new(BTreeMap::new());
    let parse = || lesson::read(path).unwrap_or_else(|e| panic!("{}: {e:?}", path.display()));
    let mut parsed = PARSED.lock().unwrap_or_else(PoisonError::into_inner);
    parsed.entry(path.into()).or_insert_with(parse).clone()
}

/// Splits a command line as a shell does. Supports single quotes only.
pub fn words(command: &str) -> Vec<String> {
    let quoted = command.split('\'').enumerate();
    let parts = quoted.flat_map(|(i, part)| match i % 2 {
        0 => part.split_whitespace().map(String::from).collect::<Vec<_>>(),
        _ => vec![part.to_string()],
    });
    parts.collect()
}

/// Lines of a program or edits, separated by `;`.
pub fn lines(text: &str) -> Vec<String> {
    text.split(';').map(|l| l.trim().to_string()).filter(|l| !l.is_empty()).collect()
}

/// A builder for a scenario and its edits. The default is the lease service with first generation
/// 41.
pub struct Case {
    pub scenario: Scenario,
    pub edits: Vec<String>,
}

impl Case {
    pub fn new(cells: &[(&str, i64)]) -> Case {
        let scenario = Scenario {
            system: "lease".into(),
            until: "60s".into(),
            seed: 1,
            settings: [("lock.first_token".to_string(), "41".to_string())].into(),
            locks: vec!["lock".into()],
            cells: cells.iter().map(|(n, v)| (n.to_string(), *v)).collect(),
            resources: Default::default(),
            tables: Default::default(),
            gateway: false,
            labels: Default::default(),
            currency: None,
            steps: Default::default(),
            hidden: Vec::new(),
            typed: false,
            invariant: None,
            final_condition: None,
            rows: Default::default(),
            clients: Default::default(),
        };
        Case { scenario, edits: Vec::new() }
    }

    /// Selects another system, and drops the settings made so far.
    pub fn system(mut self, name: &str) -> Case {
        self.scenario.system = name.into();
        self.scenario.settings = Table::new();
        self
    }

    pub fn client(mut self, id: &str, start: &str, program: &str) -> Case {
        let start = Some(start.to_string());
        let spec = ClientSpec { start, program: lines(program), ..ClientSpec::default() };
        self.scenario.clients.insert(id.into(), spec);
        self
    }

    pub fn task(mut self, id: &str, name: &str, program: &str) -> Case {
        let client = self.scenario.clients.get_mut(id).expect("the client exists");
        client.tasks.insert(name.into(), lines(program));
        self
    }

    pub fn set(mut self, key: &str, value: &str) -> Case {
        self.scenario.settings.insert(key.into(), value.into());
        self
    }

    pub fn invariant(mut self, text: &str) -> Case {
        self.scenario.invariant = Some(text.into());
        self
    }

    pub fn at_end(mut self, text: &str) -> Case {
        self.scenario.final_condition = Some(text.into());
        self
    }

    pub fn until(mut self, text: &str) -> Case {
        self.scenario.until = text.into();
        self
    }

    pub fn seed(mut self, seed: u64) -> Case {
        self.scenario.seed = seed;
        self
    }

    pub fn edits(mut self, text: &str) -> Case {
        self.edits.extend(lines(text));
        self
    }

    /// Compiles and runs the case. `SHOW=1` prints the log for debugging.
    pub fn run(&self) -> Run {
        let run = match compile(&self.scenario, &self.edits, &Registry::standard()) {
            Ok(compiled) => Run::of(compiled),
            Err(errors) => panic!("{errors:#?}"),
        };
        if std::env::var_os("SHOW").is_some() {
            eprintln!("{}", lockscope_narrate::log(&run));
        }
        run
    }

    /// The run of every crash point.
    pub fn crashes(&self) -> Vec<(CrashPoint, Run)> {
        let search = CrashSearch::new(&self.run().compiled, Registry::standard());
        let mut search = search.expect("the case compiles");
        let runs = search.by_ref().collect();
        assert_eq!(search.untried(), 0);
        runs
    }

    /// Tests lesson assertions, separated by `;`.
    #[track_caller]
    pub fn expect(&self, assertions: &str) {
        let run = self.run();
        let failure = |text: String| {
            let assertion = lesson::Assertion::parse(&text, run.names()).expect(&text);
            assertion.test_with_searches(&run).err().map(|found| format!("`{text}`: {found}"))
        };
        let failed: Vec<String> = lines(assertions).into_iter().filter_map(failure).collect();
        assert!(failed.is_empty(), "{failed:#?} with {:?}", self.edits);
    }

    pub fn verdict(&self) -> Verdict {
        self.run().judgement.verdict
    }
}

/// Two clients that increment one cell, using the given system.
pub fn counters(system: &str, program: &str, second: &str) -> Case {
    Case::new(&[("x", 0)])
        .client("client-a", "0s", program)
        .client("client-b", second, program)
        .invariant("x == done")
        .system(system)
}

/// The lease-expiration race of the lesson.
pub fn race() -> Case {
    Case::new(&[("balance", 100)])
        .set("acquire.wait", "retry")
        .set("acquire.retry", "3s")
        .invariant("balance == 100 - 10 * done")
        .client(
            "client-a",
            "0s",
            "acquire; read balance; work 1s; write balance = balance - 10; release",
        )
        .client(
            "client-b",
            "1s",
            "acquire; read balance; work 2s; write balance = balance - 10; release",
        )
        .edits("pause client-a before write#1 for 12s")
}

/// A transfer in two writes with a pause between them. Another client takes 10 during the pause.
pub fn transfer() -> Case {
    let two_writes = "acquire; read X; read Y; write X = X - 40; write Y = Y + 40; release";
    let take = "acquire; read X; read taken; write X = X - 10; write taken = taken + 10; release";
    Case::new(&[("X", 100), ("Y", 0), ("taken", 0)])
        .invariant("X + Y + taken == 100")
        .client("client-a", "0s", two_writes)
        .client("client-b", "1s", take)
        .edits("pause client-a before write#2 for 12s")
}

/// The time spans in which beliefs overlap, in microseconds.
pub fn overlaps(run: &Run) -> Vec<(u64, u64)> {
    let spans = run.judgement.findings.iter().filter_map(|f| match f {
        Finding::Overlap { from, to, .. } => Some((from.0, to.0)),
        _ => None,
    });
    spans.collect()
}

/// The moment of the n-th event of a kind at a node.
pub fn when(run: &Run, what: &str, node: &str, n: usize) -> Micros {
    run.record.event(nth_event(run, what, node, n)).at
}

/// The sentences for the events of a kind at a node.
pub fn sentences(run: &Run, what: &str, node: &str) -> Vec<String> {
    events(run, what, node).map(|id| lockscope_narrate::sentence(run, id)).collect()
}

/// The n-th event of a kind at a node.
pub fn nth_event(run: &Run, what: &str, node: &str, n: usize) -> EventId {
    events(run, what, node).nth(n - 1).unwrap_or_else(|| panic!("no {what} number {n}"))
}

fn events(run: &Run, what: &str, node: &str) -> impl Iterator<Item = EventId> {
    let node = run.names().find(node).expect("the node exists");
    let all = (0..).map(EventId).zip(&run.record.events);
    all.filter(move |(_, e)| e.node == node && event::kind(e) == what).map(|(id, _)| id)
}

/// The number of events of a kind.
pub fn count(run: &Run, what: &str) -> usize {
    run.record.events.iter().filter(|e| event::kind(e) == what).count()
}

/// The world after all events up to a moment.
pub fn world_at(run: &Run, at: Micros) -> World<Locks> {
    let last = EventId(run.record.events.partition_point(|e| e.at <= at) as u32 - 1);
    world_when(run, last, at)
}

/// One of a seed's independent random streams. Each call returns a number from 0 to its argument.
pub fn stream(seed: u64, owner: u64) -> impl FnMut(u64) -> u64 {
    let mut count = 0;
    move |most| {
        count += 1;
        up_to(keyed(seed, Purpose::Jitter, owner, count), most)
    }
}

/// Whether `SEED` selects a single case. Checks of what many cases cover together do not apply then.
pub fn replaying() -> bool {
    std::env::var_os("SEED").is_some()
}

/// A scenario with three clients, a heartbeat, a handler, two locks, two resources, retries.
pub fn busy(draws: &mut Draws) -> Case {
    let sections = [
        "acquire; read x; work 300ms; write x = x + 1; release",
        "repeat 3; acquire within 4s; if not ok goto out; read x; write x = x + 1 within 500ms; release; \
         sleep 200ms; end; out:",
        "acquire; read x; check; if lost goto out; work 1s; write x = x + 1; write y = x; out:; release; \
         stop heartbeat",
        "acquire; acquire other; read z; write z = z + 1; read x; write x = z; release other; release",
        "acquire shared; read x; work 500ms; read x; release",
        "again:; begin; read x; write x = x + 1; if rejected goto again; job nightly; write y = 1",
        "acquire; claim; read x; write x = x + 1 where version; insert y = 7; release",
        "read x; write x = x + 1 where y < 5 and x < 9 within 400ms; insert z = x",
    ];
    let mut case = Case::new(&[("x", 0), ("y", 0)]).invariant("x >= 0 or done > 3").until("20s");
    case.scenario.gateway = true;
    case.scenario.locks.push("other".into());
    let ledger = ResourceSpec {
        label: None,
        cells: [("z".to_string(), 5)].into(),
        lock: Some("other".into()),
    };
    case.scenario.resources.insert("ledger".into(), ledger);
    for id in ["client-a", "client-b", "client-c"] {
        let start = format!("{}ms", draws.up_to(1_500));
        case = case.client(id, &start, draws.pick(&sections));
        case = case.task(id, "heartbeat", "loop; sleep 700ms; renew; end");
        let client = case.scenario.clients.get_mut(id).expect("just made");
        client.on.insert("lost".into(), lines("let lost_at = 1; stop heartbeat"));
        client.on.insert("undo".into(), lines("read x; write x = x - 1"));
    }
    for (key, values) in [
        ("lease.ttl", &["800ms", "2s", "5s"][..]),
        ("acquire.wait", &["queue", "retry"]),
        ("resource.check", checks()),
        ("resource.gap", &["0s", "100ms", "900ms"]),
        ("gateway.order", &["concurrent", "serial"]),
        ("resource.reads", &["plain", "token"]),
        ("lease.token", &["generation", "random", "set-then-incr", "timestamp", "read-late"]),
        ("lease.deadline", &["send", "receipt", "none"]),
        ("renew.failure", &["carry-on", "carry-on", "stop", "stop-and-undo"]),
        ("renew.rule", &["correct", "careless"]),
        ("release.rule", &["correct", "careless", "get-then-del"]),
        ("lease.clock", &["mono", "wall", "boot"]),
        ("client.clock", &["mono", "wall", "boot"]),
        ("client.margin", &["0s", "300ms"]),
        ("deadline.rule", &["checked", "timer"]),
        ("resume.order", &["program-first", "timers-first"]),
        ("link.jitter", &["0s", "30ms"]),
        ("request.timeout", &["300ms", "2s"]),
    ] {
        let value = draws.pick(values).to_string();
        case = case.set(key, &value);
    }
    case.seed(draws.up_to(1_000))
}

/// Every value of the setting `resource.check`.
pub fn checks() -> &'static [&'static str] {
    let spec = COMMON.iter().find(|spec| spec.key == "resource.check");
    match spec.map(|spec| spec.kind) {
        Some(SettingKind::Choice(words)) => words,
        other => panic!("resource.check is a choice, not {other:?}"),
    }
}

/// The nodes of a busy scenario.
const NODES: [&str; 7] =
    ["client-a", "client-b", "client-c", "lock-service", "gateway", "resource", "ledger"];

/// All nodes but these.
fn others(these: &[&str]) -> String {
    let rest: Vec<&str> = NODES.into_iter().filter(|n| !these.contains(n)).collect();
    rest.join(" ")
}

/// A random edit for a busy scenario. It comes from the fault table, so the random tests cover a new
/// fault at once.
pub fn random_edit(draws: &mut Draws) -> String {
    // A row weighs as much as it has ways of writing it.
    let rows: Vec<_> = FAULTS.iter().flat_map(|row| row.docs.iter().map(move |_| row)).collect();
    let FaultSpec { word, form, .. } = *draws.pick(&rows);
    let (at, span, n) = (draws.up_to(8_000), draws.up_to(4_000), 1 + draws.up_to(4));
    let (a, mut b) = (draws.pick(&NODES), draws.pick(&NODES));
    while b == a {
        b = draws.pick(&NODES);
    }
    let timed = format!("at {at}ms {word}");
    let head = match (form, draws.up_to(5)) {
        (EditForm::Stop(Halt::Pause), 0) => {
            format!("{timed} client-a.{}", draws.pick(&["main", "heartbeat"]))
        }
        (EditForm::Stop(Halt::Pause), 1) => format!("{word} client-a.heartbeat before renew#{n}"),
        (EditForm::Stop(_), 0..=2) | (EditForm::Crash(_), 0) => {
            let instruction = draws.pick(&["acquire", "read", "write"]);
            format!("{word} {} before {instruction}#{n}", draws.pick(&NODES[..3]))
        }
        (EditForm::Stop(_) | EditForm::Crash(_) | EditForm::Node(_), _) => {
            format!("{timed} {a}")
        }
        (EditForm::NodeStep(_), _) => format!("{timed} {a} {}{span}ms", draws.pick(&["+", "-"])),
        (EditForm::NodeRate(_), _) => {
            format!("{timed} {a} {}", draws.pick(&["4/5", "3/2", "1/7", "3"]))
        }
        (EditForm::Links(_) | EditForm::LinksFor(_), variant) => match variant {
            0 => format!("{timed} {{{a}}}|{{{}}}", others(&[a])),
            1 => format!("{timed} {{{a} {b}}}|{{{}}}", others(&[a, b])),
            2 | 3 => format!("{timed} {a}>{b}"),
            _ => format!("{timed} {a} {b}"),
        },
        (EditForm::Message(_) | EditForm::MessageBy(_) | EditForm::MessageMaybeBy(_), _) => {
            format!("{word} {a}>{b}#{n}")
        }
        (EditForm::Token, 0..=2) => format!("{word} resource {n}"),
        (EditForm::Token, _) => format!("{timed} {} {n}", draws.pick(&["resource", "ledger"])),
        (EditForm::Setting, 0..=2) => format!("{timed} resource.check {}", draws.pick(checks())),
        (EditForm::Setting, _) => {
            format!("{timed} gateway.bypass {}", draws.pick(&["none", "client-a"]))
        }
        // The lock service of a busy scenario takes no admin commands.
        (EditForm::FailOver | EditForm::Evict | EditForm::Terminate, _) => {
            return random_edit(draws);
        }
    };
    match form.duration_word().filter(|_| form.needs_duration() || draws.up_to(2) > 0) {
        Some(word) => format!("{head} {word} {span}ms"),
        None => head,
    }
}

/// A click on the button with this label in the fault menu.
pub fn inject(label: &str, node: ProcId, choice: MenuChoice, span: Micros) -> Action {
    let mut buttons = FAULTS.iter().flat_map(|row| row.buttons.iter().map(move |b| (row, b)));
    let (fault, button) = buttons.find(|b| b.1.label == label).expect("the menu has it");
    Action::Edit(EditAction::Inject(Injection { fault, button, node, choice, span, at: None }))
}

/// A random case whose edits all compile (a client may lack a `write` line to pause before).
pub fn random_case(seed: u64) -> Case {
    let mut draws = Draws::new(seed);
    let mut case = busy(&mut draws);
    for _ in 0..draws.up_to(6) {
        let edit = random_edit(&mut draws);
        case.edits.push(edit);
        if compile(&case.scenario, &case.edits, &Registry::standard()).is_err() {
            case.edits.pop();
        }
    }
    case
}

/// The narrator's explanation of why a node is waiting at `at_ms`.
pub fn waits(run: &Run, node: &str, at_ms: u64) -> String {
    let node = run.names().find(node).expect("the node exists");
    let missing = lockscope_narrate::waits(run, &world_at(run, Micros::from_millis(at_ms)), node);
    missing.map_or("It goes on.".into(), |missing| missing.words)
}

/// The world after this event, with its clocks at a moment before the next one.
pub fn world_when(run: &Run, event: EventId, at: Micros) -> World<Locks> {
    let mut world = run.world_at(event);
    world.look_at(at);
    world
}

/// The state table of every node, in lane order.
pub fn node_reports(run: &Run, world: &World<Locks>) -> Vec<lockscope_narrate::NodeReport> {
    let nodes = (0..run.names().nodes.len()).map(|lane| ProcId(lane as u16));
    nodes.map(|node| lockscope_narrate::node_report(run, world, node)).collect()
}

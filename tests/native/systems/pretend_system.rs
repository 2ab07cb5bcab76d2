//! Tests that a new system needs only its own file and one registry line. This file defines the
//! system, and `registry` registers it.

use lockscope_core::judge::{
    BeliefEnd, EventMark, EventMeaning, EventSpec, Grant, LockId, MarkIcon, MarkTone, Mode,
    OwnEvent, Testimony, TruthEnd, Weight,
};
use lockscope_core::run::perspective::Perspective;
use lockscope_core::run::{Run, ScenarioError, compile};
use lockscope_core::sim::{
    Actor, Clocks, ConnId, CrashKind, Cx, EventId, Flow, Micros, Outcome, ProcId, Waiting, What,
};
use lockscope_core::systems::{
    Body, ClientCx, Example, Fact, LockCall, LockClient, Locks, Piece, Registry, ServerSpec,
    Setting, SettingKind, Settings, System,
};
use lockscope_diagram as diagram;
use lockscope_lesson as lesson;
use lockscope_narrate as narrate;
use serde_json::{Value, json};

use crate::support::{counters, race};

/// The simplest broken lock service: it grants every request.
#[derive(Clone, Copy, Debug)]
struct Yes;

const PATIENCE: Setting = Setting {
    key: "yes.patience",
    kind: SettingKind::Span,
    default: "2s",
    fixed: true,
    about: "How long the server claims to think.",
};

const SHRUG: EventSpec = EventSpec {
    kind: "shrug",
    meaning: EventMeaning::Other,
    about: "The server does not care who holds the lock.",
    weight: Weight::Decision,
    says: "{node} shrugs for {span} when {client} asks for {lock} in request {value}.",
    mark: Some(EventMark {
        icon: MarkIcon::Notice,
        tone: MarkTone::Stale,
        long_label: None,
        label: "shrugs {span}",
    }),
};

/// The built-in systems and the pretend one.
pub fn registry() -> Registry {
    Registry::standard().with(&Yes)
}

impl System for Yes {
    fn name(&self) -> &'static str {
        "yes"
    }
    fn about(&self) -> &'static str {
        "Says yes to everybody."
    }
    fn settings(&self) -> &'static [Setting] {
        &[PATIENCE]
    }
    fn events(&self) -> &'static [EventSpec] {
        &[SHRUG]
    }
    fn examples(&self) -> &'static [Example] {
        &[Example::COUNTER]
    }
    fn servers(&self, settings: &Settings, _: usize, _: ProcId) -> Vec<ServerSpec> {
        let server = Server { patience: settings.duration(PATIENCE.key) };
        vec![ServerSpec::new("yes-1", "Yes", Box::new(server))]
    }
    fn client(&self, _: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(Caller { server: servers[0], task: None })
    }
}

#[derive(Clone, Copy, Debug)]
enum Talk {
    Please,
    Yes(EventId),
    Thanks(Grant),
}

#[derive(Clone, Debug)]
struct Server {
    patience: Micros,
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }
    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, client: ProcId, conn: ConnId, body: &Body) {
        match body.get::<Talk>() {
            Some(Talk::Please) => {
                let (lock, mode) = (LockId(0), Mode::Exclusive);
                cx.note(Testimony::Own(OwnEvent {
                    client: Some(client),
                    lock: Some(lock),
                    value: Some(body.request as i64),
                    span: Some(self.patience),
                    ..SHRUG.event()
                }));
                let (token, term, expires, asked, woken) = (None, None, None, true, false);
                let note =
                    Testimony::Grant { lock, client, mode, token, term, expires, asked, woken };
                let grant = cx.note(note);
                cx.send(conn, Body::new("yes", body.request, Talk::Yes(grant)), None);
            }
            Some(Talk::Thanks(grant)) => {
                cx.note(Testimony::Free(*grant, TruthEnd::Released));
            }
            _ => {}
        }
    }
    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}
    fn on_settings(&mut self, _: &Settings) {}
    fn facts(&self, _: Micros, _: &Clocks) -> Vec<Fact> {
        vec![Fact::Row { key: vec![Piece::Word("says")], value: vec![Piece::Word("yes")] }]
    }
}

#[derive(Clone, Debug)]
struct Caller {
    server: ProcId,
    task: Option<usize>,
}

impl LockClient for Caller {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }
    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        self.task = Some(call.task);
        let body = Body::new("please", cx.state.request(), Talk::Please);
        cx.ask(self.server, body, None);
        Flow::Wait(Waiting { verb: "acquire", on: self.server, until: None })
    }
    fn renew(&mut self, _: &mut ClientCx, _: LockCall) -> Flow {
        Flow::Done(Outcome::Ok)
    }
    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if let Some(grant) = cx.state.last_grant(lock) {
            cx.doubt(lock, BeliefEnd::Released);
            let body = Body::new("thanks", cx.state.request(), Talk::Thanks(grant));
            cx.ask(self.server, body, None);
        }
        Flow::Done(Outcome::Ok)
    }
    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        let (Some(Talk::Yes(grant)), Some(task)) = (body.get::<Talk>(), self.task.take()) else {
            return;
        };
        cx.believe((task, LockId(0)), Mode::Exclusive, Grant(*grant), None, None);
        cx.finish(task, Outcome::Ok);
    }
    fn on_timer(&mut self, _: &mut ClientCx, _: u64) {}
    fn on_closed(&mut self, _: &mut ClientCx, _: ProcId, _: ConnId) {}
    fn on_crash(&mut self) {}
    fn on_settings(&mut self, _: &Settings) {}
}

fn run_with(edits: &str) -> Result<Run, Vec<ScenarioError>> {
    let program = "acquire; read x; work 1s; write x = x + 1; release";
    let case = counters("yes", program, "200ms").edits(edits);
    compile(&case.scenario, &case.edits, &registry()).map(Run::of)
}

/// A run, and the event in which the server shrugs at Client B.
fn shrug() -> (Run, EventId) {
    let run = run_with("").expect("the scenario is right");
    let id = lesson::anchor(&run, "shrug client-b").expect("the server shrugs");
    (run, id)
}

#[test]
fn it_is_simulated_and_judged_like_any_other() {
    let verdict = shrug().0.judgement.verdict;
    assert_eq!((verdict.grants, verdict.double_grant, verdict.corruption), (2, 1, 1));
    assert_eq!(verdict.overlap_us, 1_000_000);
}

#[test]
fn its_sentence_is_in_the_log_in_mermaid_in_explanations_and_in_its_perspective() {
    let (run, id) = shrug();
    let sentence = "Yes shrugs for 2 s when Client B asks for the lock in request 1";
    let grant = lesson::anchor(&run, "grant client-b").expect("the server grants");
    let node = run.record.event(id).node;
    let seen = Perspective::of(&run, node).seen.into_iter().find(|seen| seen.event == id);
    let seen = narrate::seen_sentence(&run, node, &seen.expect("the server sees it"));
    for text in [narrate::log(&run), narrate::mermaid(&run), narrate::why_text(&run, grant), seen] {
        let words: Vec<&str> = text.split_whitespace().collect();
        assert!(words.join(" ").contains(sentence), "{text}");
    }
}

#[test]
fn its_mark_is_in_the_diagram() {
    let (run, id) = shrug();
    let picture = diagram::layout(&run, diagram::FILE_WIDTH);
    let mut marks = picture.marks.iter().filter(|mark| mark.event == id);
    let icon = marks.find(|mark| matches!(mark.shape, diagram::Shape::Notice { .. }));
    assert_eq!(icon.map(|mark| mark.role), Some(diagram::Role::Stale));
    assert!(diagram::svg(&run, &picture).contains(">shrugs"));
}

#[test]
fn its_event_is_in_the_json_and_in_the_hash() {
    const OTHER: EventSpec = EventSpec { kind: "nod", ..SHRUG };
    let (mut run, id) = shrug();
    let export: Value = serde_json::from_str(&narrate::json(&run).to_string()).expect("it is JSON");
    let event = &export["events"][id.0 as usize];
    assert_eq!(event["kind"], "shrug");
    assert_eq!(event["own"]["client"], "client-b");
    assert_eq!(event["own"]["span_us"], 2_000_000);
    let hash = run.hash();
    run.record.events[id.0 as usize].what = What::Note(Testimony::Own(OTHER.event()));
    assert_ne!(run.hash(), hash);
}

#[test]
fn lessons_assert_its_event_and_other_systems_do_not_know_it() {
    let (run, _) = shrug();
    let test = |text| lesson::Assertion::parse(text, run.names()).expect(text).test(&run);
    assert_eq!(test("shrug yes-1#2 value 1 at 250ms before grant client-b"), Ok(()));
    assert_eq!(test("no shrug client-a#2"), Ok(()));
    assert!(test("shrug client-a value 2").is_err());
    assert!(lesson::Assertion::parse("shrug client-a", race().run().names()).is_err());
}

#[test]
fn its_fixed_setting_can_be_set_only_for_a_whole_run() {
    let run = run_with("set yes.patience 7s").expect("the edit is right");
    assert!(narrate::log(&run).contains("shrugs for 7"));
    let errors = run_with("at 1s set yes.patience 7s").map(drop).expect_err("it is fixed");
    assert!(errors[0].message.contains("is fixed for the whole run"), "{errors:?}");
}

#[test]
fn the_schema_lists_its_event_and_its_setting() {
    let schema: Value = serde_json::from_str(&lesson::schema_of(&registry())).expect("it is JSON");
    let system = schema["systems"].as_array().and_then(|all| all.last()).expect("it is listed");
    assert_eq!(system["event_kinds"], json!([{ "kind": "shrug", "about": SHRUG.about }]));
    assert_eq!(system["settings"][0]["key"], PATIENCE.key);
    assert_eq!(system["settings"][0]["fixed"], true);
}

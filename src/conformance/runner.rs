//! The conformance runner: plays a transcript step by step and compares each outcome with the
//! recording.

use lockscope_core::sim::{Micros, ProcId};
use serde_json::Value;

use super::compare::{Difference, Played, StepOutcome, Symbols, compare, describe};
use super::fields::all_known;
use super::protocol::{Decoded, Protocol};
use super::testbed::{Received, Testbed, span};
use super::transcript::{NotModelled, RecordedEvent, Step, Transcript};
use super::value_text::describe_value;

/// How long the runner waits for an expected message.
pub const PATIENCE: Micros = Micros::from_secs(60);

/// The result of a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StepResult {
    /// The step matches the recording.
    Passed,
    /// The differences, one sentence each.
    Failed(Vec<String>),
    /// The name of the unmodelled feature.
    NotModelled(String),
}

/// A step whose reply is pending.
#[derive(Debug)]
struct PendingStep {
    request: u64,
    step: u64,
    client: ProcId,
    server: ProcId,
}

/// A push message or a late reply that a client received.
#[derive(Debug)]
enum Late<P: Protocol> {
    Push(P::Push),
    Answer(u64, StepOutcome<P::Answer>),
}

/// The runner for one transcript.
pub struct Runner<'t, P: Protocol> {
    transcript: &'t Transcript,
    /// The testbed.
    pub testbed: Testbed,
    /// The protocol's own state.
    pub protocol: P,
    /// Values that were recorded by name.
    pub symbols: Symbols,
    open: Vec<PendingStep>,
    late: Vec<(ProcId, Late<P>)>,
    /// The answers that came, by request.
    answers: Vec<(u64, P::Answer)>,
    closed: Vec<(ProcId, ProcId)>,
    /// The step that left the servers' state unknown.
    unknown_after: Option<u64>,
}

impl<'t, P: Protocol> Runner<'t, P> {
    /// Creates a runner that has played no step yet.
    pub fn new(transcript: &'t Transcript, protocol: P, testbed: Testbed) -> Runner<'t, P> {
        Runner {
            transcript,
            testbed,
            protocol,
            symbols: Symbols::default(),
            open: Vec::new(),
            late: Vec::new(),
            answers: Vec::new(),
            closed: Vec::new(),
            unknown_after: None,
        }
    }

    /// Checks the relations in the transcript's last line, with one result each.
    pub fn relations(&self) -> Vec<StepResult> {
        let judge = |text: &String| match self.symbols.relation(text, P::function) {
            Ok(true) => StepResult::Passed,
            Ok(false) | Err(Difference::Other) => {
                StepResult::Failed(vec![format!("`{text}` does not hold")])
            }
            Err(Difference::NotModelled(what)) => StepResult::NotModelled(what),
        };
        self.transcript.order.iter().map(judge).collect()
    }

    /// Plays a step with `act`, and compares its outcome and its events with the recording.
    pub fn play(
        &mut self,
        step: &Step,
        act: impl FnOnce(&mut Self, &Step) -> Played<P::Answer>,
    ) -> StepResult {
        if let Some(number) = self.unknown_after {
            return StepResult::NotModelled(format!(
                "it is after step {number}, which is not modelled"
            ));
        }
        let outcome = match act(self, step) {
            Ok(outcome) => outcome,
            Err(name) => {
                // The skipped step may have changed its connection, and through it the state that
                // others see. Judging later steps would be guesswork.
                if !step.events.is_empty() || !self.protocol.changes_nothing(step) {
                    self.unknown_after = Some(step.number);
                }
                return StepResult::NotModelled(name);
            }
        };
        self.protocol.played(step);
        let mut wrong = Vec::new();
        let mut unknown = None;
        match self.compare(&step.reply, &outcome) {
            Ok(()) => {}
            Err(Difference::NotModelled(what)) => unknown = Some(what),
            Err(Difference::Other) => {
                let said = describe_value(&step.reply);
                wrong.push(format!(
                    "recorded {said}, the simulated server: {}",
                    describe(&outcome, P::describe)
                ));
            }
        }
        // Consume the events regardless of the reply, so that the next step does not see them.
        match self.events(step) {
            Ok(differences) => wrong.extend(differences),
            Err(name) => unknown = unknown.or(Some(name)),
        }
        match unknown {
            // A definite difference takes precedence over an unmodelled feature.
            Some(what) if wrong.is_empty() => StepResult::NotModelled(what),
            _ if wrong.is_empty() => StepResult::Passed,
            _ => StepResult::Failed(wrong),
        }
    }

    fn compare(
        &mut self,
        recorded: &Value,
        outcome: &StepOutcome<P::Answer>,
    ) -> Result<(), Difference> {
        compare(recorded, outcome, P::REPLY_TYPES, |said| {
            P::compare(recorded, said, &mut self.symbols)
        })
    }

    /// Waits for a step's reply. The recording determines how long.
    ///
    /// # Errors
    /// The recorded duration is invalid.
    pub fn answer(
        &mut self,
        step: &Step,
        client: ProcId,
        server: ProcId,
        request: u64,
    ) -> Played<P::Answer> {
        let recorded = step.reply.get("type").and_then(Value::as_str).unwrap_or_default();
        let patience = match recorded {
            "blocked" => P::SETTLE,
            "client_timeout" => {
                let ms = step.reply.get("ms").and_then(Value::as_i64);
                span(ms.ok_or("a client_timeout without whole `ms`")?)?
            }
            _ => PATIENCE,
        };
        let outcome = self.wait(client, server, request, patience, recorded == "client_timeout");
        if matches!(outcome, StepOutcome::Blocked) {
            self.open.push(PendingStep { request, step: step.number, client, server });
        }
        Ok(outcome)
    }

    /// Waits for an answer, or for the end of the connection.
    pub fn wait(
        &mut self,
        client: ProcId,
        server: ProcId,
        request: u64,
        patience: Micros,
        gives_up: bool,
    ) -> StepOutcome<P::Answer> {
        self.closed.clear();
        let until = self.testbed.now().plus(patience);
        loop {
            let more = self.testbed.step_until(until);
            self.listen();
            if let Some(place) = self.answers.iter().position(|a| a.0 == request) {
                return StepOutcome::Answered(self.answers.remove(place).1);
            }
            if self.closed.contains(&(client, server)) {
                return StepOutcome::ConnectionClosed;
            }
            if !more {
                break;
            }
        }
        if gives_up {
            self.testbed.hang_up(client, server, Some(P::close_message()));
            return StepOutcome::TimedOut(patience.0 / 1_000);
        }
        StepOutcome::Blocked
    }

    /// The number of a client's push messages that no step has consumed.
    pub fn pending_pushes(&self, client: ProcId) -> usize {
        let push = |late: &&(ProcId, Late<P>)| late.0 == client && matches!(late.1, Late::Push(_));
        self.late.iter().filter(push).count()
    }

    /// Removes and returns a client's push messages, for an experiment to count.
    pub fn take_pushes(&mut self, client: ProcId) -> Vec<P::Push> {
        let mine = self.late.extract_if(.., |late| late.0 == client);
        let pushes = mine.filter_map(|(_, late)| match late {
            Late::Push(push) => Some(push),
            Late::Answer(..) => None,
        });
        pushes.collect()
    }

    /// Records a notification from a client library to its application.
    pub fn record_push(&mut self, client: ProcId, push: P::Push) {
        self.late.push((client, Late::Push(push)));
    }

    /// Advances time until a condition holds or the wait times out. Returns whether the condition
    /// holds.
    pub fn wait_until(&mut self, mut is_so: impl FnMut(&mut Self) -> bool) -> bool {
        let until = self.testbed.now().plus(PATIENCE);
        loop {
            self.listen();
            if is_so(self) {
                return true;
            }
            if !self.testbed.step_until(until) {
                self.listen();
                return is_so(self);
            }
        }
    }

    /// Dispatches the messages that reached the clients.
    pub fn listen(&mut self) {
        while let Some((client, received)) = self.testbed.receive() {
            match received {
                Received::Closed(server) => self.is_closed(client, server),
                Received::Message(server, body) => match P::decode(&body) {
                    Some(Decoded::Answer(request, reply)) => {
                        self.is_answered(client, request, reply)
                    }
                    Some(Decoded::Push(push)) => self.late.push((client, Late::Push(push))),
                    Some(Decoded::Close) => {
                        self.testbed.hang_up(client, server, None);
                        self.is_closed(client, server);
                    }
                    None => {}
                },
            }
        }
    }

    fn is_answered(&mut self, client: ProcId, request: u64, reply: P::Reply) {
        let late = self.open.iter().position(|open| open.request == request);
        // The recording lists earlier push messages before a late reply.
        let before = if late.is_some() { 0 } else { self.pending_pushes(client) };
        let said = self.protocol.on_reply(request, reply, before);
        match late {
            Some(place) => {
                let step = self.open.remove(place).step;
                self.late.push((client, Late::Answer(step, StepOutcome::Answered(said))));
            }
            None => self.answers.push((request, said)),
        }
    }

    fn is_closed(&mut self, client: ProcId, server: ProcId) {
        self.closed.push((client, server));
        self.protocol.lost(client, server);
        let mine = |open: &PendingStep| (open.client, open.server) == (client, server);
        for open in self.open.extract_if(.., |open| mine(open)) {
            let closed = Late::Answer(open.step, StepOutcome::ConnectionClosed);
            self.late.push((client, closed));
        }
    }

    /// Compares the events after a step with the recording. Each client's events are in arrival
    /// order. Events of different clients are unordered.
    fn events(&mut self, step: &Step) -> Result<Vec<String>, NotModelled> {
        let until = self.testbed.now().plus(PATIENCE);
        let mut clients: Vec<&str> = step.events.iter().map(|e| e.client.as_str()).collect();
        clients.dedup();
        loop {
            self.listen();
            let all_there = clients.iter().all(|name| {
                let wanted = step.events.iter().filter(|e| e.client == *name).count();
                let client = self.testbed.find(name);
                self.late.iter().filter(|late| Some(late.0) == client).count() >= wanted
            });
            if all_there || !self.testbed.step_until(until) {
                break;
            }
        }
        self.listen();
        let mut wrong = Vec::new();
        let mut received = std::mem::take(&mut self.late);
        let any_order = P::any_order(self.transcript, step);
        for event in &step.events {
            let client = self.testbed.find(&event.client);
            let mine = |late: &(ProcId, Late<P>)| Some(late.0) == client;
            let first = received.iter().position(mine);
            let fits = |late: &(ProcId, Late<P>)| mine(late) && Self::fits(event, &late.1);
            let place = if any_order { received.iter().position(fits).or(first) } else { first };
            match place {
                None => {
                    wrong.push(format!("line {}: {} received nothing", event.line, event.client))
                }
                Some(place) => {
                    let late = received.remove(place).1;
                    wrong.extend(self.event(event, &late)?);
                }
            }
        }
        for (client, late) in received {
            let name = self.testbed.name(client);
            if P::awaited(self.transcript, step, name) {
                self.late.push((client, late));
                continue;
            }
            let what = describe_late(&late);
            wrong.push(format!("{name} received {what}, which is not in the recording"));
        }
        Ok(wrong)
    }

    /// Whether a message matches a recorded event. Binds no symbol.
    fn fits(event: &RecordedEvent, late: &Late<P>) -> bool {
        match late {
            Late::Push(push) => P::compare_push(event, push, &mut Symbols::default()).is_ok(),
            Late::Answer(step, _) => {
                event.what.get("to_step").and_then(Value::as_u64) == Some(*step)
            }
        }
    }

    fn event(
        &mut self,
        event: &RecordedEvent,
        late: &Late<P>,
    ) -> Result<Option<String>, NotModelled> {
        if let Some(field) = &event.unknown {
            return Err(format!("an event with {field}"));
        }
        let kind = event.what.get("type").and_then(Value::as_str).unwrap_or_default();
        let compared = match (kind, late) {
            ("late_reply", Late::Answer(step, outcome)) => {
                all_known(&event.what, &["type", "to_step", "reply"], "a late reply")?;
                let same_step = event.what.get("to_step").and_then(Value::as_u64) == Some(*step);
                let recorded = event.what.get("reply").cloned().unwrap_or_default();
                self.compare(&recorded, outcome).and(same_step.ok_or(Difference::Other))
            }
            ("late_reply", Late::Push(_)) => Err(Difference::Other),
            (other, _) if !P::EVENT_TYPES.contains(&other) => {
                return Err(format!("the event of type `{other}`"));
            }
            (_, Late::Push(push)) => P::compare_push(event, push, &mut self.symbols),
            (_, Late::Answer(..)) => Err(Difference::Other),
        };
        match compared {
            Ok(()) => Ok(None),
            Err(Difference::NotModelled(what)) => Err(what),
            Err(Difference::Other) => Ok(Some(format!(
                "line {}: recorded {}, the simulated server: {}",
                event.line,
                describe_value(&event.what),
                describe_late(late),
            ))),
        }
    }

    /// The server with this name, or the only one.
    ///
    /// # Errors
    /// The name is unknown, or is missing although there are several servers.
    pub fn node(&self, name: Option<&str>) -> Result<ProcId, NotModelled> {
        self.protocol.server(&self.testbed, name).ok_or_else(|| match name {
            Some(name) => format!("a server `{name}`, which was never started"),
            None => "a command that does not say which server it is for".into(),
        })
    }

    /// Whether a process is a server.
    pub fn is_server(&self, who: ProcId) -> bool {
        usize::from(who.0) < self.testbed.servers()
    }

    /// Advances time. Returns whether the client received nothing meanwhile.
    pub fn is_silent(&mut self, client: ProcId, span: Micros) -> bool {
        self.testbed.pass(span);
        self.listen();
        !self.late.iter().any(|late| late.0 == client)
    }

    /// A client closes its connection with a server, if there is one.
    pub fn hang_up(&mut self, client: ProcId, server: ProcId) {
        if !self.testbed.is_down(server) {
            self.testbed.hang_up(client, server, Some(P::close_message()));
            self.protocol.dropped(client, server);
        }
    }
}

fn describe_late<P: Protocol>(late: &Late<P>) -> String {
    match late {
        Late::Push(push) => P::describe_push(push),
        Late::Answer(step, outcome) => {
            format!("{} in answer to step {step}", describe(outcome, P::describe))
        }
    }
}

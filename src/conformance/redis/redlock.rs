//! Computes a Redlock library's decisions from the masters' replies.

use std::collections::BTreeMap;

use lockscope_core::sim::Micros;
use lockscope_core::systems::redis::redlock::{drift, quorum, validity};
use lockscope_core::systems::redis::{Command, Reply, Script, SetCondition};

use super::answers::ServerAnswer;
use crate::compare::{StepOutcome, thousandths};
use crate::fields::StepFields;
use crate::testbed::span;
use crate::transcript::Step;

/// One client's attempts on one lock.
#[derive(Default, Debug)]
struct Try {
    /// The value that the client asked the masters to set.
    value: Option<String>,
    /// When the client sent its first request.
    began: Option<Micros>,
    /// The masters that said yes.
    votes: Vec<String>,
    /// The masters where the release deleted the key.
    deleted: Vec<String>,
}

/// The attempts of all clients, by client and key.
#[derive(Default, Debug)]
pub struct Tries(BTreeMap<(String, String), Try>);

impl Tries {
    fn of(&mut self, client: &str, key: &str) -> &mut Try {
        self.0.entry((client.into(), key.into())).or_default()
    }

    /// A client is about to send a command.
    pub fn asks(&mut self, step: &Step, command: &Command, now: Micros) {
        if let Command::Set(set) = command
            && set.only == SetCondition::Absent
        {
            let of = self.of(&step.client, &set.key.to_string());
            of.began = of.began.or(Some(now));
            of.value = Some(set.value.to_string());
        }
    }

    /// Records a master's reply.
    pub fn hears(&mut self, step: &Step, command: &Command, outcome: &StepOutcome<ServerAnswer>) {
        let StepOutcome::Answered(ServerAnswer::Reply(reply)) = outcome else { return };
        let node = step.node.clone().unwrap_or_default();
        match (command, reply) {
            (Command::Set(set), Reply::Word("OK")) if set.only == SetCondition::Absent => {
                self.of(&step.client, &set.key.to_string()).votes.push(node);
            }
            (
                Command::Eval(Script::Release, call)
                | Command::EvalSha(Some(Script::Release), call),
                Reply::Number(1),
            ) => {
                if let Some(key) = call.keys.first() {
                    self.of(&step.client, &key.to_string()).deleted.push(node);
                }
            }
            _ => {}
        }
    }

    /// Decides from the elapsed time and the votes, as the library does.
    ///
    /// # Errors
    /// Names the part that is not modelled.
    pub fn decide(
        &mut self,
        step: &Step,
        masters: usize,
        now: Micros,
    ) -> Result<StepOutcome<ServerAnswer>, String> {
        if !["REDLOCK_DECISION", "REDLOCK_RELEASED"].contains(&step.name.as_str()) {
            return Err(step.name.clone());
        }
        let args = StepFields::new("a decision", &step.args);
        let key = args.word("key")?;
        if step.name == "REDLOCK_RELEASED" {
            args.done()?;
            let of = std::mem::take(self.of(&step.client, key));
            return Ok(StepOutcome::Answered(ServerAnswer::Release(of.deleted.len())));
        }
        let ttl = span(args.number("ttl_ms")?)?;
        let wanted = args.whole("quorum")?;
        if wanted.is_some_and(|wanted| u64::try_from(wanted) != Ok(quorum(masters) as u64)) {
            return Err(format!("a quorum that is not {} of {masters}", quorum(masters)));
        }
        let allowed = drift(ttl);
        let said = args.take("drift_ms").map(|ms| thousandths(ms).ok_or(ms));
        if said.is_some_and(|us| us.map(u64::try_from) != Ok(Ok(allowed.0))) {
            return Err(format!("a drift that is not {allowed} for a TTL of {ttl}"));
        }
        let (value, nodes) = (args.text("value")?, args.texts("nodes_ok")?);
        args.done()?;
        let of = std::mem::take(self.of(&step.client, key));
        if value.is_some_and(|value| of.value.as_ref().is_some_and(|set| set != value)) {
            return Ok(StepOutcome::Failed(format!("the value that was set is {:?}", of.value)));
        }
        if let Some(nodes) = nodes.filter(|nodes| *nodes != of.votes) {
            let why =
                format!("the votes came from {:?}, but the recording has {nodes:?}", of.votes);
            return Ok(StepOutcome::Failed(why));
        }
        let elapsed = of.began.map_or(Micros::ZERO, |began| now.since(began));
        let votes = of.votes.len();
        let enough = votes >= quorum(masters);
        let left = validity(ttl, elapsed, allowed).filter(|_| enough);
        let why = if enough { "validity <= 0" } else { "no quorum" };
        let (validity_us, why) = (left.map(|left| left.0), left.is_none().then_some(why));
        Ok(StepOutcome::Answered(ServerAnswer::Acquire { votes, validity_us, why }))
    }
}

//! A client's card: what it thinks, its token, and the votes that it has counted.

use lockscope_core::judge::{Ask, CellId, Grant, Testimony, TruthEnd};
use lockscope_core::run::{NodeKind, event};
use lockscope_core::sim::{EventId, Micros, ProcId, What, World};
use lockscope_core::systems::{Activity, Fact, Locks};
use lockscope_diagram::server_command;
use lockscope_narrate as narrate;
use lockscope_narrate::account::{Attempt, Belief, Progress, WriteFate};

use super::model::Client;
use super::program::{current_line, current_step, other_tasks, shown_lines};
use super::reading::Reading;

/// From this many clients on, the picture counts what their waiting costs.
const MANY: usize = 4;

impl Reading<'_> {
    pub(super) fn clients(&self, nodes: &[ProcId]) -> Vec<Client> {
        let mut woken = if self.are_many() { self.woken() } else { Vec::new() };
        woken.retain(|client| self.can_be_notified(*client));
        let mut clients =
            Vec::from_iter(nodes.iter().map(|node| self.client(*node, woken.contains(node))));
        if let Some(shapes) = self.shapes.filter(|_| !self.tiers.is_crowd) {
            clients.iter_mut().for_each(|client| (shapes.client)(self, client));
        }
        clients
    }

    /// Whether a server's notification can reach a client: it is not paused, reconnecting or cut
    /// off.
    fn can_be_notified(&self, client: ProcId) -> bool {
        let mut servers = self.run.names().of_kind(NodeKind::Service);
        let state = self.account.node(client);
        !state.is_halted()
            && !state.is_reconnecting
            && !servers.any(|server| self.account.is_apart(client, server))
    }

    pub(super) fn are_many(&self) -> bool {
        self.tiers.rows.get(self.tiers.clients).is_some_and(|row| row.len() >= MANY)
    }

    fn client(&self, node: ProcId, is_woken: bool) -> Client {
        let before_crash = self.before_crash(node);
        let world = before_crash.as_ref().unwrap_or(self.world);
        let read = (!self.tiers.is_crowd).then(|| self.cells_read(node));
        let step = current_step(self.run, self.tiers, world, node, read.as_deref());
        let (verb, belief) = (step.as_ref().map(|step| step.verb), self.account.belief(node));
        let beliefs = self.account.believed().filter(|hold| hold.client == node);
        let held = beliefs.clone().next_back();
        let (mut votes, mut deadline) = (Vec::new(), None::<Micros>);
        // The votes of a new attempt say nothing about a lock that the client still has.
        let shows_votes = match belief {
            Belief::True => !self.account.is_asking(node),
            _ => held.is_some() || belief == Belief::Waits,
        };

        for fact in self.facts(node).iter().filter(|_| !self.world.is_down(node)) {
            match fact {
                Fact::Ticks { answers, .. }
                    if shows_votes || belief == Belief::None && is_lost(answers) =>
                {
                    votes.clone_from(answers);
                }
                Fact::Ring { until, .. } if held.is_some() => deadline = *until,
                _ => {}
            }
        }
        let mut condition = self.condition(node);
        if !self.tiers.is_crowd && !condition.is_down {
            condition.past = self.past_fault(node);
            let is_running = belief != Belief::Done && condition.past.is_none();
            condition.notes.extend(is_running.then(|| self.connection(node)).flatten());
            let is_forgotten = belief == Belief::Waits && self.is_forgotten(node);
            condition.notes.extend(is_forgotten.then(|| "no longer queued".into()));
        }
        Client {
            node,
            name: self.name(node),
            condition,
            attempt: self.attempt(node, &votes),
            lock: held.map(|belief| belief.lock).filter(|_| beliefs.count() == 1),
            last_words: if belief == Belief::Done { self.last_words(node) } else { "" },
            belief,
            token: held.and_then(|belief| belief.token),
            version: (belief != Belief::Done && !self.tiers.is_crowd)
                .then(|| self.version_read(node, None, EventId(self.moment.count() as u32)))
                .flatten(),
            result: None,
            line: current_line(self.world, node, 0),
            timed_step: step.as_ref().and_then(|step| step.timed),
            step: step.map(|step| self.command(node, step.verb).unwrap_or(step.words)),
            algorithm_step: self.algorithm_step(node, verb),
            named_step: self.named_step(world, node),
            named_places: self.named_places(node),
            timers: Vec::new(),
            tasks: other_tasks(self.run, self.tiers, self.world, node),
            votes,
            deadline,
            validity: deadline.and_then(|_| self.validity(node)),
            loss: held.filter(|_| belief == Belief::Stale).and_then(|hold| self.loss(hold.grant)),
            has_released: belief == Belief::None && !self.tiers.is_crowd && self.has_released(node),
            value_read: self.value_read(node),
            is_woken,
        }
    }

    fn algorithm_step(&self, node: ProcId, verb: Option<&str>) -> Option<usize> {
        let algorithm = &self.tiers.algorithm;
        let is_acquiring = verb == Some("acquire") && !self.world.is_down(node);
        algorithm
            .step_of(&self.account, node)
            .or(algorithm.index(Activity::OpenSession).filter(|_| is_acquiring))
    }

    fn named_step(&self, world: &World<Locks>, node: ProcId) -> Option<String> {
        let steps = self.tiers.named_steps[usize::from(node.0)].first()?;
        steps.names.get(steps.step_at(current_line(world, node, 0)?)?).cloned()
    }

    fn named_places(&self, node: ProcId) -> Vec<Option<usize>> {
        let tasks = self.tiers.named_steps[usize::from(node.0)].iter().enumerate();
        tasks.map(|(task, steps)| steps.step_at(current_line(self.world, node, task)?)).collect()
    }

    /// How a client's attempt at a majority lock stands. A typed program counts by itself and
    /// reports no failure, so its votes have to tell.
    fn attempt(&self, node: ProcId, votes: &[Option<bool>]) -> Attempt {
        if votes.is_empty() {
            Attempt::Current
        } else if is_lost(votes)
            && matches!(self.account.belief(node), Belief::Waits | Belief::None)
        {
            Attempt::Failed
        } else {
            self.account.node(node).attempt
        }
    }

    /// The command that a current step such as `release` has sent: `DEL`.
    fn command(&self, node: ProcId, verb: &str) -> Option<String> {
        if !matches!(verb, "acquire" | "release") {
            return None;
        }
        let request =
            self.own_past(node).find(|event| event.message().is_some() && event.note().is_some());
        server_command(self.run, request.filter(|request| event::kind(request) == verb)?.message()?)
    }

    fn validity(&self, node: ProcId) -> Option<[Micros; 3]> {
        self.run.names().group.filter(|_| self.tiers.group.is_empty())?;
        self.own_past(node).find_map(|event| match *event.note()? {
            Testimony::Count(.., spent, Some(left)) => {
                Some(narrate::validity_terms(self.run, event.at, spent, left))
            }
            _ => None,
        })?
    }

    /// Whether the client's release has ended its last grant, and it has not asked again.
    fn has_released(&self, node: ProcId) -> bool {
        let mut since =
            self.own_past(node).take_while(|event| !matches!(event.what, What::Restart));
        let last = since.find_map(|event| match *event.note()? {
            Testimony::Believe(_, grant, _) => Some(Some(grant)),
            Testimony::Ask { ask: Ask::Acquire | Ask::Enter, .. } => Some(None),
            _ => None,
        });
        last.flatten()
            .is_some_and(|grant| matches!(self.end_of(grant), Some((_, TruthEnd::Released))))
    }

    /// When and why a grant has ended, if it has.
    fn end_of(&self, grant: Grant) -> Option<(Micros, TruthEnd)> {
        let mut since = self.past().take_while(|(id, _)| *id > grant.0);
        since.find_map(|(_, event)| match *event.note()? {
            Testimony::Free(of, why) if of == grant => Some((event.at, why)),
            _ => None,
        })
    }

    fn loss(&self, grant: Grant) -> Option<(Micros, &'static str)> {
        match self.end_of(grant)? {
            (_, TruthEnd::Expired(at)) => Some((at, "but it expired")),
            // A grant that ends as it begins was only assumed, so there was nothing to lose.
            (at, _) => (at > self.run.record.event(grant.0).at).then_some((at, "but lost it")),
        }
    }

    fn value_read(&self, node: ProcId) -> Option<i64> {
        if self.account.node(node).progress != Progress::HasRead
            || self.run.names().cells.len() != 1
        {
            return None;
        }
        let mut notes = self.own_past(node).filter_map(|event| event.note());
        let last = notes.find(|note| matches!(note, Testimony::Read(_) | Testimony::Learn(_)))?;
        let Testimony::Serve(.., value) = event::source(&self.run.record, last) else {
            return None;
        };
        Some(*value)
    }

    /// What is wrong with a client's connection. Its one wire cannot show which server it uses.
    fn connection(&self, node: ProcId) -> Option<String> {
        let group = &self.tiers.group;
        group.first()?;
        if self.account.node(node).is_reconnecting {
            return Some("not connected".into());
        }
        let messages = self.own_past(node).filter_map(|event| event.message());
        let server = messages
            .map(|id| self.run.record.message(id).from)
            .find(|from| group.contains(from))?;
        let unreached = group.iter().filter(|other| self.is_apart(server, **other)).count();
        let number = self.run.names().member(server)?;
        (2 * unreached >= group.len() && !self.is_apart(node, server))
            .then(|| format!("talks to server {number}"))
    }

    /// Whether the server that has put a client into its queue has restarted, and lost that queue.
    fn is_forgotten(&self, node: ProcId) -> bool {
        let last = self.own_past(node).find_map(|event| event.message());
        let Some(reply) = last.map(|id| self.run.record.message(id)) else { return false };
        let lists =
            |fact: &Fact| matches!(fact, Fact::Queue { waiting, .. } if waiting.contains(&node));
        let mut since = self.past().take_while(|(id, _)| *id > reply.sent);
        let mut causes = self.run.record.event(reply.sent).causes.iter();
        causes
            .any(|cause| matches!(self.run.record.event(cause).note(), Some(Testimony::Queue(..))))
            && since.any(|(_, own)| own.node == reply.from && matches!(own.what, What::Restart))
            && !self.facts(reply.from).iter().any(lists)
    }

    /// The pause or crash that a client has come back from since it last got a lock.
    fn past_fault(&self, node: ProcId) -> Option<String> {
        // Most clients have had none, and the search would go through the whole run.
        self.run
            .edit_events
            .iter()
            .flatten()
            .find(|id| self.run.record.event(**id).node == node)?;
        let mut since =
            self.own_past(node).take_while(|e| !matches!(e.note(), Some(Testimony::Believe(..))));
        let end = since.find(|event| matches!(event.what, What::Resume | What::Restart))?;
        if matches!(end.what, What::Restart) {
            return Some("restarted".into());
        }
        let mut before =
            self.own_past(node).skip_while(|event| !matches!(event.what, What::Resume));
        if !before.any(|event| matches!(event.what, What::Send(..) | What::Work(_) | What::Note(_)))
        {
            return Some("started late".into());
        }
        let stop = since.take_while(|event| !matches!(event.what, What::Resume | What::Restart));
        let halts = stop.filter_map(|event| match event.what {
            What::Halt(how, _) => Some((how, end.at.since(event.at))),
            _ => None,
        });
        let (how, length) = halts.last()?;
        let length =
            Micros(length.0.next_multiple_of(if length.0 < 1_000_000 { 1_000 } else { 10_000 }));
        Some(format!("was {} {}", narrate::stopped(how), narrate::span(length)))
    }

    /// The last world in which a crashed client ran. Its card keeps the step that it never finished.
    fn before_crash(&self, node: ProcId) -> Option<World<Locks>> {
        if self.tiers.is_crowd || !self.world.is_down(node) {
            return None;
        }
        let mut own = self.past().filter(|(_, event)| event.node == node);
        let (crash, _) = own.find(|(_, event)| matches!(event.what, What::Crash(_)))?;
        Some(self.run.world_at(EventId(crash.0.checked_sub(1)?)))
    }

    /// The cells that a client has read in its latest attempt.
    fn cells_read(&self, node: ProcId) -> Vec<CellId> {
        let notes = self.own_past(node).filter_map(|event| event.note());
        let attempt = notes.take_while(|note| !matches!(note, Testimony::Begin(_)));
        let cells = attempt.filter_map(|note| {
            let Testimony::Learn(served) = note else { return None };
            Some(self.run.record.event(*served).note()?.operation()?.cell)
        });
        cells.collect()
    }

    /// What a client whose program has ended says of itself.
    fn last_words(&self, node: ProcId) -> &'static str {
        let mut verbs = self.run.names().verbs[usize::from(node.0)].iter().flatten();
        match self.account.node(node).write {
            _ if !self.tiers.is_crowd && shown_lines(self.world, node).next().is_none() => "idle",
            WriteFate::Unanswered => "gave up, no reply",
            WriteFate::None if verbs.any(|verb| *verb == "write") => "stopped, no write",
            _ => "done",
        }
    }

    /// The clients that were notified since the lock was last freed, and have not crashed since.
    fn woken(&self) -> Vec<ProcId> {
        let (mut woken, mut crashed) = (Vec::new(), Vec::new());
        for (_, event) in self.past() {
            match (&event.what, event.note()) {
                (_, Some(Testimony::Free(..))) => return woken,
                (What::Crash(_), _) => crashed.push(event.node),
                (_, Some(Testimony::Wake(_, client))) if !crashed.contains(client) => {
                    woken.push(*client);
                }
                _ => {}
            }
        }
        Vec::new()
    }
}

/// Whether all nodes have answered, and too few with a yes.
fn is_lost(votes: &[Option<bool>]) -> bool {
    let yes = votes.iter().filter(|vote| **vote == Some(true)).count();
    !votes.contains(&None) && yes <= votes.len() / 2
}

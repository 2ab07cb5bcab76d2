//! The words for one moment: the latest remark, and how things stand now.
//!
//! A remark's words hold until the next remark. Whatever can change without one, such as who has
//! the lock, is read from the scene here.

use lockscope_core::judge::{IntervalKind, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Halt, Micros, ProcId, What};
use lockscope_narrate::Tone;

use crate::moment::Moment;
use crate::remarks::{Remark, capital, listed, name_in_sentence};
use crate::scene::{Belief, Client, Condition, Scene};

/// After this many further grants, a remark is old news.
const GRANTS_UNTIL_OLD: usize = 2;
/// After one further grant, it is old news once it is this long ago.
const TIME_UNTIL_OLD: Micros = Micros::from_secs(5);
/// The caption leaves out the facts that would make it longer. A phone has room for no more.
const MOST_LETTERS: usize = 125;
const NUMBERS: [&str; 4] = ["Two", "Three", "Four", "Five"];

/// What has happened, and how things stand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// How much it matters.
    pub tone: Tone,
    /// One short sentence.
    pub title: String,
    /// A few more sentences, or none.
    pub text: String,
}

pub(crate) fn caption(run: &Run, scene: &Scene, moment: Moment, remarks: &[Remark]) -> Caption {
    let now = Situation { run, scene, moment };
    let news = remarks.iter().rfind(|r| !r.is_routine && Some(r.event) <= moment.event);
    let news = news.filter(|remark| !now.is_old(remark.event));
    let (tone, sentences) = match (news, now.mistaken_beliefs()) {
        (Some(news), _) if matches!(news.tone, Tone::Harm | Tone::Fenced) => {
            return Caption { tone: news.tone, title: news.title.clone(), text: news.text.clone() };
        }
        (_, beliefs) if !beliefs.is_empty() => {
            let told = Vec::from_iter(news.map(|news| news.title.clone()));
            (Tone::Near, [beliefs, told, now.faults(news)].concat())
        }
        (Some(news), _) => {
            let told = vec![news.title.clone(), news.text.clone()];
            (news.tone, [told, now.faults(Some(news)), now.holders()].concat())
        }
        (None, _) => (Tone::Calm, [now.faults(None), now.holders()].concat()),
    };
    let mut kept: Vec<String> = Vec::new();
    for sentence in sentences.iter().filter(|words| !words.is_empty()).map(|s| capital(s)) {
        let letters = kept.iter().chain([&sentence]).map(|s| s.chars().count() + 1).sum::<usize>();
        if !kept.contains(&sentence) && (kept.len() < 2 || letters <= MOST_LETTERS) {
            kept.push(sentence);
        }
    }
    let (title, rest) = kept.split_first().map_or(("", &[][..]), |(one, rest)| (one, rest));
    Caption { tone, title: title.into(), text: rest.join(" ") }
}

struct Situation<'s> {
    run: &'s Run,
    scene: &'s Scene,
    moment: Moment,
}

impl Situation<'_> {
    fn name(&self, node: ProcId) -> String {
        name_in_sentence(self.run, node)
    }

    fn is_old(&self, event: u32) -> bool {
        let since = &self.run.record.events[event as usize..self.moment.count()];
        let grants = since[1..].iter().filter(|e| matches!(e.note(), Some(Testimony::Believe(..))));
        let is_long_ago = self.moment.at.since(since[0].at) >= TIME_UNTIL_OLD;
        grants.count() >= if is_long_ago { 1 } else { GRANTS_UNTIL_OLD }
    }

    /// `A is paused.`, `A and B are paused.`, or nothing.
    fn state(&self, nodes: &[ProcId], [one, many]: [&str; 2]) -> String {
        let names = Vec::from_iter(nodes.iter().map(|node| self.name(*node)));
        match names.len() {
            0 => String::new(),
            1 => format!("{} {one}.", names[0]),
            _ => format!("{} {many}.", listed(&names)),
        }
    }

    fn clients(&self, is_one: impl Fn(&Client) -> bool) -> Vec<ProcId> {
        self.scene.clients.iter().filter(|client| is_one(client)).map(|c| c.node).collect()
    }

    /// Empty unless a client acts on a lock that it has lost.
    fn mistaken_beliefs(&self) -> Vec<String> {
        let is_stale = |client: &Client| client.belief == Belief::Stale && !client.asks_again;
        let Some(first) = self.scene.clients.iter().find(|client| is_stale(client)) else {
            return Vec::new();
        };
        let (noun, name) = (self.run.names().wording.lock, self.name(first.node));
        let holders = self.clients(|c| c.lock == first.lock && c.belief == Belief::True);
        let all = self.clients(|c| c.lock == first.lock && is_stale(c)).len() + holders.len();
        match all.checked_sub(2).map(|more| NUMBERS.get(more).unwrap_or(&"Many")) {
            Some(number) => vec![
                format!("{number} clients think that they have the {noun}."),
                format!("{name} has lost it, and does not know."),
            ],
            None => vec![format!("{name} still thinks that it has the {noun}.")],
        }
    }

    /// The faults that last, the gravest first. `told` is a remark that may name one of them.
    fn faults(&self, told: Option<&Remark>) -> Vec<String> {
        let servers = self.scene.servers.iter().filter(|server| server.members.is_empty());
        let members = self.scene.servers.iter().flat_map(|server| &server.members);
        let all: Vec<(ProcId, &Condition)> = (servers.map(|s| (s.node, &s.condition)))
            .chain(members.map(|member| (member.node, &member.condition)))
            .chain(self.scene.clients.iter().map(|client| (client.node, &client.condition)))
            .collect();
        let told = told
            .filter(|told| told.tone != Tone::Harm)
            .map(|told| self.run.record.event(EventId(told.event)));
        let is_told = |node| {
            told.is_some_and(|told| {
                told.node == node
                    && matches!(told.what, What::Halt(Halt::Pause, _) | What::Crash(_))
            })
        };
        let with = |has: &dyn Fn(ProcId, &Condition) -> bool| {
            Vec::from_iter(all.iter().filter(|(n, c)| has(*n, c) && !is_told(*n)).map(|own| own.0))
        };
        let votes = |node| self.run.names().member(node).is_some();
        let down = all.iter().filter(|(node, own)| votes(*node) && own.is_down).count();
        vec![
            self.quorum(down),
            self.state(&with(&|node, own| own.is_down && !votes(node)), ["is down", "are down"]),
            self.state(&with(&|_, own| own.halt.is_some()), ["is paused", "are paused"]),
            match self.scene.cuts[..] {
                [] => String::new(),
                [_] if told.is_some_and(|told| matches!(told.what, What::Cut(_))) => String::new(),
                [_] => "The network is partitioned: one link is cut.".into(),
                ref many => format!("The network is partitioned: {} links are cut.", many.len()),
            },
        ]
    }

    fn quorum(&self, down: usize) -> String {
        let all = self.run.names().of_kind(NodeKind::Service).count();
        let (up, is) = (all - down, if all - down == 1 { "is" } else { "are" });
        match up {
            _ if down == 0 => String::new(),
            0 => "All lock servers are down.".into(),
            _ if 2 * up > all => format!("{up} of {all} servers {is} up, which is still a quorum."),
            _ => format!("{up} of {all} servers {is} up, which is no quorum."),
        }
    }

    fn holders(&self) -> Vec<String> {
        let noun = self.run.names().wording.lock;
        let truths = self.moment.open(self.run, IntervalKind::Truth);
        let waiting = self.clients(|client| {
            let runs = !client.condition.is_down && client.condition.halt.is_none();
            client.belief == Belief::Waits && runs && truths.iter().all(|t| t.client != client.node)
        });
        let believing = self.clients(|client| client.belief == Belief::True && !client.asks_again);
        let holder = match truths[..] {
            _ if self.run.names().locks.len() != 1 || self.run.judgement.metrics.attempts == 0 => {
                String::new()
            }
            [] => format!("Nobody has the {noun}."),
            [only] if believing.contains(&only.client) => {
                format!("{} has the {noun}.", self.name(only.client))
            }
            // Its grant or its release is under way, or it has crashed.
            [only] => format!("The {noun} is in {}’s name.", self.name(only.client)),
            _ => String::new(),
        };
        vec![holder, self.state(&waiting, ["waits", "wait"])]
    }
}

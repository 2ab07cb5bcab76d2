//! The words for one moment: the latest remark, and how things stand now.
//!
//! A remark's words hold until the next remark. Whatever can change without one, such as who has
//! the lock, is read from the account here.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Halt, Micros, ProcId, What};
use lockscope_narrate::account::{Account, Belief, Hold, Leadership, NodeState, Tenure};
use lockscope_narrate::{Loss, LossKind, Tone, name_in_sentence, only_holder};

use crate::partition::Sides;
use crate::remarks::{Remark, capital, listed};
use crate::scene::Scene;

/// After this many further grants, a remark is old news.
const GRANTS_UNTIL_OLD: usize = 2;
/// After one further grant, it is old news once it is this long ago.
const TIME_UNTIL_OLD: Micros = Micros::from_secs(5);
/// The caption leaves out the facts that would make it longer. A phone has room for no more.
const MOST_LETTERS: usize = 138;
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

pub(crate) fn caption(account: &Account, scene: &Scene, remarks: &[Remark]) -> Caption {
    let (now, moment) = (Situation { run: account.run(), account, scene }, account.moment());
    let news = remarks.iter().rfind(|r| !r.is_routine && Some(r.event) <= moment.event);
    let news = news.filter(|remark| !now.is_old(remark.event));
    let (tone, sentences) = match (news, now.mistaken_beliefs()) {
        (Some(news), _) if news.is_outcome => {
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
    let sentences =
        Vec::from_iter(sentences.iter().filter(|own| !own.is_empty()).map(|own| capital(own)));
    // The cards show the other facts too, but among many faults the holder is hard to find.
    let holder = capital(&now.holders()[0]);
    let holder = sentences.iter().find(|own| **own == holder);
    let mut kept: Vec<String> = Vec::new();
    for sentence in &sentences {
        let due = holder.filter(|own| *own != sentence && !kept.contains(own));
        let letters: usize =
            kept.iter().chain([sentence]).chain(due).map(|s| s.chars().count() + 1).sum();
        if !kept.contains(sentence) && (kept.len() < 2 || letters <= MOST_LETTERS) {
            kept.push(sentence.clone());
        }
    }
    let (title, rest) = kept.split_first().map_or(("", &[][..]), |(one, rest)| (one, rest));
    Caption { tone, title: title.into(), text: rest.join(" ") }
}

struct Situation<'s> {
    run: &'s Run,
    account: &'s Account<'s>,
    scene: &'s Scene,
}

impl Situation<'_> {
    fn name(&self, node: ProcId) -> String {
        name_in_sentence(self.run, node)
    }

    fn is_old(&self, event: u32) -> bool {
        let since = &self.run.record.events[event as usize..self.account.moment().count()];
        let grants = since[1..].iter().filter(|e| matches!(e.note(), Some(Testimony::Believe(..))));
        let is_long_ago = self.account.moment().at.since(since[0].at) >= TIME_UNTIL_OLD;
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

    fn nodes(&self, is_one: impl Fn(ProcId, &NodeState) -> bool) -> Vec<ProcId> {
        let all = (0..self.run.names().nodes.len() as u16).map(ProcId);
        all.filter(|node| is_one(*node, self.account.node(*node))).collect()
    }

    /// Empty unless a client acts on a lock that it has lost.
    fn mistaken_beliefs(&self) -> Vec<String> {
        let Some(first) = self.account.stale().next() else { return Vec::new() };
        let (noun, name) = (self.run.names().wording.lock, self.name(first.client));
        let all = self
            .account
            .believed()
            .filter(|hold| hold.lock == first.lock && hold.tenure != Tenure::AsksAgain)
            .count();
        let has_assumed = Loss::of(self.run, first.grant)
            .is_some_and(|loss| matches!(loss.kind, LossKind::NeverHeld));
        let mistake = if has_assumed { "is wrong" } else { "has lost it" };
        match all.checked_sub(2).map(|more| NUMBERS.get(more).unwrap_or(&"Many")) {
            Some(number) => vec![
                format!("{number} clients think that they have the {noun}."),
                format!("{name} {mistake}, and does not know."),
            ],
            None => vec![format!("{name} still thinks that it has the {noun}.")],
        }
    }

    /// The faults that last, the gravest first. `told` is a remark that may name one of them.
    fn faults(&self, told: Option<&Remark>) -> Vec<String> {
        let told = told
            .filter(|told| told.tone != Tone::Harm)
            .map(|told| self.run.record.event(EventId(told.event)));
        let is_told = |node| {
            told.is_some_and(|told| {
                told.node == node
                    && matches!(told.what, What::Halt(Halt::Pause, _) | What::Crash(_))
            })
        };
        let votes = |node| self.run.names().member(node).is_some();
        // The holder's sentence says that it is down, unless a mistaken belief takes its place.
        let holder = self.only_hold().filter(|_| self.account.stale().next().is_none());
        let is_holder = |node| holder.is_some_and(|hold| hold.client == node);
        let down = self.nodes(|node, state| {
            state.is_down() && !votes(node) && !is_told(node) && !is_holder(node)
        });
        let paused = self.nodes(|node, own| own.is_halted() && !is_told(node));
        let reconnecting = self.nodes(|_, own| own.is_reconnecting && !own.is_halted());
        let silent = self.nodes(|node, _| self.account.silent_until(node).is_some());
        let [trouble, comfort] = self.quorum().unwrap_or_default();
        vec![
            trouble,
            self.state(&down, ["is down", "are down"]),
            self.state(&silent, ["answers nobody yet", "answer nobody yet"]),
            self.state(&paused, ["is paused", "are paused"]),
            self.state(&reconnecting, ["is reconnecting", "are reconnecting"]),
            comfort,
            self.partition(told.is_some_and(|told| matches!(told.what, What::Cut(_)))),
        ]
    }

    /// Who is cut off. A remark on the cut has already told a simple case.
    fn partition(&self, is_told: bool) -> String {
        let Sides { cuts, cut_off, isolated } = &self.scene.sides;
        match cuts {
            0 => String::new(),
            _ if is_told && !cut_off.is_empty() && isolated.is_empty() => String::new(),
            _ if !cut_off.is_empty() => {
                self.state(&[&cut_off[..], isolated].concat(), ["is cut off", "are cut off"])
            }
            1 if is_told => String::new(),
            1 => "The network is partitioned: one link is cut.".into(),
            many => format!("The network is partitioned: {many} links are cut."),
        }
    }

    /// What keeps the servers from deciding, or else that they can although some are down.
    fn quorum(&self) -> Option<[String; 2]> {
        let quorum = self.account.quorum()?;
        let is = if quorum.up == 1 { "is" } else { "are" };
        let up = format!("{} of {} servers {is} up", quorum.up, quorum.servers);
        let trouble = match quorum.leadership {
            _ if quorum.up == 0 => "All lock servers are down.".into(),
            _ if !quorum.is_up() => format!("{up}, which is no quorum."),
            _ if quorum.served.is_empty() && !quorum.cut_off.is_empty() => {
                "No client can reach a quorum.".into()
            }
            Leadership::Silent => {
                "The leader is silent, so the others will elect a new one after a timeout.".into()
            }
            Leadership::Electing => "The servers are electing a leader.".into(),
            Leadership::Settled => self.state(&quorum.cut_off, ["cannot reach a quorum"; 2]),
        };
        let comfort = (trouble.is_empty() && quorum.up < quorum.servers)
            .then(|| format!("{up}, which is still a quorum."));
        Some([trouble, comfort.unwrap_or_default()])
    }

    /// The only grant of the only lock.
    fn only_hold(&self) -> Option<Hold> {
        let mut held = self.account.held();
        held.next().filter(|_| held.next().is_none() && self.run.names().locks.len() == 1)
    }

    fn holders(&self) -> Vec<String> {
        let held = Vec::from_iter(self.account.held());
        let waiting = self.nodes(|node, own| {
            self.account.belief(node) == Belief::Waits
                && !own.is_halted()
                && held.iter().all(|hold| hold.client != node || hold.tenure == Tenure::LeftBehind)
        });
        let holder = match held[..] {
            _ if self.run.names().locks.len() != 1 || self.run.judgement.metrics.attempts == 0 => {
                String::new()
            }
            [] => format!("Nobody has the {}.", self.run.names().wording.lock),
            [only] => only_holder(self.account, only),
            _ => String::new(),
        };
        vec![holder, self.state(&waiting, ["waits", "wait"])]
    }
}

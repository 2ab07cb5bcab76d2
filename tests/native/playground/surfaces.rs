//! Holds cards, caption, verdict line and headline against the world, and against each other.
//!
//! It reads only the words and classes that reach the screen.

use std::collections::BTreeMap;

use lockscope_cluster::Options;
use lockscope_core::judge::{SessionState, Testimony, TruthEnd};
use lockscope_core::run::NodeKind;
use lockscope_core::run::event::grantee;
use lockscope_core::sim::{Event, EventId, ProcId, What};
use lockscope_core::systems::Fact;
use lockscope_diagram::Element;
use lockscope_narrate as narrate;
use lockscope_narrate::Tone;
use lockscope_state::State;

use super::claims::{Reality, believes};
use crate::cluster::support::{attribute, text, with_class};

/// How often each kind of sentence was held against the world.
pub type Seen = BTreeMap<&'static str, usize>;

/// Words of a headline, and an event that they need.
type Evidence = (&'static str, fn(&Event<Testimony>) -> bool);

const CAUSES: [Evidence; 7] = [
    ("was paused", |e| matches!(e.what, What::Halt(..))),
    (" crashed", |e| matches!(e.what, What::Crash(_))),
    (" restarted", |e| matches!(e.what, What::Restart)),
    ("A partition", |e| matches!(e.what, What::Cut(_))),
    ("clock jumped", |e| matches!(e.what, What::Fault("clock", _))),
    (" was lost", |e| matches!(e.what, What::Lose(_))),
    ("release deleted", |e| matches!(e.note(), Some(Testimony::Free(_, TruthEnd::Removed(_))))),
];

pub fn check_sentences(reality: &Reality, words: &str, seen: &mut Seen) -> Result<(), String> {
    for sentence in words.replace("? ", "?. ").split(". ").map(|own| own.trim_end_matches('.')) {
        match reality.judge(sentence) {
            _ if sentence.is_empty() => {}
            Some((pattern, true)) => *seen.entry(pattern).or_default() += 1,
            Some(_) => return Err(format!("untrue: {sentence}\nin: {words}")),
            None => return Err(format!("unknown: {sentence}\nin: {words}")),
        }
    }
    Ok(())
}

/// Checks the cards, the line that names the holder, and the verdict.
pub fn check_surfaces(state: &State, reality: &Reality, seen: &mut Seen) -> Result<(), String> {
    let picture = state.show().cluster().picture(state.head().moment(), &Options::default());
    for card in with_class(&picture, "client-card") {
        let node = ProcId(attribute(card, "data-node").unwrap().parse().unwrap());
        if !is_card_true(card, node, reality) {
            return Err(format!("untrue card: {}", text(card)));
        }
    }
    let Some(event) = state.head().event else { return Ok(()) };
    check_sentences(reality, &narrate::holders(reality.run, EventId(event), reality.now), seen)?;
    check_verdict(state, reality)
}

fn is_card_true(card: &Element, node: ProcId, reality: &Reality) -> bool {
    let (world, said) = (&reality.world, text(with_class(card, "belief")[0]));
    let thinks = believes(reality.past, node);
    let is_counting = |fact: &Fact| matches!(fact, Fact::Ticks { label: "replies so far", .. });
    let has_live_ticks = with_class(card, "votes").iter().any(|votes| {
        !with_class(votes, "tick").is_empty() && with_class(votes, "is-past").is_empty()
    });
    let is_own = |fact: &Fact| matches!(fact, Fact::Holder { client, .. } if *client == node);
    let servers = reality.run.names().of_kind(NodeKind::Service);
    let keys = servers.filter(|server| world.facts(*server).iter().any(is_own)).count();
    let has_its_keys = keys >= with_class(card, "is-yes").len().max(1);
    if has_live_ticks && !thinks && !has_its_keys && !world.facts(node).iter().any(is_counting) {
        return false;
    }
    match said.to_lowercase().split('.').next().unwrap().trim() {
        "crashed" | "shut down" => world.is_down(node),
        "has the lock" => thinks && !reality.is_stale(node),
        words if words.starts_with("“i have the lock”") => thinks && reality.is_stale(node),
        "asks again" => reality.is_stale(node) && reality.is_acquiring(node),
        _ if thinks => false,
        "grant under way" | "is first in line" => reality.is_unaware(node),
        "lock released" => {
            let mut ends = reality.past.iter().rev().filter_map(|own| match own.note()? {
                Testimony::Free(grant, why) => Some((grantee(&reality.run.record, *grant)?, why)),
                _ => None,
            });
            // A client that is paused before its next `acquire` has not asked again.
            (!reality.is_acquiring(node) || world.halt(node).is_some())
                && ends.find(|end| end.0 == node) == Some((node, &TruthEnd::Released))
        }
        "done" => world.has_ended(node) && !reality.has_unanswered_write(node),
        "gave up, no reply" => world.has_ended(node) && reality.has_unanswered_write(node),
        "stopped, no write" => world.has_ended(node),
        "waits" | "notified" | "too late" | "no quorum" | "checks the time" | "awaits a reply"
        | "needs 3 votes" => reality.is_acquiring(node),
        "lock in doubt" => reality.session(node) == Some(SessionState::Unsure),
        "session survived" => reality.session(node) == Some(SessionState::Resumed),
        "“i lost the lock”" if reality.has_only_been_disconnected(node) => false,
        "no lock" | "“i lost the lock”" | "gave the lock up" => {
            // An etcd client gets its lease before it asks for the lock.
            let may_prepare = reality.run.compiled.scenario.system == "etcd";
            !reality.is_acquiring(node) || world.halt(node).is_some() || may_prepare
        }
        "idle" => reality.past.iter().all(|own| own.node != node || own.message().is_none()),
        unknown => panic!("no check for the card “{unknown}”"),
    }
}

fn check_verdict(state: &State, reality: &Reality) -> Result<(), String> {
    let caption = state.show().cluster().caption(state.head().moment());
    let (Some((tone, line)), Some(headline)) = (
        state.verdict_line(),
        state.show().explained(state.head()).map(|explained| explained.0.clone()),
    ) else {
        return if reality.has_lost_money() { Err("a loss has no verdict".into()) } else { Ok(()) };
    };
    let (result, word) = (line.split(':').next().unwrap(), headline.word.trim_end_matches('.'));
    let is_happy_end =
        word == "Stale write rejected" && ["Safe", "Retry accepted"].contains(&result);
    let is_missing = reality.clients().any(|client| reality.has_unanswered_write(client));
    let has_evidence =
        |(words, is): &Evidence| !headline.rest.contains(words) || reality.past.iter().any(is);
    let is_loss = reality.has_lost_money();
    let ways = ["expired", "restarted", "deleted", "release", "assumed"];
    let rules = [
        ("line and headline agree", result.starts_with(word) || is_happy_end),
        ("a loss is told", !is_loss || word == "Lost update"),
        ("only a loss is told as one", word != "Lost update" || reality.has_blind_write()),
        ("a safe run lacks no write", result != "Safe" || !is_missing),
        ("caption and line have one colour", caption.tone != Tone::Harm || tone == Tone::Harm),
        ("each cause has happened", CAUSES.iter().all(has_evidence)),
        ("a loss has a cause", !is_loss || ways.iter().any(|way| headline.rest.contains(way))),
    ];
    match rules.iter().find(|(_, holds)| !holds) {
        Some((rule, _)) => Err(format!("broken: {rule}\nin: {line} / {word}. {}", headline.rest)),
        None => Ok(()),
    }
}

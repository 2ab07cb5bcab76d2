//! Says who holds the lock, and who only thinks so. Caption and verdict line share these sentences.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, Set};
use lockscope_core::systems::Mechanism;

use super::account::{Account, Hold, Moment, Tenure};
use super::format::{and, capital, count};
use super::narrator::Narrator;
use super::short_names::name_in_sentence;

/// Who holds a lock after the event `last`, and who only thinks so. Empty before the first grant.
pub fn holders(run: &Run, last: EventId, now: Micros) -> String {
    let moment = Moment { event: Some(last.0), at: now };
    let (account, noun) = (Account::at(run, moment), run.names().wording.lock);
    // Of several locks, tell of the one that is in dispute or was taken last.
    let Some(newest) = account.stale().next_back().or(account.held().next_back()) else {
        return match run.names().locks.len() {
            _ if moment.is_before_first_grant(run) => String::new(),
            0 | 1 => format!("The {noun} is free."),
            _ => format!("All {noun}s are free."),
        };
    };
    let client = |hold: Hold| (hold.lock == newest.lock).then_some(hold.client);
    let holding = Set::from_iter(account.held().filter_map(client));
    let mistaken = Set::from_iter(account.stale().filter_map(client));
    let has = clause(run, &holding, "has", "have");
    let thinks = clause(run, &mistaken, "thinks it holds", "think they hold");
    capital(&match (holding.len(), mistaken.len()) {
        (1, 0) => only_holder(&account, newest),
        (_, 0) => format!("{has} {}.", Narrator::of(run).lock(newest.lock)),
        (0, _) => format!("{thinks} the {noun}, but it is free."),
        _ if holding.iter().eq(mistaken.iter()) => {
            let does = clause(run, &mistaken, "does", "do");
            format!("{does} not know that the {noun} was lost in between.")
        }
        _ => format!("{thinks} the {noun}, but {has} it."),
    })
}

/// The sentence for a lock's only holder. It may begin with an article in lower case.
pub fn only_holder(account: &Account, hold: Hold) -> String {
    let run = account.run();
    let (who, lock) = (name_in_sentence(run, hold.client), Narrator::of(run).lock(hold.lock));
    match hold.tenure {
        _ if account.node(hold.client).is_down() => format!("{who} is down, but still has {lock}."),
        Tenure::GrantUnderWay => format!("{who}’s grant is under way."),
        Tenure::Unaware => {
            let fact = match run.mechanism() {
                Mechanism::Queue(entry) => format!("{who}’s {entry} is the lowest"),
                Mechanism::Quorum => format!("{who}’s key is on a quorum"),
                Mechanism::Grant | Mechanism::Record => format!("{lock} is {who}’s"),
            };
            format!("{fact}, but {who} does not know yet.")
        }
        Tenure::Unclaimed => format!("{lock} is in {who}’s name."),
        Tenure::LeftBehind if let Mechanism::Queue(entry) = run.mechanism() => {
            format!("{who}’s old {entry} is still the lowest.")
        }
        Tenure::Unused | Tenure::LeftBehind => format!("{lock} is still in {who}’s name."),
        Tenure::Holding if account.began_early(hold.client) => {
            format!("{who} has {lock} now, but began before its turn.")
        }
        Tenure::Holding => format!("{who} has {lock}."),
        Tenure::Stale | Tenure::AsksAgain => format!("{who} has lost {lock}."),
    }
}

/// `A has`, `A and B have`, `three clients have`.
fn clause(run: &Run, clients: &Set<ProcId>, singular: &str, plural: &str) -> String {
    let names = Vec::from_iter(clients.iter().map(|client| name_in_sentence(run, *client)));
    match names.len() {
        1 => format!("{} {singular}", names[0]),
        2 => format!("{} {plural}", and(&names)),
        many => format!("{} clients {plural}", count(many)),
    }
}

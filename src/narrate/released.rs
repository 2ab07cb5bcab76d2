//! What only programs and lesson files for earlier releases call.

use lockscope_core::judge::Stall;
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use serde::de::{Deserialize, DeserializeOwned, Deserializer};

use super::narrator::Narrator;
use super::result::{Ending, Headline, result_as};
use super::short_verdict::verdict_line;

/// The result of the events up to `last`: `Lost update: 20 is gone`. `headline` is the verdict on
/// the same events, and `is_final` says that nothing can change it any more.
pub fn short_verdict(run: &Run, headline: &Headline, last: EventId, is_final: bool) -> String {
    // A `Headline` has no field for its kind. The line treats all other kinds alike.
    let special = [
        Ending::of(run),
        Ending::Duplicate,
        Ending::Missed,
        Ending::CommitLost,
        Ending::Stalled(Stall::InVain),
    ];
    let ending = special.into_iter().find(|ending| ending.severity_and_word().1 == headline.word);
    verdict_line(run, (ending.unwrap_or(Ending::Safe), headline), last, is_final).1
}

/// Reads as `T` does: `serde_json::from_str::<Compact<T>>(text)`. New code reads `T` itself.
#[derive(Debug)]
pub struct Compact<T>(pub T);

impl<'de, T: DeserializeOwned> Deserialize<'de> for Compact<T> {
    fn deserialize<D: Deserializer<'de>>(parser: D) -> Result<Compact<T>, D::Error> {
        T::deserialize(parser).map(Compact)
    }
}

/// The result's name up to 0.4.0, which an assertion may still use. It is `Safe.` although a write
/// never arrived, and `Duplicate work.` although money was counted twice.
pub fn former_result(run: &Run) -> String {
    result_as(run, Narrator::of(run).judged_ending()).word
}

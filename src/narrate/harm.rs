//! What a harm has done, worked out once for the verdict, the log, the captions and the pictures.

use lockscope_core::run::Run;
use lockscope_core::sim::ProcId;

use super::format::amount;

/// The effect of a lost update or of duplicate work. [`Ledger::harm`](super::Ledger::harm) has it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Harm {
    /// A write has erased this sum. It is one client's, or that of several.
    SumErased(i64, Option<ProcId>),
    /// A write has erased one sum, and brought back another that an earlier write had erased.
    #[allow(missing_docs, reason = "said above")]
    SumSwapped { gone: i64, owner: Option<ProcId>, back: i64 },
    /// A write has erased this client's write, whose worth is unknown.
    WriteErased(ProcId),
    /// A piece of work has added this sum of money again.
    CountedTwice(i64),
    /// A piece of work was done again, and no sum of money shows it.
    Repeated,
}

impl Harm {
    /// Whether somebody has to repair the data.
    pub fn is_damage(self) -> bool {
        self != Harm::Repeated
    }

    /// `B’s $20 is gone`, `$10 counted twice`. `name` names a client as the caller's picture does.
    pub fn words(self, run: &Run, name: &dyn Fn(ProcId) -> String) -> String {
        match self {
            Harm::SumErased(sum, Some(owner)) => {
                format!("{}’s {} is gone", name(owner), amount(run, sum))
            }
            Harm::SumErased(sum, None) => format!("{} is gone", amount(run, sum)),
            Harm::SumSwapped { gone, owner, back } => {
                let gone = Harm::SumErased(gone, owner).words(run, name);
                format!("{gone}, and {} is back", amount(run, back))
            }
            Harm::WriteErased(owner) => format!("{}’s write is gone", name(owner)),
            Harm::CountedTwice(sum) => format!("{} counted twice", amount(run, sum)),
            Harm::Repeated => "done twice".into(),
        }
    }
}

//! The programs in a problem file, and what their author claims about them.

use lockscope_lesson::{Located, SourcePosition};

use crate::report::{Failure, Report, Verdict};

/// The starter, a right solution or a wrong one.
#[derive(Clone, Debug)]
pub struct Example {
    /// The author's name for it.
    pub title: String,
    /// One for each role.
    pub programs: Vec<String>,
    /// Whether it must pass. Otherwise the adversary must find an attack.
    pub is_right: bool,
    /// Words that its report must have.
    pub(super) words: Option<String>,
    pub(super) place: SourcePosition,
}

impl Example {
    /// How the report on these programs differs from the author's claim.
    pub fn objection(&self, report: &Report) -> Option<Located> {
        let more = match &report.verdict {
            Verdict::Passed(pass) => {
                let beyond = pass.beyond.iter().map(|run| &*run.attack);
                Vec::from_iter(pass.remark.as_deref().into_iter().chain(beyond)).join(" ")
            }
            Verdict::Failed(Failure { run, result, clues, evidence, .. }) => {
                format!("{} {result} {}\n{}", run.attack, clues.join(" "), evidence.text())
            }
            Verdict::Partial(why) => why.clone(),
        };
        let said = format!("{} {more}", report.headline);
        let claim = match &self.words {
            _ if self.is_right && !matches!(report.verdict, Verdict::Passed(_)) => "pass".into(),
            _ if !self.is_right && !matches!(report.verdict, Verdict::Failed(_)) => "fail".into(),
            Some(words) if !said.contains(words) => format!("get the words “{words}”"),
            _ => return None,
        };
        let message =
            format!("“{}” should {claim}, but its report is: {}", self.title, said.trim_end());
        Some(Located { place: self.place, message })
    }
}

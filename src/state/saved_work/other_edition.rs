//! A run that the learner made in another edition of the open lesson.

use lockscope_core::run::Branch;
use lockscope_core::run::link::encode;

use crate::strings;

/// A branch of another edition. The page has not loaded that edition, so it can only link there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EditionBranch {
    /// The edition that the branch was made on.
    pub edition: u32,
    /// The branch.
    pub branch: Branch,
}

impl EditionBranch {
    /// The branch's given name, or else a name built from its variant and edits.
    pub fn name(&self) -> String {
        let key = &self.branch.run_key;
        let edits: Vec<&str> = key.edits.iter().map(String::as_str).collect();
        let built = || strings::branch_name(&key.variant, [&edits, &[]], &str::to_owned, key);
        self.branch.name.clone().unwrap_or_else(built)
    }

    /// The fragment that opens the branch. It has the hand-written form, because compact edits and
    /// checksums need the lesson.
    pub fn address(&self, lesson: &str) -> String {
        let Branch { run_key, event, at, .. } = &self.branch;
        let edits: Vec<String> = run_key.edits.iter().map(|edit| encode(edit)).collect();
        let (edition, run, edits) = (self.edition, encode(&run_key.variant), edits.join(";"));
        let seed = run_key.seed.map(|seed| format!("&seed={seed}")).unwrap_or_default();
        let event = event.map(|event| format!("&event={event}&time={at}")).unwrap_or_default();
        format!(
            "#/lesson/{lesson}?edition={edition}&run={run}&edits={edits}{seed}{event}&workbench=1"
        )
    }
}

//! The file that the site writes for a problem's page.

use lockscope_lesson::NextLesson;
use lockscope_problem::Problem;
use serde::{Deserialize, Serialize};

/// A problem without its solutions, and the pages that it links to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PackedProblem {
    /// The problem.
    pub problem: Problem,
    /// The pages of all problems of the site, in order.
    pub ladder: Vec<NextLesson>,
    /// The lesson that explains the idea, if the site has it.
    pub lesson: Option<NextLesson>,
}

/// A problem's page stands among the lessons under this id, and shares their addresses and marks.
pub fn page_id(problem_id: &str) -> String {
    format!("problem-{problem_id}")
}

impl PackedProblem {
    /// The file's text.
    pub fn pack(&self) -> String {
        // This cannot fail: a problem holds only text and numbers under string keys.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Reads what [`pack`](Self::pack) wrote.
    ///
    /// # Errors
    /// The text has an unexpected value.
    pub fn unpack(text: &str) -> Result<PackedProblem, String> {
        serde_json::from_str(text).map_err(|error| error.to_string())
    }

    /// The index of this problem in the ladder.
    pub fn place(&self) -> usize {
        let id = page_id(&self.problem.id);
        self.ladder.iter().position(|page| page.id == id).unwrap_or_default()
    }
}

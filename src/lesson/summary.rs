//! The summary that ends a lesson's story.

use serde::{Deserialize, Serialize};

use crate::text::{Block, Inline};

/// What to remember, and the author's own words for the two headings at the end of a lesson.
///
/// A packed lesson has one list of blocks, in which those headings are bold paragraphs.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(from = "Vec<Block>", into = "Vec<Block>")]
pub struct Summary {
    /// The author's words for `# Remember`.
    pub heading: Option<String>,
    /// What to remember.
    pub lines: Vec<Block>,
    /// The author's words for `# Go deeper`.
    pub deeper_heading: Option<String>,
}

impl Summary {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Summary::default()
    }

    /// Fills each missing heading from a bold paragraph above or below the list.
    pub(crate) fn take_bold_headings(&mut self) {
        if let (None, Some(title)) = (&self.deeper_heading, self.lines.last().and_then(bold_text)) {
            self.deeper_heading = Some(title);
            self.lines.pop();
        }
        if let (None, Some(title)) = (&self.heading, self.lines.first().and_then(bold_text)) {
            self.heading = Some(title);
            self.lines.remove(0);
        }
    }
}

impl From<Vec<Block>> for Summary {
    fn from(lines: Vec<Block>) -> Summary {
        let mut summary = Summary { heading: None, lines, deeper_heading: None };
        summary.take_bold_headings();
        summary
    }
}

impl From<Summary> for Vec<Block> {
    fn from(Summary { heading, lines, deeper_heading }: Summary) -> Vec<Block> {
        let bold = |title| Block::Paragraph(vec![Inline::Strong(vec![Inline::Text(title)])]);
        heading.map(bold).into_iter().chain(lines).chain(deeper_heading.map(bold)).collect()
    }
}

fn bold_text(block: &Block) -> Option<String> {
    let Block::Paragraph(inlines) = block else { return None };
    let [Inline::Strong(strong)] = inlines.as_slice() else { return None };
    let [Inline::Text(title)] = strong.as_slice() else { return None };
    Some(title.clone())
}

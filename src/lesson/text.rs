//! A lesson's text, as a closed tree of blocks and inline elements.

use serde::{Deserialize, Serialize};

use super::exercise::Level;

/// A block of text. The page renders only these kinds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Block {
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list without numbers.
    List(Vec<Vec<Block>>),
    /// A list with numbers from 1.
    Steps(Vec<Vec<Block>>),
    /// A verbatim code block.
    Code(String),
    /// A block quotation.
    Quote(Vec<Block>),
}

/// An inline piece of text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Emphasised text.
    Emphasis(Vec<Inline>),
    /// Strongly emphasised text.
    Strong(Vec<Inline>),
    /// Code.
    Code(String),
    /// A link whose target is known to exist.
    Link(LinkTarget, Vec<Inline>),
    /// A citation after a claim, with the id of its evidence.
    Evidence(String),
}

/// The target of a link in a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LinkTarget {
    /// A beat of the same lesson, by its id.
    Beat(String),
    /// Another lesson, by its id.
    Lesson(String),
    /// A variant of the same lesson, by its name. Following the link runs it.
    Run(String),
    /// A task of the same lesson.
    Level(Level),
    /// A number that the learner can change: a setting, or the kind of an edit.
    Live(String),
    /// The search for one pause on a variant, by the variant's name.
    Search(String),
}

impl Block {
    /// The words without markup and citations. A space separates the items of a list.
    pub fn plain_text(&self) -> String {
        let parts: Vec<String> = match self {
            Block::Paragraph(line) => return line.iter().map(Inline::plain_text).collect(),
            Block::Code(text) => return text.clone(),
            Block::List(items) | Block::Steps(items) => {
                items.iter().flatten().map(Block::plain_text).collect()
            }
            Block::Quote(inner) => inner.iter().map(Block::plain_text).collect(),
        };
        parts.join(" ")
    }

    /// The target and the content of each link, in order.
    pub fn links(&self) -> Vec<(&LinkTarget, &[Inline])> {
        let mut links = Vec::new();
        self.visit(&mut |inline| {
            if let Inline::Link(target, inner) = inline {
                links.push((target, inner.as_slice()));
            }
        });
        links
    }

    /// Whether the block contains a link that runs this variant.
    pub fn links_to(&self, variant: &str) -> bool {
        self.links().iter().any(|(to, _)| matches!(to, LinkTarget::Run(name) if name == variant))
    }

    /// Whether the block cites this evidence.
    pub fn refers_to(&self, evidence: &str) -> bool {
        let mut found = false;
        self.visit(&mut |i| found |= matches!(i, Inline::Evidence(id) if id == evidence));
        found
    }

    /// Whether the block is a paragraph with only links to runs. Such links render as a row.
    pub fn is_row(&self) -> bool {
        let Block::Paragraph(line) = self else { return false };
        line.iter().all(|inline| match inline {
            Inline::Link(LinkTarget::Run(_), _) => true,
            Inline::Text(text) => text.trim().is_empty(),
            _ => false,
        })
    }

    fn visit<'b>(&'b self, tell: &mut dyn FnMut(&'b Inline)) {
        match self {
            Block::Paragraph(line) => line.iter().for_each(|i| i.visit(tell)),
            Block::List(items) | Block::Steps(items) => {
                items.iter().flatten().for_each(|b| b.visit(tell))
            }
            Block::Quote(inner) => inner.iter().for_each(|b| b.visit(tell)),
            Block::Code(_) => {}
        }
    }
}

impl Inline {
    /// The words without markup and citations.
    pub fn plain_text(&self) -> String {
        let mut words = String::new();
        self.visit(&mut |inline| {
            if let Inline::Text(text) | Inline::Code(text) = inline {
                words.push_str(text);
            }
        });
        words
    }

    fn visit<'b>(&'b self, tell: &mut dyn FnMut(&'b Inline)) {
        tell(self);
        if let Inline::Emphasis(inner) | Inline::Strong(inner) | Inline::Link(_, inner) = self {
            inner.iter().for_each(|i| i.visit(tell));
        }
    }
}

//! The data model of a story's part: its event, its picture and its deed.

use serde::{Deserialize, Serialize};

use super::position::SourceText;
use super::text::Block;

/// A piece of the story.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Beat {
    /// The id used in links.
    pub id: String,
    /// The heading text.
    pub title: String,
    /// The event that the beat describes: `grant client-a#1`.
    pub at: SourceText,
    /// The variant that the beat belongs to.
    pub variant: String,
    /// The body text.
    #[serde(default)]
    pub blocks: Vec<Block>,
    /// What the learner does before the story goes on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deed: Option<Deed>,
    /// The id of a sweep whose chart stands in place of the run's picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sweep: Option<String>,
    /// The only picture that the beat shows, in place of the lesson's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<PictureKind>,
    /// The id of a node that the cluster rings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
    /// A variant whose cluster stands beside the beat's own, at the same event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beside: Option<String>,
    /// What the beat explains. The cluster shows it from here on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub explains: Option<Detail>,
    /// Whether the beat stands below `# Go deeper`, outside the story.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub deeper: bool,
}

/// An action that a beat asks of the learner.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Deed {
    /// The variant that the button leads to.
    pub variant: String,
    /// The label of the main button.
    pub button: String,
    /// The id of the node on which the cluster offers the deed, in place of what its edit names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<String>,
    /// An assertion. Any run that fulfils it completes the deed, as the button does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub goal: Option<SourceText>,
    /// Advice after an attempt that misses the goal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hint: Option<String>,
}

/// One of the two pictures of a run.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PictureKind {
    /// The sequence diagram.
    #[default]
    History,
    /// The nodes at one moment.
    Cluster,
}

impl PictureKind {
    /// Both, in the order of the documentation.
    pub const ALL: [PictureKind; 2] = [PictureKind::History, PictureKind::Cluster];

    /// The keyword in lesson files.
    pub const fn word(self) -> &'static str {
        match self {
            PictureKind::History => "history",
            PictureKind::Cluster => "cluster",
        }
    }

    #[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub(crate) fn is_default(&self) -> bool {
        *self == PictureKind::default()
    }
}

/// A detail of the cluster that means nothing until a beat explains it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Detail {
    /// The random value of a lock.
    Value,
    /// The validity time that a client has left.
    Validity,
}

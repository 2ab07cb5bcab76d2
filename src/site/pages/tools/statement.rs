//! A design's guarantee statement, with the claims that the tests give to the adversary.

use serde::Deserialize;

/// What a design guarantees, for a design document.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Statement {
    protected: Line,
    means: Line,
    pause: Line,
    crash: Line,
    partition: Line,
    clock: Line,
    check: Line,
    monitored: Line,
    risk: Line,
}

#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "expected a text, or a list of claims that each have a `text`")]
enum Line {
    Text(String),
    Claims(Vec<Claim>),
}

/// Sentences of a statement, and what they say about the design's scenario.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The sentences.
    pub text: String,
    /// The faults that they are about, as for `lockscope search --faults`.
    pub faults: Option<String>,
    /// A goal that none of these faults reaches.
    pub never: Option<String>,
    /// A goal that the variant's run reaches. The page links to that run.
    pub may: Option<String>,
    /// The scenario's variant, if it is not `base`.
    pub variant: Option<String>,
}

impl Statement {
    /// Each line's heading and sentences.
    pub fn lines(&self) -> [(&'static str, Vec<Claim>); 9] {
        [
            ("What is protected", &self.protected),
            ("By what", &self.means),
            ("At a pause", &self.pause),
            ("At a crash", &self.crash),
            ("At a partition", &self.partition),
            ("At a clock jump", &self.clock),
            ("Who checks", &self.check),
            ("What is monitored", &self.monitored),
            ("What is still possible", &self.risk),
        ]
        .map(|(heading, line)| match line {
            Line::Text(text) => (heading, vec![Claim { text: text.clone(), ..Claim::default() }]),
            Line::Claims(claims) => (heading, claims.clone()),
        })
    }
}

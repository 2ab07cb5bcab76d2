//! The stop after the first stories, which shows the outcome bands of all tabs on one scale.

use lockscope_cluster::Caption;
use lockscope_core::sim::Micros;
use lockscope_diagram::timing::OutcomeKind;
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_narrate::{Tone, isolated, span};
use serde::{Deserialize, Serialize};

/// The number of pause lengths in a band.
pub(crate) const STEPS: u64 = 32;
/// The scale has a label at every so many steps.
const STEPS_PER_LABEL: usize = 4;

/// How each tab's run ends for each length of the first client's pause.
#[derive(Debug, Serialize, Deserialize)]
pub struct Comparison {
    /// The name of the client that pauses.
    pub(crate) client: String,
    /// How long it has had the lock when it pauses in the first tab, in whole seconds.
    pub(crate) seconds_held: u64,
    /// The difference between two neighbouring lengths, in microseconds.
    pub(crate) step: u64,
    pub(crate) locks: Vec<ComparedLock>,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct ComparedLock {
    pub title: String,
    /// The shortest of the tried pauses that does harm, in microseconds.
    pub shortest_harmful: u64,
    /// The bands without and with *Reject stale writes*.
    pub bands: [Vec<Cell>; 2],
}

/// Consecutive lengths with the same kind of outcome.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Cell {
    /// The word for its [`OutcomeKind`].
    pub kind: String,
    pub steps: u64,
}

impl Comparison {
    /// The words beside the bands.
    pub(crate) fn caption(&self) -> Caption {
        let client = &self.client;
        let enough = self.locks.iter().map(|lock| lock.shortest_harmful).max().unwrap_or_default();
        Caption {
            tone: Tone::Calm,
            title: format!("Pause for {}, and every lock fails.", span(Micros(enough))),
            text: format!(
                "Whichever lock you choose, it expires while {client} is paused, and {client} cannot know. \
                 Its write goes straight to the storage, so only the storage can stop it."
            ),
        }
    }

    /// The bands, in one group without the storage's check and one with it.
    pub fn markup(&self) -> Element {
        let client = &self.client;
        let headings = ["The storage accepts every write", "The storage rejects stale writes"];
        let groups = headings.into_iter().enumerate().map(|(index, heading)| {
            let rows = self.locks.iter().flat_map(|lock| {
                let band = self.band(&lock.bands[index]).with("aria-label", &lock.title);
                [text_tag("b", "", isolated(&lock.title)).with("aria-hidden", "true"), band]
            });
            tag("section", "figure-control", [text_tag("h3", "", heading), self.scale()])
                .holding(rows)
        });
        let mut all = self.locks.iter().flat_map(|lock| lock.bands.iter().flatten());
        let legend = all.any(|cell| cell.kind == OutcomeKind::Lucky.word()).then(|| {
            text_tag(
                "p",
                "",
                format!("Lucky: {client}’s lock has expired, but it writes before the next holder reads. So there is nothing to reject."),
            )
        });
        let heading =
            format!("{client} has had the lock for {} s, and then pauses for…", self.seconds_held);
        tag("div", "compared-locks", [text_tag("h2", "", heading)]).holding(groups).holding(legend)
    }

    fn scale(&self) -> Element {
        let lengths =
            (0..STEPS).step_by(STEPS_PER_LABEL).map(|position| Micros(position * self.step));
        let labels = lengths.map(|length| text_tag("span", "", span(length)));
        tag("div", "compared-scale", labels).with("aria-hidden", "true").with("translate", "no")
    }

    /// One band. The style sheet shows a cell's label, its short label or a symbol, whichever fits.
    fn band(&self, cells: &[Cell]) -> Element {
        let mut position = 0;
        let cells = cells.iter().map(|cell| {
            let [short_label, label] = cell.labels();
            let spoken = format!("From {}: {label}", span(Micros(position * self.step)));
            position += cell.steps;
            let forms = [
                tag("i", "", []),
                text_tag("span", "short-label", short_label),
                text_tag("span", "long-label", label),
            ];
            tag(
                "li",
                &format!("is-{}", cell.kind),
                forms.map(|form| form.with("aria-hidden", "true")),
            )
            .holding([text_tag("span", "aloud", &spoken)])
            .with("title", spoken)
            .with("style", format!("flex:{}", cell.steps))
        });
        tag("ol", "outcome-band", cells)
    }
}

impl Cell {
    /// The short label and the long one.
    fn labels(&self) -> [&str; 2] {
        match &*self.kind {
            kind if kind == OutcomeKind::Harm.word() => ["lost", "money lost"],
            kind if kind == OutcomeKind::Rejected.word() => [kind, "write rejected"],
            kind => [kind; 2],
        }
    }
}

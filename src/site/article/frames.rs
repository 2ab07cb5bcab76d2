//! Draws a figure's frames, and packs them for `static/figure.js`.

use std::collections::HashMap;

use lockscope_cluster::{Cluster, Moment};
use lockscope_diagram::timing::{self, LabelSet, Options, Room, TimeAxis};
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::prose::plain;
use serde::Serialize;

use super::prose::with_hues;
use super::simulate::{Simulated, Trial};
use super::source::Picture;
use crate::pages::html;

/// The width reserved for lane names. Keep it in sync with `static/style/article/figure.css`.
pub const GUTTER: i32 = 56;

/// The plot widths for which labels are laid out. Keep them in sync with the container queries in
/// `static/style/article/figure.css`.
pub const LABEL_SETS: [LabelSet; 4] = [
    LabelSet { class: "at-1", width: 240, size: 13 },
    LabelSet { class: "at-2", width: 290, size: 13 },
    LabelSet { class: "at-3", width: 500, size: 13 },
    LabelSet { class: "at-4", width: 700, size: 14 },
];

/// How the articles draw a timing diagram.
pub fn timing_options(axis: TimeAxis, label_sets: &[LabelSet], shows_tokens: bool) -> Options<'_> {
    Options { axis, gutter: GUTTER, label_sets, shows_tokens, room: Room::Ample }
}

/// The pictures of a figure.
pub struct Pictures {
    /// For each design and value, the content of the picture's element.
    pub frames: Vec<Vec<Vec<Element>>>,
    /// The height of the tallest timing diagram.
    pub height: i32,
}

impl Pictures {
    pub fn of(figure: &Simulated) -> Pictures {
        let designs = figure.trials.iter();
        match (&figure.source.picture, figure.axis) {
            (&Picture::Timing { tokens, .. }, Some(axis)) => {
                let options = timing_options(axis, &LABEL_SETS, tokens);
                let diagrams = Vec::from_iter(designs.map(|trials| {
                    timing::draw(
                        &Vec::from_iter(trials.iter().map(|trial| &*trial.run)),
                        figure.shown,
                        &options,
                    )
                }));
                let height = diagrams.iter().flatten().map(|one| one.height).max().unwrap_or(0);
                let elements = |diagrams: Vec<timing::Diagram>| {
                    diagrams.into_iter().map(|diagram| diagram.elements).collect()
                };
                Pictures { frames: diagrams.into_iter().map(elements).collect(), height }
            }
            _ => {
                let frames = designs.map(|trials| trials.iter().map(cluster_picture).collect());
                Pictures { frames: frames.collect(), height: 0 }
            }
        }
    }
}

/// The cluster at a trial's moment, or nothing if the trial has no moment.
fn cluster_picture(trial: &Trial) -> Vec<Element> {
    let options = lockscope_cluster::Options {
        is_only_shown: true,
        reduced_motion: true,
        ..Default::default()
    };
    let moment = trial.event.map(|event| Moment::of_event(&trial.run, event.0));
    Vec::from_iter(moment.map(|moment| Cluster::of(trial.run.clone()).picture(moment, &options)))
}

/// The sentence that says how a run ends.
pub fn sentence(trial: &Trial) -> Element {
    let title = text_tag("strong", &format!("is-{}", trial.outcome.kind.word()), &trial.title);
    tag("span", "", [title, plain(" ")]).holding(with_hues(&trial.says))
}

/// The type `FigureData` in `static/figure.js` describes these fields.
#[derive(Serialize)]
struct FigureData {
    parts: Vec<String>,
    values: Vec<f64>,
    suffix: String,
    unit: &'static str,
    designs: Vec<Vec<Frame>>,
}

#[derive(Serialize)]
struct Frame {
    picture: Vec<usize>,
    says: usize,
    link: String,
}

/// The frames as JSON. Neighbouring frames share most of their markup, so each piece is stored
/// once.
pub fn json(figure: &Simulated, pictures: &Pictures) -> String {
    let (mut parts, mut known) = (Vec::new(), HashMap::new());
    let mut part = |element: &Element| {
        *known.entry(html(element)).or_insert_with_key(|markup| {
            parts.push(markup.clone());
            parts.len() - 1
        })
    };
    let mut designs = Vec::new();
    for (trials, frames) in figure.trials.iter().zip(&pictures.frames) {
        designs.push(Vec::from_iter(trials.iter().zip(frames).map(|(trial, picture)| Frame {
            picture: picture.iter().map(&mut part).collect(),
            says: part(&sentence(trial)),
            link: trial.link.clone(),
        })));
    }
    let values = (0..figure.values.values.len()).map(|index| figure.number(index)).collect();
    let (suffix, unit) = (figure.suffix(), if figure.values.is_time { "s" } else { "" });
    // The data has only strings, numbers and lists, so serialization cannot fail.
    serde_json::to_string(&FigureData { parts, values, suffix, unit, designs }).unwrap_or_default()
}

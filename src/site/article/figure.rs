//! The HTML of a figure. It shows the default value (`shows`) even without JavaScript.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::markup::details;
use lockscope_state::strings::share;

use super::frames::{Pictures, json, sentence};
use super::simulate::Simulated;
use super::source::{Grip, Picture};
use crate::pages::elements::button;

/// The height in pixels that an embedded figure needs in addition to its picture. It is enough on a
/// phone.
const AROUND_PICTURE: i32 = 470;
/// The extra height for the switch between designs and the longer introduction that goes with it.
const SWITCH_HEIGHT: i32 = 120;
/// The heights of the pictures that the style sheet lays out.
const CLUSTER_HEIGHT: i32 = 300;
const BAND_HEIGHT: i32 = 48;

/// The parts of a figure that are the same on every page.
pub struct FigureMarkup {
    /// The `figure` element, without its links.
    element: Element,
    id: String,
    /// The address of the shown run, relative to the folder of the lessons' pages.
    link: String,
    /// The label of the *Play* or *Next step* button, if the figure has one.
    button: Option<&'static str>,
}

impl FigureMarkup {
    pub fn of(figure: &Simulated) -> FigureMarkup {
        let (source, pictures) = (figure.source, Pictures::of(figure));
        let shown = &figure.trials[0][figure.shown];
        let content = pictures.frames[0][figure.shown].clone();
        let (kind, picture, height, button) = match &source.picture {
            Picture::Timing { grip, .. } => {
                let picture = timing(figure, content, pictures.height, *grip);
                ("timing", Some(picture), pictures.height, Some("Play"))
            }
            Picture::Cluster { .. } => {
                let picture = tag("div", "figure-picture figure-frame", content);
                ("steps", Some(picture.with("translate", "no")), CLUSTER_HEIGHT, Some("Next step"))
            }
            Picture::Bands {} => ("bands", None, BAND_HEIGHT * source.designs.len() as i32, None),
        };
        // The data comes first, so that it has arrived whenever a reader can see the control.
        let data = text_tag("script", "", json(figure, &pictures)).with("type", "application/json");
        let plot = tag("div", "figure-plot", picture).holding([figure.control()]);
        let switch = figure.switch();
        let around = AROUND_PICTURE + if switch.is_some() { SWITCH_HEIGHT } else { 0 };
        let element = tag("figure", &format!("figure has-{kind}"), [data])
            .with("id", &source.id)
            .with("aria-label", &source.title)
            .with("data-height", height + around)
            .holding(switch)
            .holding([plot, caption(figure)])
            .holding(list_of_steps(figure));
        FigureMarkup { element, id: source.id.clone(), link: shown.link.clone(), button }
    }

    /// The figure for the article with this path.
    pub fn in_article(&self, page: &str) -> Element {
        let card = format!("share-{}", self.id);
        let opener = button("quietly", "Share").with("popovertarget", &card);
        let entry = |[name, about]: [&'static str; 2], class| {
            let about_shown = text_tag("small", "", about).with("aria-hidden", true);
            button(class, name).with("title", about).holding([about_shown])
        };
        // Without a clipboard, the reader copies from these.
        let fields = ["Link", "Embed code"].map(|label| {
            let field = Element::new("input").with("type", "text").with("readonly", "");
            text_tag("label", "stack", label).holding([field])
        });
        let entries = [
            entry(share::LINK, "primary figure-copy"),
            entry(share::EMBED, "plain figure-copy"),
            entry(share::PICTURE, "plain figure-download"),
            tag("p", "quiet share-status", []).with("role", "status"),
            details("", share::MORE, fields),
        ];
        let close = button("quietly close-popover", "Close").with("popovertarget", &card);
        let head = tag("div", "panel-head", [text_tag("b", "", "Share"), close]);
        let share = tag("div", "share-card figure-share", [head, tag("div", "share", entries)]);
        let share = share.with("id", &card).with("popover", "auto");
        let [enter, leave] = [("enter", "Present"), ("leave", "Stop presenting")]
            .map(|(way, label)| button("quietly figure-present", label).with("data-present", way));
        self.with_actions([self.simulator_link("lessons/", page), enter, leave, opener, share])
    }

    /// The figure for its standalone page. That page is meant for an iframe, so links open in a new
    /// tab.
    pub fn alone(&self, page: &str) -> Element {
        let source = text_tag("a", "figure-source", "From Lockscope’s article");
        let source = source.with("href", format!("../{page}#{}", self.id));
        let links = [self.simulator_link("../lessons/", page), source];
        self.with_actions(links.map(|link| link.with("target", "_blank")))
    }

    /// The query's `from` is the address that leads back to this figure in the article `page`.
    fn simulator_link(&self, folder: &str, page: &str) -> Element {
        let address = self.link.replacen('#', &format!("?from={page}%23{}#", self.id), 1);
        let link = text_tag("a", "quietly figure-open", "Open in the simulator");
        link.with("href", format!("{folder}{address}"))
            .with("data-folder", folder)
            .with("data-page", page)
    }

    fn with_actions(&self, actions: impl IntoIterator<Item = Element>) -> Element {
        let button = self.button.map(|words| button("plain figure-play", words));
        self.element.clone().holding([tag("div", "figure-actions", button).holding(actions)])
    }
}

/// Wraps a timing diagram in its SVG element, with the cover that *Play* slides away.
fn timing(figure: &Simulated, content: Vec<Element>, height: i32, grip: Option<Grip>) -> Element {
    let id = &figure.source.id;
    let svg = tag("svg", "figure-frame", content).with("height", height).with("role", "img");
    let svg =
        svg.with("aria-label", "Timing diagram").with("aria-describedby", format!("{id}-says"));
    let cover = tag("div", "figure-curtain", [tag("div", "figure-cover", [])]);
    let picture = tag("div", "figure-picture", [svg, cover]).with("translate", "no");
    match grip {
        Some(Grip::Pause) => picture.with("data-grip", "timing-pause"),
        Some(Grip::Flight) => picture.with("data-grip", "timing-flight"),
        None => picture,
    }
}

/// The caption. It reserves space for the longest caption, so that dragging does not shift the
/// content below.
fn caption(figure: &Simulated) -> Element {
    let texts =
        figure.trials.iter().flatten().map(|trial| format!("{} {}", trial.title, trial.says));
    tag("p", "figure-says", [sentence(&figure.trials[0][figure.shown])])
        .with("id", format!("{}-says", figure.source.id))
        .with("data-longest", texts.max_by_key(String::len).unwrap_or_default())
}

/// All steps of an algorithm, for paper and for browsers without scripts.
fn list_of_steps(figure: &Simulated) -> Option<Element> {
    let Picture::Cluster { .. } = figure.source.picture else { return None };
    let steps = figure.trials[0].iter().map(|trial| tag("li", "", [sentence(trial)]));
    Some(tag("ol", "figure-steps", steps))
}

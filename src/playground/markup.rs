//! The markup around the cluster. The static page and the program both use it, so nothing moves when
//! the program takes over. Each button names its job in `data-press`.

use lockscope_cluster::fix;
use lockscope_diagram::Element;
use lockscope_documents::prose::{said, tag};
use lockscope_narrate::{Tone, isolated};

use crate::caption::{Caption, caption};
use crate::guide::{Cue, Phase};
use crate::play::Play;

/// The index of the child of [`markup`] that holds the picture.
pub const STAGE: usize = 1;

const STOP_ICON: &str = "M5.5 5.5h9v9h-9z";
const PLAY_ICON: &str = "M6 4.5v11l9.5-5.5z";
const AGAIN_ICON: &str = "M4.5 8.5a5.8 5.8 0 1 1 .5 4.5M4 4v4.5h4.5";
const LINK_ICON: &str =
    "M8 12l4-4M9 5.5l1-1a3.9 3.9 0 0 1 5.5 5.5l-1 1M11 14.5l-1 1a3.9 3.9 0 0 1-5.5-5.5l1-1";

/// What the browser has to tell, beside the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Notice {
    /// This tab's system is on its way.
    Loading(usize),
    /// A tab's system did not arrive.
    NotLoaded,
    /// The link is in the clipboard.
    Copied,
    /// The browser has refused the clipboard.
    NotCopied,
}

fn button(class: &str, press: &str, children: Vec<Element>) -> Element {
    tag("button", class, children).with("type", "button").with("data-press", press)
}

/// The whole playground. Its stage is empty unless it shows the sequence diagram.
pub fn markup(play: &Play, notice: Option<Notice>) -> Element {
    let (tab, class) = match notice {
        Some(Notice::Loading(tab)) => (tab, "play play-loading"),
        _ => (play.tab, "play"),
    };
    let parts = vec![
        tag("div", "play-bar", vec![tabs(play, tab), switch(play)]),
        tag("div", "play-stage", play.history.clone()),
        tag("div", "play-words", vec![words(play, notice), why(play)]),
        tools(play, notice),
    ];
    tag("div", class, parts)
}

/// The first moment with its picture, for the page before the program runs.
pub fn still(play: &Play) -> Element {
    let mut still = markup(play, None).with("data-still", "");
    let picture = play.cluster().picture(play.moment(), &play.options(false));
    still.children[STAGE].children.push(tag("div", "cluster-box", vec![picture]));
    // The style sheet shows at most one of these, in the caption's place.
    let notes = [
        ("play-early", "Your press counts.", "The simulation is still loading."),
        ("play-failed", "The simulation has not loaded.", "You can still read the lessons."),
        ("play-no-script", "This picture needs JavaScript to move.", "One client holds the lock."),
    ];
    let words = &mut still.children[STAGE + 1];
    for (class, title, text) in notes {
        let note = tag("p", class, [said("strong", "", title), said("span", "", text)]);
        words.children[0].children.push(note);
    }
    words.children.push(button("play-why", "reload", vec![said("span", "", "Try again")]));
    still
}

fn tabs(play: &Play, chosen: usize) -> Element {
    let mut tabs = tag("div", "play-tabs", Vec::new());
    for (index, variant) in play.lesson.variants.iter().enumerate() {
        let title = said("span", "", isolated(&variant.title));
        let tab = button("", "tab", vec![title]).with("data-tab", index);
        tabs.children.push(tab.with("aria-pressed", truth(index == chosen)));
    }
    tabs.with("role", "group").with("aria-label", "Lock service")
}

fn truth(is_true: bool) -> &'static str {
    if is_true { "true" } else { "false" }
}

fn switch(play: &Play) -> Element {
    let (run, is_on) = (play.round.run(), play.is_checking());
    let how = isolated(&fix::subtitle(run, fix::check_for(run)));
    // The mechanism describes the switch, and is no part of its name.
    let how = said("small", "", how).with("id", "play-how").with("aria-hidden", "true");
    let words = vec![said("b", "", fix::TITLE), how];
    let is_invited = play.cue() == Some(Cue::Harm) && !is_on;
    let class = if is_invited { "play-switch play-invited" } else { "play-switch" };
    button(class, "switch", vec![tag("span", "", words), tag("span", "knob", Vec::new())])
        .with("role", "switch")
        .with("aria-checked", truth(is_on))
        .with("aria-describedby", "play-how")
}

fn words(play: &Play, notice: Option<Notice>) -> Element {
    let own = |title: &str, text: &str| Caption {
        tone: Tone::Calm,
        title: title.into(),
        text: text.into(),
    };
    let Caption { tone, title, text } = match notice {
        Some(Notice::Loading(_)) => own("This lock service is loading…", ""),
        Some(Notice::NotLoaded) => own(
            "That lock service has not loaded.",
            "Check the connection, and press its tab again.",
        ),
        Some(Notice::NotCopied) => {
            own("The browser did not allow copying.", "The link is in the address bar.")
        }
        Some(Notice::Copied) | None => caption(play),
    };
    let tone = match tone {
        Tone::Calm => "calm",
        Tone::Near => "near",
        Tone::Harm => "harm",
        Tone::Fenced => "fenced",
    };
    let lines = vec![said("strong", "", isolated(&title)), said("span", "", isolated(&text))];
    let caption = tag("p", "play-caption", lines).with("data-tone", tone);
    tag("div", "", vec![caption]).with("aria-live", "polite").with("aria-atomic", "true")
}

fn why(play: &Play) -> Element {
    let is_offered = matches!(play.phase, Phase::Retrying(_))
        || play.cue().is_some_and(|cue| cue.is_outcome() || cue == Cue::Counted);
    let words = if play.shows_history() { "Back" } else { "Why?" };
    let why = button("play-why", "why", vec![said("span", "", words)]);
    if is_offered || play.shows_history() { why } else { why.with("hidden", "") }
}

fn tools(play: &Play, notice: Option<Notice>) -> Element {
    let tool = |press, path: &str, words: &str| {
        let icon = tag("svg", "", vec![Element::new("path").with("d", path)]);
        let icon = icon.with("viewBox", "0 0 20 20").with("aria-hidden", "true");
        button("", press, vec![icon, said("span", "", words)])
    };
    let (icon, time) = if play.is_running() { (STOP_ICON, "Stop") } else { (PLAY_ICON, "Play") };
    let link = if notice == Some(Notice::Copied) { "Copied" } else { "Copy link" };
    let tools = vec![
        tool("time", icon, time),
        tool("again", AGAIN_ICON, "Start again"),
        tool("link", LINK_ICON, link).with("aria-live", "polite"),
    ];
    tag("div", "play-tools", tools)
}

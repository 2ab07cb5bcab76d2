//! The playground's own markup. The static page and the program both use it, so nothing moves when
//! the program takes over. Each button names its job in `data-press`.

use lockscope_cluster::fix;
use lockscope_core::internal::Check;
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_narrate::isolated;
use lockscope_state::caption_markup::caption_markup;
use lockscope_state::strings::playground as strings;

use crate::caption::Words;
use crate::play::Play;

/// A button that the page finds by its `press`.
pub fn button(class: &str, press: &str, words: &str) -> Element {
    text_tag("button", class, words).with("type", "button").with("data-press", press)
}

/// One tab for each variant of the file.
pub fn tabs(play: &Play, chosen: usize) -> Element {
    let tabs = play.file.lesson.variants.iter().enumerate().map(|(index, variant)| {
        let tab = button("", "tab", &isolated(&variant.title)).with("data-tab", index);
        tab.with("aria-pressed", index == chosen)
    });
    tag("div", "play-tabs", tabs).with("role", "group").with("aria-label", "Lock service")
}

/// The switch *Reject stale writes*.
pub fn switch(play: &Play) -> Element {
    let (run, is_on) = (&play.state.show.run, play.is_checking());
    let how = match fix::check_for(run) {
        Check::Version => "by version: there is no token".into(),
        check => fix::subtitle(run, check),
    };
    // The mechanism describes the switch, and is no part of its name.
    let how = text_tag("small", "", how).with("id", "play-how").with("aria-hidden", "true");
    let class = if play.asks_for_switch() { "switch play-invited" } else { "switch" };
    button(class, "switch", "")
        .holding([
            tag("span", "", [text_tag("span", "", fix::TITLE), how]),
            tag("span", "knob", []),
        ])
        .with("role", "switch")
        .with("aria-checked", is_on)
        .with("aria-describedby", "play-how")
}

/// The caption's markup, with the learner's last action inserted before the title.
pub fn caption(play: &Play, words: &Words) -> Element {
    let mut caption = caption_markup(&play.state, &words.caption, &words.prompt);
    if !words.action.is_empty() {
        let action = play.state.show.cluster().with_hues(&format!("{} ", words.action));
        caption.children[0].children.insert(0, tag("span", "last-action", action));
    }
    caption
}

/// The ways out of the guided round: into free play or back, and down to the course.
pub fn ways(play: &Play) -> Element {
    let first = if play.is_free {
        button("quietly", "again", strings::START_AGAIN)
    } else {
        button("quietly", "free", strings::PLAY_FREELY)
    };
    tag("div", "play-ways", [first, button("quietly", "course", strings::TO_COURSE)])
}

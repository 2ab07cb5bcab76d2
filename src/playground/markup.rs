//! The playground's own markup. The static page and the program both use it, so nothing moves when
//! the program takes over. Each button names its job in `data-press`.

use lockscope_cluster::fix;
use lockscope_core::systems::Check;
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_narrate::isolated;
use lockscope_state::stage::caption_markup::caption_markup;
use lockscope_state::strings::{RESUME_STORY, playground as strings};

use crate::caption::Words;
use crate::mode::Mode;
use crate::play::Play;

/// A button that the page finds by its `press`.
pub fn button(class: &str, press: &str, words: &str) -> Element {
    text_tag("button", class, words).with("type", "button").with("data-press", press)
}

/// One tab for each variant of the file.
pub fn tabs(play: &Play, chosen: usize) -> Element {
    // The comparison is about all of them.
    let chosen = (play.mode != Mode::Comparison).then_some(chosen);
    let tabs = play.file.lesson.variants.iter().enumerate().map(|(index, variant)| {
        let tab = button("", "tab", &isolated(&variant.title)).with("data-tab", index);
        tab.with("aria-pressed", Some(index) == chosen)
    });
    tag("div", "play-tabs", tabs).with("role", "group").with("aria-label", "Lock service")
}

/// The switch *Reject stale writes*.
pub fn switch(play: &Play) -> Element {
    let (run, is_on) = (&play.state.show().run, play.is_checking());
    let how = match fix::check_for(run) {
        Check::Version => "by version: there is no token".into(),
        Check::TOKEN if !play.is_free() => "by fencing token".into(),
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
        let action = play.state.show().cluster().with_hues(&format!("{} ", words.action));
        caption.children[0].children.insert(0, tag("span", "last-action", action));
    }
    caption
}

/// The page's lead, with links to the article, if the site has one, and down to the course.
pub fn lead(lead: &str, article: Option<&str>) -> Element {
    let article = article.map(|href| text_tag("a", "", strings::ARTICLE).with("href", href));
    let links = tag("p", "", article).holding([button("link", "course", strings::TO_COURSE)]);
    tag("div", "play-lead", [text_tag("p", "", lead), links])
}

/// The buttons that lead into free play and out of it, and back to the start once the learner has left the story.
pub fn ways_out(play: &Play) -> Vec<Element> {
    let has_left_story = play.is_free() || !play.state.is_guided();
    let mut again = button("quietly", "again", strings::START_AGAIN);
    again.attributes.extend(play.is_at_start().then(|| ("aria-disabled", "true".into())));
    let other_mode = match play.is_free() {
        true => button("quietly", "story", RESUME_STORY),
        false => button("quietly", "free", strings::PLAY_FREELY),
    };
    has_left_story.then_some(again).into_iter().chain([other_mode]).collect()
}

/// In free play, the buttons that try the run's pause on each of the other locks.
pub fn other_locks(play: &Play, shown: usize) -> Option<Element> {
    play.finished_pause().filter(|_| play.is_free() && play.file.lesson.variants.len() > 1)?;
    let others = play.file.lesson.variants.iter().enumerate().filter(|(tab, _)| *tab != shown);
    let buttons = others.map(|(tab, variant)| {
        let name = format!("{} {}", strings::SAME_PAUSE, variant.title);
        let button = button("link", "same-pause", &isolated(&variant.title));
        button.with("data-tab", tab).with("aria-label", name)
    });
    let lead = text_tag("span", "", strings::SAME_PAUSE).with("aria-hidden", "true");
    Some(tag("p", "play-others", [lead]).holding(buttons))
}

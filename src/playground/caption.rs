//! The words in the panel: the caption of a scenario or of free play, and a prompt that says what
//! the learner can do next.

use lockscope_cluster::{Act, Caption, short_name};
use lockscope_core::run::link::RULES;
use lockscope_narrate as narrate;
use lockscope_narrate::Tone;
use lockscope_state::stage::Puzzle;
use lockscope_state::strings;

use crate::comparison::Comparison;
use crate::free_caption::{FreeCaption, free_caption};
use crate::last_action::last_action;
use crate::mode::Mode;
use crate::play::Play;
use crate::scenario::Stop;
use crate::scenario_file::MOST_LETTERS;

const FREE_PLAY: &str = "Now the faults are up to you.";
const WHAT_TO_TRY: &str = "You can pause a client, crash a server or partition the network.";

/// The words in the panel.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Words {
    /// The learner's last action, such as `You paused A.`, shown before the title. It may be empty.
    pub action: String,
    /// What has happened, and how things stand.
    pub caption: Caption,
    /// Why time stands, or what to do next. It may be empty.
    pub prompt: String,
    /// A scenario has given some of these words.
    pub is_written: bool,
}

/// Whether a link's only note says that newer rules leave its run as it was.
fn only_rules_differ(notes: &[String]) -> bool {
    let [note] = notes else { return false };
    (1..RULES).any(|then| *note == strings::other_rules(then, RULES, true))
}

/// The words of this moment.
pub fn words(play: &Play) -> Words {
    let state = &play.state;
    if play.comparison().is_some() {
        let caption = Comparison::caption();
        return Words { action: String::new(), caption, prompt: String::new(), is_written: true };
    }
    // A teacher's link to a stop must still show the teacher's words.
    if let Some(stop) = play.reached_stop().filter(|_| only_rules_differ(state.page.link_notes())) {
        let mut words = of_stop(play, stop);
        words.caption.text +=
            " (The rules have changed since this link was made, but not its run.)";
        return words;
    }
    if !state.page.link_notes().is_empty() {
        let (title, text) = (strings::LINK_TITLE.into(), state.page.link_notes().join(" "));
        return Words {
            action: String::new(),
            caption: Caption { tone: Tone::Calm, title, text },
            prompt: String::new(),
            is_written: false,
        };
    }
    if let Some(stop) = play.reached_stop().filter(|_| !state.stage.stepped()) {
        return of_stop(play, stop);
    }
    let FreeCaption { mut action, mut caption } = free_caption(state);
    if let Some(beat) = state.stage_beat() {
        let is_written = beat.millis.is_some() || !beat.caption.text.is_empty();
        let words = Words { action, caption, prompt: String::new(), is_written };
        return if is_written { words } else { shortened(words) };
    }
    if let Some(question) = play.open_question() {
        let is_answered = state.stage.puzzle().is_some_and(|puzzle| puzzle != Puzzle::Open);
        let prompt = if is_answered { "" } else { question };
        return Words { action, caption, prompt: prompt.into(), is_written: true };
    }
    if let Some(Act::Pause(client)) = play.asked_act().filter(|_| play.reached_stop().is_none()) {
        let name = short_name(&state.show().run, client);
        let title = format!("{name} has read the balance, and has not written yet.");
        action = last_action(state).map(|action| action.words).unwrap_or_default();
        caption = Caption { tone: Tone::Calm, title, text: String::new() };
    }
    if has_just_left_story(play) {
        let text = format!("{} {} {WHAT_TO_TRY}", caption.title, caption.text).replace("  ", " ");
        caption = Caption { tone: Tone::Calm, title: FREE_PLAY.into(), text };
    }
    shortened(Words { action, prompt: prompt(play), caption, is_written: false })
}

/// Leaves out sentences from the end of generated words that are too long for a phone. The last one
/// says how things stand, which the picture shows too.
fn shortened(mut words: Words) -> Words {
    let others = [&words.action, &words.caption.title, &words.prompt];
    let taken: usize =
        others.iter().filter(|part| !part.is_empty()).map(|part| part.chars().count() + 1).sum();
    let text = &mut words.caption.text;
    while !text.is_empty() && taken + text.chars().count() > MOST_LETTERS {
        text.truncate(text.rfind(". ").map_or(0, |end| end + 1));
    }
    words
}

/// Whether the learner has chosen free play, and has not done anything in it yet.
fn has_just_left_story(play: &Play) -> bool {
    let state = &play.state;
    play.mode == Mode::Unguided
        && !state.playback().playing
        && !state.stage.stepped()
        && !play.is_at_limit()
        && last_action(state).is_none()
}

/// The text for a scenario's stop. Generated text fills in what the author left empty.
fn of_stop(play: &Play, stop: &Stop) -> Words {
    let (cluster, moment) = (play.state.show().cluster(), play.state.head().moment());
    let outcome =
        cluster.situation(moment, stop.event).outcome.filter(|caption| caption.tone != Tone::Calm);
    let usual = outcome.unwrap_or_else(|| cluster.caption(moment));
    let or = |own: &str, usual: String| if own.is_empty() { usual } else { own.into() };
    // The usual text goes on from the usual title, so it may repeat another one.
    let explains = stop.title.is_empty() || matches!(usual.tone, Tone::Harm | Tone::Fenced);
    let text = if explains { or(&stop.text, usual.text) } else { stop.text.clone() };
    let title = or(&stop.title, usual.title);
    let prompt = or(&stop.ask, prompt(play));
    let caption = Caption { tone: usual.tone, title, text };
    Words { action: String::new(), caption, prompt, is_written: true }
}

/// The press that time waits for, in words.
fn instruction(play: &Play) -> Option<String> {
    let name = |node| narrate::name_in_sentence(&play.state.show().run, node);
    Some(match play.asked_act() {
        Some(Act::Pause(node)) => format!("Now pause {}.", name(node)),
        Some(Act::Wake(node)) => format!("Now wake {}.", name(node)),
        Some(Act::Crash(node)) => format!("Now crash {}.", name(node)),
        Some(Act::Restart(node)) => format!("Now restart {}.", name(node)),
        Some(Act::JumpClock(node)) => format!("Now jump {}’s clock.", name(node)),
        Some(Act::Partition(side)) => format!("Now cut off {}.", play.side_in_words(side)),
        Some(Act::HealAll) => "Now heal the partition.".into(),
        Some(Act::Hold(_)) => "Now press the message, to hold it back.".into(),
        Some(Act::Deliver(_)) => "Now deliver the message.".into(),
        _ => play.asks_for_switch().then(|| "Now let the storage reject stale writes.".into())?,
    })
}

fn prompt(play: &Play) -> String {
    let (state, run) = (&play.state, &play.state.show().run);
    let is_led = !play.is_free() || play.reached_stop().is_some();
    if let Some(words) = (is_led && !state.playback().playing).then(|| instruction(play)).flatten()
    {
        return words;
    }
    let has_button = |stop: &Stop| !stop.button.is_empty() || play.is_scenario_over();
    if play.next().is_some() || play.reached_stop().is_some_and(has_button) {
        return String::new();
    }
    if let Some(notice) = state.page.notice() {
        return notice.into();
    }
    if play.is_at_limit() {
        let until = narrate::span(run.compiled.plan.until);
        return format!("The run ends at {until}. Rewind it, or start again.");
    }
    if state.at_end() {
        return "Nothing more happens unless you change something.".into();
    }
    if state.is_stuck() {
        return "No further deposit arrives unless you change something.".into();
    }
    let offer = |client| format!("Pause {} before it writes.", short_name(run, client));
    instruction(play).or_else(|| play.open_chance().map(offer)).unwrap_or_default()
}

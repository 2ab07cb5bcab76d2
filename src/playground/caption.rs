//! The words under the stage: the cluster's caption, and what the learner can do next.

use lockscope_cluster::{Act, Caption, fix, short_name};
use lockscope_core::run::NodeKind;
use lockscope_core::systems::Fact;
use lockscope_narrate::{self as narrate, Tone};
use lockscope_state::strings;

use crate::experiment::Experiment;
use crate::play::Play;

/// The words under the stage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Words {
    /// What has happened, and how things stand.
    pub caption: Caption,
    /// Why time stands, or what to do next. It may be empty.
    pub prompt: String,
}

/// The words of this moment.
pub fn words(play: &Play) -> Words {
    let state = &play.state;
    let mut caption = state.caption();
    if !state.notices.notes.is_empty() {
        let (title, text) = (strings::LINK_TITLE.into(), state.notices.notes.join(" "));
        return Words { caption: Caption { tone: Tone::Calm, title, text }, prompt: String::new() };
    }
    let name = |client| short_name(&state.show.run, client);
    // The guided round has one instruction at a time, and that is its title.
    let order = match play.asked_act().filter(|_| !play.is_free) {
        Some(Act::Pause(client)) => {
            caption.title =
                format!("{} has read the balance, and has not written yet.", name(client));
            caption.text = "Time waits for you.".into();
            Some(format!("Now pause {}.", name(client)))
        }
        Some(Act::Wake(client)) => Some(format!("Now wake {}.", name(client))),
        _ => None,
    };
    match order {
        Some(title) => {
            let text = format!("{} {}", caption.title, caption.text).trim_end().into();
            Words { caption: Caption { tone: Tone::Calm, title, text }, prompt: String::new() }
        }
        None => Words { prompt: prompt(play, caption.tone), caption },
    }
}

fn prompt(play: &Play, tone: Tone) -> String {
    let (state, run) = (&play.state, &play.state.show.run);
    let name = |client| short_name(run, client);
    let is_under_way = |experiment: &Experiment| match experiment {
        Experiment::ShortestPause => experiment.is_at_start(run),
        Experiment::CrashWaiter => play.is_untouched(),
        Experiment::LoseMinority | Experiment::TwoHolders => {
            !state.playback.playing
                && tone != Tone::Harm
                && play.stop().is_none_or(|stop| state.head.event < Some(stop))
        }
    };
    if let Some(notice) = state.notices.notice {
        return notice.into();
    }
    if play.is_replay {
        let position = if play.is_checking() { "on" } else { "off" };
        return format!("This is the same run again, with the switch {position}.");
    }
    if play.is_at_limit() {
        let until = narrate::span(run.compiled.plan.until);
        return format!("The run ends at {until}. Rewind it, or start again.");
    }
    if state.at_end() {
        return "Nothing more happens unless you change something.".into();
    }
    if state.is_at_standstill() {
        return "No further deposit arrives unless you change something.".into();
    }
    if let Some(experiment) = play.experiment.filter(is_under_way) {
        return experiment.instruction(run);
    }
    match (play.open_chance(), play.asked_act()) {
        (_, Some(Act::Deliver(_))) => "Time waits for you to deliver the message.".into(),
        (_, Some(Act::Wake(client))) => format!("Time waits for you to wake {}.", name(client)),
        _ if tone == Tone::Harm && !play.is_checking() => {
            format!("Now switch on “{}”.", fix::TITLE)
        }
        (Some(client), _) => {
            format!("Pause {} before it writes.", name(client))
        }
        _ if let Some(words) = granted_timeout(play) => words,
        _ if !state.playback.playing && !state.stage.stepped => "Press “Play” to go on.".into(),
        _ => String::new(),
    }
}

/// ZooKeeper has bounds for a session's timeout, so the field may name another one than the queue.
fn granted_timeout(play: &Play) -> Option<String> {
    let (state, (key, wanted)) = (&play.state, play.state.ttl()?);
    let mut edits = state.show.run.compiled.edits.iter().filter_map(|edit| edit.setting());
    let world = edits.any(|(own, ..)| own == key).then(|| state.show.world(state.head))?;
    let servers = state.show.run.names().of_kind(NodeKind::Service);
    let granted = servers.flat_map(|server| world.facts(server)).find_map(|fact| match fact {
        Fact::Session { span, .. } => Some(span),
        _ => None,
    })?;
    (granted != wanted)
        .then(|| format!("The servers allow only a timeout of {}.", narrate::span(granted)))
}

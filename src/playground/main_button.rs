//! The start page's main button. It does the press that the caption asks for.

use lockscope_cluster::{Act, Side, fix, short_name};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::Micros;
use lockscope_narrate::{isolated, name_in_sentence};
use lockscope_state::{Action, strings};

use crate::guidance::Next;
use crate::mode::Mode;
use crate::play::{Play, Press};

impl Play {
    /// The press on the cluster that the main button does. The first pause needs no stop.
    pub fn offered_act(&self) -> Option<Act> {
        self.asked_act().or_else(|| self.early_chance().map(Act::Pause))
    }

    /// The words on the button. `None` while time runs and nothing is asked for.
    pub fn main_label(&self) -> Option<String> {
        if let Some(next) = self.next() {
            return Some(match next {
                _ if self.mode == Mode::Comparison => strings::playground::START_COURSE.into(),
                Next::Tab(_, title) => strings::next_slide(title),
                Next::Lesson(lesson) => strings::next_slide(&lesson.title),
                Next::Comparison | Next::Course => strings::playground::COMPARE.into(),
            });
        }
        if let Some(stop) = self.reached_stop().filter(|stop| !stop.button.is_empty()) {
            return Some(isolated(&stop.button));
        }
        if let Some(act) = self.offered_act() {
            return Some(self.act_label(act));
        }
        let label = if self.asks_for_shortest() {
            strings::timing::SHOW_ME
        } else if self.asks_for_switch() {
            fix::TITLE
        } else if self.is_over() {
            "Start this scenario again"
        } else {
            strings::PLAY_ON
        };
        (!self.state.playback().playing).then(|| label.into())
    }

    fn act_label(&self, act: Act) -> String {
        let run = &self.state.show().run;
        let name = |node| match short_name(run, node) {
            letter if letter.len() == 1 => format!("client {letter}"),
            _ => name_in_sentence(run, node),
        };
        match act {
            Act::Pause(node) => format!("Pause {}", name(node)),
            Act::Wake(node) => format!("Wake {}", name(node)),
            Act::Crash(node) => format!("Crash {}", name(node)),
            Act::Restart(node) => format!("Restart {}", name(node)),
            Act::JumpClock(node) => format!("Jump {}’s clock", name(node)),
            Act::Partition(side) => format!("Cut off {}", self.side_in_words(side)),
            Act::HealAll => "Heal the partition".into(),
            Act::Hold(_) => "Hold the message back".into(),
            Act::Lose(id)
                if run.names().node(run.record.message(id).to).kind == NodeKind::Client =>
            {
                "Lose the reply".into()
            }
            Act::Lose(_) => "Lose the message".into(),
            Act::Deliver(_) => strings::DELIVER.into(),
            _ => strings::GO_ON.into(),
        }
    }

    pub(crate) fn side_in_words(&self, side: Side) -> String {
        let run = &self.state.show().run;
        let (nodes, _) = side.split(run).unwrap_or_default();
        Vec::from_iter(nodes.into_iter().map(|node| name_in_sentence(run, node))).join(" and ")
    }

    pub(crate) fn press_main(&self, now: Micros) -> Play {
        match self.offered_act() {
            _ if self.next().is_some() => self.forward(),
            Some(act) => self.after(Action::Hand(act, now.max(self.state.head().at))),
            None if self.asks_for_shortest() => self.forward(),
            None if self.is_over() && !self.asks_for_switch() => self.press(Press::Again, now),
            None => self.forward(),
        }
    }
}

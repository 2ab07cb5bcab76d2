//! A play as slides for print.

use lockscope_diagram::Element;
use lockscope_state::Action;
use lockscope_state::action::StageAction;
use lockscope_state::print::printed_slides::{
    PrintedMoment, beats_until, closing_page, deck, of_run, page,
};

use crate::caption::words;
use crate::play::Play;

const MOST_PAGES: usize = 100;

impl Play {
    /// The whole scenario while the learner follows it, with all its presses. Otherwise their own run.
    pub fn slides(&self) -> Element {
        let start =
            self.state.is_guided().then(|| self.in_scenario(self.scenario_name())).flatten();
        let Some(mut play) = start else { return of_run(&self.state) };
        // Restarting the scenario reset the view, so restore the one that the teacher chose.
        play = play.after(Action::Stage(StageAction::Front(self.state.stage.front())));
        let mut pages = Vec::new();
        // `forward` is a clicker's press. At a stop it starts time, and while time runs it skips to the next stop.
        while play.reached_stop().or(play.stop_ahead()).is_some() {
            let (state, next) = (&play.state, play.forward());
            let moments = if state.playback().playing {
                beats_until(state, next.state.head().event.unwrap_or(0))
            } else {
                vec![PrintedMoment { head: state.head(), caption: words(&play).caption }]
            };
            pages.extend(moments.iter().map(|moment| page(state, moment)));
            // A scenario that only turns *Reject stale writes* on and off would never end.
            if play.is_scenario_over() || pages.len() >= MOST_PAGES {
                pages.extend(moments.last().and_then(|last| closing_page(state, last)));
                break;
            }
            play = next;
        }
        let (tab, title) =
            (&self.state.lesson().variants[0].title, self.scenario_title().unwrap_or_default());
        let is_cut = pages.len() >= MOST_PAGES && !play.is_scenario_over();
        let rest = if is_cut { " · The rest is left out" } else { "" };
        deck(&format!("{tab}: {title}{rest}"), pages)
    }
}

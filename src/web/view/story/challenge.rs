//! A lesson's exercise, when the learner has opened it from the list of challenges.

use lockscope_narrate::isolated;
use lockscope_state::story::main_button::{MainButton, MainEffect};
use lockscope_state::{State, strings};
use yew::prelude::*;

use super::page_fact::page_fact;
use crate::browser::{self, site};

const LIST: &str = "#/challenges";

pub struct Challenge {
    /// Such as `3 of 12`.
    place: String,
    pub name: String,
    /// What somebody who has not taken the lesson needs to know.
    pub about: String,
    next: MainButton,
}

impl Challenge {
    /// `None` unless the exercise on screen is a challenge, and was opened without its story.
    /// `src/site/boot_tags.rs` writes the lines that this reads.
    pub fn of(state: &State) -> Option<Challenge> {
        let is_direct =
            state.story.slide() == 0 && !state.page.is_presenting() && !state.is_homework();
        let wanted = state.story.level().filter(|_| is_direct && !browser::is_framed())?;
        page_fact(state, "data-challenges")?.lines().find_map(|line| {
            let [level, place, name, about, route, next] = Vec::from_iter(line.split('\t'))[..]
            else {
                return None;
            };
            let (label, route) = match route {
                "" => (strings::frame::ALL_CHALLENGES.into(), LIST),
                _ => (strings::next_slide(next), route),
            };
            let next = MainButton { label, effect: MainEffect::Visit(route.into()) };
            (level == wanted.word()).then(|| Challenge {
                place: place.into(),
                name: name.into(),
                about: about.into(),
                next,
            })
        })
    }

    /// The main button, once the run on screen has reached the goal.
    pub fn way_on(self, state: &State) -> Option<MainButton> {
        (state.at_goal() && !state.playback().playing).then_some(self.next)
    }

    /// Takes the place of the lesson's progress bar.
    pub fn way_back(&self) -> Html {
        html! {
            <p class="challenge-place">
                <a href={site::url_of(LIST)}>{ "← " }{ strings::frame::ALL_CHALLENGES }</a>
                { " " }
                <span>{ isolated(&self.place) }</span>
                <b class="challenge-name" aria-hidden="true">{ isolated(&self.name) }</b>
            </p>
        }
    }
}

//! The words for a reader who has come from a figure of an article: what to try, and the way back.

use lockscope_narrate::isolated;
use lockscope_state::{State, strings};
use yew::prelude::*;

use crate::browser;

/// The figure whose run this page shows.
pub struct Figure {
    /// Its address in the site, with the value that the reader had chosen.
    address: String,
    to_try: String,
}

impl Figure {
    /// `None` unless this page runs a scenario of the articles. The site's build lists that
    /// scenario's figures, so a link cannot make the way back lead anywhere else.
    pub fn of_page() -> Option<Figure> {
        let (listed, from) = (browser::built("data-figures")?, browser::came_from());
        let mut figures = listed.lines().filter_map(|line| line.split_once(' '));
        let named = figures.clone().find(|(address, _)| from.split('=').next() == Some(address));
        let (address, to_try) = named.map(|(_, to_try)| (&*from, to_try)).or_else(|| {
            let (first, _) = figures.next()?;
            Some((first.split_once('#')?.0, ""))
        })?;
        Some(Figure { address: address.into(), to_try: to_try.into() })
    }

    /// Introduces the run, until the reader changes it.
    pub fn introduction(&self, state: &State) -> Option<Html> {
        state.current.undo().past().is_empty().then(|| {
            html! {
                <>
                    <h1>{ isolated(&state.lesson().title) }</h1>
                    <p class="prose">{ isolated(&state.lesson().hook) }{ " " }<strong class="to-try">{ &self.to_try }</strong></p>
                </>
            }
        })
    }

    /// Takes the place of a lesson's progress bar.
    pub fn way_back(&self) -> Html {
        let href = browser::site::file_url(&self.address);
        html! { <a class="way-back" {href}>{ strings::frame::BACK_TO_ARTICLE }</a> }
    }
}

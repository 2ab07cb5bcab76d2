//! The start page's panel: the heading, the tabs, the words, and the controls of free play.

use lockscope_cluster::{Caption, Options};
use lockscope_narrate::{Tone, isolated};
use lockscope_playground::{Play, Words, markup, words};
use lockscope_state::current_run::Field;
use lockscope_state::strings;
use yew::prelude::*;

use super::explore::explore_button;
use super::frame::{MainButton, Narration, Panel, caption};
use super::live_number::number_field;
use super::playground_tabs::{Change, StageProps, TabDownload, Tabs};
use super::stage::steps::steps;
use super::terms::with_terms;
use super::widgets::Choice;
use crate::browser::animation::Nodes;
use crate::browser::dispatch::StateProps;
use crate::browser::svg_nodes::node;
use crate::browser::{is_done, mark_done};

/// What the panel is drawn from.
pub struct PlayPanel<'p> {
    pub props: &'p StageProps,
    pub play: &'p Play,
    pub page: &'p StateProps,
    pub nodes: &'p Nodes,
    pub options: &'p Options,
    pub is_phone: bool,
}

impl PlayPanel<'_> {
    pub fn view(&self, main_button: MainButton) -> Html {
        let (play, tabs) = (self.play, &self.props.tabs);
        let words = loading_words(tabs).unwrap_or_else(|| words(play));
        let has_steps = !self.is_phone && play.comparison().is_none();
        let panel = Panel {
            top: self.heading_and_tabs(),
            body: html! {},
            body_key: String::new(),
            foot: main_button.view(),
            options: html! {
                <>
                    if play.offers_switch() {
                        { node(&markup::switch(play)) }
                    }
                    if play.is_free() {
                        { self.setup() }
                    }
                    if let Some(buttons) = markup::other_locks(play, tabs.shown) {
                        { node(&buttons) }
                    }
                </>
            },
            narration: Some(Narration {
                caption: caption(self.nodes, spoken_caption(play, &words)),
                switch: html! {},
                steps: html! { if has_steps { { steps(&play.state, self.options) } } },
            }),
        };
        panel.view()
    }

    /// The course's heading and the tabs. In free play, the list of scenarios replaces the lead.
    fn heading_and_tabs(&self) -> Html {
        let StageProps { host, tabs, .. } = self.props;
        let tab =
            if let Some(TabDownload::UnderWay { tab }) = tabs.wanted { tab } else { tabs.shown };
        let given = |name| host.get_attribute(name).unwrap_or_default();
        let list = self.scenario_list();
        html! {
            <>
                <h1 tabindex="-1">{ given("data-title") }</h1>
                if list.is_none() {
                    { node(&markup::lead(&given("data-lead"), host.get_attribute("data-article").as_deref())) }
                }
                { node(&markup::tabs(self.play, tab)) }
                if let Some(list) = list {
                    { list }
                }
                if self.is_phone && !self.play.is_free() {
                    { explore_button(&self.page.to) }
                }
            </>
        }
    }

    /// In free play, the tab's scenarios, if it has any. Those that the learner has finished have a tick.
    fn scenario_list(&self) -> Option<Html> {
        let StageProps { tabs, change, .. } = self.props;
        let file = tabs.file.as_ref().filter(|_| self.play.is_free())?;
        let options = Vec::from_iter(file.scenarios_of(tabs.shown).map(|(name, title)| {
            let has_just_ended = name == self.play.scenario_name() && self.play.is_scenario_over();
            let tick = if has_just_ended || is_done(&done_key(name)) { " ✓" } else { "" };
            (name.into(), format!("{title}{tick}"))
        }));
        let change = change.clone();
        (!options.is_empty()).then(|| {
            html! {
                <Choice
                    class="play-scenario"
                    unseen=true
                    label={strings::playground::SCENARIO}
                    {options}
                    value={self.play.scenario_name().to_string()}
                    on_choice={move |name| change.dispatch(Change::Scenario(name))}
                />
            }
        })
    }

    /// The TTL and *Add a client*.
    fn setup(&self) -> Html {
        let StateProps { state, to } = self.page;
        let is_exact = |key: &str| key.ends_with(".ttl");
        html! {
            <div class="play-setup">
                if let Some((key, _)) = state.ttl() {
                    <label title={(!is_exact(key)).then_some(strings::playground::ENDS_AT_A_TICK)}>
                        { if is_exact(key) { strings::playground::TTL } else { strings::playground::TIMEOUT } }
                        { " " }
                        { number_field(state, to, Field::Live(key.into()), "play-ttl".into()) }
                    </label>
                }
                <button type="button" class="plain" data-press="client" aria-disabled={(!self.play.has_room_for_client()).then_some("true")}>
                    { strings::ADD_CLIENT }
                </button>
            </div>
        }
    }
}

/// The name under which the browser remembers that a scenario is finished.
fn done_key(scenario: &str) -> String {
    format!("play.{scenario}")
}

/// Remembers each scenario that the learner has played to its end.
#[hook]
pub fn use_tick(play: &Play) {
    let finished = play.is_scenario_over().then(|| done_key(play.scenario_name()));
    use_effect_with(finished, |finished| finished.iter().for_each(|key| _ = mark_done(key)));
}

fn spoken_caption(play: &Play, words: &Words) -> Html {
    html! {
        <div class="caption-words" aria-live="polite" aria-atomic="true">
            if play.state.stage.stepped() {
                <span class="aloud">{ isolated(&play.state.stepped_rows()) }</span>
            }
            { with_terms(&play.state, node(&markup::caption(play, words))) }
        </div>
    }
}

fn loading_words(tabs: &Tabs) -> Option<Words> {
    let (title, text) = match tabs.wanted? {
        TabDownload::UnderWay { .. } => (strings::playground::LOADING, ""),
        TabDownload::Failed => (strings::playground::NOT_LOADED, strings::playground::PRESS_AGAIN),
    };
    let caption = Caption { tone: Tone::Calm, title: title.into(), text: text.into() };
    Some(Words { action: String::new(), caption, prompt: String::new(), is_written: false })
}

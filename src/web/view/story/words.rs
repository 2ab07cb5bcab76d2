//! The words beside the picture: one slide of the story, or what takes its place.

use lockscope_documents::reported;
use lockscope_lesson::{Beat, Block};
use lockscope_narrate::isolated;
use lockscope_state::action::StoryAction;
use lockscope_state::story::script::Content;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::cards::card;
use super::debate::point;
use super::edition::edition_note;
use super::end::story_end;
use super::from_figure::Figure;
use super::own_run::own_run;
use super::prediction::prediction;
use super::prose::{blocks, evidence};
use crate::browser;
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::view::terms::with_terms;
use crate::view::timing_chunk::shortest_pause_button;
use crate::view::widgets::button;
use crate::view::workbench_chunk;

/// The region of the words.
pub fn words(props: &StateProps) -> Html {
    let state = &props.state;
    let is_replaced = state.workbench.selection().perspective.is_some()
        || state.story.level().is_some()
        || state.is_sandbox()
        || state.lesson().is_quiz() && state.slide().content == Content::End && state.shows_slide();
    let body = if let Some(chunk) = workbench_chunk::loaded().filter(|_| is_replaced) {
        (chunk.words)(props)
    } else if let Some(words) = Figure::of_page().and_then(|figure| figure.introduction(state)) {
        words
    } else if state.shows_slide() {
        with_terms(state, slide(props))
    } else {
        with_terms(state, own_run(props))
    };
    let deed_plays = state.playing_deed().map(|_| "deed-plays");
    let has_goal = (state.shows_slide() && state.has_goal()).then_some("has-goal");
    let class =
        classes!("slide", has_goal, state.current.editing().tuning.then_some("tuning"), deed_plays);
    html! {
        <>
            <section
                {class}
                id="words"
                lang={state.shows_slide().then(browser::page_language)}
                tabindex="0"
                aria-label={strings::STORY}
            >
                { body }
                if state.offers_shortest_pause() {
                    { shortest_pause_button(props) }
                }
            </section>
            { edition_note(state) }
        </>
    }
}

fn slide(props: &StateProps) -> Html {
    let lesson = props.state.lesson();
    match props.state.slide().content {
        Content::Opening => html! {
            <>
                <h1>{ isolated(&lesson.title) }</h1>
                <p class="hook">{ isolated(&lesson.hook) }</p>
                if let Some(report) = &lesson.report {
                    { node(&reported(report)) }
                } else if props.state.story.script().position(Content::Intro).is_none() {
                    { prose(&lesson.intro, props) }
                }
            </>
        },
        Content::Intro => html! {
            <>
                <h1>{ isolated(&lesson.title) }</h1>
                { prose(&lesson.intro, props) }
            </>
        },
        Content::Part(beat) => story_part(&lesson.beats[beat], props),
        Content::Question(index) => prediction(index, false, props),
        Content::Feedback(index) => prediction(index, true, props),
        Content::Card(index) => card(index, props),
        Content::Point(index) => point(index, props),
        Content::End => story_end(props),
    }
}

fn prose(list: &[Block], props: &StateProps) -> Html {
    html! { <div class="prose">{ blocks(list, props) }{ evidence(list, &props.state) }</div> }
}

fn story_part(beat: &Beat, props: &StateProps) -> Html {
    let (state, lesson) = (&props.state, props.state.lesson());
    let linked = state.linked_run();
    let opens = state.story.slide() == 0 && linked.is_none();
    let is_first = state.slide().content == Content::Part(0) && linked.is_none();
    let follows_symptom = is_first && lesson.report.is_some();
    let title = linked.map_or(if opens { &lesson.title } else { &beat.title }, |run| &run.title);
    let title = state.playing_deed().map_or(title, |deed| &deed.button);
    // Beside a linked run only the rows of links stay. Each keeps its place, and so its focus.
    let text = beat.blocks.iter().map(|block| {
        let stays = linked.is_none() || block.is_row();
        blocks(if stays { std::slice::from_ref(block) } else { &[] }, props)
    });
    let shows = linked.map(|run| run.shows.clone().or_else(|| state.short_verdict()));
    let has_goal = linked.is_none() && state.has_goal();
    html! {
        <>
            <h1>{ isolated(title) }</h1>
            if opens || follows_symptom {
                { prose(&lesson.intro, props) }
            }
            if let Some(shows) = shows {
                <p class="prose">{ isolated(&shows.unwrap_or_default()) }</p>
            }
            <div class="prose">{ for text }{ evidence(&beat.blocks, state) }</div>
            if let Some(question) = state.skipped_question() {
                <p class="feedback">
                    { strings::QUESTION_SKIPPED }
                    { " " }
                    { button("link", on_click(&props.to, Action::Story(StoryAction::Open(question))), strings::ASK_UNCHANGED) }
                </p>
            }
            if has_goal {
                { goal(props) }
            }
            if linked.is_some() {
                <p>
                    { button("plain", on_click(&props.to, Action::Story(StoryAction::Resume)), strings::RESUME_STORY) }
                </p>
            }
        </>
    }
}

/// The controls and feedback for a part's goal: buttons that move the pause, if it can be moved,
/// and the result of the last attempt.
fn goal(StateProps { state, to }: &StateProps) -> Html {
    let has_number = state.number_of_goal().is_some();
    let places = if has_number { Vec::new() } else { state.pause_places() };
    let buttons = places.iter().map(|place| {
        let onclick =
            on_click(to, Action::Story(StoryAction::MovePause(place.instruction.clone())));
        html! {
            <button type="button" class="plain" translate="no" aria-pressed={place.chosen.to_string()} {onclick}>
                { isolated(&place.instruction) }
            </button>
        }
    });
    let is_met = state.deed_is_done();
    html! {
        <>
            if !places.is_empty() {
                <fieldset class="pause-places">
                    <legend>{ strings::PAUSE_BEFORE }</legend>
                    <div class="run-row">{ for buttons }</div>
                </fieldset>
            }
            if let Some(words) = state.attempt_in_words() {
                <p class={classes!("feedback", "attempt", is_met.then_some("is-met"))}>
                    { isolated(&words) }
                    if !is_met && !has_number && places.is_empty() {
                        { " " }
                        { button("link", on_click(to, Action::Story(StoryAction::Resume)), strings::TRY_AGAIN) }
                    }
                </p>
            }
        </>
    }
}

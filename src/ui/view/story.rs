//! The story column on the left of the page: lesson prose, beat navigation, evidence and defence
//! switches.

use web_sys::MouseEvent;
use yew::{Callback, Html};

use super::cards::{back, cards};
use super::debate::debate;
use super::prediction::prediction;
use super::prose::{blocks, evidence, kicker, linked_variant};
use super::tasks::{task, task_links};
use crate::documents::reported;
use crate::lesson::{Beat, Variant};
use crate::ui::browser::dispatch::{Dispatcher, StateProps};
use crate::ui::browser::html::html;
use crate::ui::browser::svg_nodes::node;
use crate::ui::state::action::{EditAction, StoryAction};
use crate::ui::state::{Action, State, own_edits};
use crate::ui::{browser, strings};

/// Renders the whole column. Stateless parts are plain functions, because each component adds to
/// the download.
pub fn story_column(props: &StateProps) -> Html {
    let state = &props.state;
    // During an observation question, the learner should see the diagram without its explanation.
    let sorting = state.tasks.level.is_none() && state.cards.sorting.is_some();
    let story_told = state.tasks.level.is_none() && !sorting;
    html! {
        <>
            { task(props) }
            if sorting { { back(props) } }
            if story_told { { story(props) } }
            { prediction(props) }
            if state.question().is_none() { { cards(props) } { debate(props) } }
            if !sorting { { closing(props) } }
        </>
    }
}

/// The current beat's text, or the lesson's introduction before the first beat.
fn story(props: &StateProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let lesson = &state.lesson;
    let beat = state.beat();
    let told = beat.and_then(|i| lesson.beats.get(i));
    let opening = || {
        html! {
            <>
                <p class="hook">{ &lesson.hook }</p>
                { for lesson.report.as_ref().map(|report| node(&reported(report))) }
                <>{ blocks(&lesson.intro, state, to) }</>
                { evidence(&lesson.intro, state) }
            </>
        }
    };
    let elsewhere_told = |i: usize| !state.show.story.contains(&i) && !state.speaks_of_this_run(i);
    if state.toward.is_some() || state.looking().is_some() {
        // A question is pending. The text would describe another beat or reveal the answer.
        return html! {
            <section class="story" id="told" aria-label={strings::STORY}>
                <p class="kicker">{ kicker(state, true) }</p>
                { turns(state, to) }
            </section>
        };
    }
    if let Some(variant) = state.strayed() {
        return strayed(state, to, variant);
    }
    if let (Some(variant), Some(beat)) = (state.followed(), told) {
        return followed(state, to, variant, beat);
    }
    let other = state.turned.is_some_and(elsewhere_told);
    html! {
        <section class="story" aria-label={strings::STORY}>
            <p class="kicker">{ kicker(state, told.is_some()) }</p>
            { turns(state, to) }
            <h1>{ told.map_or(&lesson.title, |b| &b.title) }</h1>
            { elsewhere(state, to) }
            <div class={if other { "prose other" } else { "prose" }}>
                { told.map_or_else(opening, |b: &Beat| html! {
                    <>
                        { blocks(&b.blocks, state, to) }
                        { evidence(&b.blocks, state) }
                    </>
                }) }
            </div>
        </section>
    }
}

/// The story section for a linked variant: its description, the sibling links and a back button.
fn followed(state: &State, to: &Dispatcher, variant: &Variant, beat: &Beat) -> Html {
    let own = state.lesson.variants.iter().position(|v| v.name == beat.variant);
    let to_own = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        own.iter().for_each(|own| to_own.dispatch(Action::Story(StoryAction::Follow(*own))));
        // The button disappears on click, so move the focus.
        browser::focus("words");
    });
    html! {
        <section class="story" aria-label={strings::STORY}>
            <p class="kicker">{ kicker(state, true) }</p>
            { turns(state, to) }
            <h1>{ &variant.title }</h1>
            <div class="prose">
                { linked_variant(variant, beat, state, to) }
                <p><button type="button" class="link" {onclick}>{ strings::back_to(&beat.title) }</button></p>
            </div>
        </section>
    }
}

/// The note that replaces outdated story text after the run diverges.
fn strayed(state: &State, to: &Dispatcher, variant: usize) -> Html {
    let lesson = &state.lesson;
    let title = |i: usize| lesson.variants.get(i).map_or("", |v| v.title.as_str());
    let exact = own_edits(lesson, state.show.variant) == state.edits;
    let own = if exact { title(state.show.variant) } else { strings::YOUR_OWN_RUN };
    let to_other = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to_other.dispatch(Action::Edit(EditAction::Variant(variant)));
        // The button disappears on click, so move the focus.
        browser::focus("lesson");
    });
    html! {
        <section class="story" aria-label={strings::STORY}>
            <p class="kicker">{ kicker(state, true) }</p>
            { turns(state, to) }
            <h1>{ own }</h1>
            <div class="prose">
                <p>{ strings::strayed(title(variant)) }</p>
                <p><button type="button" class="link" {onclick}>{ strings::SWITCH_RUN }</button></p>
            </div>
        </section>
    }
}

/// The takeaways, shown at the end of the run.
fn closing(props: &StateProps) -> Html {
    let state = &props.state;
    if !state.at_end() || state.tasks.level.is_some() {
        return html! {};
    }
    let questions = state.lesson.recall.iter().enumerate().map(|(i, recall)| {
        html! {
            <details key={i}>
                <summary class="question">{ &recall.question }</summary>
                <p>{ &recall.answer }</p>
            </details>
        }
    });
    html! {
        <section class="card closing" id="closing" aria-label={strings::TAKE_ALONG}>
            if !state.lesson.predictions.is_empty() {
                { task_links(props) }
            }
            if !state.lesson.recall.is_empty() {
                <h2>{ strings::RECALL }</h2>
            }
            { for questions }
            <h2>{ strings::SAY }</h2>
            <p class="say">{ &state.lesson.say }</p>
            <p><a href="#/">{ strings::ALL_LESSONS }</a></p>
        </section>
    }
}

/// Explains that this run does not reach the beat, and offers the run that does.
fn elsewhere(state: &State, to: &Dispatcher) -> Html {
    let Some(beat) = state.turned.filter(|b| !state.speaks_of_this_run(*b)) else {
        return html! {};
    };
    let lesson = &state.lesson;
    let Some(told) = lesson.beats.get(beat) else { return html! {} };
    let variant = lesson.variants.iter().position(|v| v.name == told.variant);
    let Some(index) = variant else { return html! {} };
    let title = lesson.variants.get(index).map_or("", |v| v.title.as_str());
    let to = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Edit(EditAction::Variant(index)));
        to.dispatch(Action::Story(StoryAction::Beat(beat)));
        browser::focus("words");
    });
    html! {
        <p class="note">
            { strings::about_run(title) }{ " " }
            <button type="button" class="link" {onclick}>{ strings::SWITCH_RUN }</button>
        </p>
    }
}

fn turns(state: &State, to: &Dispatcher) -> Html {
    let turn = |forward: bool, word: &'static str| {
        let beat = state.neighbour(forward);
        let begins = !forward && beat.is_none() && state.beat().is_some();
        let ends = forward && beat.is_none();
        let to = to.clone();
        let able = beat.is_some() || begins || ends;
        let onclick = Callback::from(move |_: MouseEvent| {
            if able {
                to.dispatch(Action::Story(StoryAction::Next(forward)));
            }
            if ends {
                browser::reveal("closing");
            }
        });
        // Use `aria-disabled`, because a disabled button would lose the focus.
        let off = (!able).then_some("true");
        html! { <button type="button" class="plain" aria-disabled={off} {onclick}>{ word }</button> }
    };
    let all = state.lesson.beats.len();
    if all == 0 {
        return html! {};
    }
    let (first, place) = match state.toward.map_or(state.beat(), |b| b.checked_sub(1)) {
        Some(beat) if beat + 1 == all => {
            let word = if state.at_end() { strings::TAKE_ALONG } else { strings::TO_END };
            (word, strings::beat_of(all, all))
        }
        Some(beat) => (strings::NEXT, strings::beat_of(beat + 1, all)),
        None => (strings::BEGIN, strings::beat_of(0, all)),
    };
    html! {
        <div class="turns" role="group" aria-label={strings::STORY}>
            { turn(false, strings::PREVIOUS) }
            <span class="quiet">{ place }</span>
            { turn(true, first) }
        </div>
    }
}

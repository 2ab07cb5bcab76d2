//! The line after a lesson's text: the verdict in a few words, or else who holds the lock.

use lockscope_narrate as narrate;
use lockscope_narrate::{Headline, Tone, isolated};
use lockscope_state::action::WorkbenchAction;
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use super::evidence::executed_lines;
use crate::browser::dispatch::{StateProps, on_click};
use crate::view::translation::translatable;
use crate::view::widgets::{close_popover, tone};

/// The verdict so far. A click on it shows the full sentence.
pub fn verdict(props: &StateProps) -> Html {
    let state = &props.state;
    html! {
        <div class="verdict" id="verdict">
            if let Some(event) = state.head().event {
                { content(props, event) }
            }
        </div>
    }
}

fn content(props: &StateProps, event: u32) -> Html {
    let state = &props.state;
    let sentence = |words: String| {
        html! { <p class="sentence" title={words.clone()}>{ isolated(&words) }</p> }
    };
    if state.workbench.selection().perspective.is_some() {
        return sentence(state.perspective_summary());
    }
    let step = state.step_in_words();
    if let Some(harmless) = state.harmless_caption().filter(|_| state.is_sandbox()) {
        return sentence(format!("{} {}", harmless.title, harmless.text));
    }
    let is_asking = state.open_question().is_some_and(|(asked, _)| asked <= event);
    // The cluster shows the present, so a near miss that is over waits for the end of the run.
    let is_over = |verdict: &Headline| {
        verdict.tone == Tone::Near
            && (state.cluster().is_some() || state.playback().playing)
            && event < state.show().finished
    };
    let verdict = state.verdict().filter(|verdict| !is_asking && !is_over(verdict));
    match (verdict, step) {
        // Beside "You did it", a verdict of "Near miss" would read as if the attempt had missed.
        (Some(headline), _) if headline.tone == Tone::Near && state.is_attempt() => html! {},
        (Some(headline), step) => result(props, &headline, step),
        (None, Some(step)) => sentence(step),
        // On the way to a story's next part, the holders change faster than anybody reads.
        (None, None) if is_asking || state.is_travelling() => html! {},
        (None, None) => {
            html! { <p class="holders">{ isolated(&state.show().cluster().status(state.head().moment())) }</p> }
        }
    }
}

fn result(props: &StateProps, headline: &Headline, step: Option<String>) -> Html {
    let state = &props.state;
    let onclick = on_click(&props.to, Action::Workbench(WorkbenchAction::Explain));
    let (shown, words) = state.verdict_line().unwrap_or((headline.tone, String::new()));
    html! {
        <>
            <button type="button" popovertarget="verdict-details" data-tool="" title={strings::VERDICT_DETAILS} {onclick}>
                { tone(Some(shown)) }
                <span class={step.is_some().then_some("sentence")}>
                    <strong class={tone_class(shown)}>{ isolated(&words) }</strong>
                    if let Some(step) = step {
                        { " " }
                        { isolated(&step) }
                    }
                </span>
            </button>
            <Details ..props.clone() />
        </>
    }
}

/// The explanation and its evidence cost further runs, so they exist only while this is open.
#[component]
fn Details(StateProps { state, .. }: &StateProps) -> Html {
    let is_open = use_state_eq(|| false);
    let toggled = is_open.setter();
    let ontoggle = move |event: Event| {
        toggled.set(event.target_unchecked_into::<Element>().matches(":popover-open") == Ok(true));
    };
    let explained = is_open.then(|| state.explained_verdict()).flatten();
    // The figures count the whole run, so they would tell what is still to come.
    let is_final = state.head().event >= Some(state.show().finished);
    let counts = if *is_open && is_final { narrate::counts(&state.show().run) } else { Vec::new() };
    let figures = counts.into_iter().filter(|count| count.value > Some(0)).filter_map(|count| {
        let (_, name) = strings::VERDICT_FIGURES.iter().find(|(key, _)| *key == count.key)?;
        Some(html! { <li>{ *name }{ " " }<b>{ count.text() }</b></li> })
    });
    translatable(html! {
        <section popover="auto" id="verdict-details" tabindex="0" aria-label={strings::VERDICT_DETAILS} {ontoggle}>
            if let Some((headline, evidence)) = explained.as_deref() {
                <p><b>{ isolated(&headline.word) }</b>{ " " }{ isolated(&headline.rest) }</p>
                { executed_lines(evidence, None) }
            } else {
                <p>{ strings::LOADING }</p>
            }
            if is_final {
                <ul>{ for figures }</ul>
            }
            { close_popover("verdict-details".into()) }
        </section>
    })
}

/// The class that colours words by their tone.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Calm => "word-calm",
        Tone::Near => "word-near",
        Tone::Harm => "word-harm",
        Tone::Fenced => "word-fenced",
    }
}

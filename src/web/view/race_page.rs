//! The race page: a choice of faults, the race, and then its pictures and its scoreboard.

use std::rc::Rc;

use lockscope_core::search::HarmCounts;
use lockscope_documents::{patterns, race_legend, scoreboard};
use lockscope_lesson::{RaceSearch, Standings};
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::race::lanes::RaceLane;
use lockscope_state::race::open_race::{OpenRace, typed_faults};
use lockscope_state::strings;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::course_frame::course_frame;
use super::handlers::on_copy;
use super::race_track::{RacePhase, RaceTrack};
use super::translation::translatable;
use super::widgets::{button, toggle_button, use_field_text};
use crate::browser::dispatch::Shared;
use crate::browser::site::url_of;
use crate::browser::svg_nodes::node;
use crate::browser::{self, pending};

/// How long the search may keep the page from answering.
const SLICE_MS: u64 = 10;

#[derive(Properties, PartialEq)]
pub struct RacePageProps {
    pub open: Shared<OpenRace>,
}

#[component]
pub fn RacePage(props: &RacePageProps) -> Html {
    let (open, sheet) = (&props.open, props.open.sheet());
    let (faults, notice) = (use_state(|| open.faults()), use_state(|| ""));
    let raced = use_memo((*faults).clone(), |faults| {
        let standings = Standings::of(&open.lesson, &open.race, faults);
        let lanes = standings.entries.iter().map(|entry| RaceLane::of(&open.race, entry));
        (node(&sheet.pictures(&standings)), Shared(Rc::new(Vec::from_iter(lanes))), standings)
    });
    let ((pictures, lanes, standings), counts) = (&*raced, use_counts(open));
    // A link that names its faults was made to show their result.
    let is_linked = open.place.edits.is_some();
    let phase = use_state_eq(|| if is_linked { RacePhase::Over } else { RacePhase::Betting });
    use_finish(open, *phase);
    use_page(open);
    let field = use_field_text(faults.join("\n"));
    let (chosen, told, opened) = (faults.setter(), notice.setter(), open.clone());
    let set_phase = phase.setter();
    let choose = Callback::from(move |faults: Vec<String>| {
        browser::replace_route_soon(opened.sheet().address(&faults));
        set_phase.set(RacePhase::Betting);
        told.set("");
        chosen.set(faults);
    });
    let told = notice.setter();
    let tell = Callback::from(move |words| told.set(words));
    translatable(html! {
        <div class="race-page">
            { node(&patterns()) }
            <main id="race" tabindex="-1">
                <div class="race-tools screen">{ sharing(open, &sheet.address(&faults), tell) }</div>
                <p role="status" class="race-notice screen">{ *notice }</p>
                <h1>{ isolated(&open.lesson.title) }</h1>
                <p>
                    { isolated(&open.lesson.hook) }
                    { " " }
                    if let Some(href) = sheet.story_address() {
                        <a class="screen" {href}>{ strings::RACE_STORY }</a>
                    }
                </p>
                { scripts(open, &faults, &choose) }
                { own_faults(&field, choose) }
                { problems(open, standings) }
                <RaceTrack
                    lanes={lanes.clone()}
                    question={question(open, standings)}
                    phase={phase.clone()}
                />
                { results(open, (&faults, standings, &counts), pictures, *phase == RacePhase::Over) }
                { next_lesson(open) }
            </main>
        </div>
    })
}

fn question(open: &OpenRace, standings: &Standings) -> String {
    let first = standings.entries.first();
    let expected = first.map(|entry| narrate::amount(&entry.run, open.race.expected));
    strings::bet_question(&open.race.cell, &expected.unwrap_or_default())
}

/// What the race has shown. Paper has it at any time.
fn results(
    open: &OpenRace,
    (faults, standings, counts): (&[String], &Standings, &[HarmCounts]),
    pictures: &Html,
    is_over: bool,
) -> Html {
    let words = html! {
        <>
            <strong>{ isolated(&scoreboard::summary(&open.race, standings)) }</strong>
            { " " }
            { isolated(&open.words(faults, standings)) }
        </>
    };
    html! {
        <>
            <p role="status" class="race-words screen">if is_over { { words.clone() } }</p>
            <div class={classes!("race-results", (!is_over).then_some("is-withheld"))}>
                <p class="race-words paper">{ words }</p>
                { pictures.clone() }
                <h2>{ strings::RACE_FIGURES }</h2>
                { node(&open.sheet().scoreboard(strings::SCOREBOARD, standings, counts)) }
                { node(&race_legend()) }
            </div>
        </>
    }
}

/// A race that has reached its finish counts as a finished lesson.
#[hook]
fn use_finish(open: &OpenRace, phase: RacePhase) {
    let finished =
        (phase == RacePhase::Over && !open.place.own_file).then(|| open.lesson.id.clone());
    use_effect_with(finished, |finished| finished.iter().for_each(|id| _ = browser::mark_done(id)));
}

/// Sets the title and the focus.
#[hook]
fn use_page(open: &OpenRace) {
    use_effect_with(strings::page_title(&open.lesson.title), |title| {
        browser::set_title(title);
        browser::offer_focus("race");
        browser::forget_address
    });
}

/// Searches in time slices, and renders again after each design.
#[hook]
fn use_counts(open: &Shared<OpenRace>) -> Vec<HarmCounts> {
    let counts = use_state(Vec::new);
    let (open, setter) = (open.clone(), counts.setter());
    use_effect_with(counts.len() < open.race.designs.len(), move |searching| {
        let mut search = RaceSearch::default();
        let slice = move || {
            let (begun, known) = (browser::now(), search.counts.len());
            while search.step(&open.lesson, &open.race) && browser::now().abs_diff(begun) < SLICE_MS
            {
            }
            if search.counts.len() > known {
                setter.set(search.counts.clone());
            }
        };
        let timer = searching.then(|| pending::in_slices("race", slice));
        move || drop(timer)
    });
    (*counts).clone()
}

fn sharing(open: &OpenRace, route: &str, tell: Callback<&'static str>) -> Html {
    let copying = |text, copied: &'static str| {
        on_copy(
            text,
            tell.reform(move |is_copied| if is_copied { copied } else { strings::RACE_NOT_COPIED }),
        )
    };
    let copy = copying(url_of(route), strings::LINK_COPIED);
    let (frame, copied) = course_frame(&open.lesson.title, route, strings::FRAME_COPIED);
    let frame = copying(frame, copied);
    let print = Callback::from(|_: MouseEvent| browser::print());
    html! {
        <>
            { button("quietly", copy, strings::COPY_LINK) }
            if !open.place.own_file {
                { button("quietly frame-copy", frame, strings::COPY_FRAME) }
            }
            { button("quietly", print, strings::RACE_PRINT) }
        </>
    }
}

fn scripts(open: &OpenRace, faults: &[String], choose: &Callback<Vec<String>>) -> Html {
    let buttons = open.race.scripts.iter().map(|script| {
        let (pressed, edits) = (script.edits == faults, script.edits.clone());
        let onclick = choose.reform(move |_: MouseEvent| edits.clone());
        toggle_button("plain", pressed, onclick, isolated(&script.title))
    });
    html! {
        <div class="acts screen" role="group" aria-label={strings::RACE_SCRIPTS}>
            { for buttons }
        </div>
    }
}

fn own_faults(field: &NodeRef, choose: Callback<Vec<String>>) -> Html {
    let typed = field.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(field) = typed.cast::<HtmlTextAreaElement>() {
            choose.emit(typed_faults(&field.value()));
        }
    });
    html! {
        <details class="screen">
            <summary>{ strings::RACE_OWN_FAULTS }</summary>
            <form {onsubmit}>
                <label for="faults">{ strings::RACE_FIELD }</label>
                <textarea
                    id="faults"
                    ref={field}
                    rows="3"
                    autocapitalize="off"
                    spellcheck="false"
                    placeholder={strings::EDIT_EXAMPLE}
                    aria-describedby="race-problems"
                />
                <button type="submit" class="plain">{ strings::RACE_AGAIN }</button>
                <span class="quiet">{ strings::RACE_MENU_HINT }</span>
            </form>
        </details>
    }
}

/// The faults and the parts of the link that the race has left out.
fn problems(open: &OpenRace, standings: &Standings) -> Html {
    let unread = &open.place.unread;
    html! {
        <div role="alert" id="race-problems">
            if !unread.is_empty() {
                <p class="wrong">{ isolated(&strings::parts_unread(unread)) }</p>
            }
            for fault in &standings.invalid {
                <p class="wrong">{ isolated(&scoreboard::invalid(fault)) }</p>
            }
        </div>
    }
}

fn next_lesson(open: &OpenRace) -> Html {
    html! {
        <p class="race-ways screen">
            if let Some(next) = &open.lesson.next {
                <a href={url_of(&format!("#/lesson/{}", next.id))}>
                    { strings::next_lesson(&next.title) }
                </a>
            }
        </p>
    }
}

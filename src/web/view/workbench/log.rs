//! The event log, of the whole run or of one node's perspective.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::action::{PlaybackAction, SelectAction};
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::why::answer;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::browser::{self, pending};
use crate::view::evidence::behind;
use crate::view::stage::selection::on_select;
use crate::view::widgets::{Choice, button};

/// The number of log entries per page.
const PAGE: usize = 100;

/// The number of log entries while scrubbing a long run. This still exceeds the visible number.
const FEW: usize = 15;

/// A move across more log entries than this counts as a jump.
const JUMP: usize = 20;

/// The idle time after a jump before the full log page renders, in milliseconds.
const RESTS: u32 = 400;

/// The log filter.
#[derive(Clone, Copy, PartialEq)]
enum Filter {
    All,
    Decisions,
    Node(ProcId),
}

/// The event log: a current summary, and one sentence per past event. Headings name the lock
/// holder.
#[component]
pub fn Log(props: &StateProps) -> Html {
    let state = &props.state;
    let filter = use_state_eq(|| Filter::All);
    // How many pages back from the newest one.
    let back = use_state_eq(|| 0_usize);
    let run = Shared(state.show().run.clone());
    let list = use_memo((run.clone(), *filter), |(run, filter)| listed(state, run, *filter));
    let phases = use_memo(run.clone(), |run| narrate::phases(run));
    let past = state.head().event.map_or(0, |e| list.partition_point(|s| *s <= e));
    use_follow(state, &list[..past], back.setter());
    let last = past.saturating_sub(PAGE * *back).max(past.min(PAGE));
    let jumps = use_jumps(past, list.len(), state.playback().playing);
    let first = last.saturating_sub(if jumps { FEW } else { PAGE });
    let entries = list.get(first..last).unwrap_or_default();
    let newest = past.checked_sub(1).and_then(|i| list.get(i)).copied();
    let step = |event: u32| state.show().stops.partition_point(|s| *s <= event);
    let lit = state.lit();
    // Key entries by event. A jump replaces all entries, so key by position then and update only
    // the text.
    let key = |place: usize, event: u32| if jumps { place } else { event as usize };
    let groups =
        groups(entries, &phases).into_iter().enumerate().map(|(place, (phase, title, events))| {
            // Key groups by phase, because a group's first visible entry changes with each step.
            let group = key(place, phase);
            let items = events.iter().enumerate().map(|(place, event)| {
                let event = *event;
                html! {
                    <Entry
                        key={key(place, event)}
                        run={&run}
                        {event}
                        step={step(event)}
                        current={newest == Some(event)}
                        lit={lit.contains(&event)}
                        to={&props.to}
                    />
                }
            });
            html! {
                <div key={group}>
                    <h3>{ isolated(title) }</h3>
                    <ol>{ for items }</ol>
                </div>
            }
        });
    let turn = |to: usize, word: &'static str| {
        let setter = back.setter();
        let onclick = Callback::from(move |_: MouseEvent| setter.set(to));
        button("quietly", onclick, word)
    };
    let now = match state.head().event {
        Some(_) => state.show().summary(state.head()),
        None => strings::NOTHING_YET.into(),
    };
    if state.workbench.selection().perspective.is_some() {
        return perspective_log(state, &props.to);
    }
    html! {
        <section class="panel log" aria-labelledby="log-title">
            <div class="panel-head">
                <div>
                    <h2 id="log-title">{ strings::HAPPENED }</h2>
                    <p class="quiet">{ strings::frame::PRESS_AN_ENTRY }</p>
                </div>
                { filters(state, *filter, filter.setter()) }
            </div>
            <p class="stands aloud">{ isolated(&now) }</p>
            if first > 0 {
                { turn(*back + 1, strings::EARLIER) }
            }
            <section
                class={classes!("log-scroll", state.workbench.selection().asked.is_some().then_some("reads"))}
                id="log"
                tabindex="0"
                aria-label={strings::EVENTS}
            >
                if let Some(asked) = &state.workbench.selection().asked {
                    { answer(state, &props.to, asked) }
                } else {
                    <div class="entries">{ for groups }</div>
                }
            </section>
            if last < past {
                { turn(back.saturating_sub(1), strings::LATER) }
            }
        </section>
    }
}

/// Turns and scrolls the log to the playhead after it moved, and to an event after its selection.
#[hook]
fn use_follow(state: &State, past: &[u32], page: UseStateSetter<usize>) {
    let newest = page.clone();
    use_effect_with((state.playback().jumps, state.playback().playing), move |_| {
        newest.set(0);
        browser::reveal_log_entry("[aria-current=step]");
    });
    let chosen = state.workbench.selection().chosen;
    let later = past.len() - past.partition_point(|event| Some(*event) <= chosen);
    use_effect_with(
        (chosen, state.workbench.selection().asked.is_some()),
        move |&(chosen, asked)| {
            if asked {
                browser::reveal_log_entry("#why");
            } else if chosen.is_some() {
                page.set(later / PAGE);
                browser::reveal_log_entry(".lit");
            }
        },
    );
}

/// Whether the playhead is jumping in a multi-page log, which leaves no time to render a full page.
/// Stays true while playback continues after a jump, such as a burst of simultaneous events.
#[hook]
fn use_jumps(past: usize, all: usize, plays: bool) -> bool {
    let (rested, again) = (use_mut_ref(|| past), use_force_update());
    let jumps = all > PAGE && rested.borrow().abs_diff(past) > JUMP;
    if !jumps {
        rested.replace(past);
    }
    // Do not refill the page during playback. The next jump would discard those entries.
    use_effect_with((past, jumps && !plays), move |(past, rests)| {
        let past = *past;
        let timer = rests.then(|| {
            pending::after("log", RESTS, move || {
                rested.replace(past);
                again.force_update();
            })
        });
        move || drop(timer)
    });
    jumps
}

fn listed(state: &State, run: &Run, filter: Filter) -> Vec<u32> {
    let show = state.show();
    let of = |node: ProcId, event: &u32| {
        run.record.events.get(*event as usize).is_some_and(|e| e.node == node)
    };
    match filter {
        Filter::All => show.stops.clone(),
        Filter::Decisions => show.decisions.clone(),
        Filter::Node(node) => show.stops.iter().copied().filter(|e| of(node, e)).collect(),
    }
}

/// Groups events by phase. Each group has the phase's first event, its title and its entries.
fn groups<'a>(entries: &'a [u32], phases: &'a [narrate::Phase]) -> Vec<(u32, &'a str, &'a [u32])> {
    let mut groups = Vec::new();
    let mut rest = entries;
    while let Some(first) = rest.first() {
        let next = phases.partition_point(|p| p.from.0 <= *first);
        let end = phases.get(next).map_or(u32::MAX, |p| p.from.0);
        let phase = next.checked_sub(1).and_then(|i| phases.get(i));
        let (from, title) = phase.map_or((0, ""), |p| (p.from.0, p.title.as_str()));
        let (these, later) = rest.split_at(rest.partition_point(|e| *e < end));
        groups.push((from, title, these));
        rest = later;
    }
    groups
}

fn filters(state: &State, now: Filter, setter: UseStateSetter<Filter>) -> Html {
    let general =
        [(Filter::All, strings::ALL.into()), (Filter::Decisions, strings::DECISIONS.into())];
    let nodes = state.nodes().into_iter().map(|(node, label, _)| (Filter::Node(node), label));
    let (all, labels): (Vec<Filter>, Vec<String>) = general.into_iter().chain(nodes).unzip();
    let value = all.iter().position(|f| *f == now).unwrap_or(0).to_string();
    let options = Vec::from_iter(labels.into_iter().enumerate().map(|(i, o)| (i.to_string(), o)));
    let on_choice = Callback::from(move |word: String| {
        if let Some(filter) = word.parse::<usize>().ok().and_then(|i| all.get(i)) {
            setter.set(*filter);
        }
    });
    html! {
        <Choice label={strings::SHOW} unseen=true class="filter" {options} {value} {on_choice} />
    }
}

#[derive(Properties, PartialEq)]
struct EntryProps {
    run: Shared<Run>,
    event: u32,
    step: usize,
    current: bool,
    lit: bool,
    to: Dispatcher,
}

#[component]
fn Entry(props: &EntryProps) -> Html {
    let event = props.event;
    let onclick = on_click(&props.to, Action::Playback(PlaybackAction::GoTo(Some(event))));
    let recorded = props.run.record.events.get(event as usize);
    let at = recorded.map(|e| e.at).unwrap_or_default();
    let hue = recorded.map(|e| lockscope_diagram::hue_class(&props.run, e.node));
    html! {
        <li class={classes!(hue, props.lit.then_some("lit"))}>
            <button type="button" aria-current={props.current.then_some("step")} {onclick}>
                <span class="aloud">{ strings::go_to(props.step) }{ ": " }</span>
                <span class="time">{ narrate::moment(at) }</span>
                { " " }
                <span>{ isolated(&narrate::sentence_then(&props.run, EventId(event))) }</span>
            </button>
            if props.lit {
                { button("plain ask", on_select(&props.to, SelectAction::Why(Some(event))), strings::ASK_WHY) }
                { behind(&props.run, EventId(event)) }
            }
        </li>
    }
}

/// The log of one node's observations, timed by its own clock.
fn perspective_log(state: &State, to: &Dispatcher) -> Html {
    let run = &state.show().run;
    let Some((perspective, seen)) =
        state.workbench.selection().perspective.as_ref().zip(state.seen_so_far())
    else {
        return html! {};
    };
    let told: Vec<_> = seen.iter().filter(|s| narrate::worth_telling(run, s)).collect();
    let newest = told.len().checked_sub(1);
    let first = told.len().saturating_sub(PAGE);
    let items = told.iter().enumerate().skip(first).map(|(index, seen)| {
        let onclick = on_click(to, Action::Playback(PlaybackAction::GoTo(Some(seen.since.0))));
        html! {
            <li key={index}>
                <button
                    type="button"
                    aria-current={(newest == Some(index)).then_some("step")}
                    {onclick}
                >
                    <span class="time">{ narrate::reading(seen.local) }</span>
                    { " " }
                    <span>{ isolated(&narrate::seen_sentence(run, perspective.node, seen)) }</span>
                </button>
            </li>
        }
    });
    html! {
        <section class="panel log" aria-labelledby="log-title">
            <div class="panel-head">
                <h2 id="log-title">{ strings::HAPPENED }</h2>
            </div>
            <section class="log-scroll" id="log" tabindex="0" aria-label={strings::EVENTS}>
                if told.is_empty() {
                    <p class="quiet">{ strings::PERSPECTIVE_ASLEEP }</p>
                }
                <div class="entries">
                    <ol>{ for items }</ol>
                </div>
            </section>
        </section>
    }
}

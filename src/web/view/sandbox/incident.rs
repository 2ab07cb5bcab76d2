//! The dialog that builds a run from five answers about an incident.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_lesson::Variant;
use lockscope_lesson::sandbox::{Incident, Job, Trouble, systems};
use lockscope_state::action::EditAction;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::StateProps;
use crate::view::dialogs::frame::{Dialog, close};
use crate::view::handlers::setting;
use crate::view::seconds_field::SecondsField;
use crate::view::widgets::{Choice, toggle};

thread_local! {
    /// The answers from which the sandbox's programs began.
    static BUILT: RefCell<Option<Incident>> = RefCell::default();
}

/// The programs now begin from something else.
pub fn forget_incident() {
    BUILT.set(None);
}

/// The setup's text and its edits. A new TTL or trouble keeps what the learner has changed since.
fn build(incident: &Incident, state: &State) -> Result<(String, Vec<String>), String> {
    let (lesson, shown) = (state.lesson(), state.program_setup());
    let built = BUILT.with_borrow(Clone::clone).filter(|_| shown.system == incident.system);
    if built.is_some_and(|built| built.has_programs_of(incident)) {
        return Ok((shown.to_string(), incident.edits(lesson, shown.variant(lesson))?));
    }
    incident.build(lesson).map(|(setup, edits)| (setup.to_string(), edits))
}

#[component]
pub fn IncidentDialog(StateProps { state, to }: &StateProps) -> Html {
    let offered = use_memo((), |()| Vec::from_iter(systems(state.lesson()).cloned()));
    let shown = state.program_setup().system;
    let first = offered.iter().find(|system| system.name == shown).or(offered.first());
    let answers = use_state_eq(|| {
        let system = first.map_or(shown, |system| system.name.clone());
        let Some(built) = BUILT.with_borrow(Clone::clone) else {
            let (ttl, work) = (Micros::from_secs(10), Micros::from_secs(3));
            let (job, trouble) = (Job::Deposit, Trouble::Pause);
            return Incident { system, job, ttl, renews: false, work, trouble };
        };
        let settings = &state.show().run.compiled.settings;
        let ttl = settings.ttl_key().map(|key| settings.duration(key));
        Incident {
            system,
            ttl: ttl.filter(|ttl| *ttl != Micros::ZERO).unwrap_or(built.ttl),
            ..built
        }
    });
    let wrong = use_state_eq(|| None::<String>);
    let (incident, shown, sender, refuse) =
        ((*answers).clone(), state.clone(), to.clone(), wrong.setter());
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        match build(&incident, &shown) {
            Ok((setup, edits)) => {
                BUILT.set(Some(incident.clone()));
                sender.dispatch(Action::Edit(EditAction::Build(setup, Rc::new(edits))));
                close(&sender).emit(());
            }
            Err(why) => refuse.set(Some(why)),
        }
    });
    let on_system = setting(&answers, |a, system| a.system = system);
    let on_job = setting(&answers, |a, job| a.job = job);
    let on_ttl = setting(&answers, |a, ttl| a.ttl = ttl);
    let on_renews = setting(&answers, |a, _| a.renews = !a.renews);
    let on_work = setting(&answers, |a, work| a.work = work);
    let on_trouble = setting(&answers, |a, trouble| a.trouble = trouble);
    let Incident { system, job, ttl, renews, work, trouble } = (*answers).clone();
    html! {
        <Dialog title={strings::MY_INCIDENT} on_close={close(to)}>
            <form class="incident" {onsubmit}>
                { system_choice(offered.iter(), strings::WHICH_SERVICE, system, on_system) }
                { choice(strings::WHICH_JOB, &Job::ALL, strings::protected, job, on_job) }
                <label class="stack">
                    { strings::WHICH_TTL }
                    <SecondsField least="1" value={ttl} on_change={on_ttl} />
                </label>
                { toggle(strings::WAS_RENEWED, renews, on_renews) }
                <label class="stack">
                    { strings::WHICH_WORK }
                    <SecondsField least="0.2" value={work} on_change={on_work} />
                </label>
                { choice(strings::WHICH_TROUBLE, &Trouble::ALL, strings::trouble, trouble, on_trouble) }
                <div role="alert">
                    if let Some(why) = &*wrong {
                        <p class="wrong">{ strings::not_built(why) }</p>
                    }
                </div>
                <button type="submit" class="primary">{ strings::BUILD_INCIDENT }</button>
                <p class="quiet">{ strings::longest_time() }</p>
            </form>
        </Dialog>
    }
}

/// A dropdown whose values are the options' words.
fn choice<T: Copy>(
    label: &'static str,
    all: &'static [T],
    words: fn(T) -> &'static str,
    now: T,
    on_choice: Callback<T>,
) -> Html {
    let options: Vec<_> =
        all.iter().map(|option| (words(*option).into(), words(*option).into())).collect();
    let on_choice = on_choice.reform(move |chosen: String| {
        all.iter().copied().find(|option| words(*option) == chosen).unwrap_or(now)
    });
    html! { <Choice {label} class="stack" {options} value={words(now)} {on_choice} /> }
}

/// The dropdown of the sandbox's systems.
pub fn system_choice<'a>(
    systems: impl Iterator<Item = &'a Variant>,
    label: &'static str,
    value: String,
    on_choice: Callback<String>,
) -> Html {
    let options: Vec<_> =
        systems.map(|system| (system.name.clone(), system.title.clone())).collect();
    html! { <Choice {label} class="stack" {options} {value} {on_choice} /> }
}

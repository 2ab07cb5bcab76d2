//! The teacher ticks problems and exercises, and gets the link.

use lockscope_homework::{Assignment, Catalogue, Item, LONGEST_NAME, Offer, PAGE, strings};
use lockscope_state::links::address::is_local;
use lockscope_state::strings::LINK_COPIED;
use yew::prelude::*;

use crate::browser::assignment::homework_url;
use crate::browser::dispatch::Shared;
use crate::browser::{self, site};
use crate::view::dialogs::frame::select_on_focus;
use crate::view::editor::with_code;
use crate::view::handlers::{on_copy, typed};
use crate::view::translation::translatable;

#[derive(Properties, PartialEq)]
pub struct PickerProps {
    pub catalogue: Shared<Catalogue>,
    /// What was ticked before a reload.
    pub linked: Option<Assignment>,
}

#[component]
pub fn Picker(PickerProps { catalogue, linked }: &PickerProps) -> Html {
    let title = use_state(|| linked.as_ref().map(|one| one.title.clone()).unwrap_or_default());
    let ticked =
        use_state(|| Vec::from_iter(linked.iter().flat_map(|one| &one.items).map(Item::to_string)));
    let Catalogue { problems, exercises } = &**catalogue;
    let chosen = problems.iter().chain(exercises).filter(|offer| ticked.contains(&offer.item));
    let minutes = chosen.clone().map(|offer| offer.minutes).sum();
    let items = Vec::from_iter(chosen.filter_map(|offer| Item::parse(&offer.item)));
    let count = items.len();
    let number = use_state(|| linked.as_ref().is_some_and(|one| one.needs_number));
    let needs_number = *number;
    let query =
        (count > 0).then(|| Assignment { needs_number, ..Assignment::new(&title, items) }.query());
    use_effect_with(query.clone(), |query| {
        let rest = query.as_ref().map(|query| format!("&{query}")).unwrap_or_default();
        browser::replace_route_soon(format!("#/lesson/{PAGE}?view=set{rest}"));
    });
    let warnings = catalogue.warnings(&ticked);
    // Only the first render decides, so that the list stays open when its last tick goes.
    let open = *use_state(|| {
        problems.is_empty() || exercises.iter().any(|offer| ticked.contains(&offer.item))
    });
    let (value, copied) = ((*title).clone(), use_state(|| None));
    translatable(html! {
        <>
            <p>{ strings::SET_LEAD }</p>
            <p class="quiet">
                { strings::SOLUTIONS_ARE_PUBLIC }
                <a href={site::file_url("about.html#own-problems")}>{ strings::WRITE_YOUR_OWN }</a>{ "." }
            </p>
            <label class="homework-field">
                { strings::TITLE }
                <input type="text" dir="auto" maxlength={LONGEST_NAME.to_string()} placeholder={strings::HOMEWORK} {value} oninput={move |event| title.set(typed(event))} />
            </label>
            <label class="choice">
                <input type="checkbox" checked={needs_number} onchange={move |_| number.set(!needs_number)} />
                { strings::REQUIRE_NUMBER }
            </label>
            <div class="homework-columns">
                <section class="homework-box homework-link" aria-label={strings::YOUR_ASSIGNMENT}>
                    <p role="status">{ strings::ticked(count, minutes) }</p>
                    if !warnings.is_empty() {
                        <p class="note" role="alert">{ warnings.join(" ") }{ " " }{ strings::SET_APART }</p>
                    }
                    if let Some(query) = &query {
                        { link(query, &copied) }
                    }
                </section>
                <div class="homework-offers">
                    if !problems.is_empty() {
                        { group(strings::PROBLEMS, strings::PROBLEMS_LEAD, offers(problems, &ticked)) }
                    }
                    if !exercises.is_empty() {
                        { group(strings::EXERCISES, strings::EXERCISES_LEAD, html! {
                            <details {open}>
                                <summary>{ strings::show_all(exercises.len()) }</summary>
                                { offers(exercises, &ticked) }
                            </details>
                        }) }
                    }
                    if problems.is_empty() && exercises.is_empty() {
                        <p class="note">{ strings::NOTHING_TO_SET }</p>
                    }
                </div>
            </div>
        </>
    })
}

fn group(legend: &'static str, lead: &str, offers: Html) -> Html {
    html! {
        <fieldset>
            <legend><h2>{ legend }</h2></legend>
            <p>{ with_code(lead) }</p>
            { offers }
        </fieldset>
    }
}

fn offers(offers: &[Offer], ticked: &UseStateHandle<Vec<String>>) -> Html {
    let offer = |offer: &Offer| {
        let (item, ticked) = (offer.item.clone(), ticked.clone());
        let checked = ticked.contains(&item);
        let onchange = move |_| {
            let others = ticked.iter().filter(|other| **other != item);
            ticked.set(others.chain((!checked).then_some(&item)).cloned().collect());
        };
        html! {
            <div class="homework-offer">
                <label>
                    <input type="checkbox" {checked} {onchange} />
                    <strong>{ with_code(&offer.title) }</strong>
                    <span class="quiet">{ with_code(&offer.about) }{ format!(" About {} min.", offer.minutes) }</span>
                </label>
                <a href={site::file_url(&offer.address)} target="_blank" aria-label={strings::open_task(&offer.title)}>{ strings::OPEN }</a>
            </div>
        }
    };
    offers.iter().map(offer).collect()
}

/// `copied` has the last link that the teacher has tried to copy, and the success.
fn link(query: &str, copied: &UseStateHandle<Option<(String, bool)>>) -> Html {
    let url = homework_url(query);
    let is_copied = copied.as_ref().filter(|last| last.0 == url).map(|last| last.1);
    let (text, copied) = (url.clone(), copied.setter());
    let tell = Callback::from(move |is_copied| copied.set(Some((text.clone(), is_copied))));
    let onclick = on_copy(url.clone(), tell);
    html! {
        <>
            <label class="homework-field">
                { strings::STUDENTS_LINK }
                <input type="text" readonly=true value={url.clone()} onfocus={select_on_focus()} />
            </label>
            <button type="button" class="primary" aria-live="polite" {onclick}>
                { if is_copied == Some(true) { LINK_COPIED } else { strings::COPY_LINK } }
            </button>
            if is_copied == Some(false) {
                <p class="note" role="alert">{ strings::COPY_BY_HAND }</p>
            }
            if is_local(&url) {
                <p class="note">{ strings::LOCAL_LINK }</p>
            }
            <p class="homework-ways">
                <a href={url}>{ strings::PREVIEW }</a>
                <a href={homework_url(&format!("view=grade&{query}"))}>{ strings::GRADE_THIS }</a>
            </p>
        </>
    }
}

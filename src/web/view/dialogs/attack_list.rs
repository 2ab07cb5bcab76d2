//! The attacks of *Try to break this*, each with its sentence and its way to the cluster.

use std::cell::RefCell;

use lockscope_adversary::{Attack, NamedGoal, Search};
use lockscope_narrate::{adversary as words, isolated};
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser::adversary_workers::SearchProgress;
use crate::browser::dispatch::Shared;

#[derive(Properties, PartialEq)]
pub struct AttackListProps {
    pub attacks: Vec<Attack>,
    pub progress: Shared<SearchProgress>,
    pub on_watch: Callback<Vec<String>>,
}

#[component]
pub fn AttackList(AttackListProps { attacks, progress, on_watch }: &AttackListProps) -> Html {
    // Telling an attack simulates its run, so each is told only once.
    let known = use_memo(progress.clone(), |_| RefCell::new(Vec::<Told>::new()));
    let mut known = known.borrow_mut();
    for attack in attacks {
        if known.iter().all(|told| told.attack != *attack) {
            known.extend(Told::new(&progress.search.borrow(), attack));
        }
    }
    let all = attacks.iter().filter_map(|attack| known.iter().find(|told| told.attack == *attack));
    // Many kinds of faults make a read fail. They would hide the attacks on the lock.
    let (blind, others): (Vec<_>, Vec<_>) = all.partition(|told| told.has_blind_write);
    let (first, more) = blind.split_at(blind.len().min(1));
    let list = |rows: &[&Told]| {
        html! { <ul class="attacks">{ for rows.iter().map(|told| told.row(on_watch)) }</ul> }
    };
    html! {
        <>
            { list(&[&others, first].concat()) }
            if !more.is_empty() {
                <details>
                    <summary>{ strings::more_failed_reads(more.len()) }</summary>
                    { list(more) }
                </details>
            }
        </>
    }
}

struct Told {
    attack: Attack,
    sentence: String,
    outcome: String,
    has_blind_write: bool,
}

impl Told {
    fn new(search: &Search, attack: &Attack) -> Option<Told> {
        let run = search.run_of(attack)?;
        let is_harm = attack.named_goal() == Some(NamedGoal::Harm);
        Some(Told {
            attack: attack.clone(),
            sentence: words::attack_sentence(&run, attack),
            outcome: words::outcome(&run, attack),
            has_blind_write: is_harm && words::blind_write(&run).is_some(),
        })
    }

    fn row(&self, on_watch: &Callback<Vec<String>>) -> Html {
        let Told { attack, sentence, outcome, .. } = self;
        let edits = attack.edits.clone();
        html! {
            <li key={attack.edits.join(";")}>
                <p>
                    { isolated(sentence) }{ " " }
                    <strong class={attack.goal.map(|_| "word-harm")}>{ isolated(outcome) }</strong>
                </p>
                <button
                    type="button"
                    class="plain"
                    aria-label={format!("{}: {sentence}", strings::WATCH_ATTACK)}
                    onclick={on_watch.reform(move |_| edits.clone())}
                >
                    { strings::WATCH_ATTACK }
                </button>
            </li>
        }
    }
}

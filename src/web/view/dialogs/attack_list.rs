//! The attacks of *Attack this run*, each with its sentence and its way to the cluster.

use std::cell::RefCell;

use lockscope_adversary::{Attack, Cause, Search};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_narrate::{adversary as words, isolated, result, verdict_line};
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser::adversary_workers::SearchProgress;
use crate::browser::dispatch::Shared;
use crate::view::translation::translatable;
use crate::view::widgets::named_button;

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
    let all = Vec::from_iter(all);
    let groups = all.chunk_by(|one, next| one.attack.cause == next.attack.cause);
    translatable(html! {
        for (index, rows) in groups.enumerate() {
            <section key={format!("{}{:?}", rows[0].attack.cause.word(), rows[0].attack.goal)}>{ group(rows, index == 0, on_watch) }</section>
        }
    })
}

/// The attacks of one cause, under its name.
fn group(rows: &[&Told], is_first: bool, on_watch: &Callback<Vec<String>>) -> Html {
    // An outcome that all rows share is said once, so that each row says only how it differs.
    let is_shared = rows.len() > 1 && rows.iter().all(|told| told.outcome == rows[0].outcome);
    let list = html! {
        <>
            if is_shared {
                <p class="shared-outcome">{ rows[0].outcome_in_tone() }</p>
            }
            <ul class="attacks">{ for rows.iter().map(|told| told.row(!is_shared, on_watch)) }</ul>
        </>
    };
    // Below another group, the program's own flaws would seem to belong to its heading.
    let own = (!is_first).then_some(strings::OWN_OUTAGES);
    let Some([heading, why]) = words::cause_words(&rows[0].attack).or(own) else { return list };
    let why = html! { <p class="quiet">{ why }</p> };
    // Many kinds of faults make a read fail. They would bury the attacks on the lock.
    if rows[0].attack.cause == Cause::AnyLock && !is_first {
        let summary = strings::folded_attacks(heading, rows.len());
        return html! { <details><summary>{ summary }</summary>{ why }{ list }</details> };
    }
    html! { <><h3>{ heading }</h3>{ why }{ list }</> }
}

struct Told {
    attack: Attack,
    sentence: String,
    outcome: String,
}

impl Told {
    fn new(search: &Search, attack: &Attack) -> Option<Told> {
        let run = search.run_of(attack)?;
        Some(Told {
            attack: attack.clone(),
            sentence: words::attack_sentence(&run, attack),
            outcome: outcome(&run, attack),
        })
    }

    fn outcome_in_tone(&self) -> Html {
        let end = self.outcome.find(". ").map_or(self.outcome.len(), |stop| stop + 1);
        let (verdict, reason) = self.outcome.split_at(end);
        html! { <><strong class={self.attack.goal.map(|_| "word-harm")}>{ isolated(verdict) }</strong>{ isolated(reason) }</> }
    }

    fn row(&self, has_outcome: bool, on_watch: &Callback<Vec<String>>) -> Html {
        let Told { attack, sentence, .. } = self;
        let (edits, name) =
            (attack.edits.clone(), format!("{}: {sentence}", strings::WATCH_ATTACK));
        html! {
            <li key={attack.edits.join(";")}>
                <p>
                    { isolated(sentence) }{ " " }
                    if has_outcome {
                        { self.outcome_in_tone() }
                    }
                </p>
                { named_button("plain", name, on_watch.reform(move |_| edits.clone()), strings::WATCH_ATTACK) }
            </li>
        }
    }
}

/// What the attack does. Many attacks get the same verdict, so it comes with its amount.
fn outcome(run: &Run, attack: &Attack) -> String {
    let (told, verdict) = (words::outcome(run, attack), result(run));
    match run.record.events.len().checked_sub(1).filter(|_| told == verdict.word) {
        Some(last) => {
            format!("{}.", verdict_line(run, &verdict, EventId(last as u32), true).1)
        }
        None => told,
    }
}

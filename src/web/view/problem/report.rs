//! The adversary's answer, beside the run that shows it.

use lockscope_homework::Item;
use lockscope_homework::strings::PROGRAM_KEPT;
use lockscope_narrate::{EvidenceRow, adversary as words, isolated};
use lockscope_problem::{Failure, Pass, Report, ShownRun, Verdict};
use lockscope_state::problem::{PackedProblem, ProblemLink, page_id};
use lockscope_state::strings::{
    ADVERSARY_FAILED, LINKED_PASS, RESULT_IS_OLD, USE_AS_ANSWER, WATCH_THIS_RUN, problem as strings,
};
use yew::prelude::*;

use super::attempt::Attempt;
use super::navigation::question_link;
use super::task::{lesson_link, page_url};
use crate::browser::{self, assignment, drafts, site, tab_memory};
use crate::view::editor::with_code;
use crate::view::homework::in_task::{assignment_link, is_homework};
use crate::view::stage::evidence::executed_lines;
use crate::view::widgets::button;

/// What the answer is made of.
pub struct Answer<'a> {
    pub packed: &'a PackedProblem,
    pub link: &'a ProblemLink,
    pub attempt: Option<&'a Attempt>,
    pub report: Option<&'a Report>,
    /// The sample on the stage.
    pub sample: &'a UseStateHandle<usize>,
    pub is_outdated: bool,
    /// Shows a row of the evidence in the editor and on the stage.
    pub on_choose: Callback<EvidenceRow>,
    /// For programs from a link: makes them the learner's own.
    pub on_adopt: Option<Callback<MouseEvent>>,
}

impl Answer<'_> {
    /// A screen reader hears the result, and not the count of runs.
    pub fn view(&self) -> Html {
        let running = self.attempt.filter(|_| self.report.is_none()).map(|one| &one.progress);
        html! {
            <div class={classes!("problem-report", self.is_outdated.then_some("is-outdated"))}>
                if self.is_outdated {
                    <p class="note">{ RESULT_IS_OLD }</p>
                }
                <div role="status" id="report">{ self.result() }</div>
                if let Some(progress) = running {
                    <progress aria-label={strings::ATTACKING} value={progress.search.borrow().percent().to_string()} max="100" />
                    <p class="quiet">{ words::progress(&progress.search.borrow(), progress.spent_ms()) }</p>
                }
                if let Some(Verdict::Passed(pass)) = self.report.map(|report| &report.verdict) {
                    { self.ways_on(pass) }
                }
                if let Some(Verdict::Failed(failure)) = self.report.map(|report| &report.verdict) {
                    { self.evidence(failure) }
                }
                if let Some(report) = self.report.filter(|report| !report.bounds.is_empty()) {
                    <details>
                        <summary>{ strings::BOUNDS }</summary>
                        if matches!(report.verdict, Verdict::Passed(_)) {
                            <p>{ &report.headline }</p>
                        }
                        <p>{ with_code(&report.bounds.join(" ")) }</p>
                    </details>
                }
            </div>
        }
    }

    fn result(&self) -> Html {
        let Some(attempt) = self.attempt else { return html! {} };
        let Some(report) = self.report else { return html! { <h2>{ strings::ATTACKING }</h2> } };
        let headline = report.headline.trim_end_matches('.');
        match &report.verdict {
            Verdict::Failed(found) => failure(headline, found),
            Verdict::Passed(pass) => html! {
                <>
                    <h2 class="solved">{ strings::SOLVED }</h2>
                    // The stage plays this run, so its harm must not come unannounced.
                    if let Some(run) = &pass.beyond {
                        <p class="word-harm"><strong>{ with_code(&run.attack) }</strong></p>
                    }
                    <p>{ &pass.against_par }</p>
                    if let Some(remark) = &pass.remark {
                        <p><strong>{ with_code(remark) }</strong></p>
                    }
                    if self.on_adopt.is_some() {
                        <p><strong>{ LINKED_PASS }</strong></p>
                    } else if self.is_assigned() && !drafts::is_at_risk() {
                        <p>{ PROGRAM_KEPT }</p>
                    }
                </>
            },
            Verdict::Partial(why) => html! {
                <>
                    <h2>{ headline }</h2>
                    <p>{ with_code(if attempt.progress.has_failed.get() { ADVERSARY_FAILED } else { why }) }</p>
                </>
            },
        }
    }

    /// Once the learner has typed, the rows' lines may have moved.
    fn evidence(&self, Failure { run, evidence, .. }: &Failure) -> Html {
        let watch = |_| browser::reveal("stage");
        html! {
            <>
                { executed_lines(evidence, (!self.is_outdated).then_some(&self.on_choose)) }
                { button("plain to-picture", watch, WATCH_THIS_RUN) }
                <p class="quiet">{ with_code(&run.data) }</p>
            </>
        }
    }

    fn is_assigned(&self) -> bool {
        let item = Item::Problem(self.packed.problem.id.clone());
        self.link.programs.is_empty()
            && assignment::current().is_some_and(|one| one.items.contains(&item))
    }

    fn ways_on(&self, pass: &Pass) -> Html {
        let next = self.packed.ladder.get(self.packed.place() + 1);
        let route = format!("#/lesson/{}", page_id(&self.packed.problem.id));
        let is_free = !is_homework() && self.link.question.is_none();
        let way_on = tab_memory::way_on(&route).filter(|_| is_free);
        let choose = |index| {
            let sample = self.sample.setter();
            move |_| sample.set(index)
        };
        let runs = |title, runs: &[ShownRun], first: usize| {
            html! {
                <fieldset disabled={self.is_outdated}>
                    <legend>{ title }</legend>
                    for (index, run) in (first..).zip(runs) {
                        <label>
                            <input type="radio" name="sample" checked={index == **self.sample} onchange={choose(index)} />
                            <span>{ with_code(&run.attack) }</span>
                        </label>
                    }
                </fieldset>
            }
        };
        html! {
            <>
                <p class="problem-ways">
                    if let Some(onclick) = &self.on_adopt {
                        { button("primary", onclick, USE_AS_ANSWER) }
                    } else {
                        { assignment_link(Some("primary")) }
                    }
                    { question_link(self.link, Some("primary")) }
                    if let Some((label, route)) = &way_on {
                        <a class="primary" href={site::url_of(route)}>{ isolated(label) }</a>
                    }
                    if let Some(next) = next.filter(|_| is_free) {
                        <a class={way_on.is_none().then_some("primary")} href={page_url(&next.id)}>{ isolated(&strings::next_problem(&next.title)) }</a>
                    }
                    { lesson_link(self.packed.lesson.as_ref().filter(|_| pass.skips_lesson)) }
                </p>
                if pass.beyond.is_some() {
                    { runs(strings::STILL_BREAKS, pass.beyond.as_slice(), 0) }
                }
                { runs(strings::WITHSTOOD, &pass.samples, pass.beyond.iter().len()) }
            </>
        }
    }
}

fn failure(headline: &str, Failure { run, result, clues, .. }: &Failure) -> Html {
    html! {
        <>
            <h2 class="word-harm">{ headline }</h2>
            <p><strong>{ with_code(result) }</strong></p>
            <p>{ with_code(&format!("{} {}", run.attack, clues.join(" "))) }</p>
        </>
    }
}

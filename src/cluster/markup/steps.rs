//! The algorithm's steps, with each client's badge on the step that it is in.

use lockscope_core::internal::{Activity, Step};
use lockscope_core::run::Run;
use lockscope_diagram::{Element, hue_class, is_crowd, tag, text_tag};
use lockscope_narrate::Algorithm;

use super::html::{aloud, when, words};
use crate::scene::{Belief, Client};

/// A badge has room for this many letters of a name.
const LETTERS: usize = 2;
/// The badges of more clients take the room of the steps' details.
const FEW: usize = 3;

/// Without `shows_tokens`, the steps of an update leave the token out, as the pictures do.
pub fn steps(run: &Run, algorithm: &Algorithm, clients: &[Client], shows_tokens: bool) -> Element {
    let is_update = algorithm.steps.iter().all(|step| step.activity != Activity::Hold);
    let has_room = clients.len() <= FEW || is_crowd(run);
    let items = algorithm.steps.iter().enumerate().map(|(index, step)| {
        let here =
            Vec::from_iter(clients.iter().filter(|client| client.algorithm_step == Some(index)));
        let badges = match here.len() {
            count @ 1.. if is_crowd(run) => vec![words("step-badge", &count.to_string())],
            _ => here.iter().map(|client| badge(run, client)).collect(),
        };
        let parts = [
            words("step-number", &(index + 1).to_string()).with("aria-hidden", "true"),
            name(step, has_room && (shows_tokens || !is_update)),
            aloud(when(!here.is_empty(), ". In this step: ")),
            tag("span", "step-badges", badges),
        ];
        let hue = if let [only] = here[..] { hue_class(run, only.node) } else { "" };
        tag("li", &[when(!here.is_empty(), "is-in-use "), hue].concat(), parts)
    });
    let is_idle = clients.iter().all(|client| client.algorithm_step.is_none());
    let list =
        tag("ol", when(is_idle, "is-idle"), items).with("aria-label", "Steps of the algorithm");
    tag("div", if is_update { "algorithm is-short" } else { "algorithm" }, [list])
}

fn name(step: &Step, has_detail: bool) -> Element {
    let detail = (has_detail && !step.detail.is_empty())
        .then(|| tag("span", "step-detail", with_code(&format!(" {}", step.detail))));
    tag("span", "step-name", with_code(step.name).chain(detail))
}

/// Backticks enclose code.
fn with_code(text: &str) -> impl Iterator<Item = Element> {
    let pieces = text.split('`').zip(["span", "code"].into_iter().cycle());
    pieces.filter(|(text, _)| !text.is_empty()).map(|(text, kind)| text_tag(kind, "", text))
}

/// A long name gets its initials.
fn badge(run: &Run, client: &Client) -> Element {
    let class = [
        "step-badge ",
        hue_class(run, client.node),
        when(
            matches!(client.belief, Belief::Stale | Belief::Suspended | Belief::Lost),
            " is-mistaken",
        ),
    ];
    let letters: String = match client.name.chars().count() {
        ..=LETTERS => client.name.clone(),
        _ => client.name.split(' ').filter_map(|word| word.chars().next()).take(LETTERS).collect(),
    };
    words(&class.concat(), &letters).with("role", "img").with("aria-label", &client.name)
}

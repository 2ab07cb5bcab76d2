//! The evidence pages: an index of real-server recordings and simulated rules, and one page per
//! transcript.

use lockscope_conformance::{
    self as conformance, Replayed, Step, Transcript, deviations, event_text, replay, reply_text,
    request_text, version_text,
};
use lockscope_core::run::RuleRef;
use lockscope_core::systems::{RESOURCE_RULES, Registry, Rules};
use lockscope_diagram::Element;
use lockscope_documents::evidence_links::{anchor, whereabouts};
use lockscope_documents::prose::{plain, tag, text_tag};
use lockscope_narrate::adversary::capital;

use super::static_page::{Shell, page};

const EVIDENCE_TITLE: &str = "What real servers answered";
const EVIDENCE_HOOK: &str =
    "Every rule in the simulation cites its evidence. A label marks the rules that we inferred.";
const RECORDINGS: &str = "Recorded servers";
const DEVIATIONS: &str = "Known differences from real servers";
const RULES: &str = "The rules and their evidence";
const ALL_EVIDENCE: &str = "All recordings and rules";
const STEP_HEAD: [&str; 5] = ["Step", "Who", "Asked", "Answered", "Simulated"];
const SAME: &str = "the same";
/// The folder of transcripts that were written instead of recorded.
const BY_HAND: &str = "by-hand";
/// The name prefix of folders with supplementary transcripts.
const MORE: &str = "more-";

/// A transcript and its replay result.
#[derive(Clone, Debug)]
pub struct Recording {
    /// The folder and name: `redis-7.0/set_nx_px`.
    pub name: String,
    /// The parsed transcript.
    pub transcript: Transcript,
    played: Replayed,
}

impl Recording {
    /// Replays a transcript against the simulated servers.
    pub fn new(name: String, transcript: Transcript) -> Recording {
        let played = replay(&transcript);
        Recording { name, transcript, played }
    }

    fn folder(&self) -> &str {
        self.name.split_once('/').map_or("", |(folder, _)| folder)
    }

    fn title(&self) -> String {
        let title = self.name.split_once('/').map_or(self.name.as_str(), |(_, title)| title);
        capital(&title.replace('_', " "))
    }
}

/// The page of one transcript. Each step shows the request, the real reply, and whether the
/// simulation matches.
pub fn recording_page(recording: &Recording, shell: &Shell<'_>) -> String {
    let transcript = &recording.transcript;
    let heads = STEP_HEAD.map(|head| text_tag("th", "", head).with("scope", "col"));
    let rows = transcript.steps.iter().map(|step| row(transcript, step, &recording.played));
    let head = tag("thead", "", [tag("tr", "", heads)]);
    let table = tag("table", "recorded", [head, tag("tbody", "", rows)]);
    let all = text_tag("a", "", ALL_EVIDENCE).with("href", "../index.html");
    let main = tag(
        "main",
        "handout site",
        [
            text_tag("p", "kicker", evidence_kicker(&capital(&version_text(transcript)))),
            text_tag("h1", "", recording.title()),
            text_tag("p", "hook", sentence(&transcript.establishes)),
            text_tag("p", "", setup_note(&transcript.server)),
            text_tag("p", "", replay_summary(&recording.played)),
            tag("p", "ways screen", [all]),
            tag("div", "wide", [table]),
        ],
    );
    page(shell, &recording.title(), &transcript.establishes, main)
}

fn row(transcript: &Transcript, step: &Step, played: &Replayed) -> Element {
    let node = step.node.as_ref().map(|node| text_tag("span", "quiet", format!(" {node}")));
    let mut answer = vec![text_tag("pre", "", reply_text(&transcript.system, &step.reply))];
    for event in &step.events {
        let said_later = later_event(&event.client, &event_text(&transcript.system, &event.what));
        answer.push(text_tag("pre", "quiet", said_later));
    }
    let differs = played.differences.iter().filter(|d| d.0 == step.line);
    let differs: Vec<Element> = differs.map(|d| text_tag("p", "", &d.1)).collect();
    let verdict = if differs.is_empty() { vec![plain(SAME)] } else { differs };
    tag(
        "tr",
        "",
        [
            text_tag("th", "", step.number.to_string()).with("scope", "row"),
            tag("td", "", [plain(&step.client)]).holding(node),
            tag("td", "", [text_tag("pre", "", request_text(&transcript.system, step))]),
            tag("td", "", answer),
            tag("td", "", verdict),
        ],
    )
    .with("id", format!("step-{}", step.number))
}

/// The evidence index: recorded servers, replay results, each system's rules with their sources,
/// and known deviations.
pub fn evidence_page(recordings: &[Recording], shell: &Shell<'_>) -> String {
    let mut all = Replayed::default();
    for recording in recordings {
        all.passed += recording.played.passed;
        all.failed += recording.played.failed;
        all.not_modelled += recording.played.not_modelled;
    }
    let mut rules: Vec<&'static Rules> = Vec::new();
    for group in
        Registry::standard().iter().flat_map(|system| system.rules()).chain([&RESOURCE_RULES])
    {
        if !rules.contains(&group) {
            rules.push(group);
        }
    }
    let deviations = deviations().map(|deviation| text_tag("li", "", deviation));
    let main = tag(
        "main",
        "handout site",
        [
            text_tag("h1", "", EVIDENCE_TITLE),
            text_tag("p", "hook", EVIDENCE_HOOK),
            text_tag("p", "", total_summary(recordings.len(), &all)),
            text_tag("h2", "", RECORDINGS),
        ],
    )
    .holding(folders(recordings))
    .holding([text_tag("h2", "", DEVIATIONS), tag("ul", "plain-list", deviations)])
    .holding([text_tag("h2", "", RULES)])
    .holding(rules.into_iter().map(|rules| rules_of(rules, recordings)));
    page(shell, EVIDENCE_TITLE, EVIDENCE_HOOK, main)
}

/// One section for each folder of transcripts, in their order.
fn folders(recordings: &[Recording]) -> Vec<Element> {
    let mut names: Vec<&str> = recordings.iter().map(Recording::folder).collect();
    names.dedup();
    // Recorded transcripts precede written ones, and main folders precede supplementary ones.
    names.sort_by_key(|name| (*name == BY_HAND, name.starts_with(MORE)));
    let section = |name: &&str| {
        let of_folder = || recordings.iter().filter(|r| r.folder() == *name);
        let versions = of_folder().next().map(|r| version_text(&r.transcript)).unwrap_or_default();
        let items = of_folder().map(|recording| {
            let to = format!("{}.html", recording.name);
            let link = text_tag("a", "", recording.title()).with("href", to);
            let told = transcript_summary(&recording.transcript.establishes, &recording.played);
            tag("li", "", [link, plain(told)])
        });
        let system = of_folder().next().map_or("", |first| &first.transcript.system);
        let folded = tag(
            "details",
            "",
            [text_tag("summary", "", folder_heading(name, system, &capital(&versions)))],
        );
        folded.holding([tag("ul", "", items)])
    };
    names.iter().map(section).collect()
}

fn rules_of(rules: &'static Rules, recordings: &[Recording]) -> Element {
    let item = |rule_ref: RuleRef| {
        let rule = rule_ref.rule;
        let badge = text_tag("strong", "badge", rule.basis.word());
        let place = text_tag("span", "quiet", rule.place);
        let mut item = vec![badge, plain(format!(" {} ", rule.says)), place];
        for steps in rule.steps {
            let name = whereabouts(steps);
            let known = recordings.iter().any(|r| r.name == steps.transcript);
            let to = format!("{}.html#step-{}", steps.transcript, steps.first);
            item.push(plain(", "));
            item.push(if known { text_tag("a", "", name).with("href", to) } else { plain(name) });
        }
        tag("li", "", item).with("id", anchor(&rule_ref))
    };
    let list = tag("ul", "rules-list", RuleRef::each(rules).map(item));
    tag("section", "", [text_tag("h3", "", rules.title), list])
}

/// Capitalises a text and ends it with a full stop.
fn sentence(text: &str) -> String {
    format!("{}.", capital(text.trim_end_matches('.')))
}

fn evidence_kicker(version: &str) -> String {
    format!("Recorded from {version}")
}

fn setup_note(server: &str) -> String {
    format!("Server setup: {server}.")
}

fn replay_summary(played: &Replayed) -> String {
    let Replayed { passed, failed, not_modelled, .. } = played;
    match failed + not_modelled {
        0 => format!(
            "The simulated servers pass all {passed} checks against recordings of real servers."
        ),
        _ => format!(
            "The simulated servers pass {passed} checks against recordings of real servers. They fail {failed} checks, and {not_modelled} checks are outside the model."
        ),
    }
}

fn total_summary(transcripts: usize, all: &Replayed) -> String {
    format!(
        "The build process for this page replayed {transcripts} transcripts against the simulated \
         servers. {}",
        replay_summary(all)
    )
}

/// A transcript's subject and its replay result.
fn transcript_summary(establishes: &str, played: &Replayed) -> String {
    let Replayed { passed, failed, not_modelled, .. } = played;
    let figures = match failed + not_modelled {
        0 => format!("{passed} the same"),
        _ => format!("{passed} the same, {failed} differ, {not_modelled} not modelled"),
    };
    format!(": {establishes} ({figures})")
}

fn folder_heading(name: &str, system: &str, version: &str) -> String {
    match name {
        BY_HAND => {
            "Written by hand from the documentation, because it could not be recorded".into()
        }
        name if name.starts_with(MORE) => format!("{version}: further edge cases"),
        _ => conformance::heading(system, version),
    }
}

fn later_event(client: &str, what: &str) -> String {
    format!("then, to {client}: {what}")
}

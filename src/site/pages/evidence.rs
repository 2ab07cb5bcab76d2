//! The evidence pages: an index of real-server recordings and simulated rules, and one page per
//! transcript.

use std::collections::BTreeSet;

use lockscope_conformance::{
    Replayed, Step, Transcript, deviations, event_text, heading, replay, reply_text, request_text,
    version_text,
};
use lockscope_core::run::RuleRef;
use lockscope_core::systems::{RESOURCE_RULES, Registry, Rules};
use lockscope_diagram::Element;
use lockscope_documents::evidence_links::{anchor, whereabouts};
use lockscope_documents::markup::{details, headed_table, row_heading, section};
use lockscope_documents::prose::{plain, tag, text_tag};
use lockscope_narrate::adversary::capital;

use super::elements::link;
use super::static_page::{Shell, page};

const EVIDENCE_TITLE: &str = "What real servers answered";
const EVIDENCE_HOOK: &str = "We sent the same requests to real servers and to the simulated ones, \
    and compared every reply. The build repeats that comparison.";
const RULES_LEAD: &str = "Each rule cites its evidence. A label marks those that we inferred.";
const DEVIATIONS: &str = "Known differences from real servers";
const RULES: &str = "The rules and their evidence";
const ALL_EVIDENCE: &str = "All recordings and rules";
const STEP_HEAD: [&str; 5] = ["Step", "Who", "Asked", "Answered", "Simulated"];
const SAME: &str = "the same";
/// The folder of transcripts that were written instead of recorded.
const BY_HAND: &str = "by-hand/";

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

    /// The system that answered, or `None` for a transcript that was written by hand.
    fn server(&self) -> Option<&str> {
        (!self.name.starts_with(BY_HAND)).then_some(&self.transcript.system)
    }

    /// The server's name and version, without that of its package.
    fn version(&self) -> String {
        version_text(&self.transcript).split(" (").next().unwrap_or_default().into()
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
    let rows = transcript.steps.iter().map(|step| row(transcript, step, &recording.played));
    let table = headed_table("recorded", &STEP_HEAD, rows);
    let all = link(ALL_EVIDENCE, "../index.html");
    let main = tag(
        "main",
        "handout site",
        [
            text_tag("p", "kicker", origin(recording)),
            text_tag("h1", "", recording.title()),
            text_tag("p", "hook", sentence(&transcript.establishes)),
            text_tag("p", "", format!("Server setup: {}.", transcript.server)),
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
        let what = event_text(&transcript.system, &event.what);
        answer.push(text_tag("pre", "quiet", format!("then, to {}: {what}", event.client)));
    }
    let differs = played.differences.iter().filter(|d| d.0 == step.line);
    let differs: Vec<Element> = differs.map(|d| text_tag("p", "", &d.1)).collect();
    let verdict = if differs.is_empty() { vec![plain(SAME)] } else { differs };
    tag(
        "tr",
        "",
        [
            row_heading(&step.number.to_string()),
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
    let mut rules: Vec<&'static Rules> = Vec::new();
    for group in
        Registry::standard().iter().flat_map(|system| system.rules()).chain([&RESOURCE_RULES])
    {
        if !rules.contains(&group) {
            rules.push(group);
        }
    }
    let deviations = deviations().map(|deviation| text_tag("li", "", deviation));
    let mut servers = Vec::from_iter(recordings.iter().map(Recording::server));
    let mut seen = BTreeSet::new();
    servers.retain(|server| seen.insert(*server));
    servers.sort_by_key(Option::is_none);
    let summaries = servers.into_iter().map(|server| server_summary(server, recordings));
    let deviations = details("", DEVIATIONS, [tag("ul", "plain-list", deviations)]);
    let recorded = recordings.iter().filter(|recording| recording.server().is_some());
    let checks: usize = recorded.map(|one| one.played.passed + one.played.failed).sum();
    let parts = [
        text_tag("h1", "", EVIDENCE_TITLE),
        text_tag("p", "lead", format!("{EVIDENCE_HOOK} It covers {checks} checks.")),
        tag("div", "servers", summaries),
        text_tag("h2", "", RULES),
        text_tag("p", "quiet", RULES_LEAD),
    ];
    let rules = rules
        .into_iter()
        .enumerate()
        .map(|(index, rules)| rules_of(rules, &format!("rules-{}", index + 1), recordings));
    let main =
        tag("main", "home site evidence-page", parts).holding([tag("div", "rule-groups", rules)]);
    page(shell, EVIDENCE_TITLE, EVIDENCE_HOOK, main.holding([deviations]))
}

/// What was compared with one kind of server, and its transcripts in a fold.
fn server_summary(server: Option<&str>, recordings: &[Recording]) -> Element {
    let own = Vec::from_iter(recordings.iter().filter(|recording| recording.server() == server));
    let (mut all, mut versions) = (Replayed::default(), BTreeSet::new());
    for recording in &own {
        all.passed += recording.played.passed;
        all.failed += recording.played.failed;
        all.not_modelled += recording.played.not_modelled;
        versions.insert(recording.version());
    }
    let names = BTreeSet::from_iter(versions.iter().filter_map(|text| text.split(' ').next()));
    let names = Vec::from_iter(names).join(" and ");
    let about = server.map_or("Not recorded".into(), |system| heading(system, &names));
    let (title, topics) = about.split_once(": ").unwrap_or((&about, ""));
    let covers = if topics.is_empty() { String::new() } else { format!(" They cover {topics}.") };
    let source = match server {
        Some(_) => format!("Recorded from {}.", Vec::from_iter(versions).join(", ")),
        None => "We wrote these from the documentation, because we could not record them.".into(),
    };
    let items = own.iter().map(|recording| {
        let title = link(recording.title(), format!("{}.html", recording.name));
        let version = text_tag("span", "quiet", recording.version());
        let about = text_tag("span", "", sentence(&recording.transcript.establishes));
        tag("li", "", [title, version, about])
    });
    let class = if server.is_some() { "" } else { "is-written" };
    let parts = [
        // The one line that a reader compares between the servers' cards.
        text_tag("p", "lead", format!("{} of {} checks pass", all.passed, all.passed + all.failed)),
        text_tag("p", "quiet", source + &covers),
        details("", &format!("{} transcripts", own.len()), [tag("ul", "", items)]),
    ];
    section(class, title, parts)
}

/// A system's rules. They show while the address names the list or one of them, because a
/// `details` element does not open for an address in every browser.
fn rules_of(rules: &'static Rules, id: &str, recordings: &[Recording]) -> Element {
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
            item.push(if known { link(name, to) } else { plain(name) });
        }
        tag("li", "", item).with("id", anchor(&rule_ref))
    };
    let list = tag("ul", "rules-list", RuleRef::each(rules).map(item));
    let title = tag("h3", "", [link(rules.title, format!("#{id}"))]);
    tag("section", "rule-group", [title, list]).with("id", id)
}

/// Capitalises a text and ends it with a full stop.
fn sentence(text: &str) -> String {
    format!("{}.", capital(text.trim_end_matches('.')))
}

fn origin(recording: &Recording) -> String {
    match recording.server() {
        Some(_) => format!("Recorded from {}", recording.version()),
        None => "Written by hand from the documentation".into(),
    }
}

fn replay_summary(played: &Replayed) -> String {
    let Replayed { passed, failed, not_modelled, .. } = played;
    match failed + not_modelled {
        0 => format!("The simulation passes all {passed} checks."),
        _ => format!(
            "The simulation passes {passed} checks and fails {failed}. Another {not_modelled} are outside the model."
        ),
    }
}

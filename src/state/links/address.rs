//! Routing: parses and builds the URL fragment that identifies a page, run and position.

use lockscope_core::run::link::decode;
use lockscope_core::run::{Link, RunKey};
use lockscope_lesson::{Lesson, Level, RACE_VIEW};

use super::open_link::nodes;
use crate::stage::{PictureChoice, View};
use crate::story::script::Content;
use crate::{Destination, State, own_edits};

/// The prefix that marks a view name in a URL as a node's perspective.
const AS: &str = "as-";

/// The destination of a URL.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "the page holds only one route")]
pub enum Route {
    /// The list of lessons.
    Home,
    /// A lesson.
    Lesson {
        /// The lesson's id.
        id: String,
        /// The destination within the lesson.
        place: Destination,
    },
    /// An unrecognised fragment.
    Unknown(String),
}

impl Route {
    /// Parses a URL fragment, with or without its `#`.
    pub fn parse(hash: &str) -> Route {
        let text = hash.strip_prefix('#').unwrap_or(hash);
        if text.is_empty() || text == "/" {
            return Route::Home;
        }
        let Some(reading) = Link::read(text) else { return Route::Unknown(decode(text)) };
        let edition = reading.edition();
        let (link, mut unread) = (reading.link, reading.unread);
        let perspective = link.view.as_deref().and_then(|v| v.strip_prefix(AS)).map(String::from);
        let picture = match link.view.as_deref() {
            Some("topology") => Some(PictureChoice::Front(View::Cluster)),
            Some(word) => PictureChoice::named(word),
            None => None,
        };
        if let Some(view) = link.view.as_deref()
            && picture.is_none()
            && perspective.is_none()
            && view != RACE_VIEW
        {
            unread.push(format!("view={view}"));
        }
        let word = link.level.as_deref();
        let level = Level::ALL.into_iter().find(|l| Some(l.word()) == word);
        if let (Some(word), None) = (word, level) {
            unread.push(format!("level={word}"));
        }
        let place = Destination {
            own_file: link.own_file,
            edition,
            variant: link.variant,
            edits: link.edits,
            short: reading.short,
            seed: link.seed,
            event: link.event,
            time: link.time,
            part: link.part,
            // The topology belonged to the workbench.
            workbench: link.workbench || link.view.as_deref() == Some("topology"),
            every_message: link.workbench && link.view.is_none() || perspective.is_some(),
            present: link.present,
            race: link.view.as_deref() == Some(RACE_VIEW),
            picture,
            perspective,
            level,
            mark: reading.mark,
            unread,
        };
        Route::Lesson { id: link.lesson, place }
    }

    /// The fragment that leads to this state, with its `#`. Open-ended faults end at the playhead.
    pub fn of(state: &State) -> String {
        match state.edits_so_far() {
            Some((edits, run)) => Route::with_edits(state, &edits, run.hash()),
            None => Route::to_carry_on(state),
        }
    }

    /// The same for the learner's own return. A fault that has just begun stays open-ended.
    pub fn to_carry_on(state: &State) -> String {
        Route::with_edits(state, state.edits(), state.show().hash())
    }

    fn with_edits(state: &State, edits: &[String], hash: u64) -> String {
        let head = state.head();
        let time = (head != state.show().head(head.event)).then_some(head.at);
        Link { time, ..link(state, edits, head.event) }
            .write(&nodes(state.lesson(), state.variant()), hash)
    }

    /// The fragment of the start of a lesson's story. It follows the lesson to later editions,
    /// unless this edition is already outdated.
    pub fn story_of(lesson: &Lesson) -> String {
        let edition = lesson.newest_edition.map(|_| lesson.edition);
        // A link that names no part would open the race.
        let part = lesson.race.as_ref().map(|_| Content::Opening.id(lesson));
        Link { lesson: lesson.id.clone(), edition, part, ..Link::default() }.write_plain()
    }
}

pub(crate) fn link(state: &State, edits: &[String], event: Option<u32>) -> Link {
    let lesson = state.lesson();
    let variant = lesson.variants.get(state.variant());
    // A link that names neither run nor event opens the run and event of its slide.
    let rewound = event.is_none() && (state.story.slide() > 0 || state.slide().event.is_some());
    // In a lesson with a race, such a link opens the race.
    let needed = rewound || lesson.race.is_some();
    let named = variant.filter(|_| needed || state.variant() > 0 || state.story.level().is_some());
    let seed = lesson.scenario.seed;
    let link = Link {
        lesson: lesson.id.clone(),
        own_file: state.current.own_file().is_some(),
        variant: named.map(|v| v.name.clone()),
        level: state.story.level().map(|l| l.word().into()),
        seed: (seed != state.current.own_seed()).then_some(seed),
        event,
        edits: (edits != own_edits(lesson, state.variant())).then(|| edits.to_vec()),
        present: state.page.is_presenting(),
        workbench: state.workbench.is_open(),
        part: (state.story.slide() > 0).then(|| state.slide().content.id(lesson)),
        view: view_word(state),
        ..Link::default()
    };
    if lesson.has_editions() && !link.own_file { link.of_edition(lesson.edition) } else { link }
}

/// The value of a link's `view`. `None` for the lesson's own picture.
fn view_word(state: &State) -> Option<String> {
    if let Some(perspective) = &state.workbench.selection().perspective {
        return Some(format!("{AS}{}", state.show().run.names().node(perspective.node).id));
    }
    if !state.shows_tools() || state.stage.view() == View::Timing {
        return state.picture_word().map(String::from);
    }
    // Addresses of the workbench name no view for the dense diagram, and call the cluster the topology.
    match state.stage.front() {
        View::Diagram => (!state.workbench.every_message()).then(|| "diagram".into()),
        _ => Some("topology".into()),
    }
}

/// The checksum of the texts that a link carries. It shows whether the link was cut off or changed.
pub fn checksum(texts: &[String]) -> String {
    let key = RunKey { variant: texts.join("\0"), ..RunKey::default() };
    format!("{:08x}", key.id() as u32)
}

/// Whether a full URL names the computer that opens it.
pub fn is_local(url: &str) -> bool {
    let authority = url.split('/').nth(2).unwrap_or_default();
    let host = authority.split(':').next().unwrap_or_default();
    matches!(host, "localhost" | "127.0.0.1" | "0.0.0.0") || authority.starts_with("[::1]")
}

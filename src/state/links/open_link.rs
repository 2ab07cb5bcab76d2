//! Builds a lesson's initial state from a link, and reports the link's unusable parts.

use lockscope_core::run::link::{Integrity, RULES, VERSION, run_mark};
use lockscope_core::run::{MOST_EDITS, lengthen, node_ids};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{Lesson, Level};

use crate::current_run::CurrentRun;
use crate::current_run::shown_run::{ShownRun, own_edits};
use crate::page::Page;
use crate::sandbox::setups::add_linked_variant;
use crate::saved_work::Work;
use crate::saved_work::lesson_work::SavedWork;
use crate::stage::{PictureChoice, Playhead, Stage};
use crate::story::script::Script;
use crate::story::{Story, Tasks};
use crate::workbench::Workbench;
use crate::{State, strings};

/// A link's destination within a lesson.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Destination {
    /// Whether the lesson comes from the user's own file.
    pub own_file: bool,
    /// The lesson's edition, or `None` for the newest.
    pub edition: Option<u32>,
    /// The variant's name, unless it is the first variant.
    pub variant: Option<String>,
    /// All edits, if they differ from the variant's own.
    pub edits: Option<Vec<String>>,
    /// The edits in compact encoding. Decoding requires the lesson's nodes.
    pub short: Option<String>,
    /// The seed, if it differs from the lesson's.
    pub seed: Option<u64>,
    /// The last event that has happened.
    pub event: Option<u32>,
    /// The playhead's time, if it stands between that event and the next.
    pub time: Option<Micros>,
    /// The position in the story.
    pub part: Option<String>,
    /// Whether the workbench is open.
    pub workbench: bool,
    /// Whether the workbench shows the dense diagram.
    pub every_message: bool,
    /// Whether the class view is on.
    pub present: bool,
    /// Whether the link asks for the race. `edits` are then the faults of all designs.
    pub race: bool,
    /// The picture, unless the link leaves that to the lesson.
    pub picture: Option<PictureChoice>,
    /// The node whose perspective to show.
    pub perspective: Option<String>,
    /// The task, or `None` for the story.
    pub level: Option<Level>,
    /// The result of the link's version and integrity check.
    pub mark: Integrity,
    /// Unrecognised parts of the link.
    pub unread: Vec<String>,
}

impl Destination {
    fn asks_for_tools(&self) -> bool {
        self.workbench || self.perspective.is_some()
    }

    /// Whether the page needs the workbench's code to show this destination.
    pub fn needs_workbench(&self) -> bool {
        self.asks_for_tools() || self.level.is_some()
    }
}

impl State {
    /// Opens a lesson. Skips and reports the parts of the link that do not apply.
    ///
    /// # Errors
    /// Explains why the lesson itself cannot run.
    pub fn open(mut lesson: Lesson, place: &Destination) -> Result<State, String> {
        let is_sandbox = lesson.id == SANDBOX && !place.own_file;
        let linked = place.variant.as_ref().filter(|_| is_sandbox);
        let refusal = linked.and_then(|name| add_linked_variant(&mut lesson, name).err());
        // The rest of the link describes the refused run.
        let place = if refusal.is_some() { &Destination::default() } else { place };
        let mut state = State::open_without_workbench(lesson, place)?;
        if let Some(refusal) = refusal {
            state.page.add_link_note(refusal);
        }
        state.workbench.load_logic();
        if let Some(id) = &place.perspective {
            state.look_through(id);
        }
        state.lay_out();
        Ok(state)
    }

    /// Like [`State::open`], for a destination that does not [need the workbench](Destination::needs_workbench).
    ///
    /// # Errors
    /// Explains why the lesson itself cannot run.
    pub fn open_without_workbench(lesson: Lesson, place: &Destination) -> Result<State, String> {
        let mut notes = Vec::new();
        let (variant, level) = wanted(&lesson, place, &mut notes);
        let edits = edits_of(&lesson, variant, place, &mut notes);
        let current = CurrentRun::open(lesson, variant, edits, place.seed, &mut notes)?;
        notes_on(place, current.show(), &mut notes);
        let lesson = current.lesson();
        let tasks = Tasks::opened_at(lesson, level);
        let mut state = State {
            story: Story::new(lesson, Script::of(lesson, current.written()), tasks),
            stage: Stage::new(playhead(current.show(), place)),
            workbench: Workbench::new(
                place.asks_for_tools() && !place.present,
                place.every_message,
            ),
            work: Work::default(),
            page: Page::new(notes, place.present),
            current,
        };
        state.open_story(place);
        state.open_picture(place.picture);
        state.lay_out();
        Ok(state.recall(SavedWork::default(), &[]))
    }

    /// Switches to the perspective of the node with this id, if it exists.
    fn look_through(&mut self, id: &str) {
        match self.show().run.names().find(id) {
            Some(node) => self.see_as(Some(node)),
            None => self.page.add_link_note(strings::no_node(id)),
        }
    }
}

/// The playhead that a link asks for. If its time and its event disagree, the event counts.
fn playhead(show: &ShownRun, place: &Destination) -> Playhead {
    let at_event = show.head(place.event);
    let at_time = place.time.map(|time| show.head_at(time));
    at_time.filter(|head| place.event.is_none() || head.event == at_event.event).unwrap_or(at_event)
}

/// The variant and the task that a link asks for.
fn wanted(lesson: &Lesson, place: &Destination, notes: &mut Vec<String>) -> (usize, Option<Level>) {
    let level = place.level.filter(|level| lesson.task(*level).is_some());
    if let (Some(missing), None) = (place.level, level) {
        notes.push(strings::no_task(missing));
    }
    let find = |name: &String| lesson.variant_index(name);
    let named = place.variant.as_ref().map(|name| (name, find(name)));
    if let Some((name, None)) = named {
        let known = lockscope_core::sim::list(lesson.variants.iter().map(|v| v.name.as_str()));
        notes.push(strings::no_run(name, &known));
    }
    let task = level.and_then(|l| lesson.task(l)).and_then(|(_, task)| find(&task.variant));
    (named.and_then(|n| n.1).or(task).unwrap_or(0), level)
}

/// Decodes a link's edits and skips the undecodable ones.
fn edits_of(
    lesson: &Lesson,
    variant: usize,
    place: &Destination,
    notes: &mut Vec<String>,
) -> Vec<String> {
    let own = || own_edits(lesson, variant);
    if let Some(edits) = &place.edits {
        return within(edits.clone(), notes);
    }
    let Some(short) = &place.short else { return own() };
    if matches!(place.mark, Integrity::Version(_)) {
        // Another version may use a different encoding.
        notes.push(strings::EDITS_OF_OTHER_VERSION.into());
        return own();
    }
    let read = lengthen(short, &nodes(lesson, variant));
    let all = read.len();
    let mut edits = Vec::new();
    for (index, edit) in read.into_iter().enumerate() {
        match edit {
            Ok(edit) => edits.push(edit),
            Err(why) => notes.push(strings::edit_unread(index + 1, all, &why)),
        }
    }
    let edits = within(edits, notes);
    // If no edit decodes, fall back to the lesson's own.
    if edits.is_empty() && all > 0 { own() } else { edits }
}

/// Truncates the edits to the limit per run.
fn within(mut edits: Vec<String>, notes: &mut Vec<String>) -> Vec<String> {
    if edits.len() > MOST_EDITS {
        edits.truncate(MOST_EDITS);
        notes.push(strings::too_many_edits(MOST_EDITS));
    }
    edits
}

/// Adds the link warnings that do not concern edits, most important first.
fn notes_on(place: &Destination, show: &ShownRun, notes: &mut Vec<String>) {
    let same = |run: [u8; 4]| run == run_mark(show.hash());
    let first = match place.mark {
        Integrity::Unmarked => None,
        Integrity::Damaged => Some(strings::LINK_DAMAGED.to_string()),
        Integrity::Version(version) if version > VERSION => {
            Some(strings::newer_link(version, VERSION))
        }
        Integrity::Version(version) => Some(strings::older_link(version, VERSION)),
        Integrity::Whole { rules, run } if rules != RULES => {
            Some(strings::other_rules(rules, RULES, same(run)))
        }
        // An earlier note about skipped parts already explains a different run.
        Integrity::Whole { run, .. } if !same(run) && notes.is_empty() => {
            Some(strings::LESSON_CHANGED.into())
        }
        Integrity::Whole { .. } => None,
    };
    if place.event.is_some_and(|e| Some(e) > show.last()) {
        notes.push(strings::BEYOND_THE_END.into());
    }
    if !place.unread.is_empty() {
        notes.push(strings::parts_unread(&place.unread));
    }
    if let Some(words) = first {
        notes.insert(0, words);
    }
}

/// A variant's node ids. Links refer to nodes by their index in this list.
pub(crate) fn nodes(lesson: &lockscope_lesson::Lesson, variant: usize) -> Vec<String> {
    let scenario = lesson.variants.get(variant).map(|v| lesson.scenario_of(v));
    scenario.map_or_else(Vec::new, |s| node_ids(&s, &Registry::standard()))
}

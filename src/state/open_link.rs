//! Builds a lesson's initial state from a link, and reports the link's unusable parts.

use std::rc::Rc;

use lockscope_core::run::link::{Integrity, RULES, VERSION, run_mark};
use lockscope_core::run::{MOST_EDITS, Run, lengthen, node_ids};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::Registry;
use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{Lesson, Level};
use lockscope_player::Player;

use super::State;
use super::announcer::Announcement;
use super::model::{
    Answers, DebatePosition, Editing, Notices, Presenter, Selection, Story, Tasks, Tools, View,
    Work,
};
use super::playhead::Playhead;
use super::sandbox::add_linked_variant;
use super::saved_work::SavedWork;
use super::script::Script;
use super::shown_run::{ShownRun, own_edits, simulated};
use super::tasks::given;
use super::workbench_logic::WORKBENCH_LOGIC;
use crate::strings;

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
    /// The view to show.
    pub view: View,
    /// Whether the link names that view. Otherwise the lesson chooses.
    pub names_view: bool,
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
        state.notices.notes.extend(refusal);
        state.logic = Some(&WORKBENCH_LOGIC);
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
    pub fn open_without_workbench(
        mut lesson: Lesson,
        place: &Destination,
    ) -> Result<State, String> {
        let mut notes = Vec::new();
        let (variant, level) = wanted(&lesson, place, &mut notes);
        let mut edits = edits_of(&lesson, variant, place, &mut notes);
        let written = Rc::new(written(&lesson));
        let own_seed = lesson.scenario.seed;
        lesson.scenario.seed = place.seed.unwrap_or(own_seed);
        let (show, wrong) = ran(&lesson, variant, &mut edits, &written, &mut notes)?;
        let head = playhead(&show, place);
        notes_on(place, &show, &mut notes);
        let mut state = State {
            workbench: place.asks_for_tools() && !place.present,
            logic: None,
            story: Story::at_start(Script::of(&lesson, &written)),
            answers: Answers::none(&lesson),
            tools: Tools { every_message: place.every_message, ..Tools::default() },
            dialog: None,
            playback: Player::stopped_at(head),
            editing: Editing { wrong, ..Editing::default() },
            work: Work::default(),
            tasks: Tasks {
                level,
                given: given(&lesson, level),
                solved: vec![false; lesson.tasks.len()],
                // A link cannot say who found the solution that it holds.
                shown_solution: level.and_then(|level| lesson.task(level)).is_some_and(
                    |(_, task)| task.solution.iter().all(|edit| edits.contains(&edit.text)),
                ),
            },
            presenter: Presenter { present: place.present, ..Presenter::default() },
            notices: Notices { notes, spoken: (0, Announcement::Moving), notice: None },
            selection: Selection::default(),
            debate: DebatePosition::default(),
            trial: None,
            lesson: Rc::new(lesson),
            own_file: None,
            variant,
            edits,
            written,
            show: Rc::new(show),
            stage: Default::default(),
            head,
            program: ProcId(0),
            own_seed,
            comparison: None,
        };
        state.open_story(place);
        let is_chosen = place.names_view || place.view == View::Cluster;
        state.selection.view = if is_chosen { place.view } else { state.lessons_view() };
        let asks_for_timing = state.asks_for_timing() && !is_chosen;
        state.change_timing(|timing| timing.is_shown = asks_for_timing);
        state.work.branch = state.run_key().id();
        state.lay_out();
        Ok(state.recall(SavedWork::default(), &[]))
    }

    /// Switches to the perspective of the node with this id, if it exists.
    fn look_through(&mut self, id: &str) {
        match self.show.run.names().nodes.iter().position(|n| n.id == id) {
            Some(node) => self.see_as(Some(ProcId(node as u16))),
            None => self.notices.notes.push(strings::no_node(id)),
        }
    }
}

/// The playhead that a link asks for. If its time and its event disagree, the event counts.
fn playhead(show: &ShownRun, place: &Destination) -> Playhead {
    let at_event = show.head(place.event);
    let at_time = place.time.map(|time| show.head_at(time));
    at_time.filter(|head| place.event.is_none() || head.event == at_event.event).unwrap_or(at_event)
}

type LinkText = [Option<Rc<Run>>];

/// The runs that the beats are written for, by variant.
fn written(lesson: &Lesson) -> Vec<Option<Rc<Run>>> {
    let is_told = |name: &str| {
        lesson.beats.iter().any(|b| b.variant == name || b.beside.as_deref() == Some(name))
            || lesson
                .predictions
                .iter()
                .any(|p| p.variant == name || lesson.changed_run(p) == Some(name))
    };
    let written = lesson.variants.iter().enumerate().map(|(i, v)| {
        let run = || simulated(lesson, i, &own_edits(lesson, i)).ok().map(Rc::new);
        is_told(&v.name).then(run).flatten().inspect(|run| lesson.story_terms.attach_to(run))
    });
    written.collect()
}

/// Runs a variant and drops invalid edits. Also returns the last invalid edit with its error.
fn ran(
    lesson: &Lesson,
    variant: usize,
    edits: &mut Vec<String>,
    written: &LinkText,
    notes: &mut Vec<String>,
) -> Result<(ShownRun, Option<(String, String)>), String> {
    let mut wrong = None;
    let mut own = false;
    loop {
        match ShownRun::of(lesson, variant, edits, written) {
            Ok(show) => return Ok((show, wrong)),
            Err((index, words)) if index < edits.len() => {
                let edit = edits.remove(index);
                notes.push(strings::edit_left_out(&edit, &words));
                wrong = Some((edit, words));
                // If no edit is valid, fall back to the lesson's own. Do so only once, so that
                // invalid lesson edits stay dropped.
                if edits.is_empty() && !std::mem::replace(&mut own, true) {
                    *edits = own_edits(lesson, variant);
                }
            }
            Err((_, words)) => return Err(words),
        }
    }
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

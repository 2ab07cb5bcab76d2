//! The lesson page's state, actions and reducer, without browser dependencies.

pub mod address;
pub mod announcer;
pub mod branches;
pub mod cards;
pub mod comparison;
pub mod debate;
pub mod drag;
pub mod faults;
pub mod history;
pub mod keyboard;
pub mod live_verdict;
pub mod moment_cache;
pub(super) mod open;
pub mod playback;
pub mod presenter;
pub mod saved_format;
pub mod saved_store;
pub mod saved_work;
pub mod selection;
pub mod settings;
pub mod shown_run;
pub mod story;
pub mod tasks;
pub mod threshold;

use std::rc::Rc;

use super::strings;
use crate::lesson::{Class, Lesson, Level};
use crate::run::{Branch, Run};
use crate::sim::{Micros, ProcId};
use announcer::Announcement;
use branches::{Sort, Verdicts};
use cards::Cards;
use comparison::{Against, Comparison};
use debate::{DebatePosition, Trial};
use drag::{Drag, Number};
pub use faults::Fault;
pub use history::{MOST_UNDO, Snapshot};
pub use open::{Destination, own_edits};
use presenter::{HandCount, HandCountChange};
use saved_work::SavedWork;
use selection::{SelectAction, Selection};
use shown_run::{Playhead, ShownRun, StepSize, picture};
use tasks::{CommittedAnswer, ResourceOutcome};
use threshold::ThresholdResult;

/// The event limit for a threshold search, which blocks the page while it simulates hundreds of
/// runs.
const MOST_SOUGHT: usize = 4_000;
/// The playback speeds, in quarters of normal speed.
pub const SPEEDS: [u32; 5] = [1, 2, 4, 8, 16];

/// Everything about an open lesson.
#[derive(Clone, Debug)]
pub struct State {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The current task, or `None` for the story.
    pub level: Option<Level>,
    /// For each task step, whether the task's initial run completes it.
    pub given: Vec<bool>,
    /// Whether each task is solved, by index. The page announces each success once.
    pub solved: Vec<bool>,
    /// The beat that the learner was moving to when a question intervened.
    pub toward: Option<usize>,
    /// The learner requested the shown solution instead of finding it.
    pub shown_solution: bool,
    /// The variant that the learner started from. The variant determines the clients.
    pub variant: usize,
    /// All edits of the run on screen, the variant's own first.
    pub edits: Vec<String>,
    /// The runs that the beats were written for, by variant; none for a variant without beats.
    pub written: Rc<Vec<Option<Rc<Run>>>>,
    /// The run on screen.
    pub show: Rc<ShownRun>,
    /// The playhead.
    pub head: Playhead,
    /// Counts the changes of `head` that did not come from playing.
    pub jumps: u32,
    /// The last jump led to another time in another run.
    pub elsewhere: bool,
    /// The latest time that the learner has seen in this run. The scrubber's thumbnail hides the
    /// rest.
    pub seen: Micros,
    /// Playback is running.
    pub playing: bool,
    /// The step size of the transport buttons.
    pub size: StepSize,
    /// The playback speed, in quarters of normal speed.
    pub speed: u32,
    /// Whether playback stops at beats as well as questions.
    pub stop_at_beats: bool,
    /// The reason why playback stopped automatically.
    pub stopped: Option<&'static str>,
    /// A beat that the learner opened although this run does not reach it.
    pub turned: Option<usize>,
    /// The beat that the learner opened and has not left. Several beats can share an event.
    pub told: Option<usize>,
    /// The committed answer to each prediction.
    pub said: Vec<Option<CommittedAnswer>>,
    /// The learner's observation at the resource, for each prediction that asks for one.
    pub looked: Vec<Option<ResourceOutcome>>,
    /// The predictions whose observation question the learner skipped.
    pub skipped: Vec<usize>,
    /// The progress of card sorting.
    pub cards: Cards,
    /// The learner's position in the debate.
    pub hearing: DebatePosition,
    /// The label on the current design, with the attack outcomes.
    pub trial: Option<Rc<Trial>>,
    /// The node whose program is shown.
    pub program: ProcId,
    /// The lesson's original seed. The `lesson` field carries the current run's seed.
    pub own_seed: u64,
    /// The saved work, which outlives the page.
    pub kept: Rc<SavedWork>,
    /// The branch on screen.
    pub branch: u64,
    /// The branch that the last nudge created. The next nudge replaces it.
    pub fresh: Option<u64>,
    /// The branch that was just deleted.
    pub deleted: Option<Branch>,
    /// The id of a run that could not be put on screen, and why.
    pub unopened: Option<(u64, String)>,
    /// The cached verdicts of branches.
    pub verdicts: Verdicts,
    /// Counts the changes that need saving.
    pub keeps: u32,
    /// The open comparison of two runs.
    pub versus: Option<Rc<Comparison>>,
    /// Problems with the opened link, one sentence each.
    pub notes: Vec<String>,
    /// The invalid edit and its error message.
    pub wrong: Option<(String, String)>,
    /// The open result of a threshold search.
    pub found: Option<Rc<ThresholdResult>>,
    /// The drag in progress.
    pub hold: Option<Drag>,
    /// The value that keys or buttons are nudging. Consecutive nudges form one undo step.
    pub nudged: Option<Number>,
    /// The pending text in a time field, and whether it was rejected.
    pub typed: Option<(Number, String, bool)>,
    /// The undo stack, newest last.
    pub past: Vec<Snapshot>,
    /// The redo stack, newest last.
    pub future: Vec<Snapshot>,
    /// The latest screen reader announcement. The counter distinguishes identical announcements.
    pub spoken: (u32, Announcement),
    /// A short-lived visible notice.
    pub notice: Option<&'static str>,
    /// Presenter mode is on.
    pub present: bool,
    /// The class's vote counts for each prediction.
    pub tallies: Vec<HandCount>,
    /// The prediction that a class is voting on.
    pub vote: Option<usize>,
    /// The screen is black.
    pub blank: bool,
    /// The selection, view and perspective.
    pub look: Selection,
}

/// Everything that can happen to a [`State`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Action {
    Width(i32),
    Play,
    Pause,
    /// Playback passed this event.
    Reached(u32),
    /// Playback reached an event where it stops.
    Arrived(u32),
    /// Playback paused at this time, between two events.
    Rested(Micros),
    Seek(Micros),
    GoTo(Option<u32>),
    Step(StepSize, bool),
    Start,
    End,
    Beat(usize),
    Size(StepSize),
    Speed(u32),
    StopAtBeats(bool),
    Program(ProcId),
    Defend(usize),
    Break(Fault),
    Add(String),
    Remove(usize),
    /// Starts dragging an edge of a pause.
    Grab(Number),
    /// Drags to this y coordinate. The flag requests millisecond precision.
    Drag(i32, bool),
    LetGo,
    /// Cancels the drag and restores the previous state.
    Cancel,
    /// Changes an edit's time value by this many microseconds.
    Nudge(Number, i64),
    /// Updates the pending text of a time field.
    Type(Number, String),
    /// Applies the typed value.
    Enter(Number),
    /// Finds the threshold duration of the edit with this index. `None` closes the result.
    Find(Option<usize>),
    /// Shows the run with these edits at this event.
    Open(Vec<String>, u32),
    Variant(usize),
    Undo,
    Redo,
    Commit(usize, CommittedAnswer),
    /// Selects a node and announces it.
    Select(ProcId),
    /// Shows and announces a notice.
    Notice(&'static str),
    /// Hides the notice.
    Seen,
    /// Blanks or restores the screen.
    Blank(bool),
    /// Enters presenter mode.
    Present,
    /// Leaves the vote, or else presenter mode.
    Leave,
    /// Moves to the next or previous beat in presenter mode, unless a vote comes first.
    Turn(bool),
    /// Updates the vote tally.
    Count(HandCountChange),
    /// Records the learner's observation at the resource.
    Look(usize, ResourceOutcome),
    /// Switches to a task or to the story.
    Level(Option<Level>),
    /// Puts a task's solution in place of the edits.
    Solve,
    /// Runs a variant that the current text links to. The text stays.
    Follow(usize),
    /// Moves forward or back in the story, and switches runs if needed.
    Next(bool),
    /// Changes the selection, the “why?” query, the view or the perspective.
    See(SelectAction),
    /// Sends a token to the resource by hand.
    Send(i64),
    /// Puts a card on top.
    Deal(usize),
    /// Puts the card on top into a tray.
    Sort(Class),
    /// Leaves the cards or the debate, and resumes the story.
    Story,
    /// Opens a debate point with one of its runs.
    Point(usize, usize),
    /// Opens or closes the table of all claims.
    AllClaims(bool),
    /// Pins the label on the design on screen.
    PinLabel,
    /// Runs the next attack against the labelled design.
    TryAttack,
    /// Shows an attack against the current design.
    ShowAttack(usize),
    /// Dismisses the notes about the link.
    Heard,
    /// Puts a branch on screen.
    Branch(u64),
    /// Gives a branch a name.
    Rename(u64, String),
    /// Deletes a branch.
    Delete(u64),
    /// Brings back the branch that was deleted last.
    Revive,
    /// Merges saved work from another tab or a file.
    TakeOver(Rc<SavedWork>),
    /// Clears the learner's answers and solved tasks.
    Forget,
    /// Compares the current run with another. `None` closes the comparison.
    Compare(Option<Against>),
    /// Puts one of the two compared runs on screen.
    Side(usize),
}

impl State {
    /// The state after an action.
    #[must_use]
    pub fn after(&self, action: Action) -> State {
        let mut next = self.clone();
        let sort = Sort::of(&action, self);
        if !(next.present && next.asks_first(&action)) {
            next.take(action);
        }
        // A new run invalidates the selection and the time seen so far.
        let same = Rc::ptr_eq(&next.show.run, &self.show.run);
        if !same {
            next.look_anew();
        }
        if next.jumps != self.jumps {
            next.elsewhere = !same && next.head.at != self.head.at;
        }
        next.seen = if same { self.seen } else { Micros::ZERO }.max(next.head.at);
        next.ask_to_look(self);
        next.notice_the_goal();
        next.keep_label();
        next.keep_up(self, sort);
        next
    }

    fn take(&mut self, action: Action) {
        self.settle(&action);
        self.settle_cards(&action);
        match action {
            Action::Width(width) => {
                let mut show = (*self.show).clone();
                show.picture = Rc::new(picture(&show.run, width));
                self.show = Rc::new(show);
                self.jumps += 1;
            }
            Action::Play => self.play(),
            Action::Pause => self.playing = false,
            Action::Reached(event) => self.reach(event),
            Action::Arrived(event) => self.arrive(event),
            Action::Rested(at) => self.head.at = self.head.at.max(at.min(self.show.run.end)),
            Action::Seek(at) => {
                self.jump(self.show.head_at(at));
                self.say(Announcement::Moving);
            }
            Action::GoTo(event) => self.go_to(event),
            Action::Step(size, forward) => self.step(size, forward),
            Action::Start => self.jump_and_say(Playhead::default()),
            Action::End => self.jump_and_say(self.show.end()),
            Action::Beat(beat) => self.turn(beat),
            Action::Next(forward) => self.turn_story(forward),
            Action::Size(size) => self.size = size,
            Action::Speed(speed) => {
                self.speed = speed;
                self.done(strings::at_speed(speed));
            }
            Action::StopAtBeats(stop) => self.stop_at_beats = stop,
            Action::Program(node) => self.program = node,
            Action::Commit(question, said) => {
                if let Some(place) = self.said.get_mut(question) {
                    *place = Some(said);
                }
                self.done(strings::COMMITTED.into());
            }
            Action::Select(node) => {
                self.program = node;
                let label = self.show.run.names().node(node).label.clone();
                self.done(strings::selected(&label));
            }
            Action::Notice(words) => {
                self.notice = Some(words);
                self.done(words.into());
            }
            Action::Seen => self.notice = None,
            Action::Heard => self.notes.clear(),
            Action::See(see) => self.see(see),
            Action::Blank(on) => self.blank = on,
            Action::Present => self.on_projector(true),
            Action::Leave => self.leave(),
            Action::Turn(forward) => self.turn_class(forward),
            Action::Count(count) => self.count(count),
            Action::Look(question, seen) => self.look(question, seen),
            Action::Level(level) => self.turn_to(level),
            Action::Find(edit) => self.find(edit),
            Action::AllClaims(on) => self.show_all_claims(on),
            Action::PinLabel => self.pin_label(),
            Action::TryAttack => self.try_attack(),
            Action::Compare(against) => {
                self.playing = false;
                self.versus = against.and_then(|other| Comparison::of(self, &other)).map(Rc::new);
                self.tell_compared();
            }
            edit => self.take_edit(edit),
        }
    }

    /// Runs the threshold search, if the run is short enough to simulate hundreds of times.
    fn find(&mut self, edit: Option<usize>) {
        self.playing = false;
        if edit.is_some() && self.show.run.record.events.len() > MOST_SOUGHT {
            self.notice = Some(strings::TOO_LONG_TO_SEARCH);
            self.done(strings::TOO_LONG_TO_SEARCH.into());
            return;
        }
        self.found = edit.and_then(|edit| ThresholdResult::of(self, edit)).map(Rc::new);
    }

    pub(super) fn take_edit(&mut self, action: Action) {
        if self.is_full(&action) {
            self.notice = Some(strings::EDITS_FULL);
            return self.done(strings::EDITS_FULL.into());
        }
        let mut edits = self.edits.clone();
        match action {
            Action::Defend(index) => {
                let Some(defence) = self.lesson.defences.get(index).cloned() else { return };
                let words = match edits.iter().position(|e| *e == defence.edit.text) {
                    Some(place) => {
                        edits.remove(place);
                        strings::switched(&defence.title, false)
                    }
                    None => {
                        edits.push(defence.edit.text);
                        strings::switched(&defence.title, true)
                    }
                };
                self.edit(self.variant, edits, None, words);
            }
            Action::Break(fault) => {
                let (edit, at) = self.edit_for(&fault);
                edits.push(edit.to_string());
                let words = self.words_for(&fault);
                self.edit(self.variant, edits, at, words);
            }
            Action::Add(text) => {
                let text = text.trim().to_string();
                if text.is_empty() {
                    self.wrong = Some((text, strings::EMPTY_EDIT.into()));
                    return;
                }
                edits.push(text);
                self.edit(self.variant, edits, None, strings::ADDED.into());
            }
            Action::Remove(index) if index < edits.len() => {
                let gone = edits.remove(index);
                self.edit(self.variant, edits, None, strings::removed(&gone));
            }
            Action::Variant(index) => {
                let Some(variant) = self.lesson.variants.get(index) else { return };
                let title = variant.title.clone();
                edits = variant.edits.iter().map(|e| e.text.clone()).collect();
                self.edit(index, edits, None, title);
            }
            Action::Solve => self.solve(),
            Action::Follow(index) => self.follow(index),
            Action::Deal(card) => self.deal(card),
            Action::Sort(tray) => self.sort_card(tray),
            Action::Point(point, run) => self.hear(point, run),
            Action::ShowAttack(attack) => self.show_attack(attack),
            Action::Send(token) => self.send(token),
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),
            other => self.take_hand(other),
        }
    }
}

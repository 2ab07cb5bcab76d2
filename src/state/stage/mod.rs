//! The stage: playback, the pictures, and the learner's presses on them.

pub(crate) mod action;
mod beats;
mod call_steps;
pub mod caption_markup;
mod diagram;
mod guide;
mod hand;
mod picture_choice;
mod pictures;
mod playback;
pub mod progress;
pub mod row_menu;
mod scrolling;
mod stops;
pub(crate) mod strings;
pub mod time_scale;
mod timed_pause;
mod timing;
mod view;

use std::rc::Rc;

use lockscope_core::sim::EventId;
use lockscope_diagram::{FoldedRows, StoryStop};
pub use lockscope_player::{Playback, Playhead, StepSize};
use lockscope_player::{Player, StageBeat};
pub use playback::SPEEDS;
pub use scrolling::AHEAD;
pub use timing::TimedFault;
pub use view::{PictureChoice, View};

/// The playhead, the choice of picture, and the box that shows it.
#[derive(Clone, Debug)]
pub struct Stage {
    player: Player,
    picture: PictureChoice,
    size: Size,
    has_room_for_both: Option<bool>,
    hidden: HiddenDetails,
    puzzle: Option<Puzzle>,
    this_run: ThisRun,
}

/// The size of the stage, in the picture's pixels.
#[derive(Clone, Copy, Debug)]
pub struct Size {
    /// The visible width.
    pub width: i32,
    /// The visible height, including the header.
    pub height: i32,
    /// The height that the story's diagram is laid out for.
    pub layout_height: i32,
}

/// What the stage knows about the run on screen. Each new run resets it.
#[derive(Clone, Default, Debug)]
pub(crate) struct ThisRun {
    /// The playhead came to its place by a single step.
    stepped: bool,
    furthest_event: Option<u32>,
    /// The groups of rows that the learner has unfolded.
    opened: Vec<FoldedRows>,
    /// The last stop at which playback paused.
    last_stop: Option<StoryStop>,
    /// The scenario's stops and beats. Empty outside a scenario.
    legs: Rc<[Leg]>,
    /// Whether playback may pause to show the result of the last fault.
    is_experiment: bool,
    /// The page has no verdict, so there is no reason to play a run that is stuck to its end.
    is_free_play: bool,
    uncovered: u64,
    /// The index of the edit that the learner has dragged or chosen in the timing diagram.
    timed_edit: Option<usize>,
    /// How the run misses a problem's goal. The judge does not know that goal.
    missed_goal: Option<String>,
}

impl Stage {
    /// A stage with time stopped. Its size is a guess until the page has measured it.
    pub(crate) fn new(head: Playhead) -> Stage {
        Stage {
            player: Player::stopped_at(head),
            picture: PictureChoice::Front(View::Diagram),
            size: Size { width: 800, height: 600, layout_height: 600 },
            has_room_for_both: None,
            hidden: HiddenDetails::default(),
            puzzle: None,
            this_run: ThisRun::default(),
        }
    }

    /// The playhead.
    pub fn head(&self) -> Playhead {
        self.player.head()
    }

    /// How the playhead moves.
    pub fn playback(&self) -> &Playback {
        self.player.playback()
    }

    /// The chosen picture. [`State::shown_picture`](crate::State::shown_picture) says what fits.
    pub fn view(&self) -> View {
        self.picture.view()
    }

    /// The cluster or the sequence diagram, whichever is in front.
    pub fn front(&self) -> View {
        self.view().front()
    }

    /// The size of the box that shows the picture.
    pub fn size(&self) -> Size {
        self.size
    }

    /// Whether both pictures fit side by side. `None` until the page has measured that.
    pub fn has_room_for_both(&self) -> Option<bool> {
        self.has_room_for_both
    }

    /// The details that the pictures leave out for now.
    pub fn hidden_details(&self) -> HiddenDetails {
        self.hidden
    }

    /// Set in a scenario that asks for the shortest harmful length.
    pub fn puzzle(&self) -> Option<Puzzle> {
        self.puzzle
    }

    /// The positions of the timing diagram's handle that the learner has tried, one bit for each.
    pub fn uncovered(&self) -> u64 {
        self.this_run.uncovered
    }

    /// Whether the playhead came to its place by a single step.
    pub fn stepped(&self) -> bool {
        self.this_run.stepped
    }

    /// The latest event that the learner has seen in this run.
    pub fn furthest_event(&self) -> Option<u32> {
        self.this_run.furthest_event
    }

    /// Notes that the learner knows the run up to here, and no further.
    pub(crate) fn set_seen(&mut self, head: Playhead) {
        self.player.set_seen(head.at);
        self.this_run.furthest_event = head.event;
    }

    /// Notes how a problem's run misses its goal.
    pub(crate) fn set_missed_goal(&mut self, words: Option<String>) {
        self.this_run.missed_goal = words;
    }

    /// Marks more positions of the timing diagram's handle as tried.
    pub(crate) fn uncover(&mut self, positions: u64) {
        self.this_run.uncovered |= positions;
    }

    /// What to give to [`Stage::set_run`] if the run on screen comes back.
    pub(crate) fn this_run(&self) -> &ThisRun {
        &self.this_run
    }

    /// Notes that another run has come on screen.
    pub(crate) fn set_run(&mut self, run: ThisRun) {
        self.this_run = run;
    }
}

impl ThisRun {
    /// The event of the scenario's last stop.
    fn guided_until(&self) -> Option<u32> {
        self.legs.last().map(|leg| leg.stop)
    }
}

/// One segment of a scenario: a stop, and the beats that lead up to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leg {
    /// The event at which playback pauses.
    pub stop: u32,
    /// The captions shown while playing up to the stop.
    pub beats: Vec<StageBeat>,
    /// The events that the captions and the stop are about. The diagram shows their calls.
    pub subjects: Vec<EventId>,
}

/// The learner's progress in finding the shortest fault duration that does harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Puzzle {
    /// Unsolved. The outcome band is hidden except where the learner has dragged the handle.
    Open,
    /// The learner clicked *Show me*. The answer may still be being computed.
    GivenUp,
    /// The page has shown the answer.
    Shown,
    /// The learner has found it.
    Found,
}

/// The details that a first story leaves out, because its words have not explained them yet.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct HiddenDetails {
    /// Fencing tokens.
    pub tokens: bool,
    /// The commands on the cluster's wires, and a Redlock client's random value.
    pub protocol: bool,
}

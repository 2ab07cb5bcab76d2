//! What a node's own events say about it.

use lockscope_core::judge::{Ask, BeliefEnd, Section, ServerRole, SessionState, Testimony};
use lockscope_core::sim::{CrashKind, Event, Halt, Micros, Outcome, What};
use lockscope_core::systems::Activity;

/// Where a process is in its life. A pause does not change that.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Process {
    /// Its start is still to come.
    #[default]
    Unstarted,
    /// It has started or restarted.
    Started,
    /// It has crashed or shut down.
    Down(CrashKind),
    /// Its program has ended.
    Ended,
}

/// How far a client has come with its update.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Progress {
    /// It has sent nothing to the storage since it asked for its lock.
    #[default]
    Nothing,
    /// It has sent its read.
    HasRead,
    /// It has sent a write, and its program may have another.
    MayWriteMore,
    /// It has sent its last write.
    HasWritten,
}

/// What became of a client's latest write.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum WriteFate {
    /// The client has sent none.
    #[default]
    None,
    /// It has not arrived.
    UnderWay,
    /// It has arrived, and waits for a check or a commit.
    Arrived,
    /// The storage has applied it.
    Accepted,
    /// The storage has rejected it.
    Rejected,
    /// The client has stopped waiting for it, and the storage has not decided on it.
    Unanswered,
}

/// What became of a client's latest attempt to get a quorum.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Attempt {
    /// It goes on, or it has succeeded.
    #[default]
    Current,
    /// Too few servers said yes.
    Failed,
    /// A quorum said yes, but no validity time was left.
    TooLate,
}

/// Whether a client is after a lock.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Request {
    #[default]
    None,
    /// Its library is asking.
    Open,
    /// Its program does the asking, and is between two steps or two tries.
    BetweenCalls,
}

/// A node at one moment.
#[derive(Clone, Copy, Default, Debug)]
pub struct NodeState {
    /// Where it is in its life.
    pub process: Process,
    /// How far a client has come with its update.
    pub progress: Progress,
    /// The part of its lock's algorithm that a client is in.
    pub activity: Option<Activity>,
    /// What became of a client's latest write.
    pub write: WriteFate,
    /// What became of a client's latest attempt to get a quorum.
    pub attempt: Attempt,
    /// A client has lost the connection of its session, and looks for a server.
    pub is_reconnecting: bool,
    /// The part that a server thinks it plays in its group.
    pub role: Option<ServerRole>,
    pub(super) request: Request,
    pub(super) waits_for_row: bool,
    /// Why a client stopped using a lock, unless it has asked again since.
    pub(super) let_go: Option<BeliefEnd>,
    /// That reason was only a lost connection, and the client has heard of no end of its session.
    pub(super) is_suspended: bool,
    /// The section and the number of the latest write.
    pub(super) written: Option<(Section, u32)>,
    halted_since: Option<Micros>,
    /// The end of each kind of stop. Stops may overlap.
    halted_until: [Micros; Halt::ALL.len()],
}

impl NodeState {
    /// Whether it has crashed or shut down.
    pub fn is_down(&self) -> bool {
        matches!(self.process, Process::Down(_))
    }

    /// Whether it is paused, suspended or frozen.
    pub fn is_halted(&self) -> bool {
        self.halted_since.is_some()
    }

    pub(super) fn halt(&self, now: Micros) -> Option<(Halt, Micros)> {
        let until = |how: &Halt| self.halted_until[*how as usize].min(now.plus(Micros(1)));
        Halt::ALL.into_iter().max_by_key(until).zip(self.halted_since)
    }

    /// Takes one of the node's events. With `retries_itself`, a refusal does not end its waiting.
    pub(super) fn hear(&mut self, event: &Event<Testimony>, retries_itself: bool) {
        self.waits_for_row &= !matches!(event.what, What::Deliver(_) | What::Note(_));
        self.activity = activity_after(self.activity, event);
        match event.what {
            What::Start | What::Restart => self.process = Process::Started,
            What::Crash(how) => self.stop(Process::Down(how)),
            What::End(0) => self.stop(Process::Ended),
            What::Halt(how, span) => {
                self.halted_since.get_or_insert(event.at);
                let until = &mut self.halted_until[how as usize];
                *until = event.at.plus(span).max(*until);
            }
            What::Resume => self.halted_since = None,
            What::Work(_) => self.move_on(),
            _ => {}
        }
        if let Some(note) = event.note() {
            self.hear_of_lock(note, retries_itself);
            self.hear_of_data(note);
        }
    }

    /// A write outlives its sender.
    fn stop(&mut self, process: Process) {
        *self = NodeState { process, write: self.write, written: self.written, ..Self::default() };
    }

    /// Whether the client has released its lock, and has not asked for it again.
    pub fn has_released(&self) -> bool {
        self.let_go == Some(BeliefEnd::Released)
    }

    /// A program that turns to its work has stopped asking.
    fn move_on(&mut self) {
        if self.request == Request::BetweenCalls {
            self.request = Request::None;
        }
    }

    fn hear_of_lock(&mut self, note: &Testimony, retries_itself: bool) {
        match *note {
            Testimony::Ask { ask: Ask::Acquire, .. } => {
                (self.request, self.attempt) = (Request::Open, Attempt::Current);
                (self.let_go, self.progress) = (None, Progress::Nothing);
            }
            Testimony::Answer(_, ask @ (Ask::Acquire | Ask::Enter), outcome) => {
                let goes_on = outcome == Outcome::Ok || retries_itself && ask == Ask::Acquire;
                self.request = if goes_on { Request::BetweenCalls } else { Request::None };
            }
            Testimony::Ask { ask: Ask::Release, .. } | Testimony::Answer(.., Outcome::Lost) => {
                self.let_go.take_if(|_| self.is_suspended);
                self.move_on();
            }
            Testimony::Count(_, Ask::Acquire, ballot, _, None) => {
                self.attempt = if ballot.carried() { Attempt::TooLate } else { Attempt::Failed };
            }
            Testimony::Believe(..) => {
                (self.request, self.progress) = (Request::None, Progress::Nothing);
            }
            Testimony::Doubt(_, why) => {
                self.let_go = Some(why);
                self.is_suspended = why == BeliefEnd::Notice && self.is_reconnecting;
                self.move_on();
            }
            Testimony::Session(state) => {
                self.is_reconnecting = state == SessionState::Unsure;
                self.is_suspended &= matches!(state, SessionState::Unsure | SessionState::Resumed);
            }
            Testimony::Stand(role) => self.role = Some(role),
            _ => {}
        }
    }

    fn hear_of_data(&mut self, note: &Testimony) {
        match note {
            Testimony::Read(_) => {
                self.progress = Progress::HasRead;
                self.move_on();
            }
            Testimony::Write(op, write) => {
                let sent = Some((op.section, write.number));
                // The retry of a write that was applied cannot undo that.
                if self.written != sent || self.write != WriteFate::Accepted {
                    (self.written, self.write) = (sent, WriteFate::UnderWay);
                }
                self.progress =
                    if write.more { Progress::MayWriteMore } else { Progress::HasWritten };
                self.move_on();
            }
            Testimony::Told(_, outcome, _)
                if outcome.unknown()
                    && matches!(self.write, WriteFate::UnderWay | WriteFate::Arrived) =>
            {
                self.write = WriteFate::Unanswered;
            }
            _ => {}
        }
    }
}

fn activity_after(before: Option<Activity>, event: &Event<Testimony>) -> Option<Activity> {
    use Activity::{Hold, List, ListAgain, Read, Release, Retry, Watch, Work, Write};
    // Work without a lock is no step of the lock's algorithm.
    let in_section = |next| matches!(before, Some(Hold | Read | Work | Write)).then_some(next);
    match event.note() {
        Some(Testimony::Ask { ask, .. }) => match (ask, before) {
            (Ask::Acquire | Ask::Enter, _) => Some(Activity::Ask),
            (Ask::List | Ask::WatchAll, Some(Watch | ListAgain)) => Some(ListAgain),
            (Ask::List, _) => Some(List),
            (Ask::Watch | Ask::WatchAll, _) => Some(Watch),
            (Ask::Release, Some(Retry))
            | (Ask::Renew | Ask::Token | Ask::Holder | Ask::Find, _) => before,
            (Ask::Release, _) => Some(Release),
        },
        Some(Testimony::Answer(_, Ask::Watch | Ask::WatchAll, _)) => Some(Watch),
        Some(Testimony::Answer(_, Ask::Acquire, outcome)) if *outcome != Outcome::Ok => None,
        Some(Testimony::Answer(_, Ask::Release, _) | Testimony::Refuse(_, _, Ask::Release, _))
            if before != Some(Retry) =>
        {
            None
        }
        Some(Testimony::Count(_, Ask::Acquire, _, _, None)) => Some(Retry),
        Some(Testimony::Believe(..)) => Some(Hold),
        Some(Testimony::Read(_)) => in_section(Read),
        Some(Testimony::Write(..)) => in_section(Write),
        None if matches!(event.what, What::Work(_)) => in_section(Work),
        _ => before,
    }
}

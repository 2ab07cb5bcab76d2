//! State of the learner's tasks: guidance levels, steps, goals and tokens sent by hand.

use lockscope_cluster::hand;
use lockscope_core::run::{Edit, EditForm, NodeKind, Run};
use lockscope_core::sim::Micros;
use lockscope_diagram::is_crowd;
use lockscope_lesson::{
    Assertion, Lesson, LessonTask, Level, NextLesson, SourceText, anchor, explanation,
};
use lockscope_narrate::{Headline, Tone};

use super::Tasks;
use super::script::first_harm;
use crate::action::TaskAction;
use crate::current_run::shown_run::{parsed_edit, simulated};
use crate::stage::Playhead;
use crate::{State, own_edits, strings};

/// The id of the page that sets, shows and grades assignments.
pub const HOMEWORK_PAGE: &str = "homework";

/// The spacing between manually sent tokens, so that each has room in the diagram.
const APART: Micros = Micros::from_secs(1);

/// The earliest time for a manually sent token.
const EARLIEST: Micros = Micros::from_millis(10);

/// The status of a task step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepStatus {
    /// The task's initial run already completes the step.
    Given,
    /// The current run completes the step.
    Done,
    /// The step is incomplete in the part of the run that the learner has seen.
    Open,
}

/// Parses an assertion and returns it if it holds for the run.
fn holds(run: &Run, line: &SourceText) -> Option<Assertion> {
    let claim = Assertion::parse(&line.text, run.names()).ok()?;
    claim.test(run).is_ok().then_some(claim)
}

/// For each step of a task, whether the task's initial run completes it.
fn given(lesson: &Lesson, level: Option<Level>) -> Vec<bool> {
    let Some((_, task)) = level.and_then(|l| lesson.task(l)) else { return Vec::new() };
    let start = start(lesson, task);
    let Ok(run) = simulated(lesson, start, &own_edits(lesson, start)) else { return Vec::new() };
    task.steps.iter().map(|step| holds(&run, &step.done).is_some()).collect()
}

/// The index of the variant that a task begins with.
fn start(lesson: &Lesson, task: &LessonTask) -> usize {
    lesson.variant_index(&task.variant).unwrap_or(0)
}

impl Tasks {
    /// Nothing is solved yet. The lesson opens at this task.
    pub(crate) fn opened_at(lesson: &Lesson, level: Option<Level>) -> Tasks {
        let none = vec![false; lesson.tasks.len()];
        Tasks { level, given: given(lesson, level), solved: none.clone(), shown: none }
    }
}

/// Tasks.
impl State {
    pub(crate) fn reduce_task(&mut self, action: TaskAction) {
        match action {
            TaskAction::Level(level) => self.turn_to(level),
            TaskAction::Solve => self.solve(),
            TaskAction::Restart => self.start_task(self.story.tasks.level),
        }
    }

    /// Notes the tasks whose solutions the learner has seen on earlier visits.
    #[must_use]
    pub fn with_shown_solutions(mut self, was_shown: impl Fn(Level) -> bool) -> State {
        let shown = Vec::from_iter(self.lesson().tasks.iter().map(|task| was_shown(task.level)));
        // The link may have opened that solution at its goal.
        for (solved, shown) in self.story.tasks.solved.iter_mut().zip(&shown) {
            *solved &= !shown;
        }
        self.story.tasks.shown = shown;
        self
    }

    /// Lets a solved task and the story's end lead back to the assignment.
    #[must_use]
    pub fn in_homework(mut self) -> State {
        let next = NextLesson { id: HOMEWORK_PAGE.into(), title: strings::YOUR_ASSIGNMENT.into() };
        self.current.set_next_lesson(next);
        self
    }

    /// Whether the lesson is open as a part of an assignment.
    pub fn is_homework(&self) -> bool {
        // An author's own lesson may have that id too.
        self.lesson()
            .next
            .as_ref()
            .is_some_and(|next| next.id == HOMEWORK_PAGE && next.title == strings::YOUR_ASSIGNMENT)
    }

    /// The task on screen, and its index.
    pub fn task(&self) -> Option<(usize, &LessonTask)> {
        self.lesson().task(self.story.tasks.level?)
    }

    /// Whether the task's solution adds such an edit to the run that the task begins with. A
    /// solution that the site lacks may need anything.
    pub fn task_needs(&self, is_such: impl Fn(&Edit) -> bool) -> bool {
        let Some((_, task)) = self.task() else { return false };
        let given = own_edits(self.lesson(), start(self.lesson(), task));
        let added = task.solution.iter().filter(|edit| !given.contains(&edit.text));
        let mut added = added.filter_map(|edit| parsed_edit(self.show().run.names(), &edit.text));
        task.hides_solution || added.any(|edit| is_such(&edit))
    }

    /// Whether the task on screen lets the learner change a setting. One that its goal restricts
    /// is offered only if the solution has to change it.
    pub fn task_allows_setting(&self, key: &str) -> bool {
        let restricts = |line: &SourceText| {
            let claim = Assertion::parse(&line.text, self.show().run.names());
            claim.is_ok_and(|claim| claim.restricts_setting(key))
        };
        !self.task().is_some_and(|(_, task)| task.done.iter().any(restricts))
            || self.task_needs(|edit| edit.setting().is_some_and(|(own, ..)| own == key))
    }

    pub(crate) fn set_level(&mut self, level: Option<Level>) {
        if level != self.story.tasks.level {
            self.story.tasks.given = given(self.lesson(), level);
            self.story.tasks.level = level;
        }
    }

    /// Switches to a task or the story, and shows its initial run. Undo restores the previous run.
    fn turn_to(&mut self, level: Option<Level>) {
        let exists = level.is_none_or(|level| self.lesson().task(level).is_some());
        if exists && level != self.story.tasks.level {
            self.start_task(level);
            if level.is_some() {
                self.workbench.close();
            }
        }
    }

    fn start_task(&mut self, level: Option<Level>) {
        let lesson = self.lesson().clone();
        let task = level.and_then(|l| lesson.task(l));
        let variant = task.map_or(0, |(_, t)| start(&lesson, t));
        let words = task.map_or_else(|| strings::BACK_TO_STORY.into(), |(_, t)| t.goal.clone());
        self.edit(variant, own_edits(&lesson, variant), Some(Micros::ZERO), words);
        self.set_level(level);
        self.jump(self.opening_of_task());
    }

    /// The event that the task's starting variant names as the moment to open at.
    fn named_opening(&self) -> Option<&SourceText> {
        self.lesson().variants[start(self.lesson(), self.task()?.1)].at.as_ref()
    }

    /// The playhead's initial position in a task. A task that needs the diagram's rows opens at the
    /// end unless it names an event, because only past rows can be clicked.
    pub(crate) fn opening_of_task(&self) -> Playhead {
        match self.named_opening().and_then(|at| anchor(&self.show().run, &at.text).ok()) {
            Some(event) => self.show().head_at(self.show().time(event.0)),
            None if self.task_needs_rows() => self.show().end(),
            None => Playhead::default(),
        }
    }

    /// Whether solving the task takes a fault at a particular call, which the learner adds by
    /// clicking a row of the sequence diagram. If the task opens at the right time for a timed
    /// fault, a click in the cluster is enough.
    pub fn task_needs_rows(&self) -> bool {
        let is_at_call = |edit: &Edit| {
            ["pause", "delay", "drop"].contains(&edit.fault.word)
                && (edit.at().is_none() || self.named_opening().is_none())
        };
        !is_crowd(&self.show().run) && self.task_needs(is_at_call)
    }

    /// Whether the shown run is still the task's unmodified starting run.
    pub fn is_at_start_of_task(&self) -> bool {
        self.task().is_some_and(|(_, task)| self.fits().is_exactly(start(self.lesson(), task)))
    }

    /// Why the run does not solve the task: the first unfinished step, or else the first unmet
    /// condition of the goal. `None` if the goal is met.
    pub fn missing_for_task(&self) -> Option<String> {
        let ((_, task), run) = (self.task()?, &self.show().run);
        let condition = task.done.iter().find_map(|line| lockscope_lesson::unmet(run, line))?;
        let step = task.steps.iter().find(|step| holds(run, &step.done).is_none());
        Some(step.map_or(condition, |step| strings::still_missing(&step.text)))
    }

    /// Explains why the shown run reaches the task's goal. Uses the lesson's explanation if there
    /// is one, and otherwise the headline of its harm.
    pub fn solution_in_words(&self) -> String {
        let written = self.task().and_then(|(_, task)| {
            explanation(self.lesson(), start(self.lesson(), task), &self.show().run)?.shows.clone()
        });
        written.unwrap_or_else(|| {
            // A verdict without harm, such as "Near miss", would read as if the attempt had missed.
            // That on the whole run would speak of what the learner has not seen.
            match self.show().explained(self.show().head_at(self.playback().seen)).as_deref() {
                Some((Headline { word, rest, tone: Tone::Harm, .. }, _)) => {
                    format!("{word} {rest}")
                }
                _ => strings::GOAL_IN_THIS_RUN.into(),
            }
        })
    }

    /// Whether an assertion holds in the part of the run that the learner has seen.
    fn seen_to_hold(&self, line: &SourceText) -> bool {
        let show = self.show();
        let Some(claim) = holds(&show.run, line) else { return false };
        match claim.comes_true(&show.run) {
            Some(event) => show.time(event.0) <= self.playback().seen,
            // The learner knows a figure after seeing it come true, or after the deciding event.
            None if claim.is_figure() => {
                let so_far = || show.judgement_at(self.playback().seen);
                show.time(show.decided) <= self.playback().seen
                    || so_far().is_some_and(|so_far| claim.has_become_true(&show.run, &so_far))
            }
            None => true,
        }
    }

    /// The status of a step of the current task.
    pub fn status(&self, step: usize) -> StepStatus {
        let given = self.story.tasks.given.get(step) == Some(&true);
        match self.task().and_then(|(_, task)| task.steps.get(step)) {
            // The learner's edits can reopen a step that was complete at the start.
            Some(step) if given && holds(&self.show().run, &step.done).is_some() => {
                StepStatus::Given
            }
            Some(step) if self.seen_to_hold(&step.done) => StepStatus::Done,
            _ => StepStatus::Open,
        }
    }

    /// Whether the run on screen has reached the goal, as far as the learner has seen.
    pub fn at_goal(&self) -> bool {
        self.task().is_some_and(|(_, task)| task.done.iter().all(|line| self.seen_to_hold(line)))
    }

    /// Whether the run on screen reaches the goal, but the learner has yet to see that.
    pub(crate) fn will_reach_goal(&self) -> bool {
        let is_met = |(_, task): (usize, &LessonTask)| {
            task.done.iter().all(|line| holds(&self.show().run, line).is_some())
        };
        self.task().is_some_and(is_met) && !self.at_goal()
    }

    /// The event at which the goal is visibly reached: the last event that its assertions refer to.
    /// If an assertion about a metric is not yet true there, the event that decides the verdict.
    pub(crate) fn goal_event(&self) -> u32 {
        let (show, run) = (self.show(), &self.show().run);
        let lines = self.task().into_iter().flat_map(|(_, task)| &task.done);
        let claims = Vec::from_iter(lines.filter_map(|line| holds(run, line)));
        let named = claims.iter().filter_map(|claim| claim.comes_true(run)).max();
        let named = named.map_or(0, |event| event.0);
        let so_far = show.judgement_at(show.time(named));
        let is_open = |claim: &Assertion| {
            claim.is_figure()
                && !so_far.as_ref().is_some_and(|so_far| claim.has_become_true(run, so_far))
        };
        if claims.iter().any(is_open) {
            return named.max(show.decided);
        }
        // An invariant is judged only when its critical section ends, a moment after the write.
        let follows_at_once =
            |harm: &u32| show.time(*harm).since(show.time(named)) <= Micros::from_millis(100);
        first_harm(run).filter(|harm| *harm > named).filter(follows_at_once).unwrap_or(named)
    }

    /// Whether the learner's own run has reached the goal.
    pub fn has_solved(&self) -> bool {
        self.at_goal() && !self.shows_solution()
    }

    /// Says whether the run reaches the task's goal, or else which condition is missing.
    pub fn goal_status(&self) -> String {
        if self.at_goal() {
            return strings::GOAL_IN_THIS_RUN.into();
        }
        let Some((index, _)) = self.task() else { return String::new() };
        // While a fault is still open-ended, it is too early to say that the goal was missed.
        let is_open = !self.at_end() && hand::open_edits(&self.show().run).next().is_some();
        match self.missing_for_task().filter(|_| !is_open) {
            Some(missing) => {
                strings::goal_missed(self.story.tasks.solved.get(index) == Some(&true), &missing)
            }
            None => strings::GOAL_UNSEEN.into(),
        }
    }

    /// Marks the task as solved and announces it, the first time the learner reaches the goal.
    pub(crate) fn notice_the_goal(&mut self) {
        let Some(index) = self.task().map(|t| t.0) else { return };
        if self.story.tasks.solved.get(index) == Some(&false) && self.has_solved() {
            self.story.tasks.solved[index] = true;
            self.done(strings::GOAL_REACHED.into());
        }
    }

    fn solve(&mut self) {
        let lesson = self.lesson().clone();
        let Some((index, task)) = self.task().filter(|(_, task)| !task.hides_solution) else {
            return;
        };
        let (variant, edits) = (start(&lesson, task), &task.solution);
        let edits = edits.iter().map(|e| e.text.clone()).collect();
        self.edit(variant, edits, Some(Micros::ZERO), strings::SOLUTION_SHOWN.into());
        self.story.tasks.shown[index] = true;
        self.jump(Playhead::default());
        let plays = !self.workbench.is_open();
        self.player().play_if(plays);
    }

    /// Whether the run on screen is a solution that the learner was shown before solving the task.
    pub fn shows_solution(&self) -> bool {
        let Tasks { solved, shown, .. } = &self.story.tasks;
        // A further edit does not make a shown solution one's own.
        self.task().is_some_and(|(index, task)| {
            shown[index]
                && !solved[index]
                && !task.hides_solution
                && task.solution.iter().all(|edit| self.has_edit(&edit.text))
        })
    }

    /// Whether the run has this edit, in any spelling.
    fn has_edit(&self, text: &str) -> bool {
        let run = &self.show().run;
        parsed_edit(run.names(), text).is_some_and(|edit| run.compiled.edits.contains(&edit))
    }
}

/// Manually sent tokens.
impl State {
    /// Sends a token to the first resource at the playhead, spaced apart from other sent tokens.
    pub(crate) fn send(&mut self, token: i64) {
        let (names, edits) = (self.show().run.names(), &self.show().run.compiled.edits);
        let Some(resource) = names.of_kind(NodeKind::Resource).next() else { return };
        let sends = edits.iter().filter(|e| matches!(e.fault.form, EditForm::Token));
        let mut sent: Vec<Micros> = sends.map(|edit| edit.at().unwrap_or_default()).collect();
        lockscope_core::sim::sort(&mut sent);
        // No event is visible at time zero, so send just after it at the earliest.
        let now = self.moment().max(EARLIEST);
        let near = |at: Micros, other: Micros| at < other.plus(APART) && other <= at.plus(APART);
        let later = |at, other: Micros| if near(at, other) { other.plus(APART) } else { at };
        let at = sent.into_iter().fold(now, later);
        let mut edits = self.edits().to_vec();
        edits.push(format!("at {at} send {} {token}", names.node(resource).id));
        self.edit(self.variant(), edits, Some(at), strings::sent(token));
    }
}

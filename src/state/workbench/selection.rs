//! Selection state: the selected event, the open “why?” query and the perspective.

use std::rc::Rc;

use lockscope_core::run::event;
use lockscope_core::run::perspective::{Observation, Perspective};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, TaskState, What, sort};
use lockscope_narrate as narrate;

use super::logic::WorkbenchLogic;
use super::{Explanation, Tab};
use crate::action::SelectAction;
use crate::page::announcer::Announcement;
use crate::stage::{Playhead, View};
use crate::{State, strings};

impl State {
    /// The message that the selected event sends or delivers, unless it is already lost.
    pub fn chosen_message(&self) -> Option<MsgId> {
        self.show()
            .message_of(self.workbench.selection.chosen?)
            .filter(|_| self.workbench.selection.perspective.is_none())
    }

    pub(crate) fn reduce_select(&mut self, action: SelectAction) {
        match action {
            SelectAction::Program(node) => self.workbench.program = node,
            SelectAction::Node(node) => {
                self.workbench.program = node;
                let label = self.show().run.names().node(node).label.clone();
                self.done(strings::selected(&label));
            }
            SelectAction::Event(event) => self.choose(event),
            SelectAction::Line(node, task, line) => match self.event_of(node, task, line) {
                Some(event) => self.choose(event),
                None => self.done(strings::NOT_YET_EXECUTED.into()),
            },
            SelectAction::Clear => {
                (self.workbench.selection.chosen, self.workbench.selection.asked) = (None, None);
                self.done(strings::NOTHING_SELECTED.into());
            }
            SelectAction::Why(event) => self.ask_why(event),
            SelectAction::WhyNode(node) => {
                self.workbench.selection.asked = Some(Explanation::Node(node));
                self.open_tab(Tab::Inspect);
                let words = self.obstacles(node).into_iter().map(|m| m.words);
                self.done(words.collect::<Vec<_>>().join(" "));
            }

            SelectAction::Perspective(node) => self.see_as(node),
        }
    }

    /// Selects an event, and jumps to it if it lies after the playhead.
    fn choose(&mut self, event: u32) {
        if Some(event) > self.head().event {
            self.jump(self.show().head(Some(event)));
        }
        self.workbench.selection.chosen = Some(event);
        if let Some(event) = self.show().run.record.events.get(event as usize)
            && self.workbench.selection.perspective.is_none()
        {
            self.workbench.program = event.node;
        }
        let words = self.event_told(event).unwrap_or_default();
        self.say(Announcement::Step { words: strings::selected_event(&words), decision: true });
    }

    fn ask_why(&mut self, event: Option<u32>) {
        let wanted = event.or(self.workbench.selection.chosen).or(self.head().event);
        let shown = match &self.workbench.selection.asked {
            Some(Explanation::Event(why)) => Some(why.event.0),
            _ => None,
        };
        let Some(wanted) = wanted.filter(|w| Some(*w) != shown) else {
            self.workbench.selection.asked = None;
            return;
        };
        if self.workbench.selection.perspective.is_some() {
            return self.done(strings::WHY_IS_FOG.into());
        }
        self.player().stop();
        self.bring_to_front(View::Diagram);
        let why = narrate::why(&self.show().run, EventId(wanted));
        let count = why.steps.len();
        let missing = why.missing.as_ref().map_or("", |m| m.words.as_str());
        self.workbench.selection.chosen = Some(wanted);
        self.done(strings::why_told(count, missing));
        self.workbench.selection.asked = Some(Explanation::Event(Rc::new(why)));
        self.open_tab(Tab::Inspect);
    }

    pub(crate) fn see_as(&mut self, node: Option<ProcId>) {
        (self.workbench.selection.chosen, self.workbench.selection.asked) = (None, None);
        let Some(node) = node else {
            self.workbench.end_perspective();
            return self.done(strings::FOG_LIFTED.into());
        };
        self.player().stop();
        self.bring_to_front(View::Diagram);
        // The list of faults would tell what the node cannot know.
        self.workbench.tab = Tab::Inspect;
        self.workbench.program = node;
        self.workbench.selection.perspective =
            Some(Rc::new(Perspective::of(&self.show().run, node)));
        let label = self.show().run.names().node(node).label.clone();
        self.done(strings::sees_as(&label));
    }

    /// Clears the selection after the run changes. The selected node and the perspective follow
    /// the node's id, because another variant may have other lanes.
    pub(crate) fn reset_selection(&mut self, before: &State) {
        (self.workbench.selection.chosen, self.workbench.selection.asked) = (None, None);
        let (old, new) = (before.show().run.names(), self.current.show().run.names());
        let follow = |node: ProcId| new.find(&old.nodes.get(usize::from(node.0))?.id);
        self.workbench.program = follow(self.workbench.program).unwrap_or(ProcId(0));
        let seen = self.perspective().and_then(|(seen, logic)| {
            Some((logic.perspective)(&self.show().run, follow(seen.node)?))
        });
        self.workbench.selection.perspective = seen.map(Rc::new);
    }

    /// The active perspective, with the functions that describe it.
    fn perspective(&self) -> Option<(&Perspective, &WorkbenchLogic)> {
        self.workbench.selection.perspective.as_deref().zip(self.workbench.logic)
    }

    /// A node's obstacles and the beliefs it relies on, at the playhead.
    pub fn obstacles(&self, node: ProcId) -> Vec<narrate::Missing> {
        let (run, world) = (&self.show().run, self.show().world(self.head()));
        let mut answers: Vec<_> = narrate::waits(run, &world, node).into_iter().collect();
        if self.head().event.is_some() {
            answers.extend(narrate::beliefs(run, &world, node));
        }
        answers
    }

    /// The node's observations up to the playhead, while a perspective is active.
    pub fn seen_so_far(&self) -> Option<&[Observation]> {
        let perspective = self.workbench.selection.perspective.as_ref()?;
        Some(perspective.until(&self.show().run, self.head().event.map(EventId)))
    }

    /// Describes an event from the current perspective. In a node's perspective, describes its
    /// latest observation up to that event, if any. `None` until the workbench's code has loaded.
    pub fn event_told(&self, event: u32) -> Option<String> {
        let run = &self.show().run;
        let Some((perspective, logic)) = self.perspective() else {
            return Some((self.workbench.logic?.sentence)(run, EventId(event)));
        };
        let seen = perspective.seen.iter().rev().find(|s| s.since <= EventId(event))?;
        let words = (logic.seen_sentence)(run, perspective.node, seen);
        Some(format!("{}. {words}", narrate::reading(seen.local)))
    }

    /// The situation at the playhead, from the current perspective. Until the workbench's code has
    /// loaded, it names only the holders.
    pub fn situation(&self) -> String {
        match (self.workbench.logic, self.head().event) {
            _ if self.workbench.selection.perspective.is_some() => self.perspective_summary(),
            (Some(logic), _) => (logic.summary)(self.show(), self.head()).to_string(),
            (None, Some(event)) => {
                narrate::holders(&self.show().run, EventId(event), self.head().at)
            }
            (None, None) => strings::AT_START.into(),
        }
    }

    /// Whether an event is visible from the current perspective.
    pub fn sees(&self, event: u32) -> bool {
        let Some(perspective) = &self.workbench.selection.perspective else { return true };
        perspective.seen.iter().any(|s| s.since.0 == event)
    }

    /// The position of the node's next or previous observation, while a perspective is active.
    pub(crate) fn stepped_in_perspective(&self, forward: bool) -> Option<Playhead> {
        let (run, (perspective, logic)) = (&self.show().run, self.perspective()?);
        let told = perspective.seen.iter().filter(|s| (logic.worth_telling)(run, s));
        let mut stops = told.map(|s| Some(s.since.0));
        Some(if forward {
            let next = stops.find(|stop| *stop > self.head().event);
            next.map_or(self.head(), |event| self.show().head(event))
        } else {
            self.show().head(stops.rfind(|stop| *stop < self.head().event).flatten())
        })
    }

    /// The events to highlight: the causal chain of a query, or the selection and its related
    /// events.
    pub fn lit(&self) -> Vec<u32> {
        if let Some(Explanation::Event(why)) = &self.workbench.selection.asked {
            return why.thread.iter().map(|id| id.0).collect();
        }
        let Some(chosen) = self.workbench.selection.chosen else { return Vec::new() };
        let record = &self.show().run.record;
        let message = record.events.get(chosen as usize).and_then(|e| e.message());
        let mut lit = vec![chosen];
        if let Some(id) = message {
            lit.extend(self.of_message(id));
        }
        // A reply has no log entry, so highlight its cause too.
        let mut near = chosen;
        while let Some(event) = record.events.get(near as usize)
            && event::weight(event) == event::Weight::Detail
            && let Some(cause) = event.causes.iter().next()
        {
            near = cause.0;
            lit.push(near);
        }
        let picture = &self.show().picture;
        let shared: Vec<u32> = lit.iter().map(|event| picture.shows(EventId(*event)).0).collect();
        lit.extend(shared);
        sort(&mut lit);
        lit.dedup();
        lit
    }

    fn of_message(&self, id: MsgId) -> Vec<u32> {
        let record = &self.show().run.record;
        let info = record.message(id);
        let held =
            record.events.iter().position(|e| matches!(e.what, What::Hold(held) if held == id));
        let ends = [Some(info.sent), info.delivered, info.lost];
        let ends = ends.into_iter().flatten().map(|e| e.0);
        ends.chain(held.map(|h| h as u32)).collect()
    }

    /// The task and program line that produced an event.
    pub fn line_of(&self, event: u32) -> Option<(usize, usize)> {
        let run = &self.show().run;
        let happened = run.record.events.get(event as usize)?;
        let world = run.world_at(EventId(event));
        let programs = run.names().programs.get(usize::from(happened.node.0))?;
        (0..programs.len()).find_map(|task| {
            let (state, next) = world.task(happened.node, task)?;
            let waits = matches!(
                state,
                TaskState::Waiting(_) | TaskState::Working(..) | TaskState::Sleeping(_)
            );
            let line = if waits { next.checked_sub(1)? } else { next };
            run.compiled.can_make((task, line), happened).then_some((task, line))
        })
    }

    /// The latest event that a program line produced, up to the playhead.
    fn event_of(&self, node: ProcId, task: usize, line: usize) -> Option<u32> {
        let run = &self.show().run;
        let last = self.head().event?;
        let events = run.record.events.iter().enumerate().take(last as usize + 1).rev();
        let mut own =
            events.filter(|(_, e)| e.node == node && run.compiled.can_make((task, line), e));
        // Limit the candidates, because each one requires rebuilding its world.
        let found = own.by_ref().take(40).find(|(index, _)| {
            let place = self.line_of(*index as u32);
            place.is_none() || place == Some((task, line))
        });
        found.map(|(index, _)| index as u32)
    }

    /// Formats the displayed time. A node's perspective uses that node's clock.
    pub fn shown_moment(&self, at: Micros) -> String {
        match self.perspective() {
            None => narrate::moment(at),
            Some((perspective, logic)) => {
                let last = self.head().event.map(EventId);
                let time = (logic.own_time)(&self.show().run, perspective, last);
                time.map_or_else(String::new, narrate::reading)
            }
        }
    }

    /// Summarises the node's knowledge. This replaces the verdict, which a node never learns.
    pub fn perspective_summary(&self) -> String {
        let Some((perspective, logic)) = self.perspective() else { return String::new() };
        let last = self.head().event.map(EventId);
        let knows = (logic.own_report)(&self.show().run, perspective, last);
        if knows.lines.is_empty() {
            return strings::PERSPECTIVE_ASLEEP.into();
        }
        let lines = knows.lines.iter().map(|(what, value)| format!("{what}: {value}"));
        format!("{}: {}.", knows.title, lines.collect::<Vec<_>>().join("; "))
    }
}

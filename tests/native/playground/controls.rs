//! Every enabled control of the start page, and the rule that a press on it changes something.

use lockscope_cluster::{Act, Options, Side};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_playground::{Press, markup};
use lockscope_state::Action;
use lockscope_state::action::{EditAction, PlaybackAction, SelectAction, StageAction};
use lockscope_state::stage::{SPEEDS, StepSize, View};

use super::free_play::type_ttl;
use super::learner::{Learner, TABS, file};
use super::row_faults::offered;
use crate::cluster::support::{attribute, buttons, text};

/// What a control does.
#[derive(Clone, Debug)]
pub enum Control {
    Act(Act),
    Own(Press),
    Send(Action),
    Picture(View),
    Scenario(String),
    Ttl(&'static str),
    SamePause(usize),
}

/// Controls with their names.
pub type Group = Vec<(String, Control)>;

impl Control {
    /// Presses it, and fails if neither the run nor the moment nor the view changes.
    pub fn press(&self, learner: &mut Learner) -> Result<(), String> {
        let before = learner.clone();
        match self.clone() {
            Control::Act(act) => learner.act(act),
            Control::Own(press) => learner.press(press),
            Control::Send(action) => learner.send(action),
            Control::Picture(shown) => {
                *learner = Learner::of(before.play.after(Action::Stage(StageAction::Tab(shown))))
            }
            Control::Scenario(name) => {
                *learner = Learner::of(before.play.in_scenario(&name).unwrap());
            }
            Control::Ttl(ttl) => type_ttl(learner, ttl),
            Control::SamePause(tab) => {
                *learner =
                    Learner::of(Learner::free(tab).play.with_pause_of(&before.play).unwrap());
            }
        }
        let has_changed = match self {
            // A notice about a refusal, or an edit that never takes effect, is not enough.
            // After a step back, the same press again only moves the playhead.
            Control::Act(_) => {
                let [now, then] = [&*learner, &before].map(|own| &own.play.state);
                learner.run().hash() != before.run().hash()
                    || now.edits() == then.edits() && now.head().event > then.head().event
            }
            _ => on_screen(learner) != on_screen(&before),
        };
        if has_changed { Ok(()) } else { Err(format!("{self:?} does nothing")) }
    }
}

fn on_screen(learner: &Learner) -> impl PartialEq {
    let (play, state) = (&learner.play, &learner.play.state);
    let run = (state.show().hash(), play.is_checking(), state.ttl().map(|(_, ttl)| ttl));
    let moment = (state.head(), state.playback().playing, state.playback().speed);
    let rows = (state.show().picture.marks.len(), state.story_rows().folds.len());
    let view = (state.shown_picture(Some(View::Both)), rows);
    (run, moment, view, state.covers_band(), play.mode, learner.words())
}

/// The enabled controls, grouped by their place on the page. `draw` chooses the open menu, a
/// partition's side and a time on the timeline.
pub fn groups(learner: &Learner, draw: &mut dyn FnMut(u64) -> u64) -> Vec<Group> {
    let mut groups = vec![main_button(learner), transport(learner), views(learner)];
    if learner.play.comparison().is_some() {
        return vec![ways_out(learner)];
    }
    let state = &learner.play.state;
    let at = Micros(draw(state.timeline_end().0 / 10_000) * 10_000);
    let seeks = [PlaybackAction::Seek(at), PlaybackAction::Seek(at), PlaybackAction::End];
    let goals = [at, at, state.show().run.end].map(|goal| goal.min(state.show().run.end));
    let seeks = seeks.into_iter().zip(goals).filter(|(_, goal)| *goal != state.head().at);
    let rows = offered(state).into_iter().map(|(name, act)| (name, Control::Act(act)));
    let menu = ProcId(draw(learner.run().names().nodes.len() as u64 - 1) as u16);
    let side = (0..2).map(|_| ProcId(draw(5) as u16)).fold(Side::default(), Side::toggled);
    groups.extend([
        seeks.map(|(seek, _)| sending(Action::Playback(seek))).collect(),
        rows.collect(),
        cluster(learner, None, None),
        cluster(learner, None, None),
        cluster(learner, Some(menu), None),
        network(learner, side),
        [ways_out(learner), panel(learner)].concat(),
    ]);
    groups.retain(|group| !group.is_empty());
    groups
}

fn sending(action: Action) -> (String, Control) {
    (format!("{action:?}"), Control::Send(action))
}

/// The main button, or *Skip*. The page itself carries out a press that leads to another story.
fn main_button(learner: &Learner) -> Group {
    let play = &learner.play;
    Vec::from_iter(match play.main_label() {
        Some(_) if play.next().is_some() => None,
        Some(label) => Some((label, Control::Own(Press::Main))),
        None => play.halt().map(|_| ("Skip".into(), Control::Own(Press::Forward))),
    })
}

fn transport(learner: &Learner) -> Group {
    let toggle = if learner.is_playing() { PlaybackAction::Pause } else { PlaybackAction::Play };
    let [back, step] =
        [false, true].map(|is_forward| PlaybackAction::Step(StepSize::Event, is_forward));
    let mut actions = Vec::from([toggle.clone(), toggle, back, step].map(Action::Playback));
    actions.extend(learner.play.is_free().then_some(Action::Edit(EditAction::Undo)));
    actions.into_iter().filter(|action| learner.play.state.allows(action)).map(sending).collect()
}

/// The tabs above the pictures, a folded row and the speed.
fn views(learner: &Learner) -> Group {
    let state = &learner.play.state;
    let mut pictures = vec![View::Both, View::Cluster, View::Diagram];
    pictures.extend(state.offers_timing().then_some(View::Timing));
    pictures.retain(|picture| *picture != state.shown_picture(Some(View::Both)));
    let mut group = Group::from_iter(
        pictures.into_iter().map(|shown| (format!("{shown:?}"), Control::Picture(shown))),
    );
    let mut folds = state.story_rows().folds.iter().map(|fold| fold.event().0);
    let fold = folds.rfind(|event| Some(*event) <= state.head().event);
    group.extend(fold.map(|event| sending(Action::Select(SelectAction::Event(event)))));
    let speed = SPEEDS[2..].iter().find(|speed| **speed != state.playback().speed);
    let speed = speed.filter(|_| learner.play.is_free());
    group.extend(speed.map(|speed| sending(Action::Playback(PlaybackAction::Speed(*speed)))));
    group
}

pub fn cluster(learner: &Learner, menu: Option<ProcId>, side: Option<Side>) -> Group {
    let state = &learner.play.state;
    let menu = menu.filter(|menu| {
        learner.buttons(None).iter().any(|(_, act)| matches!(act, Act::Menu(node) if node == menu))
    });
    let options = Options { menu, side, ..learner.play.options() };
    let mut all = buttons(&state.show().cluster().picture(state.head().moment(), &options));
    // These only open a menu or choose a side, which the view does by itself.
    all.retain(|(_, act)| !matches!(act, Act::Menu(_) | Act::Choose(_)));
    all.into_iter().map(|(name, act)| (name, Control::Act(act))).collect()
}

/// *Heal*, and what *Partition* leads to.
fn network(learner: &Learner, side: Side) -> Group {
    let state = &learner.play.state;
    if !learner.play.is_free() || learner.play.options().is_only_shown {
        return Vec::new();
    }
    if state.show().cluster().scene(state.head().moment()).has_cuts {
        return vec![("Heal".into(), Control::Act(Act::HealAll))];
    }
    match side.split(&learner.run()) {
        Some(_) => vec![("Cut them off".into(), Control::Act(Act::Partition(side)))],
        None => cluster(learner, None, Some(Side::default())),
    }
}

fn ways_out(learner: &Learner) -> Group {
    let buttons = markup::ways_out(&learner.play);
    let enabled = buttons.iter().filter(|button| attribute(button, "aria-disabled").is_none());
    let control =
        |button| Control::Own(Press::named(attribute(button, "data-press").unwrap()).unwrap());
    enabled.map(|button| (text(button), control(button))).collect()
}

fn panel(learner: &Learner) -> Group {
    let (play, mut group) = (&learner.play, Group::new());
    group.extend(play.offers_switch().then(|| ("Switch".into(), Control::Own(Press::Switch))));
    if !play.is_free() {
        return group;
    }
    let add = ("Add a client".into(), Control::Own(Press::AddClient));
    group.extend(play.has_room_for_client().then_some(add));
    let (_, ttl) = play.state.ttl().unwrap();
    let other_ttl = ["4s", "30s"].into_iter().find(|text| Micros::parse(text) != Some(ttl));
    group.extend(other_ttl.map(|text| (format!("TTL {text}"), Control::Ttl(text))));
    let file = file();
    let has_scenario =
        |tab: &usize| file.scenarios_of(*tab).any(|(name, _)| name == play.scenario_name());
    let tab = TABS.into_iter().find(has_scenario).unwrap();
    let others =
        Vec::from_iter(file.scenarios_of(tab).filter(|(name, _)| *name != play.scenario_name()));
    let (name, title) = others[learner.now.0 as usize / 10_000 % others.len()];
    group.push((title.into(), Control::Scenario(name.into())));
    let same_pause = ("Try this pause".into(), Control::SamePause((tab + 1) % TABS.len()));
    group.extend(play.finished_pause().map(|_| same_pause));
    group
}

//! The rules that hold for the diagram of any run, whatever its system.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockscope_cluster::scene::Scene;
use lockscope_cluster::{Cluster, Moment};
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{EventId, Micros, ProcId, RowNote, What};
use lockscope_diagram::{
    Fold, Mark, Picture, Shape, StoryLayout, StoryRows, StoryView, hue_class, is_crowd,
    layout_story_view, mark_hue,
};
use lockscope_narrate::account::Belief;

pub type Checked = Result<(), String>;

/// A run with its diagram.
pub struct Drawn {
    pub run: Rc<Run>,
    picture: Picture,
    rows: StoryRows,
}

/// Something on a client's lane.
#[derive(Debug)]
struct Step {
    event: EventId,
    y: i32,
    /// When its call left. Calls that leave together, and their replies, count as a set.
    called: Option<Micros>,
}

impl Drawn {
    pub fn of(run: &Rc<Run>) -> Drawn {
        Drawn::with(run, &StoryView { horizon: run.end, ..StoryView::default() })
    }

    fn with(run: &Rc<Run>, view: &StoryView) -> Drawn {
        let layout = StoryLayout { width: 620, height: 400, tokens: true, told: Vec::new() };
        let (picture, rows) = layout_story_view(run, &layout, view);
        Drawn { run: run.clone(), picture, rows }
    }

    pub fn unfolded(&self) -> Drawn {
        self.opening(&|_| true)
    }

    /// The diagram in which only the operations stay folded.
    pub fn with_repeats_opened(&self) -> Drawn {
        self.opening(&|fold| !is_operation(fold))
    }

    fn opening(&self, is_opened: &dyn Fn(&Fold) -> bool) -> Drawn {
        let folds = self.rows.folds.iter().filter(|fold| is_opened(fold));
        let opened = folds.map(|fold| fold.rows).collect();
        Drawn::with(&self.run, &StoryView { horizon: self.run.end, opened, ..StoryView::default() })
    }

    /// The attempts that the folds of repeated calls count are those that opening them adds, and
    /// opening them shows no further grant.
    pub fn repeats_are_counted(&self, opened: &Drawn) -> Checked {
        let count = |drawn: &Drawn, is_one: &dyn Fn(&str) -> bool| {
            drawn.words(drawn.run.end).into_iter().filter(|row| is_one(row)).count()
        };
        let added = |is_one: &dyn Fn(&str) -> bool| count(opened, is_one) - count(self, is_one);
        let words = self.words(self.run.end);
        let lines = words.iter().flat_map(|row| row.split("; "));
        let counted: usize = lines
            .filter_map(|line| {
                line.split_once(" attempt")?.0.rsplit(' ').next()?.parse::<usize>().ok()
            })
            .sum();
        let is_attempt = |row: &str| {
            let call = row.get(1..).unwrap_or_default();
            call.starts_with(": SET lock")
                || call.starts_with(": acquire")
                || call.starts_with(": create")
        };
        let is_summed_up = words.iter().any(|row| row.contains(" calls gives "));
        let (attempts, grants) = (added(&is_attempt), added(&|row| row.contains("has a quorum")));
        match (attempts == counted || is_summed_up) && grants == 0 {
            true => Ok(()),
            false => Err(format!(
                "folds count {counted} of {attempts} attempts, and hide {grants} grants"
            )),
        }
    }

    pub fn words(&self, at: Micros) -> Vec<&str> {
        self.rows.texts.iter().filter_map(|text| text.words(at, &(0..0))).collect()
    }

    /// What each client sends, hears and suffers stands in the order of its events.
    pub fn clients_keep_their_order(&self) -> Checked {
        for client in self.run.names().of_kind(NodeKind::Client) {
            let marks = self.picture.marks.iter();
            let mut steps = Vec::from_iter(marks.filter_map(|mark| self.step(client, mark)));
            steps.sort_by_key(|step| step.event);
            for (index, step) in steps.iter().enumerate() {
                let is_swapped = |later: &&Step| {
                    later.y < step.y && (step.called.is_none() || step.called != later.called)
                };
                if let Some(later) = steps[index..].iter().take(50).find(is_swapped) {
                    let at = self.run.record.event(later.event).at;
                    return Err(format!("{client:?} at {at}: {later:?} stands above {step:?}"));
                }
            }
        }
        Ok(())
    }

    fn step(&self, client: ProcId, mark: &Mark) -> Option<Step> {
        let (record, x) = (&self.run.record, self.picture.lane(client)?.x);
        let Shape::Message { id, track, .. } = &mark.shape else {
            let event = record.event(mark.event);
            let is_own_note = matches!(event.note(), Some(Testimony::Count(..)))
                || matches!(event.what, What::Halt(..) | What::Resume | What::Crash(_));
            let is_plate = matches!(mark.shape, Shape::Box { .. }) && mark.from == event.at;
            let step = Step { event: mark.event, y: mark.bounds.top + 8, called: None };
            return (event.node == client && is_own_note && is_plate).then_some(step);
        };
        let (message, head) = (record.message(*id), track[track.len() - 1]);
        if message.from == client && track[0].x == x {
            let called = Some(record.event(message.sent).at);
            return Some(Step { event: message.sent, y: track[0].y, called });
        }
        let event = message.delivered.filter(|_| message.to == client && (head.x - x).abs() < 8)?;
        let request = record.messages[..id.0 as usize].iter().rfind(|request| {
            (request.from, request.to) == (client, message.from)
                && (request.body.request == message.body.request || message.body.request == 0)
                && request.delivered.is_some_and(|arrival| arrival < message.sent)
        });
        Some(Step {
            event,
            y: head.y,
            called: request.map(|request| record.event(request.sent).at),
        })
    }

    /// The bars that reach the playhead are what the cluster shows: when one begins or ends, just
    /// before that, and at some other times.
    pub fn bars_agree_with_the_cluster(&self) -> Checked {
        if is_crowd(&self.run) {
            return Ok(());
        }
        let bars = Vec::from_iter(self.picture.marks.iter().filter(|mark| {
            matches!(mark.shape, Shape::Truth { .. } | Shape::Belief { .. } | Shape::Plaque { .. })
                && mark.until.is_some()
        }));
        let edges = bars.iter().flat_map(|bar| [Some(bar.from), bar.until]).flatten();
        let edges = edges.flat_map(|at| [at.since(Micros(1)), at]);
        let times =
            BTreeSet::from_iter(edges.chain((1..8).map(|i| Micros(self.run.end.0 * i / 8))));
        let cluster = Cluster::of(self.run.clone());
        let row = self.first_awaited_row(&cluster);
        let every = (times.len() / 60) | 1;
        for at in times.into_iter().step_by(every).filter(|at| *at < self.run.end) {
            let (drawn, mut shown) = (self.bars_at(&bars, at), self.holders_in(&cluster, at));
            if let Some((server, row)) = &row {
                let holder = holder_of_row(&cluster.scene(Moment::at(&self.run, at)), *server, row);
                shown.extend(holder.map(|holder| (*server, hue_class(&self.run, holder))));
            }
            if drawn != shown {
                return Err(format!(
                    "at {at}, the bars are {drawn:?}, but the cluster has {shown:?}"
                ));
            }
        }
        Ok(())
    }

    /// In a run without other locks, this row of this server has a bar.
    fn first_awaited_row(&self, cluster: &Cluster) -> Option<(ProcId, RowNote)> {
        let (events, judgement) = (&self.run.record.events, &self.run.judgement);
        let wait = events
            .iter()
            .position(|event| event::kind(event) == "row-wait")
            .filter(|_| judgement.metrics.attempts == 0 && judgement.verdict.grants == 0)?;
        cluster.scene(Moment::of_event(&self.run, wait as u32)).servers.iter().find_map(|server| {
            Some((
                server.node,
                server.insides.rows.iter().find(|row| !row.waiting.is_empty())?.clone(),
            ))
        })
    }

    /// Each lane that has a bar at the playhead, with the bar's hue, or `stale`.
    fn bars_at(&self, bars: &[&Mark], at: Micros) -> BTreeSet<(ProcId, &'static str)> {
        let playhead = self.picture.y_of(at);
        let mut found = BTreeSet::new();
        for bar in bars.iter().filter(|bar| bar.has_appeared(at, &(0..0))) {
            let middle = (bar.bounds.left + bar.bounds.right) / 2;
            let lane =
                self.picture.lanes.iter().min_by_key(|lane| (lane.x - middle).abs()).unwrap();
            if !bar.grows() || (bar.bounds.top..=bar.bounds.bottom).contains(&playhead) {
                let is_stale = matches!(bar.shape, Shape::Belief { .. });
                let hue = mark_hue(&self.run, &self.picture, bar);
                found.insert((lane.node, if is_stale { "stale" } else { hue }));
            }
        }
        // A card has one state, so a client with a true and a stale lock shows the stale one.
        let all = found.clone();
        found.retain(|(node, look)| *look == "stale" || !all.contains(&(*node, "stale")));
        found
    }

    fn holders_in(&self, cluster: &Cluster, at: Micros) -> BTreeSet<(ProcId, &'static str)> {
        let (run, scene) = (&self.run, cluster.scene(Moment::at(&self.run, at)));
        let mut shown = BTreeSet::new();
        for client in &scene.clients {
            match client.belief {
                Belief::True => _ = shown.insert((client.node, hue_class(run, client.node))),
                Belief::Stale | Belief::AsksAgain => _ = shown.insert((client.node, "stale")),
                _ => {}
            }
        }
        // The servers of a consensus group have no bars, and neither have the entries of a queue.
        let servers = scene.servers.iter().filter(|server| server.members.len() <= 1);
        let is_voter = run.names().deployment.is_independent();
        for server in servers.filter(|server| !server.condition.is_down) {
            let keys =
                server.keys.iter().filter(|key| key.holds && !is_voter || !key.has_run_out(at));
            let holders = keys.filter_map(|key| key.holder);
            shown.extend(holders.map(|holder| (server.node, hue_class(run, holder))));
        }
        shown
    }

    /// A run that differs only from some time on has the same rows before it. Only the row of a
    /// call that was still under way may change.
    pub fn keeps_the_rows_of(&self, earlier: &Drawn, changed: Micros) -> Checked {
        // With the last event of a run, each of its faults shows its length.
        let last = |drawn: &Drawn| drawn.run.record.events.last().unwrap().at;
        let changed = changed.min(last(self)).min(last(earlier));
        let at = changed.since(Micros(1));
        let (old, mut new) = (earlier.words(at), self.words(at));
        // Only the end of a run tells the judge that a crash has left an update half finished.
        new.retain(|words| *words != "half-finished update" || old.contains(words));
        let is_past = |event| earlier.run.record.event(event).at < changed;
        let texts = &earlier.rows.texts;
        let settled = texts.iter().rposition(|text| is_past(text.completed)).map_or(0, |i| i + 1);
        // The last row of a broadcast may yet reach a further server.
        let can_grow = self.run.names().deployment.is_independent() && settled == old.len();
        let settled = settled.saturating_sub(usize::from(can_grow));
        // The calls of an unfinished operation have yet to be folded, and a count may yet rise.
        let is_fold =
            |row: &usize| texts[*row].exchanges.is_empty() && old[*row].contains(" gives ");
        let settled = match !self.rows.folds.is_empty() || !earlier.rows.folds.is_empty() {
            true => (0..settled.min(old.len())).rfind(is_fold).unwrap_or(0),
            false => settled,
        };
        match (0..settled).find(|row| old.get(*row) != new.get(*row)) {
            Some(row) => Err(format!("at {changed}, {:?} became {:?}", old.get(row), new.get(row))),
            None => Ok(()),
        }
    }
}

fn is_operation(fold: &Fold) -> bool {
    fold.has_call(fold.event())
}

/// Whom the cluster names as “locked by”.
fn holder_of_row(scene: &Scene, server: ProcId, row: &RowNote) -> Option<ProcId> {
    let server =
        scene.servers.iter().find(|shown| shown.node == server && !shown.condition.is_down)?;
    match row.table {
        Some(table) => {
            server.tables[table].rows.iter().find(|shown| shown.values[0] == row.id)?.locked_by
        }
        None => server.values[row.id as usize].locked_by,
    }
}

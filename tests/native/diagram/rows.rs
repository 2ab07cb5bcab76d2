//! The story's picture is true to the record, whatever the run.

use std::collections::BTreeSet;

use lockscope_core::judge::{Testimony, TruthEnd};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_diagram::{
    Fate, Mark, Picture, Shape, StoryLayout, StoryStop, StoryView, is_crowd, layout_story,
    layout_story_view, story_steps,
};

/// How far from its lifeline an arrow may end.
const REACH: i32 = 8;

/// Lays a run out at a width, and checks all that must hold.
pub fn assert_true_at(run: &Run, width: i32, name: &str) {
    let layout = StoryLayout { width, height: 400, tokens: true, told: Vec::new() };
    let whole = layout_story(run, &layout);
    assert_true(run, &whole, name);
    let (now, horizon) = (Micros(run.end.0 / 8), Micros(run.end.0 / 4));
    let view = StoryView { horizon, shows_all_calls: true, ..StoryView::default() };
    assert_eq!(
        rows_by(&layout_story_view(run, &layout, &view).0, now),
        rows_by(&whole, now),
        "{name}"
    );
    let event = EventId(run.record.events.len() as u32 / 4);
    let stop = Some(StoryStop { event, height: layout.height });
    let view = StoryView { horizon: run.end, stop, ..StoryView::default() };
    assert_true(run, &layout_story_view(run, &layout, &view).0, name);
    let steps = story_steps(run);
    assert!(steps.is_sorted_by_key(|step| step.1) && steps.iter().all(|s| s.0 <= s.1), "{name}");
}

/// Where each label and arrow begins that has appeared by this time.
fn rows_by(picture: &Picture, now: Micros) -> BTreeSet<(u32, i32)> {
    let is_row = |mark: &&Mark| matches!(mark.shape, Shape::Words(_) | Shape::Message { .. });
    let past = picture.marks.iter().filter(is_row).filter(|mark| mark.from <= now);
    past.map(|mark| (mark.event.0, mark.bounds.top)).collect()
}

pub fn assert_true(run: &Run, picture: &Picture, name: &str) {
    arrows_are_messages(run, picture, name);
    requests_are_drawn_or_counted(run, picture, name);
    nothing_shows_early(run, picture, name);
    labels_stand_free(picture, name);
}

/// A message that arrives on a later row has half an arrow on each of its rows.
fn arrows_are_messages(run: &Run, picture: &Picture, name: &str) {
    let place = |id| (run.record.event(id).node, run.record.event(id).at);
    for mark in &picture.marks {
        let Shape::Message { id, track, fate, soft, .. } = &mark.shape else { continue };
        let (message, head) = (run.record.message(*id), track[track.len() - 1]);
        let x = |node: ProcId| picture.lane(node).expect("each end has a lane").x;
        let (from, to) = (x(message.from), x(message.to));
        assert!(*soft || place(mark.event) == place(message.sent), "{name}: {mark:?}");
        assert!(track.is_sorted_by_key(|point| point.y), "{name}: {mark:?}");
        assert!((from.min(to)..=from.max(to)).contains(&track[0].x), "{name}: {mark:?}");
        let is_true = match fate {
            Fate::Arrives => message.delivered.is_some() && (head.x - to).abs() <= REACH,
            Fate::Lost => message.lost.is_some(),
            Fate::Open => track[0].x == from,
        };
        assert!(is_true, "{name}: {mark:?}");
    }
}

/// A crowd has dots and a total instead.
fn requests_are_drawn_or_counted(run: &Run, picture: &Picture, name: &str) {
    let (record, names) = (&run.record, run.names());
    let is_row = |mark: &&Mark| matches!(mark.shape, Shape::Message { .. } | Shape::Fold { .. });
    let rows = BTreeSet::from_iter(picture.marks.iter().filter(is_row).map(|mark| mark.event));
    let counted = picture.shared.iter().filter(|(_, row)| rows.contains(row));
    let shown = BTreeSet::from_iter(counted.map(|(event, _)| event).chain(&rows).copied());
    let place = |id| (record.event(id).node, record.event(id).at);
    let places = BTreeSet::from_iter(shown.iter().copied().map(place));
    for (id, message) in (0..).map(MsgId).zip(&record.messages).filter(|_| !is_crowd(run)) {
        let is_request = names.node(message.from).kind == NodeKind::Client
            && !names.deployment.beats().contains(&message.body.name)
            && message.body.name != "cancel watch"
            && !lockscope_diagram::is_first_connect(run, id)
            && !reads_an_inbox_to_write_it(run, id)
            && (message.body.request != 0 || record.event(message.sent).note().is_some());
        // A request to all nodes is one arrow.
        let has_twin = names.deployment.is_independent() && places.contains(&place(message.sent));
        assert!(
            !is_request || shown.contains(&message.sent) || has_twin,
            "{name}: {id:?} {message:?}"
        );
    }
}

/// A client reads and raises an inbox's count to send an email, and the picture shows only the email.
fn reads_an_inbox_to_write_it(run: &Run, id: MsgId) -> bool {
    let (record, message) = (&run.record, run.record.message(id));
    let later = record.messages[id.0 as usize..].iter().filter(|other| other.from == message.from);
    let mut notes = later.map(|other| record.event(other.sent).note());
    match (notes.next().flatten(), notes.next().flatten()) {
        (Some(Testimony::Read(read)), Some(Testimony::Write(write, _))) => {
            let home = run.names().homes[usize::from(read.cell.0)];
            read.cell == write.cell && lockscope_diagram::is_inbox(run, home)
        }
        _ => false,
    }
}

fn nothing_shows_early(run: &Run, picture: &Picture, name: &str) {
    for mark in picture.marks.iter().filter(|mark| mark.event.0 > 0) {
        let event = run.record.event(mark.event);
        let happened = match (event.note(), &mark.shape) {
            // A server that is paused or down reports an expiry late.
            (Some(Testimony::Free(_, TruthEnd::Expired(at))), _) => event.at.min(*at),
            (_, Shape::Message { arrives: Some(at), track, .. }) if track.len() == 2 => *at,
            _ => event.at,
        };
        assert!(happened <= mark.from, "{name}: {mark:?}");
    }
}

/// On a phone, a label may have a line of its own. The lanes then stop above it.
fn labels_stand_free(picture: &Picture, name: &str) {
    let of = |is: fn(&Shape) -> bool| Vec::from_iter(picture.marks.iter().filter(|m| is(&m.shape)));
    let mut labels = of(|shape| matches!(shape, Shape::Words(_)));
    let lines = of(|shape| matches!(shape, Shape::Backing { .. }));
    let bars = of(|shape| {
        use Shape::{Band, Belief, Section, Truth, Valid};
        matches!(shape, Truth { .. } | Belief { .. } | Valid { .. } | Section { .. } | Band { .. })
    });
    let outlasts = |one: &Mark, other: &Mark| one.until.is_none_or(|end| other.from < end);
    labels.sort_by_key(|label| label.bounds.top);
    for (index, label) in labels.iter().enumerate() {
        let area = label.bounds;
        assert!(0 <= area.left && area.right <= picture.width, "{name}: {label:?}");
        let mut near = labels[index + 1..].iter().take_while(|own| own.bounds.top < area.bottom);
        let met = near
            .find(|own| own.bounds.meets(&area) && outlasts(own, label) && outlasts(label, own));
        assert_eq!(met, None, "{name}: {label:?}");
        if let Some(bar) = bars.iter().find(|bar| bar.bounds.meets(&area)) {
            let has_line = lines.iter().any(|line| line.bounds.union(&area) == line.bounds);
            assert!(has_line, "{name}: {label:?} meets {bar:?}");
        }
    }
}

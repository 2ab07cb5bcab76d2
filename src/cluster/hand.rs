//! The learner's hand: turns a press on the cluster into ordinary edits.
//!
//! A pause has no length until the learner ends it. Meanwhile its edit lasts exactly as long as the
//! whole run may. Such an edit is *open*. A message that the learner holds back works the same way.

use lockscope_core::run::{Edit, EditTarget, MOST_EDITS, Run};
use lockscope_core::sim::{Micros, MsgId, ProcId};

use crate::moment::Moment;
use crate::tiers::group;
use crate::traffic::usual_travel;

/// What a press asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Act {
    /// Pauses a client until it is woken.
    Pause(ProcId),
    /// Ends every pause of a node.
    Wake(ProcId),
    /// Cuts a server's power.
    SwitchOff(ProcId),
    /// Restarts a node that is down.
    SwitchOn(ProcId),
    /// Cuts the wire between two places.
    Cut(ProcId, ProcId),
    /// Mends that wire.
    Mend(ProcId, ProcId),
    /// Holds a message back until it is delivered or lost.
    Hold(MsgId),
    /// Lets a held message go on.
    Deliver(MsgId),
    /// Loses a message.
    Lose(MsgId),
    /// Opens the menu with a node's rarer faults. It changes no edit by itself.
    Menu(ProcId),
    /// Does the deed that the lesson offers. It changes no edit by itself.
    Deed,
}

impl Act {
    /// The value of the attribute `data-act`.
    pub(crate) fn text(self) -> String {
        let (word, one, other) = match self {
            Act::Pause(node) => ("pause", node.0.into(), 0),
            Act::Wake(node) => ("wake", node.0.into(), 0),
            Act::SwitchOff(node) => ("off", node.0.into(), 0),
            Act::SwitchOn(node) => ("on", node.0.into(), 0),
            Act::Menu(node) => ("menu", node.0.into(), 0),
            Act::Deed => ("deed", 0, 0),
            Act::Cut(one, other) => ("cut", one.0.into(), other.0),
            Act::Mend(one, other) => ("mend", one.0.into(), other.0),
            Act::Hold(message) => ("hold", message.0, 0),
            Act::Deliver(message) => ("deliver", message.0, 0),
            Act::Lose(message) => ("lose", message.0, 0),
        };
        format!("{word} {one} {other}")
    }

    /// Reads the attribute `data-act`.
    pub fn parse(text: &str) -> Option<Act> {
        let mut words = text.split(' ');
        let word = words.next()?;
        let [one, other] = [words.next()?, words.next()?].map(|number| number.parse::<u32>().ok());
        let (message, node, other) = (MsgId(one?), ProcId(one? as u16), ProcId(other? as u16));
        Some(match word {
            "pause" => Act::Pause(node),
            "wake" => Act::Wake(node),
            "off" => Act::SwitchOff(node),
            "on" => Act::SwitchOn(node),
            "menu" => Act::Menu(node),
            "deed" => Act::Deed,
            "cut" => Act::Cut(node, other),
            "mend" => Act::Mend(node, other),
            "hold" => Act::Hold(message),
            "deliver" => Act::Deliver(message),
            "lose" => Act::Lose(message),
            _ => return None,
        })
    }

    /// The edits after this act, and the time at which it shows. `edits` are those of `run`.
    /// `None` if the act changes nothing, or the run has no room for another edit.
    pub fn apply(
        self,
        run: &Run,
        edits: &[String],
        moment: Moment,
    ) -> Option<(Vec<String>, Micros)> {
        let (mut at, open) = (just_after(run, moment), run.compiled.plan.until);
        let id = |node: ProcId| Some(&run.names().nodes.get(usize::from(node.0))?.id);
        let message =
            |id: MsgId| Some(run.names().message(run.record.messages.get(id.0 as usize)?));
        let is_delay_of = |edit: &Edit, id| {
            edit.fault.word == "delay" && Some(edit.target.to_string()) == message(id)
        };
        let mut changed = edits.to_vec();
        let added = match self {
            Act::Pause(node) => format!("at {at} pause {} for {open}", id(node)?),
            Act::SwitchOff(node) => format!("at {at} power-off {}", id(node)?),
            Act::SwitchOn(node) => format!("at {at} restart {}", id(node)?),
            Act::Cut(one, other) => format!("at {at} cut {}", links(run, one, other)?),
            Act::Mend(one, other) => format!("at {at} heal {}", links(run, one, other)?),
            Act::Hold(held) => format!("delay {} by {open}", message(held)?),
            Act::Lose(lost) => {
                let mut parsed = run.compiled.edits.iter();
                changed.retain(|_| !parsed.next().is_some_and(|edit| is_delay_of(edit, lost)));
                // A message that has already arrived is lost in the past.
                let info = run.record.messages.get(lost.0 as usize)?;
                if info.delivered.is_some_and(|event| moment.has_seen(event)) {
                    at = run.record.event(info.sent).at;
                }
                format!("drop {}", message(lost)?)
            }
            Act::Wake(node) => {
                let id = id(node)?;
                end(run, &mut changed, at, &|_, edit| edit.is_stop() && edit.target.node() == id);
                String::new()
            }
            Act::Deliver(held) => {
                end(run, &mut changed, at, &|_, edit| is_delay_of(edit, held));
                String::new()
            }
            Act::Menu(_) | Act::Deed => return None,
        };
        changed.extend((!added.is_empty()).then_some(added));
        (changed != edits && changed.len() <= MOST_EDITS && at < open).then_some((changed, at))
    }
}

/// The links between two places, as an edit names them.
fn links(run: &Run, one: ProcId, other: ProcId) -> Option<String> {
    let group = group(run);
    let side = |place: ProcId| {
        let nodes = if group.contains(&place) { &group[..] } else { &[place] };
        let id = |node: &ProcId| Some(run.names().nodes.get(usize::from(node.0))?.id.as_str());
        nodes.iter().map(id).collect::<Option<Vec<_>>>()
    };
    Some(match (&side(one)?[..], &side(other)?[..]) {
        ([one], [other]) => format!("{one} {other}"),
        (one, other) => format!("{{{}}}|{{{}}}", one.join(" "), other.join(" ")),
    })
}

/// Shortens the chosen edits that last at this time, so that they end then.
fn end(run: &Run, edits: &mut [String], at: Micros, chosen: &dyn Fn(usize, &Edit) -> bool) {
    for (index, (edit, text)) in run.compiled.edits.iter().zip(edits).enumerate() {
        let Some(began) = run.edit_events[index].filter(|_| chosen(index, edit)) else { continue };
        let mut began = run.record.event(began).at;
        if began >= at {
            continue;
        }
        // A held message has come half way, and still has the other half to go.
        if matches!(edit.target, EditTarget::Message(..)) {
            began = began.plus(Micros(usual_travel(run).0 / 2));
        }
        let lasts = Some(at.since(began).max(Micros(1)));
        if lasts < edit.lasts {
            *text = Edit { lasts, ..edit.clone() }.to_string();
        }
    }
}

/// The roundest time from a moment on that leaves all that has happened as it is.
pub fn just_after(run: &Run, moment: Moment) -> Micros {
    let (past, ahead) = run.record.events.split_at(moment.count());
    let least = moment.at.0 + u64::from(past.last().is_some_and(|event| event.at == moment.at));
    let next = ahead.iter().find(|event| event.at > moment.at).map_or(u64::MAX, |event| event.at.0);
    let mut round = [10_000, 1_000, 100, 10].into_iter().map(|grain| least.div_ceil(grain) * grain);
    Micros(round.find(|at| *at < next).unwrap_or(least))
}

/// Whether a press can make such an edit, and leave it open.
pub fn can_be_open(edit: &Edit) -> bool {
    ["pause", "delay"].contains(&edit.fault.word)
}

/// The indices of the open edits.
pub fn open_edits(run: &Run) -> impl Iterator<Item = usize> {
    let (edits, open) = (&run.compiled.edits, Some(run.compiled.plan.until));
    (0..edits.len()).filter(move |i| edits[*i].lasts == open && can_be_open(&edits[*i]))
}

/// The clients that wait for the learner to wake them, now or later in the run.
pub fn open_pauses(run: &Run) -> Vec<ProcId> {
    let edits = open_edits(run).map(|index| &run.compiled.edits[index]);
    edits.filter(|edit| edit.is_stop()).filter_map(|e| run.names().find(e.target.node())).collect()
}

/// The edits for a link: each open one that has begun gets its length so far.
pub fn edits_so_far(run: &Run, edits: &[String], moment: Moment) -> Vec<String> {
    let (open, mut edits) = (Vec::from_iter(open_edits(run)), edits.to_vec());
    // The fault must still last at the moment itself.
    let at = just_after(run, Moment { at: moment.at.plus(Micros(1)), ..moment });
    end(run, &mut edits, at, &|index, _| open.contains(&index));
    edits
}

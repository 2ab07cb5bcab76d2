//! The learner's hand: turns a press on the stage into ordinary edits.
//!
//! A pause has no length until the learner ends it. Meanwhile its edit lasts exactly as long as the
//! whole run may. Such an edit is *open*. A message that the learner holds back works the same way.

use lockscope_core::run::{Edit, EditTarget, MOST_EDITS, NodeKind, Run};
use lockscope_core::sim::{Micros, MsgId, ProcId, What};
use lockscope_diagram::usual_travel;
use lockscope_narrate::account::{Account, Moment};

use crate::partition::{Side, cuts, out_of_reach};
use crate::row_fault::RowFault;
use crate::tiers::{group, peers};

/// How far a clock jumps where the lock has no TTL.
const USUAL_JUMP: Micros = Micros::from_secs(10);

/// What a press asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Act {
    /// Pauses a client until it is woken.
    Pause(ProcId),
    /// Ends every pause of a node.
    Wake(ProcId),
    /// Kills a client, or cuts a server's power.
    Crash(ProcId),
    /// Restarts a node that is down.
    Restart(ProcId),
    /// Crashes a running node, and restarts it in the same instant.
    Reboot(ProcId),
    /// Cuts the wire between two places.
    Cut(ProcId, ProcId),
    /// Heals that wire.
    Heal(ProcId, ProcId),
    /// Cuts all links of a node.
    Isolate(ProcId),
    /// Heals all links of a node.
    Rejoin(ProcId),
    /// Cuts all links between these nodes and the others, and heals those within each side.
    Partition(Side),
    /// Heals every link.
    HealAll,
    /// Moves a node to the other side of the partition that is being chosen. It changes no edit.
    Choose(ProcId),
    /// Sets a node's wall clock forward by [`clock_jump`].
    JumpClock(ProcId),
    /// Holds a message back until it is delivered or lost.
    Hold(MsgId),
    /// Lets a held message go on.
    Deliver(MsgId),
    /// Loses a message.
    Lose(MsgId),
    /// Goes back to a row of the sequence diagram, and adds a fault there. No button of the cluster does this.
    AtRow {
        /// The fault.
        fault: RowFault,
        /// Time runs from there on.
        plays: bool,
    },
    /// Opens or closes a node's menu. It changes no edit.
    Menu(ProcId),
    /// Opens the form with a node's rarer faults. It changes no edit by itself.
    MoreFaults(ProcId),
}

/// The acts on one node, with their words in `data-act`.
type OnNode = (&'static str, fn(ProcId) -> Act);
const ON_NODE: [OnNode; 11] = [
    ("pause", Act::Pause),
    ("wake", Act::Wake),
    ("crash", Act::Crash),
    ("restart", Act::Restart),
    ("reboot", Act::Reboot),
    ("isolate", Act::Isolate),
    ("rejoin", Act::Rejoin),
    ("clock", Act::JumpClock),
    ("choose", Act::Choose),
    ("menu", Act::Menu),
    ("more", Act::MoreFaults),
];

impl Act {
    /// The value of the attribute `data-act`.
    pub fn text(self) -> String {
        let (word, one, other) = match self {
            Act::AtRow { .. } => ("row", 0, 0),
            Act::HealAll => ("heal-all", 0, 0),
            Act::Partition(side) => ("partition", side.0, 0),
            Act::Cut(one, other) => ("cut", one.0.into(), other.0),
            Act::Heal(one, other) => ("heal", one.0.into(), other.0),
            Act::Hold(message) => ("hold", message.0, 0),
            Act::Deliver(message) => ("deliver", message.0, 0),
            Act::Lose(message) => ("lose", message.0, 0),
            Act::Pause(node)
            | Act::Wake(node)
            | Act::Crash(node)
            | Act::Restart(node)
            | Act::Reboot(node)
            | Act::Isolate(node)
            | Act::Rejoin(node)
            | Act::JumpClock(node)
            | Act::Choose(node)
            | Act::Menu(node)
            | Act::MoreFaults(node) => {
                let known = ON_NODE.iter().find(|(_, act)| act(node) == self);
                (known.map_or("", |(word, _)| word), node.0.into(), 0)
            }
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
            "heal-all" => Act::HealAll,
            "partition" => Act::Partition(Side(one?)),
            "cut" => Act::Cut(node, other),
            "heal" => Act::Heal(node, other),
            "hold" => Act::Hold(message),
            "deliver" => Act::Deliver(message),
            "lose" => Act::Lose(message),
            _ => ON_NODE.iter().find(|(known, _)| *known == word)?.1(node),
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
        // Faults of one stopped instant share its time. A pause must last for a while, though.
        let joins = run.compiled.edits.last().and_then(Edit::at) == Some(moment.at)
            && !matches!(self, Act::Wake(_) | Act::Deliver(_) | Act::AtRow { .. });
        let mut at = if joins { moment.at } else { just_after(run, moment) };
        let is_delay_of = |edit: &Edit, id| {
            edit.fault.word == "delay" && Some(edit.target.to_string()) == message_name(run, id)
        };
        let mut changed = edits.to_vec();
        match self {
            Act::AtRow { fault: RowFault::Delay(id), .. } => {
                // A second delay of the same message replaces the first.
                let mut parsed = run.compiled.edits.iter();
                changed.retain(|_| !parsed.next().is_some_and(|edit| is_delay_of(edit, id)));
                changed.push(Act::Hold(id).edit(run, at)?);
            }
            Act::AtRow { fault: RowFault::Lose(id), .. } => {
                return Act::Lose(id).apply(run, edits, moment);
            }
            Act::Wake(node) => {
                let id = node_id(run, node)?;
                end(run, &mut changed, at, INSTANT, &|index, edit| {
                    edit.is_stop() && edit.target.node() == id && !has_crashed_in(run, index, at)
                });
            }
            Act::Deliver(held) => {
                end(run, &mut changed, at, INSTANT, &|_, edit| is_delay_of(edit, held))
            }
            Act::Lose(lost) => {
                let mut parsed = run.compiled.edits.iter();
                changed.retain(|_| !parsed.next().is_some_and(|edit| is_delay_of(edit, lost)));
                // A message that has already arrived is lost in the past.
                let info = run.record.messages.get(lost.0 as usize)?;
                if info.delivered.is_some_and(|event| moment.has_seen(event)) {
                    at = run.record.event(info.sent).at;
                }
                changed.push(self.edit(run, at)?);
            }
            Act::Reboot(node) => {
                changed.extend([Act::Crash(node).edit(run, at)?, Act::Restart(node).edit(run, at)?])
            }
            Act::HealAll => changed.extend(heals(run, moment, at, Side::default())?),
            Act::Partition(side) => {
                changed.extend(heals(run, moment, at, side)?);
                changed.push(self.edit(run, at)?);
            }
            _ => changed.push(self.edit(run, at)?),
        }
        let fits = changed.len() <= MOST_EDITS && at < run.compiled.plan.until;
        (changed != edits && fits).then_some((changed, at))
    }

    /// The one edit that this act adds.
    fn edit(self, run: &Run, at: Micros) -> Option<String> {
        let (id, open) = (|node| node_id(run, node), run.compiled.plan.until);
        let is_client = |node| run.names().of_kind(NodeKind::Client).any(|own| own == node);
        let apart = |node| links(run, &[node], &Vec::from_iter(peers(run, node)));
        let wire = |one, other| links(run, &place(run, one), &place(run, other));
        Some(match self {
            Act::Pause(node) => format!("at {at} pause {} for {open}", id(node)?),
            Act::Crash(node) if is_client(node) => format!("at {at} kill {}", id(node)?),
            Act::Crash(node) => format!("at {at} power-off {}", id(node)?),
            Act::Restart(node) => format!("at {at} restart {}", id(node)?),
            Act::Cut(one, other) => format!("at {at} cut {}", wire(one, other)?),
            Act::Heal(one, other) => format!("at {at} heal {}", wire(one, other)?),
            Act::Isolate(node) => format!("at {at} cut {}", apart(node)?),
            Act::Rejoin(node) => format!("at {at} heal {}", apart(node)?),
            Act::JumpClock(node) => format!("at {at} clock {} +{}", id(node)?, clock_jump(run)),
            Act::AtRow { fault, .. } => fault.pause_edit(run, at)?,
            Act::Hold(held) => format!("delay {} by {open}", message_name(run, held)?),
            Act::Lose(lost) => format!("drop {}", message_name(run, lost)?),
            Act::Partition(side) => {
                let (own, rest) = side.split(run)?;
                format!("at {at} cut {}", links(run, &own, &rest)?)
            }
            Act::Wake(_) | Act::Deliver(_) | Act::Reboot(_) | Act::HealAll => return None,
            Act::Choose(_) | Act::Menu(_) | Act::MoreFaults(_) => return None,
        })
    }
}

/// The edits that heal every cut link within this side, and within the other.
fn heals(run: &Run, moment: Moment, at: Micros, side: Side) -> Option<Vec<String>> {
    let mut edits = Vec::new();
    for ends in cuts(&Account::at(run, moment)) {
        for is_chosen in [true, false] {
            let [mut near, mut far] = ends.clone();
            near.retain(|node| side.has(*node) == is_chosen);
            far.retain(|node| side.has(*node) == is_chosen);
            if !near.is_empty() && !far.is_empty() {
                edits.push(format!("at {at} heal {}", links(run, &near, &far)?));
            }
        }
    }
    Some(edits)
}

/// The edit that puts a client which joins now on the larger side of a partition, if there is one.
pub fn joining_cut(run: &Run, moment: Moment, client: &str, at: Micros) -> Option<String> {
    let far = out_of_reach(&Account::at(run, moment));
    let far = Vec::from_iter(far.into_iter().filter_map(|node| node_id(run, node))).join(" ");
    (!far.is_empty()).then(|| format!("at {at} cut {{{client}}}|{{{far}}}"))
}

/// How far a press sets a clock forward: by the TTL, so that what the node has just granted expires.
pub fn clock_jump(run: &Run) -> Micros {
    let settings = &run.compiled.settings;
    let ttl = settings.ttl_key().map(|key| settings.duration(key));
    ttl.filter(|ttl| *ttl > Micros::ZERO).unwrap_or(USUAL_JUMP)
}

fn node_id(run: &Run, node: ProcId) -> Option<&str> {
    Some(&run.names().nodes.get(usize::from(node.0))?.id)
}

fn message_name(run: &Run, id: MsgId) -> Option<String> {
    Some(run.names().message(run.record.messages.get(id.0 as usize)?))
}

/// The nodes at one end of a wire.
fn place(run: &Run, node: ProcId) -> Vec<ProcId> {
    Some(group(run)).filter(|group| group.contains(&node)).unwrap_or(vec![node])
}

/// The links between two sets of nodes, as an edit names them.
fn links(run: &Run, one: &[ProcId], other: &[ProcId]) -> Option<String> {
    let ids =
        |nodes: &[ProcId]| Option::<Vec<_>>::from_iter(nodes.iter().map(|n| node_id(run, *n)));
    Some(match (&ids(one)?[..], &ids(other)?[..]) {
        ([one], [other]) => format!("{one} {other}"),
        (one, other) => format!("{{{}}}|{{{}}}", one.join(" "), other.join(" ")),
    })
}

/// The length of a fault that is ended as soon as it begins.
pub(crate) const INSTANT: Micros = Micros(1);

/// Shortens the chosen edits that last at this time, so that they end then, but to no less than `least`.
fn end(
    run: &Run,
    edits: &mut [String],
    at: Micros,
    least: Micros,
    chosen: &dyn Fn(usize, &Edit) -> bool,
) {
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
        let lasts = Some(at.since(began).max(least));
        if lasts < edit.lasts {
            *text = Edit { lasts, ..edit.clone() }.to_string();
        }
    }
}

/// The roundest time from a moment on that leaves all that has happened as it is.
pub fn just_after(run: &Run, moment: Moment) -> Micros {
    let (past, ahead) = run.record.events.split_at(moment.count());
    // The playhead at time 0 stands before all events, so a fault at that time would not show.
    let least = moment.at.0 + u64::from(past.last().is_some_and(|event| event.at == moment.at));
    let least = least.max(1);
    let next = ahead.iter().find(|event| event.at > moment.at).map_or(u64::MAX, |event| event.at.0);
    let mut round = [10_000, 1_000, 100, 10].into_iter().map(|grain| least.div_ceil(grain) * grain);
    Micros(round.find(|at| *at < next).unwrap_or(least))
}

/// Whether a press can make such an edit, and leave it open.
pub fn can_be_open(edit: &Edit) -> bool {
    ["pause", "delay"].contains(&edit.fault.word)
}

/// Whether an edit is a pause, and its node has crashed between its start and this time. A crash
/// ends a pause.
fn has_crashed_in(run: &Run, edit: usize, until: Micros) -> bool {
    let Some(began) = run.edit_events[edit].filter(|_| run.compiled.edits[edit].is_stop()) else {
        return false;
    };
    let paused = run.record.event(began).node;
    let later = run.edit_events.iter().flatten().filter(|id| **id > began);
    let mut later = later.map(|id| run.record.event(*id));
    later.any(|fault| {
        fault.node == paused && fault.at <= until && matches!(fault.what, What::Crash(_))
    })
}

/// The indices of the open edits.
pub fn open_edits(run: &Run) -> impl Iterator<Item = usize> {
    let (edits, until) = (&run.compiled.edits, run.compiled.plan.until);
    (0..edits.len()).filter(move |&index| {
        edits[index].lasts == Some(until)
            && can_be_open(&edits[index])
            && !has_crashed_in(run, index, until)
    })
}

/// The clients that wait for the learner to wake them, now or later in the run.
pub fn open_pauses(run: &Run) -> Vec<ProcId> {
    let edits = open_edits(run).map(|index| &run.compiled.edits[index]);
    edits.filter(|edit| edit.is_stop()).filter_map(|e| run.names().find(e.target.node())).collect()
}

/// The first message that waits for the learner to deliver it.
pub fn held_message(run: &Run) -> Option<MsgId> {
    open_edits(run).find_map(|index| run.record.event(run.edit_events[index]?).message())
}

/// The edits for a link: each open one that has begun gets its length so far.
pub fn edits_so_far(run: &Run, edits: &[String], moment: Moment) -> Vec<String> {
    let (open, mut edits) = (Vec::from_iter(open_edits(run)), edits.to_vec());
    // The fault must still last at the moment itself.
    let at = just_after(run, Moment { at: moment.at.plus(Micros(1)), ..moment });
    end(run, &mut edits, at, INSTANT.plus(INSTANT), &|index, _| open.contains(&index));
    edits
}

/// When an edit has last changed something: at its start, or at its end, such as the wake after a pause.
pub(crate) fn change_of(run: &Run, edit: usize) -> Option<Micros> {
    let lasts = run.compiled.edits[edit].lasts.filter(|lasts| *lasts < run.compiled.plan.until);
    Some(run.record.event(run.edit_events[edit]?).at.plus(lasts.unwrap_or_default()))
}

/// When the last edit begins or ends.
pub fn last_change(run: &Run) -> Micros {
    (0..run.edit_events.len()).filter_map(|edit| change_of(run, edit)).max().unwrap_or_default()
}

/// The press that is most likely to get a stuck run going again. `ending` ends an open edit. A
/// server matters only if a client is left, and a crashed client only if nothing else is broken.
pub fn repair(run: &Run, moment: Moment, ending: Option<Act>) -> Option<Act> {
    let account = Account::at(run, moment);
    let is_down = |node: &ProcId| account.node(*node).is_down();
    let down = |kind| run.names().of_kind(kind).find(is_down).map(Act::Restart);
    let has_client = !run.names().of_kind(NodeKind::Client).all(|client| is_down(&client));
    let has_quorum = account.quorum().is_some_and(|quorum| quorum.is_up());
    let server = down(NodeKind::Service).filter(|_| !has_quorum).or(down(NodeKind::Resource));
    let broken =
        server.or(ending).or(account.has_cuts().then_some(Act::HealAll)).filter(|_| has_client);
    broken.or(down(NodeKind::Client))
}

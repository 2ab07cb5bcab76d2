//! Short label texts for messages, nodes, rejections and ended grants.

use super::token_words;
use crate::diagram::layout::consensus::lapsed;
use crate::diagram::text_width::{fit, width};
use crate::judge::{CellId, Grant, Rejection, Testimony, Token, TruthEnd, Unmet};
use crate::narrate;
use crate::run::{NodeKind, Run, event};
use crate::sim::{EventId, MessageInfo, MsgId, ProcId, What};
use crate::systems::Body;

/// A message's label, the token on its plate, and whether it is a routine reply.
pub(crate) fn message(
    run: &Run,
    id: MsgId,
    info: &MessageInfo<Body>,
) -> (String, Option<Token>, bool) {
    let record = &run.record;
    let sent = record.event(record.sending(id));
    if let Some(note) = sent.note() {
        return match note {
            Testimony::Read(op) => {
                // Show the token only if the resource checks it.
                let reads = run.compiled.settings.word("resource.reads") == "token";
                (cell(run, "read", op.cell), op.token.filter(|_| reads), false)
            }
            Testimony::Write(op, write) => {
                (value(run, "write ", op.cell, write.value), op.token, false)
            }
            Testimony::Claim(op) => ("claim".into(), op.token, false),
            Testimony::Forward(op, Some((write, _))) => {
                (value(run, "write ", op.cell, write.value), op.token, false)
            }
            Testimony::Forward(op, None) if op.claims => ("claim".into(), op.token, false),
            Testimony::Forward(op, None) => {
                let reads = run.compiled.settings.word("resource.reads") == "token";
                (cell(run, "read", op.cell), op.token.filter(|_| reads), false)
            }
            Testimony::Ask { lock, .. } if run.names().locks.len() > 1 => {
                let words = format!("{} {}", info.body.name, run.names().lock(*lock));
                (words, info.body.token, false)
            }
            _ => (info.body.name.into(), info.body.token, false),
        };
    }
    let cause = sent.causes.iter().next().map(|c| record.event(c));
    // A forwarded reply keeps the label of the original.
    if let Some(What::Deliver(answer)) = cause.map(|c| &c.what)
        && record.message(*answer).body.name == info.body.name
    {
        return message(run, *answer, record.message(*answer));
    }
    match cause.and_then(|c| c.note()) {
        Some(Testimony::Grant { .. } | Testimony::Mint(..)) => match info.body.token {
            Some(token) => (String::new(), Some(token), false),
            None => (info.body.name.into(), None, false),
        },
        Some(Testimony::Serve(op, _, read)) => (value(run, "", op.cell, *read), None, true),
        Some(Testimony::Accept(..) | Testimony::Reject(..) | Testimony::Mark(_)) => {
            (String::new(), None, true)
        }
        Some(Testimony::Free(_, TruthEnd::Released)) => (String::new(), None, true),
        Some(Testimony::Extend(..)) => (info.body.name.into(), None, true),
        _ => (info.body.name.into(), None, false),
    }
}

fn cell(run: &Run, verb: &str, cell: CellId) -> String {
    match run.names().cells.len() {
        0 | 1 => verb.into(),
        _ => format!("{verb} {}", run.names().cell(cell)),
    }
}

/// `write 90`, or `write x = 90` where there are several cells.
pub(crate) fn value(run: &Run, verb: &str, cell: CellId, value: i64) -> String {
    match run.names().cells.len() {
        0 | 1 => format!("{verb}{value}"),
        _ => format!("{verb}{} = {value}", run.names().cell(cell)),
    }
}

/// A client's name where there is little room: `A` for `Client A`.
pub(crate) fn short(run: &Run, node: ProcId) -> String {
    let node = run.names().node(node);
    let short = node.label.strip_prefix("Client ").filter(|_| node.kind == NodeKind::Client);
    short.unwrap_or(&node.label).to_string()
}

/// Shortens a name to a width. Names with a common prefix keep their distinguishing end: `Paym… 1`
/// for `Payment worker 1`.
pub(crate) fn cut_short(run: &Run, node: ProcId, most: i32, size: i32, strong: bool) -> String {
    let (name, nodes) = (short(run, node), run.names().nodes.len() as u16);
    let cut = fit(&name, most, size, strong);
    if cut == name {
        return cut;
    }
    let others = (0..nodes).map(|other| short(run, ProcId(other))).filter(|other| *other != name);
    let alike = others.filter(|other| fit(other, most, size, strong) == cut);
    // Find the first word in which the names differ.
    let differ = |other: String| {
        let same = name.char_indices().zip(other.chars()).find(|((_, a), b)| a != b);
        let at = same.map_or(name.len().min(other.len()), |((at, _), _)| at);
        name.get(..at).and_then(|same| same.rfind([' ', '-'])).unwrap_or(0)
    };
    let Some((begin, end)) = alike.map(differ).min().and_then(|at| name.split_at_checked(at))
    else {
        return cut;
    };
    let room = most - width(end, size, strong, false);
    fit(&format!("{}{end}", fit(begin, room, size, strong)), most, size, strong).trim().into()
}

/// The two parts of a rejection's label, for one line or two.
pub(crate) fn refusal(
    run: &Run,
    token: Option<Token>,
    why: Rejection,
    rightful: bool,
) -> [String; 2] {
    let figure = |t| narrate::figure(run.names(), t);
    let token = token.map_or_else(|| "?".into(), figure);
    let reason = match why {
        _ if rightful => format!("holder's {token}"),
        Rejection::Lower(seen) => format!("{token} < {}", figure(seen)),
        Rejection::Again(_) => format!("{token} again"),
        Rejection::Missing => "no token".into(),
        Rejection::Version | Rejection::Unmet(Unmet::Version) => "version changed".into(),
        Rejection::Unread => "never read".into(),
        Rejection::Unclaimed => format!("{token} unclaimed"),
        Rejection::NotHolder => format!("{token} holds nothing"),
        Rejection::Unasked => "nobody to ask".into(),
        Rejection::Unmet(Unmet::Fresh) => "exists".into(),
        Rejection::Unmet(Unmet::Cells) => "condition unmet".into(),
    };
    [reason, "rejected".into()]
}

/// The label for the end of a grant, on the service's lane.
pub(crate) fn ending(run: &Run, event: EventId, grant: Grant, why: TruthEnd) -> String {
    let token = token_words(run, grant);
    let lock = event::lock(&run.record, grant.0, run.record.event(grant.0));
    let several = lock.filter(|_| run.names().locks.len() > 1).map(|l| run.names().lock(l));
    let name = match (several, token.is_empty()) {
        (Some(lock), _) => format!("{lock} {token}").trim_end().to_string(),
        (None, true) => "lock".into(),
        (None, false) => format!("lease {token}"),
    };
    if run.names().led() {
        let client = event::grantee(&run.record, grant);
        let holder = client.map_or_else(String::new, |client| short(run, client));
        return match why {
            TruthEnd::Expired(_) => {
                let ended = client.map(|client| lapsed(run, client, event));
                format!("{} ends", ended.unwrap_or_default())
            }
            TruthEnd::Removed(by) => format!("{} removes {holder}’s place", short(run, by)),
            // The client wrongly assumed a grant. Its queue entry is unchanged.
            _ if run.names().node(run.record.event(grant.0).node).kind == NodeKind::Client => {
                "granted by nobody".into()
            }
            _ => format!("{holder}’s place is gone"),
        };
    }
    if run.names().counted() {
        return match why {
            TruthEnd::Forgotten => "majority lost".into(),
            TruthEnd::Removed(by) => format!("{} ends majority", short(run, by)),
            _ => "majority ends".into(),
        };
    }
    match why {
        TruthEnd::Expired(_) => format!("{name} expires"),
        TruthEnd::Released => format!("{name} released"),
        TruthEnd::Removed(by) => format!("{} removes {token}", short(run, by)).trim_end().into(),
        TruthEnd::Forgotten => format!("{name} forgotten"),
    }
}

//! Short label texts for messages, nodes, sessions, rejections and ended grants.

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

/// The two parts of a rejection's label, for one line or two.
pub(super) fn refusal(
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
pub(super) fn ending(run: &Run, event: EventId, grant: Grant, why: TruthEnd) -> String {
    let token = token_words(run, grant);
    let lock = event::lock(&run.record, grant.0, run.record.event(grant.0));
    let several = lock.filter(|_| run.names().locks.len() > 1).map(|l| run.names().lock(l));
    let name = match (several, token.is_empty()) {
        (Some(lock), _) => format!("{lock} {token}").trim_end().to_string(),
        (None, true) => "lock".into(),
        (None, false) => format!("lease {token}"),
    };
    if run.names().deployment.is_consensus() {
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
    if run.names().deployment.is_independent() {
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

/// A grant's token, formatted for a label.
fn token_words(run: &Run, grant: Grant) -> String {
    event::token_of(&run.record, grant)
        .map_or_else(String::new, |t| narrate::figure(run.names(), t))
}

/// Names a session: `A’s session`. Adds an ordinal if the client had several sessions before the
/// event.
pub(crate) fn session(run: &Run, client: ProcId, which: u16, event: EventId) -> String {
    let who = short(run, client);
    let before = event.0.checked_sub(1).map(EventId);
    if which > 1 || before.is_some_and(|last| run.has_had_two_sessions(client, last)) {
        return format!("{who}’s {} session", narrate::ordinal(which));
    }
    format!("{who}’s session")
}

/// Names the client's last session that timed out before the event.
fn lapsed(run: &Run, client: ProcId, event: EventId) -> String {
    let mut before = run.record.events.iter().take(event.0 as usize).rev();
    let which = before.find_map(|event| match event.note() {
        Some(Testimony::Lapse { client: of, which, .. }) if *of == client => Some(*which),
        _ => None,
    });
    session(run, client, which.unwrap_or(1), event)
}

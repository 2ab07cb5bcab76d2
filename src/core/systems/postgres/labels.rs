//! PostgreSQL's statements and replies, as the pictures name them.

use super::engine::SqlState;
use super::protocol::{Command, Packet, Reply, Request, Response};
use crate::judge::Testimony;
use crate::systems::Body;
use crate::systems::label::Label;

pub(super) fn label(body: &Body, note: Option<&Testimony>, locks: &[String]) -> Option<Label> {
    if let Some(Response(reply, _)) = body.get() {
        return result(reply);
    }
    let Packet(_, Request::Run(command)) = body.get()? else { return None };
    Some(match (command, note) {
        (Command::Ping, _) => Label::new("SELECT 1", ""),
        (Command::Lock(..) | Command::Unlock(..), _) => {
            let lock = note.and_then(Testimony::lock).filter(|_| locks.len() > 1);
            Label::new(&body.in_full(locks)?, lock.map_or("", |lock| &locks[usize::from(lock.0)]))
        }
        (Command::LockRow(_), Some(Testimony::Own(sent))) => {
            let cell = sent.text.as_deref()?.split_whitespace().last()?;
            Label::new(&format!("SELECT {cell} FOR UPDATE"), "")
        }
        (Command::Rows(call), Some(Testimony::Own(sent))) => {
            let id = call.inserted(0).into_iter().find(|(column, _)| *column == 0);
            // Only the server knows the value of an id that depends on the time.
            let key =
                id.filter(|id| call.inserted(i32::MAX.into()).contains(id)).map(|(_, key)| key);
            Label { key, locals: call.locals.clone(), ..Label::new(sent.text.as_deref()?, "") }
        }
        (_, Some(Testimony::Own(own))) => Label::new(own.text.as_deref()?, ""),
        _ => return None,
    })
}

fn result(reply: &Reply) -> Option<Label> {
    let words = match reply {
        Reply::Done => "OK",
        Reply::Error(SqlState::SERIALIZATION_FAILURE) => "serialization failure",
        Reply::NoRow => "0 rows",
        Reply::Row(_, 1) => "1 row",
        Reply::Row(_, count) => &format!("{count} rows"),
        _ => return None,
    };
    Some(Label::new("", words))
}

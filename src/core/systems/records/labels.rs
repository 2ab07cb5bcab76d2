//! The reads and conditional writes of a record, as the pictures name them.

use super::protocol::{Reply, Request};
use crate::judge::Testimony;
use crate::systems::Body;
use crate::systems::label::Label;

pub(super) fn label(body: &Body, _: Option<&Testimony>, locks: &[String]) -> Option<Label> {
    if let Some(request @ (Request::Get(lock) | Request::Write(lock, _))) = body.get() {
        let condition = match request {
            Request::Get(_) => String::new(),
            Request::Write(_, write) => match write.expected {
                [Some(old), Some(new)] if old != new => format!("if version {old} or {new}"),
                [Some(version), _] => format!("if version {version}"),
                [None, _] => "if absent".into(),
            },
        };
        let name = if locks.len() > 1 { &locks[usize::from(lock.0)] } else { "" };
        return Some(Label::new(format!("{} {name}", body.name).trim_end(), &condition));
    }
    let words = match body.get()? {
        Reply::Found(None) => "no record".into(),
        Reply::Found(Some(record)) => {
            let state = if record.holder.is_some() { "held" } else { "free" };
            format!("{state}, version {}", record.version)
        }
        Reply::Written(Some((record, _))) => format!("version {}", record.version),
        Reply::Written(None) => "OK".into(),
        Reply::Conflict => body.name.into(),
    };
    Some(Label::new("", &words))
}

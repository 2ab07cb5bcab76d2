//! ZooKeeper's words in sentences and pictures, and the full text of its requests.

use super::protocol::{CreateMode, Packet, Request};
use crate::systems::{Body, NumberFormat, Settings, Wording};

/// The full text of a request. `None` if its name is enough.
pub(super) fn spell(body: &Body, _locks: &[String]) -> Option<String> {
    let Some(Packet::Ask(request)) = body.get::<Packet>() else { return None };
    let watching = |watch: bool| if watch { ", with a watch" } else { "" };
    let name = request.name();
    Some(match request.as_ref() {
        Request::Create { path, mode, .. } => {
            let how = match mode {
                CreateMode::Persistent => "",
                CreateMode::PersistentSequential => ", sequential",
                CreateMode::Ephemeral => ", ephemeral",
                CreateMode::EphemeralSequential => ", ephemeral sequential",
                CreateMode::Container => ", as a container",
            };
            format!("{name} {}{how}", path.as_str())
        }
        Request::Delete { path, .. } => format!("{name} {}", path.as_str()),
        Request::Exists { path, watch } | Request::GetChildren { path, watch, .. } => {
            format!("{name} {}{}", path.as_str(), watching(*watch))
        }
        _ => return None,
    })
}

/// ZooKeeper's words. The settings choose which number serves as the token.
pub(super) fn wording(settings: &Settings) -> Wording {
    let (token, token_format) = match settings.choice("lock.token") {
        "sequence" => ("number", NumberFormat::Decimal),
        word @ ("version" | "cversion") => (word, NumberFormat::Decimal),
        "session" => ("session", NumberFormat::Hex),
        word => (word, NumberFormat::Pair),
    };
    Wording {
        token,
        token_format,

        change: "zxid",
        change_format: NumberFormat::Pair,
        term: "epoch",
        ..Wording::default()
    }
}

//! Parses transcript steps into ZooKeeper requests. Reports unmodelled operations, modes and
//! arguments by name.

use std::rc::Rc;

use lockscope_core::systems::zookeeper::{AddWatch, CreateMode, Path, Request, WatchKind, Zxid};
use serde_json::Value;

use crate::fields::StepFields;
use crate::transcript::NotModelled;

/// Operations that are not modelled, and that change neither a server nor a session.
pub const LOOKS: [&str; 12] = [
    "getACL",
    "getAllChildrenNumber",
    "getEphemerals",
    "checkWatches",
    "whoAmI",
    "ruok",
    "srvr",
    "stat",
    "mntr",
    "cons",
    "wchs",
    "conf",
];

/// Parses any client operation except `connect`. `seen` parses the last seen zxid of a
/// `setWatches`.
///
/// # Errors
/// Names the part that is not modelled.
pub fn request(
    args: &StepFields<'_>,
    seen: &dyn Fn(&Value) -> Result<Zxid, NotModelled>,
) -> Result<Request, NotModelled> {
    let path = || path(args);
    let name = args.of();
    let request = match name {
        "create" | "create2" | "createContainer" | "delete" | "setData" => change(args)?,
        "multi" => Request::Multi(multi(args)?),
        "exists" => Request::Exists { path: path()?, watch: args.flag("watch")? },
        "getData" => Request::GetData { path: path()?, watch: args.flag("watch")? },
        "getChildren" | "getChildren2" => Request::GetChildren {
            path: path()?,
            watch: args.flag("watch")?,
            stat: name == "getChildren2",
        },
        "sync" => Request::Sync { path: path()? },
        "setWatches" => Request::SetWatches {
            seen: seen(args.need("relative_zxid")?)?,
            data: paths(args, "data_watches")?.ok_or_else(|| args.wrong("data_watches"))?,
            exist: paths(args, "exist_watches")?.ok_or_else(|| args.wrong("exist_watches"))?,
            // Clients that watch no children are recorded without this list.
            child: paths(args, "child_watches")?.unwrap_or_default(),
        },
        "addWatch" => Request::AddWatch { path: path()?, mode: watch_mode(args)? },
        "removeWatches" => Request::RemoveWatches { path: path()?, kind: watch_kind(args)? },
        "closeSession" => Request::CloseSession,
        other => return Err(other.into()),
    };
    args.done()?;
    Ok(request)
}

/// A request that may be part of a `multi`.
fn change(args: &StepFields<'_>) -> Result<Request, NotModelled> {
    Ok(match args.of() {
        "create" | "create2" | "createContainer" => {
            // Only `createContainer` implies its mode.
            let mode = match args.text("mode")? {
                None if args.of() == "createContainer" => CreateMode::Container,
                mode => create_mode(mode.ok_or_else(|| args.wrong("mode"))?)?,
            };
            // A container has an operation of its own, which always answers with the stat.
            let stat = args.of() == "create2" || mode == CreateMode::Container;
            let (path, data) = (path(args)?, args.text("data")?.unwrap_or_default().into());
            Request::Create { path, data, mode, stat }
        }
        "delete" => Request::Delete { path: path(args)?, version: version(args)? },
        "setData" => Request::SetData {
            path: path(args)?,
            data: args.word("data")?.into(),
            version: version(args)?,
        },
        "check" => Request::Check { path: path(args)?, version: version(args)? },
        other => return Err(format!("{other} in a multi")),
    })
}

fn multi(args: &StepFields<'_>) -> Result<Rc<[Request]>, NotModelled> {
    let ops = args.need("ops")?.as_array().ok_or_else(|| args.wrong("ops"))?;
    let one = |op: &Value| {
        let fields = op.as_object().ok_or("a part of a multi that is not an object")?;
        let args = StepFields::new("a part of a multi", fields);
        let name = args.word("op")?;
        let args = args.called(name);
        let request = change(&args)?;
        args.done()?;
        Ok(request)
    };
    ops.iter().map(one).collect()
}

fn create_mode(name: &str) -> Result<CreateMode, NotModelled> {
    Ok(match name {
        "persistent" => CreateMode::Persistent,
        "persistent_sequential" => CreateMode::PersistentSequential,
        "ephemeral" => CreateMode::Ephemeral,
        "ephemeral_sequential" => CreateMode::EphemeralSequential,
        "container" => CreateMode::Container,
        other => return Err(format!("a create with the mode {other}")),
    })
}

fn watch_mode(args: &StepFields<'_>) -> Result<AddWatch, NotModelled> {
    match args.text("mode")? {
        Some("persistent") => Ok(AddWatch::Persistent),
        Some("persistent_recursive") => Ok(AddWatch::PersistentRecursive),
        other => Err(format!("an addWatch with the mode {}", other.unwrap_or("?"))),
    }
}

fn watch_kind(args: &StepFields<'_>) -> Result<WatchKind, NotModelled> {
    match args.text("watcher_type")? {
        None | Some("any") => Ok(WatchKind::Any),
        Some("data") => Ok(WatchKind::Data),
        Some("children") => Ok(WatchKind::Children),
        Some(other) => Err(format!("a removeWatches of the type {other}")),
    }
}

fn path(args: &StepFields<'_>) -> Result<Path, NotModelled> {
    args.word("path").map(Path::new)
}

/// The watched paths of one kind, if the recording lists them.
fn paths(args: &StepFields<'_>, name: &str) -> Result<Option<Rc<[Path]>>, NotModelled> {
    Ok(args.texts(name)?.map(|paths| paths.into_iter().map(Path::new).collect()))
}

/// The expected version. `None` means any version, like −1 in the wire protocol.
fn version(args: &StepFields<'_>) -> Result<Option<i32>, NotModelled> {
    let Some(version) = args.whole("version")? else { return Ok(None) };
    let version = i32::try_from(version).map_err(|_| args.wrong("version"))?;
    Ok(Some(version).filter(|version| *version != -1))
}

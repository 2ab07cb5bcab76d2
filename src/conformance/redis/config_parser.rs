//! Parses Redis configuration parameters, from `CONFIG SET` or from the command line.

use lockscope_core::systems::redis::{ConfigParameter, Fsync, Notify, Policy, default_save};

/// Parses a server setting. Returns `None` if unmodelled, and an error if the server would refuse
/// the value. Some known settings have no effect here.
pub fn setting(name: &str, value: &str) -> Option<Result<Option<ConfigParameter>, ()>> {
    let count = || value.parse::<i64>().ok().filter(|n| *n >= 0).ok_or(());
    let yes = || match value.to_ascii_lowercase().as_str() {
        "yes" => Ok(true),
        "no" => Ok(false),
        _ => Err(()),
    };
    let setting = match name {
        "notify-keyspace-events" => {
            Notify::parse(value).map(ConfigParameter::NotifyKeyspaceEvents).ok_or(())
        }
        "min-replicas-to-write" | "min-slaves-to-write" => {
            count().map(ConfigParameter::MinReplicasToWrite)
        }
        "min-replicas-max-lag" | "min-slaves-max-lag" => {
            count().map(ConfigParameter::MinReplicasMaxLag)
        }
        "appendonly" => yes().map(ConfigParameter::AppendOnly),
        "appendfsync" => match value.to_ascii_lowercase().as_str() {
            "always" => Ok(ConfigParameter::AppendFsync(Fsync::Always)),
            "everysec" => Ok(ConfigParameter::AppendFsync(Fsync::EverySecond)),
            "no" => Ok(ConfigParameter::AppendFsync(Fsync::No)),
            _ => Err(()),
        },
        "save" => save_points(value).map(ConfigParameter::Save).ok_or(()),
        // Memory use per key is not modelled. The limit is either off or always exceeded.
        "maxmemory" => match value.parse::<i64>() {
            Ok(bytes @ 0..=65_536) => Ok(ConfigParameter::MaxMemory(bytes)),
            _ => return None,
        },
        "maxmemory-policy" => match value.to_ascii_lowercase().as_str() {
            "noeviction" => Ok(ConfigParameter::MaxMemoryPolicy(Policy::NoEviction)),
            "volatile-lru" | "volatile-lfu" | "volatile-random" | "volatile-ttl" => {
                Ok(ConfigParameter::MaxMemoryPolicy(Policy::Volatile))
            }
            "allkeys-lru" | "allkeys-lfu" | "allkeys-random" => {
                Ok(ConfigParameter::MaxMemoryPolicy(Policy::AllKeys))
            }
            _ => Err(()),
        },
        "repl-diskless-sync-delay" | "enable-debug-command" | "port" | "bind" | "daemonize" => {
            return Some(Ok(None));
        }
        _ => return None,
    };
    Some(setting.map(Some))
}

/// Parses save points such as `3600 1 300 100`. An empty text gives an empty list.
pub fn save_points(text: &str) -> Option<std::rc::Rc<[(i64, u64)]>> {
    if text == "default" {
        return Some(default_save());
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let point = |pair: &[&str]| match pair {
        [seconds, changes] => Some((seconds.parse().ok()?, changes.parse().ok()?)),
        _ => None,
    };
    words.chunks(2).map(point).collect()
}

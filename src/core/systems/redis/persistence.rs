//! Redis persistence: snapshots, the append-only file and recovery after a crash.

use std::rc::Rc;

use super::keyspace::{KeyEntry, KeyEvent, Keyspace};
use super::string::Text;
use crate::sim::{CrashKind, Disk, Set};

/// The state of keys after a command, with `None` for a deleted key. Expiries are absolute, so
/// neither replication nor a restart resets them.
pub type Batch = Rc<[(Text, Option<KeyEntry>)]>;

/// Builds the batch for these changes. A key that changed several times appears once, in its final
/// state.
pub fn batch(changes: &[(Text, KeyEvent)], keys: &Keyspace) -> Batch {
    let all: Set<&Text> = changes.iter().map(|change| &change.0).collect();
    all.iter().map(|key| ((*key).clone(), keys.raw(key).cloned())).collect()
}

/// Applies a batch to a keyspace.
pub fn apply(keys: &mut Keyspace, batch: &Batch) {
    for (key, entry) in batch.iter() {
        keys.put(key.clone(), entry.clone());
    }
}

/// A server's persistence settings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Persistence {
    /// The save points, as (seconds, changes). Empty if the server takes no automatic snapshots.
    pub save: Rc<[(i64, u64)]>,
    /// Whether the server appends every change to a file before it replies.
    pub append_only: bool,
    /// The fsync policy of the append-only file.
    pub fsync: Fsync,
}

impl Persistence {
    /// Nothing outlives the process.
    pub fn none() -> Persistence {
        Persistence { save: Rc::new([]), append_only: false, fsync: Fsync::EverySecond }
    }
}

/// A server's snapshot and append-only file. Each is stored as the keyspace that it restores.
#[derive(Clone, Default, Debug)]
pub struct Files {
    snapshot: Disk<Rc<Keyspace>>,
    log: Disk<Rc<Keyspace>>,
    /// The log offset that is durable, counted in changes since the server started.
    pub synced: u64,
    /// The log offset that has been written.
    pub written: u64,
    /// Changes since the last snapshot.
    pub dirty: u64,
}

impl Files {
    /// Takes a snapshot. A snapshot is durable once it has its final file name.
    pub fn save(&mut self, keys: &Keyspace) {
        *self.snapshot.write() = Rc::new(keys.clone());
        self.snapshot.sync();
        self.dirty = 0;
    }

    /// Rewrites the append-only file from all current keys.
    pub fn rewrite(&mut self, keys: &Keyspace) {
        *self.log.write() = Rc::new(keys.clone());
        self.sync();
    }

    /// Appends a change. It reaches the operating system before the client gets its reply.
    pub fn append(&mut self, batch: &Batch, offset: u64, how: &Persistence) {
        self.dirty += batch.len() as u64;
        if how.append_only {
            apply(Rc::make_mut(self.log.write()), batch);
            self.written = offset;
            if how.fsync == Fsync::Always {
                self.sync();
            }
        }
    }

    /// Syncs the append-only file.
    pub fn sync(&mut self) {
        self.log.sync();
        self.synced = self.written;
    }

    /// Drops the data that does not survive this crash.
    pub fn crash(&mut self, how: CrashKind) {
        self.snapshot.crash(how);
        self.log.crash(how);
    }

    /// Loads the keys at startup. No key expires while the log is read. A master skips snapshot
    /// keys that have expired on its clock.
    pub fn load(&self, how: &Persistence, now: i64, master: bool) -> Keyspace {
        if how.append_only {
            return self.log.read().as_ref().clone();
        }
        let snapshot = self.snapshot.read();
        if master { snapshot.without_over(now) } else { snapshot.as_ref().clone() }
    }
}

/// When the next snapshot is due, in milliseconds, if nothing more changes.
pub fn next_save(how: &Persistence, dirty: u64, last: i64) -> Option<i64> {
    let due = how.save.iter().filter(|point| dirty >= point.1);
    due.map(|point| last.saturating_add(point.0.saturating_mul(1_000))).min()
}

/// The fsync policy of the append-only file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are those of the settings")]
pub enum Fsync {
    Always,
    EverySecond,
    No,
}

/// Redis's default save points.
pub fn default_save() -> Rc<[(i64, u64)]> {
    Rc::new([(3_600, 1), (300, 100), (60, 10_000)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Purpose, keyed, up_to};
    use crate::systems::redis::commands::Engine;
    use crate::systems::redis::protocol::{Command, Lifetime, SetCommand, SetCondition, SetReply};

    fn draw(seed: u64, ordinal: u64, most: u64) -> u64 {
        up_to(keyed(seed, Purpose::Jitter, 0, ordinal), most)
    }

    fn command(seed: u64, ordinal: u64) -> Command {
        let key = Text::Number(draw(seed, ordinal * 8, 3) as i64);
        let life = match draw(seed, ordinal * 8 + 1, 2) {
            0 => Lifetime::Forever,
            1 => Lifetime::Kept,
            _ => Lifetime::For(1 + draw(seed, ordinal * 8 + 2, 400) as i64),
        };
        match draw(seed, ordinal * 8 + 3, 4) {
            0 => Command::Del(vec![key]),
            1 => Command::Add(key, 1),
            2 => Command::Expire {
                key,
                life: Lifetime::For(ordinal as i64 % 7),
                only: Default::default(),
            },
            _ => Command::Set(Box::new(SetCommand {
                key,
                value: Text::Number(ordinal as i64),
                only: if ordinal.is_multiple_of(3) {
                    SetCondition::Absent
                } else {
                    SetCondition::Always
                },
                life,
                reply: SetReply::Plain,
            })),
        }
    }

    /// The unexpired keys and their entries.
    fn seen(keys: &Keyspace, now: i64) -> Vec<(Text, KeyEntry)> {
        let live = keys.iter().filter(|pair| !pair.1.is_over(now));
        live.map(|(key, entry)| (key.clone(), entry.clone())).collect()
    }

    /// Runs random commands, then crashes. Returns the live keys before the crash, at the last sync
    /// and after the restart.
    fn crash(seed: u64, fsync: Fsync, how: CrashKind) -> [Vec<(Text, KeyEntry)>; 3] {
        let append_only = true;
        let persistence = Persistence { save: Rc::new([]), append_only, fsync };
        let (mut keys, mut files, mut synced) =
            (Keyspace::default(), Files::default(), Keyspace::default());
        let mut now = 1_000;
        for ordinal in 1..60 {
            now += draw(seed, ordinal * 8 + 4, 30) as i64;
            let mut engine = Engine {
                keys: &mut keys,
                now,
                sweeps: true,
                refused: None,
                short: false,
                stores_no_past: false,
                changes: Vec::new(),
            };
            engine.run(&command(seed, ordinal));
            let changes = std::mem::take(&mut engine.changes);
            files.append(&batch(&changes, &keys), ordinal, &persistence);
            if draw(seed, ordinal * 8 + 5, 9) == 0 {
                files.sync();
            }
            if files.synced == files.written {
                synced = keys.clone();
            }
        }
        files.crash(how);
        let found = files.load(&persistence, now, true);
        [seen(&keys, now), seen(&synced, now), seen(&found, now)]
    }

    #[test]
    fn a_file_that_is_written_before_the_answer_loses_nothing_to_a_kill() {
        for seed in 0..200 {
            for fsync in [Fsync::Always, Fsync::EverySecond, Fsync::No] {
                let [there, _, found] = crash(seed, fsync, CrashKind::Kill);
                assert_eq!(there, found, "seed {seed}");
            }
        }
    }

    #[test]
    fn a_power_loss_leaves_what_was_synced_which_is_everything_with_always() {
        let mut lost = 0;
        for seed in 0..200 {
            let [there, _, found] = crash(seed, Fsync::Always, CrashKind::Power);
            assert_eq!(there, found, "seed {seed}");
            let [there, synced, found] = crash(seed, Fsync::EverySecond, CrashKind::Power);
            assert_eq!(synced, found, "seed {seed}");
            lost += usize::from(there != found);
        }
        assert!(lost > 50, "in {lost} of 200 runs something was lost");
    }
}

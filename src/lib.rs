//! Lockscope simulates distributed locks, judges each run, and shows it as text and diagrams.
//!
//! # Run a scenario, pause a client, and read the verdict
//!
//! A scenario has clients with small programs, a lock service and a storage. An *edit* injects a
//! fault or changes a setting. The same scenario and edits always give the same run.
//!
//! ```
//! use lockscope::narrate::headline;
//! use lockscope::run::{Run, Scenario, compile};
//! use lockscope::systems::Registry;
//!
//! let deposit = ["acquire", "read balance", "work 1s", "write balance = balance + 10", "release"];
//! let scenario: Scenario = serde_json::from_value(serde_json::json!({
//!     "system": "lease",
//!     "settings": { "lease.ttl": "10s" },
//!     "cells": { "balance": 100 },
//!     "clients": { "client-a": { "program": deposit }, "client-b": { "program": deposit } },
//! }))?;
//! let run = |edits: &[&str]| {
//!     let edits = Vec::from_iter(edits.iter().map(ToString::to_string));
//!     let compiled = compile(&scenario, &edits, &Registry::standard());
//!     compiled.map(Run::of).map_err(|mut errors| errors.remove(0))
//! };
//! assert_eq!(headline(&run(&[])?).word, "Safe.");
//!
//! // The lease expires during the pause, so A's write erases B's.
//! let pause = "pause client-a before write#1 for 12s";
//! let paused = run(&[pause])?;
//! assert_eq!(paused.judgement.verdict.lost_updates, 1);
//! assert_eq!(headline(&paused).word, "Lost update.");
//!
//! // A storage that compares fencing tokens rejects that write.
//! let fenced = run(&[pause, "set resource.check token"])?;
//! assert_eq!(fenced.judgement.verdict.lost_updates, 0);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Start the adversary
//!
//! A lesson file has a scenario too. [`attack`] searches for a fault that breaks it.
//!
//! ```
//! use lockscope::run::{Run, compile};
//! use lockscope::systems::Registry;
//! use lockscope::{Attacked, attack};
//!
//! let lesson = lockscope::lesson::read("lessons/05-lease-expiration.md".as_ref())?;
//! let with = |edits: &[String]| {
//!     compile(&lesson.scenario, edits, &Registry::standard()).map_err(|mut errors| errors.remove(0))
//! };
//! let Attacked::Broken(edits) = attack(&with(&[])?, "pause")? else { panic!("a pause breaks it") };
//! assert!(Run::of(with(&edits)?).judgement.verdict.harmed());
//! # Ok::<(), Box<dyn std::error::Error + Send + Sync>>(())
//! ```
//!
//! # Draw a run
//!
//! [`diagram::layout_story`] lays out a run's sequence diagram, and [`diagram::svg`] returns it as
//! the text of an SVG file. [`narrate`] has the log, a Mermaid diagram and JSON.
//!
//! # What is supported
//!
//! These pages show the supported interface. The repository's folder `examples/` has a whole program
//! for each of the three jobs above. Its manual describes the formats: `docs/lesson-format.md` has
//! the keys of a scenario, `docs/programs.md` the clients' language, and `docs/edits.md` the faults.
//!
//! A field or method whose type has no page here serves Lockscope's own packages, and may change in
//! any release. To read a run's events, use [`narrate::json`].

// The adversary searches on threads, which a browser lacks.
#[cfg(not(target_arch = "wasm32"))]
mod attack;

#[cfg(not(target_arch = "wasm32"))]
pub use attack::{Attacked, attack};

/// Describes a scenario, compiles it with its edits, and simulates it.
///
/// These are the most common edits. `lockscope help edits` lists them all, and
/// `lockscope help programs` describes the clients' language.
///
/// | edit | effect |
/// |---|---|
/// | `at 3s pause client-a for 12s` | pauses a node, while its clocks keep running |
/// | `pause client-a before write#1 for 12s` | pauses a client just before its first `write` |
/// | `at 2s kill client-a`, `at 6s restart client-a` | crashes a node, and starts it again |
/// | `at 5s cut client-a lock-service for 6s` | cuts the network between two nodes |
/// | `at 4s clock lock-service +8s` | moves a node's wall clock |
/// | `set resource.check token` | changes a setting; this one makes the storage check fencing tokens |
pub mod run {
    pub use lockscope_core::run::{
        ClientSpec, Compiled, ErrorPath, Names, Node, NodeKind, ResourceSpec, Run, Scenario,
        ScenarioError, StepSpec, TaskSpec, compile,
    };
}

/// The lock services that a scenario can name.
///
/// `lockscope help NAME` lists the settings of each, with their defaults.
///
/// | `system` | lock service | the setting that limits how long a lock lasts |
/// |---|---|---|
/// | `lease` | a generic lease service | `lease.ttl` |
/// | `redis` | one Redis primary, with optional replicas | `lock.ttl` |
/// | `redlock` | several independent Redis nodes | `lock.ttl` |
/// | `zookeeper` | a ZooKeeper ensemble | `session.timeout` |
/// | `etcd` | an etcd cluster | `lease.ttl` |
/// | `kubernetes` | leader election on a Kubernetes Lease | `lease.ttl` |
/// | `dynamodb` | the DynamoDB lock client | `lease.ttl` |
/// | `postgres` | PostgreSQL's advisory locks and row locks | `postgres.idle_in_transaction` |
/// | `kafka` | a partitioned queue with one consumer group | `session.timeout` |
pub mod systems {
    pub use lockscope_core::systems::Registry;
}

/// Simulated time, and the ids of nodes and events.
pub mod sim {
    pub use lockscope_core::sim::{EventId, Micros, ProcId};
}

/// What went wrong in a run. A [`Run`](run::Run) has its [`Judgement`](judge::Judgement).
///
/// A *truth* is a period in which a client holds a lock according to the lock service. A *belief* is
/// a period in which the client thinks that it does.
pub mod judge {
    pub use lockscope_core::judge::{Finding, Judgement, Metrics, Verdict};
}

/// A run as text: its verdict, its log, and exports as Markdown, Mermaid and JSON.
pub mod narrate {
    pub use lockscope_narrate::{Headline, Tone, headline, json, log, markdown, mermaid, sentence};
}

/// A run's sequence diagram, as SVG.
///
/// ```
/// use lockscope::diagram::{StoryLayout, layout_story, svg};
/// use lockscope::run::Run;
///
/// fn draw(run: &Run) -> String {
///     let layout = StoryLayout { width: 800, height: 600, tokens: true, told: Vec::new() };
///     svg(run, &layout_story(run, &layout))
/// }
/// ```
pub mod diagram {
    pub use lockscope_diagram::{Picture, StoryLayout, layout_story, svg, svg_in_theme};
}

/// Reads lesson files, and checks their assertions.
pub mod lesson {
    pub use lockscope_lesson::{Checked, Lesson, Located, ReadError, Variant, check, parse, read};
}

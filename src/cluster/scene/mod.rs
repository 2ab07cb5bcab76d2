//! How things stand at one event: the state of every node, and the messages in flight.
//!
//! A scene holds until the next event, because its countdowns are deadlines.
//!
//! One step of a node can make several events, such as a request's arrival and its grant. The simulator
//! has no state between them. So until the playhead reaches the last, the scene shows the world before
//! the whole step. A card's step comes from the compiled program, so comments change no picture.

mod clients;
mod clocks;
mod flights;
mod insides;
mod locks;
mod model;
mod program;
mod reading;
mod riders;
mod saga;
mod servers;
mod storage;

pub use lockscope_core::sim::Timer;
pub use lockscope_narrate::account::Belief;
pub use model::{
    Client, Condition, DOWN, Entry, Flight, Key, Member, News, Partition, Replication, RuleState,
    SagaLink, Scene, Server, Table, Value, Write,
};
pub(crate) use reading::{LINGER, Reading, ShapeReaders};

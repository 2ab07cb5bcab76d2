//! The `System` implementations of Kubernetes and DynamoDB.

use super::elector::Elector;
use super::events::{ELECTOR_EVENTS, LOCK_CLIENT_EVENTS};
use super::labels::label;
use super::lock_client::DynamoLockClient;
use super::protocol::Record;
use super::server::RecordStore;
use super::{rules, settings};
use crate::judge::EventSpec;
use crate::sim::{Micros, ProcId};
use crate::systems::label::Labeller;
use crate::systems::mechanism::Mechanism;
use crate::systems::{
    Example, LockClient, Rules, ServerSpec, Setting, Settings, System, UNORDERED, Wording,
};

const EXAMPLES: &[Example] =
    &[Example { edits: &["pause client-a before write#1 for 30s"], ..Example::COUNTER }];
const ONE_HOLDER: Option<&str> = Some("a record names only one holder");

/// Leader election on a Kubernetes Lease.
#[derive(Clone, Copy, Debug)]
pub struct Kubernetes;

impl System for Kubernetes {
    fn name(&self) -> &'static str {
        "kubernetes"
    }

    fn about(&self) -> &'static str {
        "Clients elect a leader on a Lease object, as client-go does. The server's node is \
             `api-server`."
    }

    fn mechanism(&self, _: &Settings) -> Mechanism {
        Mechanism::Record
    }

    fn wording(&self, _: &Settings) -> Wording {
        Wording { token: "epoch", ..Wording::default() }
    }

    fn holder_noun(&self) -> Option<&'static str> {
        Some("leader")
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        settings::ELECTOR
    }

    fn rules(&self) -> &'static [Rules] {
        &[rules::ELECTOR]
    }

    fn events(&self) -> &'static [EventSpec] {
        ELECTOR_EVENTS
    }

    fn examples(&self) -> &'static [Example] {
        EXAMPLES
    }

    fn renews_itself(&self, _: &Settings) -> bool {
        true
    }

    fn exclusive(&self) -> Option<&'static str> {
        ONE_HOLDER
    }

    fn deletes_locks(&self) -> bool {
        true
    }

    fn servers(&self, settings: &Settings, locks: usize, _: ProcId) -> Vec<ServerSpec> {
        let store = RecordStore::numbered((0..locks).map(|lock| {
            let transitions = settings.count_for("lock.first_token", lock).cast_signed() - 1;
            let free =
                Record { holder: None, duration: Some(Micros::ZERO), version: 1, transitions };
            (transitions >= 0).then_some(free)
        }));
        vec![ServerSpec::new("api-server", "Kubernetes", Box::new(store))]
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(Elector::new(settings, servers[0]))
    }
}

/// A lock in a DynamoDB table.
#[derive(Clone, Copy, Debug)]
pub struct DynamoDb;

impl System for DynamoDb {
    fn name(&self) -> &'static str {
        "dynamodb"
    }

    fn about(&self) -> &'static str {
        "Clients lock with conditional writes and heartbeats, as the DynamoDB lock client does. \
             The server's node is `dynamodb`."
    }

    fn mechanism(&self, _: &Settings) -> Mechanism {
        Mechanism::Record
    }

    fn wording(&self, _: &Settings) -> Wording {
        Wording { token: UNORDERED, ..Wording::default() }
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        settings::LOCK_CLIENT
    }

    fn rules(&self) -> &'static [Rules] {
        &[rules::LOCK_CLIENT]
    }

    fn events(&self) -> &'static [EventSpec] {
        LOCK_CLIENT_EVENTS
    }

    fn examples(&self) -> &'static [Example] {
        EXAMPLES
    }

    fn renews_itself(&self, _: &Settings) -> bool {
        true
    }

    fn exclusive(&self) -> Option<&'static str> {
        ONE_HOLDER
    }

    fn deletes_locks(&self) -> bool {
        true
    }

    fn servers(&self, _: &Settings, locks: usize, _: ProcId) -> Vec<ServerSpec> {
        vec![ServerSpec::new("dynamodb", "DynamoDB", Box::new(RecordStore::new(locks)))]
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(DynamoLockClient::new(settings, servers[0]))
    }
}

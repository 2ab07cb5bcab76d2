//! The etcd replay detects wrong recordings and names what it does not model. The test of all
//! recordings is in `redis.rs`.

use lockscope_conformance::{Replayed, read, replay};

const EXPIRY: &str = include_str!("../../golden/etcd-3.4/lease_expiry.jsonl");
const DEAD_WAITER: &str = include_str!("../../golden/etcd-3.4/lock_waiter_lease_expires.jsonl");

fn play_with(transcript: &str, recorded: &str, changed: &str) -> Replayed {
    assert!(transcript.contains(recorded), "{recorded}");
    replay(&read(&transcript.replacen(recorded, changed, 1)).expect("it is a transcript"))
}

#[test]
fn every_field_of_a_reply_or_an_event_is_compared() {
    for (recorded, wrong) in [
        (r#""revision":2,"succeeded":true"#, r#""revision":3,"succeeded":true"#),
        (r#""succeeded":false"#, r#""succeeded":true"#),
        (r#""lease":"lease1","ttl":0"#, r#""lease":"lease1","ttl":2"#),
        (r#""lease":"lease1","ttl":0"#, r#""lease":"lease2","ttl":0"#),
        (r#""type":"DELETE""#, r#""type":"PUT""#),
        (r#","prev_kv":true"#, ""),
        (r#","count":1"#, ""),
        (r#""le":4500"#, r#""le":1999"#),
    ] {
        let replayed = play_with(EXPIRY, recorded, wrong);
        assert_eq!((replayed.failed, replayed.not_modelled), (1, 0), "{recorded} as {wrong}");
    }
}

#[test]
fn the_version_decides_what_a_dead_waiter_is_told() {
    assert_eq!(play_with(DEAD_WAITER, r#""etcd 3.4.23""#, r#""etcd 3.5.1""#).failed, 1);
}

#[test]
fn what_is_not_modelled_is_named() {
    for (recorded, changed, name) in [
        (r#""etcd 3.4.23""#, r#""etcd 2.3.8""#, "2.3.8"),
        ("single member", "7 members", "7 members"),
        (r#""name":"put""#, r#""name":"defragment""#, "defragment"),
        (r#"{"ttl":30}"#, r#"{"ttl":30,"colour":1}"#, "colour"),
        (r#"{"op":"range","key":"lock"}"#, r#"{"op":"txn"}"#, "txn"),
        (r#""revision":5}"#, r#""revision":5,"cluster_id":1}"#, "cluster_id"),
    ] {
        let replayed = play_with(EXPIRY, recorded, changed);
        assert!(replayed.failed == 0 && replayed.differences[0].1.contains(name), "{replayed:?}");
    }
}

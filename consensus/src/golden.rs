//! Samples of openraft's types for tests, and the comparison of a value with the bytes that release 126654f made of it.

use crate::api::Batch;
use crate::type_config::Member;
use crate::type_config::types::{CommittedLeaderId, Entry, LogId, SnapshotMeta, StoredMembership};
use openraft::{EntryPayload, Membership};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// The value is written as these bytes, and the bytes are read as this value.
#[track_caller]
pub fn assert_bytes<T: Serialize + DeserializeOwned + Debug>(value: T, released_hex: &str) {
    let bytes = codec::encode(&value);
    let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    assert_eq!(hex, released_hex, "{value:?}");
    let read: T = codec::decode(&bytes).unwrap();
    assert_eq!(format!("{read:?}"), format!("{value:?}"));
}

pub fn log_id(term: u64, index: u64) -> LogId {
    LogId::new(CommittedLeaderId::new(term), index)
}

/// A joint membership with a learner.
fn membership() -> Membership<u64, Member> {
    let member = |id: u64| (id, Member { address: format!("n{id}:1") });
    let members: BTreeMap<u64, Member> = (1..=4).map(member).collect();
    Membership::new(vec![BTreeSet::from([1, 2]), BTreeSet::from([2, 3])], members).unwrap()
}

pub fn blank_entry() -> Entry {
    Entry { log_id: log_id(7, 300), payload: EntryPayload::Blank }
}

pub fn batch_entry() -> Entry {
    let batch = Batch { time_us: 1_000_000, wall_ms: 2_000, commands: vec![b"one".to_vec(), Vec::new()] };
    Entry { log_id: log_id(7, 301), payload: EntryPayload::Normal(batch) }
}

pub fn membership_entry() -> Entry {
    Entry { log_id: log_id(7, 302), payload: EntryPayload::Membership(membership()) }
}

pub fn snapshot_meta() -> SnapshotMeta {
    let last_membership = StoredMembership::new(Some(log_id(7, 302)), membership());
    SnapshotMeta { last_log_id: Some(log_id(8, 400)), last_membership }
}

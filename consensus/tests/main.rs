//! Integration tests of replicated groups. They share one binary to save linking time.
#![allow(missing_docs, reason = "tests are read where they are")]

mod appends;
mod cluster;
mod disk_faults;
mod harness;
#[cfg(feature = "seeded-bugs")]
mod injected_bugs;
mod late_responses;
mod members;
mod peers;
mod piped;
mod pipes;
mod quiescence;
mod rejoin;
mod replicas;
mod restore;
mod running_copy;
mod snapshots;

//! Tests with append responses that reach the leader very late.

use crate::harness::logged;
use crate::piped::{Cluster, LinkCondition};
use crate::rejoin::{A_WHILE, parts};
use consensus::{Config, seed_thread};
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// Longer than a lease.
const READING_MS: u64 = 500;

/// The answers to two writes are held until the others have a new leader and a later write. Whether the former leader
/// then lets a read through.
pub async fn late_answers_let_a_read_through(adjust: fn(&mut Config), seed: u64) -> bool {
    seed_thread(seed);
    let cluster = Cluster::start(adjust).await;
    cluster.propose(b"before", None).await;
    let [leader, first, second] = parts(&cluster).await;
    let group = cluster.group(leader);
    for follower in [first, second] {
        cluster.net.set_from(follower, leader, Some(LinkCondition::Held));
    }
    let mut writes = Vec::new();
    for command in [b"one", b"two"] {
        let group = group.clone();
        writes.push(tokio::spawn(async move { group.propose(command.to_vec()).await }));
        sleep(Duration::from_millis(20)).await;
    }
    for follower in [first, second] {
        cluster.net.set_from(leader, follower, Some(LinkCondition::Silent));
    }
    timeout(A_WHILE, cluster.propose(b"later", Some(leader))).await.expect("two of three elect");

    cluster.net.set_from(first, leader, None);
    let mut served = false;
    for _ in 0..READING_MS {
        let next = sleep(Duration::from_millis(1));
        let read = timeout(Duration::from_millis(1), group.read_barrier()).await;
        served |= matches!(read, Ok(Ok(())));
        next.await;
    }
    let answered = writes.remove(0).await.unwrap();
    assert!(answered.is_ok(), "seed {seed}: the late answers did not reach the leader: {answered:?}");
    cluster.stop_all().await;
    served
}

#[tokio::test(start_paused = true)]
async fn late_answers_renew_no_lease() {
    logged();
    for seed in 0..4 {
        let served = late_answers_let_a_read_through(|_| {}, seed).await;
        assert!(!served, "seed {seed}: the former leader serves a state without the later write");
    }
}

#[tokio::test(start_paused = true)]
async fn late_answers_commit_all_writes_of_a_leader_that_still_leads() {
    logged();
    seed_thread(1);
    let cluster = Cluster::start(|_| {}).await;
    cluster.propose(b"before", None).await;
    let [leader, first, second] = parts(&cluster).await;
    cluster.net.set(second, Some(LinkCondition::Silent));
    cluster.net.set_from(first, leader, Some(LinkCondition::Held));
    let mut writes = Vec::new();
    for number in 0..3 {
        let group = cluster.group(leader);
        writes.push(tokio::spawn(async move { group.propose(vec![number]).await }));
        sleep(Duration::from_millis(70)).await;
    }
    cluster.net.set_from(first, leader, None);
    for write in writes {
        timeout(Duration::from_millis(50), write).await.expect("an answer").unwrap().unwrap();
    }
    cluster.stop_all().await;
}

//! Tests of members that return without entries that they had acknowledged, and of voters that restart immediately.

use crate::harness;
use crate::piped;

use consensus::disk::{MemDisk, OpenMode};
use consensus::{Config, NodeId, seed_thread};
use harness::{eventually, logged};
use piped::{Cluster, LinkCondition};
use std::path::Path;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// Much longer than an election.
pub const A_WHILE: Duration = Duration::from_secs(8);

/// The leader, a member that is to lose something, and the third one.
pub async fn parts(cluster: &Cluster) -> [NodeId; 3] {
    let leader = cluster.leader_without(None).await;
    let mut others = cluster.nodes.keys().copied().filter(|id| *id != leader);
    [leader, others.next().unwrap(), others.next().unwrap()]
}

pub async fn propose(cluster: &Cluster, numbers: std::ops::Range<u8>) {
    for number in numbers {
        cluster.propose(&[number], None).await;
    }
}

/// Waits until the others say of a member that it was brought up to date.
pub async fn made_whole(cluster: &Cluster, member: NodeId) {
    eventually("the member to be whole, as all say", || {
        let all = cluster.nodes.values();
        all.map(|node| node.consensus.reduced()).all(|reduced| reduced.get(&member) == Some(&0)).then_some(())
    })
    .await;
}

/// What a member's disk holds when it is back, of what it held at an earlier stop and at its end.
type Loses = fn(MemDisk, MemDisk) -> MemDisk;

/// A member comes back with less; then the third node dies, and the work must go on with all that was acknowledged.
async fn comes_back(seed: u64, snapshots: bool, loses: Loses) {
    logged();
    seed_thread(seed);
    let adjust: fn(&mut Config) =
        if snapshots { |config| config.limits.snapshot_entries = 10 } else { |_| {} };
    let mut cluster = Cluster::start(adjust).await;
    propose(&cluster, 0..3).await;
    let [leader, member, third] = parts(&cluster).await;
    cluster.agreed(3).await;
    cluster.stop(member).await;
    let copy = cluster.disks[&member].fork();
    cluster.run(member).await.unwrap();
    propose(&cluster, 3..60).await;
    cluster.agreed(60).await;
    cluster.crash(member, 1).await;
    let last = cluster.disks[&member].clone();
    cluster.disks.insert(member, loses(copy, last));
    cluster.run(member).await.unwrap();
    made_whole(&cluster, member).await;
    assert_eq!(cluster.leader_without(None).await, leader, "nobody had to be elected");
    cluster.agreed(60).await;
    cluster.crash(third, 2).await;
    timeout(A_WHILE, cluster.propose(b"after", None)).await.expect("two of three work");
    assert_eq!(cluster.agreed(61).await.len(), 61);
    cluster.run(third).await.unwrap();
    assert_eq!(cluster.agreed(61).await.len(), 61);
    cluster.stop_all().await;
}

#[tokio::test(start_paused = true)]
async fn an_old_copy_is_brought_up_to_date_before_it_counts() {
    comes_back(1, false, |copy, _| copy).await;
}

#[tokio::test(start_paused = true)]
async fn an_old_copy_is_brought_up_to_date_by_a_snapshot() {
    comes_back(2, true, |copy, _| copy).await;
}

#[tokio::test(start_paused = true)]
async fn an_emptied_member_is_brought_up_to_date_before_it_counts() {
    comes_back(3, false, |_, _| MemDisk::new()).await;
    comes_back(4, true, |_, _| MemDisk::new()).await;
}

/// Its disk has lost the end of the log, which it had confirmed.
#[tokio::test(start_paused = true)]
async fn a_member_whose_log_was_cut_is_brought_up_to_date_before_it_counts() {
    logged();
    seed_thread(5);
    let mut cluster = Cluster::start(|_| {}).await;
    propose(&cluster, 0..60).await;
    let [_, member, third] = parts(&cluster).await;
    cluster.agreed(60).await;
    cluster.crash(member, 1).await;
    let disk = cluster.disks[&member].mount();
    let log = Path::new("/data/log");
    let newest = disk.list(log).await.unwrap().pop().unwrap();
    let file = disk.open(&log.join(newest), OpenMode::Existing).await.unwrap();
    let bytes = file.read_at(0, file.size().await.unwrap() as usize).await.unwrap();
    let before_zeros = bytes.iter().rposition(|byte| *byte != 0).unwrap() as u64;
    file.truncate(before_zeros - 1_000).await.unwrap();
    file.sync_data().await.unwrap();
    drop((file, disk));
    cluster.run(member).await.unwrap();
    made_whole(&cluster, member).await;
    cluster.crash(third, 2).await;
    timeout(A_WHILE, cluster.propose(b"after", None)).await.expect("two of three work");
    assert_eq!(cluster.agreed(61).await.len(), 61);
    cluster.stop_all().await;
}

/// A node that has won an election, even if it cannot commit and so never leads.
async fn elected_in_a_while(cluster: &Cluster) -> Option<NodeId> {
    let has_won = |node: &NodeId| cluster.group(*node).status().leader == Some(*node);
    let winner = eventually("an election", || cluster.nodes.keys().copied().find(has_won));
    timeout(A_WHILE, winner).await.ok()
}

/// What was acknowledged is on the leader and the member alone; the member comes back with an old copy of its folder or
/// an empty one, and the third node, which never had it, is up first. Whom they elect; then all are there again.
pub async fn elected_by_who_lacks(adjust: fn(&mut Config), emptied: bool) -> (Option<NodeId>, Cluster) {
    seed_thread(6);
    let mut cluster = Cluster::start(adjust).await;
    propose(&cluster, 0..3).await;
    let [leader, member, third] = parts(&cluster).await;
    cluster.agreed(3).await;
    cluster.stop(member).await;
    let copy = if emptied { MemDisk::new() } else { cluster.disks[&member].fork() };
    cluster.run(member).await.unwrap();
    eventually("the third to hear of it", || cluster.connected(third, member).then_some(())).await;
    sleep(Duration::from_secs(1)).await;
    cluster.crash(third, 1).await;
    propose(&cluster, 3..20).await;
    cluster.crash(leader, 2).await;
    cluster.crash(member, 3).await;
    cluster.disks.insert(member, copy);
    cluster.run(member).await.unwrap();
    cluster.run(third).await.unwrap();
    let mut elected = elected_in_a_while(&cluster).await;
    if elected.is_none() {
        let said = cluster.nodes[&third].consensus.reduced();
        assert!(said[&member] > 0, "the third node names it: {said:?}");
        // It is so after a restart, too.
        cluster.crash(member, 4).await;
        cluster.run(member).await.unwrap();
        elected = elected_in_a_while(&cluster).await;
    }
    cluster.run(leader).await.unwrap();
    (elected, cluster)
}

#[tokio::test(start_paused = true)]
async fn a_member_with_less_elects_nobody_who_lacks_what_it_had_confirmed() {
    logged();
    for emptied in [false, true] {
        let (elected, cluster) = elected_by_who_lacks(|_| {}, emptied).await;
        assert_eq!(elected, None, "it leads without what was acknowledged");
        timeout(A_WHILE, cluster.propose(b"after", None)).await.expect("all are there");
        assert_eq!(cluster.agreed(21).await.len(), 21);
        let named = cluster.nodes.values().find_map(|node| node.consensus.reduced().into_keys().next());
        made_whole(&cluster, named.expect("it is named")).await;
        cluster.stop_all().await;
    }
}

/// A leader's lease depends on a voter's acknowledgement from before its restart. During the lease, reads are served
/// locally, so no other leader may be elected. Returns whether a former leader serves stale data.
pub async fn reads_are_stale(adjust: fn(&mut Config), seed: u64) -> bool {
    seed_thread(seed);
    let mut cluster = Cluster::start(adjust).await;
    cluster.propose(b"before", None).await;
    let [leader, voter, third] = parts(&cluster).await;
    cluster.net.set_between(leader, third, Some(LinkCondition::Closed));
    sleep(Duration::from_millis(600 + 20 * seed)).await;
    cluster.propose(b"with two", None).await;
    cluster.crash(voter, seed).await;
    cluster.net.set(leader, Some(LinkCondition::Silent));
    cluster.run(voter).await.unwrap();
    let new = timeout(A_WHILE, cluster.leader_without(Some(leader))).await.expect("two of three elect");
    cluster.group(new).propose(b"new".to_vec()).await.expect("it leads");
    let read = timeout(Duration::from_millis(1), cluster.group(leader).read_barrier()).await;
    cluster.stop_all().await;
    matches!(read, Ok(Ok(())))
}

/// Seeds of which some show a voter that does not wait.
pub const RESTARTS: std::ops::Range<u64> = 0..12;

#[tokio::test(start_paused = true)]
async fn a_voter_that_is_restarted_at_once_elects_nobody_while_a_lease_may_last() {
    logged();
    for seed in RESTARTS {
        assert!(!reads_are_stale(|_| {}, seed).await, "seed {seed}: the former leader serves what it had");
    }
}

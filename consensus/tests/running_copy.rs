//! Members that come back with a copy of their folder that was taken while they ran.

use crate::harness::{eventually, logged};
use crate::piped::Cluster;
use crate::rejoin::{A_WHILE, made_whole, parts, propose};
use consensus::{Config, NodeId, seed_thread};
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// A running node has counted a start by then, and every peer knows it.
const OVER_A_MINUTE: Duration = Duration::from_secs(65);
/// The last kind of frame that release 126654f reads.
const RELEASED_KIND_MAX: u8 = 14;

/// The former leader, running on a copy of its folder, and the node that lagged.
pub struct PutBack {
    pub cluster: Cluster,
    /// The former leader.
    copied: NodeId,
    /// Down, and the only node with the acknowledged commands 3 to 19.
    witness: NodeId,
}

/// How the leader whose folder was copied stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum End {
    Leading,
    /// The replica checker leads the next term, which the copy does not know and uses again.
    HandingOver,
}

/// The leader's folder is copied while it runs, and put back after work that one other node has seen.
async fn put_back(mut cluster: Cluster, age_of_copy: Duration, end: End) -> PutBack {
    propose(&cluster, 0..3).await;
    cluster.agreed(3).await;
    let [copied, witness, lagging] = parts(&cluster).await;
    let copy = cluster.disks[&copied].fork();
    sleep(age_of_copy).await;
    cluster.stop(lagging).await;
    propose(&cluster, 3..20).await;
    cluster.agreed(20).await;
    if end == End::HandingOver {
        cluster.group(copied).transfer_leadership(witness).await.unwrap();
        assert_eq!(cluster.leader_without(Some(copied)).await, witness);
    }
    cluster.stop(copied).await;
    cluster.stop(witness).await;
    cluster.disks.insert(copied, copy);
    cluster.run(copied).await.unwrap();
    cluster.run(lagging).await.unwrap();
    PutBack { cluster, copied, witness }
}

async fn assert_nothing_is_lost(PutBack { mut cluster, copied, witness }: PutBack) {
    let elected = timeout(A_WHILE, cluster.leader_without(None)).await.ok();
    assert_eq!(elected, None, "it leads without the acknowledged commands");
    cluster.run(witness).await.unwrap();
    timeout(A_WHILE, cluster.propose(b"after", None)).await.expect("all are there");
    assert_eq!(cluster.agreed(21).await.len(), 21);
    made_whole(&cluster, copied).await;
    cluster.stop_all().await;
}

pub async fn put_back_after_a_minute(adjust: fn(&mut Config)) -> PutBack {
    seed_thread(1);
    put_back(Cluster::start(adjust).await, OVER_A_MINUTE, End::Leading).await
}

#[tokio::test(start_paused = true)]
async fn a_copy_of_a_running_node_elects_nobody() {
    logged();
    assert_nothing_is_lost(put_back_after_a_minute(|_| {}).await).await;
}

#[tokio::test(start_paused = true)]
async fn peers_of_the_former_release_recognise_it_too() {
    logged();
    seed_thread(2);
    let mut cluster = Cluster::prepare(|_| {});
    let all: Vec<NodeId> = cluster.disks.keys().copied().collect();
    cluster.net.released.lock().unwrap().extend(&all);
    for node in all {
        cluster.run(node).await.unwrap();
    }
    let put_back = put_back(cluster, OVER_A_MINUTE, End::HandingOver).await;
    let last_kind = put_back.cluster.net.frames.lock().unwrap().keys().max().copied();
    assert!(last_kind <= Some(RELEASED_KIND_MAX), "that release cannot read frames of kind {last_kind:?}");
    assert_nothing_is_lost(put_back).await;
}

#[tokio::test(start_paused = true)]
async fn counting_costs_no_link_and_no_election_and_accuses_no_node() {
    logged();
    seed_thread(3);
    let mut cluster = Cluster::start(|_| {}).await;
    // Until the leaders are spread.
    sleep(OVER_A_MINUTE).await;
    let [leader, member, _] = parts(&cluster).await;
    let term = cluster.group(leader).status().term;
    let dialled = cluster.net.dialled.lock().unwrap().len();
    sleep(2 * OVER_A_MINUTE).await;
    assert_eq!(cluster.net.dialled.lock().unwrap().len(), dialled);
    assert_eq!(cluster.group(leader).status().term, term);

    cluster.crash(member, 1).await;
    cluster.run(member).await.unwrap();
    eventually("the link", || cluster.connected(leader, member).then_some(())).await;
    sleep(A_WHILE).await;
    assert!(cluster.nodes.values().all(|node| node.consensus.reduced().is_empty()));
    cluster.stop_all().await;
}

/// No peer knows a start that so young a copy lacks, so the loss happens. The node with the lost commands must not go on.
#[tokio::test(start_paused = true)]
async fn a_member_stops_when_its_leader_lacks_committed_entries() {
    logged();
    // The new leader's log ends before the commit mark of the replica checker, or behind it.
    for (later, end) in [(1, End::Leading), (40, End::Leading), (1, End::HandingOver), (40, End::HandingOver)]
    {
        seed_thread(4);
        let cluster = Cluster::start(|_| {}).await;
        let PutBack { mut cluster, witness, .. } = put_back(cluster, Duration::ZERO, end).await;
        propose(&cluster, 100..100 + later).await;
        cluster.run(witness).await.unwrap();
        let why = cluster.failed(witness).await;
        assert!(why.contains("another history") && why.contains("Keep this folder"), "{why}");
        let applied = cluster.nodes[&witness].ledger.seen.lock().unwrap().commands.clone();
        let acknowledged: Vec<Vec<u8>> = (0..20).map(|number| vec![number]).collect();
        assert_eq!(applied, acknowledged, "it mixes the two histories");
        cluster.stop(witness).await;
        let refused = cluster.run(witness).await.expect_err("a restart changes nothing").to_string();
        assert!(refused.contains(&why), "{refused}");
        cluster.stop_all().await;
    }
}

//! Counts the messages and entries that commands need, in paused time. A round trip takes 2 ms.

use crate::piped::LinkCondition;
use crate::quiescence::{APPEND, others, resting};
use consensus::Group;
use futures::future::join_all;
use std::time::Duration;
use tokio::task::yield_now;
use tokio::time::{Instant, sleep};

/// The milliseconds of each of `count` commands, one after the other.
async fn commit(group: &Group, count: usize) -> Vec<u128> {
    let mut times = Vec::new();
    for _ in 0..count {
        let start = Instant::now();
        group.propose(b"command".to_vec()).await.unwrap();
        times.push(start.elapsed().as_millis());
    }
    times
}

#[tokio::test(start_paused = true)]
async fn the_next_entry_reports_a_commit_and_the_last_one_needs_no_heartbeat() {
    let (cluster, leader) = resting().await;
    let before = cluster.net.sent(APPEND);
    commit(&cluster.group(leader), 20).await;
    sleep(Duration::from_millis(8)).await;
    let appends = cluster.net.sent(APPEND) - before;
    assert!(appends <= 2 * 21, "{appends}");
    for node in cluster.nodes.values() {
        assert_eq!(node.ledger.seen.lock().unwrap().commands.len(), 21);
    }
}

#[tokio::test(start_paused = true)]
async fn the_slower_follower_gets_fewer_appends_until_the_quorum_needs_it() {
    let (cluster, leader) = resting().await;
    let (group, [near, far]) = (cluster.group(leader), others(&cluster, leader));
    cluster.net.set_from(far, leader, Some(LinkCondition::Slow));
    commit(&group, 5).await;
    let before = cluster.net.sent(APPEND);
    let times = commit(&group, 40).await;
    let appends = cluster.net.sent(APPEND) - before;
    assert!(appends <= 40 + 20, "{appends}");
    assert!(times.iter().all(|ms| *ms <= 4), "{times:?}");

    cluster.net.set_from(far, leader, None);
    cluster.net.set(near, Some(LinkCondition::Silent));
    let times = commit(&group, 10).await;
    assert!(times[0] <= 9 && times[1..].iter().all(|ms| *ms <= 4), "{times:?}");
}

#[tokio::test(start_paused = true)]
async fn commands_share_the_batch_after_the_one_in_flight_unless_that_is_slow() {
    let (cluster, leader) = resting().await;
    let group = cluster.group(leader);
    commit(&group, 1).await;
    let before = group.status().last_index;
    let propose_after = async |turns| {
        for _ in 0..turns {
            yield_now().await;
        }
        commit(&group, 1).await
    };
    join_all([0, 10, 20, 30].map(propose_after)).await;
    assert_eq!(group.status().last_index - before, 2);

    cluster.net.set(leader, Some(LinkCondition::Silent));
    for _ in 0..6 {
        let group = group.clone();
        tokio::spawn(async move { group.propose(b"unanswered".to_vec()).await });
        sleep(Duration::from_millis(5)).await;
    }
    assert_eq!(group.status().last_index - before, 2 + 4, "up to `batches_in_flight` overlap");
}

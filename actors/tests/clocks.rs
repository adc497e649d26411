//! Tests with wrong wall clocks: on all nodes since bootstrap, on one node, and on callers.

use crate::harness;

use actors::{CallError, EngineConfig, SessionHello, TooOld};
use harness::{Cluster, LONG, RealClock, Site, eventually, hello, id};
use routing::{RequestId, Span, feature_level};
use std::sync::atomic::Ordering;

const HOUR_MS: i64 = 3_600_000;

fn set_clocks(cluster: &Cluster, ahead_ms: i64) {
    cluster.ahead_ms.values().for_each(|ahead| ahead.store(ahead_ms, Ordering::Relaxed));
}

fn too_old<T: std::fmt::Debug>(answer: Result<T, CallError>) -> TooOld {
    match answer {
        Err(CallError::TooOld(old)) => old,
        other => panic!("{other:?}"),
    }
}

/// An id of a caller whose clock is off by this much.
fn id_off(off_ms: i64) -> RequestId {
    let (now, off) = (id(), u128::from(off_ms.unsigned_abs()) << 80);
    RequestId(if off_ms < 0 { now.0 - off } else { now.0 + off })
}

#[tokio::test]
async fn a_cluster_founded_on_a_clock_ahead_works_once_the_clock_is_right() {
    let cluster = Cluster::start_off(1, EngineConfig::default(), |_| {}, |_| HOUR_MS).await;
    let engine = cluster.engine(1);
    eventually("the level", || (engine.cluster().level >= feature_level::CLOCKS).then_some(())).await;
    let refused = too_old(engine.create_account(id(), "a".into(), LONG).await).to_string();
    assert!(refused.contains("1 h 0 min ago by the clock of node_1"), "{refused}");

    set_clocks(&cluster, 0);
    let alarm = eventually("an alarm", || engine.cluster().alarms.into_iter().next()).await;
    // The cluster's clock stands still between requests, so its lead shrinks from a whole hour.
    let has_lead = ["is 1 h 0 min ahead", "is 59 min "].iter().any(|lead| alarm.text.contains(lead));
    assert!(has_lead && alarm.text.contains("ahead of the clock of node_1"), "{}", alarm.text);
    engine.create_account(id(), "a".into(), LONG).await.expect("the clocks agree");
    eventually("no alarm", || engine.cluster().alarms.is_empty().then_some(())).await;
    let site = Site::create(engine, 1, Span::seconds(20)).await;
    site.desk(engine, 0).await;
    cluster.stop_all().await;
}

#[tokio::test]
async fn a_node_whose_clock_differs_is_an_alarm_at_every_node_until_it_is_right() {
    let cluster = Cluster::start(3).await;
    assert!(cluster.engine(1).cluster().alarms.is_empty());
    let second = cluster.ahead_ms.values().nth(1).expect("three nodes");
    second.store(-360_000, Ordering::Relaxed);
    for node in 1..=3 {
        let engine = cluster.engine(node);
        // A node that has heard only one other cannot tell yet which of the two is wrong.
        let names_node = |text: &str| text.contains("the clock of node_2 is 6 min 0 s behind");
        let alarm = || engine.cluster().alarms.into_iter().find(|alarm| names_node(&alarm.text));
        eventually("an alarm that names node_2", alarm).await;
    }
    second.store(0, Ordering::Relaxed);
    for node in 1..=3 {
        let engine = cluster.engine(node);
        eventually("no alarm", || engine.cluster().alarms.is_empty().then_some(())).await;
    }
    cluster.stop_all().await;
}

#[tokio::test]
async fn a_desk_whose_clock_is_behind_learns_the_time() {
    let cluster = Cluster::start(1).await;
    let engine = cluster.engine(1);
    let site = Site::create(engine, 1, Span::seconds(20)).await;
    let late = SessionHello { request_id: id_off(-360_000), ..hello(site.agents[0]) };
    let old = too_old(engine.open_session(late.clone(), LONG).await.map(|session| session.epoch));
    let text = old.to_string();
    assert!(text.contains("made 6 min 0 s ago") && text.contains("the caller's clock is behind"), "{text}");
    let right = harness::clock_ms(&RealClock::default());
    assert!(old.wall_ms.abs_diff(right) < 60_000, "{old:?}");
    // The same clock, corrected by the response.
    let corrected = RequestId(u128::from(old.wall_ms) << 80 | 77);
    engine.open_session(SessionHello { request_id: corrected, ..late }, LONG).await.expect("a session");
    cluster.stop_all().await;
}

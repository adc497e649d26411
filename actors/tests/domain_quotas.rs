//! One domain floods a node, or a shard, and the others do not notice.

use crate::harness;

use actors::{CallError, EngineConfig, Query};
use consensus::Config;
use futures::FutureExt;
use harness::{Cluster, LONG, Site, run};
use routing::settings::QueueSettings;
use routing::{Command, Span};

/// Places in what is flooded: one domain has at most 16 of them.
const PLACES: usize = 20;
/// Calls of the domain that floods.
const FLOOD: usize = 200;

fn another_queue() -> Command {
    Command::CreateQueue { settings: QueueSettings { name: "more".into(), ..Default::default() } }
}

/// What floods is polled once and then left alone, in one thread: nobody takes its answers until the others' calls are done,
/// however fast the node is. A node's calls are under way for as long, a shard's commands are not.
async fn others_get_through(config: EngineConfig, adjust: fn(&mut Config), for_as_long: bool) {
    let cluster = Cluster::start_with(1, config, adjust).await;
    let engine = cluster.engine(1).clone();
    let ring = Span::seconds(60);
    let floods = Site::create(&engine, 0, ring).await;
    let other = Site::create(&engine, 1, ring).await;

    let calls = (0..FLOOD).map(|_| Box::pin(run(&engine, floods.domain, another_queue())));
    let mut calls: Vec<_> = calls.collect();
    let mut refused = 0;
    calls.retain_mut(|call| match call.as_mut().now_or_never() {
        None => true,
        Some(Err(CallError::DomainOverloaded { domain, .. })) => {
            assert_eq!(domain, floods.domain);
            refused += 1;
            false
        }
        Some(answer) => panic!("nothing is carried out yet, and yet {answer:?}"),
    });
    assert_eq!((calls.len(), refused), (PLACES * 4 / 5, FLOOD - PLACES * 4 / 5));
    assert_eq!(engine.cluster().figures.overloaded, refused as u64);

    for _ in 0..10 {
        other.start(&engine).await;
        run(&engine, other.domain, another_queue()).await.expect("room");
        engine.query(Query::Domain(other.domain), LONG).await.expect("room");
    }
    let desk = other.desk(&engine, 0).await;
    let account = engine.create_account(harness::id(), "Another".into(), LONG).await;
    account.expect("what is no domain's has no share");
    let more = run(&engine, floods.domain, another_queue()).await;
    assert_eq!(matches!(more, Err(CallError::DomainOverloaded { .. })), for_as_long, "{more:?}");

    // What was taken in is done, and leaves its places.
    let answers = futures::future::join_all(calls).await;
    assert!(answers.iter().all(Result::is_ok), "{answers:?}");
    run(&engine, floods.domain, another_queue()).await.expect("room again");
    drop(desk);
    cluster.stop_all().await;
}

#[tokio::test]
async fn a_domain_that_floods_a_node_leaves_room_for_others() {
    let config = EngineConfig { calls_max: PLACES, ..EngineConfig::default() };
    others_get_through(config, |_| {}, true).await;
}

#[tokio::test]
async fn a_domain_that_floods_a_shard_leaves_room_for_others() {
    let small = |config: &mut Config| {
        // Both domains are on it.
        config.shards = 1;
        config.limits.pending_commands = PLACES;
    };
    others_get_through(EngineConfig::default(), small, false).await;
}

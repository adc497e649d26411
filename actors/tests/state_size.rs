//! Tests of the size limits for a shard's state and for responses, with lowered limits.

use crate::harness;

use actors::{CallError, EngineConfig, Query};
use consensus::{Config, NodeId};
use harness::{Cluster, LONG, Site, eventually, run, stage};
use routing::outcome::DoneWhat;
use routing::settings::QueueSettings;
use routing::{Command, QueueId, Rejected, Span};
use std::time::Duration;

const RING: Span = Span::seconds(60);
const STATE_BYTES: usize = 400_000;

/// Settings of about so many bytes.
fn settings(kilobytes: usize) -> QueueSettings {
    let dispositions = (0..kilobytes).map(|number| format!("{number:01000}")).collect();
    QueueSettings { name: "large".into(), dispositions, ..QueueSettings::default() }
}

async fn create(cluster: &Cluster, site: &Site, kilobytes: usize) -> Result<QueueId, Rejected> {
    let done =
        run(cluster.engine(1), site.domain, Command::CreateQueue { settings: settings(kilobytes) }).await;
    match done {
        Ok(done) => match done.what {
            DoneWhat::Queue(queue) => Ok(queue),
            other => panic!("{other:?}"),
        },
        Err(CallError::Rejected(refused)) => Err(refused),
        Err(other) => panic!("{other}"),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_shard_takes_no_more_settings_and_goes_on_working() {
    let adjust = |config: &mut Config| {
        config.limits.snapshot_bytes = STATE_BYTES;
        config.limits.snapshot_entries = 10;
    };
    let mut cluster = Cluster::start_with(1, EngineConfig::default(), adjust).await;
    let site = Site::create(cluster.engine(1), 1, RING).await;
    let mut queues = Vec::new();
    let refused = loop {
        match create(&cluster, &site, 20).await {
            Ok(queue) => queues.push(queue),
            Err(refused) => break refused,
        }
        assert!(queues.len() < 50, "nothing is refused");
    };
    assert!((15..20).contains(&queues.len()), "{} queues of 20 KB fit into 400 KB", queues.len());
    let said = refused.to_string();
    assert!(matches!(refused, Rejected::Full { .. }) && said.contains("centralita ctl move"), "{said}");
    eventually("an alarm", || {
        let alarms = cluster.engine(1).cluster().alarms;
        alarms.iter().any(|alarm| alarm.text.contains("of the 400000 bytes that it may")).then_some(())
    })
    .await;

    // Conversations are taken, also after a restart, and what is there can be made smaller.
    let conversation = site.start(cluster.engine(1)).await;
    cluster.stop(NodeId(1)).await;
    cluster.run(NodeId(1)).await;
    assert_eq!(stage(cluster.engine(1), conversation).await, "queued");
    site.start(cluster.engine(1)).await;
    let larger = Command::UpdateQueue { queue: queues[0], settings: settings(40) };
    let refused = run(cluster.engine(1), site.domain, larger).await;
    assert!(matches!(refused, Err(CallError::Rejected(Rejected::Full { .. }))), "{refused:?}");
    for queue in &queues[..3] {
        let smaller = Command::UpdateQueue { queue: *queue, settings: settings(1) };
        run(cluster.engine(1), site.domain, smaller).await.expect("there is less of it now");
    }
    // It is counted again after a while, which depends on how long that takes.
    let mut tries = 0;
    while let Err(refused) = create(&cluster, &site, 20).await {
        tries += 1;
        assert!(tries < 1_000, "there is room again: {refused}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    cluster.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_answer_that_is_too_long_for_a_message_is_refused_and_ends_no_link() {
    let adjust = |config: &mut Config| {
        config.limits.command_bytes = 25_000;
        config.limits.batch_bytes = 25_000;
        config.limits.message_bytes = 100_000;
    };
    let cluster = Cluster::start_with(3, EngineConfig::default(), adjust).await;
    let site = Site::create(cluster.engine(1), 1, RING).await;
    for _ in 0..6 {
        create(&cluster, &site, 20).await.expect("there is room");
    }
    let leader = cluster.leader_of(site.domain, 1).await;
    let other = cluster.nodes.keys().copied().find(|node| *node != leader).expect("three nodes").0;
    let ask =
        |limit| cluster.engine(other).query(Query::Queues { domain: site.domain, after: None, limit }, LONG);
    let refused = ask(10).await.expect_err("it has 120 KB").to_string();
    assert!(refused.contains("ask for fewer at once"), "{refused}");
    ask(3).await.expect("it has 60 KB");
    cluster.stop_all().await;
}

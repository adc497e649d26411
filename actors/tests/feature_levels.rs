//! A command that earlier releases cannot read is not in the log of a shard below its level.

use crate::harness;

use actors::{Applied, CallError, EngineConfig, Observer, ReplicaPosition};
use harness::{Cluster, Site, eventually, run};
use routing::command::By;
use routing::settings::{DomainSetting, QueueSettings};
use routing::{Command, Rejected, Shard, Span, feature_level};
use std::sync::{Arc, Mutex};

const RING: Span = Span::seconds(60);

#[derive(Debug, Default)]
struct Recorder(Mutex<Vec<Command>>);

impl Observer for Recorder {
    fn applied(&self, applied: &Applied<'_>) {
        self.0.lock().unwrap().push(applied.entry.request.command.clone());
    }

    fn restored(&self, _: ReplicaPosition, _: &Shard) {}
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn below_its_level_a_command_is_refused_before_it_is_in_the_log() {
    let table = [
        (DomainSetting::OfferRateLimit(None), feature_level::FIRST),
        (DomainSetting::Overdraft(false), feature_level::RELEASED),
    ];
    for (setting, below) in table {
        let recorder = Arc::new(Recorder::default());
        let observer: Arc<dyn Observer> = recorder.clone();

        let config = EngineConfig { observer: Some(observer), level: below, ..EngineConfig::default() };
        let cluster = Cluster::start_with(1, config, |_| {}).await;
        let engine = cluster.engine(1);
        let site = Site::create(engine, 1, RING).await;
        eventually("the highest level that the node knows", || {
            let raised =
                |command: &Command| matches!(command, Command::SetLevel { level } if *level == below);
            // Both shards.
            (below == feature_level::FIRST
                || recorder.0.lock().unwrap().iter().filter(|command| raised(command)).count() == 2)
                .then_some(())
        })
        .await;
        let command = setting.set(By::System);
        let refused = run(engine, site.domain, command.clone()).await;
        assert_eq!(refused, Err(CallError::Rejected(Rejected::Level { level: below })));
        let settings = QueueSettings { name: "later".into(), ..QueueSettings::default() };
        run(engine, site.domain, Command::CreateQueue { settings: settings.clone() }).await.unwrap();
        let applied = recorder.0.lock().unwrap().clone();
        assert!(applied.contains(&Command::CreateQueue { settings }), "what came after it is there");
        assert!(!applied.contains(&command), "proposed");
        cluster.stop_all().await;
    }
}

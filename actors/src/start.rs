//! Building a node's engine.

use crate::alarms::Alarms;
use crate::desk_delivery::DeskDelivery;
use crate::desk_sessions::DeskSessions;
use crate::engine::Inner;
use crate::handler::Handler;
use crate::injected_bugs::Seeded;
use crate::leader::Leader;
use crate::membership::{Mover, Reconciler};
use crate::meta::{MetaMachine, MetaState, SharedMeta};
use crate::router::Router;
use crate::shard::{Replicas, ShardTable, StateHashes};
use crate::tree::{NodeActor, NodeArguments, NodeMessage};
use crate::{DomainQuotas, Engine, EngineConfig, StartError};
use consensus::{About, Consensus, GroupId, Leadership, StateMachine, World};
use futures::future::BoxFuture;
use ractor::{Actor, ActorRef};
use routing::ShardId;
use std::collections::BTreeMap;
use std::sync::{Arc, RwLock};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// A beat every so many parts of a lease, so that one may be lost and another be late.
const BEATS_PER_LEASE: u32 = 5;
/// Bits of a session's number that count; the ones above differ from run to run.
const SESSION_COUNT_BITS: u32 = 32;

impl Engine {
    /// Opens what the node has on disk, joins the other nodes and starts the actors.
    ///
    /// # Errors
    /// See [`StartError`].
    pub fn start(
        config: EngineConfig,
        consensus_config: consensus::Config,
        world: World,
    ) -> BoxFuture<'static, Result<Engine, StartError>> {
        Box::pin(async move {
            config.check().map_err(StartError::Config)?;
            let about = About { level: config.level, zone: config.zone.clone() };
            let consensus_config = consensus::Config { about: about.clone(), ..consensus_config };
            let seeded = Seeded::of(&config);
            let clock = world.clock.clone();
            let alarms = Alarms::new(clock.clone());
            let meta: SharedMeta = Arc::new(RwLock::new(MetaState::new(consensus_config.shards)));
            let first_session = world.entropy.next_u64() << SESSION_COUNT_BITS;
            let stop = CancellationToken::new();
            // Log time may run faster than the clock.
            let every = config.states_compared_every.saturating_mul(consensus_config.speed);
            let (hashes, states) = StateHashes::new(consensus_config.node, every, alarms.clone());
            let replicas = Arc::new(Replicas {
                node: consensus_config.node,
                config: config.clone(),
                disk: world.disk.clone(),
                clock: clock.clone(),
                alarms: alarms.clone(),
                counters: Arc::default(),
                hashes: hashes.clone(),
                seeded,
                first_session,
                events: consensus_config.data.join("events"),
                commands_max: consensus_config.limits.pending_commands,
                state_bytes_max: consensus_config.limits.snapshot_bytes as u64,
                table: ShardTable::default(),
                stop: stop.clone(),
                changing: tokio::sync::Mutex::default(),
            });
            let mut parts = BTreeMap::new();

            // The machines are asked for when the data folder is locked, so that only one process
            // touches the event stores.
            let machine = |group: GroupId| -> Box<dyn StateMachine> {
                if group == GroupId::META {
                    return Box::new(MetaMachine::new(meta.clone(), config.level, seeded));
                }
                let (part, machine) = replicas.make(ShardId(group.0));
                parts.insert(group, part);
                Box::new(machine)
            };
            let consensus = Consensus::start(consensus_config.clone(), world.clone(), machine).await?;
            for (id, part) in parts {
                let Some(group) = consensus.group(id) else { continue };
                if let Err(error) = replicas.take(ShardId(id.0), part, group, &consensus).await {
                    consensus.stop().await;
                    return Err(error);
                }
            }
            let shards = replicas.table.clone();
            let meta_group = consensus
                .group(GroupId::META)
                .ok_or_else(|| StartError::Config("consensus runs without a meta group".to_owned()))?;

            let desk_sessions = Arc::new(DeskSessions::new(
                all_shards(&consensus_config),
                config.session_messages_max,
                first_session,
                seeded,
            ));
            let (this, peers) = (consensus_config.node, consensus.peers());
            let leader = Leader {
                shards: shards.clone(),
                meta: meta.clone(),
                meta_group,
                clock: clock.clone(),
                alarms: alarms.clone(),
                allow_panic: config.allow_panic,
                command_bytes_max: consensus_config.limits.command_bytes,
                seeded,
            };
            let router = Router {
                this,
                peers: peers.clone(),
                consensus: consensus.clone(),
                leader: Arc::new(leader),
                stop: stop.clone(),
            };
            let desk_delivery = DeskDelivery { this, peers, desk_sessions: desk_sessions.clone() };
            let arguments = NodeArguments {
                shards: shards.clone(),
                desk_delivery: desk_delivery.clone(),
                clock: clock.clone(),
                alarms: alarms.clone(),
                speed: consensus_config.speed,
                router: router.clone(),
            };
            let (node, _) = NodeActor::spawn(None, NodeActor, arguments)
                .await
                .map_err(|error| StartError::Config(format!("the node's actor does not start: {error}")))?;
            let calls = DomainQuotas::new(config.calls_max);
            let mover = Mover {
                router: router.clone(),
                meta: meta.clone(),
                shards: shards.clone(),
                clock: clock.clone(),
                entropy: world.entropy.clone(),
                moving: Arc::default(),
            };
            let reconciler = Reconciler {
                this,
                consensus: consensus.clone(),
                meta,
                clock: clock.clone(),
                entropy: world.entropy.clone(),
                alarms: alarms.clone(),
                lost_after: config.lost_after,
                shards: consensus_config.shards,
                about,
                replicas: shards.clone(),
                seeded,
                mover,
            };
            let inner = Arc::new(Inner {
                config,
                consensus_config,
                consensus,
                clock,
                entropy: world.entropy,
                alarms,
                shards,
                replicas,
                router,
                desk_sessions,
                calls,
                node,
                stop,
            });
            inner.consensus.set_handler(Arc::new(Handler(Arc::downgrade(&inner))));
            inner.run(reconciler);
            inner.spawn(hashes.run(states, inner.consensus.clone()));
            Ok(Engine { inner: inner.into() })
        })
    }
}

impl Inner {
    /// Starts what goes on as long as the engine lives.
    fn run(&self, reconciler: Reconciler) {
        self.spawn(reconciler.run());
        let lease = self.config.lease;
        for shard in all_shards(&self.consensus_config) {
            if let Some(leader) = self.consensus.leader(GroupId(shard.0)) {
                self.spawn(follow_leadership(shard, leader, self.desk_sessions.clone(), self.node.clone()));
            }
            self.spawn(self.desk_sessions.clone().keep_attached(shard, self.router.clone(), lease));
        }
        let every = lease / BEATS_PER_LEASE;
        let beat = self.desk_sessions.clone().beat(self.router.clone(), self.shards.clone(), every);
        self.spawn(beat);
    }

    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        tokio::spawn(self.stop.clone().run_until_cancelled_owned(task));
    }
}

/// The shards of the cluster, wherever their replicas are.
fn all_shards(config: &consensus::Config) -> impl Iterator<Item = ShardId> + use<> {
    (1..=config.shards).map(ShardId)
}

/// Tells the actors and the sessions of this node who leads a shard.
async fn follow_leadership(
    shard: ShardId,
    mut leadership: watch::Receiver<Leadership>,
    desk_sessions: Arc<DeskSessions>,
    node: ActorRef<NodeMessage>,
) {
    let mut leads = None;
    loop {
        let now = *leadership.borrow_and_update();
        // By term: between two looks another node may have led, and this one been elected again.
        let term = now.leading.then_some(now.term);
        if term != leads {
            leads = term;
            let _ = node.cast(NodeMessage::Leads(shard, term));
        }
        desk_sessions.leader_changed(shard, now.term, now.leader);
        if leadership.changed().await.is_err() {
            return;
        }
    }
}

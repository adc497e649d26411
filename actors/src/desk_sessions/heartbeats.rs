//! Batches the heartbeats of this node's sessions into one message per shard and interval.

use super::{DeskSession, DeskSessions};
use crate::router::Router;
use crate::shard::ShardTable;
use crate::wire::PeerCast;
use consensus::GroupId;
use routing::{AgentId, Epoch, ShardId};
use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

/// Desks in one message.
const BEAT_DESKS_MAX: usize = 2_000;

/// Reports user activity at desks to the shards' leaders.
fn tell_people(router: &Router, shards: &ShardTable, people: BTreeMap<ShardId, Vec<(AgentId, Epoch)>>) {
    for (id, desks) in people {
        let leader = router.consensus.leader(GroupId(id.0)).and_then(|told| told.borrow().leader);
        let Some(leader) = leader else { continue };
        if leader == router.this {
            if let Some(shard) = shards.get(id) {
                shard.people_at(&desks);
            }
            continue;
        }
        for part in desks.chunks(BEAT_DESKS_MAX) {
            let people = PeerCast::People { shard: id, desks: part.to_vec() };
            // It is said again with the next heartbeat, as long as it is so.
            let _ = router.peers.cast(leader, codec::encode(&people).into());
        }
    }
}

impl DeskSessions {
    /// A desk was heard of.
    pub(crate) fn hear(&self, session: &Arc<DeskSession>) {
        if session.hear() {
            self.heard.lock().unwrap_or_else(PoisonError::into_inner).push(session.clone());
            self.heard_some.notify_one();
        }
    }

    /// Sends beats for as long as the node runs; sleeps while nothing is heard.
    pub(crate) async fn beat(self: Arc<Self>, router: Router, shards: ShardTable, every: Duration) {
        loop {
            self.heard_some.notified().await;
            tokio::time::sleep(every).await;
            let heard = std::mem::take(&mut *self.heard.lock().unwrap_or_else(PoisonError::into_inner));
            let mut desks: BTreeMap<ShardId, Vec<(AgentId, Epoch)>> = BTreeMap::new();
            let mut people: BTreeMap<ShardId, Vec<(AgentId, Epoch)>> = BTreeMap::new();
            for session in heard {
                let Some((desk, busy)) = session.beat() else { continue };
                desks.entry(session.shard()).or_default().push(desk);
                if busy {
                    people.entry(session.shard()).or_default().push(desk);
                }
            }
            tell_people(&router, &shards, people);
            for (id, desks) in desks {
                let leader = router.consensus.leader(GroupId(id.0)).and_then(|told| told.borrow().leader);
                if leader == Some(router.this) {
                    let Some(shard) = shards.get(id) else { continue };
                    let now_us = router.now_us();
                    for (agent, epoch) in desks {
                        shard.leases.heard(agent, epoch, router.this, now_us);
                    }
                } else if let Some(leader) = leader {
                    for part in desks.chunks(BEAT_DESKS_MAX) {
                        let beats = PeerCast::Beats { shard: id, desks: part.to_vec() };
                        // A lost beat is made good by the next one, well inside the lease.
                        let _ = router.peers.cast(leader, codec::encode(&beats).into());
                    }
                }
            }
        }
    }
}

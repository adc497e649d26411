//! Writes user activity at desks to the log, skipping reports that would add nothing.

use super::ShardRuntime;
use futures::StreamExt;
use routing::command::Desk;
use routing::entry::Request;
use routing::{AgentId, Command, Epoch, LogTime};
use std::sync::Arc;

/// Signs of one beat that are proposed at once.
const SIGNS_AT_ONCE: usize = 32;

impl ShardRuntime {
    /// Handles reports of user activity at these desks. If this node leads the shard, it proposes those that need an
    /// entry. A lost report is repeated for as long as the activity continues.
    pub(crate) fn people_at(self: &Arc<Self>, desks: &[(AgentId, Epoch)]) {
        if !self.desks.leading() {
            return;
        }
        let now = LogTime(self.group.log_time_us());
        let desks = desks.iter().map(|(agent, epoch)| Desk { agent: *agent, epoch: *epoch });
        let wanted: Vec<Desk> = {
            let replica = self.replica.read();
            desks.filter(|desk| replica.shard.wants_activity(*desk, now)).collect()
        };
        if wanted.is_empty() {
            return;
        }
        let shard = Arc::clone(self);
        tokio::spawn(async move {
            let signs = futures::stream::iter(wanted).map(|desk| {
                let command = Command::NoteActivity { desk };
                let request =
                    Request { id: None, domain: desk.agent.domain, expected_version: None, command };
                shard.group.propose(request.encode())
            });
            signs.buffer_unordered(SIGNS_AT_ONCE).for_each(|_| std::future::ready(())).await;
        });
    }
}

//! `ctl delete`: deletes an entity from its domain.

use super::client::{Client, mutation};
use super::output::Output;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl delete queue_1_2
  centralita ctl delete agent_1_1

A deleted agent's conversations wait again and keep their age. Conversations that wait only in a
deleted queue end as expired.";

/// Deletes a queue, an agent or a touchpoint.
#[derive(Debug, clap::Args)]
pub(super) struct Delete {
    /// An id, not a name: queue_1_1, agent_1_1 or touch_1_1.
    id: String,
}

impl Delete {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let admin = || AdminClient::new(client.channel());
        let request = v1::DeleteRequest { mutation: mutation(), id: self.id, supervisor };
        let done = match request.id.split_once('_').map(|(prefix, _)| prefix) {
            Some("queue") => client.call(|| async { admin().delete_queue(request.clone()).await }).await,
            Some("agent") => client.call(|| async { admin().delete_agent(request.clone()).await }).await,
            Some("touch") => client.call(|| async { admin().delete_touchpoint(request.clone()).await }).await,
            _ => {
                return Err(Failure::new(Kind::Config, format!("'{}' cannot be deleted", request.id))
                    .remedy("name a queue, an agent or a touchpoint; `centralita ctl close conv_1_9` ends a conversation"));
            }
        };
        out.done(&done?)
    }
}

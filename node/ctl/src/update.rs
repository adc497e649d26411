//! `ctl update`: changes an entity's settings.

use super::client::Client;
use super::json::overlay;
use super::output::Output;
use super::{get, partial_update, queue_name};
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl update queue_1_1 '{\"pick\": \"PICK_POLICY_LEAST_LOADED\", \"wrap_up_max_ms\": 30000}'
  centralita ctl update agent_1_1 '{\"capacity\": 60, \"queues\": [\"queue_1_1\", \"queue_1_2\"]}'
  centralita ctl update dom_1 '{\"overdraft\": false}'

Omitted settings are unchanged; a list is replaced as a whole.
`ctl --json get ID` shows all settings.";

/// Changes settings.
#[derive(Debug, clap::Args)]
pub(super) struct Update {
    /// An id (dom_1, queue_1_1, agent_1_1, touch_1_1) or a queue's name.
    id: String,
    /// The settings that change, as JSON.
    #[arg(value_name = "JSON")]
    changes: String,
}

/// Requests a change, on condition that the entity has not changed since it was read.
macro_rules! change {
    ($client:ident, $supervisor:ident, $method:ident, $request:ident { $of:ident }, $settings:literal, $found:expr, $changes:expr) => {{
        let found = $found;
        let settings = overlay($settings, &found.settings.unwrap_or_default(), $changes)?;
        let mutation = partial_update::mutation_of(found.version);
        let request =
            v1::$request { mutation, $of: found.id, settings: Some(settings), supervisor: $supervisor };
        let call = || async { AdminClient::new($client.channel()).$method(request.clone()).await };
        $client.call(call).await
    }};
}

impl Update {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.id).await?;
        out.done(&partial_update::change(|| self.once(client, supervisor.clone())).await?)
    }

    async fn once(&self, client: &Client, supervisor: String) -> Result<v1::Receipt, Failure> {
        let (id, changes) = (self.id.as_str(), self.changes.as_str());
        if let Some(receipt) = super::set::beyond_basics(client, id, changes, &supervisor).await? {
            return Ok(receipt);
        }
        match id.split_once('_').map(|(prefix, _)| prefix) {
            Some("dom") => {
                let found = get::domain(client, id).await?;
                change!(
                    client,
                    supervisor,
                    update_domain,
                    UpdateDomainRequest { domain },
                    "DomainSettings",
                    found,
                    changes
                )
            }
            Some("queue") => {
                let found = get::queue(client, id).await?;
                change!(
                    client,
                    supervisor,
                    update_queue,
                    UpdateQueueRequest { queue },
                    "QueueSettings",
                    found,
                    changes
                )
            }
            Some("agent") => {
                let found = get::agent(client, id).await?;
                change!(
                    client,
                    supervisor,
                    update_agent,
                    UpdateAgentRequest { agent },
                    "AgentSettings",
                    found,
                    changes
                )
            }
            Some("touch") => {
                let found = get::touchpoint(client, id).await?;
                change!(
                    client,
                    supervisor,
                    update_touchpoint,
                    UpdateTouchpointRequest { touchpoint },
                    "TouchpointSettings",
                    found,
                    changes
                )
            }
            _ => Err(Failure::new(Kind::Config, format!("'{id}' has no settings")).remedy(
                "name a domain, a queue, an agent or a touchpoint: dom_1, queue_1_1, agent_1_1, touch_1_1",
            )),
        }
    }
}

//! `ctl inbox`: lists the conversations that an agent may pull.

use super::client::Client;
use super::list::conversation_table;
use super::output::Output;
use node::failure::Failure;
use proto::v1;
use proto::v1::agent_desk_client::AgentDeskClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl inbox agent_1_1
  centralita ctl --json inbox agent_1_1 --limit 1 | jq -r .conversations[].id";

/// Lists the conversations that an agent may pull, in line order.
#[derive(Debug, clap::Args)]
pub(super) struct Inbox {
    /// Agent id, for example agent_1_1.
    agent: String,
    /// Maximum number of conversations: 1 to 1,000.
    #[arg(long, value_name = "NUMBER", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    limit: u32,
}

impl Inbox {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        let request = v1::ListInboxRequest { agent: self.agent, limit: self.limit };
        let call = || async { AgentDeskClient::new(client.channel()).list_inbox(request.clone()).await };
        out.print("ListInboxResponse", &client.call(call).await?, |list| {
            conversation_table(&list.conversations)
        })
    }
}

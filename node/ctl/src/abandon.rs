//! `ctl abandon`: reports that a customer has left.

use super::client::{Client, mutation};
use super::output::Output;
use node::failure::Failure;
use proto::v1;
use proto::v1::routing_client::RoutingClient;

pub(super) const EXAMPLES: &str = "\
Example: centralita ctl abandon conv_1_9

A waiting or ringing conversation ends as abandoned. An assigned one ends for the customer, and
wrap-up follows if enabled. To end a callback, use
`centralita ctl callback request conv_1_9 --cancel`.";

/// Reports that a customer has left.
#[derive(Debug, clap::Args)]
pub(super) struct Abandon {
    /// Conversation id, for example conv_1_9.
    conversation: String,
}

impl Abandon {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        let request = v1::AbandonRequest { mutation: mutation(), conversation: self.conversation };
        let call = || async { RoutingClient::new(client.channel()).abandon(request.clone()).await };
        out.done(&client.call(call).await?)
    }
}

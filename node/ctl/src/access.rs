//! `ctl revoke`, `ctl revocations` and `ctl audit`.

use super::client::Client;
use super::output::{Output, table};
use node::failure::Failure;
use proto::v1;
use proto::v1::access_client::AccessClient;
use proto::v1::revoke_request::Tokens;

/// Revokes one token, or all of a name.
#[derive(Debug, clap::Args)]
pub(super) struct Revoke {
    /// Revoke the token with this id (its `jti`).
    #[arg(long, required_unless_present = "name", conflicts_with = "name")]
    id: Option<String>,
    /// Revoke all tokens issued to this name up to now.
    #[arg(long)]
    name: Option<String>,
    #[command(flatten)]
    of: Account,
}

/// The account that a command is about.
#[derive(Debug, clap::Args)]
pub(super) struct Account {
    /// Account id [default: the token's; for an operator, the cluster].
    #[arg(long)]
    account: Option<String>,
}

impl Revoke {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        let tokens = self.id.map(Tokens::TokenId).or(self.name.map(Tokens::Name));
        let request = v1::RevokeRequest { account: self.of.account.unwrap_or_default(), tokens };
        let call = || async { AccessClient::new(client.channel()).revoke(request.clone()).await };
        out.print("RevokeResponse", &client.call(call).await?, |_| "Revoked.")
    }
}

impl Account {
    pub(super) async fn revocations(self, client: &Client, out: Output) -> Result<(), Failure> {
        let request = v1::ListRevocationsRequest { account: self.account.unwrap_or_default() };
        let call = || async { AccessClient::new(client.channel()).list_revocations(request.clone()).await };
        out.print("ListRevocationsResponse", &client.call(call).await?, |list| {
            let mut rows = table(["time", "token", "name"]);
            for one in &list.revocations {
                rows.add_row([&utc(one.wall_ms), &one.token_id, &one.name]);
            }
            rows
        })
    }

    pub(super) async fn audit(self, client: &Client, out: Output) -> Result<(), Failure> {
        let request = v1::ListAuditRequest { account: self.account.unwrap_or_default() };
        let call = || async { AccessClient::new(client.channel()).list_audit(request.clone()).await };
        out.print("ListAuditResponse", &client.call(call).await?, |list| {
            let mut rows = table(["time", "by", "call", "request"]);
            for one in &list.entries {
                rows.add_row([&utc(one.wall_ms), &one.by, &one.call, &one.request]);
            }
            rows
        })
    }
}

fn utc(wall_ms: u64) -> String {
    jiff::Timestamp::from_second((wall_ms / 1_000).cast_signed()).unwrap_or_default().to_string()
}

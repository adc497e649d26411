//! `ctl devices`: shows or sets how many devices an agent may use at once.

use super::client::{Client, mutation};
use super::get;
use super::output::Output;
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl devices dom_1
  centralita ctl devices dom_1 2

Offers ring on all devices; the first to accept gets the conversation. An agent is gone when the
last device is. The limit applies from an agent's next session: above it, the oldest session ends.";

/// Shows or sets the number of devices per agent.
#[derive(Debug, clap::Args)]
pub(super) struct Devices {
    /// Domain id, for example dom_1.
    domain: String,
    /// Devices per agent: 1 to 4.
    most: Option<u32>,
}

impl Devices {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { domain, most } = self;
        let Some(most) = most else {
            let found = get::domain(client, &domain).await?;
            return out.print("Domain", &found, |found| format!("{domain}: {}", line(found.devices)));
        };
        let request = v1::SetDevicesRequest { mutation: mutation(), supervisor, domain, most };
        let call = || async { AdminClient::new(client.channel()).set_devices(request.clone()).await };
        out.done(&client.call(call).await?)
    }
}

/// In a few words.
pub(super) fn line(most: u32) -> String {
    if most > 1 {
        format!("up to {most} at once")
    } else {
        "one: a new session ends the one before".to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn in_words() {
        assert_eq!(line(3), "up to 3 at once");
        assert!(line(1).starts_with("one"));
    }
}

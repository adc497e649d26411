//! `ctl idle-timeout`: shows or sets how long an idle agent stays available without user activity.

use super::client::{Client, mutation};
use super::get;
use super::output::{Output, time};
use super::settings::millis;
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl idle-timeout dom_1
  centralita ctl idle-timeout dom_1 15m
  centralita ctl idle-timeout dom_1 --none

An available agent with no work and no desk activity for this time becomes unavailable with reason
`idle`, until it sets itself available again. Desks report activity with their heartbeats.";

/// Shows a domain's idle timeout, or replaces it.
#[derive(Debug, clap::Args)]
pub(super) struct IdleTimeout {
    /// Domain id, for example dom_1.
    domain: String,
    /// Timeout: 10 s to 24 h.
    #[arg(value_name = "TIME", value_parser = millis)]
    after: Option<u64>,
    /// Disable the timeout.
    #[arg(long, conflicts_with = "after")]
    none: bool,
}

impl IdleTimeout {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { domain, after: after_ms, none } = self;
        if after_ms.is_none() && !none {
            let found = get::domain(client, &domain).await?;
            return out.print("Domain", &found, |found| format!("{domain}: {}", line(found.idle_timeout_ms)));
        }
        let request = v1::SetIdleTimeoutRequest { mutation: mutation(), supervisor, domain, after_ms };
        let call = || async { AdminClient::new(client.channel()).set_idle_timeout(request.clone()).await };
        out.done(&client.call(call).await?)
    }
}

/// In a few words.
pub(super) fn line(after_ms: Option<u64>) -> String {
    match after_ms {
        None => "none: agents wait for work for as long as they like".to_owned(),
        Some(after_ms) => format!("agents are idle after {} without anybody", time(after_ms)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        timeout: IdleTimeout,
    }

    #[test]
    fn a_time_or_none_and_shown_in_words() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        assert_eq!(given(&["15m"]).expect("well formed").timeout.after, Some(900_000));
        assert!(given(&[]).is_ok() && given(&["--none"]).is_ok());
        assert!(given(&["15m", "--none"]).is_err() && given(&["soon"]).is_err());
        assert_eq!(line(Some(1_500)), "agents are idle after 1500ms without anybody");
        assert!(line(None).starts_with("none"));
    }
}

//! `ctl offer-rate-limit`: shows or sets how many offers an agent may get per period.

use super::client::Client;
use super::output::{Output, time};
use super::settings::{millis, missing};
use super::{get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl offer-rate-limit dom_1
  centralita ctl offer-rate-limit dom_1 --offers 3 --per 60s
  centralita ctl offer-rate-limit dom_1 --offers 5               # within the same time
  centralita ctl offer-rate-limit dom_1 --none

The limit applies to each agent in a sliding window, so the first agent of the morning does not
get the whole backlog. Transfers to an agent count, but are never blocked.";

/// Shows a domain's offer rate limit, or changes it.
#[derive(Debug, clap::Args)]
pub(super) struct Pace {
    /// Domain id, for example dom_1.
    domain: String,
    /// Offers per agent and period: 1 to 20.
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..=20))]
    offers: Option<u32>,
    /// Period: 1 s to 1 h.
    #[arg(long, value_name = "TIME", value_parser = millis)]
    per: Option<u64>,
    /// Disable the limit.
    #[arg(long, conflicts_with_all = ["offers", "per"])]
    none: bool,
}

impl Pace {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        if self.offers.is_none() && self.per.is_none() && !self.none {
            let pace = get::domain(client, &self.domain).await?.pace.unwrap_or_default();
            return out.print("Pace", &pace, |pace| format!("{}: {}", self.domain, line(Some(pace))));
        }
        let done = partial_update::change(|| async {
            let found = get::domain(client, &self.domain).await?;
            let request = v1::SetPaceRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: self.domain.clone(),
                pace: if self.none { None } else { Some(self.over(found.pace)?) },
            };
            let call = || async { AdminClient::new(client.channel()).set_pace(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }

    /// The current limit with the given values replaced.
    fn over(&self, present: Option<v1::Pace>) -> Result<v1::Pace, Failure> {
        let present = present.filter(|pace| pace.offers > 0);
        let offers = self.offers.or(present.map(|pace| pace.offers));
        let per_ms = self.per.or(present.map(|pace| pace.per_ms));
        let (Some(offers), Some(per_ms)) = (offers, per_ms) else {
            return Err(missing(
                "the domain has no offer rate limit yet: give --offers and --per, as --offers 3 --per 60s",
            ));
        };
        Ok(v1::Pace { offers, per_ms })
    }
}

/// In a few words.
pub(super) fn line(pace: Option<&v1::Pace>) -> String {
    match pace {
        None | Some(v1::Pace { offers: 0, .. }) => "none: agents are offered what there is".to_owned(),
        Some(v1::Pace { offers, per_ms }) => {
            format!("{offers} offers within {} for each agent", time(*per_ms))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        pace: Pace,
    }

    #[test]
    fn what_is_not_given_stays() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        let pace = given(&["--offers", "3", "--per", "60s"]).expect("well formed").pace;
        assert_eq!((pace.offers, pace.per), (Some(3), Some(60_000)));
        assert!(given(&[]).is_ok() && given(&["--none"]).is_ok());
        assert!(given(&["--offers", "21", "--per", "1s"]).is_err());
        let over = |args: &[&str], present| given(args).expect("well formed").pace.over(present);
        let present = Some(v1::Pace { offers: 3, per_ms: 60_000 });
        assert_eq!(over(&["--offers", "5"], present), Ok(v1::Pace { offers: 5, per_ms: 60_000 }));
        assert_eq!(over(&["--per", "1s"], present), Ok(v1::Pace { offers: 3, per_ms: 1_000 }));
        for none in [None, Some(v1::Pace::default())] {
            assert!(over(&["--offers", "5"], none).unwrap_err().message.contains("--per"));
        }
    }

    #[test]
    fn it_is_shown_in_words() {
        let pace = v1::Pace { offers: 3, per_ms: 1_500 };
        assert_eq!(line(Some(&pace)), "3 offers within 1500ms for each agent");
        assert!(line(None).starts_with("none"));
    }
}

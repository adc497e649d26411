//! `ctl decline-reasons`: shows or sets how long each decline reason excludes an agent.

use super::client::Client;
use super::output::{Output, time};
use super::settings::millis;
use super::{get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl decline-reasons dom_1
  centralita ctl decline-reasons dom_1 busy=30s wrong-skill=1h 'by mistake=0s'
  centralita ctl decline-reasons dom_1 --clear='by mistake'
  centralita ctl decline-reasons dom_1 --none

An agent who declines is not offered that conversation again for the reason's time. The default is
the domain's exclude_rejected_ms. Omitted reasons are unchanged.";

/// Shows or changes the exclusion time of each decline reason.
#[derive(Debug, clap::Args)]
pub(super) struct DeclineReasons {
    /// Domain id, for example dom_1.
    domain: String,
    /// A reason as desks send it, and its exclusion time: 0s to 30d.
    #[arg(value_name = "REASON=TIME", value_parser = reason)]
    reasons: Vec<v1::DeclineReason>,
    /// First remove all reasons, or this one. Repeatable.
    #[arg(long, value_name = "REASON", num_args = 0..=1, require_equals = true)]
    clear: Option<Vec<String>>,
    /// Remove all reasons.
    #[arg(long, conflicts_with_all = ["reasons", "clear"])]
    none: bool,
}

/// The time is after the last `=`: a reason is any text.
fn reason(text: &str) -> Result<v1::DeclineReason, String> {
    let (reason, time) =
        text.rsplit_once('=').ok_or_else(|| format!("'{text}' should look like busy=30s"))?;
    Ok(v1::DeclineReason { reason: reason.to_owned(), excluded_ms: millis(time)? })
}

impl DeclineReasons {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { domain, reasons, clear, none } = self;
        let clear = if none { Some(Vec::new()) } else { clear };
        if reasons.is_empty() && clear.is_none() {
            let found = get::domain(client, &domain).await?;
            let shown = |found: &v1::Domain| format!("{domain}: {}", line(&found.decline_reasons));
            return out.print("Domain", &found, shown);
        }
        let done = partial_update::change(|| async {
            let found = get::domain(client, &domain).await?;
            let (present, name) = (found.decline_reasons, |one: &v1::DeclineReason| one.reason.clone());
            let request = v1::SetDeclineReasonsRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: domain.clone(),
                reasons: partial_update::merge(present, clear.as_deref(), reasons.clone(), name)?,
            };
            let call =
                || async { AdminClient::new(client.channel()).set_decline_reasons(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }
}

/// In a few words.
pub(super) fn line(reasons: &[v1::DeclineReason]) -> String {
    if reasons.is_empty() {
        return "none: all reasons exclude alike".to_owned();
    }
    let one = |listed: &v1::DeclineReason| format!("{}={}", listed.reason, time(listed.excluded_ms));
    reasons.iter().map(one).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        declines: DeclineReasons,
    }

    #[test]
    fn reasons_are_given_as_they_are_shown() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        let reasons = given(&["busy=90s", "a = b=1h", "slip=0s"]).expect("well formed").declines.reasons;
        assert_eq!(line(&reasons), "busy=90s, a = b=1h, slip=0s");
        assert!(given(&[]).is_ok() && given(&["--none"]).is_ok());
        assert!(given(&["busy"]).is_err() && given(&["busy=soon"]).is_err());
        assert!(given(&["busy=30s", "--none"]).is_err());
        assert!(line(&[]).starts_with("none"));
    }
}

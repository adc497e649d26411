//! `ctl interruptible`: shows or sets the channels whose work can be interrupted.

use super::client::Client;
use super::output::{Output, channel as name};
use super::settings::channel;
use super::{channel_name, get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl interruptible dom_1
  centralita ctl interruptible dom_1 email
  centralita ctl interruptible dom_1 email,sms,messenger
  centralita ctl interruptible dom_1 --clear=sms
  centralita ctl interruptible dom_1 --none

Interruptible work does not count against an agent's capacity when other work is offered. It is
offered only if it fits with all of the agent's work. Omitted channels are unchanged.";

/// Shows or changes a domain's interruptible channels.
#[derive(Debug, clap::Args)]
pub(super) struct Interruptible {
    /// Domain id, for example dom_1.
    domain: String,
    /// Channels to make interruptible, separated by commas; never voice.
    #[arg(value_name = "CHANNELS", value_delimiter = ',', value_parser = channel)]
    channels: Vec<v1::Channel>,
    /// First remove all channels, or this one. Repeatable.
    #[arg(long, value_name = "CHANNEL", num_args = 0..=1, require_equals = true, value_parser = channel_name::canonical)]
    clear: Option<Vec<String>>,
    /// Disable interruptions.
    #[arg(long, conflicts_with_all = ["channels", "clear"])]
    none: bool,
}

impl Interruptible {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { domain, channels, clear, none } = self;
        let clear = if none { Some(Vec::new()) } else { clear };
        if channels.is_empty() && clear.is_none() {
            let found = get::domain(client, &domain).await?;
            return out.print("Domain", &found, |found| format!("{domain}: {}", line(&found.interruptible)));
        }
        let channels: Vec<i32> = channels.into_iter().map(Into::into).collect();
        let done = partial_update::change(|| async {
            let found = get::domain(client, &domain).await?;
            let (present, name) = (found.interruptible, |code: &i32| name(*code));
            let request = v1::SetInterruptibleRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: domain.clone(),
                channels: partial_update::merge(present, clear.as_deref(), channels.clone(), name)?,
            };
            let call =
                || async { AdminClient::new(client.channel()).set_interruptible(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }
}

/// In a few words.
pub(super) fn line(channels: &[i32]) -> String {
    if channels.is_empty() {
        return "nothing: all work stands in the way of other work".to_owned();
    }
    channels.iter().map(|code| name(*code)).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        interruptible: Interruptible,
    }

    #[test]
    fn channels_are_given_as_they_are_shown() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        let channels = given(&["email,sms"]).expect("well formed").interruptible.channels;
        let codes: Vec<i32> = channels.into_iter().map(Into::into).collect();
        assert_eq!(line(&codes), "email,sms");
        assert!(given(&[]).is_ok() && given(&["--none"]).is_ok());
        assert!(given(&["fax"]).is_err() && given(&["email", "--none"]).is_err());
        assert!(line(&[]).starts_with("nothing"));
    }
}

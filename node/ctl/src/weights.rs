//! `ctl weight-bounds` and `ctl weight`: per-conversation weights and their limits.

use super::client::{Client, mutation};
use super::output::{Output, channel as name};
use super::settings::channel;
use super::{channel_name, get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::supervisor_client::SupervisorClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl weight-bounds dom_1
  centralita ctl weight-bounds dom_1 --own email=5-80 --own chat=10-50
  centralita ctl weight-bounds dom_1 --clear=chat
  centralita ctl weight-bounds dom_1 --none

A conversation of these channels may have its own weight, set on arrival, by its owner or by a
supervisor. Other conversations have their channel's weight; voice always weighs 51. Omitted
channels are unchanged.";

pub(super) const WEIGHT_EXAMPLES: &str = "\
Examples:
  centralita ctl weight conv_1_9 60
  centralita ctl weight conv_1_9 --none

The owner's load changes at once. A live offer keeps its weight.";

/// Shows the bounds of conversations' own weights, or changes them.
#[derive(Debug, clap::Args)]
pub(super) struct WeightBounds {
    /// Domain id, for example dom_1.
    domain: String,
    /// Minimum and maximum weight of a channel, within 1 to 100. Repeatable.
    #[arg(long, value_name = "CHANNEL=LEAST-MOST", value_parser = bounds)]
    own: Vec<v1::ChannelBounds>,
    /// First remove all bounds, or those of this channel. Repeatable.
    #[arg(long, value_name = "CHANNEL", num_args = 0..=1, require_equals = true, value_parser = channel_name::canonical)]
    clear: Option<Vec<String>>,
    /// Disable own weights.
    #[arg(long, conflicts_with_all = ["own", "clear"])]
    none: bool,
}

fn bounds(text: &str) -> Result<v1::ChannelBounds, String> {
    let wrong = || format!("'{text}' should look like email=5-80");
    let (by, range) = text.split_once('=').ok_or_else(wrong)?;
    let (least, most) = range.split_once('-').ok_or_else(wrong)?;
    let points = |text: &str| text.parse().map_err(|_| wrong());
    Ok(v1::ChannelBounds { channel: channel(by)?.into(), least: points(least)?, most: points(most)? })
}

impl WeightBounds {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { domain, own, clear, none } = self;
        let clear = if none { Some(Vec::new()) } else { clear };
        if own.is_empty() && clear.is_none() {
            let bounds = get::domain(client, &domain).await?.weight_bounds.unwrap_or_default();
            let shown = |bounds: &v1::WeightBounds| format!("{domain}: {}", line(Some(bounds)));
            return out.print("WeightBounds", &bounds, shown);
        }
        let done = partial_update::change(|| async {
            let found = get::domain(client, &domain).await?;
            let present = found.weight_bounds.unwrap_or_default().channels;
            let of = |one: &v1::ChannelBounds| name(one.channel);
            let channels = partial_update::merge(present, clear.as_deref(), own.clone(), of)?;
            let request = v1::SetWeightBoundsRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: domain.clone(),
                bounds: Some(v1::WeightBounds { channels }),
            };
            let call =
                || async { AdminClient::new(client.channel()).set_weight_bounds(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }
}

/// In a few words.
pub(super) fn line(bounds: Option<&v1::WeightBounds>) -> String {
    let all = bounds.map_or(&[][..], |bounds| &bounds.channels);
    if all.is_empty() {
        return "none: every conversation weighs what its channel does".to_owned();
    }
    let one = |one: &v1::ChannelBounds| format!("{}={}-{}", name(one.channel), one.least, one.most);
    all.iter().map(one).collect::<Vec<_>>().join(" ")
}

/// Sets or clears a conversation's own weight.
#[derive(Debug, clap::Args)]
pub(super) struct Weight {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// Weight, within the domain's bounds for the channel.
    #[arg(required_unless_present = "none")]
    points: Option<u32>,
    /// Use the channel's weight.
    #[arg(long, conflicts_with = "points")]
    none: bool,
}

impl Weight {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let (conversation, weight) = (self.conversation, self.points);
        let request =
            v1::SupervisorChangeWeightRequest { mutation: mutation(), supervisor, conversation, weight };
        let call = || async { SupervisorClient::new(client.channel()).change_weight(request.clone()).await };
        out.done(&client.call(call).await?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Bounds {
        #[command(flatten)]
        bounds: WeightBounds,
    }

    #[derive(Parser)]
    struct One {
        #[command(flatten)]
        weight: Weight,
    }

    #[test]
    fn bounds_are_read_and_shown_alike() {
        let given = |args: &[&str]| Bounds::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        let channels = given(&["--own", "email=5-80", "--own", "chat=1-9"]).expect("fine").bounds.own;
        assert_eq!(line(Some(&v1::WeightBounds { channels })), "email=5-80 chat=1-9");
        assert!(line(None).starts_with("none"));
        for wrong in ["fax=1-2", "email", "email=5", "email=5-many"] {
            assert!(given(&["--own", wrong]).is_err(), "{wrong}");
        }
        assert!(given(&["--own", "email=5-80", "--none"]).is_err());
    }

    #[test]
    fn a_weight_is_given_or_taken_away() {
        let given = |args: &[&str]| {
            One::try_parse_from(["ctl", "conv_1_9"].iter().chain(args)).map(|one| one.weight.points).ok()
        };
        assert_eq!((given(&["60"]), given(&["--none"])), (Some(Some(60)), Some(None)));
        assert_eq!((given(&[]), given(&["60", "--none"])), (None, None));
    }
}

//! `ctl watch`: follows events, one conversation or queues until Ctrl-C.

use super::client::{Client, refused};
use super::list::queue_table;
use super::output::{Output, clear};
use clap::Subcommand;
use jiff::Timestamp;
use node::failure::Failure;
use proto::v1;
use proto::v1::events_client::EventsClient;
use proto::v1::routing_client::RoutingClient;
use proto::v1::supervisor_client::SupervisorClient;
use std::io::IsTerminal;
use tonic::Streaming;

/// The stream to follow.
#[derive(Debug, Subcommand)]
pub(super) enum What {
    /// A domain's events, one a line.
    Events {
        /// The domain.
        #[arg(long)]
        domain: String,
        /// The first sequence to show; 0 for new events only.
        #[arg(long, default_value_t = 0)]
        from: u64,
        /// Stop at the latest event.
        #[arg(long)]
        until_now: bool,
        /// Fail unless the event record has this incarnation, taken from an earlier event. A restore changes
        /// it.
        #[arg(long, default_value_t = 0)]
        incarnation: u64,
    },
    /// One conversation's events from now on, one a line, until it has ended.
    #[command(after_help = "Example: centralita ctl watch conversation conv_1_9")]
    Conversation {
        /// Conversation id, for example conv_1_9.
        conversation: String,
    },
    /// A domain's queues with their live figures.
    Queues {
        /// The domain.
        #[arg(long)]
        domain: String,
        /// Shortest time between two updates, in milliseconds.
        #[arg(long, default_value_t = 500)]
        interval_ms: u64,
    },
}

/// A time of the wall clock in UTC, to the tenth of a second.
fn clock(wall_ms: u64) -> String {
    let at = i64::try_from(wall_ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
    at.map_or_else(|| wall_ms.to_string(), |at| at.strftime("%F %T%.1fZ").to_string())
}

/// Prints events as they come, to the end of the stream.
async fn print(mut events: Streaming<v1::Event>, out: Output) -> Result<(), Failure> {
    while let Some(event) = events.message().await.map_err(|status| refused(&status))? {
        // The typed form would repeat `json`, and change lines that scripts compare.
        let event = v1::Event { kind: None, ..event };
        out.line("Event", &event, |event| {
            let at = clock(event.wall_ms);
            format!("{:>6} {at} {:<17} {}", event.sequence, event.r#type, event.json)
        })?;
    }
    Ok(())
}

impl What {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        tokio::select! {
            done = self.follow(client, out) => done,
            _ = tokio::signal::ctrl_c() => Ok(()),
        }
    }

    async fn follow(self, client: &Client, out: Output) -> Result<(), Failure> {
        match self {
            What::Events { domain, from, until_now, incarnation } => {
                let request = v1::WatchRequest { domain, from, until_now, incarnation };
                let call = || async { EventsClient::new(client.channel()).watch(request.clone()).await };
                print(client.open(call).await?, out).await?;
            }
            What::Conversation { conversation } => {
                let request = v1::WatchConversationRequest { conversation };
                let call = || async {
                    RoutingClient::new(client.channel()).watch_conversation(request.clone()).await
                };
                print(client.open(call).await?, out).await?;
            }
            What::Queues { domain, interval_ms } => {
                let request = v1::WatchQueuesRequest { domain, min_interval_ms: interval_ms, in_parts: true };
                let call =
                    || async { SupervisorClient::new(client.channel()).watch_queues(request.clone()).await };
                let mut updates = client.open(call).await?;
                let live = std::io::stdout().is_terminal() && !out.json;
                let mut queues = Vec::new();
                while let Some(mut update) = updates.message().await.map_err(|status| refused(&status))? {
                    queues.append(&mut update.queues);
                    if update.more {
                        continue;
                    }
                    update.queues = std::mem::take(&mut queues);
                    if live {
                        clear();
                    }
                    out.line("QueuesUpdate", &update, |update| {
                        format!("{}\nevent {}", queue_table(&update.queues), update.sequence)
                    })?;
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_one_that_people_read() {
        assert_eq!(clock(1_796_058_000_250), "2026-11-30 17:00:00.2Z");
    }
}

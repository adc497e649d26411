//! `ctl consult`: asks another agent about a conversation before it is transferred, or instead.

use super::client::{Client, mutation};
use super::output::Output;
use super::{get, queue_name};
use node::failure::Failure;
use proto::v1;
use proto::v1::routing_client::RoutingClient;
use proto::v1::supervisor_client::SupervisorClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl consult conv_1_9                                  # show the consultation
  centralita ctl consult conv_1_9 --agent agent_1_2
  centralita ctl consult conv_1_9 --agent agent_1_2 --minutes 5
  centralita ctl consult conv_1_9 --queue queue_1_3                # the queue's next agent
  centralita ctl consult conv_1_9 --complete                       # hand it over
  centralita ctl consult conv_1_9 --end                            # its owner keeps it

The consulted agent gets an offer; the owner keeps the conversation until the consultation is
completed. If the owner's session ends meanwhile, the consulted agent takes over. A queue consult
waits in the queue as a separate conversation and ends with the original one.";

/// Shows, starts, completes or ends a consultation.
#[derive(Debug, clap::Args)]
pub(super) struct Consult {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// Consult this agent.
    #[arg(long, value_name = "AGENT", conflicts_with_all = ["end", "complete"])]
    agent: Option<String>,
    /// Consult the next agent of this queue (id or name).
    #[arg(long, value_name = "QUEUE", conflicts_with_all = ["agent", "end", "complete"])]
    queue: Option<String>,
    /// Time limit after the agent accepts: 1 to 240 minutes.
    #[arg(
        long,
        value_name = "NUMBER",
        default_value_t = 30,
        requires = "agent",
        value_parser = clap::value_parser!(u64).range(1..=240)
    )]
    minutes: u64,
    /// End or cancel the consultation; the owner keeps the conversation.
    #[arg(long, conflicts_with = "complete")]
    end: bool,
    /// Hand the conversation over to the consulted agent.
    #[arg(long)]
    complete: bool,
}

impl Consult {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve_in(client, &get::domain_of(&self.conversation), &mut self.queue).await?;
        let Self { conversation, agent, queue, minutes, end, complete } = self;
        let supervise = || SupervisorClient::new(client.channel());
        let mutation = mutation();
        if agent.is_some() || queue.is_some() {
            let lasts_ms = if agent.is_some() { minutes * 60_000 } else { 0 };
            let (asked, queue) = (agent.unwrap_or_default(), queue.unwrap_or_default());
            let request =
                v1::SupervisorConsultRequest { mutation, supervisor, conversation, asked, lasts_ms, queue };
            let call = || async { supervise().consult(request.clone()).await };
            return out.done(&client.call(call).await?);
        }
        if end {
            let request = v1::SupervisorEndConsultRequest { mutation, supervisor, conversation };
            let call = || async { supervise().end_consult(request.clone()).await };
            return out.done(&client.call(call).await?);
        }
        if complete {
            let request = v1::SupervisorCompleteConsultRequest { mutation, supervisor, conversation };
            let call = || async { supervise().complete_consult(request.clone()).await };
            return out.done(&client.call(call).await?);
        }
        let request = v1::GetConversationRequest { conversation };
        let get = || async { RoutingClient::new(client.channel()).get_conversation(request.clone()).await };
        out.print("Conversation", &client.call(get).await?, line)
    }
}

/// In a few words.
fn line(found: &v1::Conversation) -> String {
    match standing(found) {
        asked if asked.is_empty() => format!("nobody is consulted about {}", found.id),
        asked => format!("{} of {}: {asked}", found.id, found.agent),
    }
}

/// Who is consulted about a conversation, in few words; empty: nobody.
pub(super) fn standing(found: &v1::Conversation) -> String {
    if !found.enquiry.is_empty() {
        return format!("a queue is asked by {}", found.enquiry);
    }
    let Some(offer) = found.offer.as_ref().filter(|offer| offer.consult) else { return String::new() };
    let left = offer.deadline_us.saturating_sub(found.now_us).div_ceil(1_000_000);
    if offer.connecting {
        format!("{} is consulted, for {left} s at most", offer.agent)
    } else {
        format!("{} is asked, for {left} s", offer.agent)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        consult: Consult,
    }

    #[test]
    fn one_thing_is_done_at_a_time() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "conv_1_9"].iter().chain(args));
        assert_eq!(given(&["--agent", "agent_1_2"]).expect("well formed").consult.minutes, 30);
        assert_eq!(given(&["--agent", "a", "--minutes", "5"]).expect("well formed").consult.minutes, 5);
        for right in [&[][..], &["--end"], &["--complete"], &["--queue", "queue_1_3"]] {
            assert!(given(right).is_ok(), "{right:?}");
        }
        let long = ["--agent", "a", "--minutes", "241"];
        let both = ["--agent", "a", "--complete"];
        let two = ["--agent", "a", "--queue", "q"];
        for wrong in [&["--minutes", "5"][..], &["--end", "--complete"], &long, &both, &two] {
            assert!(given(wrong).is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn it_is_shown_in_words() {
        let offer = |consult, connecting| {
            let (agent, deadline_us) = ("agent_1_2".into(), 70_000_000);
            Some(v1::Offer { agent, deadline_us, consult, connecting, ..Default::default() })
        };
        let found = |offer| v1::Conversation {
            id: "conv_1_9".into(),
            agent: "agent_1_1".into(),
            now_us: 9_500_000,
            offer,
            ..Default::default()
        };
        assert_eq!(line(&found(None)), "nobody is consulted about conv_1_9");
        assert_eq!(standing(&found(offer(false, true))), "");
        assert_eq!(line(&found(offer(true, false))), "conv_1_9 of agent_1_1: agent_1_2 is asked, for 61 s");
        assert_eq!(standing(&found(offer(true, true))), "agent_1_2 is consulted, for 61 s at most");
        let asked = v1::Conversation { enquiry: "conv_1_10".into(), ..found(None) };
        assert_eq!(line(&asked), "conv_1_9 of agent_1_1: a queue is asked by conv_1_10");
    }
}

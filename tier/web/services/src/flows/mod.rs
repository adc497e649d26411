//! Makes the requests that runs wait for: queue statistics, look-ups and bot turns.

pub mod async_replies;
pub mod bot_turns;
mod look_up;
mod queue_statistics;

use crate::bots::{self, Asked, Turn};
use flows::check::Kind;
use flows::run::{Input, Request};
use messages::self_service::flows::Binding;
use web_base::{Result, Tier};

/// The flow for which a request is made.
pub struct Requester<'a> {
    pub tier: &'a Tier,
    pub domain: &'a str,
    pub bindings: &'a [Binding],
}

/// The result of a request.
pub enum Answer {
    /// The run's next input.
    Now(Input),
    /// The next input, and the ID of the bot that had no answer to the question.
    Unanswered(Input, String),
    /// A bot will post it within this time.
    Later { within_ms: i64 },
}

impl Requester<'_> {
    async fn find(&self, kind: Kind, name: &str) -> Result<Option<String>> {
        Ok(messages::self_service::flows::find(&self.tier.store, self.domain, self.bindings, kind, name)
            .await?)
    }

    /// Makes a request. `turn` has its id and channel, and for a bot all else. An error asks for another attempt.
    pub async fn ask(&self, request: &Request, turn: &Turn) -> Result<Answer> {
        let input = match request {
            Request::Figures { queues, agent, has_waits } => Input::Figures(
                queue_statistics::read(self, queues, agent, has_waits.then_some(turn.channel)).await?,
            ),
            Request::Callbacks => Input::Figures(queue_statistics::of_callbacks(self).await?),
            Request::LookUp(request) => look_up::make(self, request, &turn.id).await?,
            Request::Bot { bot, .. } => return self.ask_bot(bot, turn).await,
        };
        Ok(Answer::Now(input))
    }

    async fn ask_bot(&self, name: &str, turn: &Turn) -> Result<Answer> {
        let Some(id) = self.find(Kind::Bot, name).await? else {
            return Ok(Answer::Now(Input::Failure(format!("the bot '{name}' does not exist"))));
        };
        Ok(match bots::ask(self.tier, &id, turn).await? {
            Asked::Replied { reply, is_unanswered: true } => Answer::Unanswered(Input::Bot(reply), id),
            Asked::Replied { reply, .. } => Answer::Now(Input::Bot(reply)),
            Asked::Later { within_ms } => Answer::Later { within_ms },
            Asked::Failed(cause) => Answer::Now(Input::Failure(cause)),
        })
    }
}

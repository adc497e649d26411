//! Holds a turn back for the bot's rate, and for a pause that its server has asked for.

use super::CurrentBot;
use ::bots::remote::Pauses;
use futures::future::BoxFuture;
use messages::Store;
use messages::self_service::bots::{self as stored, rate_limit};
use std::time::Duration;
use web_base::Result;

/// Whether a turn may go to the bot's server.
pub(super) enum Admission {
    Admitted,
    /// The server's pause lasts too long for this turn.
    Paused {
        left_ms: i64,
    },
    /// The bot's next free turn comes too late.
    RateUsedUp,
}

/// Waits for up to half of the turn's time, which leaves the other half for the reply.
pub(super) async fn wait(store: &Store, present: &CurrentBot) -> Result<Admission> {
    let bot = &present.loaded.bot;
    let latest = store.now() + i64::from(bot.settings.time_limit_s) * 1_000 / 2;
    let mut paused_until = present.state.paused_until;
    let mut rate_to_book = bot.settings.rate_limit();
    loop {
        let now = store.now();
        let wait_ms = match paused_until.filter(|until| *until > now) {
            Some(until) if until > latest => return Ok(Admission::Paused { left_ms: until - now }),
            Some(until) => until - now,
            None => {
                let Some(per_minute) = rate_to_book.take() else { return Ok(Admission::Admitted) };
                match rate_limit::book(store, &bot.id, per_minute, (latest - now).max(0)).await? {
                    None => return Ok(Admission::RateUsedUp),
                    Some(0) => return Ok(Admission::Admitted),
                    Some(wait_ms) => wait_ms,
                }
            }
        };
        tokio::time::sleep(Duration::from_millis(wait_ms.unsigned_abs())).await;
        // Another turn may have been told to pause meanwhile.
        paused_until = stored::state(store, &bot.id).await?.and_then(|state| state.paused_until);
    }
}

/// Stores a bot's pauses for all instances.
pub(super) struct SharedPauses<'a> {
    pub(super) store: &'a Store,
    pub(super) bot: &'a str,
}

impl Pauses for SharedPauses<'_> {
    fn begin(&self, pause: Duration) -> BoxFuture<'_, ()> {
        let until = self.store.now() + pause.as_millis() as i64;
        Box::pin(async move {
            if let Err(error) = rate_limit::pause(self.store, self.bot, until).await {
                tracing::warn!(bot = self.bot, %error, "a bot's pause was not stored");
            }
        })
    }
}

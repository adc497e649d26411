//! The daily limits on a bot's turns and embeddings.

use super::{CurrentBot, Turn};
use ::bots::{Cause, Failure};
use messages::Store;
use messages::accounts::daily_limits::{self, Kind, Spending};
use web_base::{Result, Tier};

/// Counts a turn, or returns false at a limit. A bot without a server costs nothing.
pub(super) async fn admit(tier: &Tier, present: &CurrentBot, turn: &Turn) -> Result<bool> {
    let bot = &present.loaded.bot;
    if bot.settings.address.is_empty() {
        return Ok(true);
    }
    let spending = Spending {
        subject: &bot.id,
        domain: &present.state.domain,
        kind: Kind::BotTurns,
        customers: &[&turn.contact],
        amount: 1,
    };
    Ok(daily_limits::spend_now_from(&tier.store, spending, &turn.network).await?)
}

/// Counts examples whose embeddings are about to be fetched.
pub(super) async fn require_embeddings(
    store: &Store,
    bot: &str,
    count: usize,
) -> std::result::Result<(), Failure> {
    let unreadable = |_: messages::Error| Cause::Broken.with("its daily limit cannot be read from the store");
    let state = messages::self_service::bots::state(store, bot).await.map_err(unreadable)?;
    let domain = &state.ok_or_else(|| Cause::Broken.with("it was deleted"))?.domain;
    let spending =
        Spending { subject: bot, domain, kind: Kind::Embeddings, customers: &[], amount: count as i64 };
    if daily_limits::spend_now(store, spending).await.map_err(unreadable)? {
        return Ok(());
    }
    Err(Cause::DailyLimit.with("embeddings of examples"))
}

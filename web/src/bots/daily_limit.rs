//! The daily limit on a bot's turns.

use super::{Present, Turn};
use crate::{Result, Tier};
use messages::daily_limits::{self, Kind, Spending};

/// Counts a turn, or returns false at a limit. A bot without a server costs nothing.
pub(super) async fn admit(tier: &Tier, present: &Present, turn: &Turn) -> Result<bool> {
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
    Ok(daily_limits::spend_now(&tier.store, spending).await?)
}

//! The reply window: the time after a customer's message in which free text may be sent, such as WhatsApp's 24 hours.

use crate::content::message::{Body, Mark, Message};
use crate::conversations::threads::{self, Thread};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{Result, Tx};
use channels::incoming::CardKind;

/// The lengths of a touchpoint's windows. A channel without a window has none.
struct ReplyWindows {
    standard_ms: Option<i64>,
    /// Longer than the standard one where Messenger's Human Agent rule applies.
    agents_ms: Option<i64>,
}

impl ReplyWindows {
    fn of(config: &TouchpointConfig) -> Result<Self> {
        Ok(Self {
            standard_ms: config.connector()?.capabilities.reply_window_ms,
            agents_ms: config.capabilities()?.reply_window_ms,
        })
    }
}

/// Whether the window for an automatic message, or else for an agent's, has closed or was never opened.
pub(super) fn is_closed(
    config: &TouchpointConfig,
    thread: &Thread,
    is_automatic: bool,
    now: i64,
) -> Result<bool> {
    let windows = ReplyWindows::of(config)?;
    let window_ms = if is_automatic { windows.standard_ms } else { windows.agents_ms };
    let is_over = |window_ms| thread.customer_at.is_none_or(|at| at + window_ms <= now);
    Ok(window_ms.is_some_and(is_over))
}

/// Whether the window starts again with a customer's message. Opening a chat by a link counts too.
pub(super) fn is_opened_by(body: &Body, is_aside: bool) -> bool {
    let is_referral = body.cards.iter().any(|card| card.kind == CardKind::Referral);
    (!is_aside || is_referral) && body.amendment.is_none() && !body.marks.contains(&Mark::Group)
}

/// Starts the window again at `from`, unless it has started later.
pub(super) async fn extend(tx: &Tx, thread: &Thread, from: Option<i64>) -> Result {
    if from > thread.customer_at {
        threads::change(tx, &thread.id, |row| row.customer_at = from).await?;
    }
    Ok(())
}

/// The provider's count of the window overrules ours, unless the customer has written since.
///
/// A message that was sent under the standard window says nothing about the agents' longer one. Its refusal only shows
/// that the customer's last message is at least as old as the standard window.
pub(super) async fn close(tx: &Tx, thread: &Thread, refused: &Message) -> Result {
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else {
        return Ok(());
    };
    let ReplyWindows { standard_ms, agents_ms } = ReplyWindows::of(&config)?;
    let written_at = refused.head.sent_at;
    let customer_at = match (thread.customer_at, standard_ms) {
        (Some(at), Some(window_ms)) if agents_ms > standard_ms => {
            let was_standard = refused.is_automatic() || written_at < at + window_ms;
            was_standard.then_some(at.min(tx.now() - window_ms))
        }
        _ => None,
    };
    threads::change(tx, &thread.id, |row| {
        if row.customer_at.is_some_and(|at| at < written_at) {
            row.customer_at = customer_at;
        }
    })
    .await
}

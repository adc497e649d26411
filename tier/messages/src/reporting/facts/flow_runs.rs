//! Reporting data: a row for each run of a flow, and for each of its bot sessions.

use super::changes::{self, Fact};
use crate::conversations::conversation::Conversation;
use crate::{ConversationId, Result, Tx, Write};
use flows::run::Ending;

words! {
    /// How a bot session ended.
    pub enum BotOutcome {
        Solved = "solved",
        HandedOver = "handed_over",
        /// The customer left, or fell silent.
        Left = "left",
        Failed = "failed",
    }
}

/// A bot session: the time that a run spends at a bot step.
pub(crate) struct BotTalk<'a> {
    /// The position of the step in the run's path.
    pub(crate) position: i64,
    pub(crate) flow: &'a str,
    pub(crate) bot: &'a str,
    pub(crate) began_at: i64,
    pub(crate) outcome: BotOutcome,
}

pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, flow: &str) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let row = values![conversation = id, domain, flow, touchpoint, channel, began_at = tx.now()];
    Write::insert("journey", row).within("conversation").run(tx).await?;
    changes::note_all_of(tx, &[Fact::Journey], id);
    Ok(())
}

pub(crate) async fn end(tx: &Tx, conversation: &ConversationId, ending: Ending) -> Result {
    let changes = values![ended_at = tx.now(), outcome = ending.word()];
    Write::update("journey", values![conversation], changes).only_if("ended_at IS NULL").run(tx).await?;
    changes::note_all_of(tx, &[Fact::Journey], conversation);
    Ok(())
}

/// Adds a bot session that ends now.
pub(crate) async fn add_bot_session(tx: &Tx, conversation: &Conversation, talk: BotTalk<'_>) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let BotTalk { position, flow, bot, began_at, outcome } = talk;
    let row = values![
        conversation = id,
        position,
        domain,
        flow,
        bot,
        touchpoint,
        channel,
        began_at,
        ended_at = tx.now(),
        outcome
    ];
    Write::insert("bot_talk", row).on_conflict_ignore().run(tx).await?;
    changes::note(tx, domain, Fact::BotTalk, began_at..=began_at);
    Ok(())
}

//! A row for each run of a flow, and for each of its talks with a bot.

use super::changes::{self, Fact};
use crate::conversations::conversation::Conversation;
use crate::{ConversationId, Result, Tx};
use flows::run::Ending;

words! {
    /// The end of a talk with a bot.
    pub enum BotOutcome {
        Solved = "solved",
        HandedOver = "handed_over",
        /// The customer left, or fell silent.
        Left = "left",
        Failed = "failed",
    }
}

/// A run's stay at a bot's step.
pub(crate) struct BotTalk<'a> {
    /// That of its passage.
    pub(crate) position: i64,
    pub(crate) flow: &'a str,
    pub(crate) bot: &'a str,
    pub(crate) began_at: i64,
    pub(crate) outcome: BotOutcome,
}

pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, flow: &str) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let sql = "INSERT INTO journey (conversation, domain, flow, touchpoint, channel, began_at)
        VALUES ($1, $2, $3, $4, $5, $6)";
    tx.run(sql, args![id, domain, flow, touchpoint, channel, tx.now()]).await?;
    changes::note_all_of(tx, &[Fact::Journey], id).await
}

pub(crate) async fn end(tx: &Tx, conversation: &ConversationId, ending: Ending) -> Result {
    let sql = "UPDATE journey SET ended_at = $2, outcome = $3 WHERE conversation = $1 AND ended_at IS NULL";
    tx.run(sql, args![conversation, tx.now(), ending.word()]).await?;
    changes::note_all_of(tx, &[Fact::Journey], conversation).await
}

/// Adds a talk that ends now.
pub(crate) async fn add_bot_talk(tx: &Tx, conversation: &Conversation, talk: BotTalk<'_>) -> Result {
    let Conversation { id, domain, touchpoint, channel, .. } = conversation;
    let BotTalk { position, flow, bot, began_at, outcome } = talk;
    let sql = "INSERT INTO bot_talk
            (conversation, position, domain, flow, bot, touchpoint, channel, began_at, ended_at, outcome)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) ON CONFLICT DO NOTHING";
    tx.run(sql, args![id, position, domain, flow, bot, touchpoint, channel, began_at, tx.now(), outcome])
        .await?;
    changes::note(tx, domain, Fact::BotTalk, began_at..=began_at).await
}

//! A row for each question for a rating, and one for each rating, without its comment.

use super::changes::{self, Fact};
use crate::conversations::conversation::Conversation;
use crate::{Result, Tx};

/// Notes that a conversation's customer is asked for a rating.
pub async fn ask(tx: &Tx, conversation: &Conversation) -> Result {
    let Conversation { id, domain, agent, queue, touchpoint, channel, .. } = conversation;
    let sql = "INSERT INTO survey (conversation, domain, agent, queue, touchpoint, channel, asked_at)
        VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT DO NOTHING";
    tx.run(sql, args![id, domain, agent, queue, touchpoint, channel, tx.now()]).await?;
    changes::note_all_of(tx, &[Fact::Survey], id).await
}

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, score: u8) -> Result {
    let Conversation { id, domain, agent, queue, touchpoint, channel, .. } = conversation;
    let sql = "INSERT INTO rating (conversation, domain, agent, queue, touchpoint, channel, score, rated_at)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8)";
    tx.run(sql, args![id, domain, agent, queue, touchpoint, channel, i64::from(score), tx.now()]).await?;
    changes::note_all_of(tx, &[Fact::Rating, Fact::Survey], id).await
}

//! A row for each question for a rating, and one for each rating, without its comment.

use super::changes::{self, Fact};
use crate::conversations::conversation::Conversation;
use crate::{Result, Tx, Write};

/// Records that a conversation's customer is asked for a rating.
pub async fn ask(tx: &Tx, conversation: &Conversation) -> Result {
    let Conversation { id, domain, agent, queue, touchpoint, channel, .. } = conversation;
    let row = values![conversation = id, domain, agent, queue, touchpoint, channel, asked_at = tx.now()];
    Write::insert("survey", row).on_conflict_ignore().run(tx).await?;
    changes::note_all_of(tx, &[Fact::Survey], id);
    Ok(())
}

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, score: u8) -> Result {
    let Conversation { id, domain, agent, queue, touchpoint, channel, .. } = conversation;
    let row = values![
        conversation = id,
        domain,
        agent,
        queue,
        touchpoint,
        channel,
        score = i64::from(score),
        rated_at = tx.now()
    ];
    Write::insert("rating", row).run(tx).await?;
    changes::note_all_of(tx, &[Fact::Rating, Fact::Survey], id);
    Ok(())
}

//! The conversations that continue from another, such as a call from a chat.

use crate::conversations::activity;
use crate::conversations::conversation::Conversation;
use crate::voice::call_record::{self, Call};
use crate::{ConversationId, Db, Result};
use channels::Channel;

/// The most follow-up conversations that a conversation lists.
const FOLLOW_UPS_MAX: usize = 20;

/// A conversation that continues another.
#[derive(Debug, Clone, PartialEq, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct FollowUpConversation {
    pub id: ConversationId,
    pub channel: Channel,
    pub started_at: i64,
    /// Its call, if it is one.
    pub call: Option<Call>,
    /// The agent who owns it.
    #[serde(skip)]
    pub owner: String,
}

/// The newest conversations of the same domain that continue one, oldest first.
pub async fn follow_ups(db: &Db, former: &Conversation) -> Result<Vec<FollowUpConversation>> {
    let sql = format!(
        "SELECT {} FROM conversation c WHERE continues = $1 AND continues <> '' AND domain = $2
        ORDER BY id DESC LIMIT {FOLLOW_UPS_MAX}",
        activity::conversation_columns()
    );
    let conversations: Vec<Conversation> = db.all(&sql, args![former.id, former.domain]).await?;
    let mut calls = call_record::of_all(db, conversations.iter().collect()).await?;
    let follow_up = |Conversation { id, channel, started_at, owner, .. }| FollowUpConversation {
        call: calls.remove(&id),
        id,
        channel,
        started_at,
        owner,
    };
    Ok(conversations.into_iter().rev().map(follow_up).collect())
}

//! Reads the wait and handle time of whole conversations, for the export of the history.

use messages::sql::{Parameter, Statement, marks};
use messages::{ConversationId, Db, Result};
use std::collections::HashMap;

record! {
    /// Totals over a conversation's legs. There is no handle time if no agent accepted it.
    pub struct Times {
        pub wait_ms: Option<i64>,
        pub handling_ms: Option<i64>,
    }
}

/// The times of a page of ended conversations. One without legs is left out.
pub async fn of(db: &Db, conversations: &[ConversationId]) -> Result<HashMap<ConversationId, Times>> {
    if conversations.is_empty() {
        return Ok(HashMap::new());
    }
    let mut select = Statement::default();
    let sql = format!(
        "SELECT conversation, CAST(SUM(COALESCE(answered_at, ended_at) - waiting_at) AS BIGINT),
            CAST(SUM(ended_at - answered_at) AS BIGINT)
        FROM leg WHERE conversation IN ({}) GROUP BY conversation",
        marks(conversations.len())
    );
    select.push(&sql, conversations.iter().map(Parameter::value).collect());
    let rows: Vec<(ConversationId, Times)> = db.all(&select.sql, select.parameters).await?;
    Ok(rows.into_iter().collect())
}

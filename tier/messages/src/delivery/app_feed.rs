//! An app's feed: the agents' messages and the notices of all its threads, by one cursor.

use crate::base::signals::Topic;
use crate::conversations::conversation::Conversation;
use crate::delivery::outbox::{self, Task};
use crate::sql::Json;
use crate::touchpoints::touchpoint_configs::Settings;
use crate::{Result, Tx, Write};

/// Adds a message at the commit. The touchpoint's row stays locked until then, so positions appear in order.
pub(crate) fn add(tx: &mut Tx, conversation: &Conversation, number: i64) {
    let conversation = conversation.clone();
    let row = format!("entrance {}", conversation.touchpoint);
    tx.write_last(row, move |tx| Box::pin(insert(tx, conversation, number)));
}

async fn insert(tx: &mut Tx, conversation: Conversation, number: i64) -> Result {
    // It would get a new cursor, so the app could not recognise it as a repeat.
    if tx.replay().is_some() {
        return outbox::push(tx, &conversation, Task::Publish(number)).await;
    }
    let touchpoint = &conversation.touchpoint;
    let sql = "UPDATE entrance SET last_position = last_position + 1
        WHERE touchpoint = $1 RETURNING last_position, settings";
    let Some((position, settings)) = tx.one::<(i64, Json<Settings>)>(sql, args![touchpoint]).await? else {
        return Ok(());
    };
    let row = values![touchpoint, position, thread = conversation.thread, number];
    Write::insert("feed", row).run(tx).await?;
    tx.wake(Topic::Feed(touchpoint));
    if !settings.own::<channels::app::Settings>()?.webhook.is_empty() {
        outbox::push(tx, &conversation, Task::Deliver(position)).await?;
    }
    Ok(())
}

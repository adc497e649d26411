//! An app's feed: the agents' messages and the notices of all its threads, by one cursor.

mod recent;

pub(crate) use recent::{Position, Recent};

use crate::base::signals::Topic;
use crate::conversations::conversation::Conversation;
use crate::delivery::outbox::{self, Task};
use crate::sql::{Json, Value};
use crate::touchpoints::touchpoint_configs::Settings;
use crate::{Result, Tx, Write};
use store::Deferred;

/// A message that enters its touchpoint's feed at the commit. The touchpoint's row stays locked until then, so positions
/// appear in order.
struct Entry {
    conversation: Conversation,
    number: i64,
}

/// Adds a message at the commit.
pub(crate) async fn add(tx: &mut Tx, conversation: &Conversation, number: i64) -> Result {
    // It would get a new cursor, so the app could not recognise it as a repeat.
    if tx.replay().is_some() {
        return outbox::push(tx, conversation, Task::Publish(number)).await;
    }
    tx.defer(Entry { conversation: conversation.clone(), number });
    Ok(())
}

impl Deferred for Entry {
    async fn write_all(entries: Vec<Self>, tx: &mut Tx) -> Result {
        let touchpoints = Value::array(entries.iter().map(|entry| &entry.conversation.touchpoint));
        let sql = format!(
            "UPDATE entrance SET last_position = last_position + (SELECT COUNT(*) FROM {} WHERE item.value = touchpoint)
            WHERE touchpoint {} RETURNING touchpoint, last_position, settings",
            tx.dialect.items("$1"),
            tx.dialect.is_in("$1")
        );
        let feeds: Vec<(String, (i64, Json<Settings>))> = tx.all_uncached(&sql, vec![touchpoints]).await?;
        let mut inserts = Vec::new();
        for (touchpoint, (last_position, settings)) in feeds {
            tx.wake(Topic::FeedElsewhere(&touchpoint));
            tx.wake(Topic::Feed(&touchpoint));
            let mut added = Vec::new();
            let has_webhook = !settings.own::<channels::app::Settings>()?.webhook.is_empty();
            let own: Vec<&Self> =
                entries.iter().filter(|entry| entry.conversation.touchpoint == touchpoint).collect();
            for (position, Self { conversation, number }) in (last_position + 1 - own.len() as i64..).zip(own)
            {
                inserts.push(Write::insert(
                    "feed",
                    values![touchpoint, position, thread = conversation.thread, number],
                ));
                added.push(Position { position, thread: conversation.thread.clone(), number: *number });
                if has_webhook {
                    outbox::push(tx, conversation, Task::Deliver(position)).await?;
                }
            }
            let (db, subscription) = (tx.committed(), tx.subscribe(Topic::FeedElsewhere(&touchpoint)));
            tx.after_commit(move || Recent::of(&db, &touchpoint, || subscription).add(added));
        }
        tx.apply_all(inserts).await
    }
}

//! A case's tickets, records and threads in other systems. Each is stored with the conversation for which it was last
//! changed, and lasts as long as that.

use crate::automations::rule_runs::ActionRun;
use crate::{ConversationId, Db, Result, Tx, Write};
use automations::Link;
use std::collections::BTreeSet;

record! {
    /// A link, with its connection and the kind of the action that has made it.
    pub struct StoredLink {
        pub connection: String,
        pub place: String,
        pub kind: String,
        pub id: String,
        pub url: String,
    }
}

impl StoredLink {
    /// The link in the form that its service's client needs.
    #[must_use]
    pub fn link(&self) -> Link {
        Link { place: self.place.clone(), id: self.id.clone(), url: self.url.clone() }
    }
}

/// The links of a conversation's case, oldest first. Of several for one place, the conversation's own counts, and else the
/// latest.
pub async fn links(db: &Db, conversation: &ConversationId) -> Result<Vec<StoredLink>> {
    let sql = format!(
        "SELECT {} FROM outside_link l WHERE conversation IN (
            SELECT $1 UNION SELECT case_id FROM conversation WHERE id = $1
            UNION SELECT id FROM conversation
            WHERE case_id = (SELECT case_id FROM conversation WHERE id = $1 AND case_id <> '') AND case_id <> id)
        ORDER BY conversation = $1 DESC, made_at DESC, connection DESC",
        StoredLink::columns("l")
    );
    let mut links: Vec<StoredLink> = db.all(&sql, args![conversation]).await?;
    let mut places = BTreeSet::new();
    links.retain(|link| places.insert((link.connection.clone(), link.place.clone())));
    links.reverse();
    Ok(links)
}

/// Those at an action run's connection.
pub(super) async fn of_action_run(db: &Db, action_run: &ActionRun) -> Result<Vec<Link>> {
    let all = links(db, &action_run.conversation).await?;
    Ok(all.iter().filter(|one| one.connection == action_run.connection).map(StoredLink::link).collect())
}

/// Keeps the link that an action run has made or changed. A queue's action run has no conversation to keep it for.
pub(super) async fn save(tx: &Tx, action_run: &ActionRun, Link { place, id, url }: &Link) -> Result {
    if action_run.conversation.is_empty() {
        return Ok(());
    }
    let row = values![
        conversation = action_run.conversation,
        connection = action_run.connection,
        place,
        kind = action_run.kind,
        id,
        url,
        made_at = tx.now()
    ];
    Write::insert("outside_link", row)
        .on_conflict_update("conversation, connection, place", &["id", "url"])
        .run(tx)
        .await
}

//! A conversation's tickets, cases and threads in Slack. They last as long as it does.

use crate::automations::rule_runs::ActionRun;
use crate::{ConversationId, Db, Result, Tx, Write};
use automations::Link;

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

/// A conversation's links, oldest first.
pub async fn links(db: &Db, conversation: &ConversationId) -> Result<Vec<StoredLink>> {
    let columns = StoredLink::columns("l");
    let sql =
        format!("SELECT {columns} FROM outside_link l WHERE conversation = $1 ORDER BY made_at, connection");
    db.all(&sql, args![conversation]).await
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

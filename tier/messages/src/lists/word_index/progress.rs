//! How far a conversation has been indexed, and everything else that its next words depend on.

use crate::base::limits::PAGE;
use crate::sql::Value;
use crate::{CaseId, ConversationId, Db, Result, ThreadId, Tx};
use std::collections::BTreeSet;

const SELECT: &str =
    "SELECT c.id, c.thread, t.version, a.id AS account, a.searches_messages, c.indexed_number, c.details,
    COALESCE((SELECT id FROM support_case k WHERE k.id = c.case_id AND k.conversation = c.id AND LENGTH(k.content) > 0), '') AS described
    FROM conversation c JOIN thread t ON t.id = c.thread
    JOIN contact ON contact.id = c.contact LEFT JOIN account a ON a.id = contact.account";

record! {
    /// Words that were read without a lock may be stored only if all of this is still the same.
    pub struct Progress {
        pub(super) conversation: ConversationId,
        pub(super) thread: ThreadId,
        /// Each message and each redaction changes it.
        pub(super) thread_version: i64,
        pub(super) account: String,
        pub(super) searches_messages: bool,
        /// The number of the last indexed message. With 0, all words are written again.
        pub(super) indexed_number: i64,
        pub(super) details: Vec<u8>,
        /// The case whose latest conversation it is, if that has a subject or texts of its own.
        pub(super) described_case: CaseId,
    }
}

/// The queued conversations that still exist, and the newest page of those whose rows are marked.
pub(super) async fn due(db: &Db, queued: &BTreeSet<ConversationId>) -> Result<Vec<Progress>> {
    let is_queued = db.dialect.is_in("$1");
    let sql = format!(
        "{SELECT} WHERE c.id {is_queued}
        UNION SELECT * FROM ({SELECT} WHERE c.is_indexed = 0 ORDER BY c.id DESC LIMIT {PAGE}) marked"
    );
    db.all(&sql, vec![Value::array(queued)]).await
}

/// Locks conversations with their threads. It leaves out those that are in use, so it never waits or deadlocks.
pub(super) async fn lock(tx: &Tx, ids: Vec<&ConversationId>) -> Result<Vec<Progress>> {
    let is_listed = tx.dialect.is_in("$1");
    // The thread's lock orders this and an erasure. The conversation's lock does so for a change of the setting.
    let locking = tx.dialect.locking("FOR UPDATE OF t, c SKIP LOCKED");
    tx.all(&format!("{SELECT} WHERE c.id {is_listed} {locking}"), vec![Value::array(ids)]).await
}

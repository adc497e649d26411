//! Reads and locks cases.
//!
//! Most cases have one thread. The lock and the version of that thread then cover the case, and the thread's cached
//! state has an exact copy of it, so a message needs no query. A case with several threads is locked by its row, after
//! the threads.

use crate::base::ids::CaseId;
use crate::base::limits;
use crate::cases::row::Case;
use crate::conversations::activity;
use crate::conversations::conversation_row::Conversation;
use crate::sql::Value;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{Db, Error, Result, ThreadId, Tx};
use std::collections::BTreeSet;

/// The SQL for the ids of the conversations of the case `$1`.
pub(crate) const CONVERSATION_IDS: &str = "SELECT id FROM conversation WHERE id = $1 AND case_id = $1
    UNION ALL SELECT id FROM conversation WHERE case_id = $1 AND case_id <> id";

fn select() -> String {
    format!("SELECT {} FROM support_case k", Case::columns("k"))
}

/// A case by its id, if it exists.
pub async fn find(db: &Db, id: &CaseId) -> Result<Option<Case>> {
    if id.is_empty() {
        return Ok(None);
    }
    if let Some(case) = thread_cache::locked_case(db, id).await? {
        return Ok(Some(case));
    }
    db.one(&format!("{} WHERE id = $1", select()), args![id]).await
}

/// A case by its id.
pub async fn get(db: &Db, id: &CaseId) -> Result<Case> {
    find(db, id).await?.ok_or(Error::Unknown("case"))
}

/// The case with a number, or the one that it was merged into.
pub async fn numbered(db: &Db, account: &str, number: i64) -> Result<Option<Case>> {
    let sql = format!("{} WHERE account = $1 AND number = $2", select());
    match db.one::<Case>(&sql, args![account, number]).await? {
        Some(case) if !case.merged_into.is_empty() => find(db, &case.merged_into).await,
        found => Ok(found),
    }
}

/// The case that was imported with this id of another system. It may have been merged since.
pub async fn imported(db: &Db, domain: &str, external_id: &str) -> Result<Option<Case>> {
    let sql = format!("{} WHERE domain = $1 AND external_id = $2 AND external_id <> ''", select());
    db.one(&sql, args![domain, limits::name("id", external_id)?]).await
}

/// The cases of a domain that people may mean by a number: the one that has it, and the one that had it in another system.
pub async fn meant_by(db: &Db, account: &str, domain: &str, number: i64) -> Result<Vec<Case>> {
    let old = match imported(db, domain, &number.to_string()).await? {
        Some(case) if !case.merged_into.is_empty() => find(db, &case.merged_into).await?,
        found => found,
    };
    let mut cases = Vec::from_iter(numbered(db, account, number).await?.into_iter().chain(old));
    cases.dedup_by(|one, other| one.id == other.id);
    cases.retain(|case| case.domain == domain);
    Ok(cases)
}

/// Those of some cases that exist, in no order.
pub async fn several(db: &Db, ids: &[CaseId]) -> Result<Vec<Case>> {
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    db.all(&format!("{} WHERE id {}", select(), db.dialect.is_in("$1")), vec![Value::array(ids)]).await
}

/// A case's conversations, oldest first.
pub async fn conversations(db: &Db, id: &CaseId) -> Result<Vec<Conversation>> {
    let columns = activity::conversation_columns();
    let sql = format!(
        "SELECT {columns} FROM conversation c WHERE id IN ({CONVERSATION_IDS}) ORDER BY started_at, id"
    );
    db.all(&sql, args![id]).await
}

/// The case of a conversation with the customer, whose thread is locked. One of an earlier release may have none yet.
pub(crate) async fn lock_of(tx: &Tx, conversation: &Conversation) -> Result<Option<Case>> {
    lock_row(tx, &conversation.case_id).await
}

async fn lock_row(tx: &Tx, id: &CaseId) -> Result<Option<Case>> {
    if id.is_empty() {
        return Ok(None);
    }
    if let Some(case) = thread_cache::locked_case(tx, id).await? {
        return Ok(Some(case));
    }
    tx.require_locks("a case without an exact copy")?;
    let sql = format!("{} WHERE id = $1 {}", select(), tx.dialect.locking("FOR UPDATE"));
    let case: Option<Case> = tx.one(&sql, args![id]).await?;
    case.iter().for_each(|case| thread_cache::hold_case(tx, case));
    Ok(case)
}

/// Locks a case, with the threads of its latest conversation and of its live ones.
pub(crate) async fn lock(tx: &Tx, id: &CaseId) -> Result<Case> {
    lock_threads(tx, &[id]).await?;
    let case = lock_row(tx, id).await?.ok_or(Error::Unknown("case"))?;
    // It may have moved to another thread before its row was locked.
    thread_cache::lock(tx, Key::Id(&case.thread)).await?;
    Ok(case)
}

/// Locks two cases in a fixed order, and returns them in the given one.
pub(crate) async fn lock_pair(tx: &Tx, one: &CaseId, other: &CaseId) -> Result<(Case, Case)> {
    tx.require_locks("two cases")?;
    lock_threads(tx, &[one, other]).await?;
    lock(tx, one.min(other)).await?;
    Ok((lock(tx, one).await?, lock(tx, other).await?))
}

async fn lock_threads(tx: &Tx, ids: &[&CaseId]) -> Result {
    let mut threads: BTreeSet<ThreadId> = BTreeSet::new();
    for id in ids {
        let case = get(tx, id).await?;
        if case.has_several_threads {
            tx.require_locks("a case with several threads")?;
            let sql = format!(
                "SELECT thread FROM conversation WHERE id IN ({CONVERSATION_IDS}) AND stage <> 'ended'"
            );
            threads.extend(tx.all::<ThreadId>(&sql, args![id]).await?);
        }
        threads.insert(case.thread);
    }
    for thread in &threads {
        thread_cache::lock(tx, Key::Id(thread)).await?;
    }
    Ok(())
}

/// The conversations of a locked case that still take the customer's messages.
pub(crate) async fn open_conversations(tx: &Tx, case: &Case) -> Result<Vec<Conversation>> {
    if case.has_several_threads {
        return open_in_several_threads(tx, case).await;
    }
    let Some(state) = thread_cache::lock(tx, Key::Id(&case.thread)).await? else { return Ok(Vec::new()) };
    let last = state.conversation(&state.thread.conversation).map(|last| &last.row);
    Ok(Vec::from_iter(last.filter(|last| state.thread.open && last.case_id == case.id).cloned()))
}

/// The same by a query.
pub(crate) async fn open_in_several_threads(db: &Db, case: &Case) -> Result<Vec<Conversation>> {
    let sql = format!(
        "SELECT {} FROM conversation c WHERE id IN ({CONVERSATION_IDS})
        AND EXISTS (SELECT 1 FROM thread t WHERE t.id = c.thread AND t.conversation = c.id AND t.open = 1)
        ORDER BY started_at, id",
        activity::conversation_columns()
    );
    db.all(&sql, args![case.id]).await
}

//! Reads a thread's state from the database.

use super::index::Key;
use super::state::{ConversationState, RECENT_BYTES_MAX, RECENT_MAX, Seen, StoredMessage, ThreadState};
use crate::cases::row::Case;
use crate::content::body::Body;
use crate::content::head::Head;
use crate::conversations::activity::{self, Activity};
use crate::conversations::conversation_row::{Author, Conversation};
use crate::conversations::thread_row::{self, Thread};
use crate::delivery::delivery_state::StoredDelivery;
use crate::reporting::leg_row::Leg;
use crate::self_service::run_row::Row as Run;
use crate::sql::{FromRow, Statement, Value};
use crate::voice::call_row::Call;
use crate::{ConversationId, Db, Result, ThreadId};
use std::sync::Arc;

/// The results of several queries, which are read in their order.
struct Results(std::vec::IntoIter<Vec<Vec<Value>>>);

impl Results {
    async fn of(db: &Db, queries: Vec<Statement>) -> Result<Self> {
        Ok(Self(db.query_many(queries).await?.into_iter()))
    }

    fn next<T: FromRow>(&mut self) -> Result<Vec<T>> {
        self.0.next().into_iter().flatten().map(|row| T::from_row(&mut row.into_iter())).collect()
    }
}

/// A thread's row.
pub(super) async fn thread(db: &Db, key: Key<'_>) -> Result<Option<Thread>> {
    select_thread(db, key, "").await
}

/// Locks a thread's row, and returns it.
pub(super) async fn locked_thread(db: &Db, key: Key<'_>) -> Result<Option<Thread>> {
    match select_thread(db, key, db.dialect.locking("FOR UPDATE")).await? {
        // After a wait for the lock, PostgreSQL returns the newest row, but reads other tables as they were before the
        // wait. So it finds no key if the thread has moved to a new contact meanwhile.
        Some(locked) if locked.wrapped_key.is_empty() => thread(db, Key::Id(&locked.id)).await,
        locked => Ok(locked),
    }
}

/// `locking` is a locking clause, or empty.
async fn select_thread(db: &Db, key: Key<'_>, locking: &str) -> Result<Option<Thread>> {
    let (condition, value): (_, &str) = match key {
        Key::Id(id) => ("id = $1", id),
        Key::Handle(handle) => ("handle = $1", handle),
        Key::Conversation(id) => ("id = (SELECT thread FROM conversation c WHERE c.id = $1)", id),
        Key::Routing(routing) => (
            "id = (SELECT thread FROM conversation WHERE routing = $1 AND routing <> '' AND stage <> 'ended' LIMIT 1)",
            routing,
        ),
    };
    if value.is_empty() {
        return Ok(None);
    }
    db.one(&format!("{} WHERE {condition} {locking}", thread_row::SELECT), args![value]).await
}

/// The stored version of each of some threads.
pub(super) async fn versions<'a>(
    db: &Db,
    ids: impl Iterator<Item = &'a ThreadId>,
) -> Result<Vec<(ThreadId, i64)>> {
    let sql = format!("SELECT id, version FROM thread WHERE id {}", db.dialect.is_in("$1"));
    db.all(&sql, vec![Value::array(ids)]).await
}

/// The rest of a thread's state, and whether the thread still had the same version after the last query.
pub(super) async fn state(db: &Db, thread: Thread) -> Result<(ThreadState, bool)> {
    let (id, columns) = (&thread.id, activity::conversation_columns());
    let recent_from = (thread.last_number + 1 - RECENT_MAX as i64).max(0);
    let conversations = format!(
        "SELECT {columns} FROM conversation c WHERE thread = $1 AND thread <> '' AND stage <> 'ended'
        UNION ALL SELECT {columns} FROM conversation c WHERE id = $2 AND stage = 'ended'"
    );
    // A body that the state could not keep is read as an empty one.
    let messages = format!(
        "SELECT {}, CASE WHEN LENGTH(body) <= {RECENT_BYTES_MAX} THEN body END FROM message
        WHERE thread = $1 AND number >= $2 ORDER BY number",
        Head::columns("message")
    );
    let mut queries = vec![
        Statement::new(conversations, args![id, thread.conversation]),
        Statement::new(messages, args![id, recent_from]),
    ];
    if thread.last_change > 0 {
        let sql = format!("SELECT {} FROM delivery WHERE thread = $1", StoredDelivery::columns("delivery"));
        queries.push(Statement::new(sql, args![id]));
    }
    let mut results = Results::of(db, queries).await?;
    let mut rows: Vec<Conversation> = results.next()?;
    rows.sort_by(|one, other| one.id.cmp(&other.id));

    let mut state = ThreadState { recent_from, ..ThreadState::new(thread) };
    let stored = |(head, body)| Arc::new(StoredMessage { head, body, delivery: None });
    state.recent = results.next::<(Head, Vec<u8>)>()?.into_iter().map(stored).collect();
    results.next::<StoredDelivery>()?.into_iter().for_each(|delivery| state.set_delivery(delivery));
    let last_unread = state.recent.iter().rposition(|message| message.body.is_empty());
    state.drop_oldest_messages(last_unread.map_or(0, |position| position + 1));

    let mut queries: Vec<Statement> = rows.iter().flat_map(conversation_queries).collect();
    let sql = format!(
        "SELECT {} FROM support_case k WHERE id {} ORDER BY id",
        Case::columns("k"),
        db.dialect.is_in("$1")
    );
    queries.push(Statement::new(sql, vec![Value::array(rows.iter().map(|row| &row.case_id))]));
    let sql = format!("SELECT version, {} FROM thread WHERE id = $1", Activity::columns("thread"));
    queries.push(Statement::new(sql, args![state.thread.id]));
    let mut results = Results::of(db, queries).await?;
    for row in rows {
        state.conversations.push(read_conversation(db, &state.thread, row, &mut results)?);
    }
    state.cases = results.next()?;
    state.trim();
    let Some((version, stored_activity)) = results.next::<(i64, Activity)>()?.pop() else {
        return Ok((state, false));
    };
    state.stored_activity = stored_activity;
    let is_consistent = version == state.thread.version;
    Ok((state, is_consistent))
}

/// An earlier conversation of a thread, which its state lacks.
pub(super) async fn conversation(
    db: &Db,
    thread: &Thread,
    id: &ConversationId,
) -> Result<Option<ConversationState>> {
    let sql = format!("SELECT {} FROM conversation c WHERE id = $1", activity::conversation_columns());
    let Some(row) = db.one(&sql, args![id]).await? else { return Ok(None) };
    let mut results = Results::of(db, conversation_queries(&row)).await?;
    read_conversation(db, thread, row, &mut results).map(Some)
}

/// The query for a conversation's messages that can be unread.
pub(super) fn unread_candidates(Conversation { id, thread, .. }: &Conversation) -> Statement {
    let sql = format!(
        "SELECT {} FROM message WHERE thread = $1 AND conversation = $2
        AND (kind = 'note' OR kind = 'text' AND author = 'customer')",
        Head::columns("message")
    );
    Statement::new(sql, args![thread, id])
}

record! {
    pub struct Traffic { part: i64, author: Author, sent_at: i64, is_earlier: bool }
}

fn conversation_queries(row: &Conversation) -> Vec<Statement> {
    let by_id = |sql: &str| Statement::new(sql, args![row.id]);
    let mut queries = vec![
        by_id(&format!(
            "SELECT {} FROM leg WHERE conversation = $1 ORDER BY part DESC LIMIT 2",
            Leg::columns("leg")
        )),
        Statement::new(
            "SELECT agent, MAX(number) FROM (SELECT agent, number FROM seen WHERE conversation = $1
                UNION ALL SELECT $2, seen_number FROM thread WHERE id = $3 AND conversation = $1 AND seen_number IS NOT NULL
            ) marks GROUP BY agent ORDER BY agent",
            args![row.id, row.owner, row.thread],
        ),
        by_id("SELECT name FROM tag WHERE conversation = $1 ORDER BY name"),
        unread_candidates(row),
        by_id(
            "SELECT part, author, sent_at, is_earlier FROM traffic WHERE conversation = $1 ORDER BY number",
        ),
        Statement::new(
            "SELECT body FROM message WHERE thread = $1 AND number = $2",
            args![row.thread, row.last_text],
        ),
    ];
    if row.has_run {
        queries.push(by_id(&format!("SELECT {} FROM run WHERE conversation = $1", Run::columns("run"))));
    }
    if row.is_call {
        queries.push(by_id(&format!("SELECT {} FROM call WHERE conversation = $1", Call::columns("call"))));
    }
    queries
}

fn read_conversation(
    db: &Db,
    thread: &Thread,
    row: Conversation,
    results: &mut Results,
) -> Result<ConversationState> {
    let mut state = ConversationState { row, ..ConversationState::default() };
    state.legs = results.next()?;
    state.legs.reverse();
    state.seen =
        results.next::<(String, i64)>()?.iter().map(|(agent, number)| Seen::at(agent, *number)).collect();
    state.tags = results.next()?;
    results.next::<Head>()?.iter().for_each(|head| state.count(head));
    let current_part = state.current_part();
    for Traffic { part, author, sent_at, is_earlier } in results.next()? {
        state.totals.count_traffic(author, sent_at, is_earlier, part == current_part);
    }
    if let Some(encrypted) = results.next::<Vec<u8>>()?.pop() {
        // A damaged text shows as such when it is read. It must not keep its thread from being erased.
        let body =
            thread.key(db).and_then(|key| Body::open(&key, &thread.id, state.row.last_text, encrypted));
        state.totals.preview = body.map(|body| body.preview()).unwrap_or_default();
    }
    if state.row.has_run {
        state.run = results.next()?.pop();
    }
    if state.row.is_call {
        state.call = results.next()?.pop();
    }
    Ok(state)
}

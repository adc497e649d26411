//! The first page of some inboxes, as desks get it after each change.
//!
//! All desks of an instance share each queue's ids and each conversation's row. So a change costs the same three queries
//! with any number of desks, and with any backlog.

use crate::base::limits::PAGE;
use crate::base::signals::Topic;
use crate::lists::conversation_lists;
use crate::sql::Json;
use crate::voice::call_record::Outcome;
use crate::{ConversationId, Error, Result, Store};
use serde_json::value::RawValue;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;
use store::cache::SignalledValues;

/// Shorter than the time after which a desk looks without a signal.
const LIFE: Duration = Duration::from_secs(25);
/// Long, because most workspaces have no voicemails. A change is signalled.
const VOICEMAILS_LIFE: Duration = Duration::from_secs(600);

/// A conversation's place in an inbox: its start, and its id.
pub type Position = (i64, ConversationId);

/// A conversation's summary, as JSON.
pub type Row = Arc<RawValue>;

type PositionsOfQueues = SignalledValues<(String, bool), Vec<Position>>;
type Rows = SignalledValues<(ConversationId, bool), Row>;
type VoicemailsOfDomains = SignalledValues<String, Vec<(String, i64)>>;
type CountsOfDomains = SignalledValues<String, Vec<(Json<Vec<String>>, i64)>>;

/// The conversations of a page, and the position of the next one, if there is one.
pub async fn first_page(
    store: &Store,
    queues: &[String],
    newest_first: bool,
) -> Result<(Vec<ConversationId>, Option<Position>)> {
    let cache = store.memory::<PositionsOfQueues>();
    let mut all = BTreeSet::new();
    for queue in queues {
        let place =
            cache.place(&(queue.clone(), newest_first), LIFE, || store.subscribe(Topic::Inbox(queue)));
        all.extend(
            place.value.get_or_try_init(|| read_positions(store, queue, newest_first)).await?.iter().cloned(),
        );
    }
    let mut page = Vec::from_iter(all);
    if newest_first {
        page.reverse();
    }
    let next = (page.len() > PAGE).then(|| page[PAGE - 1].clone());
    Ok((page.into_iter().take(PAGE).map(|(_, id)| id).collect(), next))
}

async fn read_positions(store: &Store, queue: &str, newest_first: bool) -> Result<Vec<Position>> {
    let order = if newest_first { "DESC" } else { "ASC" };
    let sql = format!(
        "SELECT started_at, conversation FROM conversation_queue WHERE queue = $1
        ORDER BY started_at {order}, conversation {order} LIMIT {}",
        PAGE + 1
    );
    store.all(&sql, args![queue]).await
}

/// The rows of those of some conversations that still exist.
pub async fn rows(
    store: &Store,
    ids: &[ConversationId],
    has_preview: bool,
) -> Result<Vec<(ConversationId, Row)>> {
    let cache = store.memory::<Rows>();
    let place = |id: &ConversationId| {
        cache.place(&(id.clone(), has_preview), LIFE, || store.subscribe(Topic::InboxRow(id)))
    };
    let places: Vec<_> = ids.iter().map(|id| (id, place(id))).collect();
    let read_missing = || async {
        let missing = places.iter().filter(|(_, place)| !place.value.initialized());
        let missing: Vec<ConversationId> = missing.map(|(id, _)| (*id).clone()).collect();
        let rows = read_rows(store, &missing, has_preview).await?;
        for (id, place) in &places {
            if let Some(row) = rows.get(*id) {
                // Another desk may have read it meanwhile, or be reading it.
                let _ = place.value.set(Arc::clone(row));
            }
        }
        Result::Ok(rows)
    };
    // A queue's desks all lack the same row at the same moment, so they wait for the one that reads it.
    let mut read = HashMap::new();
    if let Some((id, place)) = places.iter().find(|(_, place)| !place.value.initialized()) {
        let read_first = async {
            read = read_missing().await?;
            read.get(*id).cloned().ok_or(Error::Unknown("conversation"))
        };
        match place.value.get_or_try_init(|| read_first).await {
            Ok(_) | Err(Error::Unknown("conversation")) => {}
            Err(error) => return Err(error),
        }
    }
    if read.is_empty() {
        read = read_missing().await?;
    }
    let rows = places.iter().filter_map(|(id, place)| Some((*id, place.value.get().or(read.get(*id))?)));
    Ok(rows.map(|(id, row)| (id.clone(), Arc::clone(row))).collect())
}

async fn read_rows(
    store: &Store,
    ids: &[ConversationId],
    has_preview: bool,
) -> Result<HashMap<ConversationId, Row>> {
    let mut rows = HashMap::new();
    for mut summary in conversation_lists::summaries(store, ids).await? {
        if !has_preview {
            summary.preview.clear();
        }
        let row = serde_json::value::to_raw_value(&summary).expect("summaries have text keys");
        rows.insert(summary.conversation.id, row.into());
    }
    Ok(rows)
}

/// The number of conversations in any of some inboxes.
pub async fn count(store: &Store, domain: &str, queues: &[String]) -> Result<i64> {
    let place = store
        .memory::<CountsOfDomains>()
        .place(&domain.to_owned(), LIFE, || store.subscribe(Topic::InboxCounts(domain)));
    let read = || store.all("SELECT queues, waiting FROM inbox_count WHERE domain = $1", args![domain]);
    let groups = place.value.get_or_try_init(read).await?.iter();
    Ok(groups
        .filter(|(own, _)| own.iter().any(|queue| queues.contains(queue)))
        .map(|(_, waiting)| waiting)
        .sum())
}

/// The number of voicemails whose cases wait in any of some queues.
pub async fn voicemails(store: &Store, domain: &str, queues: &[String]) -> Result<i64> {
    let subscribe = || store.subscribe(Topic::Voicemails(domain));
    let place = store.memory::<VoicemailsOfDomains>().place(&domain.to_owned(), VOICEMAILS_LIFE, subscribe);
    let sql = "SELECT s.queue, COUNT(*) FROM support_case s JOIN call k ON k.conversation = s.id
        WHERE s.domain = $1 AND s.state IN ('open', 'pending', 'on_hold') AND s.is_waiting = 1 AND k.outcome = $2
        GROUP BY s.queue";
    let counts = place.value.get_or_try_init(|| store.all(sql, args![domain, Outcome::Voicemail])).await?;
    Ok(counts.iter().filter(|(queue, _)| queues.contains(queue)).map(|(_, count)| count).sum())
}

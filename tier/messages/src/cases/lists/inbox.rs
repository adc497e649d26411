//! The inbox: the waiting cases that an agent can take, the agent's own first, and then by priority and deadline.
//!
//! All desks of an instance share the first page of each inbox, and each row. So a change costs the same few queries with
//! any number of desks.

use crate::base::limits::PAGE;
use crate::base::signals::Topic;
use crate::lists::conversation_lists;
use crate::sql::Json;
use crate::{CaseId, ConversationId, Error, Result, Store};
use serde_json::value::RawValue;
use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;
use store::cache::SignalledValues;

/// Shorter than the time after which a desk looks without a signal.
const LIFE: Duration = Duration::from_secs(25);
/// Counting this many cases takes a scan, so the result serves for a while, whatever changes.
const LARGE_COUNT_MIN: i64 = 1_000;
const LARGE_COUNT_LIFE: Duration = Duration::from_secs(3);

/// The ids of the queues, or of the one agent, in whose inbox a case is listed.
type Inboxes = Json<Vec<String>>;

/// A conversation's summary, as JSON.
pub type Row = Arc<RawValue>;

record! {
    /// A case in an inbox.
    pub struct Entry {
        pub case: CaseId,
        /// Its latest conversation.
        pub conversation: ConversationId,
        priority: i64,
        due_at: i64,
        created_at: i64,
        number: i64,
    }
}

/// The number of a domain's cases for each value of their inboxes.
#[derive(Clone)]
struct Counts(Arc<Vec<(Inboxes, i64)>>);

/// The same, for a domain with a large backlog.
#[derive(Clone)]
struct LargeCounts(Counts);

async fn counts(store: &Store, domain: &str) -> Result<Counts> {
    let key = domain.to_owned();
    let large = store.memory::<SignalledValues<String, LargeCounts>>();
    let large = large.place(&key, LARGE_COUNT_LIFE, || store.subscribe(Topic::Directory(domain)));
    if let Some(LargeCounts(counts)) = large.value.get() {
        return Ok(counts.clone());
    }
    let exact = store.memory::<SignalledValues<String, Counts>>();
    let exact = exact.place(&key, LIFE, || store.subscribe(Topic::InboxCounts(domain)));
    let counts = exact.value.get_or_try_init(|| read_counts(store, domain)).await?.clone();
    if counts.0.iter().map(|(_, count)| count).sum::<i64>() >= LARGE_COUNT_MIN {
        // Another desk may have stored its own meanwhile.
        let _ = large.value.set(LargeCounts(counts.clone()));
    }
    Ok(counts)
}

async fn read_counts(store: &Store, domain: &str) -> Result<Counts> {
    let sql =
        "SELECT inboxes, COUNT(*) FROM support_case WHERE domain = $1 AND inboxes <> '[]' GROUP BY inboxes";
    Ok(Counts(Arc::new(store.all(sql, args![domain]).await?)))
}

/// The inboxes that an agent reads.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)]
pub struct Reader<'a> {
    pub domain: &'a str,
    /// Empty for a user without a desk.
    pub agent: &'a str,
    pub queues: &'a [String],
}

impl Reader<'_> {
    fn reads(&self, inboxes: &[String]) -> bool {
        inboxes.iter().any(|inbox| inbox == self.agent || self.queues.contains(inbox))
    }

    /// All values of a case's inboxes that lead to this reader. The counts may lack a new one, so those of a single inbox
    /// are always among them.
    pub(super) async fn values(&self, store: &Store) -> Result<BTreeSet<Vec<String>>> {
        let singles = self.queues.iter().map(String::as_str).chain([self.agent]).filter(|id| !id.is_empty());
        let mut values: BTreeSet<Vec<String>> = singles.map(|id| vec![id.to_owned()]).collect();
        let counts = counts(store, self.domain).await?;
        values.extend(
            counts.0.iter().map(|(inboxes, _)| inboxes.0.clone()).filter(|inboxes| self.reads(inboxes)),
        );
        Ok(values)
    }

    /// The number of cases in the reader's inboxes. A large one may be some seconds old.
    pub async fn count(&self, store: &Store) -> Result<i64> {
        let counts = counts(store, self.domain).await?;
        Ok(counts.0.iter().filter(|(inboxes, _)| self.reads(inboxes)).map(|(_, count)| count).sum())
    }

    /// The first cases, and whether there are more.
    pub async fn first_page(&self, store: &Store) -> Result<(Vec<Entry>, bool)> {
        let cache = store.memory::<SignalledValues<Vec<String>, Vec<Entry>>>();
        let mut page = Vec::new();
        for inboxes in self.values(store).await? {
            let place = cache.place(&inboxes, LIFE, || store.subscribe(Topic::Inbox(&inboxes[0])));
            let entries = place.value.get_or_try_init(|| read_entries(store, self.domain, &inboxes)).await?;
            let is_others = inboxes != [self.agent];
            page.extend(entries.iter().map(|entry| (is_others, entry.clone())));
        }
        page.sort_by_key(|(is_others, one)| {
            (*is_others, Reverse(one.priority), one.due_at, one.created_at, one.number)
        });
        // A case that has just moved may be in two of the cached pages.
        let mut listed = BTreeSet::new();
        page.retain(|(_, entry)| listed.insert(entry.number));
        let has_more = page.len() > PAGE;
        Ok((page.into_iter().take(PAGE).map(|(_, entry)| entry).collect(), has_more))
    }
}

async fn read_entries(store: &Store, domain: &str, inboxes: &[String]) -> Result<Vec<Entry>> {
    let due_at = format!("COALESCE(due_at, {})", i64::MAX);
    let sql = format!(
        "SELECT id, conversation, priority, {due_at}, created_at, number FROM support_case
        WHERE domain = $1 AND inboxes = $2 AND inboxes <> '[]'
        ORDER BY priority DESC, {due_at}, created_at, number LIMIT {}",
        PAGE + 1
    );
    store.all(&sql, args![domain, Json(inboxes)]).await
}

/// The rows of those of some conversations that still exist.
pub async fn rows(
    store: &Store,
    ids: &[ConversationId],
    has_preview: bool,
) -> Result<Vec<(ConversationId, Row)>> {
    let cache = store.memory::<SignalledValues<(ConversationId, bool), Row>>();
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

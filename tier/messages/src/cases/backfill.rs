//! Gives each conversation of an earlier release a case of its own, in the background. Live ones come first.

use crate::accounts::domains;
use crate::base::ids::CaseId;
use crate::base::number_blocks::{self, Counter};
use crate::base::signals::Topic;
use crate::cases::changes;
use crate::cases::inboxes;
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::conversations::activity;
use crate::conversations::conversation::{Conversation, Stage};
use crate::sql::Value;
use crate::thread_cache::state::VERSION_STEP;
use crate::{ConversationId, DAY_MS, Db, Result, Store, ThreadId, Write};
use std::collections::BTreeMap;

const BATCH: usize = 200;
/// The SQL for conversations without a case, as their index has it.
const WITHOUT_CASE: &str = "case_id = '' AND case_id <> id";

/// Does one batch. True if there may be more.
pub async fn advance(store: &Store) -> Result<bool> {
    let tx = store.begin().await?;
    tx.exclusively("backfill cases").await?;
    let select = |condition: &str| {
        format!(
            "SELECT id, thread FROM conversation WHERE {WITHOUT_CASE} {condition} ORDER BY id LIMIT {BATCH}"
        )
    };
    let live = "AND id IN (SELECT id FROM conversation WHERE thread <> '' AND stage <> 'ended')";
    let mut batch: Vec<(ConversationId, ThreadId)> = tx.all(&select(live), args![]).await?;
    if batch.is_empty() {
        batch = tx.all(&select(""), args![]).await?;
    }
    if batch.is_empty() {
        return Ok(false);
    }

    // Reading each thread's state would cost a dozen statements. A new version locks it, and outdates its cached copies.
    let sql = format!(
        "UPDATE thread SET version = version + {VERSION_STEP}
        WHERE id IN (SELECT id FROM thread WHERE id {} {}) RETURNING id",
        tx.dialect.is_in("$1"),
        tx.dialect.locking("FOR UPDATE SKIP LOCKED")
    );
    let threads = Value::array(batch.iter().map(|(_, thread)| thread));
    let locked: Vec<ThreadId> = tx.all_uncached(&sql, vec![threads]).await?;
    let ids = Value::array(batch.iter().filter(|(_, thread)| locked.contains(thread)).map(|(id, _)| id));
    let is_listed = format!("id {} AND case_id = ''", tx.dialect.is_in("$1"));
    let sql = format!(
        "SELECT {}, COALESCE((SELECT open FROM thread t WHERE t.id = c.thread AND t.conversation = c.id), 0)
        FROM conversation c WHERE {is_listed} ORDER BY id",
        activity::conversation_columns()
    );
    let conversations: Vec<(Conversation, bool)> = tx.all(&sql, vec![ids.clone()]).await?;

    let mut by_account: BTreeMap<String, Vec<Case>> = BTreeMap::new();
    for (conversation, is_open) in &conversations {
        let case = case_of(store, conversation, *is_open).await?;
        by_account.entry(case.account.clone()).or_default().push(case);
    }
    let mut writes = Vec::new();
    for (account, cases) in by_account {
        let count = cases.len() as i64;
        let last = number_blocks::reserve(&tx, Counter::Cases, &account, count).await?;
        for (case, number) in cases.into_iter().zip(last - count + 1..) {
            inboxes::wake_row(&tx, &case);
            tx.wake(Topic::InboxCounts(&case.domain));
            writes.push(Write::insert_record(&Case { number, ..case }).within("id").uncached());
        }
    }
    tx.apply_all(writes).await?;
    tx.run_uncached(&format!("UPDATE conversation SET case_id = id WHERE {is_listed}"), vec![ids]).await?;
    if conversations.iter().any(|(conversation, _)| conversation.stage != Stage::Ended) {
        tx.invalidate(store::cache::VERIFY_ROWS);
    }
    tx.commit().await?;
    Ok(!locked.is_empty())
}

async fn case_of(db: &Db, conversation: &Conversation, is_open: bool) -> Result<Case> {
    let domain = domains::get(db, &conversation.domain).await?;
    let state = match conversation.agent.as_str() {
        _ if is_open => State::Open,
        "" => State::Closed,
        _ => State::Solved,
    };
    let state_since =
        if is_open { conversation.started_at } else { conversation.ended_at.unwrap_or(db.now()) };
    let reopen_ms = i64::from(domain.settings.cases.reopen_days) * DAY_MS;
    let mut case = Case {
        id: CaseId::from(conversation.id.to_string()),
        account: domain.account,
        state,
        state_since,
        created_at: conversation.started_at,
        closes_at: (state == State::Solved).then_some(state_since + reopen_ms),
        contact: conversation.contact.clone(),
        conversation_count: 1,
        queue: conversation.queue.clone(),
        uses_inbox: conversation.stage == Stage::Inbox,
        owner: if is_open { conversation.owner.clone() } else { conversation.agent.clone() },
        is_waiting: is_open && conversation.owner.is_empty() && conversation.stage != Stage::Flow,
        priority: conversation.priority,
        revision: 1,
        ..Case::default()
    };
    case.point_at(conversation);
    case.inboxes.0 = inboxes::of(&case, Some(conversation));
    case.sla.0.has_reply = !conversation.agent.is_empty();
    case.sla.0.awaits_since = conversation.waits_since;
    changes::calculate(db, &mut case).await?;
    Ok(case)
}

//! Erasure of a contact, and retention by age.

use crate::base::limits::PAGE;
use crate::cases::erasure as cases;
use crate::content::attachments;
use crate::conversations::{conversation, threads};
use crate::customers::contacts;
use crate::delivery::provider_ids;
use crate::quality::erasure as reviews;
use crate::sql::Value;
use crate::voice::recordings::removal as recordings;
use crate::{ContactId, ConversationId, Error, Result, Store, ThreadId, Tx};

/// How a table's rows are linked to a customer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Link {
    /// The column `thread`.
    Thread,
    /// The column `conversation`.
    Conversation,
    /// The column `contact`.
    Contact,
    /// The row is the contact.
    Own,
    /// It goes with the last conversation of its case.
    Case,
    /// It holds no data of a customer.
    None,
}

const OF_CONVERSATION: &[&str] = &[
    "seen",
    "run",
    "tag",
    "word",
    "firing",
    "deed",
    "outside_link",
    "call",
    "call_guest",
    "browser_party",
    "recording",
    "recording_part",
    "review_text",
    "message_translation",
];

/// Every table, in the order of erasure.
const TABLES: &[(Link, &[&str])] = &[
    (Link::Case, &["support_case", "case_link"]),
    (
        Link::Thread,
        &[
            "message",
            "rating_request",
            "file",
            "attachment",
            "delivery",
            "provider_id",
            "feed",
            "job",
            "failed_job",
            "unanswered",
            "knowledge_question",
            "mention",
            "set_aside",
        ],
    ),
    (Link::Conversation, OF_CONVERSATION),
    (
        Link::Contact,
        &["conversation", "thread", "address", "unattached_address", "term", "block", "case_draft"],
    ),
    (Link::Own, &["contact"]),
    // Nothing opens a blob without its attachment, and the sweep deletes it.
    (Link::None, &["blob", "chunk"]),
    // These name cases by their ids alone, and are deleted within days.
    (Link::None, &["staff_notice", "bulk_change", "bulk_case"]),
    // Facts name a conversation by an id that leads nowhere after its erasure.
    (Link::None, &["leg", "offer", "traffic", "presence", "closure", "passage", "rating"]),
    (
        Link::None,
        &["tagging", "survey", "journey", "bot_talk", "fact_change", "fact_sum", "sum_state", "sum_pending"],
    ),
    (
        Link::None,
        &["saved_report", "report_schedule", "report_mailing", "report_key", "report_job", "live_layout"],
    ),
    (Link::None, &["solution", "sla_result", "quality_score"]),
    // A review keeps its answers and its score. All its free text is in `review_text`.
    (Link::None, &["scorecard", "scorecard_version", "review", "calibration"]),
    (Link::None, &["case_view", "sla_policy", "schedule", "custom_field", "company", "company_domain"]),
    (Link::None, &["staff", "signature", "provider_subject", "session", "link", "guess", "desk", "audit"]),
    (Link::None, &["custom_role", "team", "team_change", "api_key", "second_factor", "recovery_code"]),
    (Link::None, &["picture", "wallboard_link"]),
    // A search belongs to no contact, and is masked and soon deleted. A dismissal is only a fingerprint.
    (Link::None, &["knowledge_count", "knowledge_search", "knowledge_dismissal"]),
    (Link::None, &["help_centre"]),
    (Link::None, &["recording_setting", "recording_usage"]),
    (Link::None, &["prompt", "prompt_audio", "prompt_use", "speech_setting", "queue_audio"]),
    (Link::None, &["planning_job", "configuration_version", "configuration_due"]),
    (Link::None, &["demand_day", "history_import", "imported_day", "marked_day", "forecast_change"]),
    (Link::None, &["forecast_week", "forecast_day", "staffing_setting", "staffing_week", "staffing_day"]),
    (Link::None, &["work_contract", "scheduled_agent", "schedule_week", "schedule_draft", "published_shift"]),
    (Link::None, &["leave_request", "swap_request", "calendar_token"]),
    (Link::None, &["knowledge_base", "article_category", "article", "article_translation"]),
    (Link::None, &["article_version", "article_picture"]),
    (Link::None, &["adherence_hour", "forecast_hour", "adherence_due", "backlog_hour"]),
    (Link::None, &["model_setting", "passage_embedding", "embedding_progress"]),
    (Link::None, &["scim_user", "scim_group", "scim_member", "claimed_groups"]),
    (Link::None, &["group_mapping", "mapping_result", "mapping_due", "scim_email", "refused_deactivation"]),
    (Link::None, &["key_check", "generation", "mark", "account", "domain", "lease", "last_commit"]),
    (Link::None, &["resource", "entrance", "former_secret", "credential", "health", "exchange", "template"]),
    (
        Link::None,
        &["flow", "flow_version", "connection", "automation_health", "line", "pace", "bot", "bot_secret"],
    ),
    (Link::None, &["rule", "rule_hour", "queue_alarm", "daily_limit", "throttle", "connection_exchange"]),
    // It has an administrator's address, encrypted, and only until the test message is sent.
    (Link::None, &["round_trip"]),
    // Names and numbers are masked before a trace is stored.
    (Link::None, &["sip_trace"]),
    // A webhook belongs to no contact yet, and goes once its job has run.
    (Link::None, &["arrival"]),
    // These have fingerprints alone. An opt-out must outlast its contact.
    (Link::None, &["consent", "early_status", "auto_reply", "past_id", "daily_customer_use", "api_request"]),
    // It keeps a later import from bringing the contact back. Its fingerprints of values depend on the contact's key.
    (Link::None, &["imported_record"]),
    // These have ids alone, and tell other programs of the erasure.
    (Link::None, &["change_feed", "pending_change", "listed_change"]),
];

/// Erases a contact and all that are merged with it: rows, files and keys.
pub async fn erase(tx: &mut Tx, contact: &ContactId) -> Result {
    tx.purges = true;
    // The contact's key leaves every instance, also one that misses the signal.
    tx.invalidate(store::cache::VERIFY_ROWS);
    crate::delivery::set_aside::erase(tx, contact).await?;
    delete_contact(tx, contact).await
}

#[store::boxed_future]
pub(crate) async fn delete_contact(tx: &mut Tx, contact: &ContactId) -> Result {
    let root = contacts::lock_root(tx, contact).await?.id;
    let family = "SELECT id FROM contact WHERE root = $1";
    // A thread that is being made for one of them is waited for.
    let contact_ids: Vec<ContactId> =
        tx.all(&format!("{family} {}", tx.dialect.locking("FOR UPDATE")), args![root]).await?;
    let ids_in = |table| format!("SELECT id FROM {table} WHERE contact IN ({family})");
    let thread_ids: Vec<ThreadId> = tx.all(&ids_in("thread"), args![root]).await?;
    for id in &thread_ids {
        threads::lock(tx, id).await?.wake(tx);
    }
    if !contacts::owners(tx, &root).await?.is_empty() {
        return Err(Error::conflict(wording!(
            "contact_is_live",
            "this contact, or one that is erased with it, has a live conversation: close it, then erase again"
        )));
    }
    let conversation_ids: Vec<ConversationId> = tx.all(&ids_in("conversation"), args![root]).await?;
    cases::release(tx, &conversation_ids).await?;
    reviews::release(tx, &conversation_ids).await?;
    recordings::release(tx, &conversation_ids).await?;
    let (threads, is_listed) = (Value::array(&thread_ids), tx.dialect.is_in("$1"));
    attachments::delete(tx, &format!("thread {is_listed}"), vec![threads.clone()]).await?;
    provider_ids::remember(tx, &format!("thread {is_listed}"), vec![threads.clone()]).await?;
    for &(link, tables) in TABLES {
        let (column, ids) = match link {
            Link::Thread => ("thread", threads.clone()),
            Link::Conversation => ("conversation", Value::array(&conversation_ids)),
            Link::Contact => ("contact", Value::array(&contact_ids)),
            Link::Own => ("id", Value::array(&contact_ids)),
            Link::Case | Link::None => continue,
        };
        for table in tables {
            let sql = format!("DELETE FROM {table} WHERE {column} {is_listed}");
            // Without threads, it has no cached rows.
            if thread_ids.is_empty() {
                tx.run_uncached(&sql, vec![ids.clone()]).await?
            } else {
                tx.run(&sql, vec![ids.clone()]).await?
            }
        }
    }
    Ok(())
}

/// Deletes a page of a domain's conversations that ended before a time, except those that an unsolved case needs.
/// True if there may be more.
pub async fn expire(store: &Store, domain: &str, before: i64) -> Result<bool> {
    let sql = format!(
        "SELECT id FROM conversation c WHERE domain = $1 AND ended_at < $2 AND NOT {} ORDER BY ended_at LIMIT {PAGE}",
        cases::IS_UNSOLVED
    );
    let expired: Vec<ConversationId> = store.all(&sql, args![domain, before]).await?;
    for id in &expired {
        let mut tx = store.begin().await?;
        // One purge serves the whole page.
        tx.purges = expired.last() == Some(id);
        match delete(&mut tx, id).await {
            Ok(()) => tx.commit().await?,
            // Another instance is at the same work.
            Err(Error::Unknown(_)) => return Ok(false),
            Err(error) => return Err(error),
        }
    }
    Ok(expired.len() == PAGE)
}

/// A thread goes with its last conversation, and an anonymous contact with its last thread.
pub(crate) async fn delete(tx: &mut Tx, id: &ConversationId) -> Result {
    let (thread, _) = conversation::lock(tx, id).await?;
    cases::release(tx, std::slice::from_ref(id)).await?;
    reviews::release(tx, std::slice::from_ref(id)).await?;
    recordings::release(tx, std::slice::from_ref(id)).await?;
    let sql = "SELECT number FROM message WHERE thread = $1 AND conversation = $2";
    let numbers: Vec<i64> = tx.all(sql, args![thread.id, id]).await?;
    if !numbers.is_empty() {
        delete_messages(tx, &thread.id, &numbers).await?;
    }
    tx.run("DELETE FROM rating_request WHERE conversation = $1", args![id]).await?;
    for table in ["job", "failed_job"] {
        tx.run(&format!("DELETE FROM {table} WHERE thread = $1 AND subject = $2"), args![thread.id, id])
            .await?;
    }
    for table in OF_CONVERSATION {
        tx.run(&format!("DELETE FROM {table} WHERE conversation = $1"), args![id]).await?;
    }
    tx.run("DELETE FROM conversation WHERE id = $1", args![id]).await?;
    let sql = "DELETE FROM thread
        WHERE id = $1 AND NOT EXISTS (SELECT 1 FROM conversation WHERE contact = $2 AND thread = $1) RETURNING id";
    if tx.any(sql, args![thread.id, thread.contact]).await? {
        tx.run("DELETE FROM provider_id WHERE thread = $1", args![thread.id]).await?;
    }
    delete_if_anonymous(tx, &thread.contact).await
}

async fn delete_messages(tx: &Tx, thread: &ThreadId, numbers: &[i64]) -> Result {
    let own = format!("thread = $1 AND number {}", tx.dialect.is_in("$2"));
    let parameters = || args![thread, Value::array(numbers)];
    attachments::delete(tx, &own, parameters()).await?;
    provider_ids::remember(tx, &own, parameters()).await?;
    for table in [
        "file",
        "delivery",
        "provider_id",
        "feed",
        "unanswered",
        "knowledge_question",
        "mention",
        "set_aside",
        "message",
    ] {
        tx.run(&format!("DELETE FROM {table} WHERE {own}"), parameters()).await?;
    }
    Ok(())
}

/// For a contact that has just lost a conversation. It is deleted if it has no thread left and is anonymous, or known
/// only from unverified e-mails. Otherwise its retention period starts again.
pub(crate) async fn delete_if_anonymous(tx: &mut Tx, contact: &ContactId) -> Result {
    let root = contacts::lock_root(tx, contact).await?;
    tx.run("UPDATE contact SET retained_since = 0 WHERE id = $1 AND retained_since <> 0", args![root.id])
        .await?;
    let sql = "SELECT id FROM thread WHERE contact IN (SELECT id FROM contact WHERE root = $1) LIMIT 1";
    if tx.any(sql, args![root.id]).await? {
        return Ok(());
    }
    let addresses = contacts::addresses(tx, &root.id).await?;
    let is_anonymous = root.name.is_empty() && addresses.is_empty();
    let is_provisional = root.is_provisional
        && addresses.len() <= 1
        && contacts::family(tx, &root.id).await?.iter().skip(1).all(|merged| merged.name.is_empty())
        && crate::customers::blocks::of(tx, &root.id).await?.is_none();
    if is_anonymous || is_provisional {
        delete_contact(tx, &root.id).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Link, TABLES};
    use crate::SCHEMA;
    use std::collections::BTreeSet;

    struct Column {
        table: &'static str,
        name: &'static str,
        owner: &'static str,
        protection: &'static str,
    }

    fn columns() -> Vec<Column> {
        let of_line = |line: &'static str| {
            let (head, names) = line.split_once(": ").unwrap();
            let [table, owner, protection] = Vec::from_iter(head.split(' '))[..] else { panic!("{line}") };
            assert!(["customer", "staff", "account", "nobody"].contains(&owner), "{line}");
            let protections = ["clear", "hash", "master", "contact", "company", "file", "store"];
            assert!(protections.contains(&protection), "{line}");
            names.split(' ').map(move |name| Column { table, name, owner, protection })
        };
        include_str!("columns.txt").lines().filter(|line| !line.starts_with('#')).flat_map(of_line).collect()
    }

    #[test]
    fn every_column_of_text_or_bytes_is_classified_once() {
        let mut unmatched = Vec::from_iter(columns().iter().map(|one| format!("{}.{}", one.table, one.name)));
        for table in SCHEMA.tables(SCHEMA.latest()).unwrap() {
            for name in table.text_columns.iter().map(|column| format!("{}.{column}", table.name)) {
                let position = unmatched.iter().position(|one| *one == name);
                unmatched.swap_remove(position.unwrap_or_else(|| panic!("add {name} to columns.txt")));
            }
        }
        assert!(unmatched.is_empty(), "remove {unmatched:?} from columns.txt");
    }

    #[test]
    fn a_change_of_the_master_key_reaches_every_column_under_it() {
        let under_master =
            columns().into_iter().filter(|one| one.protection == "master" && one.table != "key_check");
        let wrapped = SCHEMA.wrapped.iter().map(|one| (one.table, one.column));
        assert_eq!(BTreeSet::from_iter(under_master.map(|one| (one.table, one.name))), wrapped.collect());
    }

    #[test]
    fn a_customers_readable_data_is_erased_and_purged_unless_the_manual_says_that_it_stays() {
        const STAYING: [&str; 4] = ["solution", "sla_result", "fact_sum", "tagging"];
        let manual =
            std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/operate/store.md"));
        let manual = manual.unwrap();
        let purged = manual.lines().find_map(|line| line.strip_prefix("VACUUM FULL ")).unwrap();
        let purged: Vec<&str> = purged.trim_end_matches(';').split(", ").collect();
        for Column { table, name, owner, protection } in columns() {
            if owner == "customer" && ["clear", "contact"].contains(&protection) && !STAYING.contains(&table)
            {
                let is_erased =
                    TABLES.iter().any(|(link, tables)| *link != Link::None && tables.contains(&table));
                assert!(is_erased, "erasure misses {table}.{name}");
                assert!(
                    protection == "contact" || purged.contains(&table),
                    "the purge in store.md misses {table}"
                );
            }
        }
    }

    #[test]
    fn every_table_is_classified() {
        let mut classified: Vec<&str> = TABLES.iter().flat_map(|(_, tables)| *tables).copied().collect();
        classified.sort_unstable();
        let tables = SCHEMA.tables(SCHEMA.latest()).unwrap();
        assert_eq!(tables.iter().map(|table| &table.name).collect::<Vec<_>>(), classified);
    }
}

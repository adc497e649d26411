//! Customers who have waited too long for a reply. A conversation keeps the greatest limit that its wait has passed.

use crate::automations::rules::enabled::EnabledRule;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::automations::triggers;
use crate::base::limits::PAGE;
use crate::conversations::activity;
use crate::conversations::conversation;
use crate::{ConversationId, Result, Store};
use flows::rule::Trigger;
use std::collections::BTreeSet;

/// The conversations whose wait counts.
const AWAITS_AGENT: &str = "snoozed_until IS NULL AND stage NOT IN ('flow', 'wrapping', 'ended')";

fn limit_s(rule: &EnabledRule) -> Option<u32> {
    if let Trigger::Overdue { after_s } = rule.content.trigger { Some(after_s) } else { None }
}

/// Fires for the waits that have passed the limit of one of a domain's rules since it was enabled.
pub(super) async fn watch(store: &Store, domain: &str, rules: &[EnabledRule]) -> Result {
    let limits: BTreeSet<u32> = rules.iter().filter_map(limit_s).collect();
    let is_overdue = |waits_since: &str| {
        format!(
            "domain = $1 AND {waits_since} BETWEEN $2 AND $3
            AND (overdue_since <> {waits_since} OR overdue_s < $4) AND {AWAITS_AGENT}"
        )
    };
    let sql = format!(
        "SELECT id FROM conversation WHERE waits_since IS NOT NULL AND {}
        UNION SELECT id FROM conversation c WHERE owner <> '' AND {} LIMIT {PAGE}",
        is_overdue("waits_since"),
        is_overdue(&activity::column("waits_since"))
    );
    for rule in rules {
        let limit_s = i64::from(limit_s(rule).unwrap_or(0));
        let row = args![domain, rule.armed_at - limit_s * 1_000, store.now() - limit_s * 1_000, limit_s];
        let mut has_more = true;
        while has_more {
            let overdue: Vec<ConversationId> = store.all(&sql, row.clone()).await?;
            has_more = overdue.len() == PAGE;
            for id in &overdue {
                fire_overdue(store, id, &limits).await?;
            }
        }
    }
    Ok(())
}

/// Fires for each limit that a conversation's wait has newly passed.
async fn fire_overdue(store: &Store, id: &ConversationId, limits: &BTreeSet<u32>) -> Result {
    let mut tx = store.begin().await?;
    let (_, conversation) = conversation::lock(&tx, id).await?;
    let Some(since) = conversation.waits_since else { return Ok(()) };
    let sql = format!(
        "SELECT CASE WHEN overdue_since = $2 THEN overdue_s ELSE -1 END FROM conversation
        WHERE id = $1 AND {AWAITS_AGENT}"
    );
    let Some(passed_s) = tx.one::<i64>(&sql, args![id, since]).await? else { return Ok(()) };
    for &limit in limits.iter().filter(|limit| i64::from(**limit) > passed_s) {
        let at = since + i64::from(limit) * 1_000;
        if at > tx.now() {
            break;
        }
        let sql = "UPDATE conversation SET overdue_since = $2, overdue_s = $3 WHERE id = $1";
        tx.run_uncached(sql, args![id, since, i64::from(limit)]).await?;
        let trigger_event =
            TriggerEvent { overdue_s: Some(limit), ..TriggerEvent::of(&conversation, Event::Overdue, at) };
        triggers::raise(&mut tx, trigger_event).await?;
    }
    tx.commit().await
}

//! Limits that stop loops of rules. A rule never runs for an event that it has caused itself, directly or through
//! other rules. A service may still respond with a new message, so rule runs are counted too.

use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::conversations::threads::Thread;
use crate::customers::contacts;
use crate::sql::Json;
use crate::{DAY_MS, Db, Result};

/// The most rule runs of one rule for one conversation.
pub(super) const PER_CONVERSATION_MAX: i64 = 25;
/// The most rule runs of one rule for one customer in an hour.
pub(super) const PER_CUSTOMER_MAX: i64 = 60;

/// Whether the limits allow another rule run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    Admitted,
    /// It is the first one too many, which the log shows.
    Stopped,
    /// The log already shows that the rule was stopped.
    Dropped,
}

record! {
    pub struct Count { rule_runs: i64, stopped: i64 }
}

impl Count {
    fn verdict(&self, max: i64) -> Verdict {
        match self.stopped {
            _ if self.rule_runs - self.stopped < max => Verdict::Admitted,
            0 => Verdict::Stopped,
            _ => Verdict::Dropped,
        }
    }
}

/// The key under which a thread's rule runs count. An unverified sender is a new contact in each thread, but keeps its
/// address.
pub(super) async fn customer(db: &Db, thread: &Thread) -> Result<String> {
    if thread.address.is_empty() {
        return Ok(contacts::get(db, &thread.contact).await?.root.to_string());
    }
    Ok(thread.address.clone())
}

/// Checks a rule run for a conversation's event against the limits.
pub(super) async fn judge(
    db: &Db,
    rule: &str,
    trigger_event: &TriggerEvent,
    customer: &str,
) -> Result<Verdict> {
    if has_reported(db, rule, trigger_event).await? {
        return Ok(Verdict::Dropped);
    }
    if trigger_event.caused_by.iter().any(|cause| cause == rule) {
        return Ok(Verdict::Stopped);
    }
    let select = "SELECT COUNT(*), COUNT(*) FILTER (WHERE state = 'stopped') FROM firing";
    // Without the `||`, a planner may walk all rule runs of the rule.
    let sql = format!("{select} WHERE conversation = $1 AND rule || '' = $2");
    let of_conversation: Count =
        db.one(&sql, args![trigger_event.conversation, rule]).await?.unwrap_or_default();
    let sql = format!("{select} WHERE customer = $1 AND rule = $2 AND fired_at > $3");
    let of_customer: Count =
        db.one(&sql, args![customer, rule, db.now() - DAY_MS / 24]).await?.unwrap_or_default();
    // A long conversation has many messages without any loop.
    let per_conversation_max =
        if trigger_event.event == Event::Message { i64::MAX } else { PER_CONVERSATION_MAX };
    Ok(of_conversation.verdict(per_conversation_max).max(of_customer.verdict(PER_CUSTOMER_MAX)))
}

/// Whether a rule has fired for this message before: one that is sent again manually may fail again.
async fn has_reported(db: &Db, rule: &str, trigger_event: &TriggerEvent) -> Result<bool> {
    let Some(undelivered) = &trigger_event.undelivered else { return Ok(false) };
    let sql = "SELECT occasion FROM firing WHERE conversation = $1 AND rule || '' = $2";
    let former: Vec<Json<TriggerEvent>> = db.all(sql, args![trigger_event.conversation, rule]).await?;
    Ok(former.iter().filter_map(|one| one.undelivered.as_ref()).any(|one| one.number == undelivered.number))
}

//! The account's audit log, for a program that follows it.

use crate::call::Call;
use crate::paging::{Paging, Unfiltered};
use crate::values::{Time, non_empty, outputs};
use messages::accounts::audit::changes::Change;
use messages::accounts::audit::{Entry, lists};
use serde_json::Value;
use std::collections::BTreeMap;
use web_base::Result;

outputs! {
    /// The entries after a cursor, in the order in which they became complete.
    pub(crate) struct AuditLog {
        data: Vec<AuditEntry>,
        /// Store it, and send it as the next request's `cursor`. It is never `null`, because the log has no end.
        next_cursor: String,
        /// Whether to ask again at once. Otherwise, wait some seconds.
        has_more: bool,
    }

    /// An administrative action, a sign-in or a refusal.
    struct AuditEntry {
        id: String,
        created_at: Time,
        /// The id of the person or key. It is `null` for the operator, and in entries that older versions have stored.
        actor_id: Option<String>,
        /// The person's e-mail address at that time, the key's id, `command line` or `provisioning`.
        actor: String,
        /// The current name of the person or key.
        actor_name: Option<String>,
        /// The IP address that the request came from.
        ip_address: Option<String>,
        /// Such as `teams/save` or `sign-in/password`.
        action: String,
        /// The ids and names that the action was about, separated by commas.
        target: String,
        /// `OK`, or the reason of a refusal. It is `null` if the action was interrupted, and may have taken effect.
        outcome: Option<String>,
        changes: Vec<AuditChange>,
        /// Whether the action has changed more than is listed.
        changes_incomplete: bool,
    }

    /// One setting of one thing. A secret or a customer's data reads `(hidden)`.
    struct AuditChange {
        /// The thing's kind, such as `queue`.
        kind: String,
        /// Settings that exist once have none.
        id: Option<String>,
        /// The thing's name at that time.
        name: Option<String>,
        /// The setting's place, such as `steps[ask].text`.
        field: String,
        /// Any JSON value. It is `null` for a new thing.
        old: Value,
        /// Any JSON value. It is `null` for a deleted thing.
        new: Value,
    }
}

impl AuditEntry {
    fn new(entry: Entry, names: &BTreeMap<String, String>) -> Self {
        let Entry { id, made_at, actor, actor_id, client, action, subject, outcome, changes, .. } = entry;
        let change = |Change { kind, id, name, field, old, new }| AuditChange {
            kind,
            id: non_empty(&id),
            name: non_empty(&name),
            field,
            old,
            new,
        };
        Self {
            id,
            created_at: Time(made_at),
            actor_id: non_empty(&actor_id),
            actor,
            actor_name: names.get(&actor_id).cloned(),
            ip_address: non_empty(&client),
            action,
            target: subject,
            outcome: non_empty(&outcome),
            changes_incomplete: changes.is_incomplete,
            changes: changes.0.list.into_iter().map(change).collect(),
        }
    }
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<AuditLog> {
    let paging = Paging::<i64>::of(call, query.limit, query.cursor)?;
    let position = paging.after.unwrap_or_default().max(0);
    let mut rows = lists::after(call.store(), &call.key.account, position, paging.limit + 1).await?;
    let has_more = paging.cut(&mut rows, false, |(_, position)| *position).is_some();
    let next_cursor = paging.cursor(rows.last().map_or(position, |(_, position)| *position));
    let actors = rows.iter().map(|(entry, _)| entry.actor_id.as_str()).collect();
    let names = lists::names(call.store(), &call.key.account, actors).await?;
    Ok(AuditLog {
        data: rows.into_iter().map(|(entry, _)| AuditEntry::new(entry, &names)).collect(),
        next_cursor,
        has_more,
    })
}

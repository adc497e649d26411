//! The lines in a case's thread that tell staff what has happened to it.

use crate::accounts::cluster_config;
use crate::base::limits::PAGE;
use crate::cases::content::Content;
use crate::cases::row::Case;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation;
use crate::conversations::threads::Thread;
use crate::customers::companies;
use crate::customers::custom_fields::{self, Entity};
use crate::{Result, Tx};

/// Adds a line to the thread of a locked case. `name` and `text` are what its wording needs.
pub(crate) async fn add(tx: &mut Tx, case: &Case, event: &str, name: &str, text: &str) -> Result {
    append(tx, case, Draft::event(Kind::Event, event, name, text)).await
}

pub(crate) async fn append(tx: &mut Tx, case: &Case, line: Draft) -> Result {
    let (thread, conversation) = conversation::lock(tx, &case.conversation).await?;
    message::append(tx, &thread, &conversation, line).await.map(drop)
}

/// Adds a line for each of the owner, queue, priority and company that has changed, and returns their names.
pub(crate) async fn add_changes(tx: &mut Tx, former: &Case, case: &Case, by: &str) -> Result<Vec<String>> {
    let mut changes = Vec::new();
    if case.queue != former.queue {
        changes.push(("queue", cluster_config::name(tx, &case.queue).await?));
    }
    if case.owner != former.owner {
        changes.push(("owner", cluster_config::name(tx, &case.owner).await?));
    }
    if case.priority != former.priority {
        changes.push(("priority", case.priority.to_string()));
    }
    if case.company != former.company {
        changes.push(("company", companies::find(tx, &case.company).await?.unwrap_or_default().name));
    }
    for (name, value) in &changes {
        add(tx, case, &format!("case_{name}"), by, value).await?;
    }
    Ok(changes.into_iter().map(|(name, _)| name.to_owned()).collect())
}

/// Adds the lines for a new subject and new values of fields, and returns the names of those.
pub(crate) async fn add_content_changes(
    tx: &mut Tx,
    case: &Case,
    former: &Content,
    present: &Content,
    by: &str,
) -> Result<Vec<String>> {
    let mut changed = Vec::new();
    if present.subject != former.subject {
        add(tx, case, "case_subject", by, &present.subject).await?;
        changed.push("subject".to_owned());
    }
    let mut lines = Vec::new();
    for field in custom_fields::of(tx, &case.account, Entity::Case).await? {
        let value = present.fields.get(&field.name);
        if value != former.fields.get(&field.name) {
            lines.push(field.report_key(value.map_or("–", String::as_str)));
            changed.push(field.name);
        }
    }
    if !lines.is_empty() {
        add(tx, case, "case_fields", by, &lines.join("; ")).await?;
    }
    Ok(changed)
}

/// Whether a person or a rule has chosen an owner, a queue or a priority in a thread. In doubt, it says so.
pub(crate) async fn has_routing_change(tx: &Tx, thread: &Thread) -> Result<bool> {
    let lines = message::first_events(tx, thread).await?;
    let is_change = |event: &str| matches!(event, "case_owner" | "case_queue" | "case_priority");
    Ok(lines.len() == PAGE || lines.iter().any(|line| is_change(&line.body.event)))
}

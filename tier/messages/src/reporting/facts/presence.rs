//! The spans of each agent's session and status.

use super::changes::{self, Fact, ONWARDS};
use crate::accounts::cluster_config;
use crate::organisation::statuses::{self, Status};
use crate::{Result, Tx, Write};

/// A change of an agent. An absent part stays as it is.
#[derive(Debug, Clone, Copy, Default)]
pub struct Change<'a> {
    /// Whether it has a session.
    pub online: Option<bool>,
    /// Its status, as in [`cluster_config::Resource::presence`].
    pub presence: Option<&'a str>,
}

record! {
    pub struct State { online: bool, intent: String, reason: String, capacity: Option<i64> }
}

impl State {
    fn with(mut self, change: Change<'_>) -> Self {
        self.online = change.online.unwrap_or(self.online);
        if let Some(presence) = change.presence {
            let (intent, reason) = presence.split_once(':').unwrap_or((presence, ""));
            self.intent = intent.to_owned();
            self.reason = reason.to_owned();
        }
        self
    }
}

/// Ends an agent's span and starts the next, unless nothing changes. Its capacity is that of its resource.
pub async fn record(tx: &Tx, domain: &str, agent: &str, change: Change<'_>, at: i64) -> Result {
    let sql = "SELECT online, intent, reason, capacity FROM presence
        WHERE agent = $1 AND number = (SELECT MAX(number) FROM presence WHERE agent = $1) AND ended_at IS NULL";
    let former: Option<State> = tx.one(sql, args![agent]).await?;
    let stored = cluster_config::get(tx, agent).await?;
    let mut next = match &former {
        Some(former) => former.clone().with(change),
        None => {
            let whole = Change { online: Some(stored.online), presence: Some(&stored.presence) };
            State::default().with(whole).with(change)
        }
    };
    next.capacity = stored.capacity;
    if former.as_ref() == Some(&next) {
        return Ok(());
    }
    end(tx, domain, agent, at).await?;
    let statuses = if next.intent == "unavailable" { statuses::list(tx, domain).await? } else { Vec::new() };
    let status = statuses.iter().find(|status| status.reason == next.reason);
    let row = values![
        agent,
        domain,
        online = next.online,
        intent = next.intent,
        reason = next.reason,
        capacity = next.capacity,
        expected_ms = status.and_then(Status::expected_ms),
        is_paid = status.map(|status| i64::from(status.is_paid)),
        is_productive = status.map(|status| i64::from(status.is_productive)),
        began_at = at
    ]
    .computed("number", "COALESCE(MAX(number), 0) + 1");
    Write::insert_select("presence", row, "FROM presence WHERE agent = $agent").run(tx).await
}

/// Ends an agent's span.
pub(crate) async fn end(tx: &Tx, domain: &str, agent: &str, at: i64) -> Result {
    let sql = "UPDATE presence SET ended_at = CASE WHEN began_at > $2 THEN began_at ELSE $2 END
        WHERE agent = $1 AND number = (SELECT MAX(number) FROM presence WHERE agent = $1) AND ended_at IS NULL";
    tx.run(sql, args![agent, at]).await?;
    changes::note(tx, domain, Fact::Presence, at..=ONWARDS);
    Ok(())
}

pub(super) async fn mark_gaps(tx: &Tx, domain: &str) -> Result {
    tx.run("UPDATE presence SET has_gap = 1 WHERE domain = $1 AND ended_at IS NULL", args![domain]).await
}

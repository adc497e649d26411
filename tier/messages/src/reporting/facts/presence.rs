//! The spans of each agent's session and status.

use super::changes::{self, Fact, ONWARDS};
use crate::accounts::cluster_config;
use crate::organisation::statuses::{self, Status};
use crate::sql::Value;
use crate::{Result, Tx, Write};
use std::collections::HashMap;
use store::Deferred;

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

record! {
    /// An agent's last span.
    pub struct Span { number: i64, is_open: bool }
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

/// An event that waits for the commit. A batch reads the last spans of all its agents at once.
struct Event {
    domain: String,
    agent: String,
    at: i64,
    /// `None` if the agent is deleted.
    next: Option<Next>,
}

struct Next {
    online: Option<bool>,
    presence: Option<String>,
    capacity: Option<i64>,
    /// Those of the domain.
    statuses: Vec<Status>,
}

/// Ends an agent's span and starts the next, unless nothing changes. Its capacity is that of its resource.
pub async fn record(tx: &Tx, domain: &str, agent: &str, change: Change<'_>, at: i64) -> Result {
    let next = Next {
        online: change.online,
        presence: change.presence.map(str::to_owned),
        capacity: cluster_config::settings_of(tx, agent).await?.capacity,
        statuses: statuses::list(tx, domain).await?,
    };
    tx.defer(Event { domain: domain.to_owned(), agent: agent.to_owned(), at, next: Some(next) });
    Ok(())
}

/// Ends an agent's span.
pub(crate) fn end(tx: &Tx, domain: &str, agent: &str, at: i64) {
    tx.defer(Event { domain: domain.to_owned(), agent: agent.to_owned(), at, next: None });
}

impl Deferred for Event {
    async fn write_all(events: Vec<Self>, tx: &mut Tx) -> Result {
        let sql = format!(
            "SELECT agent, number, CASE WHEN ended_at IS NULL THEN 1 ELSE 0 END, online, intent, reason, capacity
            FROM {} CROSS JOIN presence
            WHERE agent = item.value AND number = (SELECT MAX(number) FROM presence WHERE agent = item.value)",
            tx.dialect.items("$1")
        );
        let agents = Value::array(events.iter().map(|event| &event.agent));
        let mut spans: HashMap<String, (Span, State)> =
            tx.all(&sql, vec![agents]).await?.into_iter().collect();
        let mut writes = Vec::new();
        for event in events {
            let (span, state) = spans.entry(event.agent.clone()).or_default();
            writes.extend(event.apply(tx, span, state).await?);
        }
        tx.apply_all(writes).await
    }
}

impl Event {
    /// Moves on from the agent's last span, and returns the writes for that.
    async fn apply(&self, tx: &Tx, span: &mut Span, state: &mut State) -> Result<Vec<Write>> {
        let Self { domain, agent, at, .. } = self;
        let next = match &self.next {
            Some(next) => Some((next.state_after(tx, agent, span.is_open.then_some(state)).await?, next)),
            None => None,
        };
        if span.is_open && next.as_ref().is_some_and(|(next, _)| next == state) {
            return Ok(Vec::new());
        }
        changes::note(tx, domain, Fact::Presence, *at..=ONWARDS);
        let mut writes = Vec::new();
        if std::mem::take(&mut span.is_open) {
            let end = Write::update("presence", values![agent, number = span.number], values![]);
            writes.push(
                end.set("ended_at = CASE WHEN began_at > $at THEN began_at ELSE $at END").bind(values![at]),
            );
        }
        let Some((next, Next { statuses, .. })) = next else { return Ok(writes) };
        (*span, *state) = (Span { number: span.number + 1, is_open: true }, next);
        let status =
            statuses.iter().find(|status| state.intent == "unavailable" && status.reason == state.reason);
        let row = values![
            agent,
            number = span.number,
            domain,
            online = state.online,
            intent = state.intent,
            reason = state.reason,
            capacity = state.capacity,
            expected_ms = status.and_then(Status::expected_ms),
            is_paid = status.map(|status| i64::from(status.is_paid)),
            is_productive = status.map(|status| i64::from(status.is_productive)),
            began_at = at
        ];
        writes.push(Write::insert("presence", row).within("agent"));
        Ok(writes)
    }
}

impl Next {
    /// An agent without an open span starts from its resource.
    async fn state_after(&self, tx: &Tx, agent: &str, former: Option<&State>) -> Result<State> {
        let former = match former {
            Some(former) => former.clone(),
            None => {
                let stored = cluster_config::get(tx, agent).await?;
                State::default()
                    .with(Change { online: Some(stored.online), presence: Some(&stored.presence) })
            }
        };
        let change = Change { online: self.online, presence: self.presence.as_deref() };
        Ok(State { capacity: self.capacity, ..former.with(change) })
    }
}

pub(super) async fn mark_gaps(tx: &Tx, domain: &str) -> Result {
    tx.run("UPDATE presence SET has_gap = 1 WHERE domain = $1 AND ended_at IS NULL", args![domain]).await
}

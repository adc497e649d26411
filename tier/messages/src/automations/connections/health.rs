//! The health of connections, and of the actions of rules. It holds no customer's data.
//!
//! Thousands of action runs share one row, so they only read it, unless it changes.

pub use super::health_change::Health;

use super::health_change::Observation;
use super::request_log::Entry;
use crate::automations::rule_failure::RuleFailure;
use crate::base::jobs::{self, Place};
use crate::base::signals::Topic;
use crate::delivery::outbox::{Lane, Task};
use crate::touchpoints::health::{Kind as RequestKind, Measurement};
use crate::touchpoints::health_evidence::Evidence;
use crate::{Db, Result, Store, Tx, Write};
use outside::Fault;
use std::collections::BTreeMap;

/// The position of a rule's condition, before its actions.
pub(crate) const CONDITION: i64 = -1;

words! {
    /// What a health record is about. The stored word is the name of that table.
    #[derive(ts_rs::TS)]
    #[ts(rename = "AutomationKind")]
    pub enum Kind { Connection = "connection", Rule = "rule" }
}

record! {
    /// A connection that keeps failing, or a rule with an action that keeps being refused.
    #[derive(ts_rs::TS)]
    #[ts(rename = "AutomationNotice")]
    pub struct Notice { pub kind: Kind, pub id: String, pub name: String, pub cause: String, pub detail: String }
}

/// The thing that a row is about.
struct Subject {
    kind: Kind,
    id: String,
    position: i64,
}

impl Subject {
    fn connection(id: &str) -> Self {
        Self { kind: Kind::Connection, id: id.to_owned(), position: 0 }
    }

    fn lock_name(&self) -> String {
        format!("automation health {}", self.id)
    }

    async fn health(&self, db: &Db) -> Result<Health> {
        let columns = Health::columns("h");
        let sql = format!("SELECT {columns} FROM automation_health h WHERE subject = $1 AND position = $2");
        Ok(db.one(&sql, args![self.id, self.position]).await?.unwrap_or_default())
    }

    async fn needs_write(
        &self,
        db: &Db,
        observation: Option<&Observation>,
        entry: Option<&Entry>,
    ) -> Result<bool> {
        if entry.is_some_and(|entry| !entry.is_routine()) {
            return Ok(true);
        }
        let Some(observation) = observation else { return Ok(false) };
        let health = self.health(db).await?;
        Ok(health.after(observation, db.now()) != health)
    }

    /// The queue position for the e-mail to its administrators, or `None` if it was deleted.
    async fn place(&self, db: &Db) -> Result<Option<Place>> {
        let table = self.kind.word();
        let sql =
            format!("SELECT d.account, d.id FROM {table} s JOIN domain d ON d.id = s.domain WHERE s.id = $1");
        Ok(db.one(&sql, args![self.id]).await?.map(|(account, domain)| Place {
            lane: Lane::Notice.word().to_owned(),
            account,
            domain,
            destination: self.id.clone(),
            ..Place::default()
        }))
    }

    fn record(self, tx: &mut Tx, observation: Option<Observation>, entry: Option<Entry>) {
        tx.write_last(self.lock_name(), move |tx| {
            Box::pin(async move {
                if self.needs_write(tx, observation.as_ref(), entry.as_ref()).await? {
                    self.write(tx, observation.as_ref(), entry.as_ref()).await?;
                }
                Ok(())
            })
        });
    }

    async fn write(&self, tx: &mut Tx, observation: Option<&Observation>, entry: Option<&Entry>) -> Result {
        tx.exclusively(&self.lock_name()).await?;
        let Some(place) = self.place(tx).await? else { return Ok(()) };
        if let Some(entry) = entry {
            entry.add(tx, &self.id).await?;
        }
        let Some(observation) = observation else { return Ok(()) };
        let former = self.health(tx).await?;
        let health = former.after(observation, tx.now());
        if health == former {
            return Ok(());
        }
        if health.is_lasting != former.is_lasting {
            tx.wake(Topic::Directory(&place.domain));
        }
        if health.warned_at != former.warned_at {
            jobs::push(tx, &place, &Task::Warn, None).await?;
        }
        let row = values![
            subject = self.id,
            position = self.position,
            succeeded_at = health.succeeded_at,
            warned_at = health.warned_at,
            failing_since = health.failing_since,
            failures_in_a_row = health.failures_in_a_row,
            is_lasting = health.is_lasting,
            cause = health.cause,
            detail = health.detail,
            traffic_cause = health.traffic_cause
        ];
        let changed = [
            "succeeded_at",
            "warned_at",
            "failing_since",
            "failures_in_a_row",
            "is_lasting",
            "cause",
            "detail",
            "traffic_cause",
        ];
        Write::insert("automation_health", row)
            .on_conflict_update("subject, position", &changed)
            .run(tx)
            .await
    }
}

/// Records an attempt at a connection, at the commit.
pub fn record(
    tx: &mut Tx,
    connection: &str,
    kind: RequestKind,
    fault: Option<&Fault>,
    measurement: Measurement,
) {
    let entry = Entry::new(kind, fault, measurement);
    Subject::connection(connection).record(tx, Observation::of_work(fault), Some(entry));
}

/// Records a look-up, which has no transaction. It starts one only for a change or a failure.
pub async fn note(store: &Store, connection: &str, fault: Option<&Fault>) -> Result {
    let subject = Subject::connection(connection);
    let observation = if fault.is_none() { Some(Observation::Read) } else { Observation::of_work(fault) };
    let entry = Entry::new(RequestKind::LookUp, fault, Measurement::default());
    if !subject.needs_write(store, observation.as_ref(), Some(&entry)).await? {
        return Ok(());
    }
    let mut tx = store.begin().await?;
    subject.write(&mut tx, observation.as_ref(), Some(&entry)).await?;
    tx.commit().await
}

/// Records an administrator's test or sign-in, at the commit. Its error must not contain credentials.
pub fn record_test(
    tx: &mut Tx,
    connection: &str,
    outcome: std::result::Result<Evidence, &Fault>,
    measurement: Measurement,
) {
    let entry = Entry::new(RequestKind::Test, outcome.err(), measurement);
    Subject::connection(connection).record(tx, Some(Observation::of_test(outcome)), Some(entry));
}

/// Records the end of an action run, at the commit.
pub fn record_action(tx: &mut Tx, rule: &str, position: i64, fault: Option<&Fault>) {
    Subject { kind: Kind::Rule, id: rule.to_owned(), position }.record(
        tx,
        Observation::of_action(fault),
        None,
    );
}

/// Records the failure of a rule's condition, or of an action that needs no connection.
pub(crate) fn record_rule_failure(tx: &mut Tx, rule: &str, position: i64, rule_failure: Option<RuleFailure>) {
    let observation = rule_failure.map_or(Observation::Success, Observation::RuleFailure);
    Subject { kind: Kind::Rule, id: rule.to_owned(), position }.record(tx, Some(observation), None);
}

/// Clears the health of a changed connection. The time of the last warning stays: a request that is still under way
/// with the previous credentials must not cause a second one.
pub async fn clear(tx: &mut Tx, domain: &str, id: &str) -> Result {
    tx.wake(Topic::Directory(domain));
    let sql = "UPDATE automation_health SET succeeded_at = NULL, failing_since = NULL, failures_in_a_row = 0,
        is_lasting = 0, cause = '', detail = '', traffic_cause = '' WHERE subject = $1";
    tx.run(sql, args![id]).await
}

/// Forgets the health of a deleted connection, or of a rule that was changed or deleted.
pub async fn forget(tx: &mut Tx, domain: &str, id: &str) -> Result {
    tx.wake(Topic::Directory(domain));
    tx.run("DELETE FROM automation_health WHERE subject = $1", args![id]).await
}

/// A connection's health.
pub async fn of(db: &Db, connection: &str) -> Result<Health> {
    Subject::connection(connection).health(db).await
}

/// The health of a domain's connections that have been used, by id.
pub async fn list(db: &Db, domain: &str) -> Result<BTreeMap<String, Health>> {
    let sql = format!(
        "SELECT c.id, {} FROM connection c JOIN automation_health h ON h.subject = c.id WHERE c.domain = $1",
        Health::columns("h")
    );
    Ok(db.all::<(String, Health)>(&sql, args![domain]).await?.into_iter().collect())
}

/// The lasting failures of a domain's connections, then of its enabled rules; without a domain, of all.
pub async fn lasting(db: &Db, domain: Option<&str>) -> Result<Vec<Notice>> {
    let mut notices: Vec<Notice> = Vec::new();
    for (kind, condition) in [(Kind::Connection, "TRUE"), (Kind::Rule, "s.is_enabled = 1")] {
        let table = kind.word();
        let sql = format!(
            "SELECT '{table}', s.id, s.name, h.cause, h.detail FROM {table} s JOIN automation_health h ON h.subject = s.id
            WHERE h.is_lasting = 1 AND {condition} AND $1 IN ('', s.domain) ORDER BY s.name, h.position"
        );
        notices.extend(db.all::<Notice>(&sql, args![domain.unwrap_or_default()]).await?);
    }
    notices.dedup_by(|one, other| one.id == other.id);
    Ok(notices)
}

//! Lists, validates and stores a domain's rules.

use super::manual_control::wake_action_runs;
use crate::accounts::cluster_config::{self, Kind};
use crate::accounts::domains::{self, Domain};
use crate::automations::connections::{self, health};
use crate::base::computing::{Work, compute};
use crate::base::limits;
use crate::base::signals::Topic;
use crate::customers::custom_fields::{self, Entity};
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use flows::rule::{self, Known, Rule, RuleProblem, Trigger};

/// The most rules of a domain.
const RULES_MAX: usize = 100;

record! {
    /// A rule with its state.
    #[derive(ts_rs::TS)]
    pub struct StoredRule {
        pub id: String,
        pub revision: i64,
        #[serde(rename = "rule")]
        pub content: Json<Rule>,
        pub is_enabled: bool,
        /// Whether agents may run it.
        pub is_manual: bool,
        pub changed_at: i64,
        pub changed_by: String,
    }
}

/// A rule as an administrator has written it.
#[derive(Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SaveRule")]
#[allow(missing_docs)]
pub struct Change {
    /// Empty for a new one.
    pub id: String,
    /// The revision of the rule that it replaces.
    pub revision: i64,
    pub rule: Rule,
    /// Whether it runs.
    pub is_enabled: bool,
    /// Whether agents may run it.
    pub is_manual: bool,
}

/// The result of a change.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
#[ts(rename = "SavedRule")]
#[allow(missing_docs)]
pub struct Saved {
    /// The rule.
    pub id: String,
    pub revision: i64,
    /// If there are any, nothing was saved.
    pub problems: Vec<RuleProblem>,
}

record! {
    /// What a domain's desks may have to show.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RuleUsage")]
    pub struct Usage {
        /// Whether a conversation can have runs or links.
        pub has_rules: bool,
        /// Whether agents may run a rule.
        pub has_manual_rules: bool,
    }
}

/// A domain's rules, in the order in which they are tested.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<StoredRule>> {
    let columns = StoredRule::columns("r");
    db.all(&format!("SELECT {columns} FROM rule r WHERE domain = $1 ORDER BY position, id"), args![domain])
        .await
}

/// One of a domain's rules.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<StoredRule> {
    let sql = format!("SELECT {} FROM rule r WHERE domain = $1 AND id = $2", StoredRule::columns("r"));
    db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("rule"))
}

/// The use that a domain makes of rules, and of the actions in flows.
pub async fn usage(db: &Db, domain: &str) -> Result<Usage> {
    let sql = "SELECT
        CASE WHEN EXISTS (SELECT 1 FROM rule WHERE domain = $1) OR EXISTS (SELECT 1 FROM firing WHERE domain = $1)
          OR EXISTS (SELECT 1 FROM connection WHERE domain = $1) THEN 1 ELSE 0 END,
        CASE WHEN EXISTS (SELECT 1 FROM rule WHERE domain = $1 AND is_enabled = 1 AND is_manual = 1) THEN 1 ELSE 0 END";
    Ok(db.one(sql, args![domain]).await?.unwrap_or_default())
}

/// A rule's problems, given the connections, tags and queues that a domain has now.
pub async fn review(db: &Db, domain: &str, rule: &Rule) -> Result<Vec<RuleProblem>> {
    let connections = connections::list(db, domain).await?;
    let without_channel =
        connections.iter().filter(|one| automations::lacks_channel(one.service, &one.settings));
    let queues = cluster_config::list(db, domain, Kind::Queue).await?.into_iter();
    let Domain { account, settings, .. } = domains::get(db, domain).await?;
    let known = Known {
        case_fields: custom_fields::of(db, &account, Entity::Case)
            .await?
            .into_iter()
            .map(|field| field.name)
            .collect(),
        without_channel: without_channel.map(|one| one.id.clone()).collect(),
        connections: connections.into_iter().map(|one| (one.id, one.service.word().to_owned())).collect(),
        tags: settings.0.tags.into_iter().collect(),
        queues: queues.filter(|queue| !queue.deleted).map(|queue| queue.id).collect(),
    };
    let rule = rule.clone();
    compute(&account, Work::Checks, move || rule::check(&rule, &known)).await
}

/// Locks out other changes of a domain's rules, and the deletion of a connection that they may name.
pub(super) async fn lock(tx: &mut Tx, domain: &str) -> Result {
    tx.wake(Topic::Directory(domain));
    connections::lock(tx, domain).await
}

/// Stores a valid rule in place of the one with its revision. Without an id it makes a new rule, which comes last.
pub async fn save(tx: &mut Tx, domain: &str, user: &str, change: Change) -> Result<Saved> {
    let Change { id, revision, mut rule, is_enabled, is_manual } = change;
    lock(tx, domain).await?;
    let former = if id.is_empty() { None } else { Some(get(tx, domain, &id).await?) };
    if former.as_ref().is_some_and(|former| former.revision != revision) {
        return Err(Error::conflict(wording!(
            "rule_changed",
            "another user has changed this rule meanwhile: load it again"
        )));
    }
    rule.name = limits::name("name", &rule.name)?;
    let problems = review(tx, domain, &rule).await?;
    if !problems.is_empty() {
        return Ok(Saved { id, revision, problems });
    }
    check_room(tx, domain, &id, &rule.name).await?;

    let is_manual = self::is_manual(&rule.trigger, is_manual);
    let stored = StoredRule {
        id: if id.is_empty() { new_id() } else { id },
        revision: former.as_ref().map_or(1, |former| former.revision + 1),
        content: Json(rule),
        is_enabled,
        is_manual,
        changed_at: tx.now(),
        changed_by: user.to_owned(),
    };
    write(tx, domain, stored, former.as_ref()).await
}

/// Whether agents may run a rule. Some triggers leave its author no choice.
#[must_use]
pub fn is_manual(trigger: &Trigger, is_wanted: bool) -> bool {
    match trigger {
        Trigger::Manual => true,
        Trigger::Queue { .. } => false,
        _ => is_wanted,
    }
}

/// Refuses a rule beyond the limit, or one whose name is taken.
async fn check_room(tx: &Tx, domain: &str, id: &str, name: &str) -> Result {
    let others: Vec<String> =
        tx.all("SELECT name FROM rule WHERE domain = $1 AND id <> $2", args![domain, id]).await?;
    limits::count("rules", others.len() + 1, RULES_MAX)?;
    if others.iter().any(|other| other == name) {
        return Err(Error::conflict(wording!("rule_name_taken", "another rule is called '{name}'", name)));
    }
    Ok(())
}

/// Switches a rule on or off. One that has become invalid stays off.
pub async fn enable(tx: &mut Tx, domain: &str, user: &str, id: &str, is_enabled: bool) -> Result<Saved> {
    lock(tx, domain).await?;
    let former = get(tx, domain, id).await?;
    let problems = if is_enabled { review(tx, domain, &former.content).await? } else { Vec::new() };
    if !problems.is_empty() || former.is_enabled == is_enabled {
        return Ok(Saved { id: former.id, revision: former.revision, problems });
    }
    let stored = StoredRule {
        revision: former.revision + 1,
        is_enabled,
        changed_at: tx.now(),
        changed_by: user.to_owned(),
        ..former.clone()
    };
    write(tx, domain, stored, Some(&former)).await
}

async fn write(tx: &mut Tx, domain: &str, rule: StoredRule, former: Option<&StoredRule>) -> Result<Saved> {
    let StoredRule { id, revision, content, is_enabled, is_manual, changed_at, changed_by } = rule;
    let row = values![
        id,
        domain,
        name = content.name,
        event = content.trigger.word(),
        content,
        is_enabled,
        is_manual,
        revision,
        changed_at,
        changed_by,
        armed_at = changed_at
    ]
    .computed("position", "(SELECT COALESCE(MAX(position), 0) + 1 FROM rule WHERE domain = $domain)");
    let changed =
        ["name", "event", "content", "is_enabled", "is_manual", "revision", "changed_at", "changed_by"];
    Write::insert("rule", row).on_conflict_update("id", &changed).run(tx).await?;

    if let Some(former) = former {
        if !former.is_enabled || former.content.trigger != content.trigger {
            tx.run("UPDATE rule SET armed_at = $2 WHERE id = $1", args![id, changed_at]).await?;
            tx.run("DELETE FROM queue_alarm WHERE rule = $1", args![id]).await?;
        }
        if former.is_enabled && !is_enabled {
            wake_action_runs(tx, &id).await?;
        }
        health::forget(tx, domain, &id).await?;
    }
    Ok(Saved { id, revision, problems: Vec::new() })
}

/// Deletes a rule. Its runs stay in the log, and their waiting action runs fail.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain).await?;
    get(tx, domain, id).await?;
    tx.run("DELETE FROM rule WHERE id = $1", args![id]).await?;
    tx.run("DELETE FROM rule_hour WHERE rule = $1", args![id]).await?;
    tx.run("DELETE FROM queue_alarm WHERE rule = $1", args![id]).await?;
    wake_action_runs(tx, id).await?;
    health::forget(tx, domain, id).await
}

/// Puts a rule before another; without one, last.
pub async fn reorder(tx: &mut Tx, domain: &str, id: &str, before: &str) -> Result {
    lock(tx, domain).await?;
    let mut ids: Vec<String> =
        tx.all("SELECT id FROM rule WHERE domain = $1 ORDER BY position, id", args![domain]).await?;
    let place_of = |wanted| ids.iter().position(|id| id == wanted).ok_or(Error::Unknown("rule"));
    let from = place_of(id)?;
    let to = if before.is_empty() { ids.len() } else { place_of(before)? };
    let moved = ids.remove(from);
    ids.insert(if to > from { to - 1 } else { to }, moved);
    for (position, id) in (1_i64..).zip(ids) {
        tx.run("UPDATE rule SET position = $2 WHERE id = $1 AND position <> $2", args![id, position]).await?;
    }
    Ok(())
}

//! A domain's SLA policies, and the schedules that they count in.

use crate::accounts::{cluster_config, domains};
use crate::base::limits::{self, Fields};
use crate::base::name_comparison::require_unique;
use crate::base::signals::Topic;
use crate::cases::calendar::{Allowance, Calendar, Schedule};
use crate::cases::policy::{Policy, Subject};
use crate::cases::row::Case;
use crate::customers::companies;
use crate::customers::custom_fields::{self, Entity};
use crate::sql::Json;
use crate::{DAY_MS, Db, Error, Result, Tx, Write, new_id};
use std::collections::BTreeMap;
use std::sync::Arc;

const POLICIES_MAX: usize = 50;
/// The most queues or companies that a policy names.
const NAMED_MAX: usize = 200;
const ALLOWANCE_DAYS_MAX: u16 = 365;
const ALLOWANCE_MIN_MS: i64 = 1_000;
/// The start of the name of a domain's row in `mark`, while its deadlines must be calculated anew.
pub(crate) const RECALCULATION: &str = "recalculate deadlines of ";

const SELECT: &str = "SELECT content FROM sla_policy WHERE domain = $1 ORDER BY position, id";

/// A domain's policies. The first one whose conditions hold applies to a case.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Policy>> {
    Ok(db.all::<Json<Policy>>(SELECT, args![domain]).await?.into_iter().map(|policy| policy.0).collect())
}

pub(crate) async fn cached(db: &Db, domain: &str) -> Result<Arc<Vec<Json<Policy>>>> {
    db.cached().even_if_empty().all(SELECT, args![domain]).await
}

/// The policy that applies to a case.
pub(crate) async fn of(db: &Db, case: &Case) -> Result<Option<Policy>> {
    let policies = cached(db, &case.domain).await?;
    let reads_company = policies.iter().any(|policy| !policy.applies_to.company_fields.is_empty());
    let company = if reads_company { companies::find(db, &case.company).await? } else { None };
    let subject = Subject {
        queue: &case.queue,
        channel: case.channel,
        priority: case.priority,
        company: &case.company,
        case_fields: &case.choices,
        company_fields: &company.unwrap_or_default().fields,
    };
    Ok(policies.iter().find(|policy| policy.applies_to.hold_for(subject)).map(|policy| policy.0.clone()))
}

/// The store's copy of the cluster's schedule with a name, from the cache.
pub async fn schedule(db: &Db, domain: &str, name: &str) -> Result<Option<Schedule>> {
    let sql = "SELECT content FROM schedule WHERE domain = $1 AND name = $2";
    Ok(db
        .cached()
        .even_if_empty()
        .one::<Json<Schedule>>(sql, args![domain, name])
        .await?
        .map(|found| found.0))
}

/// The names of those schedules.
pub async fn schedule_names(db: &Db, domain: &str) -> Result<Vec<String>> {
    db.all("SELECT name FROM schedule WHERE domain = $1 ORDER BY name", args![domain]).await
}

/// If a policy's schedule was deleted, every hour counts, so that no deadline is lost.
pub(crate) async fn calendar(db: &Db, domain: &str, policy: &Policy) -> Result<Calendar> {
    let found =
        if policy.schedule.is_empty() { None } else { schedule(db, domain, &policy.schedule).await? };
    let zone = found.as_ref().and_then(|schedule| domains::time_zone(&schedule.zone).ok());
    Ok(found.zip(zone).map_or_else(Calendar::always_open, |(schedule, zone)| Calendar::new(schedule, zone)))
}

/// Stores a policy, and returns its id. A new one comes last.
pub async fn save(tx: &mut Tx, domain: &str, mut policy: Policy) -> Result<String> {
    let others = lock(tx, domain).await?;
    if policy.id.is_empty() {
        limits::count("SLA policies", others.len() + 1, POLICIES_MAX)?;
        policy.id = new_id();
    } else if !others.iter().any(|other| other.id == policy.id) {
        return Err(Error::Unknown("SLA policy"));
    }
    policy.name = limits::required("name", &policy.name)?;
    let taken = wording!("sla_name_taken", "another SLA policy has this name: choose another");
    require_unique(&policy.id, &policy.name, others.iter().map(|other| (&other.id, &other.name)), taken)?;
    check_targets(&policy)?;
    if needs_schedule(&policy) && schedule(tx, domain, &policy.schedule).await?.is_none() {
        return Err(no_schedule());
    }
    check_conditions(tx, domain, &mut policy).await?;
    let row = values![id = policy.id, domain, content = Json(&policy)].computed(
        "position",
        "(SELECT COALESCE(MAX(position), 0) + 1 FROM sla_policy WHERE domain = $domain)",
    );
    Write::insert("sla_policy", row).on_conflict_update("id", &["content"]).run(tx).await?;
    Ok(policy.id)
}

/// Deletes a policy.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain).await?;
    Write::delete("sla_policy", values![id, domain]).run(tx).await
}

/// Moves a policy to a position, counted from 0.
pub async fn reorder(tx: &mut Tx, domain: &str, id: &str, position: usize) -> Result {
    let mut policies = lock(tx, domain).await?;
    let former = policies.iter().position(|policy| policy.id == id).ok_or(Error::Unknown("SLA policy"))?;
    let policy = policies.remove(former);
    policies.insert(position.min(policies.len()), policy);
    for (position, policy) in (1_i64..).zip(&policies) {
        Write::update("sla_policy", values![id = policy.id], values![position]).run(tx).await?;
    }
    Ok(())
}

async fn lock(tx: &Tx, domain: &str) -> Result<Vec<Policy>> {
    tx.exclusively(&format!("sla {domain}")).await?;
    tx.wake(Topic::Directory(domain));
    request_recalculation(tx, domain).await?;
    list(tx, domain).await
}

fn needs_schedule(policy: &Policy) -> bool {
    policy.targets().any(|target| !matches!(target.allowance, Allowance::CalendarTime { .. }))
}

fn no_schedule() -> Error {
    Error::invalid(wording!(
        "sla_no_schedule",
        "business hours and working days need opening hours: choose them"
    ))
}

/// Validates a policy's targets, except for whether its schedule exists.
pub fn check_targets(policy: &Policy) -> Result {
    if policy.targets().next().is_none() {
        return Err(Error::invalid(wording!(
            "sla_no_target",
            "the policy has no target: give at least one time"
        )));
    }
    if !(1..100).contains(&policy.warning_percent) {
        return Err(Error::invalid(wording!(
            "sla_bad_warning",
            "the warning needs a share from 1 to 99 percent"
        )));
    }
    for target in policy.targets() {
        let is_in_range = match target.allowance {
            Allowance::CalendarTime { ms } | Allowance::OpeningHours { ms } => {
                (ALLOWANCE_MIN_MS..=i64::from(ALLOWANCE_DAYS_MAX) * DAY_MS).contains(&ms)
            }
            Allowance::WorkingDays { days } => (1..=ALLOWANCE_DAYS_MAX).contains(&days),
        };
        if !is_in_range {
            let days = ALLOWANCE_DAYS_MAX;
            return Err(Error::invalid(wording!(
                "sla_bad_time",
                "a target needs a time above zero and up to {days} days",
                days
            )));
        }
        if target.pauses_in.len() > 2 || !target.pauses_in.iter().all(|state| state.is_paused()) {
            return Err(Error::invalid("a clock can pause only in the states pending and on_hold"));
        }
    }
    if needs_schedule(policy) && policy.schedule.is_empty() {
        return Err(no_schedule());
    }
    limits::length("name", &policy.schedule, limits::NAME_MAX)
}

async fn check_conditions(db: &Db, domain: &str, policy: &mut Policy) -> Result {
    let account = domains::get(db, domain).await?.account;
    let conditions = &mut policy.applies_to;
    limits::count("queues", conditions.queues.len(), NAMED_MAX)?;
    limits::count("companies", conditions.companies.len(), NAMED_MAX)?;
    conditions.channels.sort_unstable();
    conditions.channels.dedup();
    for queue in &conditions.queues {
        if cluster_config::get(db, queue).await?.domain != domain {
            return Err(Error::Unknown("queue"));
        }
    }
    for company in &conditions.companies {
        companies::get(db, &account, company).await?;
    }
    let read = async |entity, typed: &Fields| custom_fields::read_choices(db, &account, entity, typed).await;
    conditions.case_fields = read(Entity::Case, &conditions.case_fields).await?;
    conditions.company_fields = read(Entity::Company, &conditions.company_fields).await?;
    Ok(())
}

/// Makes a background task calculate the deadlines of a domain's unsolved cases anew, from the first one on.
pub async fn request_recalculation(tx: &Tx, domain: &str) -> Result {
    let row = values![name = format!("{RECALCULATION}{domain}"), made_at = tx.now(), detail = ""];
    Write::insert("mark", row).on_conflict_update("name", &["made_at", "detail"]).run(tx).await
}

/// Stores the cluster's schedule with a name, or deletes it.
pub async fn save_schedule(tx: &Tx, domain: &str, name: &str, schedule: Option<&Schedule>) -> Result {
    let write = match schedule {
        Some(schedule) => Write::insert("schedule", values![domain, name, content = Json(schedule)])
            .on_conflict_update("domain, name", &["content"]),
        None => Write::delete("schedule", values![domain, name]),
    };
    write.run(tx).await?;
    if list(tx, domain).await?.iter().any(|policy| policy.schedule == name) {
        request_recalculation(tx, domain).await?;
    }
    Ok(())
}

/// Makes the stored schedules of a domain equal to these.
pub async fn replace_schedules(tx: &Tx, domain: &str, schedules: &BTreeMap<String, Schedule>) -> Result {
    let stored: Vec<(String, Json<Schedule>)> =
        tx.all("SELECT name, content FROM schedule WHERE domain = $1", args![domain]).await?;
    let stored: BTreeMap<String, Schedule> =
        stored.into_iter().map(|(name, content)| (name, content.0)).collect();
    for name in stored.keys().chain(schedules.keys().filter(|name| !stored.contains_key(*name))) {
        if stored.get(name) != schedules.get(name) {
            save_schedule(tx, domain, name, schedules.get(name)).await?;
        }
    }
    Ok(())
}

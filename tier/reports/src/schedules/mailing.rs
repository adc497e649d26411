//! Queues mailings. A mailing is a schedule's e-mail for one period, with a copy for each recipient.

use super::schedule::{self, Schedule};
use super::settings::read_day;
use crate::Period;
use messages::accounts::domains;
use messages::maintenance::restore;
use messages::sql::{FromRow, Json, Parameter, Row, Statement, marks};
use messages::staff::users::{self, User};
use messages::{Db, Error, Result, Store, Tx, Write, args, new_id, values, wording};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// How many regular mailings of a schedule are kept.
const KEPT_MAX: i64 = 10;
/// How many test mailings of a schedule are kept.
const KEPT_TESTS_MAX: i64 = 3;

pub(super) const COLUMNS: &str = "occasion, is_trial, first_day, last_day, zone, planned_at, copies, due_at";

store::words! {
    /// The state of a copy, ordered from best to worst.
    #[derive(ts_rs::TS)]
    pub enum MailState {
        /// The mail server has accepted it.
        Sent = "sent",
        Sending = "sending",
        Waiting = "waiting",
        /// It may have been sent, so it is not sent again.
        Unclear = "unclear",
        Failed = "failed",
    }
}

store::words! {
    /// Why a copy was not sent. The pages show it as the text `mail_failure.WORD`.
    #[derive(ts_rs::TS)]
    pub enum MailingFailure {
        /// The tier has no SMTP account.
        NoMailServer = "no_mail_server",
        /// The mail server is unreachable, or rejects the e-mail.
        MailServer = "mail_server",
        /// The mail server rejects this address.
        Address = "address",
        /// The store has not caught up with the period's events.
        Behind = "behind",
        /// The owner is disabled, or no longer has access to the domain.
        Owner = "owner",
        /// The report cannot be made with the owner's rights.
        Report = "report",
        /// The recipient is disabled, or may no longer get it.
        Recipient = "recipient",
        /// No instance ran until the next e-mail was due.
        Missed = "missed",
        /// An instance stopped while it sent the copy.
        Interrupted = "interrupted",
        /// The store was restored from a backup that is older than the e-mail.
        Restored = "restored",
    }
}

static COPIES: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let about =
        "Mails of scheduled reports, by outcome: sent, waiting for another attempt, unclear or failed.";
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.report.mails").with_description(about).build()
});

pub(super) fn count(outcome: MailState, copies: usize) {
    COPIES.add(copies as u64, &[KeyValue::new("outcome", outcome.word())]);
}

/// One recipient's e-mail.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[allow(missing_docs, reason = "a plain record")]
pub struct MailCopy {
    pub address: String,
    pub state: MailState,
    /// The cause of the last failure, unless the copy was sent.
    #[serde(rename = "obstacle")]
    pub failure: Option<MailingFailure>,
    /// The mail server's response or the error message. May be empty.
    pub detail: String,
}

/// The e-mail of one period.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
pub struct Mailing {
    /// It is unique within the schedule.
    pub id: String,
    /// Whether a user sent it manually, as a test.
    pub is_trial: bool,
    /// The days that it covers.
    pub period: Period,
    /// The time at which it was due, or asked for.
    pub made_at: i64,
    /// The worst state of its copies.
    pub state: MailState,
    /// One for each recipient.
    pub copies: Vec<MailCopy>,
    /// The time of the next attempt, while a copy waits.
    pub retry_at: Option<i64>,
}

impl FromRow for Mailing {
    fn from_row(row: &mut Row) -> Result<Self> {
        let id = String::from_row(row)?;
        let is_trial = bool::from_row(row)?;
        let from = read_day(&String::from_row(row)?)?.into();
        let to = read_day(&String::from_row(row)?)?.into();
        let period = Period { from, to, zone: String::from_row(row)? };
        let made_at = i64::from_row(row)?;
        let Json::<Vec<MailCopy>>(copies) = Json::from_row(row)?;
        let state = copies.iter().map(|copy| copy.state).max().unwrap_or_default();
        Ok(Self { id, is_trial, period, made_at, state, copies, retry_at: Option::from_row(row)? })
    }
}

/// The kept mailings of some schedules by the schedule's ID, the newest first.
pub async fn mailings(db: &Db, schedules: &[Schedule]) -> Result<BTreeMap<String, Vec<Mailing>>> {
    let mut by_schedule: BTreeMap<String, Vec<Mailing>> = BTreeMap::new();
    if schedules.is_empty() {
        return Ok(by_schedule);
    }
    let ids = schedules.iter().map(|schedule| schedule.id.value()).collect();
    let mut select = Statement::default();
    select.push(&format!("SELECT schedule, {COLUMNS} FROM report_mailing"), args![]);
    select.push(&format!("WHERE schedule IN ({}) ORDER BY planned_at DESC", marks(schedules.len())), ids);
    for (schedule, mailing) in db.all(&select.sql, select.parameters).await? {
        by_schedule.entry(schedule).or_default().push(mailing);
    }
    Ok(by_schedule)
}

/// Creates the mailing of one schedule that is due. True if there may be more.
pub async fn queue_due(store: &Store) -> Result<bool> {
    // Start each series at 0, because a rate misses the first increase of a series that did not exist.
    for outcome in [MailState::Sent, MailState::Waiting, MailState::Unclear, MailState::Failed] {
        count(outcome, 0);
    }
    let Some(seen) = schedule::first_due(store).await? else { return Ok(false) };
    let tx = store.begin().await?;
    schedule::lock(&tx, &seen.domain).await?;
    if let Some(schedule) = schedule::find(&tx, &seen.id).await? {
        queue_if_due(&tx, &schedule).await?;
    }
    tx.commit().await?;
    Ok(true)
}

/// Creates the mailing that is due, if one is, and moves the schedule on. It needs the domain's lock.
async fn queue_if_due(tx: &Tx, schedule: &Schedule) -> Result {
    let Some(due_at) = schedule.due_at.filter(|due_at| *due_at <= tx.now()) else { return Ok(()) };
    let day = read_day(&schedule.due_on)?;
    let next = schedule.plan.send_time_after(day)?;
    let sql = "UPDATE report_schedule SET due_on = $2, due_at = $3 WHERE id = $1";
    tx.run(sql, args![schedule.id, next.day.to_string(), next.at]).await?;

    let (state, failure) = if restore::last_at(tx).await?.is_some_and(|restored_at| restored_at > due_at) {
        (MailState::Unclear, Some(MailingFailure::Restored))
    } else if next.at <= tx.now() {
        (MailState::Failed, Some(MailingFailure::Missed))
    } else {
        (MailState::Waiting, None)
    };
    let copy = |address| MailCopy { address, state, failure, detail: String::new() };
    let copies: Vec<MailCopy> = addresses(tx, schedule).await?.into_iter().map(copy).collect();
    if state != MailState::Waiting {
        count(state, copies.len());
    }
    let period = schedule.plan.period_before(day);
    let id = format!("{}/{}", period.from, period.to);
    let retry_at = (state == MailState::Waiting).then_some(due_at);
    insert(tx, schedule, Mailing { id, is_trial: false, period, made_at: due_at, state, copies, retry_at })
        .await
}

/// Creates a mailing of the last whole period, for one user or else for all recipients.
pub async fn queue_test(tx: &Tx, schedule: &Schedule, only_to: Option<&User>) -> Result {
    schedule::lock(tx, &schedule.domain).await?;
    let schedule = &schedule::get(tx, &schedule.domain, &schedule.id).await?;
    let sql =
        "SELECT occasion FROM report_mailing WHERE schedule = $1 AND is_trial = 1 AND due_at IS NOT NULL";
    if tx.any(sql, args![schedule.id]).await? {
        return Err(Error::conflict(wording!(
            "report_mail_under_way",
            "an e-mail of this schedule is being sent: wait for its outcome"
        )));
    }
    let addresses = match only_to {
        Some(user) => BTreeSet::from([user.email.clone()]),
        None => addresses(tx, schedule).await?,
    };
    let (state, now) = (MailState::Waiting, tx.now());
    let copies =
        addresses.into_iter().map(|address| MailCopy { address, state, ..MailCopy::default() }).collect();
    let period = schedule.plan.period_before(schedule.plan.day_at(now)?);
    let trial =
        Mailing { id: new_id(), is_trial: true, period, made_at: now, state, copies, retry_at: Some(now) };
    insert(tx, schedule, trial).await
}

/// The current addresses of a schedule's recipients.
async fn addresses(db: &Db, schedule: &Schedule) -> Result<BTreeSet<String>> {
    let account = domains::get(db, &schedule.domain).await?.account;
    let mut addresses = BTreeSet::from_iter(schedule.plan.addresses.iter().cloned());
    for user in &schedule.plan.users {
        addresses.insert(users::get(db, &account, user).await?.email);
    }
    Ok(addresses)
}

/// Stores a mailing unless its period already has one, as can happen after a pause. Deletes the oldest ones.
async fn insert(tx: &Tx, schedule: &Schedule, mailing: Mailing) -> Result {
    let Mailing { id, is_trial, period, made_at, copies, retry_at, .. } = mailing;
    let (from, to) = (period.from.to_string(), period.to.to_string());
    let row = values![
        schedule = schedule.id,
        occasion = id,
        is_trial,
        first_day = from,
        last_day = to,
        zone = period.zone,
        planned_at = made_at,
        copies = Json(copies),
        due_at = retry_at
    ];
    Write::insert("report_mailing", row).on_conflict_ignore().run(tx).await?;
    let sql = "DELETE FROM report_mailing WHERE schedule = $1 AND is_trial = $2 AND occasion NOT IN (
        SELECT occasion FROM report_mailing WHERE schedule = $1 AND is_trial = $2 ORDER BY planned_at DESC LIMIT $3)";
    tx.run(sql, args![schedule.id, is_trial, if is_trial { KEPT_TESTS_MAX } else { KEPT_MAX }]).await
}

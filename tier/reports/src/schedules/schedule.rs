//! Saves, lists and deletes the schedules of report e-mails.

use super::ScheduleSettings;
use super::settings::read_day;
use messages::base::limits;
use messages::sql::{Json, Statement};
use messages::{Db, Error, Result, Tx, Write, args, new_id, values, wording};
use serde::Deserialize;

/// The most schedules that a user can have in a domain.
const OWN_MAX: usize = 20;
/// The most schedules in a domain.
const ALL_MAX: usize = 1_000;

const SELECT: &str =
    "SELECT s.id, s.domain, s.revision, s.report, s.owner, u.name, s.plan, s.due_on, s.due_at
    FROM report_schedule s JOIN staff u ON u.id = s.owner";

store::record! {
    /// A recurring e-mail of a report.
    #[derive(ts_rs::TS)]
    #[ts(rename = "StoredSchedule")]
    pub struct Schedule {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub revision: i64,
        /// The ID of a default or saved report.
        pub report: String,
        /// The user whose rights and language the e-mails have.
        pub owner: String,
        pub owner_name: String,
        pub plan: Json<ScheduleSettings>,
        #[serde(skip)]
        pub(super) due_on: String,
        /// The time of the next e-mail, unless it is paused.
        pub due_at: Option<i64>,
    }
}

/// A schedule as a user saves it.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ScheduleDraft")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Draft {
    /// Empty for a new one.
    pub id: String,
    /// The revision that this draft replaces.
    pub revision: i64,
    /// The ID of a default or saved report.
    pub report: String,
    pub plan: ScheduleSettings,
}

/// A domain's schedules, oldest first: all, or those of one owner.
pub async fn list(db: &Db, domain: &str, owner: Option<&str>) -> Result<Vec<Schedule>> {
    let mut select = Statement::default();
    select.push(&format!("{SELECT} WHERE s.domain = ?"), args![domain]);
    select.filter("s.owner = ?", owner.unwrap_or_default());
    db.all(&format!("{} ORDER BY s.id", select.sql), select.parameters).await
}

/// A domain's schedule.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Schedule> {
    find(db, id).await?.filter(|schedule| schedule.domain == domain).ok_or(Error::Unknown("mail schedule"))
}

pub(super) async fn find(db: &Db, id: &str) -> Result<Option<Schedule>> {
    db.one(&format!("{SELECT} WHERE s.id = $1"), args![id]).await
}

/// The schedule whose e-mail has been due for longest.
pub(super) async fn first_due(db: &Db) -> Result<Option<Schedule>> {
    db.one(&format!("{SELECT} WHERE s.due_at <= $1 ORDER BY s.due_at LIMIT 1"), args![db.now()]).await
}

/// Serialises changes to a domain's saved reports, schedules and new mailings.
pub async fn lock(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("reports of {domain}")).await
}

/// Creates or replaces a schedule. The user who saves it becomes its owner, so that nobody can redirect e-mails that are
/// made with another user's rights.
pub async fn save(tx: &Tx, domain: &str, owner: &str, draft: Draft) -> Result<Schedule> {
    let plan = draft.plan.checked()?;
    lock(tx, domain).await?;
    let sql = "SELECT owner FROM report_schedule WHERE domain = $1 AND id <> $2";
    let owners: Vec<String> = tx.all(sql, args![domain, draft.id]).await?;
    limits::count("mail schedules", owners.iter().filter(|other| *other == owner).count() + 1, OWN_MAX)?;
    limits::count("mail schedules", owners.len() + 1, ALL_MAX)?;
    let mut send_time = plan.first_send_time(tx.now())?;
    let (id, revision) = if draft.id.is_empty() {
        (new_id(), 1)
    } else {
        let previous = get(tx, domain, &draft.id).await?;
        if previous.revision != draft.revision {
            return Err(Error::conflict(wording!(
                "report_schedule_changed",
                "this schedule was changed meanwhile: load it again"
            )));
        }
        if previous.report != draft.report {
            return Err(Error::invalid("a schedule stays with its report: make another for this one"));
        }
        // Changing the hour or the zone must neither skip nor repeat a period.
        if previous.due_at.is_some() && previous.plan.recurrence == plan.recurrence {
            send_time = plan.send_time_on(read_day(&previous.due_on)?)?;
        }
        (previous.id, previous.revision + 1)
    };
    let due_at = (!plan.is_paused).then_some(send_time.at);
    let row = values![
        id,
        domain,
        owner,
        report = draft.report,
        revision,
        plan = Json(plan),
        due_on = send_time.day.to_string(),
        due_at
    ];
    Write::insert("report_schedule", row)
        .on_conflict_update("id", &["owner", "revision", "plan", "due_on", "due_at"])
        .run(tx)
        .await?;
    get(tx, domain, &id).await
}

/// Deletes a schedule with its mailings, also those that wait.
pub async fn delete(tx: &Tx, schedule: &Schedule) -> Result {
    lock(tx, &schedule.domain).await?;
    tx.run("DELETE FROM report_mailing WHERE schedule = $1", args![schedule.id]).await?;
    tx.run("DELETE FROM report_schedule WHERE id = $1", args![schedule.id]).await
}

/// Deletes the schedules of a saved report, except those of one owner.
pub(crate) async fn delete_of_report(tx: &Tx, domain: &str, report: &str, spared: Option<&str>) -> Result {
    let sql = format!("{SELECT} WHERE s.domain = $1 AND s.report = $2");
    for schedule in tx.all::<Schedule>(&sql, args![domain, report]).await? {
        if spared != Some(&schedule.owner) {
            delete(tx, &schedule).await?;
        }
    }
    Ok(())
}

//! The endpoints of the schedules on which reports are e-mailed.

use super::reader_of;
use crate::done;
use messages::organisation::rights::Right;
use messages::staff::users;
use messages::{Db, wording};
use reports::Language;
use reports::schedules::{self, Draft, Mailing, Schedule, ScheduleSettings};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::http::Rate;
use web_base::{Problem, Result};
use web_services::background::report_mails::{self, may_receive};

const TRIALS: Rate = Rate(5, "e-mails on request");

requests! {
    pub(crate) struct SendReportNow {
        /// The schedule.
        id: String,
        /// Otherwise it goes to the caller alone.
        to_all: bool,
    }
}

answers! {
    pub(crate) struct ReportSchedule {
        #[serde(flatten)]
        schedule: Schedule,
        /// The newest first.
        mailings: Vec<Mailing>,
    }

    pub(crate) struct ReportRecipient {
        id: String,
        name: String,
        email: String,
    }
}

async fn with_mailings(db: &Db, schedule: Schedule) -> Result<ReportSchedule> {
    let mailings = schedules::mailings(db, std::slice::from_ref(&schedule)).await?;
    Ok(ReportSchedule { schedule, mailings: mailings.into_values().flatten().collect() })
}

/// A schedule of the caller's. Administrators have all, since they answer for what leaves the company.
async fn managed(db: &Db, caller: &Caller, id: &str) -> Result<Schedule> {
    let schedule = schedules::get(db, &caller.domain.id, id).await?;
    let is_managed = schedule.owner == caller.user.id || caller.has(Right::ManageReports);
    is_managed.then_some(schedule).ok_or_else(|| Problem::unknown("mail schedule"))
}

/// The users whom the caller can choose.
pub(crate) async fn recipients(caller: &Caller) -> Result<Vec<ReportRecipient>> {
    let users = users::list(caller.store(), &caller.user.account).await?.into_iter();
    let organisation = caller.organisation().await?;
    let eligible = users.filter(|user| may_receive(reader_of(caller), &organisation, user));
    Ok(eligible.map(|user| ReportRecipient { id: user.id, name: user.name, email: user.email }).collect())
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ReportSchedule>> {
    let owner = (!caller.has(Right::ManageReports)).then_some(caller.user.id.as_str());
    let listed = schedules::list(caller.store(), &caller.domain.id, owner).await?;
    let mut mailings = schedules::mailings(caller.store(), &listed).await?;
    let for_page = |schedule: Schedule| ReportSchedule {
        mailings: mailings.remove(&schedule.id).unwrap_or_default(),
        schedule,
    };
    Ok(listed.into_iter().map(for_page).collect())
}

pub(crate) async fn save(caller: &Caller, mut draft: Draft) -> Result<ReportSchedule> {
    check_recipients(caller, &mut draft.plan).await?;
    let tx = caller.store().begin().await?;
    schedules::lock(&tx, &caller.domain.id).await?;
    if !draft.id.is_empty() {
        managed(&tx, caller, &draft.id).await?;
    }
    reader_of(caller).find(&tx, &draft.report, Language::default()).await?;
    let schedule = schedules::save(&tx, &caller.domain.id, &caller.user.id, draft).await?;
    tx.commit().await?;
    with_mailings(caller.store(), schedule).await
}

/// Refuses recipients whom the caller cannot choose. Disabled users are dropped: no page lists them for removal.
async fn check_recipients(caller: &Caller, plan: &mut ScheduleSettings) -> Result {
    if !plan.addresses.is_empty() && !caller.has(Right::ManageReports) {
        return Err(Problem::forbidden(wording!(
            "addresses_need_administrator",
            "only an administrator e-mails reports to other addresses: choose users"
        )));
    }
    if !caller.has(Right::Share) && plan.users.iter().any(|id| *id != caller.user.id) {
        return Err(Problem::forbidden(wording!(
            "report_only_to_self",
            "you have no right to share reports: remove the other recipients"
        )));
    }
    let users = users::list(caller.store(), &caller.user.account).await?;
    let organisation = caller.organisation().await?;
    for id in std::mem::take(&mut plan.users) {
        let user = users.iter().find(|user| user.id == id).ok_or_else(|| Problem::unknown("user"))?;
        if may_receive(reader_of(caller), &organisation, user) {
            plan.users.push(id);
        } else if !user.disabled {
            let name = &user.name;
            return Err(Problem::wrong(wording!(
                "recipient_without_access",
                "{name} has no access to this workspace: remove this recipient",
                name
            )));
        }
    }
    Ok(())
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    schedules::delete(&tx, &managed(&tx, caller, &id).await?).await?;
    done(tx).await
}

pub(crate) async fn send_now(caller: &Caller, request: SendReportNow) -> Result<ReportSchedule> {
    let schedule = managed(caller.store(), caller, &request.id).await?;
    if caller.tier.config.smtp.is_none() {
        return Err(Problem::wrong(wording!(
            "no_mail_server",
            "no mail server is set up: ask the operator to start Centralita with \
             --smtp smtps://USER:PASSWORD@HOST?from=ADDRESS"
        )));
    }
    caller.tier.limiter.take(TRIALS, &caller.user.id)?;
    let tx = caller.store().begin().await?;
    schedules::queue_test(&tx, &schedule, (!request.to_all).then_some(&caller.user)).await?;
    tx.commit().await?;
    report_mails::hurry(&caller.tier);
    with_mailings(caller.store(), schedule).await
}

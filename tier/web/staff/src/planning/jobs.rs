//! A user's planning jobs. Each feature has its own endpoints to start a job and to read its result.

use super::{Feature, visible_area};
use crate::feature::endpoints;
use messages::organisation::rights::Right::{ManagePlanning, ViewPlanning};
use messages::sql::Json;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, requests};
use web_services::background::planning::JobKind;
use workforce::jobs::{self, Job, Owner, Payload};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPlanning, ManagePlanning]:
            "planning/jobs" => list,
            "planning/jobs/get" => get,
            "planning/jobs/cancel" => cancel;
    },
    not_audited: &["planning/jobs", "planning/jobs/get", "planning/jobs/cancel"],
    audit_subjects: &[],
    with_large_body: &[],
};

requests! {
    struct PlanningJobFilter {
        /// Empty for all kinds.
        kind: String,
    }
}

fn owner(caller: &Caller) -> Owner {
    Owner {
        account: caller.user.account.clone(),
        domain: caller.domain.id.clone(),
        user: caller.user.id.clone(),
        area: Json(visible_area(caller)),
    }
}

async fn list(caller: &Caller, filter: PlanningJobFilter) -> Result<Vec<Job>> {
    Ok(jobs::list(caller.store(), &owner(caller), &filter.kind).await?)
}

async fn get(caller: &Caller, Id { id }: Id) -> Result<Job> {
    Ok(jobs::get(caller.store(), &owner(caller), &id).await?)
}

async fn cancel(caller: &Caller, Id { id }: Id) -> Result<Job> {
    Ok(jobs::cancel(caller.store(), &owner(caller), &id).await?)
}

/// Queues a job, whose request the feature has checked.
pub(super) async fn start<Kind: JobKind>(caller: &Caller, request: &Kind::Request) -> Result<Job> {
    let request = Payload::of_request(request)?;
    let job = jobs::add(caller.store(), &owner(caller), Kind::NAME, request).await?;
    caller.tier.planning_job_added.notify_one();
    Ok(job)
}

/// The caller's jobs of one kind, newest first.
pub async fn of_kind<Kind: JobKind>(caller: &Caller) -> Result<Vec<Job>> {
    Ok(jobs::list(caller.store(), &owner(caller), Kind::NAME).await?)
}

/// What one of the caller's jobs was asked to calculate.
pub(super) async fn request<Kind: JobKind>(caller: &Caller, id: &str) -> Result<Kind::Request> {
    let stored = jobs::request(caller.store(), &owner(caller), Kind::NAME, id).await?;
    Ok(stored.decode().await?)
}

/// The result of one of the caller's jobs.
pub(super) async fn result<Kind: JobKind>(caller: &Caller, id: &str) -> Result<Kind::Output> {
    let stored = jobs::result(caller.store(), &owner(caller), Kind::NAME, id).await?;
    Ok(stored.decode().await?)
}

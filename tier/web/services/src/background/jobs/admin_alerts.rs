//! The jobs that e-mail administrators about a touchpoint, connection or rule that keeps failing, a daily limit that
//! is reached, a restore, or an emergency call.

use super::retry;
use messages::DAY_MS;
use messages::accounts::{cluster_config, daily_limits};
use messages::automations::connections;
use messages::automations::connections::health::{Kind, Notice};
use messages::base::jobs::{Place, failures};
use messages::delivery::outbox::Job;
use messages::maintenance::restore_notice::{self, RestoreNotice};
use messages::organisation::permissions::Organisation;
use messages::organisation::rights::Right;
use messages::staff::users;
use messages::touchpoints::health::{self, Health};
use messages::voice::emergency_notice;
use outside::{Cause, Retry};
use web_base::{Result, Tier};

const GIVE_UP_AFTER_MS: i64 = DAY_MS;
const PAUSE_MAX_MS: i64 = 300_000;

struct Alert {
    subject: String,
    text: String,
}

/// Sends the e-mails if the failure still lasts. A retry sends them to all administrators again.
pub(crate) async fn send(tier: &Tier, job: &Job) -> Result {
    let (store, place) = (&tier.store, &job.place);
    let warning = match daily_limits::Kind::from_word(&place.subject) {
        Some(kind) => about_daily_limit(tier, place, kind).await?,
        None if place.subject == restore_notice::EMAIL_SUBJECT => about_restore(tier, place).await?,
        None if place.subject == emergency_notice::EMAIL_SUBJECT => Some(about_emergency(tier, job).await?),
        None => match about_touchpoint(tier, place).await? {
            None => about_automation(tier, place).await?,
            found => found,
        },
    };
    let Some((mailer, Alert { subject, text })) = tier.config.smtp.as_ref().zip(warning) else {
        return retry::never(store, job).await;
    };
    let organisation = Organisation::of(store, &place.account).await?;
    for user in users::list(store, &place.account).await? {
        if user.disabled || !organisation.grants(&user).has(Right::ManageSettings, &place.domain) {
            continue;
        }
        let fault = match mailer.send(&user.email, &subject, &text).await {
            Err(fault) if fault.cause.retry() != Retry::Never => fault,
            _ => continue,
        };
        let tx = store.begin().await?;
        if tx.now() - job.created_at < GIVE_UP_AFTER_MS {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?;
        } else {
            failures::give_up(&tx, job, &fault.job_error()).await?;
        }
        return Ok(tx.commit().await?);
    }
    retry::never(store, job).await
}

async fn about_daily_limit(tier: &Tier, place: &Place, kind: daily_limits::Kind) -> Result<Option<Alert>> {
    let limits = daily_limits::list(&tier.store, &place.domain).await?;
    let reached =
        limits.into_iter().find(|one| one.id == place.destination && one.kind == kind && one.is_reached);
    let Some(daily_limits::Entry { name, .. }) = reached else { return Ok(None) };
    let counted = kind.label();
    let link = format!("{}/admin/daily-limits?domain={}", tier.url, place.domain);
    let text = format!(
        "{name} has reached its daily limit of {counted}. They are stopped until midnight UTC.\n\n\
         Check that today's traffic is genuine. If it is, raise the limit:\n\n{link}\n"
    );
    Ok(Some(Alert { subject: format!("{name} has reached a daily limit"), text }))
}

async fn about_emergency(tier: &Tier, job: &Job) -> Result<Alert> {
    let name = cluster_config::name(&tier.store, &job.place.destination).await?;
    let time =
        jiff::Timestamp::from_millisecond(job.created_at).unwrap_or_default().strftime("%Y-%m-%d %H:%M UTC");
    let link = format!("{}/live?domain={}", tier.url, job.place.domain);
    let text = format!(
        "{name} dialled an emergency number at {time}.\n\n\
         Find out whether they need help, and where they are. The emergency services see the company's number, and \
         may send help to its address.\n\n{link}\n"
    );
    Ok(Alert { subject: format!("{name} has dialled an emergency number"), text })
}

async fn about_restore(tier: &Tier, place: &Place) -> Result<Option<Alert>> {
    let Some(RestoreNotice { lost_since, restored_at }) =
        restore_notice::find(&tier.store, &place.account).await?
    else {
        return Ok(None);
    };
    let [from, to] = [lost_since, restored_at]
        .map(|at| jiff::Timestamp::from_millisecond(at).unwrap_or_default().strftime("%Y-%m-%d %H:%M UTC"));
    let withdrawals = restore_notice::WITHDRAWALS.join("\n- ");
    let link = format!("{}/admin/failures?domain={}", tier.url, place.domain);
    let text = format!(
        "The database was restored to an earlier state. Messages, cases and changes from {from} to {to} may be lost.\n\n\
         If anybody did one of these things in that time, it must be done again:\n\n- {withdrawals}\n\n\
         Messages and requests that may have been sent already are held here:\n\n{link}\n"
    );
    Ok(Some(Alert { subject: "Recent changes may be lost".to_owned(), text }))
}

async fn about_touchpoint(tier: &Tier, place: &Place) -> Result<Option<Alert>> {
    let lasting = health::lasting(&tier.store, Some(&place.domain)).await?;
    let failures = lasting.into_iter().filter(|one| one.touchpoint == place.destination);
    let Some(Health { cause, detail, .. }) = failures.max_by_key(|one| one.failing_since) else {
        return Ok(None);
    };
    let name = cluster_config::name(&tier.store, &place.destination).await?;
    let remedy = Cause::from_word(&cause).unwrap_or_default().remedy();
    let cause = cause.replace('_', " ");
    let link = format!("{}/admin/touchpoints?domain={}", tier.url, place.domain);
    let text = format!(
        "The touchpoint {name} keeps failing, so messages may not leave or arrive.\n\nCause: {cause} {detail}\nRemedy: {remedy}\n\n{link}\n"
    );
    Ok(Some(Alert { subject: format!("{name} is failing"), text }))
}

async fn about_automation(tier: &Tier, Place { domain, destination, .. }: &Place) -> Result<Option<Alert>> {
    let lasting = connections::health::lasting(&tier.store, Some(domain)).await?;
    let Some(Notice { kind, id, name, cause, detail }) =
        lasting.into_iter().find(|one| one.id == *destination)
    else {
        return Ok(None);
    };
    let (effect, remedy, page) = match kind {
        Kind::Connection => (
            "so the rules and flows that use it cannot do their work",
            "press Test, and fix what it names; waiting runs then continue",
            format!("connections?domain={domain}&connection={id}"),
        ),
        Kind::Rule => (
            "since its condition or one of its actions fails each time",
            "read the cause in a failed run, and change the rule",
            format!("runs?domain={domain}&rule={id}"),
        ),
    };
    let cause = format!("{} {detail}", cause.replace('_', " "));
    let (kind, cause, url) = (kind.word(), cause.trim_end(), &tier.url);
    let text = format!(
        "The {kind} {name} keeps failing, {effect}.\n\nCause: {cause}\nRemedy: {remedy}\n\n{url}/admin/{page}\n"
    );
    Ok(Some(Alert { subject: format!("{name} is failing"), text }))
}

//! Tells an account's administrators of a restore, until one of them has dealt with it.

use crate::accounts::domains;
use crate::base::job_lanes::Lane;
use crate::base::jobs::{self, Place};
use crate::base::signals::Topic;
use crate::delivery::outbox::Task;
use crate::maintenance::restore_mark::NOTICE;
use crate::{Db, Result, Tx};
use serde::Serialize;

/// The subject of the job that e-mails the notice.
pub const EMAIL_SUBJECT: &str = "restore";

/// All that a restore takes back, and that people must therefore do again. The pages have it in their own languages.
pub const WITHDRAWALS: [&str; 6] = [
    "Disable or delete users, and take roles away.",
    "Change passwords, and reset second factors and recovery codes.",
    "Revoke API keys, reporting keys, wallboard links and calendar links.",
    "Replace the keys and secrets of touchpoints, bots and connections.",
    "Erase and block contacts, record opt-outs, redact messages and delete recordings.",
    "Unpublish articles and flows, and switch off rules and scheduled reports.",
];

/// The time whose changes may be lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct RestoreNotice {
    pub lost_since: i64,
    pub restored_at: i64,
}

/// An account's open notice.
pub async fn find(db: &Db, account: &str) -> Result<Option<RestoreNotice>> {
    let Some(restored_at) = db.restored_at() else { return Ok(None) };
    let sql = "SELECT made_at FROM mark WHERE name = $1 || $2";
    let lost_since = db.one(sql, args![NOTICE, account]).await?;
    Ok(lost_since.map(|lost_since| RestoreNotice { lost_since, restored_at }))
}

/// Removes an account's notice.
pub async fn dismiss(tx: &Tx, account: &str) -> Result {
    for domain in domains::list(tx, account).await? {
        tx.wake(Topic::Directory(&domain.id));
    }
    tx.run("DELETE FROM mark WHERE name = $1 || $2", args![NOTICE, account]).await
}

/// Queues the e-mail, if this is its account's first domain.
pub(super) async fn queue_email(tx: &mut Tx, domain: &str) -> Result {
    let account = domains::get(tx, domain).await?.account;
    if domains::list(tx, &account).await?.first().is_none_or(|first| first.id != domain) {
        return Ok(());
    }
    let place = Place {
        lane: Lane::Notice.word().to_owned(),
        account,
        domain: domain.to_owned(),
        destination: domain.to_owned(),
        subject: EMAIL_SUBJECT.to_owned(),
        ..Place::default()
    };
    jobs::push(tx, &place, &Task::Warn, None).await
}

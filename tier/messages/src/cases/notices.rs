//! What staff are told about cases by e-mail, and who follows a case.
//!
//! A user's notices are collected for a minute and leave in one e-mail, so that assigning many cases floods nobody.

use crate::accounts::domains;
use crate::base::ids::CaseId;
use crate::base::limits::{self, PAGE};
use crate::cases::row::Case;
use crate::cases::{changes, locking};
use crate::sql::Json;
use crate::{DAY_MS, Db, Result, Store, Tx, Write};

pub(crate) const FOLLOWERS_MAX: usize = 20;
const COLLECTED_FOR_MS: i64 = 60_000;
/// After this time, notices whose e-mail has not left are due again.
const RETRY_AFTER_MS: i64 = 300_000;

words! {
    /// The reason for a notice.
    #[derive(ts_rs::TS)]
    pub enum NoticeKind {
        /// The user has become the case's owner.
        Assignment = "assignment",
        /// A note names the user.
        Mention = "mention",
        /// A deadline is near, or was missed.
        Deadline = "deadline",
        /// The customer of a followed case has written, or it has another state or owner.
        Followed = "followed",
    }
}

/// Notes that some users are to be told of a case, if its workspace sends notices.
pub(crate) async fn add(tx: &Tx, case: &Case, kind: NoticeKind, users: &[String]) -> Result {
    if users.is_empty() || !sends_notices(tx, case).await? {
        return Ok(());
    }
    for staff in users {
        let row =
            values![staff, case_id = case.id, kind, made_at = tx.now(), due_at = tx.now() + COLLECTED_FOR_MS];
        Write::insert("staff_notice", row).on_conflict_ignore().run(tx).await?;
    }
    Ok(())
}

async fn sends_notices(db: &Db, case: &Case) -> Result<bool> {
    Ok(domains::get(db, &case.domain).await?.settings.cases.sends_notices)
}

/// The user who owns a case, if any is to be told.
async fn owning_user(db: &Db, case: &Case) -> Result<Vec<String>> {
    if case.owner.is_empty() || !sends_notices(db, case).await? {
        return Ok(Vec::new());
    }
    Ok(db
        .cached()
        .all("SELECT id FROM staff WHERE agent = $1 AND agent <> ''", args![case.owner])
        .await?
        .to_vec())
}

/// Tells a case's new owner, unless that is the user who has made the change.
pub(crate) async fn tell_owner(tx: &Tx, case: &Case, by_user: &str) -> Result {
    let mut users = owning_user(tx, case).await?;
    users.retain(|user| user != by_user);
    add(tx, case, NoticeKind::Assignment, &users).await
}

/// Tells a case's followers of a change, but for the user who has made it.
pub(crate) async fn tell_followers(tx: &Tx, case: &Case, by_user: &str) -> Result {
    let users = Vec::from_iter(case.followers.iter().filter(|user| *user != by_user).cloned());
    add(tx, case, NoticeKind::Followed, &users).await
}

/// Tells a case's owner and followers of a deadline.
pub(crate) async fn tell_of_deadline(tx: &Tx, case: &Case) -> Result {
    let users = [owning_user(tx, case).await?, case.followers.0.clone()].concat();
    add(tx, case, NoticeKind::Deadline, &users).await
}

/// Lets a user follow a case, or ends that.
pub async fn follow(tx: &mut Tx, id: &CaseId, user: &str, is_following: bool) -> Result {
    let mut case = locking::lock(tx, id).await?;
    case.followers.0.retain(|other| other != user);
    case.followers.0.extend(is_following.then(|| user.to_owned()));
    limits::count("followers", case.followers.len(), FOLLOWERS_MAX)?;
    changes::save(tx, &mut case).await
}

/// The kinds that a user has turned off.
pub async fn muted(db: &Db, user: &str) -> Result<Vec<NoticeKind>> {
    let stored: Option<Json<Vec<NoticeKind>>> =
        db.one("SELECT muted_notices FROM staff WHERE id = $1", args![user]).await?;
    Ok(stored.unwrap_or_default().0)
}

/// Replaces them.
pub async fn mute(tx: &Tx, user: &str, mut kinds: Vec<NoticeKind>) -> Result {
    kinds.sort();
    kinds.dedup();
    tx.run("UPDATE staff SET muted_notices = $2 WHERE id = $1", args![user, Json(kinds)]).await
}

record! {
    /// A notice that is being sent.
    pub struct Notice { pub case: CaseId, pub kind: NoticeKind, pub made_at: i64 }
}

/// The users to whom an e-mail is due, longest first.
pub async fn due_users(store: &Store) -> Result<Vec<String>> {
    let sql = format!(
        "SELECT staff FROM staff_notice WHERE due_at <= $1 GROUP BY staff ORDER BY MIN(due_at) LIMIT {PAGE}"
    );
    store.all(&sql, args![store.now()]).await
}

/// The notices of one e-mail.
#[derive(Debug, Clone)]
pub struct Batch {
    user: String,
    /// It marks the rows that belong to the batch.
    retry_at: i64,
    /// Without the kinds that the user has turned off.
    pub notices: Vec<Notice>,
}

/// Takes all notices of a user, unless another instance has just taken them.
pub async fn claim(store: &Store, user: &str) -> Result<Batch> {
    let tx = store.begin().await?;
    tx.exclusively(&format!("notices {user}")).await?;
    let retry_at = tx.now() + RETRY_AFTER_MS;
    let sql = "UPDATE staff_notice SET due_at = $2 WHERE staff = $1
        AND EXISTS (SELECT 1 FROM staff_notice WHERE staff = $1 AND due_at <= $3) RETURNING case_id, kind, made_at";
    let mut notices: Vec<Notice> = tx.all(sql, args![user, retry_at, tx.now()]).await?;
    let muted = muted(&tx, user).await?;
    // A day later, a notice is no news.
    notices.retain(|notice| !muted.contains(&notice.kind) && notice.made_at > tx.now() - DAY_MS);
    notices.sort_by_key(|notice| (notice.kind, notice.made_at));
    tx.commit().await?;
    Ok(Batch { user: user.to_owned(), retry_at, notices })
}

/// Records that a batch has been sent, or needs no e-mail.
pub async fn finish(store: &Store, batch: &Batch) -> Result {
    store
        .write("DELETE FROM staff_notice WHERE staff = $1 AND due_at = $2", args![batch.user, batch.retry_at])
        .await
}

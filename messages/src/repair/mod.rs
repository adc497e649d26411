//! The repair of addresses and search terms that were stored under schema 1. It runs when a store is opened.
//!
//! Each batch commits with the progress, which is a row of `mark`. So a killed instance loses one batch at most, and
//! instances that start together take turns. Deleting the row makes the next start repair again, which changes nothing
//! that is right.

mod addresses;
mod phone;
mod terms;
mod users;

pub use users::stored_email;

use crate::sql::Json;
use crate::{Db, Result, Store, Tx, now};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The name of the row in `mark`.
pub const MARK: &str = "address repair";
/// Users or contacts of one transaction.
pub const BATCH: usize = 200;

/// All wrong addresses are taken off before any is attached anew: the right form of one may be the wrong form of another.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Step {
    #[default]
    Users,
    Detach,
    /// Also renews the search terms.
    Attach,
    Done,
}

impl Step {
    fn next(self) -> Self {
        match self {
            Self::Users => Self::Detach,
            Self::Detach => Self::Attach,
            Self::Attach | Self::Done => Self::Done,
        }
    }
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Progress {
    step: Step,
    /// The last id that the step has dealt with.
    after: String,
}

/// The contacts with an id above `after`, up to `last`.
struct Batch {
    after: String,
    last: String,
}

/// Returns when the repair is complete.
pub(crate) async fn run(store: &Store) -> Result {
    if progress(store).await?.step == Step::Done {
        return Ok(());
    }
    let has_contacts = store.any("SELECT id FROM contact LIMIT 1", args![]).await?;
    if has_contacts {
        tracing::info!("repairing stored addresses and search terms, once");
    }
    while advance(store).await? != Step::Done {}
    if has_contacts {
        let sql = "SELECT COUNT(*) FROM unattached_address";
        let unattached: i64 = store.one(sql, args![]).await?.unwrap_or(0);
        tracing::info!(unattached, "repaired stored addresses and search terms");
    }
    Ok(())
}

async fn progress(db: &Db) -> Result<Progress> {
    let stored: Option<Json<Progress>> =
        db.one("SELECT detail FROM mark WHERE name = $1", args![MARK]).await?;
    Ok(stored.unwrap_or_default().0)
}

/// Does one batch, and returns the step of the next.
async fn advance(store: &Store) -> Result<Step> {
    let tx = store.begin().await?;
    tx.exclusively(MARK).await?;
    let Progress { step, after } = progress(&tx).await?;
    let progress = match repair_batch(&tx, step, after).await? {
        Some(last) => Progress { step, after: last },
        None => Progress { step: step.next(), after: String::new() },
    };
    let step = progress.step;
    let sql = "INSERT INTO mark (name, made_at, detail) VALUES ($1, $2, $3)
        ON CONFLICT (name) DO UPDATE SET made_at = $2, detail = $3";
    tx.run(sql, args![MARK, now(), Json(progress)]).await?;
    tx.commit().await?;
    Ok(step)
}

/// Returns the batch's last id, or `None` at the end of the step.
async fn repair_batch(tx: &Tx, step: Step, after: String) -> Result<Option<String>> {
    match step {
        Step::Users => users::repair(tx, &after).await,
        Step::Detach | Step::Attach => {
            let Some(batch) = lock_batch(tx, after).await? else { return Ok(None) };
            if step == Step::Detach {
                addresses::detach_wrong(tx, &batch).await?;
            } else {
                addresses::attach_free(tx, &batch).await?;
                terms::renew(tx, &batch).await?;
            }
            Ok(Some(batch.last))
        }
        Step::Done => Ok(None),
    }
}

/// The next contacts, if there are any. Their accounts are locked against the instances that are running.
async fn lock_batch(tx: &Tx, after: String) -> Result<Option<Batch>> {
    let sql = format!("SELECT id, account FROM contact WHERE id > $1 ORDER BY id LIMIT {BATCH}");
    let mut contacts: Vec<(String, String)> = tx.all(&sql, args![after]).await?;
    for account in contacts.iter().map(|(_, account)| account).collect::<BTreeSet<_>>() {
        tx.exclusively(account).await?;
    }
    Ok(contacts.pop().map(|(last, _)| Batch { after, last }))
}

//! Calculates deadlines anew after a policy, a schedule or a company has changed.
//!
//! A domain's row in `mark` has the number of the last case that was done. Instances take turns at its pages.

use crate::base::limits::PAGE;
use crate::cases::policies::RECALCULATION;
use crate::cases::row::Case;
use crate::cases::state::UNSOLVED;
use crate::cases::{changes, locking};
use crate::{Error, Result, Store};

/// Other instances may use the former settings for this long, and give new cases the former deadlines.
const CACHES_CATCH_UP_MS: i64 = 2_500;
/// Cases that are compared at once. Only those that differ are locked.
const COMPARED_MAX: usize = 5 * PAGE;

record! {
    pub struct Request { name: String, made_at: i64, after: String }
}

/// Does a page of each domain that has asked. True if there may be more.
pub async fn advance(store: &Store) -> Result<bool> {
    let sql = "SELECT name, made_at, detail FROM mark WHERE name LIKE $1 AND made_at <= $2";
    let before = store.now() - CACHES_CATCH_UP_MS;
    let requests: Vec<Request> = store.all(sql, args![format!("{RECALCULATION}%"), before]).await?;
    for request in &requests {
        do_page(store, request).await?;
    }
    Ok(!requests.is_empty())
}

async fn do_page(store: &Store, Request { name, made_at, after }: &Request) -> Result {
    let sql = format!(
        "SELECT {} FROM support_case k WHERE domain = $1 AND {UNSOLVED} AND number + 0 > $2
        ORDER BY number + 0 LIMIT {COMPARED_MAX}",
        Case::columns("k")
    );
    let domain = name.trim_start_matches(RECALCULATION);
    let cases: Vec<Case> = store.all(&sql, args![domain, after.parse::<i64>().unwrap_or(0)]).await?;
    for stored in &cases {
        let mut expected = stored.clone();
        changes::calculate(store, &mut expected).await?;
        if expected != *stored {
            let tx = store.begin().await?;
            match locking::lock(&tx, &stored.id).await {
                Ok(mut case) => changes::refresh(&tx, &mut case).await?,
                Err(Error::Unknown(_)) => continue,
                Err(error) => return Err(error),
            }
            tx.commit().await?;
        }
    }
    // A newer request starts again from the first case.
    let unchanged = "name = $1 AND made_at = $2 AND detail = $3";
    match cases.get(COMPARED_MAX - 1) {
        Some(last) => {
            let sql = format!("UPDATE mark SET detail = $4 WHERE {unchanged}");
            store.write(&sql, args![name, made_at, after, last.number.to_string()]).await
        }
        None => {
            store.write(&format!("DELETE FROM mark WHERE {unchanged}"), args![name, made_at, after]).await
        }
    }
}

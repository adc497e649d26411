//! The unsolved cases of each queue and channel, counted at the start of every hour.

use super::changes::{self, Fact};
use crate::cases::state::UNSOLVED;
use crate::{Db, Result, Store, Write, new_id};

const HOUR_MS: i64 = 3_600_000;
/// The start of the name of a domain's row in `mark`, which has the last hour that was counted.
const MARK: &str = "backlog counted ";
/// The most hours that are filled in after an outage. Earlier ones count as having no backlog.
const HOURS_MAX: i64 = 7 * 24;

record! {
    pub struct Count { queue: String, channel: String, unsolved: i64, overdue: i64 }
}

/// The domains in which this hour has not been counted.
pub async fn due_domains(store: &Store) -> Result<Vec<String>> {
    let sql = format!(
        "SELECT id FROM domain WHERE NOT EXISTS (SELECT 1 FROM mark WHERE name = '{MARK}' || domain.id AND made_at > $1)"
    );
    store.all(&sql, args![store.now() - HOUR_MS]).await
}

/// The start of the last hour that was counted in a domain.
pub async fn last_counted(db: &Db, domain: &str) -> Result<Option<i64>> {
    db.one("SELECT made_at FROM mark WHERE name = $1", args![format!("{MARK}{domain}")]).await
}

/// Counts the hours that have begun since the last count. Cases do not change while no instance runs, so the hours of an
/// outage get the present numbers.
pub async fn count(store: &Store, domain: &str) -> Result {
    let last = store.now() - store.now().rem_euclid(HOUR_MS);
    let uncounted = last_counted(store, domain).await?.map_or(last, |hour| hour + HOUR_MS);
    let first = uncounted.max(last - (HOURS_MAX - 1) * HOUR_MS);
    if first > last {
        return Ok(());
    }
    let sql = format!(
        "SELECT queue, channel, COUNT(*), COUNT(*) FILTER (WHERE due_at <= $2) FROM support_case
        WHERE domain = $1 AND {UNSOLVED} GROUP BY queue, channel"
    );
    let counts: Vec<Count> = store.all(&sql, args![domain, last]).await?;

    let tx = store.begin().await?;
    let claim = "INSERT INTO mark (name, made_at) VALUES ($1, $2)
        ON CONFLICT (name) DO UPDATE SET made_at = excluded.made_at WHERE mark.made_at < $3 RETURNING name";
    if !tx.any(claim, args![format!("{MARK}{domain}"), last, first]).await? {
        // Another instance has counted them.
        return Ok(());
    }
    for Count { queue, channel, unsolved, overdue } in &counts {
        for began_at in (first..=last).step_by(HOUR_MS as usize) {
            let row = values![domain, began_at, id = new_id(), queue, channel, unsolved, overdue];
            Write::insert("backlog_hour", row).run(&tx).await?;
        }
        changes::note(&tx, domain, Fact::Backlog, first..=last);
    }
    tx.commit().await
}

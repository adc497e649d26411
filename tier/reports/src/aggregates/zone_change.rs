//! Moves a domain's days and months to another time zone. They are folded again from the hours, without the facts.

use super::grouping_set::Level;
use super::state::State;
use crate::calendar::Calendar;
use crate::period::HOUR_MS;
use messages::accounts::domains;
use messages::reporting::facts::Fact;
use messages::{Db, Result, Store};

const DEFAULT_ZONE: &str = "UTC";

/// The zone that a domain's settings name, or UTC if they name none that this machine knows.
pub(super) async fn wanted_zone(db: &Db, domain: &str) -> Result<String> {
    let zone = domains::get(db, domain).await?.settings.0.time_zone;
    Ok(if Calendar::named(&zone).is_ok() { zone } else { DEFAULT_ZONE.to_owned() })
}

/// Makes every day and month of the new zone pending in which any row lies, so each row of the former zone is replaced.
/// Returns false if another writer has committed meanwhile.
pub(super) async fn change_zone(
    store: &Store,
    domain: &str,
    state: &mut State,
    zone: String,
) -> Result<bool> {
    let calendar = Calendar::named(&zone)?;
    state.zone = zone;
    state.pending.keep_only_hours();
    for fact in Fact::ALL {
        let sql = format!(
            "SELECT DISTINCT began_at / {HOUR_MS} FROM fact_sum WHERE domain = $1 AND fact = $2 ORDER BY 1"
        );
        let mut day = 0..0;
        for hour in store.all::<i64>(&sql, args![domain, fact]).await? {
            // A day may end within the hour.
            for at in [hour * HOUR_MS, (hour + 1) * HOUR_MS - 1] {
                if !day.contains(&at) {
                    day = calendar.day_around(at)?;
                    state.pending.add_day(fact, &day, &calendar, |end| end)?;
                }
            }
        }
    }
    let Some(tx) = state.begin_write(store, domain).await? else { return Ok(false) };
    tx.run("DELETE FROM sum_pending WHERE domain = $1 AND level <> $2", args![domain, Level::Hour]).await?;
    state.pending.save(&tx, domain).await?;
    tx.commit().await?;
    Ok(true)
}

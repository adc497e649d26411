//! Finds the domains whose aggregates need a round, with one statement for all of them.

use super::encoding::FORMAT;
use super::zone_change;
use messages::sql::Value;
use messages::{Result, Store};

/// Without changes, a domain's figures get this old before its agents' time is counted again.
const QUIET_MS: i64 = 10_000;

record! {
    pub struct Line { domain: String, format: i64, as_of: Option<i64>, zone: String, has_work: bool }
}

/// What the aggregates of all domains need.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Survey {
    /// The domains that need a round.
    pub busy: Vec<String>,
    /// The age of the oldest aggregates, in milliseconds.
    pub age_ms: i64,
}

impl Survey {
    /// It also declares the aggregates of domains current in which nothing has changed and nobody is signed in.
    pub async fn take(store: &Store) -> Result<Self> {
        let sql = "SELECT d.id, s.format, s.as_of, s.zone, CASE
                WHEN EXISTS (SELECT 1 FROM fact_change c WHERE c.domain = d.id) THEN 1
                WHEN EXISTS (SELECT 1 FROM sum_pending p WHERE p.domain = d.id AND p.due_at <= $1) THEN 1
                WHEN s.as_of > $2 THEN 0
                WHEN EXISTS (SELECT 1 FROM presence p WHERE p.domain = d.id AND p.ended_at IS NULL AND p.online = 1) THEN 1
                ELSE 0 END
            FROM domain d LEFT JOIN sum_state s ON s.domain = d.id ORDER BY d.id";
        let now = store.now();
        let lines: Vec<Line> = store.all(sql, args![now, now - QUIET_MS]).await?;
        let (mut survey, mut vacant) = (Self::default(), Vec::new());
        for Line { domain, format, as_of, zone, has_work } in lines {
            let age_ms = as_of.map_or(0, |as_of| now - as_of);
            survey.age_ms = survey.age_ms.max(age_ms);
            if format > FORMAT || (format == FORMAT && !has_work && age_ms < QUIET_MS) {
                continue;
            }
            let is_vacant =
                format == FORMAT && !has_work && zone == zone_change::wanted_zone(store, &domain).await?;
            if is_vacant { &mut vacant } else { &mut survey.busy }.push(domain);
        }
        if !vacant.is_empty() {
            let sql = format!(
                "UPDATE sum_state SET as_of = $1, turn = turn + 1 WHERE as_of < $1 AND domain {}",
                store.dialect.is_in("$2")
            );
            store.write(&sql, args![now, Value::array(vacant)]).await?;
        }
        Ok(survey)
    }
}

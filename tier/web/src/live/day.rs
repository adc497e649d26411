//! The live view's chart of today, compared with the same day a week before.

use super::table::{Keyed, Table};
use crate::{Problem, Result};
use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use messages::Store;
use messages::reporting::live::recent_totals::{self, AgentTally, Arrivals, QueueTally};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

const HALF_HOURS: usize = 48;

/// The segments of a queue and channel, by the local half hour in which they started.
#[derive(Debug, Clone, PartialEq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "LiveCurve")]
pub(super) struct Curve {
    pub(super) queue: String,
    channel: Channel,
    arrived: Vec<i64>,
    abandoned: Vec<i64>,
}

impl Keyed for Curve {
    fn key(&self) -> String {
        format!("{} {}", self.channel.word(), self.queue)
    }
}

#[derive(Clone, Default)]
pub(super) struct Day {
    date: Option<Date>,
    pub(super) agent_tallies: Arc<Table<AgentTally>>,
    pub(super) queue_tallies: Arc<Table<QueueTally>>,
    pub(super) curves: Arc<Table<Curve>>,
    pub(super) former_curves: Arc<Table<Curve>>,
}

impl Day {
    /// The next state. The previous day is read once. A zone that is not known counts as UTC.
    pub(super) async fn next(&self, store: &Store, domain: &str, zone: &str) -> Result<Self> {
        let zone = &TimeZone::get(zone).unwrap_or(TimeZone::UTC);
        let date = zone.to_datetime(instant(store.now())?).date();
        let today = span_of(date, zone)?;
        let former_curves = if self.date == Some(date) {
            Arc::clone(&self.former_curves)
        } else {
            let former = span_of(date.saturating_sub(1.week()), zone)?;
            self.former_curves.next(curves(recent_totals::arrivals(store, domain, former).await?, zone)?)
        };
        Ok(Self {
            date: Some(date),
            agent_tallies: self
                .agent_tallies
                .next(recent_totals::of_agents(store, domain, today.start).await?),
            queue_tallies: self
                .queue_tallies
                .next(recent_totals::of_queues(store, domain, today.start).await?),
            curves: self.curves.next(curves(recent_totals::arrivals(store, domain, today).await?, zone)?),
            former_curves,
        })
    }
}

fn instant(unix_ms: i64) -> Result<Timestamp> {
    Timestamp::from_millisecond(unix_ms).map_err(Problem::invalid)
}

fn span_of(date: Date, zone: &TimeZone) -> Result<Range<i64>> {
    let beginning = |date: Date| zone.to_timestamp(date.into()).map(Timestamp::as_millisecond);
    let next = date.saturating_add(1.day());
    Ok(beginning(date).map_err(Problem::invalid)?..beginning(next).map_err(Problem::invalid)?)
}

/// An hour that repeats at the end of summer time is added to its first occurrence.
fn curves(arrivals: Vec<Arrivals>, zone: &TimeZone) -> Result<Vec<Curve>> {
    let mut curves = BTreeMap::new();
    for Arrivals { queue, channel, began_at, arrived, abandoned } in arrivals {
        let clock = zone.to_datetime(instant(began_at)?);
        let half_hour = (clock.hour() * 2 + clock.minute() / 30) as usize;
        let curve = curves.entry((queue.clone(), channel)).or_insert_with(|| Curve {
            queue,
            channel,
            arrived: vec![0; HALF_HOURS],
            abandoned: vec![0; HALF_HOURS],
        });
        curve.arrived[half_hour] += arrived;
        curve.abandoned[half_hour] += abandoned;
    }
    Ok(curves.into_values().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The half hours of a day with one arrival in each quarter-hour.
    fn steady(date: Date, zone: &str) -> Vec<i64> {
        let zone = TimeZone::get(zone).unwrap();
        let quarter_hours = span_of(date, &zone).unwrap().step_by(recent_totals::QUARTER_HOUR_MS as usize);
        let arrivals = quarter_hours.map(|began_at| Arrivals { began_at, arrived: 1, ..Arrivals::default() });
        curves(arrivals.collect(), &zone).unwrap().remove(0).arrived
    }

    #[test]
    fn half_hours_follow_the_clocks() {
        assert_eq!(steady(Date::constant(2026, 6, 1), "Asia/Kathmandu"), [2; HALF_HOURS]);
        assert_eq!(steady(Date::constant(2026, 3, 29), "Europe/Madrid")[3..7], [2, 0, 0, 2]);
        assert_eq!(steady(Date::constant(2026, 10, 25), "Europe/Madrid")[3..7], [2, 4, 4, 2]);
    }
}

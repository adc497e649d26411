//! The live view's chart of today, compared with the same day a week before.

use super::table::{Keyed, Table};
use super::tallies::{AgentTally, QueueTally};
use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use messages::Store;
use reports::Measure;
use reports::live::{DayTotals, QueueChannel, Totals};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use web_base::{Problem, Result};

const HALF_HOURS: usize = 48;

/// Some measures of a queue and channel, by the local half hour. The queue is empty for work that had none.
#[derive(Debug, Clone, PartialEq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "LiveCurve")]
pub(super) struct Curve {
    pub(super) queue: String,
    channel: Channel,
    inbound: Vec<u64>,
    inbound_abandoned: Vec<u64>,
    arrived: Vec<u64>,
    abandoned: Vec<u64>,
}

impl Keyed for Curve {
    fn key(&self) -> String {
        format!("{} {}", self.channel.word(), self.queue)
    }
}

#[derive(Clone, Default)]
pub(super) struct Day {
    /// The day for which `former_curves` are complete.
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
        let mut is_former_complete = self.date == Some(date);
        let former_curves = if is_former_complete {
            Arc::clone(&self.former_curves)
        } else {
            let former = span_of(date.saturating_sub(1.week()), zone)?;
            is_former_complete = DayTotals::are_complete(store, domain, &former).await?;
            self.former_curves.next(curves(&DayTotals::read(store, domain, &former).await?, zone)?)
        };
        let today = DayTotals::read(store, domain, &span_of(date, zone)?).await?;
        let curves = self.curves.next(curves(&today, zone)?);
        let mut by_queue: BTreeMap<QueueChannel, Totals> = BTreeMap::new();
        for ((place, _), totals) in today.by_time {
            by_queue.entry(place).or_default().add(&totals);
        }
        let agents =
            today.by_agent.into_iter().map(|((place, agent), totals)| AgentTally::new(agent, place, &totals));
        Ok(Self {
            date: is_former_complete.then_some(date),
            agent_tallies: self.agent_tallies.next(agents),
            queue_tallies: self.queue_tallies.next(QueueTally::all(&by_queue)),
            curves,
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
fn half_hour_of(at: i64, zone: &TimeZone) -> Result<usize> {
    let clock = zone.to_datetime(instant(at)?);
    Ok((clock.hour() * 2 + clock.minute() / 30) as usize)
}

fn curves(day: &DayTotals, zone: &TimeZone) -> Result<Vec<Curve>> {
    let mut curves = BTreeMap::new();
    for ((place, began_at), totals) in &day.by_time {
        let half_hour = half_hour_of(*began_at, zone)?;
        let curve = curves.entry(place).or_insert_with(|| Curve {
            queue: place.queue.clone(),
            channel: place.channel,
            inbound: vec![0; HALF_HOURS],
            inbound_abandoned: vec![0; HALF_HOURS],
            arrived: vec![0; HALF_HOURS],
            abandoned: vec![0; HALF_HOURS],
        });
        curve.inbound[half_hour] += totals.fraction(Measure::Inbound).dividend;
        curve.inbound_abandoned[half_hour] += totals.fraction(Measure::InboundAbandoned).dividend;
        // These released fields count only the segments of queues.
        if !place.queue.is_empty() {
            curve.arrived[half_hour] += totals.fraction(Measure::Arrived).dividend;
            curve.abandoned[half_hour] += totals.fraction(Measure::Abandoned).dividend;
        }
    }
    Ok(curves.into_values().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The half hours of a day with one arrival in each quarter-hour.
    fn steady(date: Date, zone: &str) -> Vec<i64> {
        let zone = TimeZone::get(zone).unwrap();
        let mut arrivals = vec![0; HALF_HOURS];
        for at in span_of(date, &zone).unwrap().step_by(15 * 60_000) {
            arrivals[half_hour_of(at, &zone).unwrap()] += 1;
        }
        arrivals
    }

    #[test]
    fn half_hours_follow_the_clocks() {
        assert_eq!(steady(Date::constant(2026, 6, 1), "Asia/Kathmandu"), [2; HALF_HOURS]);
        assert_eq!(steady(Date::constant(2026, 3, 29), "Europe/Madrid")[3..7], [2, 0, 0, 2]);
        assert_eq!(steady(Date::constant(2026, 10, 25), "Europe/Madrid")[3..7], [2, 4, 4, 2]);
    }
}

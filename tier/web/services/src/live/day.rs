//! The live view's figures of today, and its chart, which compares them with the same day a week before.

use super::table::{Keyed, Table};
use super::tallies::{AgentTally, QueueTally, agent_key, queue_key};
use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use messages::Store;
use reports::Measure;
use reports::live::{Changed, DayTotals, PlaceTotals, QueueChannel, Totals};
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

impl Curve {
    fn new(place: &QueueChannel, totals: &PlaceTotals, zone: &TimeZone) -> Result<Self> {
        let mut curve = Self {
            queue: place.queue.clone(),
            channel: place.channel,
            inbound: vec![0; HALF_HOURS],
            inbound_abandoned: vec![0; HALF_HOURS],
            arrived: vec![0; HALF_HOURS],
            abandoned: vec![0; HALF_HOURS],
        };
        for (began_at, totals) in &totals.by_time {
            let half_hour = half_hour_of(*began_at, zone)?;
            curve.inbound[half_hour] += totals.fraction(Measure::Inbound).dividend;
            curve.inbound_abandoned[half_hour] += totals.fraction(Measure::InboundAbandoned).dividend;
            // These released fields count only the segments of queues.
            if !place.queue.is_empty() {
                curve.arrived[half_hour] += totals.fraction(Measure::Arrived).dividend;
                curve.abandoned[half_hour] += totals.fraction(Measure::Abandoned).dividend;
            }
        }
        Ok(curve)
    }
}

impl Keyed for Curve {
    fn key(&self) -> String {
        queue_key(self.channel, &self.queue)
    }
}

/// A day's part of a snapshot.
#[derive(Clone, Default)]
pub(super) struct Day {
    pub(super) agent_tallies: Arc<Table<AgentTally>>,
    pub(super) queue_tallies: Arc<Table<QueueTally>>,
    pub(super) curves: Arc<Table<Curve>>,
    pub(super) former_curves: Arc<Table<Curve>>,
}

impl Day {
    /// Builds again only the rows whose totals may have changed.
    fn next(&self, today: &DayTotals, changed: Changed, zone: &TimeZone) -> Result<Self> {
        let (mut agents, mut queues, mut curves) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        for (place, changed_agents) in changed {
            let totals = today.places.get(&place);
            let key = queue_key(place.channel, &place.queue);
            curves.insert(key.clone(), totals.map(|totals| Curve::new(&place, totals, zone)).transpose()?);
            queues.insert(key, totals.and_then(|totals| QueueTally::new(&place, &whole_day(totals))));
            for agent in changed_agents {
                let own = totals.and_then(|totals| totals.by_agent.get(&agent));
                let row = own.map(|own| AgentTally::new(&agent, &place, own));
                agents.insert(agent_key(place.channel, &place.queue, &agent), row);
            }
        }
        Ok(Self {
            agent_tallies: self.agent_tallies.with(agents),
            queue_tallies: self.queue_tallies.with(queues),
            curves: self.curves.with(curves),
            former_curves: Arc::clone(&self.former_curves),
        })
    }
}

fn whole_day(totals: &PlaceTotals) -> Totals {
    let mut whole = Totals::default();
    totals.by_time.values().for_each(|quarter| whole.add(quarter));
    whole
}

/// Today in one time zone, with the totals behind its rows.
pub(super) struct Today {
    date: Date,
    totals: DayTotals,
    has_whole_former_day: bool,
    pub(super) day: Day,
}

impl Today {
    /// Reads what has changed since an earlier reading, or all without one. A zone that is not known counts as UTC.
    pub(super) async fn read(earlier: Option<Self>, store: &Store, domain: &str, zone: &str) -> Result<Self> {
        let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
        let date = zone.to_datetime(instant(store.now())?).date();
        let (totals, mut has_whole_former_day, mut day) = match earlier.filter(|earlier| earlier.date == date)
        {
            Some(earlier) => (earlier.totals, earlier.has_whole_former_day, earlier.day),
            None => (DayTotals::new(span_of(date, &zone)?), false, Day::default()),
        };
        if !has_whole_former_day {
            let span = span_of(date.saturating_sub(1.week()), &zone)?;
            has_whole_former_day = DayTotals::are_complete(store, domain, &span).await?;
            let (former, _) = DayTotals::new(span).update(store, domain).await?;
            let curves = former.places.iter().map(|(place, totals)| Curve::new(place, totals, &zone));
            day.former_curves = day.former_curves.next(curves.collect::<Result<Vec<_>>>()?);
        }
        let (totals, changed) = totals.update(store, domain).await?;
        // The first reading of a large centre's day would hold up messages.
        let build_rows = move || {
            let day = day.next(&totals, changed, &zone)?;
            Ok(Self { date, totals, has_whole_former_day, day })
        };
        tokio::task::spawn_blocking(build_rows).await.map_err(Problem::unavailable)?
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

//! The legs of the last minutes, in memory. Aggregates cannot serve: they have only whole quarter-hours.

use super::{QueueChannel, SERIES, Totals};
use crate::aggregates::Part;
use crate::facts::{Leg, Observed, Values};
use channels::Channel;
use messages::accounts::domains::EVENTS;
use messages::sql::Value;
use messages::{Db, Result, args, leases};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Range;

/// An event is stored within this time, besides the follower's lag.
const STORED_WITHIN_MS: i64 = 5_000;
/// Each update reads this many legs again, or one in `UPDATES_PER_REVIEW` if that is more. So a small centre's are
/// always exact.
const REVIEWED_MIN: usize = 300;
const UPDATES_PER_REVIEW: usize = 100;
/// The first update reads this much at a time.
const LOADED_AT_ONCE_MS: i64 = 300_000;
/// After a longer pause it starts anew.
const PAUSE_MAX_MS: i64 = 300_000;

/// The start of a leg, and a hash of its conversation and number.
type Key = (i64, u64);

/// What a leg adds to the totals.
struct Contribution {
    /// Its number in [`RecentLegs::places`].
    place: usize,
    /// One for each of `SERIES`.
    values: Box<[Option<u32>]>,
}

/// The legs of a domain that started within some time before now.
///
/// An update reads those that have started, were answered or have ended since the last one. It also reviews a part of the
/// others, which finds the rare other changes, such as a conversation that became spam.
pub struct RecentLegs {
    period_ms: i64,
    legs: BTreeMap<Key, Contribution>,
    places: BTreeMap<QueueChannel, usize>,
    /// The last update has seen all events before this time.
    complete_until: Option<i64>,
    /// The start of the next review.
    review_from: i64,
}

impl RecentLegs {
    /// It reads nothing yet.
    #[must_use]
    pub fn new(period_ms: i64) -> Self {
        Self {
            period_ms,
            legs: BTreeMap::new(),
            places: BTreeMap::new(),
            complete_until: None,
            review_from: 0,
        }
    }

    /// Reads what has changed.
    pub async fn update(&mut self, db: &Db, domain: &str) -> Result {
        let now = db.now();
        let start = now - self.period_ms;
        let complete_until = now - leases::lag(db, EVENTS, Some(domain)).await? - STORED_WITHIN_MS;
        self.legs = self.legs.split_off(&(start, 0));
        match self.complete_until.filter(|last| (now - PAUSE_MAX_MS..now).contains(last)) {
            _ if self.complete_until.is_some() && self.legs.len() < REVIEWED_MIN => {
                self.replace(db, domain, start..i64::MAX).await?;
            }
            Some(last) => {
                self.read_changes(db, domain, start, last.min(complete_until)).await?;
                self.review(db, domain, start).await?;
            }
            None => {
                for from in (start..now).step_by(LOADED_AT_ONCE_MS as usize) {
                    let until = Some(from + LOADED_AT_ONCE_MS).filter(|until| *until < now);
                    self.replace(db, domain, from..until.unwrap_or(i64::MAX)).await?;
                }
            }
        }
        self.complete_until = Some(complete_until);
        Ok(())
    }

    async fn read_changes(&mut self, db: &Db, domain: &str, start: i64, since: i64) -> Result {
        // Each condition has its index. The last one is that of `leg_short`, which no recent leg exceeds for long.
        let conditions = [
            "f.waiting_at >= $3",
            "f.ended_at IS NULL AND f.answered_at IS NOT NULL AND f.answered_at >= $3 AND f.waiting_at + 0 BETWEEN $2 AND $3",
            "f.ended_at >= $3 AND f.ended_at - f.waiting_at <= 3600000 AND f.waiting_at + 0 BETWEEN $2 AND $3",
        ];
        let changed = self.read(db, &conditions, args![domain, start, since]).await?;
        self.legs.extend(changed);
        Ok(())
    }

    async fn review(&mut self, db: &Db, domain: &str, start: i64) -> Result {
        let from = self.review_from.max(start);
        let count = REVIEWED_MIN.max(self.legs.len() / UPDATES_PER_REVIEW);
        let until = self.legs.range((from, 0)..).nth(count).map(|((started_at, _), _)| started_at + 1);
        self.replace(db, domain, from..until.unwrap_or(i64::MAX)).await?;
        self.review_from = until.unwrap_or(0);
        Ok(())
    }

    /// Reads all legs that started within some time.
    async fn replace(&mut self, db: &Db, domain: &str, time: Range<i64>) -> Result {
        let condition = "f.waiting_at >= $2 AND f.waiting_at < $3";
        let present = self.read(db, &[condition], args![domain, time.start, time.end]).await?;
        self.legs.extract_if((time.start, 0)..(time.end, 0), |_, _| true).for_each(drop);
        self.legs.extend(present);
        Ok(())
    }

    /// The legs of the domain `$1` that meet any of some conditions.
    async fn read(
        &mut self,
        db: &Db,
        conditions: &[&str],
        parameters: Vec<Value>,
    ) -> Result<Vec<(Key, Contribution)>> {
        let select = |condition| {
            let columns = Leg::SELECTED;
            format!(
                "SELECT f.conversation, f.queue, {columns} FROM leg f WHERE f.domain = $1 AND {condition}"
            )
        };
        let sql = Vec::from_iter(conditions.iter().map(select)).join(" UNION ALL ");
        let mut legs = Vec::new();
        for ((conversation, queue), leg) in db.all::<((String, String), Leg)>(&sql, parameters).await? {
            let Some(channel) = Channel::from_word(&leg.channel) else { continue };
            let mut observed = Values::default();
            leg.observe(&mut observed);
            let narrowed = |value: u64| u32::try_from(value).unwrap_or(u32::MAX);
            let values = SERIES.iter().map(|series| observed.get(*series).map(narrowed)).collect();
            let next_place = self.places.len();
            let place = *self.places.entry(QueueChannel { queue, channel }).or_insert(next_place);
            let mut hasher = DefaultHasher::new();
            (conversation, leg.part).hash(&mut hasher);
            legs.push(((leg.waiting_at, hasher.finish()), Contribution { place, values }));
        }
        Ok(legs)
    }

    /// The totals of the legs that started from a time on.
    #[must_use]
    pub fn totals_since(&self, start: i64) -> BTreeMap<QueueChannel, Totals> {
        let mut totals: Vec<Option<Totals>> = vec![None; self.places.len()];
        for (_, Contribution { place, values }) in self.legs.range((start, 0)..) {
            let parts = values.iter().map(|value| value.map(u64::from).map(Part::single));
            totals[*place].get_or_insert_default().add_parts(parts);
        }
        self.places
            .iter()
            .filter_map(|(place, number)| Some((place.clone(), totals[*number].take()?)))
            .collect()
    }
}

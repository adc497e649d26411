//! The totals of a day that Live keeps in memory.

use crate::aggregates::draw_leg;
use crate::harness::{DOMAIN, NOW, Shop, shops};
use crate::support::{MINUTE, PastLeg, SECOND};
use messages::reporting::facts::{Fact, changes};
use messages::{DAY_MS, args};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use reports::live::{AGENT_MEASURES, Changed, DayTotals, QUEUE_MEASURES, QueueChannel};
use reports::{Fraction, Measure};
use std::collections::BTreeMap;
use std::ops::Range;

/// As in a time zone whose days do not start on the hour.
const DAY: Range<i64> = NOW + 15 * MINUTE..NOW + 15 * MINUTE + DAY_MS;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Quarter(i64),
    Agent(String),
}

type Figures = BTreeMap<(QueueChannel, Subject), BTreeMap<Measure, Fraction>>;

fn figures(day: &DayTotals) -> Figures {
    let mut figures = Figures::new();
    for (place, totals) in &day.places {
        for (at, totals) in &totals.by_time {
            figures.insert((place.clone(), Subject::Quarter(*at)), totals.fractions(QUEUE_MEASURES));
        }
        for (agent, totals) in &totals.by_agent {
            figures.insert((place.clone(), Subject::Agent(agent.clone())), totals.fractions(AGENT_MEASURES));
        }
    }
    figures
}

impl Shop {
    async fn updated(&self, day: DayTotals) -> (DayTotals, Changed) {
        self.make_rounds().await;
        day.update(&self.store, DOMAIN).await.unwrap()
    }

    async fn delete_legs(&self, time: Range<i64>) {
        let tx = self.store.begin().await.unwrap();
        let sql = "DELETE FROM leg WHERE waiting_at >= $1 AND waiting_at < $2";
        tx.run(sql, args![time.start, time.end]).await.unwrap();
        changes::note(&tx, DOMAIN, Fact::Leg, time.start..=time.end);
        tx.commit().await.unwrap();
    }
}

/// Legs come late and are deleted, while hours are folded and computed again.
#[tokio::test]
async fn updates_give_the_totals_of_a_fresh_reading_and_name_all_that_changed() {
    for (seed, shop) in (1..).zip(shops().await) {
        let mut draw = ChaCha8Rng::seed_from_u64(seed);
        let (mut day, mut removals) = (DayTotals::new(DAY), 0);
        for step in 0..60 {
            shop.clock.advance(draw.random_range(SECOND..10 * MINUTE));
            let at = draw.random_range(NOW..shop.store.now());
            if step % 5 == 4 {
                shop.delete_legs(at..at + 60 * MINUTE).await;
            } else {
                shop.add_late(PastLeg { at, ..draw_leg(&mut draw) }).await;
            }
            let former = figures(&day);
            let changed;
            (day, changed) = shop.updated(day).await;
            let present = figures(&day);
            let (fresh, _) = shop.updated(DayTotals::new(DAY)).await;
            assert_eq!(present, figures(&fresh), "seed {seed}, step {step}");
            assert!(day.places.keys().eq(fresh.places.keys()), "seed {seed}, step {step}");

            let keys = former.keys().chain(present.keys());
            for (place, subject) in keys.filter(|&key| former.get(key) != present.get(key)) {
                let agents = changed.get(place).expect("the queue and channel are named");
                if let Subject::Agent(agent) = subject {
                    assert!(agents.contains(agent), "seed {seed}, step {step}");
                }
            }
            removals += former.keys().filter(|&key| !present.contains_key(key)).count();
        }
        assert!(removals > 0, "seed {seed} has deleted nothing");
    }
}

#[tokio::test]
async fn an_update_reads_only_the_aggregates_that_changed() {
    let leg = |at: i64, agent: &str| PastLeg {
        at,
        queue: "a".into(),
        channel: "chat".into(),
        agent: agent.into(),
        handling_ms: SECOND,
        ..PastLeg::default()
    };
    for shop in shops().await {
        shop.at(50 * 60);
        shop.add_past(&[leg(DAY.start, "ana"), leg(DAY.start + MINUTE, "ben")]).await;
        let (day, changed) = shop.updated(DayTotals::new(DAY)).await;
        assert_eq!(Vec::from_iter(changed.into_values().flatten()), ["ana", "ben"]);

        shop.add_late(leg(DAY.start + MINUTE + SECOND, "eva")).await;
        let (day, changed) = shop.updated(day).await;
        assert_eq!(Vec::from_iter(changed.into_values().flatten()), ["ben", "eva"]);

        let (_, changed) = shop.updated(day).await;
        assert_eq!(changed, Changed::new());
    }
}

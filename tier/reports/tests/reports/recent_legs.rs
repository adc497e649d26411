//! The legs that Live keeps in memory.

use crate::harness::{DOMAIN, NOW, Shop, shops};
use crate::support::{MINUTE, PastLeg, SECOND};
use messages::args;
use reports::live::{QUEUE_MEASURES, RecentLegs};
use reports::{Fraction, Measure};
use std::collections::BTreeMap;

const HOUR: i64 = 60 * MINUTE;

fn leg(at: i64) -> PastLeg {
    let queue = format!("queue {}", at % 3);
    PastLeg {
        at,
        queue,
        channel: "chat".into(),
        agent: "ana".into(),
        wait_ms: SECOND,
        handling_ms: SECOND,
        ..PastLeg::default()
    }
}

async fn figures(shop: &Shop, legs: &mut RecentLegs) -> Vec<BTreeMap<Measure, Fraction>> {
    legs.update(&shop.store, DOMAIN).await.unwrap();
    let periods = [15 * MINUTE, HOUR].map(|period| legs.totals_since(shop.store.now() - period));
    periods.iter().flat_map(BTreeMap::values).map(|totals| totals.fractions(QUEUE_MEASURES)).collect()
}

async fn fresh_figures(shop: &Shop) -> Vec<BTreeMap<Measure, Fraction>> {
    figures(shop, &mut RecentLegs::new(HOUR)).await
}

#[tokio::test]
async fn updates_give_the_figures_of_a_fresh_reading() {
    for shop in shops().await {
        shop.at(3_600);
        shop.add_past(&Vec::from_iter((0..1_500).map(|number| leg(NOW + number * 2_351)))).await;
        let change = async |sql: &str| shop.store.write(sql, args![shop.store.now()]).await.unwrap();
        change("UPDATE leg SET answered_at = NULL, contact_ended_at = NULL, ended_at = NULL WHERE $1 > 0 AND waiting_at % 5 = 0").await;
        let mut legs = RecentLegs::new(HOUR);
        let mut former = figures(&shop, &mut legs).await;
        for (step, sql) in (1..).zip([
            "UPDATE leg SET waiting_at = $1, ended_at = NULL WHERE waiting_at < $1 - 3600000",
            "UPDATE leg SET answered_at = $1 WHERE answered_at IS NULL",
            "UPDATE leg SET contact_ended_at = $1, ended_at = $1 WHERE ended_at IS NULL",
        ]) {
            shop.at(3_600 + step * 60);
            change(sql).await;
            let present = figures(&shop, &mut legs).await;
            assert_eq!(present, fresh_figures(&shop).await, "{sql}");
            assert_ne!(present, std::mem::replace(&mut former, present.clone()), "{sql}");
        }

        // No time shows this change, so only the review finds it.
        change("DELETE FROM leg WHERE $1 > 0 AND waiting_at % 7 = 0").await;
        shop.at(3_900);
        let expected = fresh_figures(&shop).await;
        assert_ne!(figures(&shop, &mut legs).await, expected, "an update does not read all legs");
        for _ in 0..5 {
            figures(&shop, &mut legs).await;
        }
        assert_eq!(figures(&shop, &mut legs).await, expected);
    }
}

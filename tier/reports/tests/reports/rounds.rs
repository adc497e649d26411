//! What rounds and queries cost.

use crate::harness::{ACCOUNT, DOMAIN, NOW, Shop, draft, shops};
use crate::support::{MINUTE, PastLeg, SECOND, lines, period, query, shown, time};
use messages::accounts::domains;
use messages::reporting::facts::{Fact, changes, presence};
use messages::{DAY_MS, args, leases};
use reports::Dimension::{Agent, Day, HourOfDay, Month, Queue, Weekday};
use reports::Measure::{Arrived, BusyMs, FailedDeliveries, Handled, Messages};
use reports::aggregates::{self, Survey};
use reports::{Language, Query, Rights};
use std::time::Duration;

const HOUR: i64 = 60 * MINUTE;
const SIGN_IN: presence::Change<'_> = presence::Change { online: Some(true), presence: Some("available") };

fn leg(at: i64) -> PastLeg {
    PastLeg { at, queue: "a".into(), agent: "ana".into(), handling_ms: SECOND, ..PastLeg::default() }
}

impl Shop {
    /// Today's totals, without a round.
    async fn stored_totals(&self, measures: &[reports::Measure]) -> String {
        let (rights, query) = (Rights::whole(DOMAIN), query(measures, &[]));
        shown(&reports::run_query(&self.store, &rights, &query, Language::ENGLISH).await.unwrap().totals)
    }

    async fn rows_of_legs(&self) -> String {
        self.lines("SELECT COUNT(*) FROM fact_sum WHERE fact = 'leg' AND cut = 0").await.remove(0)
    }
}

#[tokio::test]
async fn a_round_reads_only_the_minutes_that_changed() {
    for shop in shops().await {
        change!(shop, presence::record(DOMAIN, "ana", SIGN_IN, NOW)).unwrap();
        shop.at(50 * 60 + 1);
        // Thirty in each of fifty minutes.
        shop.add_past(&(0..1_500).map(|number| leg(NOW + number * 2 * SECOND)).collect::<Vec<_>>()).await;
        assert!(shop.make_rounds().await > 1_500);
        assert_eq!(shop.make_rounds().await, 1, "the agent's status");

        shop.add_late(leg(NOW + 7 * MINUTE + SECOND)).await;
        assert_eq!(
            shop.make_rounds().await,
            31 + 32 + 1,
            "a minute of legs, its agents' time, and the present"
        );
        assert_eq!(shop.stored_totals(&[Handled, BusyMs]).await, "1501 1501000");
        assert_eq!(shop.rows_of_legs().await, "50");

        shop.at(2 * 3_600 + 1);
        assert!(shop.make_rounds().await < 5, "an hour is folded without its facts");
        assert_eq!(shop.stored_totals(&[Handled, BusyMs]).await, "1501 1501000");
        assert_eq!(shop.rows_of_legs().await, "1");

        // The first late change of a busy hour reads all of it, and the next ones do not.
        let note = async |at| {
            let tx = shop.store.begin().await.unwrap();
            changes::note(&tx, DOMAIN, Fact::Leg, at..=at);
            tx.commit().await.unwrap();
            shop.make_rounds().await
        };
        assert_eq!((note(NOW).await, note(NOW + MINUTE).await), (1_501 + 1, 30 + 1));
        shop.at(3 * 3_600);
        shop.assert_aggregates_equal_rebuilt_ones().await;
        assert_eq!(shop.rows_of_legs().await, "1");
    }
}

#[tokio::test]
async fn facts_of_one_millisecond_may_exceed_a_batch() {
    let shop = Shop::on_sqlite().await;
    let times = std::iter::repeat_n(NOW - HOUR, 10_001).chain([NOW - HOUR - 1, NOW - HOUR + 1]);
    shop.add_past(&times.map(leg).collect::<Vec<_>>()).await;
    assert_eq!(shop.totals(&[Arrived]).await, "10003");
}

#[tokio::test]
async fn a_year_is_read_from_months_and_days_in_the_domains_zone() {
    let shop = Shop::on_sqlite().await;
    let start = time("2026-01-01T00:00+05:30");
    shop.add_past(&(0..365 * 4).map(|number| leg(start + number * 6 * HOUR)).collect::<Vec<_>>()).await;
    let supervisor = Rights { queues: Some(vec!["a".into()]), ..Rights::whole(DOMAIN) };
    let year = |groupings| Query {
        period: period("2026-01-01", "2026-12-31", "Asia/Kolkata"),
        ..query(&[Arrived], groupings)
    };
    let queries =
        [year(&[]), year(&[Month, Queue]), year(&[Agent]), year(&[Weekday, HourOfDay]), year(&[Day])];
    let ask_all = async || {
        let (mut rows, mut results) = (Vec::new(), Vec::new());
        for query in &queries {
            results.push(lines(&shop.ask_as(&supervisor, query).await));
            rows.push(reports::cost_of_query(&shop.store, &supervisor, query).await.unwrap().rows);
        }
        (rows, results)
    };
    let (rows, in_utc) = ask_all().await;
    assert_eq!(rows[3..], [365 * 4; 2]);
    shop.set_zone("Asia/Kolkata").await;
    assert_eq!(shop.make_rounds().await, 0, "days and months are made without the facts");
    assert_eq!(ask_all().await, (vec![12, 12, 12, 12, 365], in_utc));

    // A late change counts at once: its month is read by days and its day by hours, until they are folded again.
    shop.add_late(leg(start + 40 * DAY_MS + 6 * HOUR)).await;
    for (rows, wait_ms) in [(11 + 27 + 5, 11 * MINUTE), (12, 0)] {
        shop.make_rounds().await;
        let result =
            reports::run_query(&shop.store, &supervisor, &queries[0], Language::ENGLISH).await.unwrap();
        let cost = reports::cost_of_query(&shop.store, &supervisor, &queries[0]).await.unwrap();
        assert_eq!((shown(&result.totals), cost.rows), ("1461".to_owned(), rows));
        shop.clock.advance(wait_ms);
    }
}

#[tokio::test]
async fn a_domain_refuses_an_unknown_zone() {
    let shop = Shop::on_sqlite().await;
    let settings = domains::Settings { time_zone: "Madrid".into(), ..Default::default() };
    let refusal = change!(shop, domains::configure(DOMAIN, settings)).unwrap_err().to_string();
    assert!(refusal.contains("is not a time zone"), "{refusal}");
}

#[tokio::test]
async fn only_domains_with_work_get_a_round() {
    for shop in shops().await {
        let is_busy = async |seconds| {
            shop.at(seconds);
            let is_busy = Survey::take(&shop.store).await.unwrap().busy == [DOMAIN];
            if is_busy {
                shop.make_rounds().await;
            }
            is_busy
        };
        assert!(is_busy(0).await, "it has no aggregates");
        assert!(!is_busy(2).await && !is_busy(60).await);
        assert_eq!(Survey::take(&shop.store).await.unwrap().age_ms, 0);

        shop.write("one", draft("hello")).await;
        assert!(is_busy(61).await && !is_busy(80).await);
        assert!(is_busy(2 * 3_600).await && !is_busy(3 * 3_600).await, "the hour is folded");

        shop.set_zone("Europe/Madrid").await;
        assert!(is_busy(3 * 3_600 + 10).await && !is_busy(4 * 3_600).await);

        change!(shop, presence::record(DOMAIN, "ana", SIGN_IN, shop.store.now())).unwrap();
        assert!(is_busy(4 * 3_600).await && !is_busy(4 * 3_600 + 9).await && is_busy(4 * 3_600 + 10).await);
    }
}

#[tokio::test]
async fn the_background_job_counts_a_message_and_then_gives_up_its_lease() {
    let shop = Shop::on_sqlite().await;
    shop.write("one", draft("hello")).await;
    let store = shop.store.clone();
    let job = tokio::spawn(async move { aggregates::keep_up(&store, drop).await });
    let is_done = async || {
        shop.stored_totals(&[Messages]).await == "1"
            && !leases::free(&shop.store, "sums").await.unwrap().is_empty()
    };
    let wait = async {
        while !is_done().await {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), wait).await.unwrap();
    job.abort();
}

#[tokio::test]
async fn a_change_reaches_the_messages_that_a_conversation_has_left_in_another_domain() {
    for shop in shops().await {
        let thread = shop.write("one", draft("hello")).await;
        assert_eq!(shop.totals(&[FailedDeliveries]).await, "0");
        let tx = shop.store.begin().await.unwrap();
        domains::add(&tx, "dom_2", ACCOUNT, "Other").await.unwrap();
        tx.run("UPDATE traffic SET failure = 'filtered'", args![]).await.unwrap();
        let sql = "INSERT INTO fact_change (domain, id, fact, first_at, last_at, conversations)
            VALUES ('dom_2', 'moved', 'traffic', 0, 0, $1)";
        tx.run(sql, args![thread.conversation]).await.unwrap();
        tx.commit().await.unwrap();
        aggregates::catch_up(&shop.store, "dom_2").await.unwrap();
        assert_eq!(shop.totals(&[FailedDeliveries]).await, "1");
    }
}

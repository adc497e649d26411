use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use crate::support::{MINUTE, PastLeg, SECOND, filter, lines, period, query, shown, time};
use jiff::Timestamp;
use messages::DAY_MS;
use messages::conversations::agent_actions;
use messages::reporting::facts;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use reports::Dimension::{self, *};
use reports::Measure::{self, *};
use reports::{Language, Query, Rights, aggregates};
use std::collections::BTreeMap;

const MEASURES: [Measure; 7] =
    [Arrived, Answered, ServiceLevel, WaitMeanMs, WaitP90Ms, WaitMaxMs, HandlingMeanMs];
const ZONES: [&str; 5] = ["UTC", "Europe/Madrid", "Asia/Kathmandu", "America/St_Johns", "Pacific/Auckland"];
const DIMENSIONS: [Dimension; 9] = [Day, Month, Weekday, HourOfDay, Queue, Agent, Channel, Disposition, Tag];

/// Waits are whole seconds up to 100, which histograms keep exactly.
pub fn draw_leg(draw: &mut ChaCha8Rng) -> PastLeg {
    let mut among = |words: &[&str]| (*words.choose(draw).unwrap()).to_owned();
    PastLeg {
        queue: among(&["a", "b", "c"]),
        agent: among(&["", "ana", "ben", "eva"]),
        channel: among(&["chat", "email"]),
        disposition: among(&["", "sold"]),
        tags: among(&["", "", "x", "y", "x y"]).split_whitespace().map(str::to_owned).collect(),
        at: time("2026-10-24T00:00Z") + draw.random_range(0..10 * DAY_MS),
        wait_ms: draw.random_range(0..=100) * SECOND,
        handling_ms: draw.random_range(0..90 * MINUTE),
        target_ms: draw.random_bool(0.9).then_some(20 * SECOND),
    }
}

fn ids_of(leg: &PastLeg, dimension: Dimension, zone: &str) -> Vec<String> {
    let local = Timestamp::from_millisecond(leg.at).unwrap().in_tz(zone).unwrap();
    let beginning = |day: &jiff::Zoned| day.start_of_day().unwrap().strftime("%FT%T%:z").to_string();
    vec![match dimension {
        Day => beginning(&local),
        Month => beginning(&local.first_of_month().unwrap()),
        Weekday => local.strftime("%u").to_string(),
        HourOfDay => local.hour().to_string(),
        Queue => leg.queue.clone(),
        Agent => leg.agent.clone(),
        Channel => leg.channel.clone(),
        Disposition => leg.disposition.clone(),
        _ if leg.tags.is_empty() => String::new(),
        _ => return leg.tags.clone(),
    }]
}

/// [`MEASURES`], counted plainly.
fn figures(legs: &[&PastLeg]) -> String {
    let mean = |values: Vec<i64>| {
        (!values.is_empty()).then(|| values.iter().sum::<i64>() as f64 / values.len() as f64)
    };
    let answered = || legs.iter().filter(|leg| !leg.agent.is_empty());
    let in_time = |leg: &&PastLeg| Some(i64::from(leg.wait_ms <= leg.target_ms? && !leg.agent.is_empty()));
    let mut waits: Vec<i64> = legs.iter().map(|leg| leg.wait_ms).collect();
    waits.sort_unstable();
    shown(&[
        Some(legs.len() as f64),
        Some(answered().count() as f64),
        mean(legs.iter().filter_map(in_time).collect()),
        mean(waits.clone()),
        waits.get((waits.len() * 9).div_ceil(10).saturating_sub(1)).map(|ms| *ms as f64),
        waits.last().map(|ms| *ms as f64),
        mean(answered().map(|leg| leg.handling_ms).collect()),
    ])
}

fn draw_query(draw: &mut ChaCha8Rng, legs: &[PastLeg]) -> Query {
    let (zone, count) = (*ZONES.choose(draw).unwrap(), draw.random_range(0..=3));
    let dimensions: Vec<Dimension> = DIMENSIONS.sample(draw, count).copied().collect();
    let (groupings, filtered) = dimensions.split_at(draw.random_range(0..=count));
    let mut query = query(&MEASURES, groupings);
    let (from, to) = (draw.random_range(23..=28), draw.random_range(1..=4));
    query.period = period(&format!("2026-10-{from}"), &format!("2026-11-0{to}"), zone);
    for dimension in filtered {
        let ids: Vec<String> = legs.sample(draw, 2).flat_map(|leg| ids_of(leg, *dimension, zone)).collect();
        query.filters.push(filter(*dimension, &ids.iter().map(String::as_str).collect::<Vec<_>>()));
    }
    query
}

async fn compare(shop: &Shop, legs: &[PastLeg], query: &Query) {
    let ids = |leg, dimension| ids_of(leg, dimension, &query.period.zone);
    let during = query.period.range().unwrap();
    let is_kept =
        |leg| query.filters.iter().all(|it| ids(leg, it.dimension).iter().any(|id| it.values.contains(id)));
    let kept: Vec<&PastLeg> = legs.iter().filter(|leg| during.contains(&leg.at) && is_kept(leg)).collect();
    let mut groups: BTreeMap<Vec<String>, Vec<&PastLeg>> = BTreeMap::new();
    for leg in &kept {
        let mut combinations = vec![Vec::new()];
        for own in query.groupings.iter().map(|dimension| ids(leg, *dimension)) {
            let extended = |keys: &Vec<String>| {
                own.iter().map(|id| [&keys[..], std::slice::from_ref(id)].concat()).collect::<Vec<_>>()
            };
            combinations = combinations.iter().flat_map(extended).collect();
        }
        for keys in combinations.into_iter().filter(|keys| !keys.is_empty()) {
            groups.entry(keys).or_default().push(leg);
        }
    }
    let mut expected: Vec<String> =
        groups.iter().map(|(ids, legs)| format!("{}: {}", ids.join(" "), figures(legs))).collect();
    let result =
        reports::run_query(&shop.store, &Rights::whole(DOMAIN), query, Language::ENGLISH).await.unwrap();
    let mut rows = lines(&result);
    rows.retain(|line| !line.contains(": 0 0 "));
    rows.sort();
    expected.sort();
    assert_eq!((rows, shown(&result.totals)), (expected, figures(&kept)), "{query:?}");
}

#[tokio::test]
async fn every_grouping_set_equals_a_plain_count_of_the_facts() {
    for (seed, shop) in (1..).zip(shops().await) {
        println!("seed {seed}");
        let draw = &mut ChaCha8Rng::seed_from_u64(seed);
        shop.set_zone(ZONES[seed as usize]).await;
        let legs: Vec<PastLeg> = (0..600).map(|_| draw_leg(draw)).collect();
        // The last of them change single hours of days that have aggregates already.
        for batch in [&legs[..590]].into_iter().chain(legs[590..].chunks(1)) {
            shop.add_past(batch).await;
            aggregates::catch_up(&shop.store, DOMAIN).await.unwrap();
        }
        for _ in 0..120 {
            compare(&shop, &legs, &draw_query(draw, &legs)).await;
        }
        shop.assert_aggregates_equal_rebuilt_ones().await;
    }
}

#[tokio::test]
async fn results_are_incomplete_during_a_rebuild_and_aggregates_expire_with_their_facts() {
    let shop = Shop::on_sqlite().await;
    shop.add_past(&[3, 2, 1].map(|days| PastLeg { at: NOW - days * DAY_MS, ..PastLeg::default() })).await;
    let days = Query { period: period("2027-01-12", "2027-01-14", "UTC"), ..query(&[Arrived], &[Day]) };
    let ask = async |rows_max| {
        reports::run_query_within(&shop.store, &Rights::whole(DOMAIN), &days, Language::ENGLISH, rows_max)
            .await
            .unwrap()
    };
    while aggregates::advance(&shop.store, DOMAIN).await.unwrap().progress == aggregates::Progress::Behind {
        let result = ask(3).await;
        assert!(!result.is_complete || shown(&result.totals) == "3");
    }
    let result = ask(2).await;
    assert_eq!(
        (result.is_complete, result.is_truncated, result.rows.len(), result.as_of),
        (true, true, 2, NOW)
    );
    assert_eq!(shown(&result.totals), "3");

    facts::expire(&shop.store, DOMAIN, NOW - DAY_MS).await.unwrap();
    assert_eq!(shown(&shop.ask(&days).await.totals), "1");
    shop.assert_aggregates_equal_rebuilt_ones().await;
}

#[tokio::test]
async fn a_change_that_commits_after_later_ones_is_counted() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let thread = shop.assigned("one", "hello").await;
    let mut slow = shop.store.begin().await.unwrap();
    agent_actions::answer(&mut slow, &thread.conversation, "ana", draft("yes")).await.unwrap();
    shop.at(7_200);
    shop.write("two", draft("hello")).await;
    assert_eq!(shop.totals(&[Messages]).await, "2");
    slow.commit().await.unwrap();
    assert_eq!(shop.totals(&[Messages]).await, "3");
}

#[tokio::test]
async fn two_concurrent_writers_leave_the_same_aggregates_as_one() {
    let shop = Shop::on_sqlite().await;
    let draw = &mut ChaCha8Rng::seed_from_u64(3);
    let legs: Vec<PastLeg> = (0..100).map(|_| draw_leg(draw)).collect();
    let write = async |legs: &[PastLeg]| {
        for batch in legs.chunks(10) {
            shop.add_past(batch).await;
            aggregates::catch_up(&shop.store, DOMAIN).await.unwrap();
        }
    };
    tokio::join!(write(&legs[..50]), write(&legs[50..]));
    shop.assert_aggregates_equal_rebuilt_ones().await;
}

#[tokio::test]
async fn an_hour_that_is_read_in_slices_equals_a_plain_count() {
    let (shop, draw) = (Shop::on_sqlite().await, &mut ChaCha8Rng::seed_from_u64(7));
    let hour = time("2026-10-30T10:00Z");
    let in_hour = |leg: PastLeg| PastLeg { at: hour + leg.at % (60 * MINUTE), handling_ms: SECOND, ..leg };
    let legs: Vec<PastLeg> = (0..10_500).map(|_| draw_leg(draw)).map(in_hour).collect();
    shop.add_past(&legs).await;
    aggregates::catch_up(&shop.store, DOMAIN).await.unwrap();
    // Kathmandu's hours start at a quarter past, so they split the slices.
    for (zone, groupings) in [("UTC", [Day, Agent]), ("Asia/Kathmandu", [HourOfDay, Queue])] {
        let mut query = query(&MEASURES, &groupings);
        query.period = period("2026-10-28", "2026-11-01", zone);
        compare(&shop, &legs, &query).await;
    }
}

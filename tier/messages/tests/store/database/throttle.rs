//! The rate limits that instances share.

use crate::harness::{DOMAIN, NOW, Shop, shops};
use automations::{AttemptResult, LoggedRequest, Outcome, Service, ShownRequest};
use messages::base::jobs::failures::{self, Selection};
use messages::base::jobs::throttle::{self, Rate, Throttle};
use messages::base::jobs::{self, Limits, Place};
use messages::delivery::outbox::{Job, Task};
use serde_json::json;

const LANE: &str = "test";
const LIMITS: Limits =
    Limits { places: 64, per_account: 64, per_destination: 8, lease_ms: 20_000, is_throttled: true };

async fn backlog(shop: &Shop, destination: &str, count: i64, rate: Rate, connections: i64) {
    let place = Place {
        lane: LANE.into(),
        domain: DOMAIN.into(),
        destination: destination.into(),
        ..Place::default()
    };
    let mut tx = shop.store.begin().await.unwrap();
    throttle::set(&tx, LANE, destination, Throttle { rate, connections }).await.unwrap();
    for number in 0..count {
        jobs::push(&mut tx, &place, &Task::Send(number), None).await.unwrap();
    }
    tx.commit().await.unwrap();
}

/// Three instances take at the same time, until none gets a job.
async fn take(shop: &Shop) -> Vec<Job> {
    let instance = async || jobs::take::<Task>(&shop.store, LANE, &LIMITS, &[]).await.unwrap();
    let mut taken = Vec::new();
    loop {
        let batches: [Vec<Job>; 3] = tokio::join!(instance(), instance(), instance()).into();
        if batches.iter().all(Vec::is_empty) {
            return taken;
        }
        taken.extend(batches.concat());
    }
}

#[tokio::test]
async fn instances_share_the_connections_and_a_dead_one_frees_its_own() {
    for shop in shops().await {
        backlog(&shop, "mailbox", 80, Rate::per_minute(6_000), 2).await;
        for _ in 0..20 {
            let running = take(&shop).await;
            assert_eq!(running.len(), 2);
            for job in &running {
                change!(shop, jobs::finish(job)).unwrap();
            }
        }
        assert_eq!(take(&shop).await.len(), 2);
        shop.clock.advance(LIMITS.lease_ms - 1);
        assert_eq!(take(&shop).await.len(), 0);
        shop.clock.advance(1);
        assert_eq!(take(&shop).await.len(), 2);
    }
}

#[tokio::test]
async fn instances_share_evenly_spaced_turns() {
    for shop in shops().await {
        backlog(&shop, "number", 40, Rate::per_second(4), 100).await;
        let mut turns = Vec::new();
        for _ in 0..3 {
            turns.extend(take(&shop).await.iter().map(|job| job.turn_at.unwrap() - NOW));
            shop.clock.advance(throttle::LOOK_AHEAD_MS);
        }
        turns.sort_unstable();
        assert_eq!(turns, [0, 250, 500, 750, 1_000, 1_250, 1_500]);
    }
}

#[tokio::test]
async fn a_job_pays_for_the_turns_that_it_has_used() {
    for shop in shops().await {
        backlog(&shop, "desk", 40, Rate::per_minute(30), 100).await;
        let burst = take(&shop).await;
        assert_eq!(burst.len(), 5);
        for (turns_used, next) in [(1, 2), (0, 3), (3, 0)] {
            change!(shop, throttle::correct(&burst[0].place, turns_used)).unwrap();
            shop.clock.advance(4_000);
            assert_eq!(take(&shop).await.len(), next, "after {turns_used} turns");
        }
    }
}

#[tokio::test]
async fn a_backlog_is_reported_and_holds_up_no_other_destination() {
    for shop in shops().await {
        backlog(&shop, "slow", 50, Rate::per_minute(1), 9).await;
        shop.clock.advance(1_000_000);
        backlog(&shop, "fast", 3, Rate::per_minute(600), 9).await;
        assert_eq!(take(&shop).await.len(), 4);
        assert_eq!(throttle::backlogged(&shop.store).await.unwrap(), ["slow"]);
        backlog(&shop, "slow", 0, Rate::per_minute(600), 100).await;
        assert_eq!(take(&shop).await.len(), 49, "a higher rate applies at once");
        assert!(throttle::backlogged(&shop.store).await.unwrap().is_empty());
    }
}

#[tokio::test]
async fn only_its_own_domain_ends_a_pause_early() {
    for shop in shops().await {
        backlog(&shop, "number", 3, Rate::per_minute(600), 9).await;
        change!(shop, throttle::pause("number", NOW + 60_000)).unwrap();
        for (domain, expected) in [("dom_2", 0), (DOMAIN, 3)] {
            failures::retry_now(&shop.store, Selection { domain, ..Selection::default() }).await.unwrap();
            assert_eq!(take(&shop).await.len(), expected, "{domain}");
        }
    }
}

#[test]
fn typed_limits_replace_the_defaults_of_the_sending_server() {
    for (host, per_minute, expected) in [
        ("smtp.office365.com", json!(null), Some(24)),
        (" SMTP.gmail.com", json!(""), Some(20)),
        ("email-smtp.eu-west-1.amazonaws.com", json!(null), Some(50)),
        ("smtp.office365.com", json!(29), Some(29)),
        ("mail.shop.test", json!(0), None),
        ("mail.shop.test", json!(2_000_000), None),
    ] {
        let typed = json!({ "from": "help@shop.test", "smtp_host": host, "per_minute": per_minute });
        let settings = Service::Mail.check(typed.as_object().unwrap()).ok();
        let rate = settings.map(|settings| Service::Mail.throttle(&settings).rate);
        assert_eq!(rate, expected.map(Rate::per_minute), "{typed}");
    }
}

#[test]
fn an_action_with_many_requests_counts_as_several() {
    for (methods, turns) in [("", 1), ("GET PUT", 1), ("GET GET GET PUT", 2), ("POST POST PUT", 3)] {
        let exchange = |method: &str| LoggedRequest {
            request: ShownRequest { method: method.into(), ..ShownRequest::default() },
            ..LoggedRequest::default()
        };
        let exchanges = methods.split_whitespace().map(exchange).collect();
        assert_eq!(
            AttemptResult { outcome: Outcome::Done { link: None }, exchanges }.turns(),
            turns,
            "{methods}"
        );
    }
}

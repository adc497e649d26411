//! The queue of planning jobs, and the ways in which an attempt ends.

use crate::harness::{DOMAIN, Shop, shops};
use messages::base::due_work;
use messages::organisation::area::Area;
use messages::sql::Json;
use messages::{Error, Result};
use std::fmt::Debug;
use std::future::{pending, ready};
use std::time::Duration;
use tokio::time::{sleep, timeout};
use workforce::jobs::{self, Attempt, Failure, Job, Owner, Payload, State};

const KIND: &str = "sum";
const AMPLE_TIME: Duration = Duration::from_secs(20);

fn owner(account: &str, user: &str) -> Owner {
    Owner { account: account.into(), domain: DOMAIN.into(), user: user.into(), area: Json(Area::whole()) }
}

fn ana() -> Owner {
    owner("north", "ana")
}

async fn add(shop: &Shop, owner: &Owner) -> Result<Job> {
    shop.clock.advance(1);
    jobs::add(&shop.store, owner, KIND, Payload::of_request(&[1, 2])?).await
}

async fn take(shop: &Shop) -> Option<Attempt> {
    shop.clock.advance(1);
    Attempt::take(&shop.store, &[KIND], &[]).await.unwrap()
}

async fn start(shop: &Shop) -> Attempt {
    add(shop, &ana()).await.unwrap();
    take(shop).await.unwrap()
}

async fn succeed(shop: &Shop, attempt: &Attempt) {
    let work = ready(Ok(Payload::of_result(&3).unwrap()));
    attempt.run(&shop.store, work, AMPLE_TIME, pending()).await.unwrap();
}

async fn get(shop: &Shop, id: &str) -> Job {
    jobs::get(&shop.store, &ana(), id).await.unwrap()
}

async fn failure_code(shop: &Shop, id: &str) -> String {
    get(shop, id).await.failure.0.unwrap().code
}

fn refusal(result: Result<impl Debug>) -> &'static str {
    match result.unwrap_err() {
        Error::Conflict(wording) | Error::Invalid(wording) => wording.code,
        Error::Unknown(_) => "unknown",
        other => panic!("{other}"),
    }
}

#[tokio::test]
async fn only_its_owner_reads_a_result_and_only_until_it_expires() {
    for shop in shops().await {
        let store = &shop.store;
        let Job { id, .. } = add(&shop, &ana()).await.unwrap();
        assert!(due_work::read(store).await.unwrap().has_planning_jobs);
        assert!(Attempt::take(store, &["other"], &[]).await.unwrap().is_none());
        assert_eq!(refusal(jobs::result(store, &ana(), KIND, &id).await), "calculation_without_result");
        succeed(&shop, &take(&shop).await.unwrap()).await;
        assert_eq!(jobs::cancel(store, &ana(), &id).await.unwrap().state, State::Done);
        assert_eq!(jobs::result(store, &ana(), KIND, &id).await.unwrap().decode().await, Ok(3));

        for other in [owner("north", "ben"), owner("south", "ana"), Owner { domain: "dom_2".into(), ..ana() }]
        {
            assert_eq!(refusal(jobs::result(store, &other, KIND, &id).await), "unknown");
            assert_eq!(refusal(jobs::cancel(store, &other, &id).await), "unknown");
            assert_eq!(jobs::list(store, &other, "").await.unwrap(), []);
        }
        let limited =
            Owner { area: Json(Area { queues: vec!["queue_1_1".into()], ..Area::default() }), ..ana() };
        assert_eq!(refusal(jobs::result(store, &limited, KIND, &id).await), "calculation_beyond_rights");

        let never_taken = add(&shop, &ana()).await.unwrap();
        shop.clock.advance(jobs::KEPT_MS);
        jobs::expire(store).await.unwrap();
        assert_eq!(refusal(jobs::get(store, &ana(), &id).await), "unknown");
        assert_eq!(failure_code(&shop, &never_taken.id).await, "calculation_without_worker");
        assert!(!due_work::read(store).await.unwrap().has_planning_jobs);
    }
}

#[tokio::test]
async fn an_account_that_fills_its_queue_takes_turns_with_the_others() {
    for shop in shops().await {
        for number in 0..jobs::UNFINISHED_PER_ACCOUNT_MAX {
            let user = number / jobs::UNFINISHED_PER_USER_MAX;
            add(&shop, &owner("north", &user.to_string())).await.unwrap();
        }
        assert_eq!(refusal(add(&shop, &owner("north", "0")).await), "calculations_of_user");
        assert_eq!(refusal(add(&shop, &ana()).await), "calculations_of_account");
        for _ in 0..3 {
            add(&shop, &owner("south", "ben")).await.unwrap();
        }
        // The third job keeps running, so the other account then gets two turns.
        for (account, ends) in
            [("north", true), ("south", true), ("north", false), ("south", true), ("south", true)]
        {
            let attempt = take(&shop).await.unwrap();
            assert_eq!(attempt.owner.account, account);
            if ends {
                succeed(&shop, &attempt).await;
            }
        }
    }
}

#[tokio::test]
async fn a_spare_worker_waits_for_an_account_that_has_none() {
    for shop in shops().await {
        let busy = ["north".to_owned()];
        add(&shop, &ana()).await.unwrap();
        assert!(Attempt::take(&shop.store, &[KIND], &busy).await.unwrap().is_none());
        add(&shop, &owner("south", "ben")).await.unwrap();
        assert_eq!(Attempt::take(&shop.store, &[KIND], &busy).await.unwrap().unwrap().owner.account, "south");
    }
}

#[tokio::test]
async fn a_job_survives_any_number_of_shutdowns_but_only_one_crash() {
    for shop in shops().await {
        let mut attempt = start(&shop).await;
        for _ in 0..=jobs::ATTEMPTS_MAX {
            attempt.run(&shop.store, pending(), AMPLE_TIME, ready(())).await.unwrap();
            attempt = take(&shop).await.unwrap();
        }
        assert!(take(&shop).await.is_none());
        shop.clock.advance(jobs::LEASE_MS);
        let successor = take(&shop).await.unwrap();
        succeed(&shop, &attempt).await;
        assert_eq!(get(&shop, &attempt.id).await.state, State::Running, "the first worker has lost it");
        succeed(&shop, &successor).await;
        assert_eq!(get(&shop, &attempt.id).await.state, State::Done);

        let mut crashing = start(&shop).await;
        for _ in 0..jobs::ATTEMPTS_MAX {
            shop.clock.advance(jobs::LEASE_MS);
            crashing = take(&shop).await.unwrap();
        }
        succeed(&shop, &crashing).await;
        assert_eq!(failure_code(&shop, &crashing.id).await, "calculation_interrupted");
    }
}

#[tokio::test]
async fn a_job_shows_its_progress_and_cancelling_stops_its_thread() {
    for shop in shops().await {
        let attempt = start(&shop).await;
        let shared = attempt.progress.clone();
        let (on_stop, stopped) = tokio::sync::oneshot::channel();
        let calculation = jobs::calculate(
            move |done| shared.report(done),
            |progress| {
                while progress.report(0.5).is_ok() {
                    std::thread::sleep(Duration::from_millis(10));
                }
                on_stop.send(()).unwrap();
                Payload::default()
            },
        );
        let run =
            attempt.run(&shop.store, async { Ok(calculation.await.unwrap()) }, 2 * AMPLE_TIME, pending());
        let cancel = async {
            while get(&shop, &attempt.id).await.percent != 50 {
                sleep(Duration::from_millis(50)).await;
            }
            jobs::cancel(&shop.store, &ana(), &attempt.id).await
        };
        timeout(AMPLE_TIME, futures::future::try_join(run, cancel)).await.unwrap().unwrap();
        timeout(AMPLE_TIME, stopped).await.unwrap().unwrap();
        assert_eq!(get(&shop, &attempt.id).await.state, State::Cancelled);
    }
}

#[tokio::test]
async fn a_panic_or_a_time_limit_fails_the_job() {
    async fn panics() -> std::result::Result<Payload, Failure> {
        panic!("a bug while loading")
    }
    let shop = Shop::on_sqlite().await;
    let slow = start(&shop).await;
    slow.run(&shop.store, pending(), Duration::from_millis(1), pending()).await.unwrap();
    assert_eq!(failure_code(&shop, &slow.id).await, "calculation_too_slow");

    let faulty = start(&shop).await;
    faulty.run(&shop.store, panics(), AMPLE_TIME, pending()).await.unwrap();
    assert_eq!(failure_code(&shop, &faulty.id).await, "calculation_internal_error");
    let calculated: Result = jobs::calculate(drop, |_| panic!("a bug while calculating")).await;
    assert_eq!(refusal(calculated), "calculation_internal_error");
}

#[tokio::test]
async fn the_number_and_the_size_of_stored_jobs_are_limited() {
    let shop = Shop::on_sqlite().await;
    let running = start(&shop).await;
    for _ in 0..jobs::KEPT_PER_KIND_MAX + 2 {
        succeed(&shop, &start(&shop).await).await;
    }
    let kept = jobs::list(&shop.store, &ana(), KIND).await.unwrap();
    assert_eq!(kept[jobs::KEPT_PER_KIND_MAX..], [get(&shop, &running.id).await]);
    assert_eq!(refusal(Payload::of_request(&"x".repeat(2 << 20))), "calculation_too_large");
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn only_the_thread_of_a_calculation_has_a_lower_priority() {
    let nice = || rustix::process::getpriority_process(None).unwrap();
    let before = nice();
    assert_eq!(jobs::calculate(drop, move |_| nice()).await, Ok((before + 10).min(19)));
    assert_eq!(nice(), before);
}

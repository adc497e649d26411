//! A seeded simulation of the write path: several instances work on one thread, on calls, or on agents' statuses, on
//! simulated time.
//!
//! The instances run the product's own code. Their database delays statements, loses and delays signals, and loses the
//! responses to commits. Instances restart, and their clocks jump. [`model`] checks the outcome.
//!
//! `WRITE_PATH_SEEDS=1000` runs that many seeds, and `WRITE_PATH_SEED=7` repeats one.

mod actors;
mod calls;
mod database;
mod model;
mod new_cases;
mod statuses;
mod world;

use std::panic::AssertUnwindSafe;
use std::path::Path;
use std::time::Duration;
use tokio::time::timeout;
use world::World;

const SEEDS: u64 = 12;
const SIMULATED_TIME_MAX: Duration = Duration::from_secs(90);

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap_or_else(|_| panic!("{name} must be a number")))
}

fn seeds() -> std::ops::Range<u64> {
    variable("WRITE_PATH_SEED")
        .map_or(0..variable("WRITE_PATH_SEEDS").unwrap_or(SEEDS), |seed| seed..seed + 1)
}

async fn one_thread(world: &World) {
    actors::run_all(world).await;
    model::check(world).await;
}

/// Runs one seed of a story on a copy of the template, and returns what happened.
fn run(template: &Path, seed: u64, story: impl AsyncFn(&World)) -> Vec<String> {
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
    let simulate = async {
        let world = World::new(template, seed).await;
        timeout(SIMULATED_TIME_MAX, story(&world)).await.expect("a request never gets an outcome");
        world.trace()
    };
    std::panic::catch_unwind(AssertUnwindSafe(|| runtime.block_on(simulate)))
        .unwrap_or_else(|_| panic!("the simulation has failed: repeat it with WRITE_PATH_SEED={seed}"))
}

#[test]
fn instances_that_share_a_thread_agree_with_a_plain_model() {
    let template = world::template();
    for seed in seeds() {
        run(template.path(), seed, one_thread);
    }
}

#[test]
fn a_lost_commit_keeps_no_later_customer_from_getting_a_case() {
    let template = world::template();
    let trace: Vec<_> = seeds().flat_map(|seed| run(template.path(), seed, new_cases::run_all)).collect();
    assert!(trace.iter().any(|line| line.contains("response is lost")));
}

#[test]
fn each_step_of_a_call_is_stored_once() {
    let template = world::template();
    for seed in seeds() {
        run(template.path(), seed, calls::run_all);
    }
}

#[test]
fn every_instance_learns_each_status_and_its_span_is_stored_once() {
    let template = world::template();
    for seed in seeds() {
        run(template.path(), seed, statuses::run_all);
    }
}

#[test]
fn a_seed_repeats_and_meets_every_kind_of_fault() {
    let template = world::template();
    let trace = run(template.path(), 1, one_thread);
    assert_eq!(trace, run(template.path(), 1, one_thread));
    for fault in ["signals are lost", "commit is lost", "response is lost", "restarts", "clock jumps"] {
        assert!(trace.iter().any(|line| line.contains(fault)), "never: {fault}");
    }
}

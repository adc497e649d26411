//! Six weeks of random events, across the changes of the clocks in October. `SEED=n` repeats a run.

use crate::aggregates::draw_leg;
use crate::harness::{DOMAIN, Shop, draft, shops};
use crate::support::{MINUTE, PastLeg, SECOND, end, filter, period, query, time, wait};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::Change;
use messages::conversations::threads::Thread;
use messages::maintenance::erasure;
use messages::reporting::facts::legs::Cause;
use messages::reporting::facts::{self, presence};
use messages::{DAY_MS, args, new_id};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use reports::Dimension::{self, *};
use reports::Measure::{self, *};
use reports::{Language, Query, QueryResult, Rights, aggregates};

const STEPS: usize = 400;
const CHECKS: usize = 5;
const QUERIES_PER_CHECK: usize = 20;
const ZONES: [&str; 6] =
    ["UTC", "Europe/Madrid", "Asia/Kolkata", "Asia/Kathmandu", "America/St_Johns", "Australia/Lord_Howe"];
const QUEUES: [&str; 2] = ["a", "b"];
const AGENTS: [&str; 2] = ["ana", "ben"];
const MEASURES: [&[Measure]; 3] = [
    &[Arrived, ServiceLevel, WaitP90Ms, WaitMaxMs, FirstReplyP50Ms, HandlingMeanMs],
    &[PresenceMs, Occupancy, Handled],
    &[Messages, AgentMessages],
];
const GROUPINGS: [&[Dimension]; 9] =
    [&[], &[Day], &[Week], &[Month], &[Weekday, HourOfDay], &[HourOfDay], &[Month, Agent], &[Queue], &[Hour]];

/// A conversation that has not ended.
struct Live {
    thread: Thread,
    agent: Option<&'static str>,
}

struct History {
    shop: Shop,
    draw: ChaCha8Rng,
    began_at: i64,
    zone: &'static str,
    live: Vec<Live>,
    ended: Vec<Thread>,
}

impl History {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        *choices.choose(&mut self.draw).unwrap()
    }

    async fn step(&mut self) {
        let longest_ms =
            self.pick(&[SECOND, MINUTE, MINUTE, 5 * MINUTE, 20 * MINUTE, 30 * MINUTE, 36 * 60 * MINUTE]);
        self.shop.clock.advance(self.draw.random_range(0..longest_ms));
        let now = self.shop.store.now();
        match self.draw.random_range(0..100) {
            0..15 => {
                let queue = self.pick(&QUEUES);
                self.live.push(Live { thread: self.shop.queued(queue).await, agent: None });
            }
            15..65 if !self.live.is_empty() => self.continue_conversation(now).await,
            65..77 => {
                let (agent, status) = (self.pick(&AGENTS), self.pick(&["available", "unavailable:lunch"]));
                let change =
                    presence::Change { online: Some(self.draw.random_bool(0.7)), presence: Some(status) };
                let at = now - self.draw.random_range(0..3 * MINUTE);
                change!(self.shop, presence::record(DOMAIN, agent, change, at)).unwrap();
            }
            77..92 => {
                let at = self.draw.random_range(self.began_at..=now) - 100 * MINUTE;
                self.shop.add_late(PastLeg { at, ..draw_leg(&mut self.draw) }).await;
            }
            92..97 => {
                if let Some(thread) = self.ended.pop() {
                    change!(self.shop, erasure::erase(&thread.contact)).unwrap();
                }
            }
            97 => drop(facts::expire(&self.shop.store, DOMAIN, now - 25 * DAY_MS).await.unwrap()),
            98.. => self.change_zone().await,
            _ => {}
        }
        if self.draw.random_bool(0.6) {
            aggregates::advance(&self.shop.store, DOMAIN).await.unwrap();
        }
    }

    async fn change_zone(&mut self) {
        self.zone = self.pick(&ZONES);
        self.shop.set_zone(self.zone).await;
    }

    async fn continue_conversation(&mut self, now: i64) {
        let Live { thread, agent } = self.live.swap_remove(self.draw.random_range(0..self.live.len()));
        let agent = match (agent, self.draw.random_range(0..6)) {
            (_, 0) | (Some(_), 1) => {
                self.shop.decide(&thread, end(Ending::Completed), now).await;
                return self.ended.push(thread);
            }
            (None, _) => {
                let agent = self.pick(&AGENTS);
                self.shop.decide(&thread, Change::Assigned(agent.into()), now).await;
                Some(agent)
            }
            (Some(_), 2) => {
                let queue = self.pick(&QUEUES);
                self.shop.decide(&thread, wait(queue, Cause::Transferred), now).await;
                None
            }
            (Some(agent), _) => {
                change!(self.shop, agent_actions::answer(&thread.conversation, agent, draft(&new_id())))
                    .unwrap();
                Some(agent)
            }
        };
        self.live.push(Live { thread, agent });
    }

    fn draw_query(&mut self) -> (Rights, Query) {
        let mut query = query(self.pick(&MEASURES), self.pick(&GROUPINGS));
        let zone = if self.draw.random_bool(0.6) { self.zone } else { self.pick(&ZONES) };
        let from = self.pick(&["2026-09-01", "2026-09-28", "2026-10-01", "2026-10-04"]);
        query.period =
            period(from, self.pick(&["2026-10-25", "2026-10-31", "2026-11-02", "2026-12-31"]), zone);
        query.compares = self.draw.random_bool(0.2);
        match self.draw.random_range(0..8) {
            0 => query.filters.push(filter(Weekday, &["1", "7"])),
            1 => query.filters.push(filter(HourOfDay, &["0", "2", "3", "23"])),
            _ => {}
        }
        let queues = self.draw.random_bool(0.3).then(|| vec!["a".to_owned()]);
        (Rights { queues, ..Rights::whole(DOMAIN) }, query)
    }

    async fn results(&self, queries: &[(Rights, Query)]) -> Vec<QueryResult> {
        let mut results = Vec::new();
        for (rights, query) in queries {
            results
                .push(reports::run_query(&self.shop.store, rights, query, Language::ENGLISH).await.unwrap());
        }
        results
    }

    /// It holds at any moment, however much is pending.
    async fn assert_results_equal_those_of_hours(&mut self) {
        let queries: Vec<_> = (0..QUERIES_PER_CHECK).map(|_| self.draw_query()).collect();
        let (store, results) = (&self.shop.store, self.results(&queries).await);
        let zone = self.shop.lines("SELECT zone FROM sum_state").await.remove(0);
        store.write("UPDATE sum_state SET zone = ''", args![]).await.unwrap();
        for ((result, of_hours), query) in results.iter().zip(self.results(&queries).await).zip(&queries) {
            assert_eq!(*result, of_hours, "{query:?} with days of {zone}");
        }
        store.write("UPDATE sum_state SET zone = $1", args![zone]).await.unwrap();
    }

    async fn run(shop: Shop, seed: u64) {
        println!("seed {seed}");
        let (draw, began_at) = (ChaCha8Rng::seed_from_u64(seed), time("2026-09-27T00:00Z"));
        shop.clock.advance(began_at - shop.clock.now());
        for (agent, queue) in AGENTS.into_iter().zip(QUEUES) {
            shop.add_queue(queue).await;
            shop.add_agent(agent, queue).await;
        }
        let mut history = Self { shop, draw, began_at, zone: "", live: Vec::new(), ended: Vec::new() };
        history.change_zone().await;
        for check in 0..CHECKS {
            for _ in 0..STEPS / CHECKS {
                history.step().await;
            }
            history.assert_results_equal_those_of_hours().await;
            if check == CHECKS / 2 {
                history.shop.assert_aggregates_equal_rebuilt_ones().await;
            }
        }
        // A rebuild reads whole hours, so this compares them with hours that were folded from minutes.
        history.shop.make_rounds().await;
        history.shop.clock.advance((time("2026-11-03T00:00Z") - history.shop.clock.now()).max(DAY_MS));
        history.shop.make_rounds().await;
        history.assert_results_equal_those_of_hours().await;
        assert_ne!(history.shop.lines("SELECT COUNT(*) FROM fact_sum WHERE cut >= 200").await, ["0"]);
        history.shop.assert_aggregates_equal_rebuilt_ones().await;
    }
}

#[tokio::test]
async fn running_aggregates_equal_rebuilt_ones_and_days_give_the_results_of_hours() {
    let first = std::env::var("SEED").map_or(1, |seed| seed.parse().expect("SEED is a number"));
    for (seed, shop) in (first..).zip(shops().await) {
        History::run(shop, seed).await;
    }
}

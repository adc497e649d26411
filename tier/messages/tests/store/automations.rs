//! Rules over days, with frozen instances and after a restore. The tests stand in for the workers and the services.

use crate::harness::{DOMAIN, Shop, draft, shops};
use automations::{AttemptResult, LoggedRequest, Outcome, Service};
use messages::DAY_MS;
use messages::accounts::cluster_config::{self, Resource};
use messages::automations::connections;
use messages::automations::rules::attempts::{self, ReadyAttempt};
use messages::automations::rules::{decide, definitions, expire, retry, time_triggers};
use messages::base::jobs::{self, Limits, failures};
use messages::content::redaction;
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::conversations::threads::Thread;
use messages::conversations::{agent_actions, conversation};
use messages::delivery::outbox::{Job, Lane, Task};
use messages::maintenance::{erasure, restore};
use outside::{Cause, Fault};
use serde_json::{Value, json};

const URL: &str = "https://desk.example";
const LIMITS: Limits =
    Limits { places: 100, per_account: 100, per_destination: 100, lease_ms: 20_000, is_throttled: false };
const DONE: Outcome = Outcome::Done { link: None };

fn post(connection: &str, text: &str) -> Value {
    json!({ "kind": "slack", "connection": connection, "text": text })
}

fn note(text: &str) -> Value {
    json!({ "kind": "note", "text": text })
}

fn action_run_of(job: &Job) -> &str {
    let Task::RunRemoteAction(action_run) = &job.task else { panic!("{job:?} makes no request") };
    action_run
}

fn body(departure: &ReadyAttempt, shop: &Shop) -> String {
    departure.request.shown(&departure.connection.open(&shop.store).unwrap(), &[]).body
}

impl Shop {
    async fn slack(&self, name: &str) -> String {
        let change = connections::Change {
            name: name.into(),
            service: Service::Slack,
            settings: serde_json::from_value(json!({ "way": "webhook" })).unwrap(),
            credentials: [("webhook".into(), "http://127.0.0.1:1/hook".into())].into(),
            ..Default::default()
        };
        change!(self, connections::save(DOMAIN, change)).unwrap().id
    }

    /// Without an id it is a new one.
    async fn rule(&self, id: &str, trigger: Value, actions: &[Value]) -> String {
        let rule = json!({ "name": messages::new_id(), "trigger": trigger, "actions": actions });
        let revision = definitions::get(&self.store, DOMAIN, id).await.map_or(0, |former| former.revision);
        let rule = serde_json::from_value(rule).unwrap();
        let change =
            definitions::Change { id: id.into(), revision, rule, is_enabled: true, is_manual: false };
        let saved = change!(self, definitions::save(DOMAIN, "Ana", change)).unwrap();
        assert!(saved.problems.is_empty(), "{:?}", saved.problems);
        saved.id
    }

    async fn on(&self, event: &str, actions: &[Value]) -> String {
        self.rule("", json!({ "kind": event }), actions).await
    }

    async fn due(&self, lane: Lane) -> Vec<Job> {
        jobs::take(&self.store, lane.word(), &LIMITS, &[]).await.unwrap()
    }

    /// Makes all decisions, and takes the requests that are due.
    async fn requests(&self) -> Vec<Job> {
        loop {
            let decisions = self.due(Lane::Rule).await;
            if decisions.is_empty() {
                return self.due(Lane::Automation).await;
            }
            for job in decisions {
                let Task::EvaluateRules(trigger_event) = &job.task else { panic!("{job:?} is no decision") };
                // The second is an instance that wakes after its lease.
                for _ in 0..2 {
                    decide(&self.store, &job, trigger_event, URL).await.unwrap();
                }
            }
        }
    }

    async fn request(&self) -> Job {
        let [job] = self.requests().await.try_into().unwrap();
        job
    }

    async fn record_attempt(&self, job: &Job) -> Option<ReadyAttempt> {
        attempts::begin(&self.store, job, action_run_of(job), URL).await.unwrap()
    }

    async fn settle(&self, job: &Job, outcome: Outcome) {
        let performed = AttemptResult { outcome, exchanges: vec![LoggedRequest::default()] };
        attempts::settle(&self.store, job, action_run_of(job), performed, 1_000, URL).await.unwrap();
    }

    /// Ends the one request that is due in this way, and returns its body.
    async fn answer(&self, outcome: Outcome) -> String {
        let job = self.request().await;
        let departure = self.record_attempt(&job).await.unwrap();
        self.settle(&job, outcome).await;
        body(&departure, self)
    }

    async fn action_runs(&self) -> Vec<String> {
        self.lines("SELECT kind, state, cause, tries FROM deed ORDER BY firing, position").await
    }

    async fn rule_runs_after(&self, ms: i64) -> i64 {
        self.clock.advance(ms);
        let (one, other) = tokio::join!(time_triggers::look(&self.store), time_triggers::look(&self.store));
        one.and(other).unwrap();
        self.requests().await;
        self.rows("firing").await
    }

    async fn close(&self, thread: &Thread) {
        let end = End { ending: conversation::Ending::Completed, ..End::default() };
        self.decide(thread, Change::Ended(end), self.store.now()).await;
    }
}

#[tokio::test]
async fn an_outage_delays_only_its_own_connection_and_rule_run_and_is_no_late_job() {
    for shop in shops().await {
        let (down, up) = (shop.slack("down").await, shop.slack("up").await);
        shop.on("started", &[post(&down, "first"), note("after it")]).await;
        shop.on("assigned", &[post(&up, "other"), post(&down, "second")]).await;
        shop.assigned("one", "Hi").await;
        let mut jobs = shop.requests().await;
        jobs.sort_by_key(|job| job.place.destination == up);
        for (job, outcome) in jobs.iter().zip([Outcome::Again(Cause::ProviderDown.with("Ana's words")), DONE])
        {
            shop.record_attempt(job).await.unwrap();
            shop.settle(job, outcome).await;
        }
        assert_eq!(shop.requests().await, []);
        let waiting = ["slack waiting provider_down 1", "note waiting 0", "slack done 1", "slack waiting 0"];
        assert_eq!(shop.action_runs().await, waiting);
        assert_eq!(shop.lines("SELECT detail FROM job WHERE detail <> ''").await, [""; 0]);

        shop.clock.advance(3 * DAY_MS);
        assert_eq!(failures::late(&shop.store, DOMAIN).await, Ok(0));
        assert!(shop.answer(Outcome::Again(Cause::ProviderDown.with(""))).await.contains("first"));
        assert!(shop.answer(DONE).await.contains("second"));
        assert_eq!(shop.action_runs().await[..2], ["slack failed provider_down 2", "note done 1"]);
        assert_eq!(shop.lines("SELECT state FROM firing ORDER BY id").await, ["failed", "done"]);

        for (ms, rule_runs) in [(27 * DAY_MS, 2), (1, 0)] {
            shop.clock.advance(ms);
            expire(&shop.store).await.unwrap();
            assert_eq!((shop.rows("firing").await, shop.rows("deed").await), (rule_runs, 2 * rule_runs));
        }
    }
}

#[tokio::test]
async fn a_pause_and_bad_credentials_hold_action_runs_and_a_retry_uses_the_fixed_rule() {
    for shop in shops().await {
        let slack = shop.slack("slack").await;
        let rule = shop.on("started", &[post(&slack, "wrong")]).await;
        shop.write("one", draft("Hi")).await;
        shop.answer(Outcome::Paused(Fault { wait_ms: 60_000, ..Cause::ProviderBusy.with("") })).await;
        shop.write("later", draft("Hi")).await;
        assert!(shop.record_attempt(&shop.request().await).await.is_none());
        shop.clock.advance(59_999);
        assert_eq!(shop.requests().await, []);
        assert_eq!(shop.action_runs().await, ["slack waiting provider_busy 0"; 2]);

        shop.clock.advance(10 * DAY_MS);
        let mut jobs = shop.requests().await;
        jobs.sort_by(|one, other| one.id.cmp(&other.id));
        for (job, cause) in jobs.iter().zip([Cause::Credentials, Cause::Declined]) {
            shop.record_attempt(job).await.unwrap();
            shop.settle(job, Outcome::Refused(cause.with(""))).await;
        }
        assert_eq!(shop.action_runs().await, ["slack waiting credentials 1", "slack failed declined 1"]);

        shop.rule(&rule, json!({ "kind": "started" }), &[note("new"), post(&slack, "corrected")]).await;
        for is_queued in [true, false] {
            assert_eq!(change!(shop, retry(DOMAIN, action_run_of(&jobs[1]), URL)), Ok(is_queued));
        }
        assert!(shop.answer(DONE).await.contains("corrected"));
        change!(shop, definitions::delete(DOMAIN, &rule)).unwrap();
        assert!(shop.record_attempt(&shop.request().await).await.is_none());
        assert_eq!(shop.action_runs().await, ["slack failed rule_off 1", "slack done 2"]);
    }
}

#[tokio::test]
async fn a_frozen_instance_neither_sends_nor_overwrites_and_a_restore_repeats_no_post() {
    for shop in shops().await {
        shop.on("started", &[post(&shop.slack("slack").await, "Hello")]).await;
        shop.write("one", draft("Hi")).await;
        let frozen = shop.request().await;
        shop.record_attempt(&frozen).await.unwrap();
        shop.clock.advance(LIMITS.lease_ms);
        let dying = shop.request().await;
        assert!(shop.record_attempt(&dying).await.unwrap().is_repeat);
        for is_unrepeatable in [true, false] {
            assert!(attempts::pass(&shop.store, &frozen, is_unrepeatable).await.is_err());
        }
        shop.settle(&frozen, Outcome::Refused(Cause::Declined.with(""))).await;
        assert_eq!(shop.action_runs().await, ["slack waiting 2"]);
        attempts::pass(&shop.store, &dying, true).await.unwrap();
        shop.clock.advance(LIMITS.lease_ms);
        assert!(shop.record_attempt(&shop.request().await).await.is_none());
        assert_eq!(shop.action_runs().await, ["slack unclear no_answer 2"]);

        // One post was queued in the backup, and one decision.
        shop.write("queued", draft("Hi")).await;
        shop.request().await;
        shop.write("undecided", draft("Hi")).await;
        shop.clock.advance(LIMITS.lease_ms);
        restore::mark(&shop.location).await.unwrap();
        // That has the system's time.
        let sql = "UPDATE mark SET made_at = $1 WHERE name = 'restore'";
        shop.store.write(sql, messages::args![shop.store.now()]).await.unwrap();
        for job in shop.requests().await {
            assert!(shop.record_attempt(&job).await.is_none());
        }
        assert_eq!(shop.action_runs().await[1..], ["slack unclear restored 1"; 2]);
    }
}

#[tokio::test]
async fn a_try_under_way_brings_back_neither_a_redacted_text_nor_an_erased_contact() {
    for shop in shops().await {
        shop.on("started", &[post(&shop.slack("slack").await, "{transcript}")]).await;
        let thread = shop.assigned("one", "My card is 4111").await;
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("Too late"))).unwrap();
        let job = shop.request().await;
        assert!(
            body(&shop.record_attempt(&job).await.unwrap(), &shop).contains("\"Customer: My card is 4111\"")
        );
        change!(shop, redaction::redact(&thread.conversation, 1, "4111", "Ana")).unwrap();
        shop.settle(&job, Outcome::Again(Cause::ProviderDown.with("4111"))).await;
        let sizes = "SELECT CAST(LENGTH(request) + LENGTH(exchanges) + LENGTH(detail) AS BIGINT) FROM deed";
        assert_eq!(shop.lines(sizes).await, ["0"]);

        shop.clock.advance(1_000);
        let job = shop.request().await;
        assert!(body(&shop.record_attempt(&job).await.unwrap(), &shop).contains("My card is ████"));
        shop.close(&thread).await;
        change!(shop, erasure::erase(&thread.contact)).unwrap();
        assert!(attempts::pass(&shop.store, &job, true).await.is_err());
        shop.settle(&job, Outcome::Done { link: Some(automations::Link::default()) }).await;
        for table in ["job", "firing", "deed", "outside_link"] {
            assert_eq!(shop.rows(table).await, 0, "{table}");
        }
    }
}

#[tokio::test]
async fn each_limit_fires_once_for_a_wait_and_not_for_the_past() {
    for shop in shops().await {
        shop.assigned("long ago", "Hi").await;
        shop.clock.advance(DAY_MS);
        let thread = shop.assigned("one", "Hi").await;
        for after_s in [60, 600] {
            shop.rule("", json!({ "kind": "overdue", "after_s": after_s }), &[note("Late")]).await;
        }
        assert_eq!(shop.rule_runs_after(59_999).await, 0);
        assert_eq!(shop.rule_runs_after(1).await, 1);
        shop.write("one", draft("Hello?")).await;
        assert_eq!(shop.rule_runs_after(539_999).await, 1);
        assert_eq!(shop.rule_runs_after(DAY_MS).await, 2);
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("Sorry"))).unwrap();
        assert_eq!(shop.rule_runs_after(DAY_MS).await, 2);
        shop.write("one", draft("And now?")).await;
        assert_eq!(shop.rule_runs_after(DAY_MS).await, 4);
    }
}

#[tokio::test]
async fn a_queue_fires_again_only_after_it_recovers_and_cools_down() {
    for shop in shops().await {
        let queue = Resource { id: "queue_1_1".into(), domain: DOMAIN.into(), ..Resource::default() };
        change!(shop, cluster_config::save(&queue)).unwrap();
        let trigger = json!({ "kind": "queue", "measure": "waiting", "above": 1 });
        shop.rule("", trigger, &[post(&shop.slack("slack").await, "{queue.waiting} wait")]).await;
        let enter = async |handle: &str| {
            let thread = shop.assigned(handle, "Hi").await;
            let wait = Wait {
                stage: conversation::Stage::Queued,
                queues: vec![queue.id.clone()],
                ..Wait::default()
            };
            shop.decide(&thread, Change::Waiting(wait), shop.store.now()).await;
            thread
        };
        enter("one").await;
        assert_eq!(shop.rule_runs_after(1).await, 0);
        let second = enter("two").await;
        assert_eq!(shop.rule_runs_after(1).await, 1);
        assert_eq!(shop.rule_runs_after(DAY_MS).await, 1);
        shop.close(&second).await;
        assert_eq!(shop.rule_runs_after(1).await, 1);
        let third = enter("three").await;
        assert_eq!(shop.rule_runs_after(1).await, 2);
        shop.close(&third).await;
        assert_eq!(shop.rule_runs_after(1).await, 2);
        enter("four").await;
        assert_eq!(shop.rule_runs_after(299_998).await, 2);
        assert_eq!(shop.rule_runs_after(1).await, 3);
    }
}

#[tokio::test]
async fn a_rule_stops_for_a_conversation_and_for_a_customer_and_says_so_once() {
    for shop in shops().await {
        shop.on("assigned", &[note("Again")]).await;
        let states = "SELECT state, COUNT(*) FROM firing GROUP BY state ORDER BY state";
        for (round, expected) in
            [["done 25", "stopped 1"], ["done 50", "stopped 2"], ["done 60", "stopped 2"]].iter().enumerate()
        {
            let thread = shop.assigned("one", &format!("Hi {round}")).await;
            for _ in 0..27 {
                shop.decide(&thread, Change::Assigned("ana".into()), shop.store.now()).await;
            }
            shop.requests().await;
            assert_eq!(shop.lines(states).await, expected);
            shop.close(&thread).await;
        }
    }
}

#[tokio::test]
async fn an_enquiry_fires_no_rule_but_a_call_that_continues_an_ended_one_does() {
    for shop in shops().await {
        shop.on("started", &[note("new")]).await;
        let now = shop.store.now();
        let call = |routing: &str, continues: &str| Arrival {
            routing: routing.into(),
            continues: continues.into(),
            ..Arrival::default()
        };
        change!(shop, routing_events::arrive(&shop.domain, &call("first", ""), now)).unwrap();
        change!(shop, routing_events::follow("first", Change::Assigned("ana".into()), now)).unwrap();
        change!(shop, routing_events::arrive(&shop.domain, &call("enquiry", "first"), now)).unwrap();
        assert_eq!(shop.rule_runs_after(0).await, 1);
        change!(
            shop,
            routing_events::follow(
                "first",
                Change::Ended(End { ending: conversation::Ending::Completed, ..End::default() }),
                now
            )
        )
        .unwrap();
        change!(shop, routing_events::arrive(&shop.domain, &call("second", "first"), now)).unwrap();
        assert_eq!(shop.rule_runs_after(0).await, 2);
    }
}

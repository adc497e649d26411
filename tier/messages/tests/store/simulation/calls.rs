//! A switchboard and the follower write the same calls, each at any instance.

use super::actors::{FAULTY, HEALED, faults, is_failure, upkeep};
use super::world::{AGENT, INSTANCES, World};
use crate::harness::touchpoint_config;
use channels::Channel;
use futures::future::{join, join_all, join3};
use messages::content::message::{self, View};
use messages::conversations::conversation::Conversation;
use messages::conversations::routing_events::{self, Arrival, Change};
use messages::conversations::threads;
use messages::reporting::facts::offers::Offer;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::voice::calls::{self, End, Incoming, Outcome, Progress, Side, State};
use messages::{Result, Tx, args, transact};
use std::sync::atomic::Ordering;
use tokio::time::Instant;

const EVENTS: [&str; 5] = ["call_ringing", "call_answered", "call_held", "call_resumed", "call_ended"];

pub async fn run_all(world: &World) {
    let change = || touchpoint_configs::Change {
        connector: "simulated_phone".into(),
        ..touchpoint_config("touch_1_2", Channel::Voice)
    };
    let line = commit(world, async |tx| touchpoint_configs::save(tx, &world.domain, change()).await).await;
    let faults_end = Instant::now() + FAULTY;
    world.server.has_faults.store(true, Ordering::Relaxed);
    let callers = join_all(["first", "second"].map(|caller| keep_calling(world, &line, caller, faults_end)));
    let upkeep = join_all((0..INSTANCES).map(|instance| upkeep(world, instance, faults_end + HEALED)));
    let (all, ..) = join3(callers, faults(world, faults_end), upkeep).await;
    let all = all.concat();
    assert_eq!(world.server.read("SELECT COUNT(*) FROM call", args![]), Ok(vec![args![all.len() as i64]]));
    for call in &all {
        check(world, call).await;
    }
}

/// Repeats a transaction until it has an outcome.
async fn commit<T>(world: &World, work: impl AsyncFn(&mut Tx) -> Result<T>) -> T {
    loop {
        world.server.pause(60).await;
        let store = world.any_instance();
        let outcome = transact!(store, |tx| work(tx).await).await;
        if !is_failure(&outcome) {
            return outcome.unwrap();
        }
    }
}

async fn keep_calling(
    world: &World,
    line: &TouchpointConfig,
    caller: &str,
    until: Instant,
) -> Vec<Conversation> {
    let mut all = Vec::new();
    while Instant::now() < until {
        let incoming = Incoming { key: format!("{caller} {}", all.len()), ..Incoming::default() };
        let call =
            commit(world, async |tx| calls::arrive(tx, line, incoming.clone(), "switchboard").await).await;
        join(report_phones(world, &call), follow(world, &call)).await;
        let end = End { outcome: Outcome::Completed, by: Side::Customer, at: world.any_instance().now() };
        commit(world, async |tx| calls::end(tx, &call.id, end).await).await;
        all.push(call);
    }
    all
}

async fn report_phones(world: &World, call: &Conversation) {
    let talking = Progress::Talking(AGENT.to_owned());
    for progress in [Progress::RingingAgent(AGENT.to_owned()), talking.clone(), Progress::Held, talking] {
        commit(world, async |tx| calls::report(tx, &call.id, progress.clone()).await).await;
        let stored = world.server.read("SELECT state FROM call WHERE conversation = $1", args![call.id]);
        assert_eq!(stored, Ok(vec![args![progress.state()]]), "a step is acknowledged as durable");
    }
}

async fn follow(world: &World, call: &Conversation) {
    let (routing, customer) = (format!("routed {}", call.id), call.contact.to_string());
    let arrival = Arrival { routing, reference: call.id.clone(), customer, ..Arrival::default() };
    commit(world, async |tx| routing_events::arrive(tx, &world.domain, &arrival, tx.now()).await).await;
    let offer = Offer { id: format!("offer {}", call.id), agent: AGENT.to_owned(), queue: None };
    commit(world, async |tx| {
        routing_events::apply(tx, &call.id, Change::Offered(offer.clone()), tx.now()).await
    })
    .await;
    let stored = world.server.read("SELECT offers FROM call WHERE conversation = $1", args![call.id]);
    assert_eq!(
        stored,
        Ok(vec![args![format!("[\"{}\"]", offer.id)]]),
        "no step of the phones undoes an offer"
    );
    commit(world, async |tx| {
        routing_events::apply(tx, &call.id, Change::Assigned(AGENT.to_owned()), tx.now()).await
    })
    .await;
}

async fn check(world: &World, call: &Conversation) {
    let store = world.instance(0);
    let stored = calls::get(&store, &call.id).await.unwrap();
    assert_eq!(
        (stored.state, stored.outcome, stored.ended_by),
        (State::Ended, Outcome::Completed, Side::Customer)
    );
    let thread = threads::get(&store, &call.thread).await.unwrap();
    let log = message::after(&store, &thread, View::All, 0).await.unwrap();
    let events =
        log.iter().map(|message| message.body.event.as_str()).filter(|event| event.starts_with("call_"));
    assert_eq!(Vec::from_iter(events), EVENTS);
    for instance in 0..INSTANCES {
        let cached = calls::call_state(&world.instance(instance).with_cached_rows(), &call.id).await.unwrap();
        assert_eq!(cached.call, stored, "the cache of instance {instance}");
    }
}

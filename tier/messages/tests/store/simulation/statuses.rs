//! The follower stores batches of statuses at any instance, while all instances keep them in memory.

use super::actors::{FAULTY, faults, is_failure};
use super::world::{INSTANCES, World};
use futures::future::{join_all, join3};
use messages::accounts::agent_statuses;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::reporting::facts::presence::{self, Change};
use messages::{Result, Tx, Write, args, transact, values};
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const AGENTS: [&str; 3] = ["ana", "ben", "eva"];
const INTENTS: [&str; 3] = ["available", "draining", "unavailable"];
/// A lost signal delays a change by two seconds at most.
const KNOWN_WITHIN: Duration = Duration::from_secs(4);

#[derive(Debug, Clone, Copy, PartialEq)]
struct Span {
    is_online: bool,
    intent: &'static str,
    began_at: i64,
}

/// The plain model: the spans of each agent.
type Spans = [Vec<Span>; AGENTS.len()];

pub async fn run_all(world: &World) {
    let first = Span { is_online: false, intent: INTENTS[0], began_at: 0 };
    let store = world.instance(0);
    for agent in AGENTS {
        let (id, domain, presence) = (agent.to_owned(), world.domain.id.clone(), first.intent.to_owned());
        let resource = Resource { id, domain, kind: Kind::Agent, presence, ..Resource::default() };
        let mut tx = store.begin().await.unwrap();
        cluster_config::save(&mut tx, &resource).await.unwrap();
        presence::record(&tx, &world.domain.id, agent, Change::default(), 0).await.unwrap();
        tx.commit().await.unwrap();
    }
    let faults_end = Instant::now() + FAULTY;
    world.server.has_faults.store(true, Ordering::Relaxed);
    let end = faults_end + KNOWN_WITHIN;
    let readers = join_all((0..INSTANCES).map(|instance| read(world, instance, end)));
    let spans = AGENTS.map(|_| vec![first]);
    let (spans, ..) = join3(follow(world, spans, faults_end), faults(world, faults_end), readers).await;
    check(world, &spans).await;
}

async fn apply(tx: &Tx, domain: &str, events: &[(usize, Change<'_>, i64)], position: &str) -> Result {
    for (agent, change, at) in events {
        presence::record(tx, domain, AGENTS[*agent], *change, *at).await?;
        match change.online {
            Some(online) => agent_statuses::set_online(tx, AGENTS[*agent], online).await?,
            None => agent_statuses::set_presence(tx, AGENTS[*agent], change.presence.unwrap()).await?,
        }
    }
    Write::insert("mark", values![name = position, made_at = 0]).run(tx).await
}

async fn follow(world: &World, mut spans: Spans, until: Instant) -> Spans {
    let draw = |count: usize| world.server.below(count as u64) as usize;
    let mut at = 0;
    while Instant::now() < until {
        world.server.pause(150).await;
        let mut events = Vec::new();
        for _ in 0..=draw(5) {
            at += 1;
            let (agent, intent, is_online) = (draw(AGENTS.len()), INTENTS[draw(INTENTS.len())], draw(2) == 0);
            let last = *spans[agent].last().unwrap();
            let (change, next) = match draw(3) {
                0 => (Change { online: Some(is_online), presence: None }, Span { is_online, ..last }),
                _ => (Change { online: None, presence: Some(intent) }, Span { intent, ..last }),
            };
            spans[agent].extend((next != last).then_some(Span { began_at: at, ..next }));
            events.push((agent, change, at));
        }
        // After a failure, the next follower goes by the stored position.
        let position = &format!("position {at}");
        while world.server.read("SELECT 1 FROM mark WHERE name = $1", args![position]).unwrap().is_empty() {
            let store = world.any_instance();
            let outcome = transact!(store, |tx| apply(tx, &world.domain.id, &events, position).await).await;
            assert!(outcome.is_ok() || is_failure(&outcome), "{outcome:?}");
        }
    }
    spans
}

async fn read(world: &World, instance: usize, until: Instant) {
    while Instant::now() < until {
        let _ = agent_statuses::all(&world.instance(instance), &world.domain.id).await;
        sleep(Duration::from_millis(300)).await;
    }
}

async fn check(world: &World, spans: &Spans) {
    for (agent, spans) in AGENTS.into_iter().zip(spans) {
        let ends = spans.iter().skip(1).map(|next| next.began_at).chain([-1]);
        let expected =
            spans.iter().zip(ends).map(|(span, end)| args![span.is_online, span.intent, span.began_at, end]);
        let sql = "SELECT online, intent, began_at, COALESCE(ended_at, -1) FROM presence WHERE agent = $1 ORDER BY number";
        assert_eq!(world.server.read(sql, args![agent]), Ok(expected.collect()), "the spans of {agent}");
        let last = spans[spans.len() - 1];
        for instance in 0..INSTANCES {
            let known =
                &agent_statuses::all(&world.instance(instance), &world.domain.id).await.unwrap()[agent];
            assert_eq!(
                (known.is_online, known.presence.as_str(), known.since),
                (last.is_online, last.intent, Some(last.began_at)),
                "{agent} at instance {instance}"
            );
        }
    }
}

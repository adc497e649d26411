//! The customer, the agent, the follower, the readers and the faults of a simulated run. Each request goes to any
//! instance, and is repeated until it has an outcome.

use super::world::{AGENT, Acknowledged, HANDLE, INSTANCES, World};
use crate::harness::draft;
use futures::future::{join_all, join5};
use messages::content::message::{self, View};
use messages::conversations::conversation::{self, Conversation, Ending, Stage};
use messages::conversations::routing_events::{self, Arrival, Change, End};
use messages::conversations::threads::{self, Details, Thread};
use messages::conversations::{agent_actions, customer_actions};
use messages::customers::contacts::Identity;
use messages::delivery::app_updates::{self, Updates};
use messages::delivery::ingest::{self, Slot};
use messages::lists::desk_summaries;
use messages::reporting::live::current;
use messages::reporting::live::entries::Entries;
use messages::{ConversationId, DAY_MS, Error, Patience, Result, Store, Tx, args, transact};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};

/// The time with faults. Then all is healed, and the instances must agree within the second time.
pub const FAULTY: Duration = Duration::from_secs(8);
pub const HEALED: Duration = Duration::from_secs(35);

pub async fn run_all(world: &World) {
    let faults_end = Instant::now() + FAULTY;
    world.server.has_faults.store(true, Ordering::Relaxed);
    let customers = join_all(["phone", "laptop"].map(|device| customer(world, device, faults_end)));
    let writers = join5(
        customers,
        agent(world, faults_end),
        marks(world, faults_end),
        follower(world, faults_end),
        faults(world, faults_end),
    );
    let readers = join_all((0..INSTANCES).map(|_| reader(world, faults_end + HEALED)));
    let upkeep = join_all((0..INSTANCES).map(|instance| upkeep(world, instance, faults_end + HEALED)));
    let live_views = join_all((0..INSTANCES).map(|instance| live_view(world, instance, faults_end + HEALED)));
    join5(writers, readers, app(world, faults_end + HEALED), live_views, upkeep).await;
}

pub fn is_failure<T>(outcome: &Result<T>) -> bool {
    matches!(outcome, Err(Error::Database(_)))
}

/// The thread and its last conversation, as an instance's cache has them.
async fn view(store: &Store) -> Result<Option<(Thread, Conversation)>> {
    let cached = store.with_cached_rows();
    let Some(thread) = threads::find(&cached, HANDLE).await? else { return Ok(None) };
    let conversation = conversation::get(&cached, &thread.conversation).await?;
    Ok(Some((thread, conversation)))
}

fn acknowledge(world: &World, text: &str, number: i64, first_sent_at: Instant) {
    let sql = "SELECT number FROM message WHERE sender_id = $1";
    assert_eq!(
        world.server.read(sql, args![text]),
        Ok(vec![args![number]]),
        "{text} is acknowledged as durable"
    );
    world.server.note(format!("{text} is {number}"));
    let acknowledged =
        Acknowledged { text: text.to_owned(), number, first_sent_at, acknowledged_at: Instant::now() };
    world.history.lock().unwrap().acknowledged.push(acknowledged);
}

async fn write(tx: &mut Tx, world: &World, text: &str) -> Result<i64> {
    let slot = Slot::lock(tx, HANDLE).await?;
    let mut thread = slot.enter(tx, &world.app, &Identity::default(), &Details::default()).await?;
    ingest::write(tx, &world.app, &mut thread, draft(text)).await
}

async fn leave(tx: &mut Tx) -> Result {
    let mut thread = threads::lock_handle(tx, HANDLE).await?.ok_or(Error::Unknown("thread"))?;
    customer_actions::leave(tx, &mut thread).await
}

async fn customer(world: &World, device: &str, until: Instant) {
    let mut first_sent = Vec::new();
    while Instant::now() < until {
        world.server.pause(300).await;
        let position = match world.server.below(16) {
            0 => {
                let store = world.any_instance();
                let _ = transact!(store, |tx| leave(tx).await).await;
                continue;
            }
            // It sends an old message again, as a widget does that has missed the response.
            1 | 2 if !first_sent.is_empty() => world.server.below(first_sent.len() as u64) as usize,
            _ => {
                first_sent.push(Instant::now());
                first_sent.len() - 1
            }
        };
        let text = &format!("{device} {position}");
        let number = loop {
            let store = world.any_instance();
            let outcome = transact!(store, |tx| write(tx, world, text).await).await;
            if !is_failure(&outcome) {
                break outcome.unwrap();
            }
        };
        acknowledge(world, text, number, first_sent[position]);
    }
}

async fn agent(world: &World, until: Instant) {
    for count in 0.. {
        world.server.pause(300).await;
        if Instant::now() >= until {
            return;
        }
        let Ok(Some((_, Conversation { id, .. }))) = view(&world.any_instance()).await else { continue };
        let (text, first_sent_at) = (&format!("reply {count}"), Instant::now());
        let is_note = world.server.below(5) == 0;
        let outcome = loop {
            let store = world.any_instance();
            let outcome = transact!(store, |tx| match is_note {
                true => agent_actions::note(tx, &id, AGENT, draft(text)).await,
                false => agent_actions::answer(tx, &id, AGENT, draft(text)).await,
            })
            .await;
            if !is_failure(&outcome) {
                break outcome;
            }
        };
        match outcome {
            Ok(number) => acknowledge(world, text, number, first_sent_at),
            Err(Error::Refused { .. }) => world.history.lock().unwrap().refused.push(text.clone()),
            Err(error) => panic!("{text}: {error}"),
        }
    }
}

/// True if the agent owns the conversation.
async fn see(tx: &mut Tx, id: &ConversationId, number: i64) -> Result<bool> {
    tx.patience = Patience::Long;
    agent_actions::see(tx, id, AGENT, number).await?;
    Ok(conversation::get(tx, id).await?.owner == AGENT)
}

async fn marks(world: &World, until: Instant) {
    while Instant::now() < until {
        world.server.pause(400).await;
        let store = world.any_instance();
        let Ok(Some((thread, Conversation { id, .. }))) = view(&store).await else { continue };
        let number = thread.last_number - world.server.below(3) as i64;
        if transact!(store, |tx| see(tx, &id, number).await).await == Ok(true) {
            world.history.lock().unwrap().read_marks.push((id.to_string(), number));
        }
    }
}

/// Moves a conversation one stage on, as the cluster's events would.
async fn advance(tx: &mut Tx, world: &World, id: &ConversationId, may_end: bool) -> Result {
    // The store's own copy, since the cluster does not go by a cache.
    let Conversation { thread, .. } = conversation::get(tx, id).await?;
    let thread = threads::lock(tx, &thread).await?;
    let (conversation, at) = (conversation::get(tx, id).await?, tx.now());
    let change = match conversation.stage {
        Stage::Starting => {
            let (reference, customer) = (id.clone(), thread.contact.to_string());
            let arrival =
                Arrival { routing: format!("routed {id}"), reference, customer, ..Arrival::default() };
            return routing_events::arrive(tx, &world.domain, &arrival, at).await.map(drop);
        }
        Stage::Queued => Change::Assigned(AGENT.to_owned()),
        Stage::Assigned if may_end || !thread.is_open_for(id) => {
            Change::Ended(End { ending: Ending::Completed, ..End::default() })
        }
        _ => return Ok(()),
    };
    routing_events::apply(tx, id, change, at).await
}

async fn follower(world: &World, until: Instant) {
    while Instant::now() < until {
        world.server.pause(200).await;
        let store = world.any_instance();
        let sql = "SELECT id FROM conversation WHERE ended_at IS NULL ORDER BY id";
        for id in store.all::<ConversationId>(sql, args![]).await.unwrap_or_default() {
            let may_end = world.server.below(20) == 0;
            let outcome = transact!(store, |tx| advance(tx, world, &id, may_end).await).await;
            assert!(outcome.is_ok() || is_failure(&outcome), "{outcome:?}");
        }
    }
}

pub async fn faults(world: &World, until: Instant) {
    while Instant::now() < until {
        world.server.pause(400).await;
        let instance = world.server.below(INSTANCES as u64) as usize;
        if world.server.fails(8, "an instance restarts") {
            world.restart(instance).await;
        }
        if world.server.fails(8, "a clock jumps") {
            world.instance(instance).clock().advance(world.server.below(2 * DAY_MS as u64) as i64 - DAY_MS);
        }
    }
    sleep_until(until).await;
    world.server.has_faults.store(false, Ordering::Relaxed);
}

/// Reads the thread from one cache or another, as a socket does that reconnects.
async fn reader(world: &World, until: Instant) {
    let mut got: Vec<(i64, String)> = Vec::new();
    while Instant::now() < until {
        let is_faulty = world.server.has_faults.load(Ordering::Relaxed);
        world.server.pause(if is_faulty { 400 } else { 2_000 }).await;
        let store = world.any_instance().with_cached_rows();
        let Ok(Some((thread, conversation))) = view(&store).await else { continue };
        let _ = desk_summaries::one(&store, &conversation.id).await;
        let after = got.last().map_or(0, |(number, _)| *number);
        for message in message::after(&store, &thread, View::All, after).await.unwrap_or_default() {
            let number = message.head.number;
            let stored = world.server.read("SELECT sender_id FROM message WHERE number = $1", args![number]);
            assert_eq!(
                stored,
                Ok(vec![args![message.head.sender_id]]),
                "{number} is shown before its commit"
            );
            got.push((number, message.body.text));
        }
    }
    world.history.lock().unwrap().readers.push(got);
}

/// Follows the feed by its cursor.
async fn app(world: &World, until: Instant) {
    let mut cursor = 0;
    while Instant::now() < until {
        let is_faulty = world.server.has_faults.load(Ordering::Relaxed);
        world.server.pause(if is_faulty { 200 } else { 2_000 }).await;
        let entries = match app_updates::poll(&world.any_instance(), &world.app.touchpoint, cursor).await {
            Ok(Updates::Entries(entries)) => entries,
            Ok(Updates::Ahead(last)) => panic!("the cursor {cursor} is beyond {last}"),
            Err(_) => continue,
        };
        cursor = entries.last().map_or(cursor, |last| last.position);
        world.history.lock().unwrap().feed.extend(entries.iter().map(|entry| entry.message.head.number));
    }
}

/// Counts the live conversations in one instance's memory. A restart ends its view.
async fn live_view(world: &World, instance: usize, until: Instant) {
    let (mut entries, mut load) = (Entries::new(&world.domain.id), Vec::new());
    let mut run = world.instance(instance).tickets;
    while Instant::now() < until {
        sleep(Duration::from_secs(1)).await;
        let store = world.instance(instance);
        if !Arc::ptr_eq(&run, &store.tickets) {
            (entries, run) = (Entries::new(&world.domain.id), Arc::clone(&store.tickets));
        }
        if let Ok(entries) = entries.read(&store).await {
            load = current::load_of(&entries.unwrap());
        }
    }
    world.history.lock().unwrap().loads.push(load);
}

pub async fn upkeep(world: &World, instance: usize, until: Instant) {
    while Instant::now() < until {
        let _ = messages::refresh_caches(&world.instance(instance)).await;
        sleep(Duration::from_secs(1)).await;
    }
}

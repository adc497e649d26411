//! Checks a finished run against a plain model of a thread: one list of messages, from which all else follows.

use super::world::{AGENT, HANDLE, History, INSTANCES, World};
use messages::content::message::{self, Author, Kind, Message, View};
use messages::conversations::threads;
use messages::lists::{conversation_lists, desk_summaries};
use messages::reporting::live::current;
use messages::{ConversationId, Store, args};
use std::collections::{BTreeMap, BTreeSet};

pub async fn check(world: &World) {
    // This handle reads the database alone.
    let store = world.instance(0);
    let thread = threads::find(&store, HANDLE).await.unwrap().unwrap();
    let mut log: Vec<Message> = Vec::new();
    while (log.len() as i64) < thread.last_number {
        let page = message::after(&store, &thread, View::All, log.len() as i64).await.unwrap();
        assert!(!page.is_empty(), "the thread counts more messages than it has");
        log.extend(page);
    }
    assert!(
        log.iter().map(|message| message.head.number).eq(1..=thread.last_number),
        "the numbers have a gap"
    );
    let history = std::mem::take(&mut *world.history.lock().unwrap());
    check_clients(&log, &history);
    check_replies(&log);
    check_derived_rows(&store, &log, &history).await;
    let load = current::load(&store, &world.domain.id).await.unwrap();
    for shown in &history.loads {
        assert!(
            shown.len() == load.len() && load.iter().all(|one| shown.contains(one)),
            "{shown:?} is not {load:?}"
        );
    }
    for instance in 0..INSTANCES {
        check_cache(&world.instance(instance), &log).await;
    }
}

fn check_clients(log: &[Message], history: &History) {
    let sent = || log.iter().filter(|message| !message.head.sender_id.is_empty());
    let stored: BTreeMap<&str, i64> =
        sent().map(|message| (&*message.body.text, message.head.number)).collect();
    assert_eq!(stored.len(), sent().count(), "a message is stored twice");
    // Every sender repeats until it has an outcome, so nothing else may be stored.
    let acknowledged = history.acknowledged.iter().map(|one| (&*one.text, one.number));
    assert_eq!(BTreeSet::from_iter(acknowledged), BTreeSet::from_iter(stored.clone()));
    assert!(history.refused.iter().all(|text| !stored.contains_key(&**text)), "a refused reply is stored");
    for earlier in &history.acknowledged {
        for later in history.acknowledged.iter().filter(|later| later.first_sent_at > earlier.acknowledged_at)
        {
            assert!(earlier.number < later.number, "{} has overtaken {}", later.text, earlier.text);
        }
    }
    let all: Vec<(i64, String)> = log.iter().map(|one| (one.head.number, one.body.text.clone())).collect();
    history.readers.iter().for_each(|got| assert_eq!(*got, all, "a reader has not got each message once"));
}

/// An agent replies only between joining a conversation and its end.
fn check_replies(log: &[Message]) {
    let mut served = BTreeSet::new();
    for Message { head, body, .. } in log {
        match (head.author, head.kind, body.event.as_str()) {
            (_, Kind::Notice, "joined") => drop(served.insert(&head.conversation)),
            (_, Kind::Notice, "left" | "ended") => drop(served.remove(&head.conversation)),
            (Author::Agent, Kind::Text, _) => {
                assert!(served.contains(&head.conversation), "reply {}", head.number)
            }
            _ => {}
        }
    }
}

/// Facts, feed entries and read marks commit with their cause.
async fn check_derived_rows(store: &Store, log: &[Message], history: &History) {
    let numbers = |is_wanted: fn(&Message) -> bool| -> Vec<i64> {
        log.iter().filter(|message| is_wanted(message)).map(|message| message.head.number).collect()
    };
    let traffic: Vec<i64> = store.all("SELECT number FROM traffic ORDER BY number", args![]).await.unwrap();
    assert_eq!(traffic, numbers(|message| message.head.kind == Kind::Text));
    let feed: Vec<(i64, i64)> =
        store.all("SELECT position, number FROM feed ORDER BY position", args![]).await.unwrap();
    let for_app = numbers(|Message { head, .. }| {
        head.author != Author::Customer && matches!(head.kind, Kind::Text | Kind::Notice)
    });
    assert_eq!(history.feed, for_app, "the app has not got each message once");
    assert_eq!(feed, Vec::from_iter((1..).zip(for_app)));
    for (conversation, number) in &history.read_marks {
        let sql = "SELECT MAX(number) FROM (SELECT number FROM seen WHERE conversation = $1 AND agent = $2
            UNION ALL SELECT seen_number FROM thread WHERE conversation = $1)";
        let stored = store.one::<Option<i64>>(sql, args![conversation, AGENT]).await.unwrap().flatten();
        assert!(stored >= Some(*number), "the read mark {number} is lost");
    }
    let sql = "SELECT conversation, agent_messages FROM leg WHERE ended_at IS NOT NULL";
    for (conversation, counted) in store.all::<(ConversationId, i64)>(sql, args![]).await.unwrap() {
        let own = log.iter().map(|message| &message.head).filter(|head| head.conversation == conversation);
        let replies = own.filter(|head| head.author == Author::Agent && head.kind == Kind::Text).count();
        assert_eq!(counted, replies as i64, "the replies of a segment");
    }
}

/// An instance shows the same from its cache as from the database.
async fn check_cache(store: &Store, log: &[Message]) {
    let cached = store.with_cached_rows();
    let thread = threads::find(&cached, HANDLE).await.unwrap().unwrap();
    assert_eq!(Some(&thread), threads::find(store, HANDLE).await.unwrap().as_ref());
    for after in log.len().saturating_sub(20)..log.len() {
        assert_eq!(message::after(&cached, &thread, View::All, after as i64).await.unwrap(), log[after..]);
    }
    let work = desk_summaries::Work::default().read(store, AGENT).await.unwrap();
    assert_eq!(work, conversation_lists::work(store, AGENT).await.unwrap());
}

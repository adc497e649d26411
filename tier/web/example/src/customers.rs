//! Simulated customers. Each has one conversation at a time, writes its next line after a reply, and comes back later.

use messages::content::message::{self, Author, Draft, View};
use messages::conversations::customer_actions;
use messages::conversations::threads::{self, Details, Thread};
use messages::customers::address::Address;
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::new_id;
use messages::touchpoints::touchpoint_configs;
use serde::Deserialize;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use web_base::{Problem, Result, Tier};

const TYPING_MS: i64 = 5_000;
/// From the end of a conversation to the next.
const AWAY_MS: i64 = 90_000;

#[derive(Default, Deserialize)]
#[serde(default)]
struct Script {
    touchpoint: String,
    name: String,
    addresses: Vec<String>,
    details: Details,
    /// Lines of the customer and of a bot, in turn.
    earlier: Vec<String>,
    lines: Vec<String>,
}

static SCRIPTS: LazyLock<Vec<Script>> =
    LazyLock::new(|| serde_json::from_str(include_str!("customers.json")).expect("valid scripts"));

pub(super) async fn visit(tier: Arc<Tier>, number: usize) {
    let script = &SCRIPTS[number % SCRIPTS.len()];
    let handle = threads::handle(&script.touchpoint, "simulated", &number.to_string());
    tokio::time::sleep(Duration::from_secs(number as u64)).await;
    loop {
        if let Err(problem) = act(&tier, script, &handle).await {
            tracing::debug!(%problem, "a simulated customer was refused");
        }
        tokio::time::sleep(Duration::from_secs(2)).await;
    }
}

/// The line that is due, if any.
async fn next_line<'a>(tier: &Tier, script: &'a Script, thread: &Thread) -> Result<Option<&'a String>> {
    let recent = message::after(
        &tier.store,
        thread,
        View::Customer,
        thread.last_number - messages::base::limits::PAGE as i64,
    )
    .await?;
    let Some(last) = recent.last() else { return Ok(None) };
    let silence = tier.store.now() - last.head.sent_at;
    if !thread.open {
        return Ok(script.lines.first().filter(|_| silence > AWAY_MS));
    }
    let sent_count = recent
        .iter()
        .filter(|one| one.head.conversation == thread.conversation && script.lines.contains(&one.body.text))
        .count();
    Ok(script.lines.get(sent_count).filter(|_| last.head.author == Author::Agent && silence > TYPING_MS))
}

async fn act(tier: &Tier, script: &Script, handle: &str) -> Result {
    let line = match threads::find(&tier.store, handle).await? {
        Some(thread) => next_line(tier, script, &thread).await?,
        None => script.lines.first(),
    };
    let Some(line) = line else { return Ok(()) };
    let touchpoint_config = touchpoint_configs::get(&tier.store, &script.touchpoint)
        .await?
        .ok_or_else(|| Problem::unknown("touchpoint"))?;
    let identity = Identity {
        name: script.name.clone(),
        addresses: script.addresses.iter().filter_map(|text| Address::guess(text, "")).collect(),
    };
    let mut tx = tier.store.begin().await?;
    let slot = Slot::lock(&tx, handle).await?;
    let mut thread = slot.enter(&mut tx, &touchpoint_config, &identity, &script.details).await?;
    if !thread.open {
        let turns = script.earlier.iter().zip([Author::Customer, Author::Bot].into_iter().cycle());
        let earlier = turns
            .map(|(text, author)| Ok(Draft::new("earlier", text, Vec::new())?.by(author, "")))
            .collect::<Result<_>>()?;
        customer_actions::begin(&mut tx, &touchpoint_config, &mut thread, earlier).await?;
    }
    threads::acknowledge(&mut tx, &thread, thread.last_number, true).await?;
    ingest::write(&mut tx, &touchpoint_config, &mut thread, Draft::new(&new_id(), line, Vec::new())?).await?;
    Ok(tx.commit().await?)
}

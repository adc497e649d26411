//! The simulated colleague, who accepts every offer, replies, and wraps up. His simulated phone answers calls.

use super::company::{COLLEAGUE, DOMAIN};
use messages::accounts::cluster_config;
use messages::content::message::{self, Author, Draft, Kind, View};
use messages::conversations::conversation::{Conversation, Stage};
use messages::conversations::{agent_actions, threads};
use messages::lists::conversation_lists::{self, Filter, Scope};
use messages::new_id;
use messages::voice::calls::Call;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use web_base::cluster::desk::{Session, State};
use web_base::{Result, Tier};

const REPLIES: [&str; 3] = [
    "Hello, this is Ben from the workshop. Let me have a look.",
    "We can do that. Would Thursday at ten suit you?",
    "Booked. See you on Thursday!",
];
const TYPING_MS: i64 = 4_000;
/// Silence, or the length of a call, after which the colleague ends a conversation.
const END_AFTER_MS: i64 = 90_000;

pub(super) async fn work(tier: Arc<Tier>) {
    let session = Session::open(tier.cluster.client.clone(), COLLEAGUE.to_owned(), None);
    loop {
        tokio::time::sleep(Duration::from_secs(2)).await;
        session.beats().try_send(true).ok();
        let state = session.state.borrow().clone();
        if let Err(problem) = handle_work(&tier, &state).await {
            tracing::debug!(%problem, "the simulated colleague was refused");
        }
    }
}

async fn handle_work(tier: &Tier, state: &State) -> Result {
    let written = state.offers.iter().filter(|(offer, _)| offer.channel() != proto::v1::Channel::Voice);
    let mut calls: Vec<_> =
        written.map(|(offer, _)| ("AgentDesk/Accept", json!({ "offer": offer.id }))).collect();
    for row in conversation_lists::page(&tier.store, Scope::Work(COLLEAGUE), &Filter::default()).await?.rows {
        let conversation = row.conversation;
        if conversation.stage == Stage::Wrapping {
            let queue = cluster_config::get(&tier.store, &conversation.queue).await?;
            calls.push((
                "AgentDesk/Complete",
                json!({ "conversation": conversation.routing, "disposition": queue.dispositions.first() }),
            ));
        } else if !continues(tier, &conversation, row.call.as_ref()).await? {
            calls.push(("AgentDesk/EndContact", json!({ "conversation": conversation.routing })));
        }
    }
    for (method, mut request) in calls {
        (request["agent"], request["epoch"]) = (json!(COLLEAGUE), json!(state.epoch));
        tier.cluster.call(DOMAIN, method, request).await?;
    }
    Ok(())
}

/// False when it is time to end the conversation.
async fn continues(tier: &Tier, conversation: &Conversation, call: Option<&Call>) -> Result<bool> {
    match call {
        Some(call) => Ok(call.answered_at.is_none_or(|at| tier.store.now() - at < END_AFTER_MS)),
        None => answer(tier, conversation).await,
    }
}

/// False when there is nothing more to say.
async fn answer(tier: &Tier, conversation: &Conversation) -> Result<bool> {
    let thread = threads::get(&tier.store, &conversation.thread).await?;
    let messages = message::after(&tier.store, &thread, View::Staff(&conversation.id), 0).await?;
    let Some(last) = messages.iter().rfind(|message| message.head.kind != Kind::Note) else {
        return Ok(true);
    };
    let sent_count = messages.iter().filter(|message| REPLIES.contains(&message.body.text.as_str())).count();
    let silence = tier.store.now() - last.head.sent_at;
    if let Some(text) =
        REPLIES.get(sent_count).filter(|_| last.head.author != Author::Agent && silence > TYPING_MS)
    {
        let mut tx = tier.store.begin().await?;
        agent_actions::answer(&mut tx, &conversation.id, COLLEAGUE, Draft::new(&new_id(), text, Vec::new())?)
            .await?;
        tx.commit().await?;
    }
    Ok(sent_count < REPLIES.len() && silence < END_AFTER_MS)
}

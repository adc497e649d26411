//! The end of a conversation whose customer stays silent after a reply, or has left while it waited in a queue.

use crate::accounts::domains::{self, Domain};
use crate::base::limits::PAGE;
use crate::content::message::{self, Body, Draft, Kind, Mark};
use crate::conversations::activity;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::lifecycle;
use crate::conversations::threads::Thread;
use crate::delivery::reply_restrictions;
use crate::online_status::OnlineStatus;
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Result, Store, ThreadId, Tx};
use channels::{Channel, Transport};

const MINUTE_MS: i64 = 60_000;
/// The warning comes when this part of the time is left, and a minute before the end at the latest.
const WARNED_PART: i64 = 5;

/// One channel's limit in one domain.
struct Rule<'a> {
    domain: &'a Domain,
    channel: Channel,
    silence_ms: i64,
}

impl Rule<'_> {
    fn warned_ms(&self) -> i64 {
        (self.silence_ms / WARNED_PART).max(MINUTE_MS)
    }
}

/// Warns and ends a page of conversations for each limit.
pub async fn enforce(store: &Store) -> Result {
    let mut outcome = Ok(());
    for domain in domains::with_inactivity_timeouts(store).await? {
        for (channel, minutes) in &domain.settings.silence_minutes {
            let rule =
                Rule { domain: &domain, channel: *channel, silence_ms: i64::from(*minutes) * MINUTE_MS };
            // A failure in one domain must not stop the others.
            outcome = outcome.and(end_silent(store, &rule).await);
            outcome = outcome.and(end_abandoned(store, &rule).await);
        }
    }
    outcome
}

async fn end_silent(store: &Store, rule: &Rule<'_>) -> Result {
    let [answered_at, warned_at] = ["answered_at", "warned_at"].map(activity::column);
    let due = format!(
        "domain = $1 AND ended_at IS NULL AND channel = $2 AND stage = 'assigned'
        AND {answered_at} <= $3 AND COALESCE({warned_at}, 0) <= $4"
    );
    let warned_before = store.now() - rule.warned_ms();
    let answered_before = store.now() - (rule.silence_ms - rule.warned_ms());
    let values = args![rule.domain.id, rule.channel, answered_before, warned_before];
    let sql = format!("SELECT id FROM conversation c WHERE {due} LIMIT {PAGE}");
    for id in store.all::<ConversationId>(&sql, values.clone()).await? {
        let mut tx = store.begin().await?;
        let (mut thread, conversation) = conversation::lock(&tx, &id).await?;
        let sql = format!("SELECT {answered_at}, {warned_at} FROM conversation c WHERE {due} AND id = $5");
        match tx.one::<(i64, Option<i64>)>(&sql, [values.clone(), args![id]].concat()).await? {
            Some((answered_at, Some(_))) => {
                tx.set_cause_time(answered_at + rule.silence_ms);
                end(&mut tx, &mut thread, conversation).await?
            }
            Some((answered_at, None)) => {
                tx.set_cause_time(answered_at + rule.silence_ms - rule.warned_ms());
                warn(&mut tx, &thread, &conversation, &rule.domain.settings.silence_warning).await?
            }
            // The customer has written meanwhile.
            None => {}
        }
        tx.commit().await?;
    }
    Ok(())
}

/// A conversation in an inbox stays: its customer expects the reply later.
async fn end_abandoned(store: &Store, rule: &Rule<'_>) -> Result {
    let waiting =
        "domain = $1 AND ended_at IS NULL AND channel = $2 AND stage = 'queued' AND waits_since <= $3";
    let before = store.now() - rule.silence_ms;
    let values = args![rule.domain.id, rule.channel, before];
    let has_left = |thread: &ThreadId| match store.online_status().of(thread) {
        Some(OnlineStatus::Left { at }) => at.is_none_or(|at| at <= before),
        Some(OnlineStatus::Here) | None => false,
    };
    let sql = format!("SELECT id, thread FROM conversation WHERE {waiting}");
    let all: Vec<(ConversationId, ThreadId)> = store.all(&sql, values.clone()).await?;
    for (id, _) in all.into_iter().filter(|(_, thread)| has_left(thread)).take(PAGE) {
        let mut tx = store.begin().await?;
        let (mut thread, conversation) = conversation::lock(&tx, &id).await?;
        // Only a widget shows whether its customer is here.
        if !has_widget(&tx, &thread).await? {
            return Ok(());
        }
        let sql = format!("SELECT id FROM conversation WHERE {waiting} AND id = $4");
        if tx.any(&sql, [values.clone(), args![id]].concat()).await? {
            end(&mut tx, &mut thread, conversation).await?;
        }
        tx.commit().await?;
    }
    Ok(())
}

async fn has_widget(tx: &Tx, thread: &Thread) -> Result<bool> {
    let connector = touchpoint_configs::connector(tx, &thread.touchpoint).await?;
    Ok(connector.is_some_and(|connector| matches!(connector.transport, Transport::Widget)))
}

async fn warn(tx: &mut Tx, thread: &Thread, conversation: &Conversation, text: &str) -> Result {
    conversation::change(tx, &conversation.id, |row| row.warned_at = Some(tx.now())).await?;
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else {
        return Ok(());
    };
    let connector = config.connector()?;
    if !connector.has_provider() {
        let notice = Draft::event(Kind::Notice, "silence", "", text);
        return message::append(tx, thread, conversation, notice).await.map(drop);
    }
    // A provider carries no notices. An e-mail needs no warning, since a late reply finds its thread.
    let body = Body { text: text.to_owned(), marks: vec![Mark::Automatic], ..Body::default() };
    let is_carried = !text.is_empty() && !connector.capabilities.has_letters;
    let address = thread.details(tx)?.reply_to;
    if is_carried
        && reply_restrictions::find(tx, &config, thread, &body).await?.is_none()
        && crate::accounts::daily_limits::admit_automatic(tx, &config, &address, 1).await?
    {
        for part in (Draft { body, ..Draft::default() }).into_parts(&connector.capabilities) {
            message::append(tx, thread, conversation, part).await?;
        }
    }
    Ok(())
}

async fn end(tx: &mut Tx, thread: &mut Thread, conversation: Conversation) -> Result {
    if !thread.is_open_for(&conversation.id) {
        return Ok(());
    }
    if has_widget(tx, thread).await? {
        return lifecycle::abandon(tx, thread, conversation, "timed_out").await;
    }
    // Apps recognise an end by this notice, which is part of the released API.
    message::append(tx, thread, &conversation, Draft::event(Kind::Event, "timed_out", "", "")).await?;
    lifecycle::abandon(tx, thread, conversation, "ended").await
}

//! The data that a rule reads, as it was at a trigger event. Names, tags and links are the current ones.

use super::ticket_links::links;
use super::transcript::Transcript;
use crate::accounts::{cluster_config, domains};
use crate::automations::trigger_event::{DeadlineAlert, Event, TriggerEvent};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{self, Details, Thread};
use crate::self_service::runs;
use crate::{Db, Result};
use flows::facts::Facts;
use flows::rule::{self, Agent, Context, Needs, Queue, Record};

/// Reads the context of a trigger event. `base_url` is the address of the staff's pages.
#[store::boxed_future]
pub async fn read(db: &Db, trigger_event: &TriggerEvent, needs: Needs, base_url: &str) -> Result<Context> {
    if trigger_event.conversation.is_empty() {
        return of_queue(db, trigger_event, base_url).await;
    }
    let conversation = conversation::get(db, &trigger_event.conversation).await?;
    let thread = threads::get(db, &conversation.thread).await?;
    let texts = Transcript { db, thread: &thread, trigger_event };
    let links = links(db, &conversation.id).await?;
    let record = |kind: &str| {
        let link = links.iter().rfind(|link| link.kind == kind);
        link.map(|link| Record { id: link.id.clone(), url: link.url.clone() }).unwrap_or_default()
    };
    let mut context = Context {
        facts: facts(db, &thread, &conversation).await?,
        message: texts.message().await?,
        event: trigger_event.event,
        conversation: at_event(db, trigger_event, &conversation).await?,
        agent: agent(db, &trigger_event.agent).await?,
        link: format!("{base_url}/history/{}?domain={}", conversation.id, conversation.domain),
        failure: trigger_event.undelivered.as_ref().map(|one| one.cause.clone()).unwrap_or_default(),
        ticket: record("ticket"),
        case: record("case"),
        ..Context::default()
    };
    runs::add_case(db, &thread, &conversation, &mut context.facts).await?;
    if let Some(state) = trigger_event.state {
        state.word().clone_into(&mut context.facts.case.state);
    }
    if let Some(DeadlineAlert { target, due_at, .. }) = trigger_event.deadline.clone() {
        let due_at = jiff::Timestamp::from_second(due_at / 1_000).unwrap_or_default().to_string();
        context.deadline = rule::Deadline { target, due_at };
    }
    if conversation.has_run {
        context.vars = runs::variables(db, &thread, &conversation.id).await?;
    }
    if matches!(trigger_event.event, Event::Ended | Event::Rated | Event::Manual) {
        context.conversation.ending = conversation.ending.word().to_owned();
        context.disposition = conversation.disposition;
    }
    if matches!(trigger_event.event, Event::Rated | Event::Manual) {
        context.rating = texts.rating().await?;
    }
    if needs.transcript {
        context.transcript = texts.transcript(&context.facts.contact.name).await?;
    }
    if needs.notes {
        context.notes = texts.notes().await?;
    }
    Ok(context)
}

async fn of_queue(db: &Db, trigger_event: &TriggerEvent, base_url: &str) -> Result<Context> {
    let alarm = trigger_event.alarm.clone().unwrap_or_default();
    let queue = Queue {
        name: cluster_config::name(db, &trigger_event.queue).await?,
        waiting: alarm.waiting,
        longest_wait_s: alarm.longest_wait_s,
        available: alarm.available,
    };
    Ok(Context {
        facts: Facts { channel: String::new(), ..Facts::default() },
        event: trigger_event.event,
        link: format!("{base_url}/live?domain={}", trigger_event.domain),
        queue,
        ..Context::default()
    })
}

async fn facts(db: &Db, thread: &Thread, conversation: &Conversation) -> Result<Facts> {
    let Details { subject, page, form, data, .. } = conversation.details(db, thread)?;
    Ok(Facts {
        channel: conversation.channel.word().to_owned(),
        touchpoint: cluster_config::name(db, &conversation.touchpoint).await?,
        country: domains::get(db, &conversation.domain).await?.settings.0.country,
        contact: runs::contact(db, thread).await?,
        subject,
        page,
        form,
        data,
        ..Facts::default()
    })
}

async fn at_event(
    db: &Db,
    trigger_event: &TriggerEvent,
    conversation: &Conversation,
) -> Result<rule::Conversation> {
    let Conversation { id, origin, started_at, ended_at, .. } = conversation;
    let until = ended_at.map_or(trigger_event.at, |ended_at| ended_at.min(trigger_event.at));
    let start = jiff::Timestamp::from_second(started_at / 1_000).unwrap_or_default();
    Ok(rule::Conversation {
        id: id.to_string(),
        queue: cluster_config::name(db, &queue(db, trigger_event, conversation).await?).await?,
        priority: trigger_event.priority,
        direction: origin.word().to_owned(),
        tags: db.all("SELECT name FROM tag WHERE conversation = $1 ORDER BY name", args![id]).await?,
        started_at: start.to_string(),
        wait_s: wait_s(db, trigger_event).await?,
        duration_s: Some((until - started_at).max(0) / 1_000),
        ending: String::new(),
    })
}

/// At its start a conversation has no queue yet, so it is the one that it is bound for. A flow has still to choose that.
pub(super) async fn queue(
    db: &Db,
    trigger_event: &TriggerEvent,
    conversation: &Conversation,
) -> Result<String> {
    if trigger_event.event != Event::Started || !trigger_event.queue.is_empty() || conversation.has_run {
        return Ok(trigger_event.queue.clone());
    }
    let sql = "SELECT queue FROM leg WHERE conversation = $1 AND part = 1 AND queue <> ''";
    match db.one(sql, args![conversation.id]).await? {
        Some(first) => Ok(first),
        None => Ok(cluster_config::get(db, &conversation.touchpoint)
            .await?
            .queues
            .first()
            .cloned()
            .unwrap_or_default()),
    }
}

/// The last wait for an agent; for an overdue reply, the wait for that.
async fn wait_s(db: &Db, trigger_event: &TriggerEvent) -> Result<Option<i64>> {
    if let Some(overdue_s) = trigger_event.overdue_s {
        return Ok(Some(overdue_s.into()));
    }
    let sql = "SELECT waiting_at, COALESCE(answered_at, ended_at, $2) FROM leg
        WHERE conversation = $1 AND waiting_at <= $2 ORDER BY part DESC LIMIT 1";
    let leg: Option<(i64, i64)> = db.one(sql, args![trigger_event.conversation, trigger_event.at]).await?;
    Ok(leg.map(|(from, until)| (until.min(trigger_event.at) - from).max(0) / 1_000))
}

async fn agent(db: &Db, id: &str) -> Result<Agent> {
    if id.is_empty() {
        return Ok(Agent::default());
    }
    let email = db.one("SELECT email FROM staff WHERE agent = $1 AND agent <> ''", args![id]).await?;
    Ok(Agent { name: cluster_config::name(db, id).await?, email: email.unwrap_or_default() })
}

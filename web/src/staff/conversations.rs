//! Calls about conversations: list, write, begin.

use super::Caller;
use crate::http::Input;
use crate::{Problem, Result, cluster};
use messages::conversations::{self, Stage};
use messages::lists::{self, Filter, Scope, Summary};
use messages::message::{self, View};
use messages::signals::Topic;
use messages::{Error, agent, entrances, refusals, threads};
use serde_json::{Value, json};

/// Hides the text of a conversation that the caller does not own, where the preview is disabled.
pub(super) fn veil(caller: &Caller, summary: &mut Summary) {
    if !caller.domain.settings.preview {
        summary.preview.clear();
    }
}

pub(super) async fn inbox(caller: &Caller, input: &Input) -> Result<Value> {
    let (queues, filter) = (caller.queues().await?, input.get("filter")?);
    let scope = Scope::Inbox(&caller.domain.id, &queues);
    let mut page = lists::page(caller.store(), scope, &filter).await?;
    page.rows.iter_mut().for_each(|row| veil(caller, row));
    let count = lists::count(caller.store(), scope, &filter).await?;
    let mine =
        lists::page(caller.store(), Scope::Work(caller.agent()), &Filter { after: None, ..filter }).await?;
    let mine: Vec<&String> = mine.rows.iter().map(|row| &row.conversation.id).collect();
    Ok(json!({ "rows": page.rows, "next": page.next, "count": count, "mine": mine, "queues": queues }))
}

pub(super) async fn history(caller: &Caller, input: &Input) -> Result<Value> {
    let filter = Filter { newest_first: true, ..caller.confine(input.get("filter")?) };
    Ok(json!(lists::page(caller.store(), Scope::Ended(&caller.domain.id), &filter).await?))
}

pub(super) async fn send(caller: &Caller, input: &Input) -> Result<Value> {
    let (id, draft, is_note) = (input.text("conversation"), input.draft()?, input.get("note")?);
    let conversation = conversations::get(caller.store(), id).await?;
    if conversation.domain != caller.domain.id {
        return Err(Problem::unknown("conversation"));
    }
    // The last owner may finish a note after the wrap-up's time has run out.
    if is_note && !caller.supervises(&conversation.queue) && !caller.is(&conversation.agent) {
        return Err(refusals::not_owner(
            messages::resources::name(caller.store(), &conversation.owner).await?,
        )
        .into());
    }
    let mut tx = caller.store().begin().await?;
    let number = if is_note {
        agent::note(&mut tx, id, &caller.user.name, draft).await?
    } else {
        agent::answer(&mut tx, id, caller.agent(), draft).await?
    };
    tx.commit().await?;
    Ok(json!({ "number": number }))
}

/// Begins an outbound conversation, and waits a little for the cluster's answer.
pub(super) async fn start(caller: &Caller, input: &Input) -> Result<Value> {
    let (store, contact) = (caller.store(), caller.contact(input.text("contact")).await?);
    caller.check_id(input.text("touchpoint"))?;
    let entrance = entrances::get(store, input.text("touchpoint"))
        .await?
        .filter(|entrance| entrance.channel == entrances::APP);
    let entrance = entrance.ok_or_else(|| Problem::unknown("app"))?;
    let desk = (caller.require_agent()?.to_owned(), input.get("epoch")?);
    caller.check_own_touchpoint(&entrance.touchpoint).await?;
    let mut tx = store.begin().await?;
    let mut conversation =
        agent::reach_out(&mut tx, &entrance, &contact.id, input.text("subject"), desk).await?;
    tx.commit().await?;

    let mut changes = store.subscribe(Topic::Thread(&conversation.thread));
    let deadline = tokio::time::Instant::now() + cluster::CALL_MAX;
    while conversation.stage < Stage::Assigned
        && tokio::time::timeout_at(deadline, changes.changed()).await.is_ok()
    {
        conversation = conversations::get(store, &conversation.id).await?;
    }
    if conversation.ending == "refused" {
        let thread = threads::get(store, &conversation.thread).await?;
        let reason = message::after(store, &thread, View::Staff(&conversation.id), 0)
            .await?
            .into_iter()
            .find(|event| event.body.event == "closed");
        return Err(Error::Conflict(reason.map(|reason| reason.body.text).unwrap_or_default()).into());
    }
    Ok(json!({ "id": conversation.id }))
}

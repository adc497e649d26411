//! Calls about conversations: list, write, begin.

use super::Caller;
use super::inboxes::Listing;
use crate::api::{Id, InlineFile, Sent, Written, answers, requests};
use crate::{Problem, Result, cluster};
use messages::conversations::{self, Conversation, Ending, Origin, Stage};
use messages::entrances::Entrance;
use messages::letters::{self, Letter};
use messages::lists::{self, Filter, Page, Scope, Summary};
use messages::message::{self, View};
use messages::signals::Topic;
use messages::{ContactId, ConversationId, Error, agent, entrances, refusals, threads};

requests! {
    pub(super) struct ListRequest {
        pub(super) filter: Filter,
    }

    pub(super) struct StaffMessage {
        conversation: ConversationId,
        id: String,
        text: String,
        file: Option<InlineFile>,
        uploads: Vec<String>,
        /// Whether it is for staff alone.
        note: bool,
        /// For a touchpoint with letters; without it, a reply to the customer.
        letter: Option<Letter>,
    }

    pub(super) struct Outbound {
        contact: ContactId,
        touchpoint: String,
        subject: String,
        /// For a letter: one of the contact's addresses.
        address: String,
        /// That of the desk's session.
        epoch: u64,
    }
}

answers! {
    pub(super) struct Inbox {
        #[serde(flatten)]
        page: Page,
        count: i64,
        /// The agent's own conversations that match the filter.
        mine: Vec<ConversationId>,
        /// The agent's queues.
        queues: Vec<String>,
    }
}

/// Hides the text of a conversation that the caller does not own, where the preview is disabled.
pub(super) fn hide_preview(caller: &Caller, summary: &mut Summary) {
    if !caller.domain.settings.preview {
        summary.preview.clear();
    }
}

pub(super) async fn inbox(caller: &Caller, ListRequest { filter }: ListRequest) -> Result<Inbox> {
    let queues = caller.queues().await?;
    let Listing { mut page, count } =
        caller.tier.inboxes.read(caller.store(), &caller.domain.id, &queues, &filter).await?;
    page.rows.iter_mut().for_each(|row| hide_preview(caller, row));
    let mine =
        lists::page(caller.store(), Scope::Work(caller.agent()), &Filter { after: None, ..filter }).await?;
    let mine = mine.rows.into_iter().map(|row| row.conversation.id).collect();
    Ok(Inbox { page, count, mine, queues })
}

pub(super) async fn history(caller: &Caller, request: ListRequest) -> Result<Page> {
    let filter = Filter { newest_first: true, ..caller.confine(request.filter) };
    Ok(lists::page(caller.store(), Scope::Ended(&caller.domain.id), &filter).await?)
}

async fn find(caller: &Caller, id: &ConversationId) -> Result<Conversation> {
    let conversation = conversations::get(caller.store(), id).await?;
    if conversation.domain == caller.domain.id {
        Ok(conversation)
    } else {
        Err(Problem::unknown("conversation"))
    }
}

/// The last owner may finish a note after the wrap-up's time has run out.
async fn check_may_note(caller: &Caller, conversation: &Conversation) -> Result {
    if caller.supervises(&conversation.queue) || caller.is(&conversation.agent) {
        return Ok(());
    }
    Err(refusals::not_owner(messages::resources::name(caller.store(), &conversation.owner).await?).into())
}

/// The entrance whose rules hold for the caller's files in a conversation; without one, the defaults.
pub(super) async fn entrance_for_files(caller: &Caller, id: &ConversationId) -> Result<Entrance> {
    let conversation = find(caller, id).await?;
    check_may_note(caller, &conversation).await?;
    let mut entrance = entrances::get(caller.store(), &conversation.touchpoint).await?.unwrap_or_default();
    entrance.touchpoint = conversation.touchpoint;
    Ok(entrance)
}

pub(super) async fn send(caller: &Caller, message: StaffMessage) -> Result<Sent> {
    let StaffMessage { conversation: id, id: own_id, text, file, uploads, note: is_note, letter } = message;
    let (id, conversation) = (&id, find(caller, &id).await?);
    if is_note {
        check_may_note(caller, &conversation).await?;
    }
    let connector = entrances::connector(caller.store(), &conversation.touchpoint).await?;
    let is_letter = !is_note
        && conversation.origin != Origin::External
        && connector.is_some_and(|connector| connector.capabilities.has_letters);
    let stores_parts = is_letter || file.is_some() || !uploads.is_empty();
    let entrance = if stores_parts { entrance_for_files(caller, id).await? } else { Entrance::default() };
    let text = match &letter {
        Some(letter) if is_letter => letter.text(text)?,
        _ => text,
    };
    let mut draft = Written { id: own_id, text, file, uploads }.draft(caller.store(), &entrance).await?;
    if is_letter {
        let thread = threads::get(caller.store(), &conversation.thread).await?;
        draft = letters::address(caller.store(), &entrance, &thread, id, letter, draft).await?;
    }
    let mut tx = caller.store().begin().await?;
    let number = if is_note {
        agent::note(&mut tx, id, &caller.user.name, draft).await?
    } else {
        agent::answer(&mut tx, id, caller.agent(), draft).await?
    };
    tx.commit().await?;
    Ok(Sent { number })
}

/// Begins an outbound conversation, and waits a little for the cluster's answer.
pub(super) async fn start(caller: &Caller, request: Outbound) -> Result<Id<ConversationId>> {
    let (store, contact) = (caller.store(), caller.contact(&request.contact).await?);
    caller.check_id(&request.touchpoint)?;
    let entrance = entrances::get(store, &request.touchpoint).await?.filter(|entrance| {
        entrance.connector().is_ok_and(|connector| connector.capabilities.agent_may_begin)
    });
    let entrance = entrance.ok_or_else(|| Problem::unknown("app"))?;
    let desk = (caller.require_agent()?.to_owned(), request.epoch);
    caller.check_own_touchpoint(&entrance.touchpoint).await?;
    let mut tx = store.begin().await?;
    let mut conversation = if entrance.connector()?.capabilities.has_letters {
        agent::write_to(&mut tx, &entrance, &contact.id, &request.address, &request.subject, desk).await?
    } else {
        agent::reach_out(&mut tx, &entrance, &contact.id, &request.subject, desk).await?
    };
    tx.commit().await?;

    let mut changes = store.subscribe(Topic::Thread(&conversation.thread));
    let deadline = tokio::time::Instant::now() + cluster::CALL_MAX;
    while conversation.stage < Stage::Assigned
        && tokio::time::timeout_at(deadline, changes.changed()).await.is_ok()
    {
        conversation = conversations::get(store, &conversation.id).await?;
    }
    if conversation.ending == Ending::Refused {
        let thread = threads::get(store, &conversation.thread).await?;
        let reason = message::after(store, &thread, View::Staff(&conversation.id), 0)
            .await?
            .into_iter()
            .find(|event| event.body.event == "closed");
        return Err(Error::conflict(reason.map(|reason| reason.body.text).unwrap_or_default()).into());
    }
    Ok(Id { id: conversation.id })
}

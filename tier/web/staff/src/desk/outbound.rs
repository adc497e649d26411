//! The endpoint with which an agent starts a conversation.

use messages::base::signals::Topic;
use messages::content::message::{self, View};
use messages::conversations::conversation::{self, Conversation, Ending, Stage};
use messages::conversations::outbound::{self, OutboundRequest};
use messages::conversations::threads;
use messages::touchpoints::touchpoint_configs;
use messages::{ContactId, ConversationId, Error, Store};
use web_base::Caller;
use web_base::api::{Id, requests};
use web_base::{Problem, Result, cluster};

requests! {
    pub(crate) struct Outbound {
        /// Optional with an address.
        contact: ContactId,
        touchpoint: String,
        subject: String,
        /// One of the contact's numbers or e-mail addresses; without a contact, any.
        address: String,
        /// Optional: a conversation of the same contact that this one continues.
        continues: ConversationId,
        /// That of the desk's session.
        epoch: u64,
    }
}

/// Starts an outbound conversation, and waits a little for the cluster's response.
pub(crate) async fn start(caller: &Caller, request: Outbound) -> Result<Id<ConversationId>> {
    let Outbound { contact, touchpoint, subject, address, continues, epoch } = request;
    let store = caller.store();
    let known = if contact.is_empty() && !address.is_empty() {
        None
    } else {
        Some(caller.contact(&contact).await?.id)
    };
    caller.check_id(&touchpoint)?;
    let touchpoint_config = touchpoint_configs::get(store, &touchpoint).await?.filter(|touchpoint_config| {
        touchpoint_config.connector().is_ok_and(|connector| {
            connector.capabilities.agent_may_begin && !connector.capabilities.has_calls
        })
    });
    let touchpoint_config = touchpoint_config.ok_or_else(|| Problem::unknown("app"))?;
    let desk = (caller.require_agent()?.to_owned(), epoch);
    caller.check_own_touchpoint(&touchpoint).await?;
    let former = if continues.is_empty() { None } else { Some(caller.readable(&continues).await?) };
    if former.as_ref().is_some_and(|former| Some(&former.labels.root) != known.as_ref()) {
        return Err(Problem::invalid("a conversation continues one of the same contact alone"));
    }

    let mut tx = store.begin().await?;
    let contact = match known {
        Some(contact) => contact,
        None => outbound::contact_of(&mut tx, &touchpoint_config, &address, caller.authority()).await?,
    };
    let opening = OutboundRequest {
        contact,
        address,
        subject,
        desk,
        continues: former.map(|former| former.conversation),
    };
    let conversation = outbound::begin(&mut tx, &touchpoint_config, opening).await?;
    tx.commit().await?;
    let id = started(store, conversation).await?;
    if !continues.is_empty() {
        let mut tx = store.begin().await?;
        outbound::note_continued(&mut tx, &continues, &touchpoint).await?;
        tx.commit().await?;
    }
    Ok(Id { id })
}

/// Fails with the cluster's reason, if that comes in time.
pub(crate) async fn started(store: &Store, mut conversation: Conversation) -> Result<ConversationId> {
    let mut changes = store.subscribe(Topic::Thread(&conversation.thread));
    // The follower may have been quicker than the subscription.
    conversation = conversation::get(&store.with_cached_rows(), &conversation.id).await?;
    let deadline = tokio::time::Instant::now() + cluster::CALL_MAX;
    while conversation.stage < Stage::Assigned
        && tokio::time::timeout_at(deadline, changes.changed()).await.is_ok()
    {
        conversation = conversation::get(store, &conversation.id).await?;
    }
    if conversation.ending == Ending::Refused {
        let thread = threads::get(store, &conversation.thread).await?;
        let reason = message::after(store, &thread, View::Staff(&conversation.id), 0)
            .await?
            .into_iter()
            .find(|event| event.body.event == "closed");
        return Err(Error::conflict(reason.map(|reason| reason.body.text).unwrap_or_default()).into());
    }
    Ok(conversation.id)
}

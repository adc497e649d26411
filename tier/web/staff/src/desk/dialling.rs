//! The endpoints that start and hold a phone call, and that set an agent's phone.

use super::conversations::find;
use super::outbound;
use super::phone_lines::{Line, pbx_unreachable};
use crate::done;
use messages::conversations::conversation::{self, Stage};
use messages::conversations::outbound::contact_of;
use messages::lists::conversation_lists::Summary;
use messages::organisation::rights::Right;
use messages::staff::phones::{self, Phone};
use messages::staff::users;
use messages::voice::calls::{self, Call, End, Outcome, Outgoing, StartedCall};
use messages::{ContactId, ConversationId, Error, wording};
use std::time::{Duration, Instant};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};

const SWITCHBOARD_WAIT_MAX: Duration = Duration::from_secs(5);
const SWITCHBOARD_POLL: Duration = Duration::from_millis(100);

requests! {
    pub(crate) struct StartCall {
        /// Optional with `continues`, or with a number.
        contact: ContactId,
        /// Optional: the conversation from which the agent calls. It stays open.
        continues: ConversationId,
        /// As typed; optional if the contact has one alone. The contact need not have it.
        number: String,
        /// Without it, the first of the agent's lines.
        touchpoint: String,
        /// The epoch of the desk's session.
        epoch: u64,
    }

    pub(crate) struct HoldCall {
        conversation: ConversationId,
        is_held: bool,
    }

    pub(crate) struct AboutCall {
        pub conversation: ConversationId,
    }

    pub(crate) struct SavePhone {
        /// For administrators; without it, the caller.
        user: String,
        /// An extension or a number, as typed. Empty: none.
        phone: String,
    }
}

answers! {
    pub(crate) struct SavedPhone {
        phone: String,
    }
}

/// Starts a call, and waits a little for the cluster's response. Its switchboard then rings the agent's phone.
pub(crate) async fn start(caller: &Caller, request: StartCall) -> Result<Id<ConversationId>> {
    let StartCall { contact, continues, number: typed, touchpoint, epoch } = request;
    let desk = (caller.require_agent()?.to_owned(), epoch);
    let former = if continues.is_empty() { None } else { Some(readable(caller, &continues).await?) };
    let named = if contact.is_empty() { ContactId::default() } else { caller.contact(&contact).await?.id };
    let root = former.as_ref().map_or(named.clone(), |former| former.labels.root.clone());
    if !named.is_empty() && named != root {
        return Err(Problem::invalid("a conversation continues one of the same contact alone"));
    }
    let line = Line::chosen(caller, &touchpoint).await?;
    let number = line.number(caller, &typed, &root, former.as_ref()).await?;
    if !number.is_emergency() {
        let caller_id = line.caller_id(caller, former.as_ref()).await?;
        let continues = former.map(|former| former.conversation);
        return place(caller, &line, Outgoing { contact: root, number, caller_id, desk, continues }).await;
    }
    // It is no customer's call, and shows the main number, whose address the emergency services have.
    let (contact, caller_id) = Default::default();
    let outgoing = Outgoing { contact, number, caller_id, desk, continues: None };
    place(caller, &line, outgoing).await.map_err(|problem| {
        tracing::warn!(agent = caller.agent(), %problem, "an emergency call could not be made");
        Error::conflict(wording!(
            "emergency_failed",
            "the emergency call could not be made: use another phone now"
        ))
        .into()
    })
}

async fn place(caller: &Caller, line: &Line, mut outgoing: Outgoing) -> Result<Id<ConversationId>> {
    let (store, config) = (caller.store(), &line.touchpoint_config);
    line.check_phone(caller).await?;
    let is_failing = line.is_failing(caller).await?;
    if !outgoing.number.is_emergency() {
        // Some trunks put calls through although they fail the check, so only a failed registration stops a call.
        if is_failing && line.settings.registers {
            return Err(pbx_unreachable());
        }
        line.check_room(caller).await?;
    }

    let mut tx = store.begin().await?;
    if outgoing.contact.is_empty() && outgoing.number.is_outside() {
        outgoing.contact = contact_of(&mut tx, config, outgoing.number.as_str(), caller.authority()).await?;
    }
    let continues = outgoing.continues.as_ref().map(|former| former.id.clone()).unwrap_or_default();
    let StartedCall { conversation, is_new } = calls::begin_outbound(&mut tx, config, outgoing).await?;
    tx.commit().await?;
    let id = outbound::started(store, conversation).await?;
    if is_new {
        confirm(caller, &id, &continues).await?;
    }
    if is_failing {
        require_switchboard(caller, &id).await?;
    }
    Ok(Id { id })
}

/// A failing line may not be open at all, as when its server's name is unknown. The call must not ring minutes later.
async fn require_switchboard(caller: &Caller, id: &ConversationId) -> Result {
    let (store, started_at) = (caller.store(), Instant::now());
    while started_at.elapsed() < SWITCHBOARD_WAIT_MAX {
        let call = calls::get(store, id).await?;
        if !call.holder.is_empty() || call.is_over() {
            return Ok(());
        }
        tokio::time::sleep(SWITCHBOARD_POLL).await;
    }
    let mut tx = store.begin().await?;
    calls::end(&mut tx, id, End::by_system(Outcome::Failed, store.now())).await?;
    tx.commit().await?;
    Err(pbx_unreachable())
}

/// An agent may call again from her own call that has just ended, also without a history.
async fn readable(caller: &Caller, id: &ConversationId) -> Result<Summary> {
    let conversation = find(caller, id).await?;
    if conversation.is_call && caller.is(&conversation.agent) {
        return Ok(messages::lists::conversation_lists::summary(caller.store(), id).await?);
    }
    caller.readable(id).await
}

/// Notes a call in the conversation that it continues. One that the cluster has not taken must not ring minutes later.
async fn confirm(caller: &Caller, id: &ConversationId, continues: &ConversationId) -> Result {
    let mut tx = caller.store().begin().await?;
    if conversation::get(&tx, id).await?.stage == Stage::Starting {
        calls::end(&mut tx, id, End::by_system(Outcome::Failed, caller.store().now())).await?;
        tx.commit().await?;
        return Err(Problem::unavailable("the routing cluster has not taken the call: try again"));
    }
    if !continues.is_empty() {
        calls::note_called(&mut tx, continues, id).await?;
    }
    Ok(tx.commit().await?)
}

pub(crate) async fn hold(caller: &Caller, request: HoldCall) -> Result<Nothing> {
    let conversation = find(caller, &request.conversation).await?;
    caller.check_knows_owner(&conversation).await?;
    let mut tx = caller.store().begin().await?;
    calls::hold(&mut tx, &conversation.id, caller.agent(), request.is_held).await?;
    done(tx).await
}

pub(crate) async fn get(caller: &Caller, request: AboutCall) -> Result<Call> {
    readable(caller, &request.conversation).await?.call.ok_or_else(|| Problem::unknown("call"))
}

pub(crate) async fn save_phone(caller: &Caller, request: SavePhone) -> Result<SavedPhone> {
    let user = if request.user.is_empty() { &caller.user.id } else { &request.user };
    if *user != caller.user.id {
        caller.require(Right::ManagePeople)?;
        let other = users::get(caller.store(), &caller.user.account, user).await?;
        caller.check_may_manage(&caller.organisation().await?, &other)?;
    }
    let phone = Phone::read(&request.phone, &caller.domain.settings.country)?;
    let mut tx = caller.store().begin().await?;
    phones::set(&mut tx, user, &phone).await?;
    tx.commit().await?;
    Ok(SavedPhone { phone: phone.typed })
}

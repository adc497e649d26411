//! The endpoints that verify or correct the sender of an e-mail.

use crate::{contacts, done};
use messages::conversations::customer_change;
use messages::conversations::threads::{self, Thread};
use messages::customers::address::{Address, Kind};
use messages::customers::sender_verification::{self, Claim};
use messages::{ConversationId, Tx, wording};
use web_base::Caller;
use web_base::api::{Nothing, requests};
use web_base::{Problem, Result};

requests! {
    pub(crate) struct OfConversation {
        conversation: ConversationId,
    }

    pub(crate) struct ChangeCustomer {
        conversation: ConversationId,
        email: String,
        /// The name for a new contact. A known contact keeps its own.
        name: String,
    }
}

async fn thread(caller: &Caller, request: &OfConversation) -> Result<Thread> {
    let conversation = caller.readable(&request.conversation).await?.conversation;
    Ok(threads::get(caller.store(), &conversation.thread).await?)
}

pub(crate) async fn get(caller: &Caller, request: OfConversation) -> Result<Option<Claim>> {
    Ok(sender_verification::of(caller.store(), &thread(caller, &request).await?).await?)
}

pub(crate) async fn confirm(caller: &Caller, request: OfConversation) -> Result<Nothing> {
    let thread = thread(caller, &request).await?;
    let mut tx = match thread.details(caller.store())?.sender_check {
        Some(_) => begin_as_owner(caller, &request.conversation).await?,
        None => contacts::change(caller, &thread.contact).await?,
    };
    sender_verification::confirm(&mut tx, &thread, caller.authority()).await?;
    done(tx).await
}

pub(crate) async fn change_customer(caller: &Caller, request: ChangeCustomer) -> Result<Nothing> {
    let mut tx = begin_as_owner(caller, &request.conversation).await?;
    let address = Address::read(Kind::Email, &request.email, "")?;
    customer_change::apply(&mut tx, &request.conversation, &address, &request.name, &caller.user.name)
        .await?;
    done(tx).await
}

/// Starts a change that is for the conversation's owner, or for a supervisor of all queues.
async fn begin_as_owner(caller: &Caller, id: &ConversationId) -> Result<Tx> {
    let conversation = caller.readable(id).await?.conversation;
    if !caller.manages_all_contacts() && !caller.is(&conversation.owner) {
        return Err(Problem::forbidden(wording!(
            "contact_not_held",
            "you can change a contact while you own a conversation that it began"
        )));
    }
    Ok(caller.store().begin().await?)
}

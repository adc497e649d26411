//! Calls about an unproven sender.

use super::{Caller, contacts, done};
use crate::Result;
use crate::api::{Nothing, requests};
use messages::ConversationId;
use messages::claims::{self, Claim};
use messages::threads::{self, Thread};

requests! {
    pub(super) struct OfConversation {
        conversation: ConversationId,
    }
}

async fn thread(caller: &Caller, request: &OfConversation) -> Result<Thread> {
    let conversation = caller.readable(&request.conversation).await?.conversation;
    Ok(threads::get(caller.store(), &conversation.thread).await?)
}

pub(super) async fn get(caller: &Caller, request: OfConversation) -> Result<Option<Claim>> {
    Ok(claims::of(caller.store(), &thread(caller, &request).await?).await?)
}

pub(super) async fn confirm(caller: &Caller, request: OfConversation) -> Result<Nothing> {
    let thread = thread(caller, &request).await?;
    let mut tx = contacts::change(caller, &thread.contact).await?;
    claims::confirm(&mut tx, &thread, caller.authority()).await?;
    done(tx).await
}

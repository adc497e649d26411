//! Replies and notes in a case, which needs no live conversation for them.

use super::conversation_messages::{self, Message, NewMessage, NewMessageKind};
use super::{cases, conversations};
use crate::call::Call;
use crate::operation::Identified;
use crate::values::outputs;
use messages::cases::replies;
use web_base::auth::access::outside_area;
use web_base::{Problem, Result};

outputs! {
    // Its path does not name its conversation, so its id for a repeated request does.
    #[serde(transparent)]
    pub(crate) struct CaseMessage(Message);
}

fn result_id(conversation: &str, number: i64) -> String {
    format!("{conversation}/{number}")
}

impl Identified for CaseMessage {
    fn id(&self) -> String {
        result_id(&self.0.conversation_id, self.0.number)
    }
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<CaseMessage> {
    let (conversation, number) = id.split_once('/').ok_or_else(|| Problem::unknown("message"))?;
    conversation_messages::read_in(call, conversation, number).await.map(CaseMessage)
}

pub(crate) async fn create(call: &Call, new: NewMessage) -> Result<CaseMessage> {
    let case = cases::readable(call, call.id()).await?;
    if !call.caller.may_change_case(&case, &[]) {
        return Err(outside_area());
    }
    // The answer shows the message, so nothing is sent where the key could not read it.
    let latest = conversations::readable(call, &case.conversation).await?.conversation;
    let (name, draft) = (new.author(call)?, new.draft(call, &latest.touchpoint).await?);
    let mut tx = call.store().begin().await?;
    let (conversation, number) = match new.kind {
        NewMessageKind::Message => replies::reply(&mut tx, &case.id, &name, draft).await?,
        NewMessageKind::Note => replies::note(&mut tx, &case.id, &name, draft).await?,
    };
    let id = result_id(&conversation, number);
    call.commit(tx, &id).await?;
    read(call, &id).await
}

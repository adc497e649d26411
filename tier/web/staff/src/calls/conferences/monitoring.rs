//! A supervisor listens, whispers or joins. Each has an endpoint of its own, and so its own sentence in the audit log.

use super::call_line;
use crate::desk::conversations::find;
use crate::desk::dialling::AboutCall;
use messages::ConversationId;
use messages::conversations::conversation::Conversation;
use messages::organisation::rights::Right;
use messages::voice::calls;
use messages::voice::conferences::{Guest, LockedCall, Role};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing};
use web_base::auth::access::outside_area;

pub(super) async fn listen(caller: &Caller, request: AboutCall) -> Result<Nothing> {
    monitor(caller, &request.conversation, Role::Listening).await
}

pub(super) async fn whisper(caller: &Caller, request: AboutCall) -> Result<Nothing> {
    monitor(caller, &request.conversation, Role::Whispering).await
}

pub(super) async fn join(caller: &Caller, request: AboutCall) -> Result<Nothing> {
    monitor(caller, &request.conversation, Role::Joined).await
}

/// An agent's live call, if the caller may monitor it.
pub(super) async fn call_of_agent(caller: &Caller, agent: Id) -> Result<Option<ConversationId>> {
    caller.check_id(&agent.id)?;
    if agent.id.is_empty() || caller.is(&agent.id) {
        return Ok(None);
    }
    let call = calls::live_of(caller.store(), &agent.id).await?;
    let Some(call) = call.filter(|call| call.has_audio && call.answered_at.is_some()) else {
        return Ok(None);
    };
    let conversation = find(caller, &call.conversation).await?;
    Ok(may_monitor(caller, &conversation).then_some(conversation.id))
}

fn may_monitor(caller: &Caller, conversation: &Conversation) -> bool {
    caller.area(Right::MonitorCalls).has_work(&conversation.queue, conversation.handler())
}

async fn monitor(caller: &Caller, id: &ConversationId, role: Role) -> Result<Nothing> {
    let line = call_line::of(caller, &find(caller, id).await?).await?;
    call_line::check_reaches(caller, &line, &caller.user).await?;

    let guest = Guest::of_user(&caller.user, role);
    let mut call = LockedCall::begin_adding(caller.store(), id, &guest).await?;
    if !may_monitor(caller, call.conversation()) {
        return Err(outside_area());
    }
    call.monitor(guest).await?;
    call.commit().await?;
    Ok(Nothing {})
}

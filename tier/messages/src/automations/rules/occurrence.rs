//! Reads what a webhook's default body says about its event. This happens when the request is built, so it costs the
//! event's own transaction nothing.

use super::context;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::cases::locking;
use crate::cases::state::State;
use crate::conversations::conversation::Conversation;
use crate::customers::contacts;
use crate::{CaseId, Db, Result};
use automations::occurrence::{
    Occurrence, WebhookCase, WebhookCaseState, WebhookChange, WebhookChangeKind, WebhookDeadline,
};

/// An event of a queue has no conversation.
pub(super) async fn read(
    db: &Db,
    trigger_event: &TriggerEvent,
    conversation: Option<&Conversation>,
) -> Result<Occurrence> {
    let occurred_at = time(trigger_event.at);
    let Some(conversation) = conversation else {
        return Ok(Occurrence { occurred_at, queue_id: id(&trigger_event.queue), ..Occurrence::default() });
    };
    // After a merge or a split, the conversation belongs to another case than the event's.
    let case_id = trigger_event.case.as_ref().unwrap_or(&conversation.case_id);
    Ok(Occurrence {
        occurred_at,
        contact_id: id(&contacts::get(db, &conversation.contact).await?.root),
        queue_id: id(&context::queue(db, trigger_event, conversation).await?),
        agent_id: id(&trigger_event.agent),
        support_case: case(db, case_id, trigger_event.state).await?,
        change: change(db, trigger_event).await?,
        deadline: trigger_event.deadline.as_ref().map(|alert| WebhookDeadline {
            target: alert.target.clone(),
            due_at: time(alert.due_at),
            missed: alert.is_missed,
        }),
        time_in_state_s: trigger_event.passed_s.map(i64::from),
    })
}

/// A case in its state at the event, or else in its present one.
async fn case(db: &Db, id: &CaseId, at_event: Option<State>) -> Result<Option<WebhookCase>> {
    Ok(locking::find(db, id).await?.map(|case| WebhookCase {
        id: case.id.to_string(),
        number: case.number,
        state: state(at_event.unwrap_or(case.state_at(db.now()))),
    }))
}

async fn change(db: &Db, trigger_event: &TriggerEvent) -> Result<Option<WebhookChange>> {
    let TriggerEvent { event, former_state, fields, merged_into, .. } = trigger_event;
    let (kind, new_state) = match event {
        Event::StateChanged if merged_into.is_empty() => (WebhookChangeKind::State, trigger_event.state),
        Event::StateChanged => (WebhookChangeKind::Merge, trigger_event.state),
        Event::FieldChanged => (WebhookChangeKind::Fields, None),
        _ => return Ok(None),
    };
    Ok(Some(WebhookChange {
        kind,
        old_state: former_state.map(state),
        new_state: new_state.map(state),
        fields: fields.clone(),
        merged_into: case(db, merged_into, None).await?,
    }))
}

fn state(state: State) -> WebhookCaseState {
    WebhookCaseState(state.word())
}

fn id(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// A time as the REST API writes it.
fn time(unix_ms: i64) -> String {
    format!("{:.3}", jiff::Timestamp::from_millisecond(unix_ms).unwrap_or_default())
}

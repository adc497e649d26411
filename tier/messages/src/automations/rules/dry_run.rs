//! Tests a rule on a real conversation or queue, with the code of real runs. Nothing is sent or stored.

use super::{context, links, requests};
use crate::automations::connections;
use crate::automations::trigger_event::TriggerEvent;
use crate::base::limits::TEXT_MAX;
use crate::{ConversationId, Db, Result, new_id};
use automations::{Connection, Request, ShownRequest};
use flows::action::{Action, Note, Reply};
use flows::rule::{Context, Rule, RuleProblem};
use serde::Serialize;

/// What a rule would do.
#[derive(Debug, Default, Serialize, ts_rs::TS)]
#[ts(rename = "RuleTrial")]
pub struct Trial {
    /// If there are any, the rule was not tested.
    pub problems: Vec<RuleProblem>,
    /// Whether its condition holds.
    pub holds: bool,
    /// Why the condition could not be evaluated; optional.
    pub condition_error: String,
    /// All actions, whether or not the condition holds.
    pub actions: Vec<Tried>,
}

/// What an action would do.
#[derive(Debug, Default, Serialize, ts_rs::TS)]
#[ts(rename = "TriedAction")]
pub struct Tried {
    kind: &'static str,
    connection_name: String,
    /// Absent for an action within the product, and if `cause` is set.
    request: Option<ShownRequest>,
    /// The text of a note or a reply, with its placeholders filled.
    text: String,
    /// The cause for which there is no request; optional.
    cause: String,
    detail: String,
}

/// Tries a valid rule for a trigger event.
pub async fn run(db: &Db, rule: &Rule, trigger_event: &TriggerEvent, base_url: &str) -> Result<Trial> {
    let context = context::read(db, trigger_event, rule.needs(), base_url).await?;
    let mut actions = Vec::new();
    for action in &rule.actions {
        actions.push(try_action(db, action, &context, trigger_event).await?);
    }
    Ok(match context.holds(&rule.condition) {
        Ok(holds) => Trial { holds, actions, ..Trial::default() },
        Err(condition_error) => Trial { condition_error, actions, ..Trial::default() },
    })
}

async fn try_action(
    db: &Db,
    action: &Action,
    context: &Context,
    trigger_event: &TriggerEvent,
) -> Result<Tried> {
    let mut tried = Tried { kind: action.kind(), ..Tried::default() };
    if let Action::Note(Note { text }) | Action::Reply(Reply { text }) = action {
        tried.text = format!("{:.TEXT_MAX$}", context.text(text));
    }
    let Some(id) = action.connection() else { return Ok(tried) };
    let stored = connections::get(db, id).await?;
    let connection = stored.open(db)?;
    tried.connection_name = stored.name;
    match requests::build(db, &connection, action, context, trigger_event, &new_id()).await? {
        Ok(request) => {
            tried.request = Some(shown(db, &request, &connection, &trigger_event.conversation).await?)
        }
        Err(fault) => (tried.cause, tried.detail) = (fault.cause.word().to_owned(), fault.detail),
    }
    Ok(tried)
}

/// A request as it would leave now: a conversation that has a ticket updates it.
pub(super) async fn shown(
    db: &Db,
    request: &Request,
    connection: &Connection,
    conversation: &ConversationId,
) -> Result<ShownRequest> {
    let all = links(db, conversation).await?;
    let own: Vec<_> =
        all.iter().filter(|link| link.connection == connection.id).map(|link| link.link()).collect();
    Ok(request.shown(connection, &own))
}

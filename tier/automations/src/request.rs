//! Prepares an action's request, previews it, and sends it to the right service.

use crate::attempt::{Attempt, AttemptResult, Gate, Link, Outcome, RequestContext, ShownRequest};
use crate::connection::{Connection, Environment, Service};
use crate::http_client::HttpClient;
use crate::{http, mail, salesforce, slack, zendesk};
use flows::action::Action;
use flows::rule::Context;
use outside::{Cause, Fault};
use serde::{Deserialize, Serialize};

/// An action with its placeholders filled in. It contains no secret, and is stored and retried unchanged.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Request(Kind);

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Ticket(Box<zendesk::Change>),
    Case(salesforce::Upsert),
    Slack(slack::Post),
    Mail(mail::Mail),
    Call(http::Webhook),
}

/// Makes an action's request, and sends nothing.
pub fn prepare(
    connection: &Connection,
    action: &Action,
    context: &Context,
    subject: RequestContext<'_>,
) -> Result<Request, Fault> {
    context.check_size(action).map_err(|cause| Cause::Unsendable.with(cause))?;
    let has_conversation = !subject.conversation.is_empty();
    Ok(Request(match (action, connection.service) {
        (Action::Ticket(ticket), Service::Zendesk) if has_conversation => {
            Kind::Ticket(Box::new(zendesk::prepare(ticket, context, subject)?))
        }
        (Action::Case(case), Service::Salesforce) if has_conversation => {
            Kind::Case(salesforce::prepare(case, context, subject)?)
        }
        (Action::Slack(post), Service::Slack) => {
            Kind::Slack(slack::prepare(connection, post, context, subject)?)
        }
        (Action::Mail(action), Service::Mail) => {
            Kind::Mail(mail::prepare(connection, action, context, subject)?)
        }
        (Action::Call(call), Service::Http) => Kind::Call(http::prepare(call, context, subject)?),
        _ => return Err(Cause::Unsendable.with("the action needs another service, or a conversation")),
    }))
}

impl Request {
    /// Previews the write request for a conversation with these links. It omits what only the service knows: a ticket's
    /// existing tags, the ids for names, and the user or contact that a search would find.
    #[must_use]
    pub fn shown(&self, connection: &Connection, links: &[Link]) -> ShownRequest {
        match &self.0 {
            Kind::Ticket(change) => change.shown(connection, links),
            Kind::Case(upsert) => upsert.shown(connection, links),
            Kind::Slack(post) => post.shown(connection, links),
            Kind::Mail(mail) => mail.shown(connection),
            Kind::Call(call) => call.shown(connection),
        }
    }
}

/// Makes one attempt. Tickets, cases and webhooks are idempotent, so their outcome is never unconfirmed.
pub async fn perform(
    outside: &Environment<'_>,
    connection: &Connection,
    request: &Request,
    attempt: Attempt<'_>,
    gate: &dyn Gate,
) -> AttemptResult {
    let mut http_client = HttpClient::new(outside, connection).behind(gate);
    match &request.0 {
        Kind::Ticket(change) => match zendesk::perform(&mut http_client, connection, change, attempt).await {
            Ok(zendesk::Saved { link, status_refusal: Some(fault) }) => {
                http_client.finish(Err(fault), |fault| Outcome::Partial { link, fault })
            }
            saved => http_client.finish(saved.map(|saved| Some(saved.link)), Outcome::of_repeatable),
        },
        Kind::Case(upsert) => {
            let link = salesforce::perform(&mut http_client, connection, upsert).await;
            http_client.finish(link.map(Some), Outcome::of_repeatable)
        }
        Kind::Slack(post) => {
            let link = slack::perform(&mut http_client, connection, post, attempt.links).await;
            http_client.finish(link, Outcome::of_unrepeatable)
        }
        Kind::Mail(request) => mail::perform(outside, connection, request, gate).await,
        Kind::Call(call) => {
            let called = http::perform(&mut http_client, connection, call).await;
            http_client.finish(called.map(|()| None), Outcome::of_repeatable)
        }
    }
}

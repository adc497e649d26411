//! Keeps one ticket per conversation, and applies each change exactly once.
//!
//! An attempt trusts only what Zendesk has: it finds the ticket by its link or its `external_id`, and a retry looks for
//! its own mark in the audits. The idempotency key and the safe update cover a request that is still on its way.

use super::api::{Api, parse_response};
use super::audits::{self, Progress};
use super::body::Ticket;
use super::change::Change;
use super::references::{Reference, References};
use super::settings::Settings;
use super::{errors, requester, setup};
use crate::attempt::{Attempt, Link, ShownRequest};
use crate::connection::Connection;
use crate::http_client::HttpClient;
use crate::text::ELLIPSIS;
use flows::action::TICKET_STATUSES;
use hyper::{Method, StatusCode};
use outside::{Cause, Fault};
use serde::Deserialize;

/// How often an attempt reads the ticket again after a concurrent update.
const COLLISIONS_MAX: usize = 2;

#[derive(Deserialize)]
struct TicketResponse {
    ticket: Ticket,
}

#[derive(Deserialize)]
struct TicketList {
    tickets: Vec<Ticket>,
}

/// A ticket that has the change.
pub(crate) struct Saved {
    pub(crate) link: Link,
    /// Present if Zendesk has accepted everything but the status.
    pub(crate) status_refusal: Option<Fault>,
}

impl Saved {
    fn new(settings: &Settings, id: u64) -> Self {
        let link = Link { place: String::new(), id: id.to_string(), url: settings.ticket_url(id) };
        Self { link, status_refusal: None }
    }
}

/// The ticket that a change is written to.
enum Target {
    New { requester: Option<u64> },
    FollowUpOf(Ticket),
    Existing(Ticket),
}

impl Change {
    pub(crate) fn shown(&self, connection: &Connection, links: &[Link]) -> ShownRequest {
        let settings: Settings = connection.read();
        let references = References::preview(self);
        let outgoing = match linked(&settings, links) {
            Some(id) => self.update(&settings, &references, &Ticket::unread(id)),
            None => self.creation(&settings, &references, None),
        };
        outgoing.bearer(ELLIPSIS).shown
    }

    /// Whether the change only ends the ticket, so that a closed ticket needs no follow-up.
    fn only_ends(&self) -> bool {
        self.comment.is_none() && matches!(self.status.as_deref(), Some("solved" | "closed"))
    }
}

/// The linked ticket's id, unless it is of an account that the connection had before.
fn linked(settings: &Settings, links: &[Link]) -> Option<u64> {
    links.iter().find_map(|link| link.id.parse().ok().filter(|id| link.url == settings.ticket_url(*id)))
}

pub(crate) async fn perform(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    change: &Change,
    attempt: Attempt<'_>,
) -> Result<Saved, Fault> {
    let mut api = Api::new(http_client, connection);
    let linked = linked(&api.settings, attempt.links);
    let mut written = write(&mut api, change, linked, attempt.is_repeat).await;
    for _ in 0..COLLISIONS_MAX {
        if written.as_ref().is_err_and(|fault| fault.cause == Cause::RecordBusy && fault.wait_ms == 0) {
            written = write(&mut api, change, linked, true).await;
        }
    }
    written
}

async fn write(
    api: &mut Api<'_, '_>,
    change: &Change,
    linked: Option<u64>,
    is_repeat: bool,
) -> Result<Saved, Fault> {
    let mut change = change.clone();
    let ticket = current(api, &change.conversation, linked).await?;
    if let Some(ticket) = &ticket {
        let progress =
            if is_repeat { audits::progress(api, ticket.id, &change).await? } else { Progress::Nothing };
        if progress == Progress::CommentSaved {
            change.comment = None;
        }
        if progress == Progress::Complete || ticket.is_closed() && change.only_ends() {
            return Ok(Saved::new(&api.settings, ticket.id));
        }
    }
    let mut references = References::resolve(api, &change, is_repeat).await?;
    if references.submitter.is_none() && ticket.as_ref().is_none_or(Ticket::is_closed) {
        // By default the requester submits a new ticket, and our first comment would appear as the customer's words.
        references.submitter = Some(Reference::Id(setup::own_user_id(api).await?));
    }
    let target = match ticket {
        Some(ticket) if ticket.is_closed() => Target::FollowUpOf(ticket),
        Some(ticket) => Target::Existing(ticket),
        None if change.requester_email().is_some() => Target::New { requester: None },
        None => Target::New { requester: requester::find_or_create(api, &change).await? },
    };
    save(api, change, &references, &target).await
}

/// Zendesk rejects a whole write if its status requires a field that is empty. It says so in the user's language, so
/// only a second write without the status shows that nothing else was wrong.
async fn save(
    api: &mut Api<'_, '_>,
    change: Change,
    references: &References,
    target: &Target,
) -> Result<Saved, Fault> {
    let has_status = change.status.as_deref().is_some_and(|status| TICKET_STATUSES.contains(&status));
    let refusal = match send(api, &change, references, target).await {
        Err(fault) if has_status && errors::is_invalid(&fault) => fault,
        outcome => return outcome,
    };
    let rest = Change { status: None, is_status_refused: true, ..change };
    let saved = send(api, &rest, references, target).await?;
    Ok(Saved { status_refusal: Some(Fault { cause: Cause::StatusRefused, ..refusal }), ..saved })
}

async fn send(
    api: &mut Api<'_, '_>,
    change: &Change,
    references: &References,
    target: &Target,
) -> Result<Saved, Fault> {
    let outgoing = match target {
        Target::New { requester } => change.creation(&api.settings, references, *requester),
        Target::FollowUpOf(closed) => change.follow_up(&api.settings, references, closed),
        Target::Existing(ticket) => change.update(&api.settings, references, ticket),
    };
    let TicketResponse { ticket } = parse_response(&api.send(outgoing).await?)?;
    Ok(Saved::new(&api.settings, ticket.id))
}

/// The conversation's latest ticket. The link is behind if the response about a follow-up was lost.
async fn current(
    api: &mut Api<'_, '_>,
    conversation: &str,
    linked: Option<u64>,
) -> Result<Option<Ticket>, Fault> {
    let mut known = None;
    if let Some(id) = linked {
        let response = api.send(api.settings.request(Method::GET, &format!("tickets/{id}"))).await?;
        // The ticket may have been deleted.
        if response.status != StatusCode::NOT_FOUND {
            known = Some(parse_response::<TicketResponse>(&response)?.ticket);
        }
    }
    if known.as_ref().is_some_and(|ticket| !ticket.is_closed()) {
        return Ok(known);
    }
    let TicketList { tickets } = api.get("tickets", &[("external_id", conversation)]).await?;
    let ours = tickets.into_iter().filter(|ticket| ticket.external_id.as_deref() == Some(conversation));
    Ok(ours.chain(known).max_by_key(|ticket| ticket.id))
}

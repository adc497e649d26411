//! Tickets. The export has all of them, also the archived ones, and each then needs a request for its comments.

use super::client::Client;
use super::comments::{self, Comment, Via};
use super::customers::{self, DELETED, Role, User};
use super::fields::TYPE;
use super::lists::{export_page, export_query};
use super::{Zendesk, or_default};
use crate::Result;
use crate::records::{CaseState, Contact, Entity, LeftOut, Rating, Thing, Ticket};
use crate::source::{Page, ReadError, ReadTicket};
use futures::stream::{self, StreamExt, TryStreamExt};
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// At a third of a second for each request, this nearly uses the largest rate limit.
const READ_AT_ONCE: usize = 12;

#[derive(Deserialize)]
pub(crate) struct Summary {
    id: u64,
    status: String,
    created_at: String,
    updated_at: String,
    subject: Option<String>,
    #[serde(rename = "type", default)]
    kind: Value,
    priority: Option<String>,
    #[serde(default, deserialize_with = "or_default")]
    pub(super) requester_id: i64,
    pub(super) assignee_id: Option<i64>,
    organization_id: Option<u64>,
    group_id: Option<u64>,
    #[serde(default, deserialize_with = "or_default")]
    email_cc_ids: Vec<i64>,
    /// The people in copy together with the agents who follow it.
    #[serde(default, deserialize_with = "or_default")]
    collaborator_ids: Vec<i64>,
    #[serde(default, deserialize_with = "or_default")]
    tags: Vec<String>,
    #[serde(default, deserialize_with = "or_default")]
    custom_fields: Vec<FieldValue>,
    satisfaction_rating: Option<Satisfaction>,
    encoded_id: Option<String>,
    #[serde(default, deserialize_with = "or_default")]
    via: Via,
    #[serde(default, deserialize_with = "or_default")]
    followup_ids: Vec<u64>,
    problem_id: Option<u64>,
    has_incidents: Option<bool>,
}

#[derive(Deserialize)]
struct FieldValue {
    id: u64,
    #[serde(default)]
    value: Value,
}

#[derive(Deserialize)]
struct Satisfaction {
    score: Option<String>,
    comment: Option<String>,
}

#[derive(Deserialize)]
struct Export {
    tickets: Vec<Summary>,
    after_cursor: Option<String>,
    end_of_stream: bool,
}

#[derive(Deserialize)]
struct One {
    ticket: Summary,
}

#[derive(Deserialize)]
struct Ids {
    tickets: Vec<Id>,
}

#[derive(Deserialize)]
struct Id {
    id: u64,
}

/// What further requests tell about a ticket.
struct Details {
    comments: Vec<Comment>,
    incidents: Vec<u64>,
}

/// The tickets that a number of requests can read. A hundred need about three more, for their users and their page.
pub(super) fn readable_with(requests: u64) -> u64 {
    requests * 100 / 103
}

pub(super) fn state(status: &str) -> Option<CaseState> {
    match status {
        "new" | "open" => Some(CaseState::Open),
        "pending" => Some(CaseState::Pending),
        "hold" => Some(CaseState::OnHold),
        "solved" => Some(CaseState::Solved),
        "closed" => Some(CaseState::Closed),
        _ => None,
    }
}

pub(super) fn priority(name: &str) -> u8 {
    match name {
        "urgent" => 9,
        "high" => 5,
        _ => 0,
    }
}

/// Archived tickets are not listed, but they are hardly ever the newest.
pub(super) async fn highest_id(client: &Client) -> Result<u64> {
    let Ids { tickets } = client.get("tickets?page%5Bsize%5D=1&sort=-id").await?;
    Ok(tickets.first().map_or(0, |ticket| ticket.id))
}

pub(super) async fn summaries(client: &Client, cursor: Option<&str>) -> Result<Page<Summary>> {
    let export: Export = client.get(&format!("incremental/tickets/cursor?{}", export_query(cursor))).await?;
    let mut page = export_page(cursor, export.after_cursor, export.end_of_stream)?;
    for summary in export.tickets {
        if summary.status == "deleted" {
            page.left_out.push(LeftOut::new(Thing::Case, summary.id, "", DELETED));
        } else {
            page.records.push(summary);
        }
    }
    Ok(page)
}

pub(super) async fn summary(client: &Client, id: u64) -> Result<Summary, ReadError> {
    client.get_one(&format!("tickets/{id}")).await.map(|One { ticket }| ticket)
}

pub(super) async fn read(zendesk: &Zendesk, summaries: Vec<Summary>) -> Result<Vec<ReadTicket>> {
    let read_one = |(place, summary): (usize, Summary)| async move {
        match details(&zendesk.client, &summary).await {
            Err(ReadError::Fatal(failure)) => Err(failure),
            details => Ok((place, summary, details)),
        }
    };
    let reads = stream::iter(summaries.into_iter().enumerate()).map(read_one).buffer_unordered(READ_AT_ONCE);
    let mut read: Vec<_> = reads.try_collect().await?;
    read.sort_by_key(|(place, ..)| *place);

    let mut ids = BTreeSet::new();
    for (_, summary, details) in &read {
        ids.insert(summary.requester_id);
        ids.extend(summary.email_cc_ids.iter().chain(&summary.collaborator_ids));
        ids.extend(details.iter().flat_map(|details| &details.comments).flat_map(Comment::user_ids));
    }
    let users = customers::users(zendesk, ids).await?;
    let whole = |(_, summary, details): (usize, Summary, Result<Details, ReadError>)| {
        (summary.id, details.map(|details| ticket(zendesk, summary, details, &users)))
    };
    Ok(read.into_iter().map(whole).collect())
}

async fn details(client: &Client, summary: &Summary) -> Result<Details, ReadError> {
    let comments = comments::read(client, summary.id).await?;
    let mut incidents = Vec::new();
    // An incident names its problem, but may be imported before it.
    if summary.has_incidents == Some(true) {
        match client.list_of_one::<Id>(&format!("tickets/{}/incidents", summary.id), "tickets").await {
            Ok(tickets) => incidents.extend(tickets.iter().map(|ticket| ticket.id)),
            Err(ReadError::Lasting(_)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(Details { comments, incidents })
}

fn ticket(zendesk: &Zendesk, summary: Summary, details: Details, users: &BTreeMap<i64, User>) -> Ticket {
    let requester = match users.get(&summary.requester_id) {
        Some(user) => user.contact(&zendesk.fields),
        None => Contact {
            id: summary.requester_id.to_string(),
            name: "Deleted user".to_owned(),
            ..Contact::default()
        },
    };
    // Accounts from before Zendesk had followers have only collaborators. Customers never saw the agents among those.
    let collaborators = summary.collaborator_ids.iter().filter_map(|id| users.get(id));
    let copied: Vec<&User> = match summary.email_cc_ids.is_empty() {
        true => collaborators.filter(|user| user.role == Role::EndUser).collect(),
        false => summary.email_cc_ids.iter().filter_map(|id| users.get(id)).collect(),
    };

    let mut linked: BTreeSet<u64> = details.incidents.into_iter().chain(summary.problem_id).collect();
    linked.extend(&summary.followup_ids);
    linked.extend(summary.via.related_tickets());
    linked.extend(details.comments.iter().flat_map(|comment| comment.via.related_tickets()));
    linked.remove(&summary.id);

    let messages =
        details.comments.into_iter().map(|comment| comment.into_message(&summary, users)).collect();
    let values = summary.custom_fields.into_iter().map(|field| (field.id.to_string(), field.value));
    Ticket {
        number: summary.id,
        requester,
        company_id: summary.organization_id.map(|id| id.to_string()),
        cc: copied.into_iter().filter_map(User::address).cloned().collect(),
        subject: summary.subject.unwrap_or_default(),
        // A status that Zendesk may add must not close a case.
        state: state(&summary.status).unwrap_or(CaseState::Open),
        created_at: summary.created_at,
        updated_at: summary.updated_at,
        group_id: summary.group_id.map(|id| id.to_string()),
        agent_id: summary.assignee_id.map(|id| id.to_string()),
        priority: priority(summary.priority.as_deref().unwrap_or_default()),
        values: zendesk.fields.values(Entity::Case, values.chain([(TYPE.to_owned(), summary.kind)])),
        tags: summary.tags,
        rating: summary.satisfaction_rating.and_then(rating),
        linked_numbers: linked.into_iter().collect(),
        // A reply names this id, or a notification's id from which the mailbox derives it.
        email_message_ids: summary
            .encoded_id
            .iter()
            .map(|id| format!("<{}@zendesk.com>", id.replace('-', "")))
            .collect(),
        messages,
    }
}

fn rating(Satisfaction { score, comment }: Satisfaction) -> Option<Rating> {
    let score = match score?.as_str() {
        "good" => 5,
        "bad" => 1,
        _ => return None,
    };
    Some(Rating { score, comment: comment.unwrap_or_default() })
}

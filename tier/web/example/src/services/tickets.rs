//! The simulated help desk's latest tickets, in the form of Zendesk's API.

use super::customers::{CUSTOMERS, Customer};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

const TICKETS_MAX: usize = 200;
/// The comments that each ticket keeps.
const COMMENTS_MAX: usize = 10;
/// Numbers follow the clock in tenths of a second, so that a new start does not give out those of the last.
const NUMBER_MS: i64 = 100;
const NUMBERS: i64 = 1_000_000;

#[derive(Clone, Default, Serialize)]
pub(super) struct Ticket {
    pub(super) id: i64,
    pub(super) external_id: String,
    pub(super) requester_id: Option<i64>,
    pub(super) assignee_id: Option<i64>,
    pub(super) group_id: Option<i64>,
    pub(super) brand_id: Option<i64>,
    pub(super) ticket_form_id: Option<i64>,
    pub(super) subject: String,
    pub(super) status: String,
    pub(super) priority: String,
    pub(super) tags: Vec<String>,
    #[serde(skip)]
    pub(super) comments: VecDeque<Comment>,
}

#[derive(Clone, Serialize)]
pub(super) struct Comment {
    pub(super) body: String,
    metadata: Metadata,
    #[serde(skip)]
    pub(super) at: i64,
}

/// Lets a retried request recognise the comment that it has already added.
#[derive(Clone, Serialize)]
struct Metadata {
    custom: Value,
}

/// The settings of a request. One that is missing is left alone.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Change {
    external_id: String,
    requester: Customer,
    requester_id: Option<i64>,
    assignee_id: Option<i64>,
    group_id: Option<i64>,
    brand_id: Option<i64>,
    ticket_form_id: Option<i64>,
    subject: Option<String>,
    status: Option<String>,
    priority: Option<String>,
    tags: Option<Vec<String>>,
    comment: Option<NewComment>,
    metadata: Value,
}

#[derive(Deserialize)]
struct NewComment {
    html_body: String,
}

impl Ticket {
    fn apply(&mut self, change: Change, now: i64) {
        self.assignee_id = change.assignee_id.or(self.assignee_id);
        self.group_id = change.group_id.or(self.group_id);
        self.brand_id = change.brand_id.or(self.brand_id);
        self.ticket_form_id = change.ticket_form_id.or(self.ticket_form_id);
        let Change { subject, status, priority, tags, comment, metadata, .. } = change;
        for (field, given) in
            [(&mut self.subject, subject), (&mut self.status, status), (&mut self.priority, priority)]
        {
            if let Some(given) = given {
                *field = given;
            }
        }
        if let Some(tags) = tags {
            self.tags = tags;
        }
        if let Some(NewComment { html_body }) = comment {
            let body = channels::html::to_text(&html_body);
            self.comments.push_front(Comment { body, metadata: Metadata { custom: metadata }, at: now });
            self.comments.truncate(COMMENTS_MAX);
        }
    }
}

/// Newest first.
#[derive(Default)]
pub(super) struct Tickets(Mutex<VecDeque<Ticket>>);

impl Tickets {
    fn lock(&self) -> MutexGuard<'_, VecDeque<Ticket>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn all(&self, is_wanted: impl Fn(&Ticket) -> bool) -> Vec<Ticket> {
        self.lock().iter().filter(|ticket| is_wanted(ticket)).cloned().collect()
    }

    pub(super) fn get(&self, id: i64) -> Option<Ticket> {
        self.all(|ticket| ticket.id == id).pop()
    }

    pub(super) fn create(&self, change: Change, now: i64) -> Ticket {
        let mut tickets = self.lock();
        let by_email = CUSTOMERS.iter().find(|customer| customer.email == change.requester.email);
        let mut ticket = Ticket {
            id: (now / NUMBER_MS % NUMBERS).max(tickets.front().map_or(1, |last| last.id + 1)),
            external_id: change.external_id.clone(),
            requester_id: change.requester_id.or(by_email.map(|customer| customer.id)),
            status: "new".to_owned(),
            ..Ticket::default()
        };
        ticket.apply(change, now);
        tickets.push_front(ticket.clone());
        tickets.truncate(TICKETS_MAX);
        ticket
    }

    pub(super) fn update(&self, id: i64, change: Change, now: i64) -> Option<Ticket> {
        let mut tickets = self.lock();
        let ticket = tickets.iter_mut().find(|ticket| ticket.id == id)?;
        ticket.apply(change, now);
        Some(ticket.clone())
    }
}

//! The requests that create and update a ticket.

use super::audits::Mark;
use super::change::{Change, CustomField};
use super::html;
use super::references::{Reference, References};
use super::settings::Settings;
use crate::http_client::Outgoing;
use crate::text;
use hyper::Method;
use serde::{Deserialize, Serialize};

/// A ticket as Zendesk has it.
#[derive(Debug, Default, Deserialize)]
pub(super) struct Ticket {
    pub(super) id: u64,
    #[serde(default)]
    pub(super) status: String,
    pub(super) subject: Option<String>,
    pub(super) external_id: Option<String>,
    pub(super) requester_id: Option<u64>,
    #[serde(default)]
    tags: Vec<String>,
    updated_at: Option<String>,
}

impl Ticket {
    /// A ticket of which only the id is known, for previews.
    pub(super) fn unread(id: u64) -> Self {
        Self { id, updated_at: Some(text::ELLIPSIS.to_owned()), ..Self::default() }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.status == "closed"
    }
}

#[derive(Serialize)]
struct Envelope<'a> {
    ticket: Body<'a>,
}

#[derive(Default, Serialize)]
struct Body<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    external_id: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    via_followup_source_id: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    requester: Option<Requester<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    requester_id: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    submitter_id: Option<&'a Reference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    assignee_id: Option<&'a Reference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    group_id: Option<&'a Reference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    brand_id: Option<&'a Reference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_form_id: Option<&'a Reference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    subject: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    comment: Option<Comment<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    priority: Option<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    tags: Vec<&'a str>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    custom_fields: &'a [CustomField],
    metadata: Mark,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    safe_update: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    updated_stamp: Option<&'a str>,
}

#[derive(Serialize)]
struct Comment<'a> {
    html_body: String,
    /// Always sent: Zendesk's default is public.
    public: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    author_id: Option<&'a Reference>,
}

/// Zendesk finds the user with this address, or creates one.
#[derive(Serialize)]
struct Requester<'a> {
    name: &'a str,
    email: &'a str,
}

impl Change {
    /// Only a verified address: Zendesk would write to any other, and show its owner the ticket.
    pub(super) fn requester_email(&self) -> Option<&str> {
        self.verified.emails.iter().map(String::as_str).find(|email| text::is_email(email))
    }

    /// Creates the conversation's first ticket. `user` is the requester of a customer without a verified e-mail
    /// address.
    pub(super) fn creation(
        &self,
        settings: &Settings,
        references: &References,
        user: Option<u64>,
    ) -> Outgoing {
        let requester = self.requester_email().map(|email| Requester {
            name: if self.customer_name.is_empty() { email } else { &self.customer_name },
            email,
        });
        self.new_ticket(
            settings,
            references,
            Body { requester, requester_id: user, ..self.body(references, &[]) },
            &self.action_run,
        )
    }

    /// Creates the ticket that follows a closed one.
    pub(super) fn follow_up(
        &self,
        settings: &Settings,
        references: &References,
        closed: &Ticket,
    ) -> Outgoing {
        let body = Body {
            via_followup_source_id: Some(closed.id),
            requester_id: closed.requester_id,
            ..self.body(references, &closed.tags)
        };
        self.new_ticket(settings, references, body, &format!("{}-{}", self.action_run, closed.id))
    }

    /// Fails with 409 if the ticket has changed since it was read: so no tag is lost, and no comment is added twice.
    pub(super) fn update(&self, settings: &Settings, references: &References, ticket: &Ticket) -> Outgoing {
        let ticket_body = Body {
            subject: self.subject.as_deref().filter(|_| self.replaces_subject),
            // Zendesk does not let a ticket return to the status `new`.
            status: self.status.as_deref().filter(|status| *status != "new"),
            safe_update: ticket.updated_at.is_some(),
            updated_stamp: ticket.updated_at.as_deref(),
            ..self.body(references, &ticket.tags)
        };
        settings
            .request(Method::PUT, &format!("tickets/{}", ticket.id))
            .json(&Envelope { ticket: ticket_body })
    }

    fn new_ticket(
        &self,
        settings: &Settings,
        references: &References,
        body: Body<'_>,
        key: &str,
    ) -> Outgoing {
        let comment = body.comment.unwrap_or_else(|| self.html_comment(references, &self.opening, false));
        let ticket = Body {
            external_id: Some(&self.conversation),
            submitter_id: references.submitter.as_ref(),
            comment: Some(comment),
            ..body
        };
        // Zendesk rejects a key that it has seen with another body.
        let key = if self.is_status_refused { format!("{key}-partial") } else { key.to_owned() };
        settings.request(Method::POST, "tickets").header("Idempotency-Key", &key).json(&Envelope { ticket })
    }

    fn html_comment<'a>(&self, references: &'a References, text: &str, public: bool) -> Comment<'a> {
        Comment {
            html_body: html::comment(text, &self.opening),
            public,
            author_id: references.submitter.as_ref(),
        }
    }

    fn body<'a>(&'a self, references: &'a References, existing_tags: &'a [String]) -> Body<'a> {
        // The list replaces all of the ticket's tags.
        let mut tags = Vec::new();
        if self.tags.iter().any(|tag| !existing_tags.contains(tag)) {
            tags.extend(existing_tags.iter().chain(&self.tags).map(String::as_str));
            tags.sort_unstable();
            tags.dedup();
        }
        Body {
            subject: self.subject.as_deref(),
            comment: self
                .comment
                .as_ref()
                .map(|comment| self.html_comment(references, &comment.body, comment.public)),
            assignee_id: references.assignee.as_ref(),
            group_id: references.group.as_ref(),
            brand_id: references.brand.as_ref(),
            ticket_form_id: references.form.as_ref(),
            status: self.status.as_deref(),
            priority: self.priority.as_deref(),
            tags,
            custom_fields: &self.fields,
            metadata: Mark::of(self),
            ..Body::default()
        }
    }
}

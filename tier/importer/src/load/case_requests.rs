//! Turns tickets into requests within the server's limits. A long ticket is sent in parts, the oldest messages first.

use super::Mapping;
use super::batches::{self, Imported, Operation, RECORDS_MAX};
use crate::Result;
use crate::records::{CaseState, Entity, Message, Rating, Ticket};
use crate::report::Outcome;
use crate::run::Run;
use serde::Serialize;
use std::collections::BTreeMap;

/// The server's limits for one case.
pub(super) const LINKS_MAX: usize = 100;
const MESSAGES_MAX: usize = 500;
/// With the escapes of JSON, a request stays under 4 MB.
const BYTES_MAX: usize = 2 << 20;
/// What a message counts besides its texts. This also limits a request to 2,000 messages.
const MESSAGE_BYTES: usize = 1 << 10;

#[derive(Serialize)]
struct Case<'a> {
    external_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<u32>,
    touchpoint_id: &'a str,
    contact_source_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    customer_email: Option<&'a String>,
    customer_name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    company_source_id: Option<String>,
    cc: &'a [String],
    subject: &'a str,
    state: CaseState,
    created_at: &'a str,
    state_changed_at: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    queue_id: Option<&'a String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    agent_id: Option<&'a String>,
    priority: u8,
    fields: BTreeMap<String, Option<String>>,
    tags: &'a [String],
    #[serde(skip_serializing_if = "Option::is_none")]
    rating: Option<&'a Rating>,
    linked_external_ids: Vec<String>,
    email_message_ids: &'a [String],
    messages: &'a [Message],
}

/// Returns one result for each ticket.
pub(super) async fn send(
    run: &Run<'_>,
    mapping: &Mapping,
    operation: Operation,
    tickets: &[&mut Ticket],
) -> Result<Vec<Imported>> {
    let (mut places, mut parts) = (Vec::new(), Vec::new());
    for (place, ticket) in tickets.iter().enumerate() {
        for messages in split(&ticket.messages, MESSAGES_MAX, bytes) {
            places.push(place);
            parts.push(case(run, mapping, ticket, messages));
        }
    }
    let mut of_parts = Vec::new();
    for request in split(&parts, RECORDS_MAX, |part| part.messages.iter().map(bytes).sum()) {
        of_parts.extend(batches::send(run, operation, request).await?);
    }
    let mut results: Vec<Imported> = Vec::new();
    for (place, result) in places.into_iter().zip(of_parts) {
        match results.get_mut(place) {
            Some(earlier) => join(earlier, result),
            None => results.push(result),
        }
    }
    Ok(results)
}

fn case<'a>(run: &'a Run<'_>, mapping: &'a Mapping, ticket: &'a Ticket, messages: &'a [Message]) -> Case<'a> {
    Case {
        external_id: ticket.number.to_string(),
        number: ticket.number.try_into().ok(),
        touchpoint_id: &run.workspace.mailbox.id,
        contact_source_id: run.source_id(&ticket.requester.id),
        customer_email: ticket.requester.emails.first(),
        customer_name: &ticket.requester.name,
        company_source_id: ticket.company_id.as_ref().map(|id| run.source_id(id)),
        cc: &ticket.cc,
        subject: &ticket.subject,
        state: ticket.state,
        created_at: &ticket.created_at,
        state_changed_at: &ticket.updated_at,
        queue_id: ticket.group_id.as_ref().and_then(|id| Some(&mapping.queues.get(id)?.id)),
        agent_id: ticket.agent_id.as_ref().and_then(|id| mapping.people.get(id)?.agent_id.as_ref()),
        priority: ticket.priority,
        fields: mapping.fields.values(Entity::Case, &ticket.values),
        tags: &ticket.tags,
        rating: ticket.rating.as_ref(),
        linked_external_ids: ticket.linked_numbers.iter().take(LINKS_MAX).map(u64::to_string).collect(),
        email_message_ids: &ticket.email_message_ids,
        messages,
    }
}

fn bytes(message: &Message) -> usize {
    let texts = [&message.text].into_iter().chain(&message.html).chain(&message.file_ids);
    MESSAGE_BYTES + texts.map(String::len).sum::<usize>()
}

/// Divides a list into at least one part. Only a part of one item can exceed [`BYTES_MAX`].
fn split<T>(items: &[T], count_max: usize, bytes: impl Fn(&T) -> usize) -> Vec<&[T]> {
    let (mut parts, mut start, mut sum) = (Vec::new(), 0, 0);
    for (place, item) in items.iter().enumerate() {
        let size = bytes(item);
        if place > start && (place - start == count_max || sum + size > BYTES_MAX) {
            parts.push(&items[start..place]);
            (start, sum) = (place, 0);
        }
        sum += size;
    }
    parts.push(&items[start..]);
    parts
}

/// Adds the result of a ticket's later part.
fn join(whole: &mut Imported, part: Imported) {
    if whole.outcome == Outcome::Unchanged || part.outcome == Outcome::LeftOut {
        whole.outcome = part.outcome;
    }
    for warning in part.warnings {
        if !whole.warnings.contains(&warning) {
            whole.warnings.push(warning);
        }
    }
    whole.new_message_ids.extend(part.new_message_ids);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_keep_both_limits() {
        let sizes = [1, 1, 1, 1, BYTES_MAX + 1, BYTES_MAX - 1, 1, 1];
        let counts =
            |items| split(items, 3, |size: &usize| *size).iter().map(|part| part.len()).collect::<Vec<_>>();
        assert_eq!(counts(&sizes), [3, 1, 1, 2, 1]);
        assert_eq!(counts(&[]), [0]);
    }
}

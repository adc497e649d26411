//! The default body of a webhook whose action defines no fields. `docs/integrate/rule-webhooks.md` describes it.

use crate::attempt::RequestContext;
use flows::facts::Contact;
use flows::rule::{Agent, Context, Conversation, Event, Queue, Rating, Record};
use serde::Serialize;

/// A part without a value is null.
#[derive(Serialize)]
struct DefaultBody<'a> {
    id: &'a str,
    event: Event,
    link: &'a str,
    conversation: Option<About<'a>>,
    contact: Option<&'a Contact>,
    agent: Option<&'a Agent>,
    rating: Option<&'a Rating>,
    failure: Option<&'a String>,
    queue: Option<&'a Queue>,
    ticket: Option<&'a Record>,
    case: Option<&'a Record>,
}

#[derive(Serialize)]
struct About<'a> {
    #[serde(flatten)]
    conversation: &'a Conversation,
    channel: &'a str,
    touchpoint: &'a str,
    subject: &'a str,
    disposition: &'a str,
}

pub(super) fn standard(context: &Context, subject: RequestContext<'_>) -> serde_json::Value {
    let is_of_queue = context.event == Event::Queue;
    let about = About {
        conversation: &context.conversation,
        channel: &context.facts.channel,
        touchpoint: &context.facts.touchpoint,
        subject: &context.facts.subject,
        disposition: &context.disposition,
    };
    serde_json::json!(DefaultBody {
        id: subject.action_run,
        event: context.event,
        link: &context.link,
        conversation: (!is_of_queue).then_some(about),
        contact: (!is_of_queue).then_some(&context.facts.contact),
        agent: known(&context.agent),
        rating: known(&context.rating),
        failure: known(&context.failure),
        queue: is_of_queue.then_some(&context.queue),
        ticket: known(&context.ticket),
        case: known(&context.case),
    })
}

fn known<T: Default + PartialEq>(part: &T) -> Option<&T> {
    (*part != T::default()).then_some(part)
}

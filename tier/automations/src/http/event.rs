//! The default body of a webhook whose action defines no fields. Its doc comments are published in the OpenAPI file,
//! and `docs/integrate/rule-webhooks.md` describes it too.

use super::occurrence::Occurrence;
use crate::attempt::RequestContext;
use flows::facts::Fields;
use flows::rule::{Context, Event, Record};
use schemars::JsonSchema;
use serde::Serialize;

/// An event that has triggered a rule, or a flow's step. A field that does not apply is `null`. Within `conversation`,
/// `contact`, `agent` and `rating`, an unknown text is empty.
#[derive(Debug, Serialize, JsonSchema)]
pub struct WebhookEvent<'a> {
    /// The id of this request, as in the header `webhook-id`.
    id: &'a str,
    /// The trigger. More may come.
    #[schemars(with = "String", extend("examples" = Event::ALL))]
    event: Event,
    #[serde(flatten)]
    occurrence: &'a Occurrence,
    /// The address of the conversation or queue in the staff's pages.
    link: &'a str,
    /// `null` for the event `queue`. For an event of a case, it is the case's latest conversation.
    conversation: Option<WebhookConversation<'a>>,
    /// `null` for the event `queue`.
    contact: Option<WebhookContact<'a>>,
    /// The agent whom `agent_id` names.
    agent: Option<WebhookAgent<'a>>,
    /// For the events `rated` and `manual`.
    rating: Option<WebhookRating<'a>>,
    /// For the event `delivery_failed`: the code of the cause.
    failure: Option<&'a str>,
    /// For the event `queue`.
    queue: Option<WebhookQueue<'a>>,
    /// The conversation's ticket in Zendesk.
    ticket: Option<WebhookRecord<'a>>,
    /// The conversation's case in Salesforce. For its case in Centralita, see `support_case`.
    case: Option<WebhookRecord<'a>>,
}

/// A conversation at the time of an event.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookConversation<'a> {
    /// Its id in the REST API.
    id: &'a str,
    /// Such as `chat` or `email`. More may come.
    channel: &'a str,
    /// The name of its touchpoint.
    touchpoint: &'a str,
    subject: &'a str,
    /// The name of its queue.
    queue: &'a str,
    priority: i64,
    /// `inbound`, `outbound` or `external`.
    direction: &'a str,
    tags: &'a [String],
    #[schemars(extend("format" = "date-time"))]
    started_at: &'a str,
    /// Its last wait for an agent. For the event `overdue`, the wait for a reply.
    wait_s: Option<i64>,
    /// Its length so far.
    duration_s: Option<i64>,
    /// For the events `ended`, `rated` and `manual`: how it has ended, such as `completed`.
    ending: &'a str,
    /// For the same events: the name of its disposition.
    disposition: &'a str,
}

/// The customer. Its texts are empty if the sender of an e-mail is not verified.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookContact<'a> {
    /// Your own id for the customer. The REST API's is `contact_id`.
    id: &'a str,
    name: &'a str,
    email: &'a str,
    phone: &'a str,
    properties: &'a Fields,
}

/// An agent.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookAgent<'a> {
    name: &'a str,
    email: &'a str,
}

/// The customer's rating.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookRating<'a> {
    /// From 1 to 5.
    score: Option<i64>,
    comment: &'a str,
}

/// A queue's figures as it passed a threshold.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookQueue<'a> {
    name: &'a str,
    /// Its waiting conversations.
    waiting: i64,
    /// The wait of the oldest.
    longest_wait_s: i64,
    /// Its available agents.
    available: i64,
}

/// A record that a rule has created in another service.
#[derive(Debug, Serialize, JsonSchema)]
struct WebhookRecord<'a> {
    /// Its id there.
    id: &'a str,
    /// The address of its page there.
    url: &'a str,
}

impl<'a> WebhookEvent<'a> {
    pub(super) fn new(context: &'a Context, subject: RequestContext<'a>) -> Self {
        let Context { event, facts, agent, rating, queue, .. } = context;
        let (is_of_queue, contact) = (*event == Event::Queue, &facts.contact);
        Self {
            id: subject.action_run,
            event: *event,
            occurrence: subject.occurrence,
            link: &context.link,
            conversation: (!is_of_queue).then(|| WebhookConversation::new(context)),
            contact: (!is_of_queue).then_some(WebhookContact {
                id: &contact.id,
                name: &contact.name,
                email: &contact.email,
                phone: &contact.phone,
                properties: &contact.properties,
            }),
            agent: is_known(agent).then_some(WebhookAgent { name: &agent.name, email: &agent.email }),
            rating: is_known(rating)
                .then_some(WebhookRating { score: rating.score, comment: &rating.comment }),
            failure: is_known(&context.failure).then_some(context.failure.as_str()),
            queue: is_of_queue.then_some(WebhookQueue {
                name: &queue.name,
                waiting: queue.waiting,
                longest_wait_s: queue.longest_wait_s,
                available: queue.available,
            }),
            ticket: WebhookRecord::new(&context.ticket),
            case: WebhookRecord::new(&context.case),
        }
    }
}

impl<'a> WebhookConversation<'a> {
    fn new(Context { conversation, facts, disposition, .. }: &'a Context) -> Self {
        Self {
            id: &conversation.id,
            channel: &facts.channel,
            touchpoint: &facts.touchpoint,
            subject: &facts.subject,
            queue: &conversation.queue,
            priority: conversation.priority,
            direction: &conversation.direction,
            tags: &conversation.tags,
            started_at: &conversation.started_at,
            wait_s: conversation.wait_s,
            duration_s: conversation.duration_s,
            ending: &conversation.ending,
            disposition,
        }
    }
}

impl<'a> WebhookRecord<'a> {
    fn new(record: &'a Record) -> Option<Self> {
        is_known(record).then_some(Self { id: &record.id, url: &record.url })
    }
}

fn is_known<T: Default + PartialEq>(part: &T) -> bool {
    *part != T::default()
}

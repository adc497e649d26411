//! Conversations, live and ended.

use super::contacts;
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::Identified;
use crate::paging::{Page, Paging, list_query};
use crate::values::{NoInput, Optional, Time, choices, inputs, non_empty, outputs, read_channel};
use messages::ContactId;
use messages::conversations::conversation::{Conversation as StoredConversation, Origin, Stage};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use web_base::Result;
use web_base::auth::access::outside_area;
use web_staff::desk::conversation_actions::{self, TagRequest};

choices! {
    /// `self_service`: a flow or a bot serves it. `waiting`: it is in a queue or an inbox, or offered to an agent.
    /// `active`: an agent has it. `wrap_up`: the customer has left, and the agent is finishing.
    enum ConversationState { SelfService, Waiting, Active, WrapUp, Ended }

    /// Live conversations are listed by their start, and ended ones by their end.
    enum ConversationList { Live, Ended }

    enum SortOrder { OldestFirst, NewestFirst }

    /// The side that started it: the customer, or the company.
    enum Direction { Inbound, Outbound }
}

outputs! {
    /// One stretch of contact with a customer on one channel.
    pub(crate) struct Conversation {
        id: String,
        state: ConversationState,
        /// `chat`, `digital_connect` (an app), `email`, `sms`, `whatsapp`, `messenger` or `voice`. More may come.
        channel: &'static str,
        /// `null` if another service carries it.
        direction: Option<Direction>,
        subject: Option<String>,
        contact_id: String,
        case_id: Option<String>,
        touchpoint_id: Option<String>,
        /// Its present or last queue.
        queue_id: Option<String>,
        /// The agent who has it, or who had it last if it has ended.
        agent_id: Option<String>,
        /// Whether it is with a third party about the case, and not with the customer.
        side_conversation: bool,
        tags: Vec<String>,
        disposition: Option<String>,
        started_at: Time,
        ended_at: Option<Time>,
        /// Such as `completed`, `abandoned` or `expired`. More may come.
        end_reason: Option<String>,
    }
}

list_query! {
    pub(crate) struct ConversationsQuery {
        /// The list to read; by default `live`.
        list: Optional<ConversationList>,
        /// By default `oldest_first`.
        order: Optional<SortOrder>,
        /// Those that are in this queue; of ended ones, those that ever were.
        queue_id: Optional<String>,
        /// Those that this agent has; of ended ones, those that the agent ever had.
        agent_id: Optional<String>,
        /// Those whose agent is a member of this team now.
        team_id: Optional<String>,
        /// Those of this contact.
        contact_id: Optional<String>,
        /// Those that came through this touchpoint.
        touchpoint_id: Optional<String>,
        /// Those on this channel.
        channel: Optional<String>,
        /// Those with this tag.
        tag: Optional<String>,
        /// The earliest start of a live conversation, or the earliest end of an ended one.
        since: Optional<Time>,
        /// The end of that period, which it does not include.
        until: Optional<Time>,
    }
}

inputs! {
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct TagChanges {
        /// Tags from the workspace's list.
        add: Optional<Vec<String>>,
        remove: Optional<Vec<String>>,
    }
}

impl Identified for Conversation {
    fn id(&self) -> String {
        self.id.clone()
    }
}

impl From<Summary> for Conversation {
    fn from(Summary { conversation, labels, subject, tags, .. }: Summary) -> Self {
        let state = match conversation.stage {
            Stage::Flow => ConversationState::SelfService,
            Stage::Starting | Stage::Queued | Stage::Inbox | Stage::Offered => ConversationState::Waiting,
            Stage::Assigned | Stage::Transferring => ConversationState::Active,
            Stage::Wrapping => ConversationState::WrapUp,
            Stage::Ended => ConversationState::Ended,
        };
        let direction = match conversation.origin {
            Origin::Inbound => Some(Direction::Inbound),
            Origin::Outbound => Some(Direction::Outbound),
            Origin::External => None,
        };
        Self {
            id: conversation.id.to_string(),
            state,
            channel: conversation.channel.word(),
            direction,
            subject: non_empty(&subject),
            contact_id: labels.root.to_string(),
            case_id: non_empty(&conversation.case_id),
            touchpoint_id: non_empty(&conversation.touchpoint),
            queue_id: non_empty(&conversation.queue),
            agent_id: non_empty(conversation.handler()),
            side_conversation: conversation.is_side,
            tags,
            disposition: non_empty(&conversation.disposition),
            started_at: Time(conversation.started_at),
            ended_at: conversation.ended_at.map(Time),
            end_reason: non_empty(conversation.ending.word()),
        }
    }
}

/// The root of the contact that a filter names; empty if it names none.
pub(super) async fn filtered_contact(call: &Call, id: Optional<String>) -> Result<ContactId> {
    match id.0 {
        Some(id) => contacts::root(call, &id).await.map_err(unknown_reference),
        None => Ok(ContactId::default()),
    }
}

pub(crate) async fn list(call: &Call, query: ConversationsQuery) -> Result<Page<Conversation>> {
    let paging = Paging::<(i64, String)>::of(call, query.limit, query.cursor)?;
    let channel = query.channel.0.as_deref().map(read_channel).transpose()?;
    let contact = filtered_contact(call, query.contact_id).await?;
    let filter = call.caller.confine(Filter {
        contact,
        queue: query.queue_id.or_default(),
        agent: query.agent_id.or_default(),
        team: query.team_id.or_default(),
        touchpoint: query.touchpoint_id.or_default(),
        channel: channel.map(|channel| channel.word().to_owned()).unwrap_or_default(),
        tag: query.tag.or_default(),
        from: query.since.0.map(|time| time.0),
        until: query.until.0.map(|time| time.0),
        newest_first: query.order.0 == Some(SortOrder::NewestFirst),
        after: paging.after.clone(),
        ..Filter::default()
    });
    let scope = match query.list.or(ConversationList::Live) {
        ConversationList::Live => Scope::Live(&call.caller.domain.id),
        ConversationList::Ended => Scope::Ended(&call.caller.domain.id),
    };
    let mut page = conversation_lists::page(call.store(), scope, &filter).await?;
    let next = paging.cut(&mut page.rows, page.next.is_some(), |Summary { conversation, .. }| {
        (conversation.ended_at.unwrap_or(conversation.started_at), conversation.id.to_string())
    });
    Ok(paging.page(page.rows.into_iter().map(Conversation::from), next))
}

/// The pages' refusals tell an agent who has the conversation now. For a key it is simply outside its area.
pub(super) async fn readable(call: &Call, id: &str) -> Result<Summary> {
    let summary = call.caller.readable(&id.to_owned().into()).await;
    summary.map_err(
        |problem| if problem.code == tonic::Code::FailedPrecondition { outside_area() } else { problem },
    )
}

/// The conversation that the path names, if the key may change it.
pub(super) async fn changeable(call: &Call) -> Result<StoredConversation> {
    let conversation = readable(call, call.id()).await?.conversation;
    if call.caller.supervises(&conversation) || call.caller.may_act_through_case(&conversation).await? {
        return Ok(conversation);
    }
    Err(outside_area())
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Conversation> {
    Ok(readable(call, id).await?.into())
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Conversation> {
    read(call, call.id()).await
}

pub(crate) async fn change_tags(call: &Call, changes: TagChanges) -> Result<Conversation> {
    let conversation = changeable(call).await?.id;
    let request =
        TagRequest { conversation, add: changes.add.or_default(), remove: changes.remove.or_default() };
    conversation_actions::tag(&call.caller, request).await?;
    read(call, call.id()).await
}

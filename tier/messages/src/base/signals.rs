//! The topics on which instances signal changes to each other.

pub use store::cache::SignalledValues;
pub use store::signals::{DirectSignals, Subscription};

use store::signals::Audience;

/// The part of the store that changed.
#[derive(Debug, Clone, Copy)]
pub enum Topic<'a> {
    /// A thread, by its id or its handle.
    Thread(&'a str),
    /// An agent's conversations.
    Work(&'a str),
    /// The inbox of a queue or an agent.
    Inbox(&'a str),
    /// The lengths of a domain's inboxes.
    InboxCounts(&'a str),
    /// A conversation that an inbox lists.
    InboxRow(&'a str),
    /// An agent's queues.
    Agent(&'a str),
    /// The sessions and statuses of a domain's agents.
    Statuses(&'a str),
    /// The window that holds an agent's desk.
    Desk(&'a str),
    /// A contact's name, or what it is merged with.
    Contact(&'a str),
    /// The conversations that continue a conversation.
    FollowUps(&'a str),
    /// A domain's queues, touchpoints, templates or settings.
    Directory(&'a str),
    /// The follower's position in a domain's events.
    Followed(&'a str),
    /// An app's feed, by its touchpoint.
    Feed(&'a str),
    /// An app's feed, for the instances that have not made the change.
    FeedElsewhere(&'a str),
    /// A touchpoint's calls that no switchboard holds.
    Calls(&'a str),
    /// A user's rights, sessions or own settings.
    User(&'a str),
    /// The calls for which a user's browser rings, or in which it takes part.
    Phone(&'a str),
    /// What the browsers of a call and its switchboard ask of each other.
    Browsers(&'a str),
    /// The guests of the call that a user is on.
    Conference(&'a str),
    /// A user's mentions.
    Mentions(&'a str),
    /// A thread's customer types.
    CustomerTypes(&'a str),
    /// An agent types a reply in a thread.
    AgentTypes(&'a str),
}

impl store::signals::Topic for Topic<'_> {
    fn audience(&self) -> Audience {
        match self {
            Self::FeedElsewhere(_) => Audience::CachesElsewhere,
            Self::InboxCounts(_)
            | Self::InboxRow(_)
            | Self::Contact(_)
            | Self::FollowUps(_)
            | Self::Statuses(_) => Audience::Caches,
            _ => Audience::Readers,
        }
    }

    fn name(self) -> String {
        let (kind, id) = match self {
            Self::Thread(id) => ("thread", id),
            Self::Work(id) => ("work", id),
            Self::Inbox(id) => ("queue-inbox", id),
            Self::InboxCounts(id) => ("inbox-counts", id),
            Self::InboxRow(id) => ("inbox-row", id),
            Self::Agent(id) => ("agent", id),
            Self::Statuses(id) => ("statuses", id),
            Self::Desk(id) => ("desk", id),
            Self::Contact(id) => ("contact", id),
            Self::FollowUps(id) => ("follow-ups", id),
            Self::Directory(id) => ("directory", id),
            Self::Followed(id) => ("followed", id),
            Self::Feed(id) => ("feed", id),
            Self::FeedElsewhere(id) => ("feed-elsewhere", id),
            Self::Calls(id) => ("calls", id),
            Self::User(id) => ("user", id),
            Self::Phone(id) => ("phone", id),
            Self::Browsers(id) => ("browsers", id),
            Self::Conference(id) => ("conference", id),
            Self::Mentions(id) => ("mentions", id),
            Self::CustomerTypes(id) => ("customer-types", id),
            Self::AgentTypes(id) => ("agent-types", id),
        };
        format!("{kind}:{id}")
    }
}

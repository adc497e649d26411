//! Conversations: the stretches of a thread that the cluster routes.

use crate::base::signals::Topic;
use crate::conversations::threads::{self, Details, Thread};
use crate::sql::Json;
use crate::{ContactId, ConversationId, Db, Error, Result, ThreadId, Tx, Write, new_id};
use channels::Channel;

/// The assignment that makes a conversation due for the index of words, if its account searches in messages. Its thread
/// is locked, so a later change of that setting indexes it after this transaction.
pub(crate) const HAS_NEW_WORDS: &str = "is_indexed = CASE WHEN EXISTS (SELECT 1 FROM domain JOIN account
    ON account.id = domain.account WHERE domain.id = conversation.domain AND searches_messages = 1) THEN 0 ELSE is_indexed END";

words! {
    /// The stage of a conversation, as far as the cluster's events have been followed.
    #[derive(ts_rs::TS)]
    pub enum Stage {
        /// Stored, and not yet known to the cluster.
        Starting = "starting",
        /// A flow serves it, and the cluster does not have it.
        Flow = "flow",
        Queued = "queued",
        Inbox = "inbox",
        Offered = "offered",
        Assigned = "assigned",
        Transferring = "transferring",
        Wrapping = "wrapping",
        Ended = "ended",
    }
}

words! {
    /// The side that started a conversation.
    #[derive(ts_rs::TS)]
    pub enum Origin {
        Inbound = "inbound",
        Outbound = "outbound",
        /// Another service, such as telephony. It has notes, but no messages.
        External = "external",
    }
}

words! {
    /// The side that wrote a message.
    #[derive(ts_rs::TS)]
    pub enum Author { System = "system", Customer = "customer", Agent = "agent", Bot = "bot" }
}

words! {
    /// The way in which a conversation has ended. All but the first and the last three are the cluster's.
    #[derive(ts_rs::TS)]
    pub enum Ending {
        /// It has not ended.
        Live = "",
        Completed = "completed",
        Abandoned = "abandoned",
        Closed = "closed",
        Expired = "expired",
        OwnerLost = "owner_lost",
        Moved = "moved",
        /// The cluster refused its start.
        Refused = "refused",
        /// Its end was lost in a gap of the events.
        Unknown = "unknown",
        /// It needed no agent: a flow closed it, or it was a keyword such as STOP.
        Automatic = "automatic",
    }
}

record! {
    /// A conversation.
    #[derive(ts_rs::TS)]
    pub struct Conversation in "conversation" {
        pub id: ConversationId,
        pub thread: ThreadId,
        pub contact: ContactId,
        pub domain: String,
        pub touchpoint: String,
        pub channel: Channel,
        pub origin: Origin,
        pub routing: String,
        pub hop: i64,
        pub continues: ConversationId,
        pub stage: Stage,
        pub owner: String,
        pub agent: String,
        pub queue: String,
        pub queues: Json<Vec<String>>,
        pub priority: i64,
        pub started_at: i64,
        pub wrap_up_until: Option<i64>,
        pub ended_at: Option<i64>,
        pub ending: Ending,
        pub disposition: String,
        pub last_text: i64,
        pub idle: bool,
        pub has_run: bool,
        pub waits_since: Option<i64>,
        pub snoozed_until: Option<i64>,
        #[serde(skip)]
        pub is_call: bool,
        #[serde(skip)]
        pub(crate) transfer_to: String,
        #[serde(skip)]
        pub(crate) given_priority: Option<i64>,
        #[serde(skip)]
        pub(crate) is_enquiry: bool,
        #[serde(skip)]
        pub(crate) details: Vec<u8>,
    }
}

impl Conversation {
    /// Whether the store carries messages to and from its customer.
    #[must_use]
    pub fn is_written(&self) -> bool {
        self.origin != Origin::External && !self.is_call
    }

    /// Its thread's context, as it was during this conversation.
    pub(crate) fn details(&self, db: &Db, thread: &Thread) -> Result<Details> {
        thread.key(db)?.decrypt_json(&thread.id, self.details.clone())
    }

    /// Wakes the lists that show it.
    pub(crate) fn wake(&self, tx: &mut Tx) {
        if !self.owner.is_empty() {
            tx.wake(Topic::Work(&self.owner));
        }
        if self.stage == Stage::Inbox {
            tx.wake(Topic::Inbox(&self.domain));
        }
    }

    /// Stores the columns that follow the cluster.
    pub(crate) async fn save(&self, tx: &mut Tx) -> Result {
        self.wake(tx);
        let changed = [
            "domain",
            "routing",
            "hop",
            "stage",
            "owner",
            "agent",
            "queue",
            "queues",
            "priority",
            "wrap_up_until",
            "ended_at",
            "ending",
            "disposition",
            "transfer_to",
            "given_priority",
        ];
        Write::update_record(self, &["id"], &changed).set(HAS_NEW_WORDS).run(tx).await
    }
}

/// Starts the customer's wait for a reply, unless it runs.
pub(crate) async fn await_answer(tx: &Tx, id: &ConversationId, since: i64) -> Result {
    tx.run("UPDATE conversation SET waits_since = COALESCE(waits_since, $2) WHERE id = $1", args![id, since])
        .await
}

/// A conversation by its id, if it exists.
pub async fn find(db: &Db, id: &ConversationId) -> Result<Option<Conversation>> {
    db.one(&format!("SELECT {} FROM conversation c WHERE id = $1", Conversation::columns("c")), args![id])
        .await
}

/// A conversation by its id.
pub async fn get(db: &Db, id: &ConversationId) -> Result<Conversation> {
    find(db, id).await?.ok_or(Error::Unknown("conversation"))
}

/// Locks a conversation's thread, then reads the conversation.
pub(crate) async fn lock(tx: &Tx, id: &ConversationId) -> Result<(Thread, Conversation)> {
    let thread = threads::lock_of(tx, id).await?.ok_or(Error::Unknown("conversation"))?;
    Ok((thread, get(tx, id).await?))
}

/// Adds the next conversation to a locked thread.
pub(crate) async fn insert(
    tx: &Tx,
    thread: &mut Thread,
    domain: &str,
    channel: Channel,
    origin: Origin,
    at: i64,
) -> Result<Conversation> {
    let id = ConversationId::from(new_id());
    let row = values![id, thread = thread.id, domain, channel, origin, started_at = at]
        .computed("contact", "thread.contact")
        .computed("touchpoint", "thread.touchpoint")
        .computed("continues", "thread.conversation")
        .computed("details", "thread.details");
    Write::insert_select("conversation", row, "FROM thread WHERE id = $thread").run(tx).await?;
    tx.run("UPDATE thread SET conversation = $2, open = 1 WHERE id = $1", args![thread.id, id]).await?;
    thread.conversation = id;
    thread.open = true;
    get(tx, &thread.conversation).await
}

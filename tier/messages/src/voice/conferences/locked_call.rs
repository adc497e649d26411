//! A call and its guests, locked for a change.

use crate::base::signals::Topic;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::Thread;
use crate::self_service::runs;
use crate::voice::call_guest::{self, Guest};
use crate::voice::call_record::{self, Call};
use crate::{ConversationId, Result, Store, Tx, Write};
use flows::run::Input;

/// A transaction that changes one call's guests. Dropping it discards the changes.
pub struct LockedCall {
    pub(super) tx: Tx,
    pub(super) thread: Thread,
    pub(super) conversation: Conversation,
    pub(super) call: Call,
    /// The guests that were live when the call was locked, and any that were added since.
    pub(super) guests: Vec<Guest>,
    /// The result for a flow that forwards the call. The flow may change the call, so it gets this last.
    pub(super) flow_input: Option<Input>,
}

impl LockedCall {
    /// Starts the transaction.
    pub async fn begin(store: &Store, id: &ConversationId) -> Result<Self> {
        Self::lock(store.begin().await?, id).await
    }

    /// Starts a transaction that adds a guest. No other call can add the same user meanwhile.
    pub async fn begin_adding(store: &Store, id: &ConversationId, guest: &Guest) -> Result<Self> {
        let tx = store.begin().await?;
        if !guest.user.is_empty() {
            tx.exclusively(&format!("guest {}", guest.user)).await?;
        }
        Self::lock(tx, id).await
    }

    async fn lock(tx: Tx, id: &ConversationId) -> Result<Self> {
        let (thread, conversation) = conversation::lock(&tx, id).await?;
        let call = call_record::get(&tx, id).await?;
        let mut guests = call_guest::list(&tx, id).await?;
        guests.retain(Guest::is_live);
        Ok(Self { tx, thread, conversation, call, guests, flow_input: None })
    }

    /// The call's conversation, which cannot change its owner while it is locked.
    #[must_use]
    pub fn conversation(&self) -> &Conversation {
        &self.conversation
    }

    /// Commits, and wakes the switchboard and the windows of everyone on the call.
    pub async fn commit(mut self) -> Result {
        self.call.guest_changes += 1;
        self.call.save(&mut self.tx, &self.conversation).await?;
        if let Some(input) = self.flow_input.take() {
            runs::finish_forwarding(&mut self.tx, &mut self.thread, &mut self.conversation, input).await?;
        }

        let sql = "SELECT id FROM staff WHERE agent = $1 AND agent <> ''";
        let owner: Option<String> = self.tx.one(sql, args![self.conversation.owner]).await?;
        let users = self.guests.iter().map(|guest| &guest.user).chain(&owner);
        for user in users.filter(|user| !user.is_empty()) {
            self.tx.wake(Topic::Conference(user));
        }
        self.tx.commit().await
    }

    pub(super) fn find(&self, id: &str) -> Option<Guest> {
        self.guests.iter().find(|guest| guest.id == id).cloned()
    }

    pub(super) async fn save(&mut self, guest: &Guest) -> Result {
        let changed = ["role", "offer", "takes_over", "answered_at", "ended_at", "outcome"];
        Write::update_record(guest, &["conversation", "id"], &changed).run(&self.tx).await
    }

    /// Adds an event about a guest to the conversation's timeline.
    pub(super) async fn add_event(&mut self, event: &'static str, guest: &Guest) -> Result {
        if guest.role.is_private() {
            return Ok(());
        }
        let draft = Draft::event(Kind::Event, event, &guest.name, guest.outcome.word());
        message::append(&mut self.tx, &self.thread, &self.conversation, draft).await.map(drop)
    }
}

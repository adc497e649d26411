//! A customer's thread, and a message's place in it.

use crate::contacts::{self, Identity};
use crate::entrances::Entrance;
use crate::message::{self, Author, Draft, Mark};
use crate::outbox::{self, Task};
use crate::threads::{self, Details, Thread};
use crate::{Result, Tx, conversations, lifecycle, runs};

/// The locked place of a thread, which may not exist yet.
pub struct Slot {
    handle: String,
    /// The thread, if the customer has been here.
    pub known: Option<Thread>,
}

impl Slot {
    /// Locks the thread of a handle, or the right to create it.
    pub async fn lock(tx: &Tx, handle: &str) -> Result<Self> {
        Ok(Self { handle: handle.to_owned(), known: threads::lock_handle(tx, handle).await? })
    }

    /// Whether a conversation takes the customer's messages.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.known.as_ref().is_some_and(|thread| thread.open)
    }

    /// The thread. A new one gets its contact and these details; before a next conversation its contact is updated.
    pub async fn enter(
        self,
        tx: &mut Tx,
        entrance: &Entrance,
        identity: &Identity,
        details: &Details,
    ) -> Result<Thread> {
        match self.known {
            Some(thread) if thread.open => Ok(thread),
            Some(ended) => contacts::refresh(tx, &ended.contact, identity).await.map(|()| ended),
            None => {
                let contact = contacts::resolve(tx, &entrance.account, identity).await?;
                let thread =
                    threads::create(tx, &self.handle, &entrance.touchpoint, &contact, details).await?;
                contacts::note_address(tx, &thread.id, &entrance.account, identity).await?;
                Ok(thread)
            }
        }
    }
}

/// Stores a customer's message in a locked thread once, and returns its number. After an end it begins a new conversation.
pub async fn write(tx: &mut Tx, entrance: &Entrance, thread: &mut Thread, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Customer, "");
    if let Some(number) = message::repeated(tx, thread, &draft).await? {
        return Ok(number);
    }
    let is_own = !draft.body.marks.contains(&Mark::ThirdParty);
    let mut conversation = match (thread.open, is_own) {
        (true, _) => conversations::get(tx, &thread.conversation).await?,
        (false, true) => lifecycle::begin(tx, entrance, thread).await?,
        (false, false) => lifecycle::begin_again(tx, entrance, thread).await?,
    };
    let heard =
        (is_own && conversation.has_run && conversation.agent.is_empty()).then(|| draft.body.text.clone());
    let number = message::append(tx, thread, &conversation, draft).await?;
    tx.run(
        "UPDATE conversation SET last_text = $2, idle_due = NULL, idle = 0 WHERE id = $1",
        args![conversation.id, number],
    )
    .await?;
    if conversation.idle {
        outbox::push(tx, &conversation, Task::Wake).await?;
    }
    conversation.wake(tx);
    if let Some(text) = heard {
        conversation.last_text = number;
        runs::hear(tx, thread, &mut conversation, text).await?;
    }
    Ok(number)
}

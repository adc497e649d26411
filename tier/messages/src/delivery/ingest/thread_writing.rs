//! Finds or creates a customer's thread, and stores an incoming message in it.

use super::thanks_after_close;
use crate::automations::trigger_event::Event;
use crate::automations::triggers;
use crate::cases::{participants, tracking};
use crate::content::message::{self, Author, Draft, Mark};
use crate::conversations::conversation::{Conversation, Origin, Stage};
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{conversation, lifecycle};
use crate::customers::blocks;
use crate::customers::contacts::{self, Identity};
use crate::delivery::outbox::{self, Task};
use crate::self_service::runs;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};

/// The locked place of a thread, which may not exist yet.
pub struct Slot {
    pub(super) handle: String,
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
        config: &TouchpointConfig,
        identity: &Identity,
        details: &Details,
    ) -> Result<Thread> {
        match self.known {
            Some(thread) if thread.open => Ok(thread),
            Some(ended) => contacts::refresh(tx, &ended.contact, identity).await.map(|()| ended),
            None => {
                let contact = contacts::resolve(tx, &config.account, identity).await?;
                let thread = threads::create(tx, &self.handle, &config.touchpoint, &contact, details).await?;
                contacts::note_address(tx, &thread.id, &config.account, identity).await?;
                Ok(thread)
            }
        }
    }
}

/// Stores a customer's message in a locked thread once, and returns its number. After an end it starts a new
/// conversation.
#[store::boxed_future]
pub async fn write(tx: &mut Tx, config: &TouchpointConfig, thread: &mut Thread, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Customer, "");
    if let Some(number) = message::repeated(tx, thread, &draft).await? {
        return Ok(number);
    }
    if !thread.open {
        // A provider cannot be notified of a refusal.
        if config.connector()?.has_provider() && blocks::of(tx, &thread.contact).await?.is_some() {
            return put_aside(tx, config, thread, draft).await;
        }
        blocks::refuse(tx, &thread.contact).await?;
        if let Some(ended) = thanks_after_close::answered(tx, thread, &draft.body).await? {
            ended.wake(tx);
            return message::append(tx, thread, &ended, draft).await;
        }
    }
    let is_own = !draft.body.marks.contains(&Mark::ThirdParty);
    let mut conversation = match (thread.open, is_own) {
        (true, _) => conversation::get(tx, &thread.conversation).await?,
        (false, true) => begin(tx, config, thread, &draft).await?,
        (false, false) => lifecycle::begin_again(tx, config, thread).await?,
    };
    let heard = (is_own && conversation.has_run && conversation.agent.is_empty())
        .then(|| runs::CustomerMessage::of(&draft));
    if is_own {
        participants::add_recipients(tx, config, thread, &conversation, &draft.body).await?;
    }
    let preview = draft.body.preview();
    let number = message::append(tx, thread, &conversation, draft).await?;
    conversation::note_text(tx, &conversation.id, preview, |row| row.note_customer_text(number, tx.now()))
        .await?;
    if conversation.idle {
        outbox::push(tx, &conversation, Task::Wake).await?;
    }
    conversation.wake(tx);
    if is_own {
        // No agent owes a reply to a message that a flow takes.
        if conversation.stage != Stage::Flow {
            tracking::await_reply(tx, &conversation).await?;
        }
        triggers::fire(tx, &conversation, Event::Message, tx.now()).await?;
    }
    if let Some(heard) = heard {
        conversation.last_text = number;
        runs::receive_message(tx, thread, &mut conversation, heard).await?;
    }
    Ok(number)
}

/// A customer can continue a case elsewhere by quoting its number. The sender of an e-mail is easily forged, so that needs
/// a verified one, and an e-mail that answers no other.
async fn begin(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    first: &Draft,
) -> Result<Conversation> {
    let mut text = first.body.text.clone();
    if config.capabilities()?.has_letters {
        let details = thread.details(tx)?;
        let may_quote = thread.conversation.is_empty() && details.sender_check.is_none();
        text = if may_quote { format!("{}\n{text}", details.subject) } else { String::new() };
    }
    match tracking::quoted(tx, thread, &config.domain, &text).await? {
        Some(case) => lifecycle::return_to_owner(tx, config, thread, case, Origin::Inbound).await,
        None => lifecycle::begin(tx, config, thread).await,
    }
}

/// Adds a message to a thread's last conversation, which it neither wakes nor starts again.
pub(super) async fn put_aside(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    draft: Draft,
) -> Result<i64> {
    if conversation::find(tx, &thread.conversation).await?.is_none() {
        lifecycle::begin_ended(tx, config, thread).await?;
    }
    let conversation = conversation::get(tx, &thread.conversation).await?;
    let author = if draft.body.marks.contains(&Mark::Elsewhere) { Author::Agent } else { Author::Customer };
    message::append(tx, thread, &conversation, Draft { kind: message::Kind::Aside, ..draft.by(author, "") })
        .await
}

//! Dispatches a stored message to its customer through its touchpoint's connector. Every outgoing message passes here.

use crate::conversations::conversation::Conversation;
use crate::conversations::threads::Thread;
use crate::delivery::app_feed;
use crate::delivery::delivery_status::{self, Delivery, Source, State};
use crate::delivery::outbox::{self, Task, Unread};
use crate::delivery::provider_ids::ProviderId;
use crate::touchpoints::touchpoint_configs;
use crate::{Result, Tx};
use channels::Transport;
use channels::chat::Settings;

const MINUTE_MS: i64 = 60_000;

/// A reply or a notice that is stored.
pub(crate) struct OutgoingMessage {
    pub(crate) number: i64,
    pub(crate) is_notice: bool,
    /// Our id, by which a reply or a status may name it.
    pub(crate) id: String,
}

/// Whether a provider carries a conversation's replies.
pub(crate) async fn has_provider(tx: &Tx, conversation: &Conversation) -> Result<bool> {
    let connector = touchpoint_configs::connector(tx, &conversation.touchpoint).await?;
    Ok(conversation.is_written()
        && connector.is_some_and(|one| matches!(one.transport, Transport::Provider(_))))
}

/// Hands the message to its connector.
pub(crate) async fn pass(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    OutgoingMessage { number, is_notice, id }: OutgoingMessage,
) -> Result {
    if !conversation.is_written() {
        return Ok(());
    }
    match touchpoint_configs::connector(tx, &conversation.touchpoint)
        .await?
        .map(|connector| connector.transport)
    {
        Some(Transport::Feed) => app_feed::add(tx, conversation, number).await?,
        Some(Transport::Provider(_)) if !is_notice => {
            // Before it leaves: a reply or a bounce may come sooner than the send's outcome.
            ProviderId::new(tx, &thread.touchpoint, &id).bind(tx, &thread.id, number).await?;
            delivery_status::record(tx, thread, number, &Delivery::of(State::Queued), Source::Job).await?;
            outbox::push(tx, conversation, Task::Send(number)).await?;
        }
        // A bot speaks while nobody owns the conversation.
        Some(Transport::Widget) if !is_notice && !conversation.owner.is_empty() => {
            watch_unread(tx, conversation, number).await?;
        }
        Some(Transport::Provider(_) | Transport::Widget | Transport::Calls(_)) | None => {}
    }
    Ok(())
}

/// Queues the check whether an agent's reply is still unread, for the time when its touchpoint would send it by e-mail.
async fn watch_unread(tx: &mut Tx, conversation: &Conversation, number: i64) -> Result {
    let Some(config) = touchpoint_configs::get(tx, &conversation.touchpoint).await? else {
        return Ok(());
    };
    let Some(minutes) = config.settings.own::<Settings>()?.mail_minutes else { return Ok(()) };
    let due_at = tx.now() + i64::from(minutes) * MINUTE_MS;
    outbox::push_for(tx, conversation, Task::Mail(Unread { first: number, last: None }), due_at).await
}

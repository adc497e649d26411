//! The one way out: a stored message goes to its customer as its touchpoint's connector carries it.

use crate::conversations::{Conversation, Origin};
use crate::deliveries::{self, Delivery, Source, State};
use crate::outbox::{self, Task};
use crate::threads::Thread;
use crate::{Result, Tx, entrances, feed};
use channels::Transport;

/// Passes on an answer or a notice.
pub(crate) async fn pass(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    number: i64,
    is_notice: bool,
) -> Result {
    if conversation.origin == Origin::External {
        return Ok(());
    }
    match entrances::connector(tx, &conversation.touchpoint).await?.map(|connector| connector.transport) {
        Some(Transport::Feed) => feed::add(tx, conversation, number),
        Some(Transport::Provider(_)) if !is_notice => {
            deliveries::record(tx, thread, number, &Delivery::of(State::Queued), Source::Job).await?;
            outbox::push(tx, conversation, Task::Send(number)).await?;
        }
        Some(Transport::Provider(_) | Transport::Widget) | None => {}
    }
    Ok(())
}

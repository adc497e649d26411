//! The notices to a customer whose conversation is closed or moves to an inbox.

use crate::content::message::{self, Draft, Kind};
use crate::conversations::closing_message::Purpose;
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::threads::Thread;
use crate::conversations::{closing_message, endings};
use crate::self_service::runs;
use crate::touchpoints::touchpoint_configs;
use crate::{Result, Tx};
use channels::Connector;
use flows::format::Accept;

/// In the reason of a Close, the text for the customer follows this marker.
const MARK: &str = "[to customer]";

/// The two parts of a Close's reason.
pub(crate) struct Reason<'a> {
    pub(crate) for_staff: &'a str,
    for_customer: &'a str,
}

impl<'a> Reason<'a> {
    pub(crate) fn of(whole: &'a str) -> Self {
        let (for_staff, for_customer) = whole.split_once(MARK).unwrap_or((whole, ""));
        Self { for_staff: for_staff.trim(), for_customer: for_customer.trim() }
    }
}

/// Ends the contact of a conversation that was closed, and gives the customer its text.
pub(crate) async fn close(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    Reason { for_customer, .. }: &Reason<'_>,
) -> Result {
    let config = touchpoint_configs::get(tx, &thread.touchpoint).await?;
    let at_provider = config.filter(|config| config.connector().is_ok_and(Connector::has_provider));
    let text = if at_provider.is_some() { "" } else { for_customer };
    let mut notice = Draft::event(Kind::Notice, "ended", "", text);
    notice.body.is_closed = true;
    endings::end_contact_with(tx, thread, conversation, notice).await?;
    if let Some(config) = at_provider
        && !for_customer.is_empty()
        && conversation.is_written()
    {
        let former = crate::maintenance::rerouting::enter_ending(tx, &conversation.id).await?;
        closing_message::send(tx, &config, thread, conversation, for_customer, Purpose::Reply).await?;
        tx.set_replay(former);
    }
    Ok(())
}

/// Notifies a customer who expects a live reply that it will take longer. The conversation is still at its previous
/// place.
pub(crate) async fn enter_inbox(tx: &mut Tx, thread: &Thread, conversation: &Conversation) -> Result {
    let is_first_place = conversation.queue.is_empty() && conversation.agent.is_empty();
    if is_first_place
        || conversation.stage == Stage::Inbox
        || !conversation.is_written()
        || !thread.is_open_for(&conversation.id)
        || touchpoint_configs::connector(tx, &thread.touchpoint).await?.is_none_or(Connector::has_provider)
    {
        return Ok(());
    }
    // A flow sends its own message when it chooses an inbox.
    if conversation.has_run && conversation.agent.is_empty() {
        let chosen = runs::chosen_route(tx, &conversation.id).await?.and_then(|start| start.assignment);
        if chosen.is_some_and(|assign| assign.accept == Accept::Inbox) {
            return Ok(());
        }
    }
    let notice = Draft::event(Kind::Notice, "queued_for_inbox", "", "");
    message::append(tx, thread, conversation, notice).await.map(drop)
}

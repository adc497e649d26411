//! An automatic text after a conversation's end, for a customer whom no notice reaches.

use crate::base::limits::PAGE;
use crate::content::message::{self, Body, Draft, Kind, Mark, View};
use crate::conversations::conversation::{Author, Conversation};
use crate::conversations::threads::{Details, Thread};
use crate::delivery::{email_replies, reply_restrictions};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, Tx};
use channels::incoming::Envelope;

/// Queues it at a provider, with its buttons if the channel has them. False if the customer must not get it.
pub(crate) async fn send(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &Thread,
    conversation: &Conversation,
    text: &str,
    buttons: Vec<String>,
) -> Result<bool> {
    let capabilities = config.capabilities()?;
    let mut body = Body { text: text.to_owned(), marks: vec![Mark::Automatic], ..Body::default() };
    if buttons.len() <= capabilities.buttons.count_max {
        body.buttons = buttons;
    }
    if capabilities.has_letters {
        let Some(mut envelope) = reply_envelope(tx, thread).await? else { return Ok(false) };
        envelope.subject =
            crate::cases::tracking::numbered_subject(tx, conversation, &envelope.subject).await?;
        body.envelope = Some(envelope);
    }
    if reply_restrictions::find(tx, config, thread, &body).await?.is_some() {
        return Ok(false);
    }
    let address = thread.details(tx)?.reply_to;
    if !crate::accounts::daily_limits::admit_automatic(tx, config, &address, 1).await? {
        return Ok(false);
    }
    message::append(tx, thread, conversation, Draft { body, ..Draft::default() }).await.map(|_| true)
}

/// The header of a reply to the customer's last e-mail. A mailing list, or an address that takes no replies, gets none.
async fn reply_envelope(db: &Db, thread: &Thread) -> Result<Option<Envelope>> {
    let details = thread.details(db)?;
    let recent = message::after(db, thread, View::All, thread.last_number - PAGE as i64).await?;
    let parent = recent.into_iter().rfind(|one| {
        one.head.kind == Kind::Text
            && one.head.author == Author::Customer
            && !email_replies::is_with_others(one)
    });
    let Some(parent) = parent.filter(|parent| !parent.body.takes_no_replies && !details.reply_to.is_empty())
    else {
        return Ok(None);
    };
    Ok(Some(Envelope {
        id: email_replies::new_id(),
        subject: email_replies::reply_subject(&details.subject),
        to: vec![details.reply_to],
        references: parent.body.envelope.as_ref().map(email_replies::references_to).unwrap_or_default(),
        ..Envelope::default()
    }))
}

/// The same for a reply that a person has asked for, which the customer gets in any case.
pub(crate) async fn envelope_of_person(db: &Db, thread: &Thread) -> Result<Envelope> {
    let Details { subject, reply_to, .. } = thread.details(db)?;
    let new = Envelope { id: email_replies::new_id(), subject, to: vec![reply_to], ..Envelope::default() };
    Ok(reply_envelope(db, thread).await?.unwrap_or(new))
}

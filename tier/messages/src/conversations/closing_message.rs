//! An automatic text after a conversation's end, for a customer whom no notice reaches.

use crate::cases::participants;
use crate::content::message::{self, Body, Draft, Mark};
use crate::conversations::conversation::{Author, Conversation};
use crate::conversations::threads::{Details, Thread};
use crate::delivery::{email_replies, reply_restrictions};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Error, Result, Tx};
use channels::incoming::Envelope;

/// What an automatic text is for.
pub(crate) enum Purpose {
    /// It goes to all participants.
    Reply,
    /// It asks the customer for a rating, with these buttons if the channel has them, or thanks for one.
    Survey(Vec<String>),
}

/// Queues it at a provider. False if the customer must not get it.
pub(crate) async fn send(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &Thread,
    conversation: &Conversation,
    text: &str,
    purpose: Purpose,
) -> Result<bool> {
    let capabilities = config.capabilities()?;
    let mut body = Body { text: text.to_owned(), marks: vec![Mark::Automatic], ..Body::default() };
    if let Purpose::Survey(buttons) = purpose {
        body.is_survey = true;
        if buttons.len() <= capabilities.buttons.count_max {
            body.buttons = buttons;
        }
    }
    if capabilities.has_letters {
        let Some(mut envelope) = reply_envelope(tx, thread, conversation).await? else { return Ok(false) };
        if !body.is_survey {
            envelope.cc = participants::for_rules(tx, conversation).await?;
        }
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
async fn reply_envelope(db: &Db, thread: &Thread, conversation: &Conversation) -> Result<Option<Envelope>> {
    let details = conversation.details(db, thread)?;
    let parent = email_replies::last_with_customer(db, thread, conversation, Some(Author::Customer)).await?;
    let parent = parent.map(|(_, parent)| parent);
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

/// The same for a reply that a person has asked for, which the customer and the participants get in any case.
pub(crate) async fn envelope_of_person(
    db: &Db,
    thread: &Thread,
    conversation: &Conversation,
) -> Result<Envelope> {
    let Details { subject, reply_to, copies, .. } = conversation.details(db, thread)?;
    if reply_to.is_empty() {
        return Err(Error::conflict(wording!(
            "no_customer_email",
            "this case has no e-mail address of its customer: write a note, or reach the customer in another way"
        )));
    }
    let new = Envelope { id: email_replies::new_id(), subject, to: vec![reply_to], ..Envelope::default() };
    Ok(Envelope { cc: copies, ..reply_envelope(db, thread, conversation).await?.unwrap_or(new) })
}

//! The people who get a copy of a case's e-mails, beside its customer. They are kept in the details of its thread.

use crate::cases::locking;
use crate::content::message::{Body, Mark};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{self, Details, Thread};
use crate::delivery::email_replies::{self, RECIPIENTS_MAX};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{ConversationId, Db, Result, Tx};
use channels::incoming::Envelope;

/// Adds the recipients of an incoming e-mail, if its sender takes part already. So someone who had a blind copy, or a
/// forwarded one, joins nobody by replying.
pub(crate) async fn add_recipients(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    conversation: &Conversation,
    body: &Body,
) -> Result {
    let Some(Envelope { from, to, cc, .. }) = &body.envelope else { return Ok(()) };
    let details = thread.details(tx)?;
    let starts_case = *conversation.case_id == *conversation.id && conversation.last_text == 0;
    let mut copies = if starts_case { Vec::new() } else { details.copies.clone() };
    let is_sender = |address: &String| address.eq_ignore_ascii_case(from);
    if starts_case || is_sender(&details.reply_to) || copies.iter().any(is_sender) {
        copies.extend(to.iter().chain(cc).cloned());
    }
    let copies = without_own(tx, config, &details, copies).await?;
    thread.set_details(tx, &Details { copies, ..details }).await
}

/// Takes the recipients of a person's e-mail to the customer as the participants.
pub(crate) async fn follow_reply(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    body: &Body,
) -> Result {
    let Some(Envelope { to, cc, .. }) =
        body.envelope.as_ref().filter(|_| !body.marks.contains(&Mark::Forward))
    else {
        return Ok(());
    };
    let recipients = [to.as_slice(), cc].concat();
    if recipients.contains(&thread.details(tx)?.reply_to) {
        replace(tx, &conversation.id, recipients).await?;
    }
    Ok(())
}

/// Replaces the participants in a conversation and in the later ones of its case.
pub(crate) async fn replace(tx: &mut Tx, id: &ConversationId, addresses: Vec<String>) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else { return Ok(()) };
    let details = conversation.details(tx, &thread)?;
    let copies = without_own(tx, &config, &details, addresses).await?;
    if copies == details.copies {
        return Ok(());
    }
    let encrypted = Details { copies, ..details }.encrypted(&thread.key(tx)?, &thread.id)?;
    thread.wake(tx);
    if thread.conversation == *id {
        threads::change(tx, &thread.id, |row| row.details.clone_from(&encrypted)).await?;
    }
    conversation::change(tx, id, |row| row.details = encrypted).await
}

/// The participants of a conversation.
pub(crate) async fn of(db: &Db, id: &ConversationId) -> Result<Vec<String>> {
    let conversation = conversation::get(db, id).await?;
    Ok(conversation.details(db, &threads::get(db, &conversation.thread).await?)?.copies)
}

/// Those who get a copy of a rule's e-mail. Anybody can name strangers in Cc, so that needs a person to have replied.
pub(crate) async fn for_rules(db: &Db, conversation: &Conversation) -> Result<Vec<String>> {
    let has_reply = conversation.replied_at.is_some()
        || locking::find(db, &conversation.case_id).await?.is_some_and(|case| case.sla.has_reply);
    if has_reply { of(db, &conversation.id).await } else { Ok(Vec::new()) }
}

/// The valid ones of some addresses, each once, without the customer's and those of the account's mailboxes.
pub(crate) async fn without_own(
    db: &Db,
    config: &TouchpointConfig,
    details: &Details,
    addresses: Vec<String>,
) -> Result<Vec<String>> {
    let read = |address| email_replies::read_recipients(&[address]).ok()?.pop();
    let own: Vec<String> = config.own_addresses()?.into_iter().filter_map(read).collect();
    let mut copies: Vec<String> = Vec::new();
    for address in addresses.into_iter().filter_map(read) {
        if address != details.reply_to && !reaches(&address, &own) && !copies.contains(&address) {
            copies.push(address);
        }
    }
    if copies.iter().any(|address| !details.copies.contains(address)) {
        let mailboxes = touchpoint_configs::mailbox_addresses(db, &config.account).await?;
        copies.retain(|address| !reaches(address, &mailboxes));
    }
    copies.truncate(RECIPIENTS_MAX - 1);
    Ok(copies)
}

/// Whether mail to an address arrives in one of some mailboxes, as that to `help+bells@shop.test` does in `help@shop.test`.
fn reaches(address: &str, mailboxes: &[String]) -> bool {
    let (name, domain) = address.rsplit_once('@').unwrap_or((address, ""));
    let untagged = format!("{}@{domain}", name.split_once('+').map_or(name, |(name, _)| name));
    mailboxes.iter().any(|own| own.eq_ignore_ascii_case(address) || own.eq_ignore_ascii_case(&untagged))
}

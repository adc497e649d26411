//! Giving an e-mail thread to another customer, such as the writer of an e-mail that a colleague has forwarded.

use crate::base::{limits, refusals};
use crate::cases::tracking;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::thread_details::SenderCheck;
use crate::conversations::threads::{self, Details, Thread};
use crate::customers::address::Address;
use crate::customers::contacts::{self, Authority, unverified};
use crate::customers::opt_outs;
use crate::maintenance::erasure;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{ContactId, ConversationId, Db, Error, Result, ThreadId, Tx};

/// Makes the person with this address the unverified customer of a live conversation's thread. `by` is the user's name.
pub async fn apply(tx: &mut Tx, id: &ConversationId, address: &Address, name: &str, by: &str) -> Result {
    let name = limits::name("name", if name.trim().is_empty() { &address.normal } else { name })?;
    let (former, conversation) = conversation::lock(tx, id).await?;
    let config = mailbox(tx, &former).await?;
    if !former.is_open_for(id) {
        return Err(refusals::ended());
    }
    let details = former.details(tx)?;
    if details.reply_to == address.normal {
        return Ok(());
    }
    let customer = unverified::contact(tx, &config.account, address, &name).await?;
    let mut thread = move_thread(tx, &former, &customer, &name).await?;
    let details = Details {
        reply_to: address.normal.clone(),
        form: [("name".to_owned(), name), ("email".to_owned(), address.normal.clone())].into(),
        sender_check: Some(SenderCheck::Unverified),
        copies: Vec::new(),
        ..details
    };
    thread.set_details(tx, &details).await?;
    unverified::limit_access(tx, &thread.id, address).await?;
    opt_outs::bind(tx, &config, &mut thread, &address.normal).await?;
    let event = Draft::event(Kind::Event, "customer_changed", by, &address.normal);
    message::append(tx, &thread, &conversation, event).await?;
    conversation.wake(tx);
    tracking::follow_customer(tx, &thread, &conversation).await?;
    erasure::delete_if_anonymous(tx, &former.contact).await
}

async fn mailbox(db: &Db, thread: &Thread) -> Result<TouchpointConfig> {
    match touchpoint_configs::get(db, &thread.touchpoint).await? {
        Some(config) if config.capabilities()?.has_letters => Ok(config),
        _ => Err(Error::invalid("only the customer of an e-mail can be changed: merge the contacts instead")),
    }
}

/// A thread is encrypted with its contact's key. So it moves to a new contact with a copy of that key, and that contact
/// is merged into the customer.
pub(crate) async fn move_thread(
    tx: &mut Tx,
    thread: &Thread,
    customer: &ContactId,
    name: &str,
) -> Result<Thread> {
    let former = contacts::get(tx, &thread.contact).await?;
    let contact = contacts::create(tx, &former.account, Some(&former)).await?;
    tx.run("UPDATE contact SET unverified_name = $2 WHERE id = $1", args![contact, name]).await?;
    tx.run("UPDATE thread SET contact = $2 WHERE id = $1", args![thread.id, contact]).await?;
    let sql =
        "UPDATE conversation SET contact = $3, first_contact = COALESCE(NULLIF(first_contact, ''), contact)
        WHERE contact = $1 AND thread = $2";
    tx.run(sql, args![former.id, thread.id, contact]).await?;
    let sql = "UPDATE support_case SET contact = $3
        WHERE contact = $1 AND id IN (SELECT id FROM conversation WHERE contact = $3 AND thread = $2)";
    tx.run(sql, args![former.id, thread.id, contact]).await?;
    let sql = "UPDATE case_draft SET contact = $3
        WHERE contact = $1 AND case_id IN (SELECT id FROM conversation WHERE contact = $3 AND thread = $2)";
    tx.run(sql, args![former.id, thread.id, contact]).await?;
    move_side_conversations(tx, &thread.id, &former.id, &contact).await?;
    let sql = "UPDATE rating_request SET contact = $3 WHERE contact = $1 AND thread = $2";
    tx.run(sql, args![former.id, thread.id, contact]).await?;
    contacts::merge(tx, &contact, customer, Authority::Agent).await?;
    threads::get(tx, &thread.id).await
}

/// They are about the customer of their case, and must be exported and erased with that one.
async fn move_side_conversations(
    tx: &Tx,
    thread: &ThreadId,
    former: &ContactId,
    contact: &ContactId,
) -> Result {
    let sql = "SELECT thread FROM conversation WHERE contact = $1 AND is_side = 1
        AND case_id IN (SELECT id FROM conversation WHERE contact = $3 AND thread = $2) ORDER BY thread";
    for side in tx.all::<ThreadId>(sql, args![former, thread, contact]).await? {
        threads::lock(tx, &side).await?;
        tx.run("UPDATE thread SET contact = $2 WHERE id = $1", args![side, contact]).await?;
        let sql = "UPDATE conversation SET contact = $3 WHERE contact = $1 AND thread = $2";
        tx.run(sql, args![former, side, contact]).await?;
    }
    Ok(())
}

/// Whether the cluster's id of a customer fits a conversation. The cluster keeps the id that it was first given.
pub(crate) async fn is_customer(db: &Db, conversation: &Conversation, customer: &str) -> Result<bool> {
    let sql = "SELECT id FROM conversation WHERE id = $1 AND first_contact = $2 AND first_contact <> ''";
    Ok(*conversation.contact == *customer || db.any(sql, args![conversation.id, customer]).await?)
}

//! What a customer does in a conversation: start, sign in, leave. All threads here are locked.

use crate::base::limits::{self, EARLIER_MAX};
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{lifecycle, ratings};
use crate::customers::address::{self, Address};
use crate::customers::blocks;
use crate::customers::contacts::{self, Authority, Identity, trusted_identity};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};

/// Replaces the context of a visitor's thread. Name and addresses in its form make the contact findable.
pub async fn describe(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    details: &Details,
) -> Result {
    let has_new_form = thread.details(tx)?.form != details.form;
    thread.set_details(tx, details).await?;
    if !has_new_form {
        return Ok(());
    }
    let country = trusted_identity::country(tx, config).await?;
    let read = |kind: address::Kind| Address::read(kind, details.form.get(kind.word())?, &country).ok();
    let addresses = [address::Kind::Email, address::Kind::Phone].into_iter().filter_map(read);
    let addresses = addresses.map(|address| address.normal).collect();
    contacts::note_unverified(tx, &thread.contact, &details.unverified_name(), addresses).await
}

/// Starts a conversation, with the messages that came before it.
pub async fn begin(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    earlier: Vec<Draft>,
) -> Result<Conversation> {
    limits::count("earlier messages", earlier.len(), EARLIER_MAX)?;
    blocks::refuse(tx, &thread.contact).await?;
    let conversation = lifecycle::begin(tx, config, thread).await?;
    for draft in earlier {
        message::append(
            tx,
            thread,
            &conversation,
            Draft { kind: Kind::Earlier, sender_id: String::new(), ..draft },
        )
        .await?;
    }
    Ok(conversation)
}

/// Ends the open conversation, if there is one.
pub async fn leave(tx: &mut Tx, thread: &mut Thread) -> Result {
    if !thread.open {
        return Ok(());
    }
    let conversation = conversation::get(tx, &thread.conversation).await?;
    lifecycle::abandon(tx, thread, conversation.clone(), "left").await?;
    ratings::ask(tx, thread, &conversation).await
}

/// Gives an anonymous visitor's open chat to the customer who has just signed in. If that customer has an open one,
/// the chat's agent gets a notice instead.
/// The anonymous handle loses the thread, so the browser shows nothing of it after a sign-out.
pub async fn sign_in(
    tx: &mut Tx,
    account: &str,
    anonymous: &str,
    known: &str,
    identity: &Identity,
) -> Result {
    let Some(thread) = threads::lock_handle(tx, anonymous).await?.filter(|thread| thread.open) else {
        return Ok(());
    };
    let former = threads::lock_handle(tx, known).await?;
    let is_superseded = former.as_ref().is_some_and(|former| former.open);
    if is_superseded {
        let conversation = conversation::get(tx, &thread.conversation).await?;
        message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "superseded", "", "")).await?;
    } else if let Some(former) = former {
        former.wake(tx);
        tx.run("UPDATE thread SET handle = id WHERE id = $1", args![former.id]).await?;
    }
    let handle = if is_superseded { &*thread.id } else { known };
    tx.run("UPDATE thread SET handle = $2 WHERE id = $1", args![thread.id, handle]).await?;
    thread.wake(tx);
    // The verified identity overrules an agent's earlier merge.
    contacts::split(tx, &thread.contact).await?;
    let contact = contacts::resolve(tx, account, identity).await?;
    contacts::note_address(tx, &thread.id, account, identity).await?;
    contacts::merge(tx, &thread.contact, &contact, Authority::Company).await
}

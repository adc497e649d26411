//! The contact of an e-mail whose sender is not verified. Staff see it, but the e-mail can neither read nor change it.

use super::changes;
use super::record::{self, Authority, Contact, NewContact, TrustedIdentity};
use crate::customers::address::Address;
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::{ContactId, Error, Result, ThreadId, Tx, encryption};

/// The contact that has an address. If there is none, a provisional one is created with this name.
pub(crate) async fn contact(tx: &mut Tx, account: &str, address: &Address, name: &str) -> Result<ContactId> {
    if !tx.is_planned() {
        tx.exclusively(account).await?;
    }
    let Some(id) = record::holder(tx, account, address).await? else {
        return create(tx, account, address, name).await;
    };
    if tx.is_planned() {
        // This prevents its erasure.
        tx.share_lock_by_commit(account).await?;
        tx.is_present("contact", values![id]).await?;
    }
    let known = record::get(tx, &id).await?;
    if known.is_provisional && known.name == address.normal && name != known.name {
        let sql = "UPDATE contact SET name = $2, vouched = $3 WHERE id = $1";
        tx.run(sql, args![id, name, given_by_channel(name)]).await?;
        changes::changed(tx, &known.root).await?;
    }
    Ok(id)
}

async fn create(tx: &Tx, account: &str, address: &Address, name: &str) -> Result<ContactId> {
    let addresses = vec![address.clone()];
    if !changes::claim(tx, account, &addresses).await? {
        return Err(Error::Database("another contact has just taken the address".to_owned()));
    }
    let contact = Contact {
        name: name.to_owned(),
        trusted: given_by_channel(name),
        is_provisional: true,
        ..changes::empty_contact(tx, account, None).await?
    };
    // Like an address that an agent types, it does not have the company's authority.
    changes::insert(tx, NewContact { contact, addresses }, Authority::Agent).await
}

/// The name is recorded as given by a channel, so that the first verified message can replace it.
fn given_by_channel(name: &str) -> Json<TrustedIdentity> {
    Json(TrustedIdentity { name: encryption::hash(name), addresses: Vec::new() })
}

/// Limits what a thread opens to its agent: see [`crate::customers::contact_access`].
pub(crate) async fn limit_access(tx: &Tx, thread: &ThreadId, address: &Address) -> Result {
    thread_cache::change(tx, thread, |state| state.thread.agent_address = encryption::hash(&address.normal))
        .await
}

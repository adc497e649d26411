//! The contact of an e-mail whose sender is not verified. Staff see it, but the e-mail can neither read nor change it.

use super::changes::{changed, create};
use super::record::{self, Authority, TrustedIdentity};
use crate::customers::address::Address;
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::{ContactId, Result, ThreadId, Tx, encryption};

/// The contact that has an address. If there is none, a provisional one is created with this name.
pub(crate) async fn contact(tx: &mut Tx, account: &str, address: &Address, name: &str) -> Result<ContactId> {
    tx.exclusively(account).await?;
    if let Some(id) = record::holder(tx, account, address).await? {
        let known = record::get(tx, &id).await?;
        if known.is_provisional && known.name == address.normal && name != known.name {
            set_provisional_name(tx, &id, name).await?;
            changed(tx, &known.root).await?;
        }
        return Ok(id);
    }
    let id = create(tx, account, None).await?;
    set_provisional_name(tx, &id, name).await?;
    // Like an address that an agent types, it does not have the company's authority.
    record::insert_address(tx, &record::get(tx, &id).await?, address, Authority::Agent).await?;
    changed(tx, &id).await?;
    Ok(id)
}

/// The name is recorded as given by a channel, so that the first verified message can replace it.
async fn set_provisional_name(tx: &Tx, id: &ContactId, name: &str) -> Result {
    let given = TrustedIdentity { name: encryption::hash(name), addresses: Vec::new() };
    let sql = "UPDATE contact SET name = $2, vouched = $3, is_provisional = 1 WHERE id = $1";
    tx.run(sql, args![id, name, Json(given)]).await
}

/// Limits what a thread opens to its agent: see [`crate::customers::contact_access`].
pub(crate) async fn limit_access(tx: &Tx, thread: &ThreadId, address: &Address) -> Result {
    thread_cache::change(tx, thread, |state| state.thread.agent_address = encryption::hash(&address.normal))
        .await
}

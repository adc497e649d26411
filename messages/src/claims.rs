//! An unproven sender, and an agent's confirmation of it.

use crate::address::Address;
use crate::contacts::{self, Authority, Contact};
use crate::threads::Thread;
use crate::{Db, Result, Tx};

/// The address that an unproven sender gives.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
pub struct Claim {
    /// The address.
    pub address: String,
    /// The contact that has it.
    pub holder: Option<Contact>,
}

/// A thread's claim, until its contact has that address.
pub async fn of(db: &Db, thread: &Thread) -> Result<Option<Claim>> {
    let Some(address) = Address::guess(&thread.details(db)?.reply_to, "") else { return Ok(None) };
    let own = contacts::whole(db, &thread.contact).await?;
    let holder = match contacts::holder(db, &own.account, &address).await? {
        Some(id) => Some(contacts::whole(db, &id).await?),
        None => None,
    };
    let is_open = holder.as_ref().is_none_or(|holder| holder.id != own.id);
    Ok(is_open.then_some(Claim { address: address.normal, holder }))
}

/// Merges a thread's contact into the one with its address. Without such a one, it gets the address and the claimed name.
pub async fn confirm(tx: &mut Tx, thread: &Thread, by: Authority) -> Result {
    let own = contacts::lock_root(tx, &thread.contact).await?;
    let Some(Claim { address, holder }) = of(tx, thread).await? else { return Ok(()) };
    if let Some(holder) = holder {
        return contacts::merge(tx, &own.id, &holder.id, by).await;
    }
    if let Some(address) = Address::guess(&address, "") {
        contacts::attach(tx, &own.id, &address, by).await?;
    }
    if own.name.is_empty() {
        let properties = contacts::properties(tx, &contacts::family(tx, &own.id).await?)?;
        contacts::update(tx, &own.id, &own.unverified_name, &own.link, &properties).await?;
    }
    Ok(())
}

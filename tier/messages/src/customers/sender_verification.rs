//! An unverified sender, and an agent's confirmation of it.

use crate::conversations::thread_details::SenderCheck;
use crate::conversations::threads::{self, Details, Thread};
use crate::customers::address::Address;
use crate::customers::contacts::{self, Authority, Contact, Identity};
use crate::{Db, Result, Tx};

/// The address that an unverified sender gives.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Claim {
    pub address: String,
    /// The contact that has it.
    pub holder: Option<Contact>,
    /// Whether the company knows that contact from more than unverified e-mails. Only then could a forger learn anything.
    pub is_known: bool,
}

/// A thread's claim, until staff have confirmed it.
pub async fn of(db: &Db, thread: &Thread) -> Result<Option<Claim>> {
    let details = thread.details(db)?;
    let Some(address) = Address::guess(&details.reply_to, "") else { return Ok(None) };
    let own = contacts::whole(db, &thread.contact).await?;
    if details.sender_check.is_some() {
        return Ok(details.is_sender_unverified().then_some(Claim {
            address: address.normal,
            is_known: !own.is_provisional,
            holder: Some(own),
        }));
    }
    let holder = match contacts::holder(db, &own.account, &address).await? {
        Some(id) => Some(contacts::whole(db, &id).await?),
        None => None,
    };
    let is_open = holder.as_ref().is_none_or(|holder| holder.id != own.id);
    Ok(is_open.then_some(Claim { address: address.normal, is_known: holder.is_some(), holder }))
}

/// Records that a thread's sender is who they claim to be.
pub async fn confirm(tx: &mut Tx, thread: &Thread, by: Authority) -> Result {
    let mut thread = threads::lock(tx, &thread.id).await?;
    let details = thread.details(tx)?;
    let check = match (details.sender_check, by) {
        (None, _) => return join_holder(tx, &thread, by).await,
        (Some(SenderCheck::Confirmed), _) => return Ok(()),
        (Some(_), Authority::Agent) => SenderCheck::ConfirmedByAgent,
        (Some(_), Authority::Company) => SenderCheck::Confirmed,
    };
    let root = contacts::lock_root(tx, &thread.contact).await?;
    tx.run("UPDATE contact SET is_provisional = 0 WHERE id = $1", args![root.id]).await?;
    if check == SenderCheck::Confirmed && root.id == thread.contact {
        // The thread now opens as much of the contact as a verified one would.
        let addresses = Vec::from_iter(Address::guess(&details.reply_to, ""));
        tx.run("UPDATE thread SET agent_address = '' WHERE id = $1", args![thread.id]).await?;
        contacts::note_address(tx, &thread.id, &root.account, &Identity { addresses, ..Identity::default() })
            .await?;
    }
    thread.set_details(tx, &Details { sender_check: Some(check), ..details }).await
}

/// Merges a thread's contact into the one with its address. Without such a one, it gets the address and the claimed name.
async fn join_holder(tx: &mut Tx, thread: &Thread, by: Authority) -> Result {
    let own = contacts::lock_root(tx, &thread.contact).await?;
    let Some(Claim { address, holder, .. }) = of(tx, thread).await? else { return Ok(()) };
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

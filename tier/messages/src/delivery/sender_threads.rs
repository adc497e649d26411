//! The thread of a verified sender. A sender may have several addresses, and a message need not name them all.

use crate::conversations::threads::{self, Thread};
use crate::delivery::provider_ids::ProviderId;
use crate::{Result, Tx};

/// An address is kept like the id of a message, with this number.
const NO_MESSAGE: i64 = 0;

fn id(tx: &Tx, touchpoint: &str, address: &str) -> ProviderId {
    ProviderId::new(tx, touchpoint, &format!("sender {address}"))
}

/// The thread that one of these addresses has at a touchpoint: an open one, or else the first.
pub(crate) async fn find(tx: &Tx, touchpoint: &str, addresses: &[&str]) -> Result<Option<Thread>> {
    let mut first = None;
    for address in addresses {
        let Some(place) = id(tx, touchpoint, address).find(tx).await? else { continue };
        let thread = threads::get(tx, &place.thread).await?;
        if thread.open {
            return Ok(Some(thread));
        }
        first.get_or_insert(thread);
    }
    Ok(first)
}

/// The handle of that thread, or of a new one.
pub(crate) async fn handle(tx: &Tx, touchpoint: &str, addresses: &[&str]) -> Result<String> {
    Ok(match find(tx, touchpoint, addresses).await? {
        Some(thread) => thread.handle,
        None => threads::handle(touchpoint, "sender", addresses.first().unwrap_or(&"")),
    })
}

/// Lets these addresses lead to a locked thread. True if one of them did not.
pub(crate) async fn bind(tx: &Tx, thread: &Thread, addresses: &[&str]) -> Result<bool> {
    let mut is_new = false;
    for address in addresses {
        let id = id(tx, &thread.touchpoint, address);
        if id.find(tx).await?.is_none_or(|place| place.thread != thread.id) {
            id.forget(tx).await?;
            id.bind(tx, &thread.id, NO_MESSAGE).await?;
            is_new = true;
        }
    }
    Ok(is_new)
}

/// Takes these addresses from a locked thread: their next owner gets a thread of its own.
pub(crate) async fn release(tx: &Tx, thread: &Thread, addresses: &[&str]) -> Result {
    for address in addresses {
        id(tx, &thread.touchpoint, address).forget(tx).await?;
    }
    tx.run("UPDATE thread SET handle = id WHERE id = $1", args![thread.id]).await
}

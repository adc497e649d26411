//! The phone numbers and Facebook Pages of touchpoints. Each belongs to one account, and within a channel to one
//! touchpoint.

use crate::{Db, Error, Result, Tx, Write};
use channels::Channel;

const SELECT_TOUCHPOINT: &str = "SELECT touchpoint FROM line WHERE address = $1 AND channel = $2";

record! {
    /// The owner of an address.
    pub struct Owner { pub(crate) account: String, pub(crate) channel: Channel, pub(crate) touchpoint: String }
}

/// Gives a touchpoint these addresses, and no others.
pub(crate) async fn claim(tx: &Tx, owner: &Owner, addresses: &[String]) -> Result {
    tx.run("DELETE FROM line WHERE touchpoint = $1", args![owner.touchpoint]).await?;
    for address in addresses {
        tx.exclusively(&format!("line {address}")).await?;
        let sql = "SELECT account, channel, touchpoint FROM line WHERE address = $1 AND touchpoint <> $2";
        for other in tx.all::<Owner>(sql, args![address, owner.touchpoint]).await? {
            check_shared(tx, address, owner, &other).await?;
        }
        let row =
            values![address, channel = owner.channel, account = owner.account, touchpoint = owner.touchpoint];
        Write::insert("line", row).on_conflict_ignore().run(tx).await?;
    }
    Ok(())
}

async fn check_shared(tx: &Tx, address: &str, owner: &Owner, other: &Owner) -> Result {
    if other.account != owner.account {
        return Err(Error::conflict(wording!(
            "line_of_other_account",
            "{address} belongs to another account: have it removed there first",
            address
        )));
    }
    if other.channel == owner.channel {
        let sql = "SELECT name FROM resource WHERE id = $1";
        let name: String = tx.one(sql, args![other.touchpoint]).await?.unwrap_or_default();
        return Err(Error::conflict(wording!(
            "line_in_use",
            "the touchpoint {name} has {address} already: change or delete that one first",
            name,
            address
        )));
    }
    Ok(())
}

/// The touchpoint of a channel that has an address.
pub async fn touchpoint(db: &Db, channel: Channel, address: &str) -> Result<Option<String>> {
    db.cached().one(SELECT_TOUCHPOINT, args![address, channel]).await
}

/// As [`touchpoint`], for an address that a verified webhook names. That there is none is cached too.
pub async fn touchpoint_of_verified(db: &Db, channel: Channel, address: &str) -> Result<Option<String>> {
    db.cached().even_if_empty().one(SELECT_TOUCHPOINT, args![address, channel]).await
}

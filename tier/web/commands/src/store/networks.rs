//! Lets an account's staff back in when their allowed networks have locked them out.

use super::{Failure, user_with};
use messages::Store;
use messages::accounts::audit::changes::{Changes, Target};
use messages::accounts::audit::{Actor, Entry};
use messages::staff::{sessions, sign_in_limits};
use serde_json::json;

/// Adds a network to those of a user's account.
pub(super) async fn allow(store: &Store, network: String, email: &str) -> Result<(), Failure> {
    let account = user_with(store, email).await?.account;
    let tx = store.begin().await?;
    let former = sign_in_limits::lock(&tx, &account).await?;
    // A first network would shut out all others.
    if former.networks.0.0.is_empty() {
        println!("The account {account} allows every network, so nothing was changed.");
        return Ok(());
    }
    let mut limits = former.clone();
    limits.networks.0.0.push(network);
    let limits = limits.checked()?;
    sessions::set_limits(&tx, &account, &former, &limits).await?;

    let mut changes = Changes::default();
    changes.compare(Target::settings("sign_in"), json!(former), json!(limits));
    Entry::new(&tx, &Actor::operator(&account), "sign-in-limits/save", "").add(&tx, "OK", changes).await?;
    tx.commit().await?;
    println!("The staff of {account} may now come from {}.", limits.networks.0.0.join(", "));
    Ok(())
}

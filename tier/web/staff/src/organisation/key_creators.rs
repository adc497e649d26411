//! The creators of keys, for both lists of keys and for the notice to administrators.

use messages::organisation::key_creators::{self, CreatedKey, KeyCreator};
use messages::organisation::rights::Right;
use web_base::api::answers;
use web_base::{Caller, Result};

answers! {
    pub(crate) struct Authorship {
        /// Absent for a key from before creators were recorded.
        creator: Option<KeyCreator>,
    }
}

/// Gives a function that finds a key's creator by the key's id.
pub(crate) async fn finder(caller: &Caller) -> Result<impl Fn(&str) -> Authorship> {
    let all = key_creators::of_account(caller.store(), &caller.user.account).await?;
    Ok(move |id: &str| Authorship {
        creator: all.iter().find(|(key, _)| key.id == id).map(|(_, creator)| creator.clone()),
    })
}

/// The working keys whose creator has left, in all domains whose keys the caller manages.
pub(crate) async fn left_behind(caller: &Caller) -> Result<Vec<CreatedKey>> {
    if !caller.has(Right::ManageKeys) {
        return Ok(Vec::new());
    }
    let mut keys = key_creators::left_behind(caller.store(), &caller.user.account).await?;
    keys.retain(|key| caller.permissions.grants().has(Right::ManageKeys, &key.domain));
    Ok(keys)
}

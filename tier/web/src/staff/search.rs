//! Calls about the account's search in messages.

use super::{Caller, done};
use crate::Result;
use crate::api::{Nothing, requests};
use messages::word_index::{self, Setting};

requests! {
    pub(super) struct SaveSearch {
        is_enabled: bool,
    }
}

pub(super) async fn setting(caller: &Caller, _: Nothing) -> Result<Setting> {
    Ok(word_index::setting(caller.store(), &caller.user.account).await?)
}

pub(super) async fn save(caller: &Caller, request: SaveSearch) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    word_index::enable(&mut tx, &caller.user.account, request.is_enabled).await?;
    done(tx).await
}

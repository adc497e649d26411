//! The endpoints for the account's search in messages.

use crate::done;
use messages::lists::word_index::{self, Setting};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, requests};

requests! {
    pub(crate) struct SaveSearch {
        is_enabled: bool,
    }
}

pub(crate) async fn setting(caller: &Caller, _: Nothing) -> Result<Setting> {
    Ok(word_index::setting(caller.store(), &caller.user.account).await?)
}

pub(crate) async fn save(caller: &Caller, request: SaveSearch) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    word_index::enable(&mut tx, &caller.user.account, request.is_enabled).await?;
    done(tx).await
}

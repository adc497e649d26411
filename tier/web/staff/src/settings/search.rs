//! The endpoints for the account's search in messages.

use crate::done;
use messages::accounts::audit::changes::Target;
use messages::lists::word_index::{self, Setting};
use serde_json::json;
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
    let former = json!({ "is_enabled": word_index::setting(&tx, &caller.user.account).await?.is_enabled });
    caller.note_change(
        Target::settings("message_search"),
        &former,
        &json!({ "is_enabled": request.is_enabled }),
    );
    word_index::enable(&mut tx, &caller.user.account, request.is_enabled).await?;
    done(tx).await
}

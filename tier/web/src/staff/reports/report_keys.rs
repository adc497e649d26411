//! The endpoints for the keys of the reporting API.

use crate::Result;
use crate::api::{Id, Nothing, requests};
use crate::staff::{Caller, done};
use reports::api_keys::{self, Key, NewKey, Settings};

requests! {
    pub(crate) struct ReportingKeyChange {
        id: String,
        #[serde(flatten)]
        settings: Settings,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Key>> {
    Ok(api_keys::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn create(caller: &Caller, settings: Settings) -> Result<NewKey> {
    let tx = caller.store().begin().await?;
    let made = api_keys::create(&tx, &caller.domain.id, settings).await?;
    tx.commit().await?;
    Ok(made)
}

pub(crate) async fn change(caller: &Caller, request: ReportingKeyChange) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    api_keys::change(&tx, &caller.domain.id, &request.id, request.settings).await?;
    done(tx).await
}

pub(crate) async fn revoke(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    api_keys::revoke(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}

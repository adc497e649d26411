//! The endpoints for the keys of the REST API and of SCIM.

use super::key_creators::{self, Authorship};
use crate::done;
use messages::base::networks::Networks;
use messages::base::signals::Topic;
use messages::organisation::api_keys::{self, ApiKey, NewKey, Settings};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub(crate) struct ApiKeyChange {
        id: String,
        networks: Networks,
    }
}

answers! {
    pub(crate) struct ListedApiKey {
        #[serde(flatten)]
        key: ApiKey,
        #[serde(flatten)]
        authorship: Authorship,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedApiKey>> {
    let authorship = key_creators::finder(caller).await?;
    let keys = api_keys::list(caller.store(), &caller.domain.id).await?.into_iter();
    Ok(keys.map(|key| ListedApiKey { authorship: authorship(&key.id), key }).collect())
}

pub(crate) async fn create(caller: &Caller, mut settings: Settings) -> Result<NewKey> {
    settings.assignment = caller.grantable(settings.assignment).await?;
    let tx = caller.store().begin().await?;
    let key = api_keys::create(&tx, &caller.user, &caller.domain.id, settings).await?;
    tx.commit().await?;
    Ok(key)
}

/// A key that the caller could have created.
async fn manageable(caller: &Caller, id: &str) -> Result<ApiKey> {
    let key = api_keys::get(caller.store(), &caller.domain.id, id).await?;
    caller.check_may_grant(&caller.organisation().await?.grants_of(&key.assignment))?;
    Ok(key)
}

pub(crate) async fn change(caller: &Caller, ApiKeyChange { id, networks }: ApiKeyChange) -> Result<Nothing> {
    let key = manageable(caller, &id).await?;
    let tx = caller.store().begin().await?;
    caller.require_unchanged(&tx, api_keys::get(&tx, &caller.domain.id, &id)).await?;
    api_keys::set_networks(&tx, &key, networks).await?;
    done(tx).await
}

pub(crate) async fn revoke(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let key = manageable(caller, &id).await?;
    let tx = caller.store().begin().await?;
    api_keys::revoke(&tx, &key).await?;
    tx.wake(Topic::Directory(&caller.domain.id));
    done(tx).await
}

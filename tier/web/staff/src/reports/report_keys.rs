//! The endpoints for the keys of the reporting API.

use crate::done;
use crate::organisation::key_creators::{self, Authorship};
use messages::base::signals::Topic;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use reports::api_keys::{self, Access, Key, NewKey, Settings};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::auth::caller::missing_right;

requests! {
    pub(crate) struct ReportingKeyChange {
        id: String,
        #[serde(flatten)]
        settings: Settings,
    }
}

/// Refuses a key that would read more than the caller can.
fn check_may_grant(caller: &Caller, settings: &Settings) -> Result {
    let wanted =
        Area { is_whole: settings.queues.is_empty(), queues: settings.queues.clone(), ..Area::default() };
    let of_customers = (settings.access == Access::Customers).then_some(Right::ViewConversations);
    let mut needed = [Right::ViewReports].into_iter().chain(of_customers);
    needed
        .find(|right| !caller.area(*right).includes(&wanted))
        .map_or(Ok(()), |right| Err(missing_right(right)))
}

answers! {
    pub(crate) struct ListedReportingKey {
        #[serde(flatten)]
        key: Key,
        #[serde(flatten)]
        authorship: Authorship,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedReportingKey>> {
    let authorship = key_creators::finder(caller).await?;
    let keys = api_keys::list(caller.store(), &caller.domain.id).await?.into_iter();
    Ok(keys.map(|key| ListedReportingKey { authorship: authorship(&key.id), key }).collect())
}

pub(crate) async fn create(caller: &Caller, settings: Settings) -> Result<NewKey> {
    check_may_grant(caller, &settings)?;
    let tx = caller.store().begin().await?;
    let made = api_keys::create(&tx, &caller.user.id, &caller.domain.id, settings).await?;
    tx.commit().await?;
    Ok(made)
}

pub(crate) async fn change(caller: &Caller, request: ReportingKeyChange) -> Result<Nothing> {
    check_may_grant(caller, &request.settings)?;
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(api_keys::list(&tx, &caller.domain.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == request.id))
        })
        .await?;
    api_keys::change(&tx, &caller.domain.id, &request.id, request.settings).await?;
    done(tx).await
}

pub(crate) async fn revoke(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    api_keys::revoke(&tx, &caller.domain.id, &id).await?;
    tx.wake(Topic::Directory(&caller.domain.id));
    done(tx).await
}

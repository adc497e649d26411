//! The setup of the example company from `company.json`, in a new cluster: its ids are the first ones.

use crate::http::Input;
use crate::staff::sign_in::open_account;
use crate::{Problem, Result, Tier};
use messages::users::{self, User};
use messages::{domains, entrances, templates};
use serde_json::Value;
use std::time::Duration;

pub(super) const ACCOUNT: &str = "acct_1";
pub(super) const DOMAIN: &str = "dom_1";
pub(super) const CHAT: &str = "touch_1_1";
pub(super) const COLLEAGUE: &str = "agent_1_2";

pub(super) async fn found(tier: &Tier) -> Result {
    let company = Input::parse(include_bytes!("company.json"))?;
    if open_account(tier, "", company.text("name"), "example").await? != ACCOUNT {
        return Err(Problem::invalid(
            "this folder has other data, or an example that was cut short: give an empty folder",
        ));
    }
    for (method, request) in company.get::<Vec<(String, Value)>>("calls")? {
        call(tier, &method, &request).await?;
    }
    let domain = domains::get(&tier.store, DOMAIN).await?;
    let mut tx = tier.store.begin().await?;
    domains::add_account(&tx, ACCOUNT, company.text("name")).await?;
    domains::configure(&mut tx, DOMAIN, company.get("settings")?).await?;
    for (touchpoint, channel, settings) in company.get::<Vec<(String, String, _)>>("entrances")? {
        entrances::save(&mut tx, &domain, &touchpoint, &channel, settings).await?;
    }
    for template in company.get::<Vec<_>>("templates")? {
        templates::save(&mut tx, DOMAIN, &template).await?;
    }
    users::save(&mut tx, &User { account: ACCOUNT.to_owned(), ..company.get("user")? }).await?;
    Ok(tx.commit().await?)
}

/// A new cluster takes a moment to reach its feature level.
async fn call(tier: &Tier, method: &str, request: &Value) -> Result {
    for _ in 0..300 {
        match tier.cluster.call(DOMAIN, method, request.clone()).await {
            Err(problem) if problem.reason == "LEVEL_TOO_LOW" => {
                tokio::time::sleep(Duration::from_millis(100)).await
            }
            answer => return answer.map(drop),
        }
    }
    Err(Problem::unavailable("the node did not become ready within 30 s"))
}

//! Publishes the example's flows, and gives them to their touchpoints.

use crate::company::DOMAIN;
use flows::Flow;
use messages::Tx;
use messages::accounts::domains;
use messages::self_service::flows::{self as stored, Draft, Names};
use messages::sql::Json;
use messages::touchpoints::touchpoint_configs::{self, Change, Settings};
use web_base::{Problem, Result, Tier};

const AUTHOR: &str = "Ana";

/// Returns the id of the new flow.
pub(super) async fn publish(tier: &Tier, file: &str) -> Result<String> {
    let draft = Json(Flow::read(file).map_err(Problem::invalid)?);
    let mut tx = tier.store.begin().await?;
    let Draft { id, revision, .. } =
        stored::save(&mut tx, DOMAIN, AUTHOR, Draft { draft, ..Draft::default() }).await?;
    tx.commit().await?;
    let names = Names::of(&tier.store, DOMAIN, Vec::new()).await?;
    let published = stored::publish(&tier.store, DOMAIN, &names, AUTHOR, &id, revision).await?;
    published.number.map(|_| id).ok_or_else(|| Problem::invalid("a flow of the example has errors"))
}

pub(super) async fn change_touchpoint(tx: &mut Tx, id: &str, change: impl FnOnce(&mut Settings)) -> Result {
    let domain = domains::get(tx, DOMAIN).await?;
    let config = touchpoint_configs::get(tx, id).await?.unwrap_or_default();
    let mut settings = config.settings.0;
    change(&mut settings);
    let changed = Change { touchpoint: config.touchpoint, settings, ..Change::default() };
    touchpoint_configs::save(tx, &domain, changed).await?;
    Ok(())
}

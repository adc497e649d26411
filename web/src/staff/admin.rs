//! Calls about templates, entrances and the desks' settings.

use super::{Caller, done};
use crate::cluster::directory;
use crate::http::Input;
use crate::{Problem, Result};
use messages::resources::Kind;
use messages::{domains, entrances, templates};
use serde_json::{Value, json};

pub(super) async fn templates(caller: &Caller, _: &Input) -> Result<Value> {
    Ok(json!(templates::list(caller.store(), &caller.domain.id).await?))
}

pub(super) async fn save_template(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = caller.store().begin().await?;
    templates::save(&mut tx, &caller.domain.id, &input.get("template")?).await?;
    done(tx).await
}

pub(super) async fn delete_template(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = caller.store().begin().await?;
    templates::delete(&mut tx, &caller.domain.id, input.text("id")).await?;
    done(tx).await
}

pub(super) async fn entrances(caller: &Caller, _: &Input) -> Result<Value> {
    Ok(json!(entrances::list(caller.store(), &caller.domain.id).await?))
}

pub(super) async fn save_entrance(caller: &Caller, input: &Input) -> Result<Value> {
    let touchpoint = input.text("touchpoint");
    caller.check_id(touchpoint)?;
    if directory::fetch(&caller.cluster(caller.user.role)?, touchpoint)
        .await?
        .is_none_or(|found| found.kind != Kind::Touchpoint)
    {
        return Err(Problem::unknown("touchpoint"));
    }
    let mut tx = caller.store().begin().await?;
    let entrance =
        entrances::save(&mut tx, &caller.domain, touchpoint, input.text("channel"), input.get("settings")?)
            .await?;
    tx.commit().await?;
    Ok(json!(entrance))
}

pub(super) async fn renew_secrets(caller: &Caller, input: &Input) -> Result<Value> {
    caller.check_id(input.text("touchpoint"))?;
    let mut tx = caller.store().begin().await?;
    let (api_key, secret) =
        entrances::renew_secrets(&mut tx, input.text("touchpoint"), input.get("overlap")?).await?;
    tx.commit().await?;
    Ok(json!({ "api_key": api_key, "secret": secret }))
}

pub(super) async fn save_settings(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = caller.store().begin().await?;
    domains::configure(&mut tx, &caller.domain.id, input.get("settings")?).await?;
    done(tx).await
}

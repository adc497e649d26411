//! The endpoints for templates and the desks' settings.

use crate::Result;
use crate::api::{Id, Nothing, requests};
use crate::staff::{Caller, done};
use messages::accounts::domains;
use messages::staff::reply_templates::{self, Template};

requests! {
    pub(crate) struct SaveTemplate {
        template: Template,
    }

    pub(crate) struct SaveSettings {
        settings: domains::Settings,
    }
}

pub(crate) async fn templates(caller: &Caller, _: Nothing) -> Result<Vec<Template>> {
    Ok(reply_templates::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn save_template(caller: &Caller, request: SaveTemplate) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    reply_templates::save(&mut tx, &caller.domain.id, &request.template).await?;
    done(tx).await
}

pub(crate) async fn delete_template(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    reply_templates::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(crate) async fn save_settings(caller: &Caller, request: SaveSettings) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    domains::configure(&mut tx, &caller.domain.id, request.settings).await?;
    done(tx).await
}

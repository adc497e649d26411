//! The endpoints for templates and the desks' settings.

use crate::done;
use messages::accounts::domains;
use messages::staff::reply_templates::{self, Template};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, requests};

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

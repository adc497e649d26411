//! The endpoints for templates and the desks' settings.

use crate::done;
use messages::accounts::domains;
use messages::staff::reply_templates::{self, Template};
use outside::form;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, requests};
use web_base::http::Input;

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
    caller
        .require_unchanged(&tx, async {
            Ok(reply_templates::list(&tx, &caller.domain.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == request.template.id))
        })
        .await?;
    reply_templates::save(&mut tx, &caller.domain.id, &request.template).await?;
    done(tx).await
}

pub(crate) async fn delete_template(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    reply_templates::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

/// Several forms share these settings. One that sends `original` changes only the settings in it.
pub(crate) async fn save_settings(caller: &Caller, request: SaveSettings) -> Result<domains::Settings> {
    let mut tx = caller.store().begin().await?;
    let stored = async || Ok(domains::get(&tx, &caller.domain.id).await?.settings.0);
    caller.require_unchanged(&tx, stored()).await?;
    let mut settings = request.settings;
    if !caller.original.is_empty() {
        let (mut merged, wanted) = (form::write(&stored().await?), form::write(&settings));
        merged.extend(wanted.into_iter().filter(|(name, _)| caller.original.contains_key(name)));
        settings = Input(merged.into()).read()?;
    }
    let settings = domains::checked(settings)?;
    domains::configure(&mut tx, &caller.domain.id, settings.clone()).await?;
    tx.commit().await?;
    Ok(settings)
}

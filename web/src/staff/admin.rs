//! Calls about templates, entrances and the desks' settings.

use super::{Caller, done};
use crate::api::{Id, Nothing, answers, requests};
use crate::cluster::directory;
use crate::{Problem, Result};
use messages::domains;
use messages::entrances::{self, Entrance};
use messages::jobs::failures::{self, Selection};
use messages::resources::Kind;
use messages::templates::{self, Template};

requests! {
    pub(super) struct SaveTemplate {
        template: Template,
    }

    pub(super) struct SaveEntrance {
        touchpoint: String,
        channel: String,
        settings: entrances::Settings,
    }

    pub(super) struct RenewSecrets {
        touchpoint: String,
        /// Whether the former secret signs webhooks too, for a day.
        overlap: bool,
    }

    pub(super) struct SaveSettings {
        settings: domains::Settings,
    }
}

answers! {
    pub(super) struct Secrets {
        api_key: String,
        secret: String,
    }
}

pub(super) async fn templates(caller: &Caller, _: Nothing) -> Result<Vec<Template>> {
    Ok(templates::list(caller.store(), &caller.domain.id).await?)
}

pub(super) async fn save_template(caller: &Caller, request: SaveTemplate) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    templates::save(&mut tx, &caller.domain.id, &request.template).await?;
    done(tx).await
}

pub(super) async fn delete_template(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    templates::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(super) async fn entrances(caller: &Caller, _: Nothing) -> Result<Vec<Entrance>> {
    Ok(entrances::list(caller.store(), &caller.domain.id).await?)
}

pub(super) async fn save_entrance(caller: &Caller, request: SaveEntrance) -> Result<Entrance> {
    let SaveEntrance { touchpoint, channel, settings } = request;
    caller.check_id(&touchpoint)?;
    let found = directory::fetch(&caller.cluster(caller.user.role)?, &touchpoint).await?;
    if found.is_none_or(|found| found.kind != Kind::Touchpoint) {
        return Err(Problem::unknown("touchpoint"));
    }
    let mut tx = caller.store().begin().await?;
    let entrance = entrances::save(&mut tx, &caller.domain, &touchpoint, &channel, settings).await?;
    tx.commit().await?;
    // The new settings may mend its webhooks.
    failures::hasten(caller.store(), Selection { destination: &touchpoint, ..Selection::default() }).await?;
    Ok(entrance)
}

pub(super) async fn renew_secrets(caller: &Caller, request: RenewSecrets) -> Result<Secrets> {
    caller.check_id(&request.touchpoint)?;
    let mut tx = caller.store().begin().await?;
    let (api_key, secret) = entrances::renew_secrets(&mut tx, &request.touchpoint, request.overlap).await?;
    tx.commit().await?;
    Ok(Secrets { api_key, secret })
}

pub(super) async fn save_settings(caller: &Caller, request: SaveSettings) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    domains::configure(&mut tx, &caller.domain.id, request.settings).await?;
    done(tx).await
}

//! The settings of desks, with tags, statuses, templates and pictures.

use crate::Kind;
use crate::thing::Thing;
use crate::workspace::Workspace;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::accounts::domains;
use messages::staff::reply_templates;
use web_base::Result;

/// The bytes of a picture's hash that make its name.
const PICTURE_NAME_BYTES: usize = 8;

pub(crate) async fn settings(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let domain = domains::get(workspace.store(), workspace.id()).await?;
    Ok(vec![Thing::named(Kind::Settings, "").with_settings(&domain.settings)])
}

pub(crate) async fn tags(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let domain = domains::get(workspace.store(), workspace.id()).await?;
    Ok(domain.settings.tags.iter().map(|tag| Thing::named(Kind::Tag, tag)).collect())
}

pub(crate) async fn statuses(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let statuses = messages::organisation::statuses::list(workspace.store(), workspace.id()).await?;
    Ok(statuses
        .iter()
        .map(|status| Thing::new(Kind::Status, &status.reason, &status.name).with_settings(status))
        .collect())
}

pub(crate) async fn templates(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let templates = reply_templates::list(workspace.store(), workspace.id()).await?;
    Ok(templates
        .iter()
        .map(|template| Thing::new(Kind::Template, &template.id, &template.name).with_settings(template))
        .collect())
}

pub(crate) async fn pictures(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let hashes = messages::content::pictures::hashes(workspace.store(), workspace.account()).await?;
    Ok(hashes
        .iter()
        .map(|(id, hash)| Thing::new(Kind::Picture, id, &picture_name(hash)).with_setting("hash", hash))
        .collect())
}

/// A picture is named after its content, so it has the same name in every installation.
pub fn picture_name(hash: &str) -> String {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(hash).unwrap_or_default();
    bytes.iter().take(PICTURE_NAME_BYTES).map(|byte| format!("{byte:02x}")).collect()
}

//! The articles that the widget suggests before a conversation starts.

use super::Visitor;
use crate::knowledge::help_centre::Links;
use crate::knowledge::help_centre::search::{self, FoundArticles};
use articles::help_centre;
use axum::extract::Path;
use axum::response::Response;
use web_base::http::{self, BODY_MAX, Request};
use web_base::{Result, Tier};

/// The help centre whose articles a domain's widgets suggest. If it cannot be read, the chat goes on without it.
pub(super) async fn source(tier: &Tier, domain: &str) -> Option<Links> {
    let settings = help_centre::get(&tier.store, domain).await.ok()??;
    (settings.is_on && settings.suggests_in_chat).then(|| Links::absolute(tier, &settings.address))
}

pub async fn find(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let unsent = request.read(BODY_MAX).await?;
    let domain = &visitor.touchpoint_config.domain;
    let found = match source(&request.tier, domain).await {
        Some(links) => search::suggest(&request, domain, &links, unsent).await?,
        None => FoundArticles::default(),
    };
    Ok(http::reply(&found))
}

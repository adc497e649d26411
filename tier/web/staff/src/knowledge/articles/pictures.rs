//! Stores and serves the pictures of articles.

use super::id_of;
use crate::pictures::decode;
use ::knowledge::search::Reader;
use articles::library::pictures;
use axum::extract::Path;
use axum::response::Response;
use messages::organisation::rights::Right::{PublishArticles, WriteArticles};
use web_base::Caller;
use web_base::api::{Id, requests};
use web_base::auth::needs::Needs;
use web_base::http::{Client, Request};
use web_base::{Problem, Result};
use web_services::knowledge::pictures::send;

requests! {
    pub(crate) struct AddArticlePicture {
        slug: String,
        /// A JPEG or PNG file, in base64.
        content: String,
    }
}

pub(super) async fn add(caller: &Caller, request: AddArticlePicture) -> Result<Id> {
    let article = id_of(caller, &request.slug).await?;
    let content = decode(&request.content)?;
    let tx = caller.store().begin().await?;
    let id = pictures::add(&tx, &caller.domain.id, article, &content).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) fn path(domain: &str, article: i64, id: &str) -> String {
    format!("/api/article-pictures/{article}/{id}?domain={domain}")
}

/// Serves a picture to the workspace's staff.
pub async fn serve(Path((article, id)): Path<(String, String)>, mut request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.check(Needs::AnyRight)?;
    request.sender = Client::user(&caller.user);
    let article = article.parse().map_err(|_| Problem::unknown("file"))?;
    let sees_drafts = caller.has(WriteArticles) || caller.has(PublishArticles);
    let reader = if sees_drafts { None } else { Some(Reader::Staff) };
    send(&request, &caller.domain, reader, article, &id).await
}

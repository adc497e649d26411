//! Serves stored pictures to anybody who knows their ids: customers' browsers, and the providers that fetch them.

use super::{Request, stream_within_budget};
use crate::Result;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::content::pictures::{self, Picture};

const CACHED_FOR_A_YEAR: &str = "public, max-age=31536000, immutable";
/// A person's picture must not live on in a proxy after it is removed.
const CACHED_IN_BROWSER_FOR_A_DAY: &str = "private, max-age=86400, immutable";

pub async fn serve(Path(id): Path<String>, request: Request) -> Result<Response> {
    let tier = &request.tier;
    let description = pictures::describe(&tier.store, &id).await?;
    let mut reader = request.sender.clone();
    reader.account = description.account;
    let room = tier.bodies.wait(&reader, description.size_bytes as usize).await?;
    let Picture { media_type, content } = pictures::get(&tier.store, &id).await?;
    let caching = if description.user.is_empty() { CACHED_FOR_A_YEAR } else { CACHED_IN_BROWSER_FOR_A_DAY };
    let headers = [(header::CONTENT_TYPE, media_type.as_str()), (header::CACHE_CONTROL, caching)];
    stream_within_budget((headers, content).into_response(), &tier.bodies, &reader, Some(room)).await
}

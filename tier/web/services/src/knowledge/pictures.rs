//! Sends the pictures of articles, to customers and to staff.

use ::knowledge::search::Reader;
use articles::library::pictures::{self, Picture};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::accounts::domains::Domain;
use web_base::Result;
use web_base::http::{Request, stream_within_budget};

/// A picture must not live on in a proxy after its article is withdrawn.
const CACHED_IN_BROWSER_FOR_AN_HOUR: &str = "private, max-age=3600";

/// Sends a picture within the memory budget. Without a reader it is for a writer, who also sees those of drafts.
pub async fn send(
    request: &Request,
    domain: &Domain,
    reader: Option<Reader>,
    article: i64,
    id: &str,
) -> Result<Response> {
    let tier = &request.tier;
    let size_bytes = match reader {
        Some(reader) => pictures::size(&tier.store, &domain.id, reader, article, id).await?,
        None => pictures::size_for_writer(&tier.store, &domain.id, article, id).await?,
    };
    let mut client = request.sender.clone();
    client.account.clone_from(&domain.account);
    let room = tier.bodies.wait(&client, size_bytes as usize).await?;
    // Reading the size has checked that the reader may see it.
    let Picture { media_type, content } = pictures::for_writer(&tier.store, &domain.id, article, id).await?;
    let headers =
        [(header::CONTENT_TYPE, media_type.as_str()), (header::CACHE_CONTROL, CACHED_IN_BROWSER_FOR_AN_HOUR)];
    stream_within_budget((headers, content).into_response(), &tier.bodies, &client, Some(room)).await
}

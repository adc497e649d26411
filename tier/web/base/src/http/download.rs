//! Downloads. With the server's default headers a file is never a page of this origin.

use super::Client;
use super::streamed_response::in_pieces;
use crate::{Result, Tier};
use axum::body::{Body, Bytes};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures::{StreamExt, TryStreamExt, stream};
use messages::content::attachments::Content;

pub fn attachment(name: &str, media_type: &str, body: Body) -> Response {
    let escape = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'.' | b'-' | b'_' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    let disposition =
        format!("attachment; filename*=UTF-8''{}", name.bytes().map(escape).collect::<String>());
    ([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)], body).into_response()
}

/// A file, with the type that its content has shown. It is read part by part, once the cap has room for a part.
pub async fn file(tier: &Tier, reader: &Client, mut content: Content) -> Result<Response> {
    let room = tier.bodies.wait(reader, content.part_bytes()).await?;
    // Before the head, so that a failing store gives a refusal and no broken download.
    let first = content.next().await?.unwrap_or_default();
    let file = content.file.clone();
    let rest = stream::try_unfold(content, |mut content| async move {
        Result::Ok(content.next().await?.map(|part| (part, content)))
    });
    let parts = stream::iter([Ok(first)]).chain(rest).map_ok(Bytes::from);
    let mut answer = attachment(&file.name, &file.media_type, in_pieces(parts.boxed(), None, room));
    answer.headers_mut().insert(header::CONTENT_LENGTH, file.size.into());
    Ok(answer)
}

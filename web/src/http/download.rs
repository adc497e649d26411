//! Downloads. With the server's default headers a file is never a page of this origin.

use super::{Client, paced};
use crate::{Problem, Result, Tier};
use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::message::{self, View};
use messages::threads::Thread;

pub(crate) fn attachment(name: &str, media_type: &str, body: Body) -> Response {
    let escape = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'.' | b'-' | b'_' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    let disposition =
        format!("attachment; filename*=UTF-8''{}", name.bytes().map(escape).collect::<String>());
    ([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)], body).into_response()
}

/// A message's file, with the type that its content has shown. It is read only when the cap has room for it.
pub(crate) async fn file(
    tier: &Tier,
    reader: &Client,
    thread: &Thread,
    view: View<'_>,
    number: i64,
) -> Result<Response> {
    let file = message::get(&tier.store, thread, view, number).await?.body.file;
    let room = tier.bodies.wait(reader, file.ok_or_else(|| Problem::unknown("file"))?.size).await?;
    let (file, bytes) = message::file(&tier.store, thread, view, number).await?;
    paced(attachment(&file.name, &file.media_type, bytes.into()), &tier.bodies, reader, Some(room)).await
}

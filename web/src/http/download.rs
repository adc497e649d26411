//! Downloads. With the server's default headers a file is never a page of this origin.

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::message::File;

pub(crate) fn attachment(name: &str, media_type: &str, body: Body) -> Response {
    let escape = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'.' | b'-' | b'_' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    let disposition =
        format!("attachment; filename*=UTF-8''{}", name.bytes().map(escape).collect::<String>());
    ([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)], body).into_response()
}

pub(crate) fn file((file, bytes): (File, Vec<u8>)) -> Response {
    attachment(&file.name, &file.media_type, bytes.into())
}

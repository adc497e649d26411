//! Downloads a customer's file from WhatsApp.

use crate::meta::{Graph, Lenient};
use hyper::header::{CONTENT_TYPE, HeaderValue, USER_AGENT};
use outside::{Cause, Download, Fault, http};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

/// Meta documents the download with curl, and its file server is reported to reject some other user agents.
const DOWNLOAD_AGENT: &str = "curl/8.5.0 (compatible; centralita)";
const HTML: &str = "text/html";

/// A file's URL lasts five minutes, so each attempt asks for a new one.
pub(super) async fn download(graph: &Graph, id: &str) -> Result<Download, Fault> {
    let path = utf8_percent_encode(id, NON_ALPHANUMERIC).to_string();
    let file = graph.get(&path, &[]).await.map_err(|fault| match fault.cause {
        Cause::UnknownAccount => Fault { cause: Cause::FileNotReady, ..fault },
        _ => fault,
    })?;
    let mut headers = graph.authorization()?;
    headers.insert(USER_AGENT, HeaderValue::from_static(DOWNLOAD_AGENT));
    let response = graph.client.download(http::target(&file["url"].text())?, headers).await?;
    let response = http::successful(response).await.map_err(|fault| match fault.cause {
        // Meta has just confirmed the file, so only its URL has expired.
        Cause::BadAddress => Fault { cause: Cause::ProviderDown, ..fault },
        _ => fault,
    })?;
    let media_type =
        response.headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    if media_type.starts_with(HTML) && !file["mime_type"].text().starts_with(HTML) {
        return Err(Cause::ProviderDown.with("the file server sent a web page instead of the file"));
    }
    Ok(http::download(response))
}

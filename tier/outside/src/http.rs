//! HTTP helpers for providers: classifying responses, downloading files and encoding bodies.

use crate::{Cause, Fault, Trace};
use access::http::{Answer, Failure};
use bytes::Bytes;
use futures::stream::BoxStream;
use futures::{StreamExt, stream};
use hyper::header::{AUTHORIZATION, HeaderValue, RETRY_AFTER};
use hyper::{HeaderMap, StatusCode, Uri};

/// The part of a rejection's body that is read for its detail.
const ERROR_BODY_BYTES_MAX: usize = 16 << 10;
const REQUEST_ID_HEADERS: [&str; 3] = ["twilio-request-id", "x-fb-trace-id", "x-request-id"];

/// A file's content as a stream.
pub type Download = BoxStream<'static, Result<Bytes, Fault>>;

impl From<Failure> for Fault {
    fn from(failure: Failure) -> Self {
        let cause = match failure {
            Failure::Private => Cause::PrivateAddress,
            Failure::Insecure => Cause::BadAddress,
            Failure::Unreachable(_) => Cause::ProviderDown,
            Failure::Unanswered(_) => Cause::NoAnswer,
        };
        cause.with(failure)
    }
}

/// URL-encodes a query or a form.
pub fn encoded<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

/// Parses the URL of a request.
pub fn target(address: &str) -> Result<Uri, Fault> {
    access::http::target(address).map_err(|fault| Cause::BadAddress.with(format!("the URL {fault}")))
}

/// Builds the `Authorization` header.
pub fn authorization(scheme: &str, secret: &str) -> Result<HeaderMap, Fault> {
    let value = HeaderValue::try_from(format!("{scheme} {secret}"));
    Ok(HeaderMap::from_iter([(AUTHORIZATION, value.map_err(|error| Cause::Credentials.with(error))?)]))
}

/// The default cause for an error status.
pub fn cause_of(status: StatusCode) -> Cause {
    match status.as_u16() {
        300..400 | 404 | 405 => Cause::BadAddress,
        401 | 403 => Cause::Credentials,
        429 => Cause::ProviderBusy,
        400..500 => Cause::Rejected,
        // The request may have been carried out before the server or its gateway failed.
        500 | 502 | 504 => Cause::NoAnswer,
        _ => Cause::ProviderDown,
    }
}

/// The meaning of a status whose error code is not in the provider's table. Providers also use 403 and 404 for the
/// rejection of a single message.
pub fn cause_of_unknown_code(status: StatusCode) -> Cause {
    match status.as_u16() {
        401 | 429 | 500.. => cause_of(status),
        _ => Cause::Rejected,
    }
}

/// Returns a successful response, and converts any other into an error with the default cause for its status.
pub async fn successful(mut response: Answer) -> Result<Answer, Fault> {
    let status = response.status;
    if status.is_success() {
        return Ok(response);
    }
    let headers = std::mem::take(&mut response.headers);
    let body = response.body(ERROR_BODY_BYTES_MAX).await.unwrap_or_default();
    let fault = cause_of(status).with(format_args!("{status} {}", String::from_utf8_lossy(&body)));
    Err(with_head(fault, status, &headers))
}

/// Reads a response's body and parses it. An error gets the response's status, request id and requested pause.
pub async fn parse_response<T>(
    mut response: Answer,
    bytes_max: usize,
    parse: fn(StatusCode, &[u8]) -> Result<T, Fault>,
) -> Result<T, Fault> {
    let status = response.status;
    let headers = std::mem::take(&mut response.headers);
    let body = response.body(bytes_max).await.map_err(Fault::from);
    body.and_then(|body| parse(status, &body)).map_err(|fault| with_head(fault, status, &headers))
}

/// Adds a response's status, its request id and the pause that it asks for.
fn with_head(fault: Fault, status: StatusCode, headers: &HeaderMap) -> Fault {
    let wait_ms = retry_after_ms(headers, store::Clock::system().now()).max(fault.wait_ms);
    let mut trace = Trace { status: Some(status.as_u16()), ..fault.trace };
    if let Some(id) = REQUEST_ID_HEADERS.iter().find_map(|name| headers.get(*name)?.to_str().ok()) {
        trace = trace.with_request_id(id);
    }
    Fault { wait_ms, trace, ..fault }
}

/// Downloads a file that a webhook has announced. The file may not be available yet, and an expired link gets the same
/// status as wrong credentials.
pub async fn announced_file(response: Answer, sent_credentials: bool) -> Result<Download, Fault> {
    successful(response).await.map(download).map_err(|fault| match fault.trace.status {
        Some(404) => Fault { cause: Cause::FileNotReady, ..fault },
        Some(401 | 403) if !sent_credentials => Fault { cause: Cause::FileGone, ..fault },
        _ => fault,
    })
}

/// The pause in `Retry-After`, which has seconds or a date; 0 without one.
#[must_use]
pub fn retry_after_ms(headers: &HeaderMap, now: i64) -> i64 {
    let text = headers.get(RETRY_AFTER).and_then(|value| value.to_str().ok()).unwrap_or_default().trim();
    match text.parse::<i64>() {
        Ok(seconds) => seconds.saturating_mul(1_000),
        Err(_) => {
            let date = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(text);
            date.map_or(0, |date| date.as_millisecond() - now)
        }
    }
}

/// A response's body as a file.
#[must_use]
pub fn download(response: Answer) -> Download {
    let next =
        |mut response: Answer| async move { Ok(response.next().await?.map(|bytes| (bytes, response))) };
    stream::try_unfold(response, next).boxed()
}

/// A body of the type `multipart/form-data`.
pub struct Multipart {
    boundary: String,
    bytes: Vec<u8>,
}

impl Default for Multipart {
    fn default() -> Self {
        Self { boundary: store::encryption::token(), bytes: Vec::new() }
    }
}

impl Multipart {
    /// Adds a text.
    pub fn text(&mut self, field: &'static str, text: &str) {
        self.part(&format!("name=\"{field}\""), text.as_bytes());
    }

    /// Adds a file. Its name is escaped as browsers do.
    pub fn file(&mut self, field: &'static str, name: &str, media_type: &str, bytes: &[u8]) {
        let name = name.replace('"', "%22").replace('\r', "%0D").replace('\n', "%0A");
        let head = format!("name=\"{field}\"; filename=\"{name}\"\r\nContent-Type: {media_type}");
        self.part(&head, bytes);
    }

    fn part(&mut self, head: &str, content: &[u8]) {
        let head = format!("--{}\r\nContent-Disposition: form-data; {head}\r\n\r\n", self.boundary);
        for bytes in [head.as_bytes(), content, b"\r\n"] {
            self.bytes.extend_from_slice(bytes);
        }
    }

    /// The value of `Content-Type`.
    #[must_use]
    pub fn content_type(&self) -> String {
        format!("multipart/form-data; boundary={}", self.boundary)
    }

    /// The whole body.
    #[must_use]
    pub fn finish(mut self) -> Vec<u8> {
        self.bytes.extend_from_slice(format!("--{}--\r\n", self.boundary).as_bytes());
        self.bytes
    }
}

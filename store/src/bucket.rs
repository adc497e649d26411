//! A bucket of an S3-compatible server. It sees sealed chunks under random names.

use crate::{Error, Result};
use access::http::Client;
use hyper::{Method, Request, StatusCode};
use rusty_s3::{Credentials, S3Action, UrlStyle};
use std::sync::atomic::AtomicI64;
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(30);
/// The life of a signature, with room for a clock that is behind.
const SIGNED_FOR: Duration = Duration::from_secs(900);
const OBJECT_BYTES_MAX: usize = 4 << 20;
/// Servers may fail any single request, and ask for a repetition.
const ATTEMPTS: u32 = 3;
const PAUSE: Duration = Duration::from_millis(200);

/// A place for files: `s3://BUCKET/PREFIX`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BucketName {
    bucket: String,
    /// Empty, or ending in a slash.
    prefix: String,
}

impl std::str::FromStr for BucketName {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let path = text.trim().strip_prefix("s3://").unwrap_or_default();
        let mut parts = path.split('/').filter(|part| !part.is_empty());
        let is_plain =
            |part: &str| part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        match parts.next() {
            Some(bucket) if path.split('/').all(|part| is_plain(part) && !part.starts_with('.')) => {
                Ok(Self { bucket: bucket.to_owned(), prefix: parts.map(|part| format!("{part}/")).collect() })
            }
            _ => Err("a place for files looks like s3://BUCKET/PREFIX, in letters, digits, dots and dashes"
                .to_owned()),
        }
    }
}

/// An open bucket.
pub struct Bucket {
    bucket: rusty_s3::Bucket,
    prefix: String,
    credentials: Credentials,
    client: Client,
    /// After a failure, the time until which [`crate::blobs::write_whole`] does not try it.
    pub(crate) skipped_until: AtomicI64,
}

fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().map(|value| value.trim().to_owned()).filter(|value| !value.is_empty())
}

impl Bucket {
    /// Takes the server and the credentials from the variables `AWS_…`. It makes no request.
    pub fn from_environment(name: &BucketName) -> Result<Self> {
        let Some((key, secret)) = variable("AWS_ACCESS_KEY_ID").zip(variable("AWS_SECRET_ACCESS_KEY")) else {
            return Err(Error::invalid("store_files needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"));
        };
        let credentials = match variable("AWS_SESSION_TOKEN") {
            Some(token) => Credentials::new_with_token(key, secret, token),
            None => Credentials::new(key, secret),
        };
        let region = variable("AWS_REGION").unwrap_or_else(|| "us-east-1".to_owned());
        let endpoint = variable("AWS_ENDPOINT").or_else(|| variable("AWS_ENDPOINT_URL"));
        // A certificate's wildcard covers no name with dots.
        let style = if endpoint.is_some() || name.bucket.contains('.') {
            UrlStyle::Path
        } else {
            UrlStyle::VirtualHost
        };
        let endpoint = endpoint.unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"));
        let wrong = || Error::invalid("AWS_ENDPOINT looks like https://s3.example.com");
        let endpoint = endpoint.parse().map_err(|_| wrong())?;
        let bucket =
            rusty_s3::Bucket::new(endpoint, style, name.bucket.clone(), region).map_err(|_| wrong())?;
        Ok(Self {
            bucket,
            prefix: name.prefix.clone(),
            credentials,
            client: Client::for_operators(REQUEST_MAX),
            skipped_until: AtomicI64::new(0),
        })
    }

    fn object(&self, blob: &str, chunk: i64) -> String {
        format!("{}{blob}/{chunk}", self.prefix)
    }

    pub(crate) async fn put(&self, blob: &str, chunk: i64, sealed: Vec<u8>) -> Result {
        let url = self.bucket.put_object(Some(&self.credentials), &self.object(blob, chunk)).sign(SIGNED_FOR);
        self.send(Method::PUT, url.as_str(), sealed).await.map(drop)
    }

    /// `None` if the bucket lacks it.
    pub(crate) async fn get(&self, blob: &str, chunk: i64) -> Result<Option<Vec<u8>>> {
        let url = self.bucket.get_object(Some(&self.credentials), &self.object(blob, chunk)).sign(SIGNED_FOR);
        self.send(Method::GET, url.as_str(), Vec::new()).await
    }

    pub(crate) async fn delete(&self, blob: &str, chunk: i64) -> Result {
        let url =
            self.bucket.delete_object(Some(&self.credentials), &self.object(blob, chunk)).sign(SIGNED_FOR);
        self.send(Method::DELETE, url.as_str(), Vec::new()).await.map(drop)
    }

    /// Returns the answer's body; `None` for a missing object.
    async fn send(&self, method: Method, url: &str, body: Vec<u8>) -> Result<Option<Vec<u8>>> {
        let body = bytes::Bytes::from(body);
        let mut cause = String::new();
        for attempt in 0..ATTEMPTS {
            tokio::time::sleep(PAUSE * attempt).await;
            let request = Request::builder().method(&method).uri(url).body(body.clone());
            let exchange = async {
                let answer = self.client.send(request.expect("a signed address is valid")).await?;
                Ok::<_, access::http::Failure>((answer.status, answer.body(OBJECT_BYTES_MAX).await?))
            };
            match exchange.await {
                Ok((status, body)) if status.is_success() => return Ok(Some(body.into())),
                Ok((StatusCode::NOT_FOUND, body)) if error_code(&body) == "NoSuchKey" => return Ok(None),
                Ok((status, body)) => {
                    cause = format!("{status} {}", error_code(&body));
                    if !status.is_server_error() {
                        break;
                    }
                }
                Err(failure) => cause = failure.to_string(),
            }
        }
        let name = self.bucket.name();
        Err(Error::Database(format!("{method} in the bucket {name}: {cause}: check store_files and AWS_…")))
    }
}

/// The code in a server's refusal. The rest of it may quote the signature.
fn error_code(body: &[u8]) -> String {
    let body = String::from_utf8_lossy(body);
    let code = body.split_once("<Code>").and_then(|(_, rest)| rest.split_once('<'));
    format!("{:.100}", code.map_or("", |(code, _)| code))
}

#[cfg(test)]
mod tests {
    use super::BucketName;

    #[test]
    fn a_name_is_read_as_typed() {
        for (typed, prefix) in [(" s3://files ", ""), ("s3://files/", ""), ("s3://files/a//b-1/", "a/b-1/")] {
            assert_eq!(typed.parse(), Ok(BucketName { bucket: "files".into(), prefix: prefix.into() }));
        }
        for typed in ["", "files", "s3://", "https://files", "s3://my files", "s3://files/../other"] {
            assert!(typed.parse::<BucketName>().is_err(), "{typed}");
        }
    }
}

//! A bucket of an S3-compatible server. It sees encrypted chunks under random names.

mod environment;
mod errors;
mod name;
mod renewal;
mod source;
mod xml;

pub use name::BucketName;

use self::environment::Environment;
use self::errors::{Cause, Failure};
use self::renewal::RenewedCredentials;
use crate::{Clock, Error, Result, encryption, new_id};
use access::http::Client;
use bytes::Bytes;
use hyper::{Method, Request};
use rusty_s3::S3Action;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(30);
/// The life of a signature, with room for a clock that is behind.
const SIGNED_FOR: Duration = Duration::from_secs(900);
const OBJECT_BYTES_MAX: usize = 4 << 20;
/// Servers may fail any single request, and ask for a repetition.
const ATTEMPTS: u32 = 3;
const PAUSE: Duration = Duration::from_millis(200);
/// After a failed write the bucket is skipped for this long, so that one that hangs does not delay every message.
const SKIP_MS: i64 = 60_000;

/// An open bucket.
pub struct Bucket {
    bucket: rusty_s3::Bucket,
    prefix: String,
    credentials: RenewedCredentials,
    client: Client,
    pub(crate) clock: Clock,
    /// One name for all checks of a process, so that they leave one object at most if deleting is denied.
    trial_object: String,
    skipped_until: AtomicI64,
    has_failed: AtomicBool,
}

enum Action {
    Put(Bytes),
    Get,
    Delete,
}

impl Action {
    /// Its name in an IAM policy.
    fn permission(&self) -> &'static str {
        match self {
            Self::Put(_) => "s3:PutObject",
            Self::Get => "s3:GetObject",
            Self::Delete => "s3:DeleteObject",
        }
    }
}

impl Bucket {
    /// Takes the server and the source of credentials from the variables `AWS_…`. It makes no request.
    pub fn from_environment(name: &BucketName) -> Result<Self> {
        let environment = Environment::of_process();
        Ok(Self {
            bucket: environment.bucket(&name.bucket)?,
            prefix: name.prefix.clone(),
            credentials: RenewedCredentials::new(environment.source()?),
            client: Client::for_operators(REQUEST_MAX),
            clock: Clock::system(),
            trial_object: format!("{}check/{}", name.prefix, new_id()),
            skipped_until: AtomicI64::new(0),
            has_failed: AtomicBool::new(false),
        })
    }

    /// Writes, reads and deletes a small object. The error names the cause and its remedy.
    pub async fn check(&self) -> Result {
        let written = Bytes::from(encryption::token());
        self.send(Action::Put(written.clone()), &self.trial_object).await?;
        let read = self.send(Action::Get, &self.trial_object).await?;
        if read != Some(written) {
            let failure =
                Cause::WrongAddress.with("the server did not return the object that it had accepted");
            return Err(self.error(&Action::Get, &failure));
        }
        self.send(Action::Delete, &self.trial_object).await?;
        self.skipped_until.store(0, Ordering::Relaxed);
        self.has_failed.store(false, Ordering::Relaxed);
        Ok(())
    }

    /// Whether a request has failed since the last successful [check](Self::check).
    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.has_failed.load(Ordering::Relaxed)
    }

    /// Where its credentials come from, in words.
    #[must_use]
    pub fn credentials_source(&self) -> &'static str {
        self.credentials.source.name()
    }

    /// Whether new files temporarily go to the database.
    pub(crate) fn is_skipped(&self) -> bool {
        self.clock.now() < self.skipped_until.load(Ordering::Relaxed)
    }

    /// Sends new files to the database for a while, after a write that failed or was too slow.
    pub(crate) fn skip(&self, cause: &Error) {
        if !self.is_skipped() {
            tracing::warn!(%cause, "writing to the bucket failed, so new files go to the database for a minute");
        }
        self.skipped_until.store(self.clock.now() + SKIP_MS, Ordering::Relaxed);
        self.has_failed.store(true, Ordering::Relaxed);
    }

    fn object(&self, blob: &str, chunk: i64) -> String {
        format!("{}{blob}/{chunk}", self.prefix)
    }

    pub(crate) async fn put(&self, blob: &str, chunk: i64, encrypted: Vec<u8>) -> Result {
        self.send(Action::Put(encrypted.into()), &self.object(blob, chunk)).await.map(drop)
    }

    /// `None` if the bucket lacks it.
    pub(crate) async fn get(&self, blob: &str, chunk: i64) -> Result<Option<Vec<u8>>> {
        Ok(self.send(Action::Get, &self.object(blob, chunk)).await?.map(Vec::from))
    }

    pub(crate) async fn delete(&self, blob: &str, chunk: i64) -> Result {
        self.send(Action::Delete, &self.object(blob, chunk)).await.map(drop)
    }

    /// Returns the response's body; `None` for a missing object.
    async fn send(&self, action: Action, object: &str) -> Result<Option<Bytes>> {
        let mut attempts = 0;
        loop {
            // Boxed, because every future that stores a message would otherwise have room for this one.
            let failure = match Box::pin(self.send_once(&action, object)).await {
                Ok(body) => return Ok(body),
                Err(failure) => failure,
            };
            attempts += 1;
            match failure.cause {
                Cause::ExpiredToken if attempts == 1 => self.credentials.expire(),
                Cause::Unreachable | Cause::Busy if attempts < ATTEMPTS => {
                    tokio::time::sleep(PAUSE * attempts).await;
                }
                _ => {
                    self.has_failed.store(true, Ordering::Relaxed);
                    return Err(self.error(&action, &failure));
                }
            }
        }
    }

    async fn send_once(&self, action: &Action, object: &str) -> std::result::Result<Option<Bytes>, Failure> {
        let credentials = self.credentials.get(&self.clock).await?;
        let signer = Some(&credentials);
        let (method, url, body) = match action {
            Action::Put(body) => {
                (Method::PUT, self.bucket.put_object(signer, object).sign(SIGNED_FOR), body.clone())
            }
            Action::Get => {
                (Method::GET, self.bucket.get_object(signer, object).sign(SIGNED_FOR), Bytes::new())
            }
            Action::Delete => {
                (Method::DELETE, self.bucket.delete_object(signer, object).sign(SIGNED_FOR), Bytes::new())
            }
        };
        let request = Request::builder().method(method).uri(url.as_str()).body(body);
        let request = request.map_err(|error| Cause::WrongAddress.with(error))?;
        let answer = self.client.send(request).await.map_err(|error| Cause::Unreachable.with(error))?;
        let (status, headers) = (answer.status, answer.headers.clone());
        let body = answer.body(OBJECT_BYTES_MAX).await.map_err(|error| Cause::Unreachable.with(error))?;
        if status.is_success() {
            return Ok(Some(body));
        }
        let body = String::from_utf8_lossy(&body);
        if xml::text(&body, "Code") == Some("NoSuchKey") && !matches!(action, Action::Put(_)) {
            return Ok(None);
        }
        Err(errors::refusal(status, &headers, &body))
    }

    fn error(&self, action: &Action, failure: &Failure) -> Error {
        let (permission, bucket, source) =
            (action.permission(), self.bucket.name(), self.credentials_source());
        Error::Database(format!("{permission} in the bucket {bucket}, with {source}: {failure}"))
    }
}

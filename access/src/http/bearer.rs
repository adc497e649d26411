//! Requests that carry an access token.

use crate::Error;
use bytes::Bytes;
use hyper::Request;
use hyper::header::AUTHORIZATION;

/// The body of a successful GET.
///
/// # Errors
/// The address with the cause.
pub async fn get(url: &str, token: &str) -> Result<Bytes, Error> {
    super::send(url, Request::builder().header(AUTHORIZATION, format!("Bearer {token}")), String::new()).await
}

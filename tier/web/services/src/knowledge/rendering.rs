//! Turns articles into HTML, away from the threads that carry messages.

use ::knowledge::formats::{self, Reference};
use messages::base::computing::{Work, compute};
use std::collections::BTreeMap;
use web_base::Result;

/// The pictures and articles that a body refers to.
pub async fn references(account: &str, body: &str) -> Result<Vec<Reference>> {
    let body = body.to_owned();
    Ok(compute(account, Work::Articles, move || formats::references(&body)).await?)
}

/// A body's HTML. A reference without an address is shown as text.
pub async fn to_html(account: &str, body: &str, addresses: BTreeMap<Reference, String>) -> Result<String> {
    let body = body.to_owned();
    let render = move || formats::to_html(&body, |reference| addresses.get(reference).cloned());
    Ok(compute(account, Work::Articles, render).await?)
}

//! The pages on which a visitor plays the customer.

use super::Example;
use crate::Result;
use crate::http::page::Page;
use crate::http::{Request, no_such_endpoint};
use axum::response::Response;
use serde_json::json;

/// The customer's side and the agent's desk, next to each other.
pub(super) async fn split_screen(request: Request) -> Result<Response> {
    render(&request, "example/split.js")
}

/// The shop's web site, with its chat widget.
pub(super) async fn site(request: Request) -> Result<Response> {
    render(&request, "example/site.js")
}

pub(super) async fn mailbox(request: Request) -> Result<Response> {
    render(&request, "example/mailbox.js")
}

pub(super) async fn phone(request: Request) -> Result<Response> {
    render(&request, "example/phone.js")
}

pub(super) async fn calls(request: Request) -> Result<Response> {
    render(&request, "example/call.js")
}

fn render(request: &Request, module: &str) -> Result<Response> {
    let example = Example::of(request);
    let company = example.company.get().ok_or_else(no_such_endpoint)?;
    let data = json!({ "chat": company.chat_key });
    Ok(Page { module, styles: &["thread", "example"], data, ancestors: "" }.render(request))
}

//! The pages on which a visitor plays the customer.

use super::Example;
use axum::response::Response;
use serde_json::json;
use web_base::Result;
use web_base::http::page::{Entry, Page};
use web_base::http::{Request, no_such_endpoint};

/// The customer's side and the agent's desk, next to each other.
pub(super) async fn split_screen(request: Request) -> Result<Response> {
    render(&request, Entry::ExampleSplitScreen)
}

/// The shop's web site, with its chat widget.
pub(super) async fn site(request: Request) -> Result<Response> {
    render(&request, Entry::ExampleSite)
}

pub(super) async fn mailbox(request: Request) -> Result<Response> {
    render(&request, Entry::ExampleMailbox)
}

pub(super) async fn phone(request: Request) -> Result<Response> {
    render(&request, Entry::ExamplePhone)
}

pub(super) async fn calls(request: Request) -> Result<Response> {
    render(&request, Entry::ExampleCall)
}

fn render(request: &Request, entry: Entry) -> Result<Response> {
    let example = Example::of(request);
    let company = example.company.get().ok_or_else(no_such_endpoint)?;
    let data = json!({ "chat": company.chat_key });
    Ok(Page { entry, data, ancestors: "" }.render(request))
}

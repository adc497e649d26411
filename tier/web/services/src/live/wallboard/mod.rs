//! The wallboard that a link opens without a sign-in. It is one more viewer of the live view's snapshots.
//!
//! The link's secret is in the fragment of its URL, and the page sends it within the socket. So it is in no request
//! line, proxy log or `Referer` header.

mod open_link;
pub mod socket;

use axum::response::Response;
use web_base::http::page::{Entry, Page};
use web_base::http::{Request, assets};

/// The page is the same for every link.
pub async fn page(request: Request) -> Response {
    let data = serde_json::json!({ "version": assets::version() });
    Page { entry: Entry::Wallboard, data, ancestors: "" }.render(&request)
}

#[cfg(debug_assertions)]
pub fn declare(types: &mut web_base::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    types.visit::<open_link::Wallboard>();
}

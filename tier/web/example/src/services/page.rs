//! The page of a simulated service: a ticket, a customer or a channel.

use axum::response::{IntoResponse, Redirect, Response};
use serde_json::json;
use web_base::Result;
use web_base::api::answers;
use web_base::auth::session::Session;
use web_base::http::Request;
use web_base::http::page::{Entry, Page};

#[derive(serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum SimulatedService {
    HelpDesk,
    Team,
}

answers! {
    pub(crate) struct SimulatedSheet {
        pub(super) title: String,
        /// Each with the word for its label.
        pub(super) facts: Vec<(String, String)>,
        /// Newest first.
        pub(super) entries: Vec<SimulatedEntry>,
    }

    pub(super) struct SimulatedEntry {
        pub(super) at: Option<i64>,
        pub(super) text: String,
    }
}

/// Only for the company's staff, because tickets quote conversations. Without a sheet, the page says that the record is
/// gone.
pub(super) async fn render(
    request: &Request,
    service: SimulatedService,
    sheet: Option<SimulatedSheet>,
) -> Result<Response> {
    if !Session::of(request).await.is_ok_and(|(_, user)| user.account == crate::company::ACCOUNT) {
        return Ok(Redirect::to("/sign-in").into_response());
    }
    let data = json!({ "service": service, "sheet": sheet });
    Ok(Page { entry: Entry::ExampleSheet, data, ancestors: "" }.render(request))
}

//! Tests a Slack connection, and posts nothing.

use super::post::{to_api, to_webhook};
use super::response;
use super::settings::{PostingMethod, Settings};
use crate::connection::{Connection, TestSuccess};
use crate::http_client::HttpClient;
use crate::text;
use outside::{Cause, Checklist, Fault};
use serde_json::json;

const WORKSPACE_NAME_MAX: usize = 80;
/// A webhook that exists rejects an empty post with one of these.
const EMPTY_POST: [&str; 3] = ["no_text", "invalid_payload", "missing_text_or_fallback_or_attachments"];

pub(crate) async fn test(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let tested = match connection.read::<Settings>().way {
        PostingMethod::Webhook => test_webhook(http_client, connection, checklist).await?,
        PostingMethod::Bot => test_bot(http_client, connection, checklist).await?,
    };
    checklist.not_verified("slack.channel");
    Ok(tested)
}

async fn test_webhook(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let response = http_client.send(to_webhook(connection).json(&json!({}))).await;
    let response = checklist.verify("slack.reachable", response)?;
    if EMPTY_POST.contains(&response.text().as_str()) {
        checklist.verified("slack.webhook");
        return Ok(TestSuccess::default());
    }
    if let Err(fault) = response::of_webhook(&response) {
        return checklist.verify("slack.webhook", Err(fault));
    }
    checklist.not_verified("slack.webhook");
    Ok(TestSuccess { is_partial: true, ..TestSuccess::default() })
}

async fn test_bot(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let request = to_api(connection, &connection.read(), "auth.test").json(&json!({}));
    let response = checklist.verify("slack.reachable", http_client.send(request).await)?;
    let identity = checklist.verify("slack.token", response::of_api(&response))?;
    let account = text::cut(&identity.team, WORKSPACE_NAME_MAX);
    checklist.found(&account);
    match response.header("x-oauth-scopes") {
        Some(scopes) => checklist.verify("slack.scope", check_scopes(scopes))?,
        None => checklist.not_verified("slack.scope"),
    }
    Ok(TestSuccess { account, is_partial: false })
}

fn check_scopes(scopes: &str) -> Result<(), Fault> {
    if scopes.split(',').any(|scope| scope.trim().starts_with("chat:write")) {
        return Ok(());
    }
    Err(Cause::NotAllowed.with("the bot lacks the scope chat:write"))
}

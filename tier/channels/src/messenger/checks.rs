//! Tests a Page's set-up without changing it, and subscribes to its webhooks on request.

use super::Page;
use crate::meta::{App, Lenient};
use outside::{Cause, Checklist, Fault};
use serde_json::json;

const PERMISSIONS: &[&str] = &["pages_messaging", "pages_manage_metadata"];
/// The webhooks that a Page is subscribed to.
const FIELDS: [&str; 9] = [
    "messages",
    "message_deliveries",
    "message_reads",
    "message_echoes",
    "message_reactions",
    "message_edits",
    "messaging_postbacks",
    "messaging_referrals",
    "messaging_policy_enforcement",
];

pub(super) async fn run(page: &Page, checklist: &mut Checklist) -> Result<(), Fault> {
    let app = App::check(&page.graph, &page.settings.app_id, checklist).await?;
    let graph = page.connected().or_else(|fault| checklist.verify("meta.token", Err(fault)))?;
    let token = app.check_token(&graph.token, PERMISSIONS, checklist).await?;
    checklist.verify("messenger.page", check_owner(page, &token.page_id))?;
    let subscription = checklist.verify("messenger.subscription", check_subscription(page).await);
    let webhook = checklist.verify("meta.webhook", app.check_webhook("page", None, &page.hook_address));
    checklist.not_verified("messenger.review");
    if page.settings.human_agent {
        checklist.not_verified("messenger.human_agent");
    }
    subscription.and(webhook)
}

/// A new subscription replaces the previous one, so it repeats the fields that were there.
pub(super) async fn subscribe(page: &Page) -> Result<(), Fault> {
    let mut fields = subscribed_fields(page).await?;
    let missing = missing_fields(&fields);
    if missing.is_empty() {
        return Ok(());
    }
    fields.extend(missing);
    let subscription = json!({ "subscribed_fields": fields.join(",") });
    page.connected()?.post(&page.path("subscribed_apps"), &subscription).await.map(drop)
}

fn check_owner(page: &Page, token_page_id: &str) -> Result<(), Fault> {
    match token_page_id {
        "" => Err(Cause::Credentials.with("the token belongs to a user, not to a Page")),
        id if id == page.settings.page_id => Ok(()),
        id => Err(Cause::UnknownAccount.with(format!("the token belongs to another Page, {id}"))),
    }
}

async fn check_subscription(page: &Page) -> Result<(), Fault> {
    let fields = subscribed_fields(page).await?;
    if fields.is_empty() {
        return Err(Cause::NotSubscribed.with("the Page does not list this app"));
    }
    match missing_fields(&fields).as_slice() {
        [] => Ok(()),
        missing => Err(Cause::NotSubscribed.with(format!("the subscription lacks {}", missing.join(", ")))),
    }
}

async fn subscribed_fields(page: &Page) -> Result<Vec<String>, Fault> {
    let apps = page.connected()?.list(&page.path("subscribed_apps"), &[]).await?;
    let ours = apps.iter().filter(|app| app["id"].text() == page.settings.app_id);
    Ok(ours.flat_map(|app| app["subscribed_fields"].list()).map(Lenient::text).collect())
}

fn missing_fields(subscribed: &[String]) -> Vec<String> {
    FIELDS.into_iter().map(str::to_owned).filter(|field| !subscribed.contains(field)).collect()
}

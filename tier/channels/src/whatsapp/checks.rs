//! Tests a number's set-up without changing it, and subscribes to its webhooks on request.

use super::{Number, account};
use crate::meta::{App, Lenient};
use outside::{Cause, Checklist, Fault, Trace};
use serde_json::{Value, json};

const PERMISSIONS: &[&str] = &["whatsapp_business_messaging", "whatsapp_business_management"];
/// Only the last digits are compared: WhatsApp writes the numbers of some countries with another prefix.
const COMPARED_DIGITS: usize = 8;
/// The code of a health status for a missing or failed payment method.
const PAYMENT_ERROR: &str = "141006";

struct Subscription {
    /// The account's own webhook URL, which replaces the app's.
    alternate_address: Option<String>,
}

pub(super) async fn run(own: &Number, checklist: &mut Checklist) -> Result<(), Fault> {
    let app = App::check(&own.graph, &own.settings.app_id, checklist).await?;
    app.check_token(&own.graph.token, PERMISSIONS, checklist).await?;
    let state = checklist.verify("whatsapp.number", read_number(own).await)?;
    check_registration(&state["status"].text(), checklist)?;

    let not_subscribed = || Cause::NotSubscribed.with("the account does not list this app");
    let subscription = subscription(own).await.and_then(|found| found.ok_or_else(not_subscribed));
    let subscription = checklist.verify("whatsapp.subscription", subscription);
    let of_account = subscription.as_ref().ok().and_then(|found| found.alternate_address.clone());
    let alternate = address(&state["webhook_configuration"]["phone_number"]).or(of_account);
    let webhook = app.check_webhook("whatsapp_business_account", alternate.as_deref(), &own.hook_address);
    let webhook = checklist.verify("meta.webhook", webhook);

    let health = check_health(&state["health_status"], checklist);
    if !own.settings.messaging_account_id.is_empty() {
        checklist.not_verified("whatsapp.messaging_account");
    }
    checklist.not_verified("whatsapp.live");
    subscription.and(webhook).and(health)
}

/// Subscribing a second time would delete the account's own webhook URL.
pub(super) async fn subscribe(own: &Number) -> Result<(), Fault> {
    if subscription(own).await?.is_none() {
        // With a mistyped app id, an existing subscription would look like a missing one.
        App::check(&own.graph, &own.settings.app_id, &mut Checklist::default()).await?;
        own.graph.post(&subscriptions_path(own), &json!({})).await?;
    }
    Ok(())
}

fn subscriptions_path(own: &Number) -> String {
    format!("{}/subscribed_apps", own.settings.account_id)
}

async fn subscription(own: &Number) -> Result<Option<Subscription>, Fault> {
    let apps = own.graph.list(&subscriptions_path(own), &[]).await?;
    let ours = apps.iter().find(|app| app["whatsapp_business_api_data"]["id"].text() == own.settings.app_id);
    Ok(ours.map(|app| Subscription { alternate_address: address(&app["override_callback_uri"]) }))
}

fn address(field: &Value) -> Option<String> {
    Some(field.text()).filter(|address| !address.is_empty())
}

/// Finds the number in its account, and reads its state.
async fn read_number(own: &Number) -> Result<Value, Fault> {
    let listed = account::numbers(own).await?.into_iter().find(|listed| listed.id == own.settings.number_id);
    let listed =
        listed.ok_or_else(|| Cause::UnknownAccount.with("the account has no number with this ID"))?;
    if last_digits(&listed.number) != last_digits(&own.settings.number) {
        let number = listed.number.replace([' ', '-'], "");
        let detail = format!("the phone number ID is that of {number}: correct it, or the number");
        return Err(Cause::UnknownAccount.with(detail));
    }
    own.graph.get(&listed.id, &[("fields", "status,health_status,webhook_configuration")]).await
}

fn last_digits(number: &str) -> Vec<u8> {
    number.bytes().rev().filter(u8::is_ascii_digit).take(COMPARED_DIGITS).collect()
}

fn check_registration(status: &str, checklist: &mut Checklist) -> Result<(), Fault> {
    const NAME: &str = "whatsapp.registered";
    let failure = |cause: Cause| Err(cause.with(format!("the number's status is {status}")));
    match status {
        "BANNED" => checklist.verify(NAME, failure(Cause::Restricted))?,
        "PENDING" | "UNVERIFIED" | "DISCONNECTED" | "MIGRATED" | "DELETED" => {
            checklist.verify(NAME, failure(Cause::UnverifiedSender))?;
        }
        "CONNECTED" => checklist.verified(NAME),
        "" | "UNKNOWN" => checklist.not_verified(NAME),
        _ => {
            checklist.warn(NAME);
            checklist.found(status);
        }
    }
    Ok(())
}

/// Meta's own verdict on the number, its account, the business and the app.
fn check_health(health: &Value, checklist: &mut Checklist) -> Result<(), Fault> {
    const NAME: &str = "whatsapp.sending";
    let verdict = &health["can_send_message"];
    let entity = health["entities"].list().iter().find(|entity| entity["can_send_message"] == *verdict);
    let entity = entity.unwrap_or(&Value::Null);
    let error = &entity["errors"][0];
    match verdict.as_str() {
        Some("AVAILABLE") => checklist.verified(NAME),
        Some("BLOCKED") => {
            let code = error["error_code"].text();
            let cause = if code == PAYMENT_ERROR { Cause::PaymentRequired } else { Cause::Restricted };
            let fault = cause.with(error["error_description"].text());
            return checklist.verify(NAME, Err(fault.traced(Trace::default().with_code(&code))));
        }
        None => checklist.not_verified(NAME),
        Some(_) => {
            checklist.warn(NAME);
            checklist.found(&entity["additional_info"].get(0).unwrap_or(&error["error_description"]).text());
        }
    }
    Ok(())
}

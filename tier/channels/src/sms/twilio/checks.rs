//! The test of a number's set-up. It only reads.

use super::{RESPONSE_BYTES_MAX, Twilio, errors};
use crate::connector::phone_numbers;
use crate::incoming::webhook;
use hyper::StatusCode;
use outside::{Cause, Checklist, Fault, http};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};

#[derive(Deserialize)]
struct MessageList {
    #[serde(rename = "messages")]
    _messages: Vec<IgnoredAny>,
}

#[derive(Default, Deserialize)]
struct AccountState {
    status: Option<String>,
    #[serde(rename = "type")]
    plan: Option<String>,
}

#[derive(Deserialize)]
struct NumberList {
    #[serde(alias = "short_codes")]
    incoming_phone_numbers: Vec<OwnedNumber>,
}

#[derive(Deserialize)]
struct OwnedNumber {
    #[serde(alias = "short_code")]
    phone_number: String,
    capabilities: Option<NumberCapabilities>,
    sms_url: Option<String>,
    sms_method: Option<String>,
    sms_application_sid: Option<String>,
}

#[derive(Deserialize)]
struct NumberCapabilities {
    sms: Option<bool>,
}

pub(super) async fn run(twilio: &Twilio, number: &str, checklist: &mut Checklist) -> Result<(), Fault> {
    let messages = get::<MessageList>(twilio, "/Messages", &[("PageSize", "1")]).await;
    checklist.verify("twilio.credentials", messages)?;
    check_account(twilio, checklist).await?;
    match if_offered(find_number(twilio, number).await) {
        Some(found) => {
            let owned = checklist.verify("twilio.number", found)?;
            check_webhook(twilio, &owned, checklist)?;
        }
        None => checklist.not_verified("twilio.number"),
    }
    checklist.not_verified("twilio.carriers");
    Ok(())
}

async fn check_account(twilio: &Twilio, checklist: &mut Checklist) -> Result<(), Fault> {
    const NAME: &str = "twilio.account";
    let account: AccountState = match if_offered(get(twilio, "", &[]).await).transpose() {
        Ok(account) => account.unwrap_or_default(),
        Err(fault) => return checklist.verify(NAME, Err(fault)),
    };
    match (account.status.as_deref(), account.plan.as_deref()) {
        (Some(status @ ("suspended" | "closed")), _) => {
            return checklist.verify(NAME, Err(Cause::Restricted.with(format!("the account is {status}"))));
        }
        (Some("active"), Some("Full")) => checklist.verified(NAME),
        (_, Some("Trial")) => checklist.warn(NAME),
        (_, plan) => {
            checklist.not_verified(NAME);
            checklist.found(plan.unwrap_or_default());
        }
    }
    Ok(())
}

async fn find_number(twilio: &Twilio, number: &str) -> Result<OwnedNumber, Fault> {
    let list: NumberList = if phone_numbers::is_short_code(number) {
        get(twilio, "/SMS/ShortCodes", &[("ShortCode", number)]).await?
    } else {
        get(twilio, "/IncomingPhoneNumbers", &[("PhoneNumber", number)]).await?
    };
    // Twilio's filter also matches a part of a number.
    match list.incoming_phone_numbers.into_iter().find(|owned| owned.phone_number == number) {
        None => Err(Cause::UnverifiedSender.with("the account does not have this number")),
        Some(OwnedNumber { capabilities: Some(NumberCapabilities { sms: Some(false) }), .. }) => {
            Err(Cause::UnverifiedSender.with("this number cannot send SMS"))
        }
        Some(owned) => Ok(owned),
    }
}

fn check_webhook(twilio: &Twilio, number: &OwnedNumber, checklist: &mut Checklist) -> Result<(), Fault> {
    const NAME: &str = "twilio.webhook";
    let address = number.sms_url.as_deref().unwrap_or_default();
    let is_ours = webhook::check_address(address, &twilio.hook_address);
    let has_application = number.sms_application_sid.as_ref().is_some_and(|sid| !sid.is_empty());
    let may_be_overridden = has_application || !twilio.account.service_sid.is_empty();
    // Another touchpoint of the same account would pass the number's messages on.
    let all_hooks = twilio.hook_address.trim_end_matches(|character| character != '/');
    if may_be_overridden || is_ours.is_err() && address.starts_with(all_hooks) {
        checklist.not_verified(NAME);
        return Ok(());
    }
    let is_posted = match number.sms_method.as_deref() {
        Some("GET") => Err(Cause::WrongWebhook.with("the webhook is set to HTTP GET instead of POST")),
        _ => Ok(()),
    };
    checklist.verify(NAME, is_ours.and(is_posted))?;
    if address.ends_with(super::RETRIES) {
        checklist.verified("twilio.retries");
    } else {
        checklist.warn("twilio.retries");
    }
    Ok(())
}

/// Nothing if the server lacks the resource. Providers that copy Twilio's API may offer only its messages.
fn if_offered<T>(outcome: Result<T, Fault>) -> Option<Result<T, Fault>> {
    match outcome {
        Err(fault) if fault.cause == Cause::OtherService || fault.trace.status == Some(404) => None,
        outcome => Some(outcome),
    }
}

async fn get<T: DeserializeOwned>(
    twilio: &Twilio,
    resource: &str,
    query: &[(&str, &str)],
) -> Result<T, Fault> {
    let address = format!("{}?{}", twilio.address(resource), http::encoded(query.iter().copied()));
    let target = http::target(address.trim_end_matches('?'))?;
    let response = twilio.client.download(target, twilio.authorization()?).await?;
    http::parse_response(response, RESPONSE_BYTES_MAX, parse).await
}

fn parse<T: DeserializeOwned>(status: StatusCode, body: &[u8]) -> Result<T, Fault> {
    errors::check_response(status, body)?;
    serde_json::from_slice(body)
        .map_err(|_| Cause::OtherService.with("the response is not from Twilio's API"))
}

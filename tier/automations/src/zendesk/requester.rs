//! The requester of a customer who has a verified phone number or id, but no verified e-mail address.

use super::api::{Api, parse_response};
use super::change::{Change, line};
use super::errors;
use super::users::{self, User, digits};
use hyper::Method;
use outside::Fault;
use serde::{Deserialize, Serialize};

/// Starts the external id of a user who is known only by a number. The search finds a new user only after some minutes,
/// but external ids are unique at once, so neither a retry nor a second conversation creates the user twice.
const PHONE_ID_PREFIX: &str = "centralita:";

#[derive(Serialize, Deserialize)]
struct Envelope<T> {
    user: T,
}

#[derive(Serialize)]
struct NewUser<'a> {
    name: String,
    role: &'static str,
    external_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<&'a str>,
}

impl<'a> NewUser<'a> {
    fn of(change: &'a Change) -> Option<Self> {
        let id = change.verified.ids.first();
        let phone = change.verified.phones.first();
        let address = phone.or(id)?;
        Some(Self {
            name: line(if change.customer_name.is_empty() { address } else { &change.customer_name }),
            role: "end-user",
            external_id: id.cloned().unwrap_or_else(|| format!("{PHONE_ID_PREFIX}{address}")),
            phone: phone.map(String::as_str),
        })
    }

    /// Zendesk ignores the case of external ids, and a number may have passed to another person.
    fn is_same_person(&self, user: &User) -> bool {
        let has_phone = self.phone.is_none_or(|phone| digits(user.text("phone")) == digits(phone));
        has_phone && user.text("external_id") == self.external_id
    }
}

/// `None` if the customer has no verified address, if several users have it, or if Zendesk rejects the new user. The
/// ticket is then created anyway.
pub(super) async fn find_or_create(api: &mut Api<'_, '_>, change: &Change) -> Result<Option<u64>, Fault> {
    let Some(new_user) = NewUser::of(change) else { return Ok(None) };
    match &users::matching(api, &change.verified).await?[..] {
        [] => create(api, &new_user).await,
        [user] => Ok(Some(user.id)),
        _ => Ok(None),
    }
}

async fn create(api: &mut Api<'_, '_>, new_user: &NewUser<'_>) -> Result<Option<u64>, Fault> {
    let request = api.settings.request(Method::POST, "users").json(&Envelope { user: new_user });
    let response = api.send(request).await?;
    match parse_response::<Envelope<User>>(&response) {
        Ok(created) => Ok(Some(created.user.id)),
        Err(fault) if errors::is_invalid(&fault) => {
            let existing = users::search(api, "external_id", &new_user.external_id).await?;
            Ok(existing.iter().find(|user| new_user.is_same_person(user)).map(|user| user.id))
        }
        Err(_) if response.status == 403 => Ok(None),
        Err(fault) => Err(fault),
    }
}

//! The user that a connection acts as, and the test of what that user may do.

use super::api::Api;
use super::cache::{Cache, LIFETIME_MS};
use crate::connection::{Connection, TestSuccess};
use crate::http_client::HttpClient;
use crate::text;
use outside::{Cause, Checklist, Fault};
use serde::Deserialize;
use serde::de::IgnoredAny;

const OWN_USER_PATH: &str = "users/me";
const NAME_MAX: usize = 255;
/// The values of `role_type` for light agents and contributors, who can only add private comments.
const LIMITED_ROLE_TYPES: [u8; 2] = [1, 3];
/// The test searches for this external id, and expects to find nothing.
const UNUSED_ID: &str = "centralita-test";

static OWN_USER_IDS: Cache<u64> = Cache::new();

#[derive(Deserialize)]
struct Envelope {
    user: OwnUser,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OwnUser {
    id: Option<u64>,
    name: String,
    role: String,
    role_type: Option<u8>,
    ticket_restriction: Option<String>,
}

impl OwnUser {
    /// A token that Zendesk ignores gets an anonymous end user.
    fn agent_id(&self) -> Result<u64, Fault> {
        let id = self.id.filter(|_| self.role != "end-user");
        id.ok_or_else(|| Cause::NotAllowed.with("the OAuth client's user is not an agent"))
    }

    fn has_full_access(&self) -> bool {
        self.ticket_restriction.is_none()
            && !self.role_type.is_some_and(|role| LIMITED_ROLE_TYPES.contains(&role))
    }
}

async fn read_own_user(api: &mut Api<'_, '_>) -> Result<OwnUser, Fault> {
    let Envelope { user } = api.get(OWN_USER_PATH, &[]).await?;
    OWN_USER_IDS.insert(api.cache_key(OWN_USER_PATH), user.agent_id()?, api.now());
    Ok(user)
}

pub(super) async fn own_user_id(api: &mut Api<'_, '_>) -> Result<u64, Fault> {
    match OWN_USER_IDS.get(&api.cache_key(OWN_USER_PATH), api.now() - LIFETIME_MS) {
        Some(id) => Ok(id),
        None => read_own_user(api).await?.agent_id(),
    }
}

pub(crate) async fn test(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let mut api = Api::new(http_client, connection);
    checklist.verify("zendesk.credentials", api.verify_credentials().await)?;
    let user = checklist.verify("zendesk.agent", read_own_user(&mut api).await)?;
    let account = text::cut(&user.name, NAME_MAX);
    checklist.found(&account);
    let query = [("external_id", UNUSED_ID)];
    checklist.verify("zendesk.tickets", api.get::<IgnoredAny>("tickets", &query).await)?;
    checklist.verify("zendesk.users", api.get::<IgnoredAny>("users/search", &query).await)?;
    if user.has_full_access() {
        checklist.verified("zendesk.role");
    } else {
        checklist.not_verified("zendesk.role");
    }
    checklist.not_verified("zendesk.write");
    Ok(TestSuccess { account, is_partial: false })
}

//! The settings of an HTTP connection, and their validation.

use crate::settings_input;
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::header::HeaderName;
use outside::form::{self, Choice, Control, Credentials, Field, Values};
use outside::oauth::ClientAuth;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

/// The name of the credential that signs webhooks. It is [generated](new_signing_secret), not entered in a form.
pub const SIGNING_SECRET: &str = "signing_secret";

/// Headers that frame a request or sign it, in lower case.
const OWN_HEADERS: [&str; 11] = [
    "host",
    "connection",
    "content-length",
    "transfer-encoding",
    "upgrade",
    "expect",
    "content-type",
    "idempotency-key",
    "webhook-id",
    "webhook-timestamp",
    "webhook-signature",
];
/// Characters that a rule's author may type in a path, and that must be percent-encoded.
const NOT_IN_ADDRESS: &AsciiSet =
    &CONTROLS.add(b' ').add(b'"').add(b'<').add(b'>').add(b'`').add(b'#').add(b'\\');

const WAYS: &[Choice] = &[
    Choice::new("none", "http.by_none"),
    Choice::new("bearer", "http.by_bearer"),
    Choice::new("header", "http.by_header"),
    Choice::new("basic", "http.by_basic"),
    Choice::new("oauth", "http.by_oauth"),
];

const CLIENT_AUTH: &[Choice] = &[
    Choice::new("automatic", "http.client_auth_automatic"),
    Choice::new("basic", "http.client_auth_basic"),
    Choice::new("body", "http.client_auth_body"),
];

const fn for_oauth(name: &'static str, label: &'static str, control: Control) -> Field {
    Field::new(name, label, control).when("auth", &["oauth"])
}

pub(crate) const FORM: &[Field] = &[
    Field::new("address", "http.address", Control::Server).hint("http.address_hint").required(),
    Field::new("auth", "http.auth", Control::Select { options: WAYS }).hint("http.auth_hint"),
    Field::new("header", "http.header", Control::Text).hint("http.header_hint").when("auth", &["header"]),
    Field::new("user", "http.user", Control::Text).when("auth", &["basic"]).required(),
    Field::new("secret", "http.secret", Control::Secret)
        .when("auth", &["header", "bearer", "basic"])
        .required(),
    for_oauth("token_url", "http.token_url", Control::Server).required(),
    for_oauth("client_id", "http.client_id", Control::Text).required(),
    for_oauth("client_secret", "http.client_secret", Control::Secret).required(),
    for_oauth("scope", "http.scope", Control::Text).hint("http.scope_hint"),
    for_oauth("client_auth", "http.client_auth", Control::Select { options: CLIENT_AUTH })
        .hint("http.client_auth_hint")
        .advanced(),
];

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Auth {
    #[default]
    None,
    Header,
    Bearer,
    Basic,
    Oauth,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) address: String,
    pub(super) auth: Auth,
    pub(super) header: String,
    pub(super) user: String,
    pub(super) token_url: String,
    pub(super) client_id: String,
    pub(super) scope: String,
    pub(super) client_auth: ClientAuth,
}

pub(crate) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    let mut settings =
        Settings { address: address(&given.address)?, auth: given.auth, ..Settings::default() };
    match given.auth {
        Auth::None | Auth::Bearer => {}
        Auth::Header => settings.header = header(&given.header)?,
        Auth::Basic => settings.user = limits::required("user", &given.user)?,
        Auth::Oauth => {
            settings.token_url = address(&given.token_url)?;
            settings.client_id = limits::required("client ID", &given.client_id)?;
            settings.scope = limits::name("scope", &given.scope)?;
            settings.client_auth = given.client_auth;
        }
    }
    Ok(form::write(&settings))
}

pub(crate) fn check_credentials(credentials: &Credentials) -> Result {
    if credentials.values().any(|secret| secret.contains(char::is_control)) {
        return Err(Error::invalid(wording!("secret_of_lines", "a secret has one line: paste it again")));
    }
    Ok(())
}

/// Validates the URL. The query and a trailing slash are kept, because some servers require them.
fn address(given: &str) -> Result<String> {
    let whole = settings_input::with_scheme(given.split('#').next().unwrap_or_default());
    limits::required("address", whole.get(..1).unwrap_or_default())?;
    form::request_address("address", &whole)
}

fn header(given: &str) -> Result<String> {
    let name = limits::name("header", given)?.trim_end_matches([':', ' ']).to_owned();
    if name.is_empty() {
        return Ok("Authorization".to_owned());
    }
    if is_custom_header(&name) {
        return Ok(name);
    }
    Err(Error::invalid(wording!(
        "no_header_name",
        "'{name}' cannot be the header's name: it looks like X-Api-Key",
        name
    )))
}

/// Whether this is a valid header name that we do not set ourselves.
pub(super) fn is_custom_header(name: &str) -> bool {
    HeaderName::try_from(name).is_ok_and(|name| !OWN_HEADERS.contains(&name.as_str()))
}

/// A new value of [`SIGNING_SECRET`].
#[must_use]
pub fn new_signing_secret() -> String {
    format!("whsec_{}", BASE64_STANDARD.encode(store::encryption::random::<24>()))
}

/// Appends a path to a connection's URL. The path cannot change the host, and both may have a query.
#[must_use]
pub fn joined(address: &str, path: &str) -> String {
    let path = utf8_percent_encode(path.trim(), NOT_IN_ADDRESS).to_string();
    let (base, own_query) = address.split_once('?').unwrap_or((address, ""));
    let (path, query) = path.split_once('?').unwrap_or((&path, ""));
    let mut whole = match path {
        "" => base.to_owned(),
        _ => format!("{}/{}", base.trim_end_matches('/'), path.strip_prefix('/').unwrap_or(path)),
    };
    let queries = [own_query, query].into_iter().filter(|query| !query.is_empty());
    for (joint, query) in ['?', '&'].into_iter().zip(queries) {
        whole.push(joint);
        whole.push_str(query);
    }
    whole
}

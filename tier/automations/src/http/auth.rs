//! Builds the authentication headers for an HTTP connection.

use super::settings::{Auth, Settings};
use crate::connection::{Connection, Environment, Service};
use base64::prelude::{BASE64_STANDARD, Engine};
use outside::oauth::TokenEndpoint;
use outside::{Cause, Fault};

const AUTHORIZATION: &str = "Authorization";

/// The base URL and the authentication headers of an HTTP connection.
#[derive(Clone)]
pub struct Authorization {
    /// The base URL, to be [joined](super::joined) with a path.
    pub address: String,
    /// Names and values, which are secret.
    pub headers: Vec<(String, String)>,
    /// Whether a 401 is worth one more request, with a new token.
    pub is_renewable: bool,
}

/// Returns the connection's authentication headers. Pass an authorization that has just received a 401 as `refused` to
/// renew it.
pub async fn authorize(
    outside: &Environment<'_>,
    connection: &Connection,
    refused: Option<&Authorization>,
) -> Result<Authorization, Fault> {
    if connection.service != Service::Http {
        return Err(Cause::Unsendable.with(format!("the connection is to {}", connection.service.word())));
    }
    let settings: Settings = connection.read();
    let mut header = fixed_header(connection, &settings);
    if let Some(tokens) = token_endpoint(connection, &settings) {
        let refused = refused.and_then(|former| former.headers.first()?.1.strip_prefix("Bearer "));
        let access = tokens.access(outside.http, refused).await;
        let token = access.map_err(|fault| fault.redacted(&connection.credentials))?.token;
        header = Some((AUTHORIZATION.to_owned(), format!("Bearer {token}")));
    }
    let is_renewable = settings.auth == Auth::Oauth;
    Ok(Authorization { address: settings.address, headers: Vec::from_iter(header), is_renewable })
}

/// The name and value of the header with a secret that does not expire.
pub(super) fn fixed_header(connection: &Connection, settings: &Settings) -> Option<(String, String)> {
    let secret = connection.credential("secret");
    let (name, value) = match settings.auth {
        Auth::None | Auth::Oauth => return None,
        Auth::Header => (settings.header.as_str(), secret.to_owned()),
        Auth::Bearer => (AUTHORIZATION, format!("Bearer {}", secret.trim_start_matches("Bearer "))),
        Auth::Basic => (
            AUTHORIZATION,
            format!("Basic {}", BASE64_STANDARD.encode(format!("{}:{secret}", settings.user))),
        ),
    };
    Some((name.to_owned(), value))
}

pub(super) fn token_endpoint(connection: &Connection, settings: &Settings) -> Option<TokenEndpoint> {
    (settings.auth == Auth::Oauth).then(|| TokenEndpoint {
        url: settings.token_url.clone(),
        client_id: settings.client_id.clone(),
        client_secret: connection.credential("client_secret").to_owned(),
        scope: settings.scope.clone(),
        client_auth: settings.client_auth,
        extra_parameters: &[],
    })
}

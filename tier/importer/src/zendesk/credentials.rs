//! The three ways to sign in to Zendesk. They come from variables, since other users of the machine can read flags.

use crate::Result;
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::header::HeaderValue;
use node::failure::{Failure, Kind};

const ACCESS_TOKEN: &str = "ZENDESK_ACCESS_TOKEN";
const CLIENT: [&str; 2] = ["ZENDESK_CLIENT_ID", "ZENDESK_CLIENT_SECRET"];
const API_TOKEN: [&str; 2] = ["ZENDESK_EMAIL", "ZENDESK_API_TOKEN"];

pub(super) enum Credentials {
    AccessToken(HeaderValue),
    /// An OAuth client, which gets access tokens by itself.
    Client {
        id: String,
        secret: String,
    },
    /// Zendesk ends these on 30 April 2027.
    ApiToken(HeaderValue),
}

impl Credentials {
    pub(super) fn from_environment() -> Result<Self> {
        let variable = |name: &str| {
            let value = std::env::var(name).unwrap_or_default().trim().to_owned();
            Some(value).filter(|value| !value.is_empty())
        };
        match (variable(ACCESS_TOKEN), CLIENT.map(variable), API_TOKEN.map(variable)) {
            (Some(token), [None, None], [None, None]) => Ok(Self::AccessToken(bearer(&token)?)),
            (None, [Some(id), Some(secret)], [None, None]) => Ok(Self::Client { id, secret }),
            (None, [None, None], [Some(email), Some(token)]) => {
                let pair = BASE64_STANDARD.encode(format!("{email}/token:{token}"));
                Ok(Self::ApiToken(header(&format!("Basic {pair}"))?))
            }
            _ => {
                let (client, api_token) = (CLIENT.join(" and "), API_TOKEN.join(" and "));
                let remedy = format!("set either {client}, or {ACCESS_TOKEN}, or {api_token}");
                let message = "the credentials for Zendesk are missing, incomplete, or of several kinds";
                Err(Failure::new(Kind::Config, message).remedy(remedy))
            }
        }
    }

    pub(super) fn refusal(&self) -> Failure {
        let (variables, remedy) = match self {
            Self::AccessToken(_) => (
                ACCESS_TOKEN.to_owned(),
                "get a new token for this address, or give an OAuth client, whose tokens are renewed",
            ),
            Self::Client { .. } => (
                CLIENT.join(" and "),
                "check that the OAuth client is confidential and of this account, and copy its secret again",
            ),
            Self::ApiToken(_) => (
                API_TOKEN.join(" and "),
                "check both, or give an OAuth client: Zendesk accepts no API token after 30 April 2027",
            ),
        };
        let message = format!("Zendesk refuses {variables} as wrong, expired or revoked");
        Failure::new(Kind::Refused, message).remedy(remedy)
    }
}

pub(super) fn bearer(token: &str) -> Result<HeaderValue> {
    header(&format!("Bearer {token}"))
}

fn header(text: &str) -> Result<HeaderValue> {
    let damaged = |_| Failure::new(Kind::Config, "the token for Zendesk has a line break: copy it again");
    let mut value = HeaderValue::from_str(text).map_err(damaged)?;
    value.set_sensitive(true);
    Ok(value)
}

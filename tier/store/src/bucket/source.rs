//! Fetches bucket credentials from the sources that clouds offer.

use super::errors::{self, Cause, Failure};
use super::xml;
use access::http::Client;
use hyper::header::{AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE};
use hyper::http::request::Builder;
use hyper::{Request, StatusCode};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use rusty_s3::Credentials;
use serde::Deserialize;

const ANSWER_BYTES_MAX: usize = 64 << 10;
/// A session with the metadata service is used for two requests.
const METADATA_SESSION_S: u32 = 60;

/// Where credentials come from.
pub(super) enum Source {
    /// An access key in the environment.
    Fixed(Credentials),
    /// A token of Kubernetes or another issuer, which the token service exchanges for a role's credentials.
    WebIdentity { address: String, role: String, session_name: String, token: Token },
    /// The agent of ECS or of EKS Pod Identity.
    Container { address: String, token: Option<Token> },
    /// The metadata service of EC2, in version 2.
    Instance { address: String },
}

/// The token by which this process identifies itself to a source.
pub(super) enum Token {
    Text(String),
    /// It is read for each request, because Kubernetes replaces it.
    File(String),
}

/// Credentials with their expiry, in Unix milliseconds.
pub(super) struct Issued {
    pub(super) credentials: Credentials,
    pub(super) expires_at: i64,
}

impl Source {
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Fixed(_) => "the access key",
            Self::WebIdentity { .. } => "the web identity's role",
            Self::Container { .. } => "the container's role",
            Self::Instance { .. } => "the instance's role",
        }
    }

    pub(super) async fn fetch(&self, client: &Client) -> Result<Issued, Failure> {
        match self {
            Self::Fixed(credentials) => Ok(Issued { credentials: credentials.clone(), expires_at: i64::MAX }),
            Self::WebIdentity { address, role, session_name, token } => {
                let form = assume_role_form(role, session_name, &token.read().await?);
                assume_role(client, address, form).await
            }
            Self::Container { address, token } => {
                let mut request = Request::get(address);
                if let Some(token) = token {
                    request = request.header(AUTHORIZATION, token.read().await?);
                }
                fetch_json(client, request).await.map_err(|detail| Cause::NoContainerRole.with(detail))
            }
            Self::Instance { address } => {
                instance_role(client, address).await.map_err(|detail| Cause::NoInstanceRole.with(detail))
            }
        }
    }
}

impl Token {
    async fn read(&self) -> Result<String, Failure> {
        match self {
            Self::Text(text) => Ok(text.clone()),
            Self::File(path) => match tokio::fs::read_to_string(path).await {
                Ok(text) => Ok(text.trim().to_owned()),
                Err(error) => Err(Cause::NoTokenFile.with(format!("{path}: {error}"))),
            },
        }
    }
}

fn assume_role_form(role: &str, session_name: &str, token: &str) -> String {
    let fields = [
        ("Action", "AssumeRoleWithWebIdentity"),
        ("Version", "2011-06-15"),
        ("RoleArn", role),
        ("RoleSessionName", session_name),
        ("WebIdentityToken", token),
    ];
    fields.map(|(name, value)| format!("{name}={}", utf8_percent_encode(value, NON_ALPHANUMERIC))).join("&")
}

async fn assume_role(client: &Client, address: &str, form: String) -> Result<Issued, Failure> {
    let request = Request::post(address).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    let (status, body) =
        send_request(client, request, form).await.map_err(|detail| Cause::NoTokenService.with(detail))?;
    if !status.is_success() {
        let cause = match xml::text(&body, "Code") {
            Some("AccessDenied" | "ValidationError") => Cause::RoleDenied,
            Some("InvalidIdentityToken" | "ExpiredTokenException" | "IDPRejectedClaim") => {
                Cause::IdentityRefused
            }
            _ => Cause::NoTokenService,
        };
        return Err(cause.with(errors::describe(status, &body)));
    }
    let text = |name| xml::text(&body, name).unwrap_or_default().to_owned();
    let document = Document {
        access_key_id: text("AccessKeyId"),
        secret_access_key: text("SecretAccessKey"),
        token: text("SessionToken"),
        expiration: text("Expiration"),
    };
    document.checked().map_err(|detail| Cause::NoTokenService.with(detail))
}

async fn instance_role(client: &Client, address: &str) -> Result<Issued, String> {
    let open_session = Request::put(format!("{address}/latest/api/token"))
        .header("x-aws-ec2-metadata-token-ttl-seconds", METADATA_SESSION_S)
        .header(CONTENT_LENGTH, 0);
    let session = fetch_text(client, open_session).await?;
    let get = |role: &str| {
        Request::get(format!("{address}/latest/meta-data/iam/security-credentials/{role}"))
            .header("x-aws-ec2-metadata-token", session.trim())
    };
    let role = fetch_text(client, get("")).await?;
    fetch_json(client, get(role.trim())).await
}

/// Credentials as a service writes them.
#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Document {
    access_key_id: String,
    secret_access_key: String,
    token: String,
    expiration: String,
}

impl Document {
    fn checked(self) -> Result<Issued, String> {
        let Self { access_key_id, secret_access_key, token, expiration } = self;
        if access_key_id.is_empty() || secret_access_key.is_empty() || token.is_empty() {
            return Err("the answer has no credentials".to_owned());
        }
        let expiry: jiff::Timestamp = expiration.parse().map_err(|_| "the answer has no time of expiry")?;
        let credentials = Credentials::new_with_token(access_key_id, secret_access_key, token);
        Ok(Issued { credentials, expires_at: expiry.as_millisecond() })
    }
}

async fn fetch_json(client: &Client, request: Builder) -> Result<Issued, String> {
    let body = fetch_text(client, request).await?;
    // The parser's error is dropped, because it may quote a secret.
    serde_json::from_str::<Document>(&body).unwrap_or_default().checked()
}

async fn fetch_text(client: &Client, request: Builder) -> Result<String, String> {
    let (status, body) = send_request(client, request, String::new()).await?;
    if status.is_success() { Ok(body) } else { Err(status.to_string()) }
}

async fn send_request(
    client: &Client,
    request: Builder,
    body: String,
) -> Result<(StatusCode, String), String> {
    let request = request.body(body).map_err(|error| error.to_string())?;
    let answer = client.send(request).await.map_err(|error| error.to_string())?;
    let status = answer.status;
    let body = answer.body(ANSWER_BYTES_MAX).await.map_err(|error| error.to_string())?;
    Ok((status, String::from_utf8_lossy(&body).into_owned()))
}

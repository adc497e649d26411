//! The requests to an identity provider, and the checks of its responses.

mod claims;

pub use claims::{Email, Groups, Person};

use crate::{Problem, Result};
use access::token::Keys;
use access::{Watched, http};
use base64::prelude::{BASE64_STANDARD, Engine};
use claims::IdToken;
use form_urlencoded::{Serializer, byte_serialize};
use messages::encryption;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::fmt::Display;
use std::path::Path;
use std::str::FromStr;
use std::sync::Arc;
use tokio::sync::OnceCell;

/// The standard's limit.
const SUBJECT_BYTES_MAX: usize = 255;

/// The way in which the tier sends its secret to the identity provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientAuth {
    /// `client_secret_basic`: in the header `Authorization`.
    Basic,
    /// `client_secret_post`: in the request's body.
    Post,
}

impl FromStr for ClientAuth {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        match text.trim().to_ascii_lowercase().as_str() {
            "client_secret_basic" => Ok(Self::Basic),
            "client_secret_post" => Ok(Self::Post),
            _ => Err(format!("'{text}' is not a method: use client_secret_basic or client_secret_post")),
        }
    }
}

/// An identity provider, and the tier's registration there.
#[derive(Debug, Clone)]
pub struct Oidc {
    issuer: String,
    client: String,
    secret: Option<Watched<String>>,
    client_auth: Option<ClientAuth>,
    trusts_email: bool,
    /// Discovered at the first use: a provider that is down does not prevent a start.
    provider: Arc<OnceCell<Provider>>,
}

#[derive(Debug)]
struct Provider {
    discovery: Discovery,
    keys: Keys,
}

#[derive(Debug, Deserialize)]
struct Discovery {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    userinfo_endpoint: Option<String>,
    jwks_uri: String,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
}

impl Discovery {
    /// Basic is the standard's default.
    fn client_auth(&self) -> ClientAuth {
        let offers = |method: &str| {
            self.token_endpoint_auth_methods_supported.iter().flatten().any(|one| one == method)
        };
        if offers("client_secret_post") && !offers("client_secret_basic") {
            ClientAuth::Post
        } else {
            ClientAuth::Basic
        }
    }
}

/// The values that tie the steps of one sign-in together.
pub struct Flow {
    pub callback: String,
    pub state: String,
    pub nonce: String,
    pub verifier: String,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    access_token: Option<String>,
}

/// A person signed in by the provider.
pub struct Grant {
    pub person: Person,
    access_token: Option<String>,
}

impl Oidc {
    /// Checks the issuer's address, and reads the client's secret, which a public client lacks.
    pub fn new(
        issuer: &str,
        client: &str,
        secret: Option<&Path>,
    ) -> std::result::Result<Self, access::Error> {
        http::check(issuer)?;
        Ok(Self {
            issuer: issuer.trim_end_matches('/').to_owned(),
            client: client.to_owned(),
            secret: secret.map(|file| Watched::open(&[file], |texts| Ok(texts[0].clone()))).transpose()?,
            client_auth: None,
            trusts_email: false,
            provider: Arc::default(),
        })
    }

    /// Sets the way to send the client's secret. `None`: as the provider offers.
    #[must_use]
    pub fn with_client_auth(self, client_auth: Option<ClientAuth>) -> Self {
        Self { client_auth, ..self }
    }

    /// Sets whether an address counts as verified when the provider does not say.
    #[must_use]
    pub fn trusting_email(self, trusts_email: bool) -> Self {
        Self { trusts_email, ..self }
    }

    pub fn issuer(&self) -> &str {
        &self.issuer
    }

    async fn provider(&self) -> Result<&Provider> {
        self.provider.get_or_try_init(|| self.discover()).await
    }

    async fn discover(&self) -> Result<Provider> {
        let address = format!("{}/.well-known/openid-configuration", self.issuer);
        let discovery: Discovery = read("discovery", http::get(&address).await)?;
        require(
            discovery.issuer.trim_end_matches('/') == self.issuer,
            "the provider's name is not oidc_issuer",
        )?;
        for address in [&discovery.authorization_endpoint, &discovery.jwks_uri] {
            http::check(address).map_err(failed)?;
        }
        let keys = Keys::open(std::slice::from_ref(&discovery.jwks_uri)).map_err(failed)?;
        Ok(Provider { discovery, keys })
    }

    /// The address at which the browser signs in.
    pub async fn authorization_address(&self, flow: &Flow) -> Result<String> {
        let endpoint = &self.provider().await?.discovery.authorization_endpoint;
        let query = encode(&[
            ("response_type", "code"),
            ("scope", "openid email"),
            ("client_id", &self.client),
            ("redirect_uri", &flow.callback),
            ("state", &flow.state),
            ("nonce", &flow.nonce),
            ("code_challenge", &encryption::hash(&flow.verifier)),
            ("code_challenge_method", "S256"),
        ]);
        Ok(format!("{endpoint}{}{query}", if endpoint.contains('?') { '&' } else { '?' }))
    }

    /// Exchanges a code for a verified ID token.
    pub async fn redeem(&self, flow: &Flow, code: &str) -> Result<Grant> {
        let Provider { discovery, keys } = self.provider().await?;
        let Tokens { id_token, access_token } = self.tokens(discovery, flow, code).await?;
        let IdToken { iss, nonce, azp, person } = keys
            .verify_id_token(&id_token, &self.client)
            .await
            .map_err(|refusal| Problem::unauthenticated(refusal.to_string()))?;
        require(iss == discovery.issuer, "the id token has another issuer")?;
        require(azp.is_none_or(|party| party == self.client), "the id token is another client's")?;
        require(nonce == flow.nonce, "the id token has another nonce")?;
        require(
            (1..=SUBJECT_BYTES_MAX).contains(&person.sub.len()) && !person.sub.contains(char::is_control),
            "the id token has no usable sub",
        )?;
        Ok(Grant { person, access_token })
    }

    async fn tokens(&self, discovery: &Discovery, flow: &Flow, code: &str) -> Result<Tokens> {
        let secret = self.secret.as_ref().map(Watched::get);
        let mut authorization = None;
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", flow.callback.as_str()),
            ("code_verifier", flow.verifier.as_str()),
        ];
        // The client is named in one place only: Okta refuses a request with two.
        match (&secret, self.client_auth.unwrap_or_else(|| discovery.client_auth())) {
            (Some(secret), ClientAuth::Basic) => authorization = Some(basic(&self.client, secret)),
            (Some(secret), ClientAuth::Post) => {
                form.extend([("client_id", self.client.as_str()), ("client_secret", secret.as_str())]);
            }
            (None, _) => form.push(("client_id", &self.client)),
        }
        let answer =
            http::post_form(&discovery.token_endpoint, authorization.as_deref(), encode(&form)).await;
        read("token response", answer)
    }

    /// The person's address. In the code flow the standard has it in UserInfo, and many providers in the id token too.
    pub async fn email(&self, grant: &Grant) -> Result<Email> {
        if let Some(email) = grant.person.email(self.trusts_email.then_some(true)) {
            return Ok(email);
        }
        let user_info = self.user_info(grant).await?;
        let email =
            user_info.iter().chain([&grant.person]).find_map(|one| one.email(Some(self.trusts_email)));
        email.ok_or_else(|| {
            Problem::unauthenticated("the provider gives no e-mail address: allow the client the scope email")
        })
    }

    /// The person's groups, from the id token or else from UserInfo. `None` if neither has the claim.
    pub async fn groups(&self, grant: &Grant, claim: &str) -> Result<Option<Groups>> {
        if let Some(groups) = grant.person.groups(claim) {
            return Ok(Some(groups));
        }
        Ok(self.user_info(grant).await?.and_then(|person| person.groups(claim)))
    }

    async fn user_info(&self, grant: &Grant) -> Result<Option<Person>> {
        let endpoint = &self.provider().await?.discovery.userinfo_endpoint;
        let (Some(endpoint), Some(token)) = (endpoint, &grant.access_token) else { return Ok(None) };
        let person: Person = read("UserInfo", http::bearer::get(endpoint, token).await)?;
        require(person.sub == grant.person.sub, "UserInfo is about another person than the id token")?;
        Ok(Some(person))
    }
}

fn encode(pairs: &[(&str, &str)]) -> String {
    Serializer::new(String::new()).extend_pairs(pairs).finish()
}

fn basic(client: &str, secret: &str) -> String {
    let pair = [client, secret].map(|part| byte_serialize(part.as_bytes()).collect::<String>());
    format!("Basic {}", BASE64_STANDARD.encode(pair.join(":")))
}

fn read<T: DeserializeOwned>(
    document: &str,
    answer: std::result::Result<impl AsRef<[u8]>, access::Error>,
) -> Result<T> {
    serde_json::from_slice(answer.map_err(failed)?.as_ref())
        .map_err(|error| failed(format!("the provider's {document} cannot be read: {error}")))
}

/// With a reason of its own: `UNAVAILABLE` raises an alert, and any stranger can bring a code that the provider refuses.
fn failed(cause: impl Display) -> Problem {
    Problem::new(tonic::Code::Unavailable, "PROVIDER_FAILED", cause)
}

pub fn require(holds: bool, otherwise: &str) -> Result {
    holds.then_some(()).ok_or_else(|| Problem::unauthenticated(otherwise))
}

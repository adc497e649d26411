//! Single sign-on by OpenID Connect: the code flow with PKCE. State, nonce and verifier derive from a secret in the
//! browser's cookie, so any instance can finish the flow, and no other browser can.

use super::sign_in;
use crate::http::{Request, no_such_call};
use crate::{Problem, Result};
use access::token::Keys;
use access::{Watched, http};
use axum::response::{AppendHeaders, IntoResponse, Redirect, Response};
use base64::prelude::{BASE64_STANDARD, Engine};
use form_urlencoded::{Serializer, byte_serialize};
use messages::{seal, users};
use serde::Deserialize;
use serde_json::Value;
use std::path::Path;
use std::sync::Arc;
use tokio::sync::OnceCell;

const COOKIE: &str = "centralita_sso";
const FLOW_MAX_S: i64 = 600;

/// An identity provider, and the tier's registration there.
#[derive(Debug, Clone)]
pub struct Oidc {
    issuer: String,
    client: String,
    secret: Option<Watched<String>>,
    /// Discovered at the first use: a provider that is down does not prevent a start.
    provider: Arc<OnceCell<(Discovery, Keys)>>,
}

#[derive(Debug, Deserialize)]
struct Discovery {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    jwks_uri: String,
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
            provider: Arc::default(),
        })
    }

    async fn provider(&self) -> Result<&(Discovery, Keys)> {
        self.provider.get_or_try_init(|| self.discover()).await
    }

    async fn discover(&self) -> Result<(Discovery, Keys)> {
        let address = format!("{}/.well-known/openid-configuration", self.issuer);
        let body = http::get(&address).await.map_err(Problem::unavailable)?;
        let found: Discovery = serde_json::from_slice(&body).map_err(Problem::unavailable)?;
        require(found.issuer.trim_end_matches('/') == self.issuer, "the provider's name is not oidc_issuer")?;
        for address in [&found.authorization_endpoint, &found.jwks_uri] {
            http::check(address).map_err(Problem::unavailable)?;
        }
        let keys = Keys::open(std::slice::from_ref(&found.jwks_uri)).map_err(Problem::unavailable)?;
        Ok((found, keys))
    }

    async fn begin(&self, request: &Request) -> Result<Response> {
        let (secret, (provider, _)) = (seal::token(), self.provider().await?);
        let query = [
            ("response_type", "code"),
            ("scope", "openid email"),
            ("client_id", &self.client),
            ("redirect_uri", &callback(request)?),
            ("state", &derive(&secret, "state")),
            ("nonce", &derive(&secret, "nonce")),
            ("code_challenge", &seal::hash(derive(&secret, "verifier"))),
            ("code_challenge_method", "S256"),
        ];
        let (endpoint, query) =
            (&provider.authorization_endpoint, Serializer::new(String::new()).extend_pairs(query).finish());
        let address = format!("{endpoint}{}{query}", if endpoint.contains('?') { '&' } else { '?' });
        Ok(([request.set_secret(COOKIE, &secret, FLOW_MAX_S)], Redirect::to(address.as_str()))
            .into_response())
    }

    async fn finish(&self, request: &Request) -> Result<Response> {
        let (secret, store) = (request.secret(COOKIE), &request.tier.store);
        require(
            !secret.is_empty() && request.query("state") == derive(secret, "state"),
            "the flow is too old, or began in another browser",
        )?;
        let error = request.query("error");
        require(
            error.is_empty(),
            &format!("the provider answers {:.100}", error.escape_debug().to_string()),
        )?;
        let claims = self.redeem(request, secret).await?;
        require(claims["nonce"] == derive(secret, "nonce"), "the id token has another nonce")?;
        require(claims["email_verified"] == true, "the id token lacks email_verified")?;
        let email = claims["email"].as_str().unwrap_or_default();
        // The search forgives typing, and would take a look-alike for the user's address.
        let user = users::find(store, email).await?.filter(|user| user.email.eq_ignore_ascii_case(email));
        let Some(user) = user.filter(|user| !user.disabled) else {
            return Ok(back("unknown").into_response());
        };
        let session = sign_in::begin_session(request, store.begin().await?, &user.id).await?;
        Ok((AppendHeaders([session, request.set_secret(COOKIE, "", 0)]), back("done")).into_response())
    }

    /// The claims of the id token for a code.
    async fn redeem(&self, request: &Request, secret: &str) -> Result<Value> {
        let (provider, keys) = self.provider().await?;
        let form = Serializer::new(String::new())
            .append_pair("grant_type", "authorization_code")
            .append_pair("client_id", &self.client)
            .append_pair("code", &request.query("code"))
            .append_pair("redirect_uri", &callback(request)?)
            .append_pair("code_verifier", &derive(secret, "verifier"))
            .finish();
        let basic = self.secret.as_ref().map(|secret| {
            let pair = [&self.client, &*secret.get()]
                .map(|part| byte_serialize(part.as_bytes()).collect::<String>());
            format!("Basic {}", BASE64_STANDARD.encode(pair.join(":")))
        });
        let body = http::post_form(&provider.token_endpoint, basic.as_deref(), form)
            .await
            .map_err(Problem::unavailable)?;
        let answer: Value = serde_json::from_slice(&body).map_err(Problem::unavailable)?;
        let token = answer["id_token"].as_str().unwrap_or_default();
        let claims: Value = keys.verify(token, &self.client).await.map_err(Problem::unauthenticated)?;
        require(claims["iss"] == provider.issuer, "the id token has another issuer")?;
        require(
            claims.get("azp").is_none_or(|party| *party == self.client),
            "the id token is another client's",
        )?;
        Ok(claims)
    }
}

pub(crate) async fn step(request: Request, step: &str) -> Result<Response> {
    let oidc = request.tier.config.oidc.as_ref().ok_or_else(no_such_call)?;
    request.tier.limiter.take(sign_in::PER_CLIENT, &request.client())?;
    let answer = match step {
        "sso" => oidc.begin(&request).await,
        "callback" => oidc.finish(&request).await,
        _ => return Err(no_such_call()),
    };
    Ok(answer.unwrap_or_else(|problem| {
        tracing::warn!(%problem, "single sign-on failed");
        request.tier.metrics.refused(&problem);
        back("failed").into_response()
    }))
}

fn back(outcome: &str) -> Redirect {
    Redirect::to(&format!("/sign-in?sso={outcome}"))
}

fn callback(request: &Request) -> Result<String> {
    Ok(request.own_origin().ok_or_else(|| Problem::invalid("single sign-on needs web_url"))?
        + "/sign-in/callback")
}

fn derive(secret: &str, purpose: &str) -> String {
    seal::hash(format!("{purpose} {secret}"))
}

fn require(holds: bool, otherwise: &str) -> Result {
    holds.then_some(()).ok_or_else(|| Problem::unauthenticated(otherwise))
}

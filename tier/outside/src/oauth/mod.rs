//! OAuth 2 for a provider's account: an administrator's sign-in, and the access tokens that follow from it.

mod cache;
mod endpoint;
mod errors;

pub use cache::Access;
pub use endpoint::{ClientAuth, TokenEndpoint};
pub use errors::ERRORS;

use crate::http::encoded;
use crate::{Cause, Fault, Vault};
use async_trait::async_trait;
use endpoint::Grant;
use store::encryption;

/// The name of the credential that a sign-in gives.
pub const REFRESH_TOKEN: &str = "refresh_token";

const GOOGLE_HOST: &str = "accounts.google.com";
/// Google gives a refresh token only with these. Microsoft would ask for an approval that it already has.
const GOOGLE_PARAMETERS: [(&str, &str); 2] = [("access_type", "offline"), ("prompt", "consent")];

/// An administrator's sign-in at a provider's page, which gives a touchpoint one of its credentials.
#[async_trait]
pub trait SignIn: Send + Sync {
    /// The name of that credential.
    fn credential(&self) -> &'static str;

    /// The URL at which the authorization code is redeemed.
    fn token_url(&self) -> String;

    /// The URL that the administrator's browser is sent to.
    fn address(&self, attempt: Attempt<'_>, state: &str) -> String;

    /// The credential for the code that the browser brings back.
    async fn redeem(
        &self,
        http: &access::http::Client,
        attempt: Attempt<'_>,
        code: &str,
    ) -> Result<String, Fault>;
}

/// One sign-in.
#[derive(Debug, Clone, Copy)]
pub struct Attempt<'a> {
    /// Our redirect URI.
    pub callback: &'a str,
    /// The PKCE code verifier.
    pub verifier: &'a str,
}

/// A client that the company has registered with the provider.
#[derive(Clone, Default)]
#[allow(missing_docs)]
pub struct Client {
    /// The provider's page for signing in.
    pub authorize_url: String,
    pub token_url: String,
    pub id: String,
    pub secret: String,
    /// The rights that it asks for.
    pub scope: String,
    /// The account's user.
    pub user: String,
    /// Obtained by the sign-in. If it is empty, the client credentials grant is used.
    pub refresh_token: String,
}

#[async_trait]
impl SignIn for Client {
    fn credential(&self) -> &'static str {
        REFRESH_TOKEN
    }

    fn token_url(&self) -> String {
        self.token_url.clone()
    }

    fn address(&self, Attempt { callback, verifier }: Attempt<'_>, state: &str) -> String {
        let challenge = encryption::hash(verifier);
        let mut parameters = vec![
            ("response_type", "code"),
            ("client_id", &self.id),
            ("redirect_uri", callback),
            ("scope", &self.scope),
            ("state", state),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
            ("login_hint", &self.user),
        ];
        if self.is_google() {
            parameters.extend(GOOGLE_PARAMETERS);
        }
        let query = encoded(parameters);
        format!("{}{}{query}", self.authorize_url, if self.authorize_url.contains('?') { '&' } else { '?' })
    }

    async fn redeem(
        &self,
        http: &access::http::Client,
        attempt: Attempt<'_>,
        code: &str,
    ) -> Result<String, Fault> {
        let Attempt { callback, verifier } = attempt;
        let fields = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", callback),
            ("code_verifier", verifier),
        ];
        let token = self.endpoint().request(http, &fields).await?.refresh_token;
        if token.is_empty() {
            return Err(Cause::Credentials.with("OAuth: the sign-in gave no refresh token; check the scope"));
        }
        Ok(token)
    }
}

impl Client {
    /// The cached access token, unless it has expired.
    #[must_use]
    pub fn cached_token(&self, vault: &dyn Vault) -> Option<String> {
        cache::get(&self.cache_key(vault)).map(|access| access.token)
    }

    /// Drops the cached access token, so that a test verifies the stored credentials.
    pub fn forget_token(&self, vault: &dyn Vault) {
        cache::remove(&self.cache_key(vault));
    }

    /// An access token other than the one that a server has `refused`. Concurrent callers share one request.
    pub async fn new_token(
        &self,
        http: &access::http::Client,
        vault: &dyn Vault,
        refused: Option<&str>,
    ) -> Result<String, Fault> {
        let access = cache::get_or_fetch(self.cache_key(vault), refused, self.refresh(http, vault)).await?;
        Ok(access.token)
    }

    /// A refresh token that comes with the grant replaces the stored one.
    async fn refresh(&self, http: &access::http::Client, vault: &dyn Vault) -> Result<Grant, Fault> {
        if self.refresh_token.is_empty() {
            return self.endpoint().client_grant(http).await;
        }
        let fields = [("grant_type", "refresh_token"), ("refresh_token", self.refresh_token.as_str())];
        let grant = self.endpoint().request(http, &fields).await?;
        if !grant.refresh_token.is_empty() && grant.refresh_token != self.refresh_token {
            vault.replace(REFRESH_TOKEN, &self.refresh_token, &grant.refresh_token).await?;
        }
        Ok(grant)
    }

    /// The key has the owner in place of the refresh token, which another instance may rotate at any time. Without
    /// either, a second mailbox with the same client could use this one's token.
    fn cache_key(&self, vault: &dyn Vault) -> String {
        let owner = vault.owner().unwrap_or(&self.refresh_token);
        let is_signed_in = !self.refresh_token.is_empty();
        encryption::hash(format!("{:?}", (self.endpoint().cache_key(), owner, &self.user, is_signed_in)))
    }

    fn endpoint(&self) -> TokenEndpoint {
        TokenEndpoint {
            url: self.token_url.clone(),
            client_id: self.id.clone(),
            client_secret: self.secret.clone(),
            scope: self.scope.clone(),
            ..TokenEndpoint::default()
        }
    }

    fn is_google(&self) -> bool {
        let page = self.authorize_url.parse::<hyper::Uri>();
        page.is_ok_and(|page| page.host().is_some_and(|host| host.eq_ignore_ascii_case(GOOGLE_HOST)))
    }
}

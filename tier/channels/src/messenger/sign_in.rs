//! Facebook Login, by which an administrator of a Page gives its token.

use super::Page;
use crate::meta::{self, Graph, Lenient};
use async_trait::async_trait;
use outside::oauth::{Attempt, SignIn};
use outside::{Cause, Fault, http};

const SCOPE: &str = "pages_show_list,pages_messaging,pages_manage_metadata,business_management";
const TOKEN_PATH: &str = "oauth/access_token";

impl Page {
    /// The API with the user's token that a grant gives.
    async fn granted(&self, grant: &[(&str, &str)]) -> Result<Graph, Fault> {
        let app = [("client_id", self.settings.app_id.as_str()), ("client_secret", &self.graph.app_secret)];
        let anonymous = Graph { token: String::new(), ..self.graph.clone() };
        let token = anonymous.get(TOKEN_PATH, &[grant, &app].concat()).await?["access_token"].text();
        Ok(Graph { token, ..anonymous })
    }
}

#[async_trait]
impl SignIn for Page {
    fn credential(&self) -> &'static str {
        meta::TOKEN
    }

    fn token_url(&self) -> String {
        self.settings.api.address(TOKEN_PATH)
    }

    fn address(&self, attempt: Attempt<'_>, state: &str) -> String {
        let query = http::encoded([
            ("client_id", self.settings.app_id.as_str()),
            ("redirect_uri", attempt.callback),
            ("state", state),
            ("response_type", "code"),
            ("scope", SCOPE),
        ]);
        format!("{}/{}/dialog/oauth?{query}", self.settings.sign_in_server, self.settings.api.version)
    }

    /// A Page token is permanent only if it is derived from a long-lived user token.
    async fn redeem(
        &self,
        _: &access::http::Client,
        attempt: Attempt<'_>,
        code: &str,
    ) -> Result<String, Fault> {
        let brief = self.granted(&[("code", code), ("redirect_uri", attempt.callback)]).await?;
        let lasting =
            self.granted(&[("grant_type", "fb_exchange_token"), ("fb_exchange_token", &brief.token)]).await?;
        let pages = lasting.list("me/accounts", &[("fields", "id,access_token")]).await?;
        let page = pages.iter().find(|page| page["id"].text() == self.settings.page_id);
        let token = page.map(|page| page["access_token"].text()).filter(|token| !token.is_empty());
        token.ok_or_else(|| {
            Cause::Credentials.with("this Facebook user has not given the app access to this Page")
        })
    }
}

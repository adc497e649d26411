//! The ways to a session: a password, a link, or the setup of an account.

use crate::cluster::directory;
use crate::http::page::Page;
use crate::http::{self, BODY_MAX, Input, Rate, Request};
use crate::{Config, Problem, Result, Tier};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::address::{Address, Kind};
use messages::users::{self, Role, User};
use messages::{Tx, domains, limits, sessions};
use serde_json::{Value, json};

pub(super) const PER_USER: Rate = Rate(10, "attempts for this user");
/// A whole shift signs in from one address.
const PER_CLIENT: Rate = Rate(600, "attempts from this address");

/// The prefix keeps sibling hosts from setting the cookie.
pub(super) fn cookie_name(config: &Config) -> &'static str {
    if config.is_secure() { "__Host-centralita" } else { "centralita" }
}

pub(crate) fn page(request: &Request) -> Response {
    let data = json!({ "home": if request.tier.example.get().is_some() { "/try" } else { "/" } });
    Page { module: "shell/sign-in.js", styles: &["shell"], data, ancestors: "" }.render(request)
}

pub(crate) async fn call(mut request: Request, way: &str) -> Result<Response> {
    request.check_origin()?;
    request.tier.limiter.take(PER_CLIENT, &request.client())?;
    let input = request.input(BODY_MAX).await?;
    let (tier, secret) = (&request.tier, input.text("link"));
    let (user, tx) = match way {
        "password" => (by_password(tier, &input).await?, tier.store.begin().await?),
        "setup" => set_up(tier, &input).await?,
        "link" => {
            let user = sessions::check_link(&tier.store, secret).await?;
            if user.is_empty() {
                return Ok(http::reply(&json!({ "accounts": cluster_accounts(tier).await? })));
            }
            let tx = tier.store.begin().await?;
            sessions::use_link(&tx, secret).await?;
            (user, tx)
        }
        _ => return Err(http::no_such_call()),
    };
    let session = sessions::begin(&tx, &user, request.header("user-agent")).await?;
    tx.commit().await?;
    let (name, secure) = (cookie_name(&tier.config), if tier.config.is_secure() { "; Secure" } else { "" });
    let cookie = format!(
        "{name}={session}; Path=/; HttpOnly; SameSite=Lax; Max-Age={}{secure}",
        sessions::SESSION_MS / 1_000
    );
    Ok(([(header::SET_COOKIE, cookie)], http::reply(&json!({}))).into_response())
}

async fn by_password(tier: &Tier, input: &Input) -> Result<String> {
    let email = Address::read(Kind::Email, input.text("email"), "")?.normal;
    tier.limiter.take(PER_USER, &email)?;
    let user = users::verify(&tier.store, &email, input.text("password")).await?;
    user.ok_or_else(|| {
        Problem::new(
            tonic::Code::Unauthenticated,
            "WRONG_PASSWORD",
            "the e-mail address or the password is wrong",
        )
    })
}

async fn cluster_accounts(tier: &Tier) -> Result<Value> {
    Ok(tier.cluster.call("", "Admin/ListAccounts", json!({})).await?["accounts"].take())
}

/// Makes an administrator for a new account, or for one that the cluster has.
async fn set_up(tier: &Tier, input: &Input) -> Result<(String, Tx)> {
    if !sessions::check_link(&tier.store, input.text("link")).await?.is_empty() {
        return Err(Problem::forbidden("this is no setup link"));
    }
    // Input is checked first: the cluster cannot delete an account.
    let (company, name) = (
        limits::required("company's name", input.text("company"))?,
        limits::required("name", input.text("name"))?,
    );
    if users::find(&tier.store, input.text("email")).await?.is_some() {
        return Err(Problem::invalid("another user has this e-mail address"));
    }
    let hash = users::hash_password(input.text("password")).await?;
    let account = open_account(tier, input.text("account"), &company).await?;

    let mut tx = tier.store.begin().await?;
    sessions::use_link(&tx, input.text("link")).await?;
    domains::add_account(&tx, &account, &company).await?;
    let user = User {
        account,
        name,
        email: input.text("email").to_owned(),
        role: Role::Administrator,
        ..User::default()
    };
    let id = users::save(&mut tx, &user).await?;
    users::set_password(&tx, &id, &hash).await?;
    Ok((id, tx))
}

/// An account of the cluster with at least one domain; a new one if `id` is empty.
pub(crate) async fn open_account(tier: &Tier, id: &str, name: &str) -> Result<String> {
    let account = match id {
        "" => tier.cluster.create("Admin/CreateAccount", json!({ "name": name })).await?,
        id => id.to_owned(),
    };
    directory::sync_domains(tier, &account).await?;
    if domains::list(&tier.store, &account).await?.is_empty() {
        tier.cluster
            .create("Admin/CreateDomain", json!({ "account": account, "settings": { "name": name } }))
            .await?;
        directory::sync_domains(tier, &account).await?;
    }
    Ok(account)
}

//! The ways to a session: a password, a link, or the setup of an account.

use crate::cluster::{Actor, directory};
use crate::http::page::Page;
use crate::http::{self, BODY_MAX, Input, Rate, Request};
use crate::{Problem, Result, Tier};
use axum::response::{IntoResponse, Response};
use messages::address::{Address, Kind};
use messages::sessions::Purpose;
use messages::users::{self, Role, User};
use messages::{Tx, domains, guesses, limits, seal, sessions};
use serde_json::{Value, json};

pub(super) const PER_USER: Rate = Rate(10, "attempts for this user");
const PER_USER_ANYWHERE: Rate = Rate(100, "attempts for this user from all addresses");
/// A whole shift signs in from one address.
pub(super) const PER_CLIENT: Rate = Rate(600, "attempts from this address");

pub(super) const COOKIE: &str = "centralita";

pub(crate) fn page(request: &Request) -> Response {
    let home = if request.tier.example.get().is_some() { "/try" } else { "/" };
    let data = json!({ "home": home, "sso": request.tier.config.oidc.is_some() });
    Page { module: "shell/sign-in.js", styles: &["shell"], data, ancestors: "" }.render(request)
}

pub(crate) async fn call(mut request: Request, way: &str) -> Result<Response> {
    request.check_origin()?;
    request.tier.limiter.take(PER_CLIENT, &request.client())?;
    let input = request.input(BODY_MAX).await?;
    let (tier, secret) = (&request.tier, input.text("link"));
    let (user, tx) = match way {
        "password" => (by_password(tier, &input, &request.client()).await?, tier.store.begin().await?),
        "setup" => (set_up(tier, &input).await?, tier.store.begin().await?),
        "link" => match sessions::check_link(&tier.store, secret).await? {
            Purpose::Setup(account) => {
                return Ok(http::reply(&json!({ "accounts": choices(tier, &account).await? })));
            }
            Purpose::SignIn(user) => {
                let tx = tier.store.begin().await?;
                sessions::use_link(&tx, secret).await?;
                (user, tx)
            }
        },
        _ => return Err(http::no_such_call()),
    };
    Ok(([begin_session(&request, tx, &user).await?], http::reply(&json!({}))).into_response())
}

/// Commits a new session, and returns the header that sets its cookie.
pub(super) async fn begin_session(request: &Request, tx: Tx, user: &str) -> Result<(&'static str, String)> {
    let session = sessions::begin(&tx, user, request.header("user-agent")).await?;
    tx.commit().await?;
    Ok(request.set_secret(COOKIE, &session, sessions::SESSION_MS / 1_000))
}

async fn by_password(tier: &Tier, input: &Input, client: &str) -> Result<String> {
    let email = Address::read(Kind::Email, input.text("email"), "")?.normal;
    // By address too, so that a stranger's guesses do not lock the user out.
    let guesser = seal::hash(format!("{client} {email}"));
    if let Some(wait) = guesses::wait(&tier.store, &guesser).await? {
        return Err(Problem::too_many("wrong passwords", wait));
    }
    tier.limiter.take(PER_USER, &guesser)?;
    tier.limiter.take(PER_USER_ANYWHERE, &email)?;
    let user = users::verify(&tier.store, &email, input.text("password")).await?;
    guesses::count(&tier.store, &guesser, user.is_some()).await?;
    user.ok_or_else(|| {
        Problem::new(
            tonic::Code::Unauthenticated,
            "WRONG_PASSWORD",
            "the e-mail address or the password is wrong",
        )
    })
}

/// Listing and creating accounts are an operator's calls, which a tier with tokens never makes.
fn check_bound(tier: &Tier, account: &str) -> Result {
    if account.is_empty() && tier.config.signer.is_some() {
        return Err(Problem::invalid("this link names no account: run `centralita store link --account ID`"));
    }
    Ok(())
}

/// The accounts to choose from; none if the link names one.
async fn choices(tier: &Tier, account: &str) -> Result<Value> {
    check_bound(tier, account)?;
    if !account.is_empty() {
        return Ok(json!([]));
    }
    Ok(tier.cluster.call("", "Admin/ListAccounts", json!({})).await?["accounts"].take())
}

/// Makes an administrator for a new account, or for one that the cluster has.
async fn set_up(tier: &Tier, input: &Input) -> Result<String> {
    let Purpose::Setup(bound) = sessions::check_link(&tier.store, input.text("link")).await? else {
        return Err(Problem::forbidden("this is no setup link"));
    };
    check_bound(tier, &bound)?;
    // Input is checked first: the cluster cannot delete an account.
    let (company, name) = (
        limits::required("company's name", input.text("company"))?,
        limits::required("name", input.text("name"))?,
    );
    if users::find(&tier.store, input.text("email")).await?.is_some() {
        return Err(Problem::invalid("another user has this e-mail address"));
    }
    let hash = users::hash_password(input.text("password")).await?;
    let email = Address::read(Kind::Email, input.text("email"), "")?.normal;
    let wanted = if bound.is_empty() { input.text("account") } else { &bound };
    let account = open_account(tier, wanted, &company, &email).await?;

    let user = User { account, name, email, role: Role::Administrator, ..User::default() };
    let save = async {
        let mut tx = tier.store.begin().await?;
        sessions::use_link(&tx, input.text("link")).await?;
        domains::add_account(&tx, &user.account, &company).await?;
        let id = users::save(&mut tx, &user).await?;
        users::set_password(&tx, &id, &hash).await?;
        tx.commit().await?;
        Ok(id)
    };
    super::audit::record(&tier.store, &user, "setup", &user.account, save).await
}

/// An account of the cluster with at least one domain; a new one if `id` is empty.
pub(crate) async fn open_account(tier: &Tier, id: &str, name: &str, administrator: &str) -> Result<String> {
    let account = match id {
        "" => tier.cluster.create("Admin/CreateAccount", json!({ "name": name })).await?,
        id => id.to_owned(),
    };
    directory::sync_domains(tier, &account).await?;
    if domains::list(&tier.store, &account).await?.is_empty() {
        let role = access::token::Role::Administrator;
        tier.cluster
            .acting(Actor { role, name: administrator.to_owned(), ..Actor::service(&account) })
            .create("Admin/CreateDomain", json!({ "account": account, "settings": { "name": name } }))
            .await?;
        directory::sync_domains(tier, &account).await?;
    }
    Ok(account)
}

//! The endpoints that start a session: by password, by link, or by setting up an account.

use super::session::{PER_CLIENT, PER_USER, SetCookie, Way, check_network, refuse, start_session};
use super::{passwords, second_factor};
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use messages::accounts::audit::changes::Changes;
use messages::accounts::{audit, domains};
use messages::base::limits;
use messages::customers::address::{Address, Kind};
use messages::lists::word_index;
use messages::staff::sessions::Purpose;
use messages::staff::users::{self, Role, User};
use messages::staff::{login_attempts, sessions, sign_in_limits};
use messages::{encryption, wording};
use serde_json::{Value, json};
use tonic::Code;
use web_base::api::{Nothing, requests};
use web_base::auth::networks;
use web_base::cluster::accounts::open_account;
use web_base::http::page::{Entry, Page};
use web_base::http::{self, BODY_MAX, Rate, Request};
use web_base::{Problem, Result, Tier};

const PER_USER_ANYWHERE: Rate = Rate(100, "attempts for this user from all addresses");

requests! {
    struct Credentials {
        email: String,
        password: String,
        /// An authenticator app's code, or a recovery code. It is needed after the refusal `CODE_NEEDED`.
        code: String,
    }

    struct Link {
        /// The link's secret.
        link: String,
    }

    /// An account's first administrator.
    struct Setup {
        link: String,
        /// An account that the cluster has; empty for a new one.
        account: String,
        company: String,
        name: String,
        email: String,
        password: String,
        /// Turns on the search in messages.
        searches_messages: bool,
    }
}

pub async fn page(request: Request) -> Response {
    let config = &request.tier.config;
    let home = config.extension.home;
    let (sso, mails) = (config.oidc.is_some(), config.smtp.is_some());
    let data = json!({ "home": home, "sso": sso, "mails": mails, "address": request.address() });
    Page { entry: Entry::SignIn, data, ancestors: "" }.render(&request)
}

pub async fn handle(Path(way): Path<String>, mut request: Request) -> Result<Response> {
    request.check_origin()?;
    request.tier.limiter.take(PER_CLIENT, &request.client())?;
    let input = request.input(BODY_MAX).await?;
    let tier = &request.tier;
    let cookie = match way.as_str() {
        "password" => {
            let given: Credentials = input.read()?;
            let user = check_password(&request, &given).await?;
            let (cookie, answer) = second_factor::sign_in(&request, &user, &given.code).await?;
            return Ok(([cookie], http::reply(&answer)).into_response());
        }
        "second-factor" => {
            let user = check_password(&request, &input.read()?).await?;
            return Ok(http::reply(&second_factor::start_setup(tier, &user).await?));
        }
        "forgot" => return Ok(http::reply(&passwords::forgot(&request, input.read()?)?)),
        "password-link" => return Ok(http::reply(&passwords::holder(tier, input.read()?).await?)),
        "new-password" => passwords::choose(&request, input.read()?).await?,
        "setup" => {
            let user = set_up(&request, input.read()?).await?;
            start_session(&request, tier.store.begin().await?, &user, Way::Link).await?
        }
        "link" => {
            let Link { link } = input.read()?;
            let Some(user) = sessions::user_of_link(&tier.store, &link).await? else {
                let accounts = choices(tier, &account_to_set_up(tier, &link).await?).await?;
                return Ok(http::reply(&json!({ "accounts": accounts })));
            };
            by_link(&request, &user, &link).await?
        }
        _ => return Err(http::no_such_endpoint()),
    };
    Ok(([cookie], http::reply(&Nothing {})).into_response())
}

/// The user whose password this is. Outside the account's networks, a right password is answered like a wrong one.
async fn check_password(request: &Request, given: &Credentials) -> Result<User> {
    let Tier { store, limiter, .. } = &*request.tier;
    let email = messages::customers::backfill::stored_email(store, &given.email).await?;
    // Guesses count against one password, so a new one ends the wait at every instance.
    let target = users::password_stamp(store, &email).await?;
    // By address too, so that a stranger's guesses do not lock the user out.
    let guesser = encryption::hash(format!("{} {target}", request.client()));
    let failures = login_attempts::failures(store, &guesser).await?;
    if let Some(wait) = failures.wait {
        return Err(Problem::too_many("wrong passwords", wait));
    }
    limiter.take(PER_USER, &guesser)?;
    limiter.take(PER_USER_ANYWHERE, &target)?;
    let verified = users::verify(store, &request.client(), &email, &given.password).await?;
    if let Some(id) = verified.as_ref().filter(|_| !failures.exist)
        && let Some(user) = users::find_enabled(store, id).await?
    {
        check_network(request, &user, Way::Password).await?;
        return Ok(user);
    }
    let user = users::find(store, &email).await?;
    if let Some(user) = &user {
        check_network(request, user, Way::Password).await?;
    }

    // One commit for every failure, so that its time does not show which addresses have a user.
    let tx = store.begin().await?;
    login_attempts::count(&tx, &guesser, verified.is_some()).await?;
    let wrong =
        Problem::new(Code::Unauthenticated, "WRONG_PASSWORD", "the e-mail address or the password is wrong");
    match user {
        Some(user) if verified.as_ref() == Some(&user.id) => {
            tx.commit().await?;
            Ok(user)
        }
        Some(user) => Err(refuse(request, tx, &user, Way::Password, wrong).await),
        None => {
            tx.commit().await?;
            Err(wrong)
        }
    }
}

async fn by_link(request: &Request, user: &User, secret: &str) -> Result<SetCookie> {
    check_network(request, user, Way::Link).await?;
    let tx = request.tier.store.begin().await?;
    match sessions::use_link(&tx, secret).await {
        Ok(()) => start_session(request, tx, user, Way::Link).await,
        Err(spent @ messages::Error::Invalid(_)) => {
            Err(refuse(request, tx, user, Way::Link, spent.into()).await)
        }
        Err(failure) => Err(failure.into()),
    }
}

/// The account that a setup link names; empty if it names none.
async fn account_to_set_up(tier: &Tier, secret: &str) -> Result<String> {
    match sessions::check_link(&tier.store, secret).await? {
        Purpose::Setup(account) => Ok(account),
        Purpose::SignIn(_) => Err(Problem::forbidden("this is no setup link")),
    }
}

/// Listing and creating accounts are an operator's requests, which a tier with tokens never makes.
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
async fn set_up(request: &Request, given: Setup) -> Result<User> {
    let tier = &*request.tier;
    let bound = account_to_set_up(tier, &given.link).await?;
    check_bound(tier, &bound)?;
    // Input is checked first: the cluster cannot delete an account.
    let (company, name) =
        (limits::required("company's name", &given.company)?, limits::required("name", &given.name)?);
    if users::find(&tier.store, &given.email).await?.is_some() {
        return Err(Problem::wrong(wording!("email_taken", "another user has this e-mail address")));
    }
    let hash = users::hash_password(&request.client(), &given.password).await?;
    let email = Address::read(Kind::Email, &given.email, "")?.normal;
    let wanted = if bound.is_empty() { &given.account } else { &bound };
    let account = open_account(tier, wanted, &company, &email).await?;

    let user = User { account, name, email, role: Role::Administrator, ..User::default() };
    let mut tx = tier.store.begin().await?;
    sessions::use_link(&tx, &given.link).await?;
    domains::add_account(&tx, &user.account, &company).await?;
    networks::check_staff(&sign_in_limits::get(&tx, &user.account).await?.networks, request.address())?;
    if given.searches_messages {
        word_index::enable(&mut tx, &user.account, true).await?;
    }
    let user = User { id: users::save(&mut tx, &user).await?, ..user };
    users::set_password(&tx, &user.id, &hash).await?;
    let entry = audit::Entry::new(&tx, &request.audit_actor(&user), "setup", &user.account);
    entry.add(&tx, "OK", Changes::of_user(&User::default(), &user)).await?;
    tx.commit().await?;
    Ok(user)
}

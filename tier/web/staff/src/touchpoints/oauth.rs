//! OAuth: an administrator signs in at a provider, which gives a touchpoint or a connection a token.

use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::accounts::domains;
use messages::automations::connections::{self, Connection};
use messages::base::signals::Topic;
use messages::encryption;
use messages::organisation::rights::Right;
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::Fault;
use outside::form::Credentials;
use outside::oauth::{Attempt, SignIn};
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::audit;
use web_base::http::{Request, no_such_endpoint};
use web_base::{Problem, Result};
use web_services::providers::Opened;

const LIFE_MS: i64 = 600_000;

/// The id of the thing that a sign-in is for.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Target {
    Touchpoint(String),
    Connection(String),
}

/// It travels through the provider, encrypted for the session that started the sign-in.
#[derive(Serialize, Deserialize)]
struct State {
    #[serde(flatten)]
    target: Target,
    /// The code must go to the server that the sign-in was started for.
    token_url: String,
    verifier: String,
    expires_at: i64,
}

/// The thing that gets the token.
enum Holder {
    Touchpoint(Box<TouchpointConfig>),
    Connection(Box<Connection>),
}

/// A holder with its way to sign in.
struct Account {
    holder: Holder,
    client: Box<dyn SignIn>,
    credentials: Credentials,
}

pub async fn step(Path(step): Path<String>, request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.require(Right::ManageTouchpoints)?;
    let origin = request
        .own_origin()
        .ok_or_else(|| Problem::invalid("the pages' address is not known: give --web-url"))?;
    let callback = format!("{origin}/api/oauth/callback");
    match step.as_str() {
        "start" => start(&caller, &request, &callback).await,
        "callback" => finish(&caller, &request, &callback).await,
        _ => Err(no_such_endpoint()),
    }
}

fn key(caller: &Caller) -> encryption::Key {
    caller.store().tickets.derive("oauth")
}

async fn start(caller: &Caller, request: &Request, callback: &str) -> Result<Response> {
    let target = match request.query("connection") {
        id if id.is_empty() => Target::Touchpoint(request.query("touchpoint")),
        id => Target::Connection(id),
    };
    let Account { client, .. } = Account::of(caller, &target).await?;
    let state = State {
        target,
        token_url: client.token_url(),
        verifier: encryption::token(),
        expires_at: caller.store().now() + LIFE_MS,
    };
    let encrypted = BASE64_URL_SAFE_NO_PAD.encode(key(caller).encrypt_json(&caller.session.id, &state));
    Ok(Redirect::to(&client.address(Attempt { callback, verifier: &state.verifier }, &encrypted))
        .into_response())
}

async fn finish(caller: &Caller, request: &Request, callback: &str) -> Result<Response> {
    let expired =
        || Problem::invalid("this sign-in has expired, or was started in another session: start it again");
    let encrypted = BASE64_URL_SAFE_NO_PAD.decode(request.query("state")).unwrap_or_default();
    let state: State = key(caller).decrypt_json(&caller.session.id, encrypted).map_err(|_| expired())?;
    let Account { holder, client, credentials } = Account::of(caller, &state.target).await?;
    if state.expires_at <= caller.store().now() || state.token_url != client.token_url() {
        return Err(expired());
    }
    let redeem = async {
        let token = match request.query("code").as_str() {
            "" => Err(outside::Cause::Credentials.with(format!("OAuth: {}", request.query("error")))),
            code => {
                client
                    .redeem(caller.tier.to_providers(), Attempt { callback, verifier: &state.verifier }, code)
                    .await
            }
        };
        let token = token.map_err(|fault| fault.redacted(&credentials));
        let name = client.credential();
        match &holder {
            Holder::Touchpoint(touchpoint_config) => {
                keep_at_touchpoint(caller, touchpoint_config, name, token.as_deref()).await?
            }
            Holder::Connection(connection) => {
                keep_at_connection(caller, connection, name, token.as_deref()).await?
            }
        }
        token.map(drop).map_err(|fault| Problem::unauthenticated(fault.detail))
    };
    let (kind, domain, id) = match &holder {
        Holder::Touchpoint(touchpoint_config) => {
            ("touchpoint", &touchpoint_config.domain, &touchpoint_config.touchpoint)
        }
        Holder::Connection(connection) => ("connection", &connection.domain, &connection.id),
    };
    let subject = format!("{domain}, {id}");
    let outcome =
        audit::record(caller.store(), &caller.audit_actor(), "oauth/callback", &subject, redeem).await;
    let word = if outcome.is_ok() { "ok" } else { "failed" };
    Ok(Redirect::to(&format!("/admin/{kind}s?domain={domain}&signed_in={word}&{kind}={id}")).into_response())
}

impl Account {
    /// The provider's redirect names no domain, so any of the administrator's will do.
    async fn of(caller: &Caller, target: &Target) -> Result<Self> {
        match target {
            Target::Touchpoint(id) => Self::of_touchpoint(caller, id).await,
            Target::Connection(id) => Self::of_connection(caller, id).await,
        }
    }

    async fn of_touchpoint(caller: &Caller, id: &str) -> Result<Self> {
        let touchpoint_config = touchpoint_configs::get(caller.store(), id).await?;
        let touchpoint_config = touchpoint_config
            .filter(|one| one.account == caller.user.account)
            .ok_or_else(|| Problem::unknown("touchpoint"))?;
        let Opened { provider, credentials } = Opened::of(&caller.tier, &touchpoint_config).await?;
        let client = provider.sign_in().ok_or_else(|| without_page("touchpoint"))?;
        Ok(Self { holder: Holder::Touchpoint(Box::new(touchpoint_config)), client, credentials })
    }

    async fn of_connection(caller: &Caller, id: &str) -> Result<Self> {
        let stored = connections::get(caller.store(), id).await?;
        if domains::get(caller.store(), &stored.domain).await?.account != caller.user.account {
            return Err(Problem::unknown("connection"));
        }
        let opened = stored.open(caller.store())?;
        let client = Box::new(automations::sign_in(&opened).ok_or_else(|| without_page("connection"))?);
        Ok(Self { holder: Holder::Connection(Box::new(stored)), client, credentials: opened.credentials })
    }
}

fn without_page(what: &str) -> Problem {
    Problem::invalid(format!("this {what} has no page for signing in: check its settings"))
}

/// Stores the token; or the error, in the touchpoint's log.
async fn keep_at_touchpoint(
    caller: &Caller,
    touchpoint_config: &TouchpointConfig,
    name: &str,
    token: std::result::Result<&str, &Fault>,
) -> Result {
    let mut tx = caller.store().begin().await?;
    match token {
        Ok(token) => {
            credentials::replace(&tx, &touchpoint_config.touchpoint, name, None, token).await?;
            touchpoint_configs::note_connected(&tx, &touchpoint_config.touchpoint, &caller.user.name).await?;
            health::reset(&tx, &touchpoint_config.touchpoint).await?;
            tx.wake(Topic::Directory(&touchpoint_config.domain));
        }
        Err(fault) => health::record(&mut tx, touchpoint_config, Kind::Test, Some(fault)),
    }
    tx.commit().await?;
    super::settings::retry_jobs_now(caller, touchpoint_config).await
}

/// Stores the token; or the error, in the connection's health.
async fn keep_at_connection(
    caller: &Caller,
    connection: &Connection,
    name: &str,
    token: std::result::Result<&str, &Fault>,
) -> Result {
    let mut tx = caller.store().begin().await?;
    match token {
        Ok(token) => {
            connections::replace_credential(&tx, connection, name, None, token).await?;
            connections::resume(&tx, &connection.id).await?;
            connections::health::clear(&mut tx, &connection.domain, &connection.id).await?;
        }
        Err(fault) => connections::health::record_test(
            &mut tx,
            &connection.id,
            Err(fault),
            health::Measurement::default(),
        ),
    }
    tx.commit().await?;
    crate::connections::retry_jobs_now(caller, &connection.id).await
}

//! An administrator's sign-in at a touchpoint's provider, which gives the touchpoint a token.

use super::{Caller, audit};
use crate::http::{Request, no_such_call};
use crate::provider::Opened;
use crate::{Problem, Result};
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use channels::oauth::{Attempt, SignIn};
use messages::entrances::{self, Entrance};
use messages::health::{self, Kind};
use messages::signals::Topic;
use messages::users::Role;
use messages::{credentials, seal};
use serde::{Deserialize, Serialize};

const LIFE_MS: i64 = 600_000;

/// It travels through the provider, sealed for the session that began the sign-in.
#[derive(Serialize, Deserialize)]
struct State {
    touchpoint: String,
    /// The code must go to the server that the sign-in was begun for.
    token_url: String,
    verifier: String,
    expires_at: i64,
}

pub(crate) async fn step(Path(step): Path<String>, request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.require(Role::Administrator)?;
    let origin = request
        .own_origin()
        .ok_or_else(|| Problem::invalid("the pages' address is not known: give --web-url"))?;
    let callback = format!("{origin}/api/oauth/callback");
    match step.as_str() {
        "start" => start(&caller, &request.query("touchpoint"), &callback).await,
        "callback" => finish(&caller, &request, &callback).await,
        _ => Err(no_such_call()),
    }
}

fn key(caller: &Caller) -> seal::Key {
    caller.store().tickets.derive("oauth")
}

async fn client(caller: &Caller, touchpoint: &str) -> Result<(Entrance, Opened, Box<dyn SignIn>)> {
    let entrance = entrances::get(caller.store(), touchpoint).await?;
    let entrance = entrance
        .filter(|one| one.account == caller.user.account)
        .ok_or_else(|| Problem::unknown("touchpoint"))?;
    let opened = Opened::of(&caller.tier, &entrance).await?;
    let client = opened.provider.sign_in();
    let client = client
        .ok_or_else(|| Problem::invalid("this touchpoint has no page for signing in: check its settings"))?;
    Ok((entrance, opened, client))
}

async fn start(caller: &Caller, touchpoint: &str, callback: &str) -> Result<Response> {
    let (.., client) = client(caller, touchpoint).await?;
    let state = State {
        touchpoint: touchpoint.to_owned(),
        token_url: client.token_url(),
        verifier: seal::token(),
        expires_at: caller.store().now() + LIFE_MS,
    };
    let sealed = BASE64_URL_SAFE_NO_PAD.encode(key(caller).seal_json(&caller.session, &state));
    Ok(Redirect::to(&client.address(Attempt { callback, verifier: &state.verifier }, &sealed))
        .into_response())
}

async fn finish(caller: &Caller, request: &Request, callback: &str) -> Result<Response> {
    let expired =
        || Problem::invalid("this sign-in has expired, or was begun in another session: begin it again");
    let sealed = BASE64_URL_SAFE_NO_PAD.decode(request.query("state")).unwrap_or_default();
    let state: State = key(caller).open_json(&caller.session, sealed).map_err(|_| expired())?;
    let (entrance, opened, client) = client(caller, &state.touchpoint).await?;
    if state.expires_at <= caller.store().now() || state.token_url != client.token_url() {
        return Err(expired());
    }
    let redeem = async {
        let token = match request.query("code").as_str() {
            "" => Err(channels::Cause::Credentials.with(format!("OAuth: {}", request.query("error")))),
            code => {
                client
                    .redeem(caller.tier.to_providers(), Attempt { callback, verifier: &state.verifier }, code)
                    .await
            }
        };
        keep(caller, &entrance, client.credential(), token.map_err(|fault| opened.redact(fault))).await
    };
    let subject = format!("{}, {}", entrance.domain, entrance.touchpoint);
    let outcome = audit::record(caller.store(), &caller.user, "oauth/callback", &subject, redeem).await;
    let word = if outcome.is_ok() { "ok" } else { "failed" };
    let Entrance { domain, touchpoint, .. } = entrance;
    Ok(Redirect::to(&format!("/admin/touchpoints?domain={domain}&signed_in={word}&touchpoint={touchpoint}"))
        .into_response())
}

/// Stores the token; or the fault, in the touchpoint's log.
async fn keep(
    caller: &Caller,
    entrance: &Entrance,
    name: &str,
    token: std::result::Result<String, channels::Fault>,
) -> Result {
    let mut tx = caller.store().begin().await?;
    match &token {
        Ok(token) => {
            credentials::replace(&tx, &entrance.touchpoint, name, None, token).await?;
            entrances::note_connected(&tx, &entrance.touchpoint, &caller.user.name).await?;
            health::reset(&tx, &entrance.touchpoint).await?;
            tx.wake(Topic::Directory(&entrance.domain));
        }
        Err(fault) => health::record(&mut tx, entrance, Kind::Test, Some(fault)),
    }
    tx.commit().await?;
    super::entrances::hasten(caller, entrance).await?;
    token.map(drop).map_err(|fault| Problem::unauthenticated(fault.detail))
}

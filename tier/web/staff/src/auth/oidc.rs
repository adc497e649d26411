//! Single sign-on by OpenID Connect: the code flow with PKCE. State, nonce and verifier derive from a secret in the
//! browser's cookie, so any instance can finish the flow, and no other browser can.
//!
//! The first sign-in finds the user by a verified e-mail address. Later ones go by the provider's id of that person.

use super::session::{self, Way};
use axum::extract::Path;
use axum::response::{AppendHeaders, IntoResponse, Redirect, Response};
use messages::organisation::provisioning::claims as group_claims;
use messages::staff::oidc_subjects;
use messages::staff::users::{self, User};
use messages::{Store, encryption};
use std::collections::BTreeSet;
use tonic::Code;
use web_base::auth::networks::NETWORK_NOT_ALLOWED;
use web_base::http::{Request, no_such_endpoint};
use web_base::oidc::{Flow, Grant, Groups, Oidc, require};
use web_base::{Problem, Result};
use web_services::people::provisioning;

const COOKIE: &str = "centralita_sso";
const FLOW_MAX_S: i64 = 600;
const NO_USER: &str = "NO_USER";

pub async fn step(Path(step): Path<String>, request: Request) -> Result<Response> {
    let oidc = request.tier.config.oidc.as_ref().ok_or_else(no_such_endpoint)?;
    request.tier.limiter.take(session::PER_CLIENT, &request.client())?;
    let answer = match step.as_str() {
        "sso" => begin(oidc, &request).await,
        "callback" => finish(oidc, &request).await,
        _ => return Err(no_such_endpoint()),
    };
    Ok(answer.unwrap_or_else(|problem| {
        tracing::warn!(%problem, "single sign-on failed");
        request.tier.metrics.refused(&problem);
        let outcome = match problem.reason.as_str() {
            NO_USER | session::DISABLED => "unknown",
            NETWORK_NOT_ALLOWED => "network",
            _ => "failed",
        };
        back(outcome).into_response()
    }))
}

async fn begin(oidc: &Oidc, request: &Request) -> Result<Response> {
    let secret = encryption::token();
    let address = oidc.authorization_address(&flow(request, &secret)?).await?;
    Ok(([request.set_secret(COOKIE, &secret, FLOW_MAX_S)], Redirect::to(&address)).into_response())
}

async fn finish(oidc: &Oidc, request: &Request) -> Result<Response> {
    let (secret, store) = (request.secret(COOKIE), &request.tier.store);
    let flow = flow(request, secret)?;
    require(
        !secret.is_empty() && request.query("state") == flow.state,
        "the flow is too old, or began in another browser",
    )?;
    let error = request.query("error");
    require(
        error.is_empty(),
        &format!("the provider responds with {:.100}", error.escape_debug().to_string()),
    )?;

    let grant = oidc.redeem(&flow, &request.query("code")).await?;
    let user = match users::by_subject(store, oidc.issuer(), &grant.person.sub).await? {
        Some(user) => session::check_network(request, &user, Way::Sso).await.map(|()| user)?,
        None => recognise(oidc, request, &grant).await?,
    };
    apply_groups(oidc, request, &grant, &user).await?;
    let session = session::start_session(request, store.begin().await?, &user, Way::Sso).await?;
    Ok((AppendHeaders([session, request.set_secret(COOKIE, "", 0)]), back("done")).into_response())
}

/// Gives the user what the groups in the account's claim are mapped to.
async fn apply_groups(oidc: &Oidc, request: &Request, grant: &Grant, user: &User) -> Result {
    let tier = &request.tier;
    let claim = group_claims::settings(&tier.store, &user.account).await?;
    if claim.name.is_empty() || user.disabled {
        return Ok(());
    }
    let groups = match oidc.groups(grant, &claim.name).await? {
        Some(Groups::Listed(groups)) => groups,
        Some(Groups::TooMany) => {
            tracing::warn!(user = user.id, "the provider lists no groups for a person who is in too many");
            return Ok(());
        }
        None if claim.missing_removes_groups => BTreeSet::new(),
        // The person may have left the last group, but a mistake at the provider looks the same.
        None => {
            if !group_claims::of_user(&tier.store, &user.id).await?.is_empty() {
                tracing::warn!(
                    user = user.id,
                    claim = claim.name,
                    "the provider has not sent the claim with the groups, so the person keeps the previous ones"
                );
            }
            return Ok(());
        }
    };
    provisioning::apply_claimed(tier, user, &request.audit_actor(user), &groups).await
}

/// The user of a person who signs in for the first time. An enabled user is bound to that person from now on.
async fn recognise(oidc: &Oidc, request: &Request, grant: &Grant) -> Result<User> {
    let store = &request.tier.store;
    let email = oidc.email(grant).await?;
    let user = user_with(store, &email.address).await?;
    session::check_network(request, &user, Way::Sso).await?;
    let refusal = if !email.is_verified {
        let message = "the provider has not verified the user's e-mail address: verify it there, or see \
                       oidc_trust_email if the provider sends no email_verified";
        Problem::new(Code::Unauthenticated, "UNVERIFIED_ADDRESS", message)
    } else if user.disabled || oidc_subjects::bind(store, &user.id, oidc.issuer(), &grant.person.sub).await? {
        return Ok(user);
    } else {
        let message = "the user is bound to another person at the provider: an administrator can reset the user's \
                       single sign-on under People";
        Problem::new(Code::Unauthenticated, "OTHER_PERSON", message)
    };
    Err(session::refuse(request, store.begin().await?, &user, Way::Sso, refusal).await)
}

async fn user_with(store: &Store, address: &str) -> Result<User> {
    // The search forgives typing, and would take a look-alike for the user's address.
    let user = users::find(store, address)
        .await?
        .filter(|user| messages::customers::address::email::is_same(&user.email, address));
    user.ok_or_else(|| {
        Problem::new(Code::Unauthenticated, NO_USER, "no user has the provider's e-mail address")
    })
}

fn flow(request: &Request, secret: &str) -> Result<Flow> {
    let origin = request.own_origin().ok_or_else(|| Problem::invalid("single sign-on needs web_url"))?;
    let derive = |purpose: &str| encryption::hash(format!("{purpose} {secret}"));
    Ok(Flow {
        callback: origin + "/sign-in/callback",
        state: derive("state"),
        nonce: derive("nonce"),
        verifier: derive("verifier"),
    })
}

fn back(outcome: &str) -> Redirect {
    Redirect::to(&format!("/sign-in?sso={outcome}"))
}

//! The pages of agents, supervisors and administrators, and their calls.

mod access;
mod admin;
mod audit;
mod contacts;
mod conversations;
mod desk;
pub(crate) mod export;
mod failures;
mod live;
pub(crate) mod oidc;
mod proxy;
pub(crate) mod sign_in;
pub(crate) mod socket;
#[cfg(test)]
mod table;
mod users;

use self::access::Caller;
use crate::Result;
use crate::http::page::Page;
use crate::http::{self, BODY_MAX, FILE_BODY_MAX, Input, Request};
use axum::response::{IntoResponse, Redirect, Response};
use futures::future::BoxFuture;
use messages::resources::{self, Kind};
use messages::users::Role;
use messages::{domains, entrances};
use serde_json::{Value, json};

type Handler = for<'a> fn(&'a Caller, &'a Input) -> BoxFuture<'a, Result<Value>>;

macro_rules! calls {
    ($($role:ident: $($name:literal => $handler:path),+;)+) => {
        &[$($(($name, Role::$role, |caller, input| Box::pin($handler(caller, input)))),+),+]
    };
}

/// Every call at `POST /api/NAME`, by the least role that may make it. [`proxy`] has the cluster's.
const CALLS: &[(&str, Role, Handler)] = calls! {
    Agent:
        "agents" => live::agents,
        "templates" => admin::templates,
        "conversations/inbox" => conversations::inbox,
        "conversations/send" => conversations::send,
        "conversations/start" => conversations::start,
        "contacts/search" => contacts::search,
        "contacts/get" => contacts::get,
        "contacts/create" => contacts::create,
        "contacts/update" => contacts::update,
        "contacts/attach" => contacts::attach,
        "contacts/detach" => contacts::detach,
        "contacts/merge" => contacts::merge,
        "contacts/split" => contacts::split,
        "me/hand-back" => desk::hand_back,
        "me/password" => users::change_password,
        "me/sessions" => users::sessions,
        "me/end-session" => users::end_session;
    Supervisor:
        "live" => live::overview,
        "live/figures" => live::figures,
        "conversations/history" => conversations::history;
    Administrator:
        "contacts/erase" => contacts::erase,
        "audit" => audit::list,
        "failures" => failures::list,
        "failures/retry" => failures::retry,
        "failures/dismiss" => failures::dismiss,
        "users" => users::list,
        "users/save" => users::save,
        "users/sign-out" => users::sign_out,
        "templates/save" => admin::save_template,
        "templates/delete" => admin::delete_template,
        "entrances" => admin::entrances,
        "entrances/save" => admin::save_entrance,
        "entrances/renew" => admin::renew_secrets,
        "settings/save" => admin::save_settings;
};

pub(crate) async fn call(mut request: Request, name: String) -> Result<Response> {
    request.check_origin()?;
    let caller = Caller::of(&request).await?;
    let own = CALLS.iter().find(|(known, ..)| *known == name);
    caller.require(own.map_or_else(|| proxy::role(&name), |(_, role, _)| Ok(*role))?)?;
    request.sender = http::Client::User(caller.user.id.clone());
    let input = request.input(if name == "conversations/send" { FILE_BODY_MAX } else { BODY_MAX }).await?;
    let act = match own {
        Some((.., handler)) => handler(&caller, &input),
        None => Box::pin(proxy::call(&caller, &name, &input)),
    };
    let answer = if audit::covers(&name) {
        audit::record(caller.store(), &caller.user, &name, &audit::subject(&caller, &input), act).await?
    } else {
        act.await?
    };
    Ok(http::reply(&answer))
}

/// One page holds all screens, so that the desk stays signed on while its agent looks elsewhere.
pub(crate) async fn page(request: Request) -> Result<Response> {
    let caller = match Caller::of(&request).await {
        Err(problem) if problem.code == tonic::Code::Unauthenticated => {
            let wanted = request.head.uri.path_and_query().map_or("/", |wanted| wanted.as_str());
            return Ok(Redirect::to(&format!("/sign-in?{wanted}")).into_response());
        }
        caller => caller?,
    };
    let data = directory(&caller).await?;
    Ok(Page { module: "shell/main.js", styles: &["thread", "shell", "desk", "tables"], data, ancestors: "" }
        .render(&request))
}

/// The facts that all screens use.
async fn directory(caller: &Caller) -> Result<Value> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let all = domains::list(store, &caller.user.account).await?;
    let entrances = entrances::list(store, domain).await?;
    Ok(json!({
        "user": caller.user,
        "agent": caller.agent(),
        "domain": caller.domain,
        "domains": all.iter().filter(|domain| access::has_domain(&caller.user, domain)).collect::<Vec<_>>(),
        "queues": resources::list(store, domain, Kind::Queue).await?,
        "touchpoints": resources::list(store, domain, Kind::Touchpoint).await?,
        "apps": entrances.iter().filter(|one| one.channel == entrances::APP).map(|one| &one.touchpoint).collect::<Vec<_>>(),
        "public_url": caller.tier.public_url,
        "now": store.now(),
        "version": http::assets::version(),
    }))
}

/// Commits a call that has nothing to return.
async fn done(tx: messages::Tx) -> Result<Value> {
    tx.commit().await?;
    Ok(json!({}))
}

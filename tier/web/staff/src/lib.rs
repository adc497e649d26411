//! The endpoints for agents, supervisors and administrators, with a module for each screen.

#![allow(missing_docs, reason = "only the other crates of the web tier use these items")]

pub mod audit;
pub mod auth;
pub mod calls;
pub mod cases;
mod catalogue;
pub mod cluster_proxy;
pub mod connections;
pub mod contacts;
pub mod desk;
pub mod directory;
mod download_text;
mod feature;
pub mod flows;
pub mod history;
pub mod knowledge;
pub mod live;
pub mod organisation;
pub mod people;
mod pictures;
pub mod planning;
pub mod quality;
pub mod reports;
mod rules;
pub(crate) mod settings;
pub mod socket;
pub mod touchpoints;

use self::feature::{Endpoint, Feature};
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_base::api::Nothing;
use web_base::auth::needs::Needs;
use web_base::auth::networks::NETWORK_NOT_ALLOWED;
use web_base::http::page::{Entry, Page};
use web_base::http::{self, BODY_MAX, FILE_BODY_MAX, Request};

/// The header of a request that is no sign of a user's activity. Pages report that separately.
const BACKGROUND: &str = "centralita-background";

const FEATURES: &[&[Feature]] = &[
    &[
        audit::FEATURE,
        auth::FEATURE,
        cases::FEATURE,
        catalogue::FEATURE,
        connections::FEATURE,
        contacts::FEATURE,
        desk::FEATURE,
        flows::FEATURE,
        history::FEATURE,
        live::FEATURE,
        organisation::FEATURE,
        people::FEATURE,
        pictures::FEATURE,
        quality::FEATURE,
        reports::FEATURE,
        rules::FEATURE,
        settings::FEATURE,
        touchpoints::FEATURE,
    ],
    planning::FEATURES,
    knowledge::FEATURES,
    calls::FEATURES,
];

fn features() -> impl Iterator<Item = &'static Feature> {
    FEATURES.iter().copied().flatten()
}

pub fn all_endpoints() -> impl Iterator<Item = &'static Endpoint> {
    features().flat_map(|feature| feature.endpoints)
}

/// An endpoint with its feature. Any other name may be a method of the cluster.
fn find(name: &str) -> (&'static Feature, Option<&'static Endpoint>) {
    let own = |feature: &'static Feature| {
        Some((feature, Some(feature.endpoints.iter().find(|one| one.name == name)?)))
    };
    features().find_map(own).unwrap_or((&cluster_proxy::FEATURE, None))
}

/// Whether the requests of an endpoint or a method enter the audit log.
pub fn is_audited(name: &str) -> bool {
    audit::entry::covers(find(name).0, name)
}

#[cfg(debug_assertions)]
pub fn declare(types: &mut web_base::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    all_endpoints().for_each(|endpoint| (endpoint.declare)(types));
    live::declare(types);
    types.visit::<directory::Directory<'static>>();
    types.visit::<directory::shared::Document>();
    types.visit::<messages::organisation::roles::BuiltInRole>();
    types.visit::<web_base::api::Uploaded>();
    types.visit::<desk::session::DeskView>();
    types.visit::<desk::watch::ThreadView>();
    types.visit::<desk::inbox_feed::InboxUpdate>();
}

pub async fn handle(Path(name): Path<String>, mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let mut caller = Caller::of(&request).await?;
    if request.header(BACKGROUND).is_empty() {
        caller.session.note_activity(&request.tier).await;
    }
    let (feature, own) = find(&name);
    caller.check(own.map_or_else(|| cluster_proxy::rights(&name).map(Needs::OneOf), |own| Ok(own.needs))?)?;
    request.sender = http::Client::user(&caller.user);
    let is_large = feature.with_large_body.contains(&name.as_str());
    let input = request.input(if is_large { FILE_BODY_MAX } else { BODY_MAX }).await?;
    caller.original = input.0["original"].as_object().cloned().unwrap_or_default();
    let entry = audit::entry::Entry::of(&caller, feature, &name, &input).await?;
    let act = match own {
        Some(endpoint) => (endpoint.run)(&caller, input),
        None => Box::pin(cluster_proxy::forward(&caller, &name, input)),
    };
    match entry {
        Some(entry) => entry.record(&caller, &name, act).await,
        None => act.await,
    }
}

/// Uploads a file ahead of its message, for the conversation that the query names.
pub async fn upload(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let caller = Caller::of(&request).await?;
    caller.require_any(&[Right::UseDesk, Right::ManageConversations])?;
    request.sender = http::Client::user(&caller.user);
    let touchpoint_config =
        desk::conversations::config_for_files(&caller, &request.query("conversation").into()).await?;
    http::upload::receive(&mut request, &touchpoint_config).await
}

/// One page holds all screens, so that the desk stays signed on while its agent looks elsewhere.
pub async fn page(request: Request) -> Result<Response> {
    let caller = match Caller::of(&request).await {
        Err(problem)
            if problem.code == tonic::Code::Unauthenticated || problem.reason == NETWORK_NOT_ALLOWED =>
        {
            request.note_refusal(&problem).await;
            let wanted = request.head.uri.path_and_query().map_or("/", |wanted| wanted.as_str());
            return Ok(Redirect::to(&format!("/sign-in?{wanted}")).into_response());
        }
        caller => caller?,
    };
    let parts = directory::Parts::read(&caller).await?;
    // A program that reads the page's data gets all of it, as from the released versions.
    let is_browser = request.header("accept").contains("text/html");
    let data = if is_browser { parts.brief(true) } else { serde_json::json!(parts.whole()) };
    Ok(Page { entry: Entry::Staff, data, ancestors: "" }.render(&request))
}

/// Commits a request that has nothing to return.
async fn done(tx: messages::Tx) -> Result<Nothing> {
    tx.commit().await?;
    Ok(Nothing {})
}

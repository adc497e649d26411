//! Answers an authenticated request by its path and method.

use super::change::{Change, Verb};
use super::failure::{Failure, Result, ScimType, reply};
use super::query::Query;
use super::resources::Resources;
use super::schemas::ResourceType;
use super::search::{list_response, search};
use super::user_writes::{self, Attempt};
use super::{deactivation, discovery, group_writes};
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::organisation::provisioning::members;
use serde_json::Value;
use tonic::Code;
use web_base::http::{Input, Request, no_such_endpoint};

const BODY_BYTES_MAX: usize = 2 << 20;
/// PATCH does not return a larger group, since providers add members one request at a time.
const RETURNED_MEMBERS_MAX: i64 = 1_000;

pub(super) async fn answer(resources: &Resources, path: &str, request: &mut Request) -> Result<Response> {
    let (endpoint, rest) = path.split_once('/').unwrap_or((path, ""));
    let (method, base) = (request.head.method.clone(), &resources.base);
    let named = ResourceType::ALL.into_iter().find(|one| one.endpoint().eq_ignore_ascii_case(endpoint));
    match (named, endpoint, rest) {
        (Some(resource_type), _, "") if method == Method::POST => {
            create(resources, resource_type, request).await
        }
        (Some(resource_type), _, "") => list(resources, &[resource_type], request, "GET, POST").await,
        (Some(resource_type), _, ".search") => search_by_body(resources, &[resource_type], request).await,
        (Some(resource_type), _, id) => single(resources, resource_type, id, request).await,
        (None, "", "") => list(resources, &ResourceType::ALL, request, "GET").await,
        (None, ".search", "") => search_by_body(resources, &ResourceType::ALL, request).await,
        (None, "ServiceProviderConfig" | "ResourceTypes" | "Schemas", _) if method != Method::GET => {
            Ok(wrong_method("GET"))
        }
        (None, "ServiceProviderConfig", "") => Ok(reply(&discovery::configuration(base))),
        (None, "ResourceTypes", id) => described(discovery::resource_types(base), id),
        (None, "Schemas", id) => described(discovery::all_schemas(base), id),
        (None, "Bulk" | "Me", _) => Err(Failure::with_status(
            StatusCode::NOT_IMPLEMENTED,
            "this is not supported: use /Users and /Groups",
        )),
        _ => Err(no_such_endpoint().into()),
    }
}

fn wrong_method(allowed: &'static str) -> Response {
    let failure =
        Failure::with_status(StatusCode::METHOD_NOT_ALLOWED, &format!("this address takes {allowed}"));
    ([(header::ALLOW, allowed)], failure).into_response()
}

/// All of some documents, or the one with an id.
fn described(documents: Vec<Value>, id: &str) -> Result<Response> {
    if id.is_empty() {
        let total = documents.len();
        return Ok(reply(&list_response(documents, total, 1)));
    }
    Ok(reply(documents.iter().find(|document| document["id"] == id).ok_or_else(no_such_endpoint)?))
}

fn query_of(request: &Request) -> Result<Query> {
    Query::of_address(request.head.uri.query().unwrap_or_default())
}

async fn body_of(request: &mut Request) -> Result<Value> {
    match request.input(BODY_BYTES_MAX).await {
        Ok(Input(body)) if body.is_object() => Ok(body),
        Ok(_) => Err(ScimType::InvalidSyntax.because("the request must be a JSON object")),
        Err(problem) if problem.code == Code::InvalidArgument => {
            Err(ScimType::InvalidSyntax.because(problem))
        }
        Err(problem) if problem.code == Code::OutOfRange => {
            let detail =
                format!("a request can have at most {BODY_BYTES_MAX} bytes: send fewer members at once");
            Err(Failure::with_status(StatusCode::PAYLOAD_TOO_LARGE, &detail))
        }
        Err(problem) => Err(problem.into()),
    }
}

async fn list(
    resources: &Resources,
    types: &[ResourceType],
    request: &Request,
    allowed: &'static str,
) -> Result<Response> {
    if request.head.method != Method::GET {
        return Ok(wrong_method(allowed));
    }
    Ok(reply(&search(resources, types, &query_of(request)?).await?))
}

async fn search_by_body(
    resources: &Resources,
    types: &[ResourceType],
    request: &mut Request,
) -> Result<Response> {
    if request.head.method != Method::POST {
        return Ok(wrong_method("POST"));
    }
    let query = Query::of_body(&body_of(request).await?)?;
    Ok(reply(&search(resources, types, &query).await?))
}

async fn create(
    resources: &Resources,
    resource_type: ResourceType,
    request: &mut Request,
) -> Result<Response> {
    let query = query_of(request)?;
    let change = Change::whole(resource_type, body_of(request).await?)?;
    let id = match resource_type {
        ResourceType::User => user_writes::create(resources, change).await?,
        ResourceType::Group => group_writes::save(resources, None, change).await?,
    };
    // A new user is in no group yet.
    let response =
        show_parts(resources, resource_type, &id, &query, resource_type == ResourceType::Group).await?;
    Ok((StatusCode::CREATED, response).into_response())
}

async fn single(
    resources: &Resources,
    resource_type: ResourceType,
    id: &str,
    request: &mut Request,
) -> Result<Response> {
    let verb = match request.head.method {
        Method::GET => return show(resources, resource_type, id, &query_of(request)?).await,
        Method::DELETE => return delete(resources, resource_type, id).await,
        Method::PUT => Verb::Put,
        Method::PATCH => Verb::Patch,
        _ => return Ok(wrong_method("GET, PUT, PATCH, DELETE")),
    };
    let (query, body) = (query_of(request), body_of(request).await?);
    if resource_type == ResourceType::User {
        return change_user(resources, id, verb, body, query).await;
    }
    let query = query?;
    group_writes::save(resources, Some(id), Change::read(resource_type, verb, body)?).await?;
    if verb == Verb::Patch
        && !query.names_attributes()
        && members::count(resources.caller.store(), id).await? > RETURNED_MEMBERS_MAX
    {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    show(resources, resource_type, id, &query).await
}

/// Not even a mistake in the query holds up a deactivation.
async fn change_user(
    resources: &Resources,
    id: &str,
    verb: Verb,
    body: Value,
    query: Result<Query>,
) -> Result<Response> {
    let query = match (deactivation::wanted_state(verb, &body), query) {
        (Some(false), Ok(query)) => {
            deactivation::update(resources, id, verb, body).await?;
            query
        }
        (Some(false), Err(failure)) => return Err(deactivation::refuse(resources, id, failure).await),
        (active, query) => {
            let (query, change) = (query?, Change::read(ResourceType::User, verb, body)?);
            user_writes::update(resources, id, Attempt::Strict(change), active).await?;
            query
        }
    };
    show(resources, ResourceType::User, id, &query).await
}

async fn show(
    resources: &Resources,
    resource_type: ResourceType,
    id: &str,
    query: &Query,
) -> Result<Response> {
    show_parts(resources, resource_type, id, query, true).await
}

async fn show_parts(
    resources: &Resources,
    resource_type: ResourceType,
    id: &str,
    query: &Query,
    may_have_memberships: bool,
) -> Result<Response> {
    let projection = query.projection(resource_type);
    let with_memberships = may_have_memberships && projection.returns(resource_type.memberships());
    let resource = resources.get(resource_type, id, with_memberships).await?;
    let location = [(header::LOCATION, resources.location(resource_type, id))];
    Ok((location, reply(&projection.apply(resource))).into_response())
}

async fn delete(resources: &Resources, resource_type: ResourceType, id: &str) -> Result<Response> {
    match resource_type {
        ResourceType::User => deactivation::delete(resources, id).await?,
        ResourceType::Group => group_writes::delete(resources, id).await?,
    }
    Ok(StatusCode::NO_CONTENT.into_response())
}

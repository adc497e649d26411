//! Finds a request's operation, authenticates and counts the request, and runs the handler.

use super::call::Call;
use super::errors::{self, INVALID_REQUEST, METHOD_NOT_ALLOWED};
use super::method::Method;
use super::operation::Operation;
use super::operations::OPERATIONS;
use super::resources::files;
use super::{BASE, idempotency, openapi};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::organisation::api_keys::ApiKey;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use serde_json::Value;
use std::sync::{Arc, LazyLock};
use web_base::Caller;
use web_base::cluster::changes;
use web_base::http::{self, BODY_MAX, FILE_BODY_MAX, Input, REQUEST_MAX, Rate, Request};
use web_base::{Problem, Result, Tier};

/// The most requests of one key that an instance works on at once.
const AT_ONCE_MAX: u32 = 32;

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let counter = meter.u64_counter("centralita.api.requests");
    counter.with_description("Requests to the REST API, by operation and status.").build()
});

/// Makes dashboards show 0 instead of no data.
pub(super) fn start_counting() {
    REQUESTS.add(0, &[KeyValue::new("operation", ""), KeyValue::new("status", "200")]);
}

pub(super) async fn handle(request: Request) -> Response {
    let path = request.head.uri.path().strip_prefix(BASE).unwrap_or_default().to_owned();
    let method = request.head.method.clone();
    if path == "/openapi.json" {
        return if method == axum::http::Method::GET { openapi::respond() } else { wrong_method("GET") };
    }
    let found = OPERATIONS.iter().find_map(|one| Some((one.path, one.parameters_in(&path)?)));
    let Some((template, path_values)) = found else { return errors::respond(http::no_such_endpoint()) };
    let at_path: Vec<&'static Operation> = OPERATIONS.iter().filter(|one| one.path == template).collect();
    let Some(operation) = at_path.iter().copied().find(|one| one.method.name() == method.as_str()) else {
        let allowed: Vec<&str> = at_path.iter().map(|one| one.method.name()).collect();
        return wrong_method(&allowed.join(", "));
    };
    let response = authenticate_and_run(request, operation, path_values).await;
    let status = i64::from(response.status().as_u16());
    REQUESTS.add(1, &[KeyValue::new("operation", operation.id), KeyValue::new("status", status)]);
    response
}

fn wrong_method(allowed: &str) -> Response {
    let problem = METHOD_NOT_ALLOWED.problem(format!("this path has only these methods: {allowed}"));
    ([(header::ALLOW, allowed)], errors::respond(problem)).into_response()
}

async fn authenticate_and_run(
    request: Request,
    operation: &'static Operation,
    path_values: Vec<String>,
) -> Response {
    let (caller, key) = match Caller::of_key(&request).await {
        Ok(found) => found,
        Err(problem) => return errors::respond(problem),
    };
    let tier = Arc::clone(&request.tier);
    let admitted = tier.admit(&key.account, &key.id, tier.config.limits.app_calls);
    let headers = rate_headers(&tier, &key);
    let uri = request.head.uri.clone();
    let call = Call {
        caller,
        key,
        operation: operation.id,
        audit: operation.audit,
        path_values,
        uri,
        body: Value::Null,
        upload: None,
        idempotent: None,
    };
    let response = match admitted {
        Err(problem) => Err(problem),
        Ok(()) if matches!(operation.method, Method::Get | Method::Upload) => {
            run(request, operation, call).await
        }
        Ok(()) => run_to_its_end(&tier, request, operation, call).await,
    };
    (headers, response.unwrap_or_else(errors::respond)).into_response()
}

fn rate_headers(tier: &Tier, key: &ApiKey) -> [(&'static str, i64); 3] {
    let limit = tier.config.limits.app_calls;
    let (remaining, recovery) = tier.limiter.allowance(Rate::of_client(limit), &key.id);
    let reset_ms = tier.store.now() + recovery.as_millis() as i64;
    [
        ("x-ratelimit-limit", limit.into()),
        ("x-ratelimit-remaining", remaining.into()),
        ("x-ratelimit-reset", (reset_ms + 999) / 1_000),
    ]
}

/// A change goes on if its client hangs up, so that it is not left half done and a retry finds its result.
async fn run_to_its_end(
    tier: &Tier,
    request: Request,
    operation: &'static Operation,
    call: Call,
) -> Result<Response> {
    let store = tier.store.clone();
    let work = Box::pin(tokio::time::timeout(REQUEST_MAX, run(request, operation, call)));
    // The route's middleware does not see the changes of another task.
    let task = tier.tasks.spawn(async move { changes::visibly(&store, work).await });
    let in_time = task.await.map_err(Problem::unavailable)?;
    in_time.map_err(|_| Problem::unavailable("the request took too long: try again"))?
}

async fn run(mut request: Request, operation: &Operation, mut call: Call) -> Result<Response> {
    let _slot = request.tier.limiter.hold(AT_ONCE_MAX, "requests of this key at once", &call.key.id)?;
    operation.rights.check(&call.caller)?;
    if operation.method.has_body() && operation.takes_files() {
        request.sender = http::Client::configuration(&call.key.account, &call.key.id);
        call.body = as_object(request.input(FILE_BODY_MAX).await.map_err(malformed)?)?;
    } else if operation.method.has_body() {
        request.sender = http::Client::app(&call.key.account, &call.key.id);
        call.body = read_body(&mut request).await?;
    } else if operation.method == Method::Upload {
        request.sender = http::Client::app(&call.key.account, &call.key.id);
        call.upload = Some(files::receive(&call, &mut request).await?);
    }
    if operation.replay.is_some() {
        call.idempotent = idempotency::identify(&request, &call.key.id, &call.body)?;
    }
    let mut response = match (&call.idempotent, operation.replay) {
        (Some(idempotent), Some(replay)) => {
            idempotency::run_once(&call, idempotent, operation.run, replay).await?
        }
        _ => (operation.run)(&call).await?.response,
    };
    *response.status_mut() = StatusCode::from_u16(operation.status).expect("the table has valid statuses");
    Ok(response)
}

async fn read_body(request: &mut Request) -> Result<Value> {
    let bytes = request.bytes(BODY_MAX).await.map_err(malformed)?;
    as_object(if bytes.is_empty() { Input(Value::Null) } else { Input::parse(&bytes).map_err(malformed)? })
}

fn malformed(problem: Problem) -> Problem {
    if problem.is_transient() { problem } else { INVALID_REQUEST.problem(problem) }
}

fn as_object(Input(mut body): Input) -> Result<Value> {
    if !body.is_object() {
        return Err(INVALID_REQUEST.problem("the body must be a JSON object"));
    }
    make_integers(&mut body);
    Ok(body)
}

/// For JSON Schema `5.0` is an integer, and some languages write every number so.
fn make_integers(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(make_integers),
        Value::Object(fields) => fields.values_mut().for_each(make_integers),
        _ => {
            let whole = value.as_f64().filter(|number| value.is_f64() && number.fract() == 0.0);
            if let Some(whole) = whole {
                *value = Value::from(whole as i64);
            }
        }
    }
}

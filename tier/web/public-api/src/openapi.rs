//! The OpenAPI file, generated from the table of operations and the handlers' types.

use super::errors::{ErrorResponse, KINDS};
use super::idempotency::{KEY_BYTES_MAX, KEY_HEADER, REPLAYED_HEADER};
use super::method::Method;
use super::operation::{Download, Operation, Output, Rights};
use super::operations::OPERATIONS;
use super::{BASE, openapi_webhooks};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::organisation::rights::Right;
use schemars::generate::SchemaSettings;
use schemars::{Schema, SchemaGenerator};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use std::sync::LazyLock;

const DESCRIPTION: &str = "People, teams, contacts, companies, conversations, cases and configuration of one workspace. \
    Version 1 only grows: expect new operations, new fields in responses and new error codes.";

static FILE: LazyLock<String> = LazyLock::new(|| format!("{:#}", document()));

pub(super) fn respond() -> Response {
    ([(header::CONTENT_TYPE, "application/json")], FILE.as_str()).into_response()
}

/// A field that may be `null` is optional in a request and always present in a response, so each has its generator.
struct Generators {
    inputs: SchemaGenerator,
    outputs: SchemaGenerator,
}

fn document() -> Value {
    let settings = SchemaSettings::draft2020_12()
        .with(|settings| settings.definitions_path = "#/components/schemas/".into());
    let mut generators = Generators {
        inputs: settings.clone().for_deserialize().into_generator(),
        outputs: settings.for_serialize().into_generator(),
    };
    let mut paths = json!({});
    for operation in OPERATIONS {
        paths[operation.path][operation.method.name().to_lowercase()] = describe(operation, &mut generators);
    }
    let webhooks = openapi_webhooks::describe(&mut generators.outputs);
    let responses = error_responses(&mut generators.outputs);
    let mut schemas = generators.inputs.take_definitions(true);
    schemas.extend(generators.outputs.take_definitions(true));
    json!({
        "openapi": "3.1.0",
        "info": { "title": "Centralita", "version": "1", "description": DESCRIPTION },
        "servers": [{ "url": BASE }],
        "security": [{ "api_key": [] }],
        "paths": paths,
        "webhooks": webhooks,
        "components": {
            "securitySchemes": {
                "api_key": { "type": "http", "scheme": "bearer", "description": "A key from Administration, API keys." },
            },
            "schemas": schemas,
            "responses": responses,
        },
    })
}

fn describe(operation: &Operation, generators: &mut Generators) -> Value {
    let schemas = (operation.schemas)();
    let mut parameters = path_parameters(operation.path);
    let mut described = json!({
        "operationId": operation.id,
        "tags": [operation.group],
        "summary": operation.summary,
        "description": format!("Rights needed: {}.", operation.rights.text()),
        "x-rights": rights(operation.rights),
        "responses": responses(operation, (schemas.content)(&mut generators.outputs)),
    });
    if operation.method.has_body() {
        let schema = (schemas.body)(&mut generators.inputs);
        described["requestBody"] =
            json!({ "required": true, "content": { "application/json": { "schema": schema } } });
    } else {
        parameters.extend(query_parameters(&(schemas.query)(&mut generators.inputs)));
    }
    if operation.method == Method::Upload {
        described["requestBody"] =
            json!({ "required": true, "content": Download::content(&mut generators.inputs) });
    }
    if operation.replay.is_some() {
        parameters.push(json!({
            "name": KEY_HEADER,
            "in": "header",
            "description": "Makes a retry safe: for a day, the same request under this key is performed only once.",
            "schema": { "type": "string", "minLength": 1, "maxLength": KEY_BYTES_MAX, "pattern": "^[!-~]+$" },
        }));
    }
    described["parameters"] = parameters.into();
    described
}

fn rights(rights: Rights) -> Value {
    let words = |rights: &[Right]| rights.iter().map(|right| right.word()).collect::<Vec<_>>();
    match rights {
        Rights::AnyOf(rights) => json!({ "any_of": words(rights) }),
        Rights::AllOf(rights) => json!({ "all_of": words(rights) }),
    }
}

fn path_parameters(path: &str) -> Vec<Value> {
    let names = path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
    let parameter = |name: &str| {
        let kind = if name.ends_with("_id") { "string" } else { "integer" };
        json!({ "name": name, "in": "path", "required": true, "schema": { "type": kind } })
    };
    names.map(parameter).collect()
}

fn query_parameters(query: &Schema) -> Vec<Value> {
    let query = query.as_value();
    let required = query["required"].as_array().cloned().unwrap_or_default();
    let mut parameters = Vec::new();
    for (name, schema) in query["properties"].as_object().into_iter().flatten() {
        let mut schema = schema.clone();
        let description = schema.as_object_mut().and_then(|schema| schema.remove("description"));
        parameters.push(json!({
            "name": name,
            "in": "query",
            "required": required.contains(&json!(name)),
            "description": description.unwrap_or_else(|| json!("")),
            "schema": schema,
        }));
    }
    parameters
}

fn integer_header(description: &str) -> Value {
    json!({ "description": description, "required": true, "schema": { "type": "integer" } })
}

fn responses(operation: &Operation, content: Option<Value>) -> Map<String, Value> {
    let mut success = json!({
        "description": "Success.",
        "headers": {
            "X-RateLimit-Limit": integer_header("The requests that the key may make in a minute."),
            "X-RateLimit-Remaining": integer_header("The requests that it may make at once now."),
            "X-RateLimit-Reset": integer_header("The Unix time, in seconds, at which its allowance is whole again."),
        },
    });
    if let Some(content) = content {
        success["content"] = content;
    }
    if operation.replay.is_some() {
        success["headers"][REPLAYED_HEADER] = json!({ "description": "`true` if the request was performed earlier.", "schema": { "type": "string" } });
    }
    let reference = |status: u16| {
        (status.to_string(), json!({ "$ref": format!("#/components/responses/Error{status}") }))
    };
    let mut responses: Map<String, Value> = error_statuses().into_iter().map(reference).collect();
    responses.insert(operation.status.to_string(), success);
    responses
}

fn error_statuses() -> BTreeSet<u16> {
    KINDS.iter().map(|kind| kind.status.as_u16()).collect()
}

fn error_responses(generator: &mut SchemaGenerator) -> Map<String, Value> {
    let mut responses = Map::new();
    for status in error_statuses() {
        let kinds = KINDS.iter().filter(|kind| kind.status.as_u16() == status);
        let meanings: Vec<String> = kinds.map(|kind| format!("`{}`: {}", kind.code, kind.meaning)).collect();
        let mut response =
            json!({ "description": meanings.join(" "), "content": ErrorResponse::content(generator) });
        if status == 429 {
            response["headers"] = json!({ "Retry-After": integer_header("The seconds to wait.") });
        }
        responses.insert(format!("Error{status}"), response);
    }
    responses
}

//! What the table of operations says about each.

use super::call::Call;
use super::method::{Audit, Method};
use axum::response::{IntoResponse, Response};
use futures::future::BoxFuture;
use messages::organisation::rights::Right;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::Serialize;
use serde_json::{Value, json};
use web_base::Caller;
use web_base::{Result, http};

pub(super) const FILE_TYPE: &str = "application/octet-stream";

pub(super) type Run = for<'a> fn(&'a Call) -> BoxFuture<'a, Result<Outcome>>;
pub(super) type Replay = for<'a> fn(&'a Call, &'a str) -> BoxFuture<'a, Result<Response>>;

pub(crate) struct Operation {
    /// Generated clients name their functions by it, and their modules by the group.
    pub(super) id: &'static str,
    pub(super) group: &'static str,
    pub(super) summary: &'static str,
    pub(super) method: Method,
    pub(super) path: &'static str,
    /// The status of a success.
    pub(super) status: u16,
    pub(super) rights: Rights,
    pub(super) audit: Audit,
    pub(super) run: Run,
    /// Reads a POST's result again by its id.
    pub(super) replay: Option<Replay>,
    pub(super) schemas: fn() -> Schemas,
}

impl Operation {
    /// Whether its body holds files, and so may be large.
    pub(super) fn takes_files(&self) -> bool {
        ["/configuration", "/flows/", "/imports/", "/cases/import"]
            .iter()
            .any(|start| self.path.starts_with(start))
    }

    /// The values of its path's parameters, if a request's path is its own.
    pub(super) fn parameters_in(&self, path: &str) -> Option<Vec<String>> {
        if self.path.split('/').count() != path.split('/').count() {
            return None;
        }
        let mut values = Vec::new();
        for (own, given) in self.path.split('/').zip(path.split('/')) {
            if own.starts_with('{') && !given.is_empty() {
                values.push(given.to_owned());
            } else if own != given {
                return None;
            }
        }
        Some(values)
    }
}

/// The rights that a key needs. A handler then keeps it within their queues and teams.
#[derive(Clone, Copy)]
pub(crate) enum Rights {
    AnyOf(&'static [Right]),
    AllOf(&'static [Right]),
}

impl Rights {
    pub(super) fn check(self, caller: &Caller) -> Result {
        match self {
            Self::AnyOf(rights) => caller.require_any(rights),
            Self::AllOf(rights) => rights.iter().try_for_each(|right| caller.require(*right)),
        }
    }

    /// In Markdown.
    pub(super) fn text(self) -> String {
        let (rights, separator) = match self {
            Self::AnyOf(rights) => (rights, " or "),
            Self::AllOf(rights) => (rights, " and "),
        };
        let words: Vec<String> = rights.iter().map(|right| format!("`{}`", right.word())).collect();
        if words.is_empty() { "none".to_owned() } else { words.join(separator) }
    }
}

/// A handler's response, and for a POST the id of its result.
pub(crate) struct Outcome {
    pub(super) response: Response,
    pub(super) result_id: String,
}

/// The result of a POST, which a repeated request reads again by its id.
pub(crate) trait Identified {
    fn id(&self) -> String;
}

/// What a handler returns.
pub(crate) trait Output {
    fn respond(self) -> Response;

    /// The `content` of its response in the OpenAPI file.
    fn content(generator: &mut SchemaGenerator) -> Option<Value>;
}

impl<T: Serialize + JsonSchema> Output for T {
    fn respond(self) -> Response {
        http::reply(&self)
    }

    fn content(generator: &mut SchemaGenerator) -> Option<Value> {
        Some(json!({ "application/json": { "schema": generator.subschema_for::<T>() } }))
    }
}

pub(crate) struct NoContent;

impl Output for NoContent {
    fn respond(self) -> Response {
        axum::http::StatusCode::NO_CONTENT.into_response()
    }

    fn content(_: &mut SchemaGenerator) -> Option<Value> {
        None
    }
}

pub(crate) struct Download(pub(super) Response);

impl Output for Download {
    fn respond(self) -> Response {
        ([(axum::http::header::CONTENT_TYPE, FILE_TYPE)], self.0).into_response()
    }

    fn content(_: &mut SchemaGenerator) -> Option<Value> {
        Some(json!({ FILE_TYPE: { "schema": { "type": "string", "format": "binary" } } }))
    }
}

/// The schemas of a handler's input and output.
pub(crate) struct Schemas {
    /// The input in full, whose properties are the parameters.
    pub(super) query: fn(&mut SchemaGenerator) -> Schema,
    /// A reference to the input.
    pub(super) body: fn(&mut SchemaGenerator) -> Schema,
    pub(super) content: fn(&mut SchemaGenerator) -> Option<Value>,
}

impl Schemas {
    pub(super) fn of<In: JsonSchema, Out: Output>(_: impl AsyncFn(&Call, In) -> Result<Out>) -> Self {
        Self {
            query: In::json_schema,
            body: |generator| generator.subschema_for::<In>(),
            content: Out::content,
        }
    }
}

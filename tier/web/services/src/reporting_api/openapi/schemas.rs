//! The schemas of requests and responses, derived from their types. The types' doc comments are the descriptions.

use crate::reporting_api::conversations::Conversation;
use crate::reporting_api::jobs::{JobRequest, JobResponse};
use crate::reporting_api::library::Library;
use crate::reporting_api::lists::Page;
use crate::reporting_api::queries::{Dashboard, QueryRequest};
use reports::Dictionary;
use reports::file_formats::ResultJson;
use reports::file_formats::schemas::{AnyListRow, ContactRow, TrafficRow};
use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};
use web_base::problem::Refusal;

const PATH: &str = "#/components/schemas/";

/// The file of a job in JSON format.
#[derive(JsonSchema)]
#[allow(dead_code, reason = "the file is streamed row by row, so this type only describes it")]
struct JobFile {
    rows: Vec<AnyListRow>,
}

pub(super) fn reference(name: &str) -> Value {
    json!({ "$ref": format!("{PATH}{name}") })
}

/// All schemas by name. The names are released, because generated clients use them for their types.
pub(super) fn all() -> Map<String, Value> {
    requests().into_iter().chain(responses()).collect()
}

fn settings() -> SchemaSettings {
    SchemaSettings::draft2020_12().with(|settings| settings.definitions_path = PATH.into())
}

fn requests() -> Map<String, Value> {
    let mut generator = settings().for_deserialize().into_generator();
    generator.subschema_for::<QueryRequest>();
    generator.subschema_for::<JobRequest>();
    generator.take_definitions(true)
}

fn responses() -> Map<String, Value> {
    let mut generator = settings().for_serialize().into_generator();
    generator.subschema_for::<Dictionary>();
    generator.subschema_for::<Library>();
    generator.subschema_for::<ResultJson>();
    generator.subschema_for::<Dashboard>();
    generator.subschema_for::<JobResponse>();
    generator.subschema_for::<JobFile>();
    generator.subschema_for::<Conversation>();
    generator.subschema_for::<Refusal>();
    let pages = [
        ("ContactPage", Page::<ContactRow>::json_schema(&mut generator)),
        ("TrafficPage", Page::<TrafficRow>::json_schema(&mut generator)),
        ("Page", Page::<AnyListRow>::json_schema(&mut generator)),
    ];
    let mut schemas = generator.take_definitions(true);
    schemas.extend(pages.map(|(name, schema)| (name.to_owned(), schema.to_value())));
    schemas
}

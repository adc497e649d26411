//! The part of the OpenAPI file that describes the requests which rules and flows send.

use automations::WebhookEvent;
use schemars::SchemaGenerator;
use serde_json::{Value, json};

const DESCRIPTION: &str = "The action Send webhook sends this body unless it lists fields of its own. It may use PUT or \
    PATCH instead of POST. The request is signed as Standard Webhooks describes, and may arrive more than once.";

const HEADERS: [(&str, &str); 4] = [
    ("webhook-id", "The id of the request. A repeat has the same."),
    ("webhook-timestamp", "The Unix time of this attempt, in seconds."),
    (
        "webhook-signature",
        "`v1,` and the HMAC-SHA256 of `ID.TIMESTAMP.BODY` under the connection's signing secret, in base64.",
    ),
    ("Idempotency-Key", "The same as `webhook-id`."),
];

/// The value of the key `webhooks`. The generator must be the one for responses.
pub(super) fn describe(generator: &mut SchemaGenerator) -> Value {
    let headers = HEADERS.map(|(name, description)| {
        json!({ "name": name, "in": "header", "required": true, "description": description, "schema": { "type": "string" } })
    });
    let schema = generator.subschema_for::<WebhookEvent<'_>>();
    json!({
        "event": {
            "post": {
                "operationId": "receive_event",
                "tags": ["webhooks"],
                "summary": "Receive an event from a rule or a flow",
                "description": DESCRIPTION,
                // The receiver gets no API key.
                "security": [],
                "parameters": headers,
                "requestBody": { "required": true, "content": { "application/json": { "schema": schema } } },
                "responses": { "2XX": { "description": "The event is received. Any other status is retried or fails." } },
            },
        },
    })
}

//! An authenticated request, as its handler gets it.

use super::errors::INVALID_REQUEST;
use super::method::Audit;
use axum::extract::Query;
use axum::http::Uri;
use messages::base::limits::NAME_MAX;
use messages::content::uploads::Upload;
use messages::conversations::conversation::{Conversation, Stage};
use messages::organisation::api_keys::ApiKey;
use messages::organisation::api_requests::{self, Request as IdempotentRequest};
use messages::{Store, Tx};
use serde::de::DeserializeOwned;
use serde_json::Value;
use web_base::Caller;
use web_base::audit;
use web_base::http::typed;
use web_base::{Problem, Result};
use web_catalogue::Snapshot;

/// The most values that an entry of the audit log shows.
const AUDITED_VALUES_MAX: usize = 200;

pub(crate) struct Call {
    pub(super) caller: Caller,
    pub(super) key: ApiKey,
    /// The operation's id.
    pub(super) operation: &'static str,
    pub(super) audit: Audit,
    /// The values of the path's parameters.
    pub(super) path_values: Vec<String>,
    pub(super) uri: Uri,
    /// An object, or `null` for a method without a body.
    pub(super) body: Value,
    /// The body of an upload, which is stored already.
    pub(super) upload: Option<Upload>,
    /// Present if the request is a POST with an `Idempotency-Key`.
    pub(super) idempotent: Option<IdempotentRequest>,
}

impl Call {
    pub(super) fn store(&self) -> &Store {
        self.caller.store()
    }

    /// The id of the resource that the path names first.
    pub(super) fn id(&self) -> &str {
        self.path_values.first().map_or("", String::as_str)
    }

    /// Commits a change together with the result of its idempotency key, so that a retry after a crash finds both or
    /// neither.
    pub(super) async fn commit(&self, tx: Tx, result_id: &str) -> Result {
        if let Some(request) = &self.idempotent {
            api_requests::finish(&tx, request, result_id).await?;
        }
        Ok(tx.commit().await?)
    }

    /// The input of a method with a body.
    pub(super) fn body<T: DeserializeOwned>(&self) -> Result<T> {
        self.query::<super::values::NoInput>()?;
        let input = typed::read(self.body.clone()).map_err(|mismatch| INVALID_REQUEST.problem(mismatch))?;
        if has_nul(&self.body) {
            return Err(Problem::invalid("the body has a NUL character in a text: remove it"));
        }
        Ok(input)
    }

    /// The input of a method without a body.
    pub(super) fn query<T: DeserializeOwned>(&self) -> Result<T> {
        let Query(input) =
            Query::try_from_uri(&self.uri).map_err(|error| INVALID_REQUEST.problem(error.body_text()))?;
        // An empty filter would match everything, which its sender hardly meant.
        let mut pairs = form_urlencoded::parse(self.uri.query().unwrap_or_default().as_bytes());
        let is_unusable = |value: &str| value.trim().is_empty() || value.contains('\0');
        match pairs.find(|(_, value)| is_unusable(value)) {
            Some((name, _)) => {
                Err(Problem::invalid(format!("{name}: the value is empty or has a NUL character")))
            }
            None => Ok(input),
        }
    }

    /// Performs a handler's work, with an entry in the audit log if the table asks for one.
    pub(super) async fn audited<T>(
        &self,
        work: impl Future<Output = Result<T>>,
        id_of: fn(&T) -> String,
    ) -> Result<T> {
        let Audit::Always(action, fields) = self.audit else { return work.await };
        let before = Snapshot::take(&self.caller, action, &self.body, self.id()).await;
        let subject = self.subject(fields, &before);
        let work_and_compare = async {
            let output = work.await?;
            let result_id = id_of(&output).into();
            Ok((output, before.changes(&self.caller, &result_id).await))
        };
        audit::record_with_changes(
            self.store(),
            &self.caller.audit_actor(),
            action,
            &subject,
            work_and_compare,
        )
        .await
    }

    /// The workspace, the resource, the values of some fields, and the names of the other fields that are given.
    fn subject(&self, shown_fields: &[&str], before: &Snapshot) -> String {
        let mut parts = vec![self.caller.domain.id.as_str(), self.id()];
        for (name, value) in self.body.as_object().into_iter().flatten() {
            match value {
                Value::String(_) | Value::Array(_) if shown_fields.contains(&name.as_str()) => {
                    gather_texts(value, &mut parts);
                }
                _ => parts.push(name),
            }
        }
        let parts = parts.into_iter().filter(|part| !part.is_empty()).take(AUDITED_VALUES_MAX);
        let mut parts: Vec<String> = parts.map(|part| format!("{part:.NAME_MAX$}")).collect();
        parts.extend(before.name().filter(|_| self.body.is_null()).map(str::to_owned));
        parts.join(", ")
    }

    /// Records that the content of a conversation is read, if the table asks for an entry.
    pub(super) async fn note_reading(&self, conversation: &Conversation) -> Result {
        let action = match self.audit {
            Audit::EachReading(action) => action,
            Audit::IfEnded(action) if conversation.stage == Stage::Ended => action,
            _ => return Ok(()),
        };
        audit::note_reading(&self.caller, action, &conversation.id).await
    }
}

fn has_nul(value: &Value) -> bool {
    match value {
        Value::String(text) => text.contains('\0'),
        Value::Array(items) => items.iter().any(has_nul),
        Value::Object(fields) => fields.iter().any(|(name, value)| name.contains('\0') || has_nul(value)),
        _ => false,
    }
}

fn gather_texts<'a>(value: &'a Value, texts: &mut Vec<&'a str>) {
    match value {
        Value::String(text) => texts.push(text),
        Value::Array(items) => items.iter().for_each(|item| gather_texts(item, texts)),
        Value::Object(fields) => fields.values().for_each(|field| gather_texts(field, texts)),
        _ => {}
    }
}

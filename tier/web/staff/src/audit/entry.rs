//! Decides which actions enter the audit log and with which subject.

use crate::feature::Feature;
use axum::response::Response;
use messages::base::limits;
use messages::cases::actions::Update;
use messages::cases::state::State;
use messages::lists::conversation_lists;
use serde::Deserialize;
use serde_json::{Value, json};
use web_base::Caller;
use web_base::audit::record_with_changes;
use web_base::http::Input;
use web_base::{Problem, Result};
use web_catalogue::Snapshot;

/// The cluster's methods that only read, or are the daily work of a desk.
const UNAUDITED_METHODS: [&str; 3] = ["AgentDesk/", "Admin/List", "Admin/Get"];
/// The fields that name an action's subject. None holds a secret or a customer's data.
const SUBJECTS: &str = "/id /into /contact /queue /agent /touchpoint /conversation /user/id /user/email /user/role /template/name \
    /bot/id /bot/name /settings/name /settings/address";
/// Entries of a list that a subject names.
const LISTED_MAX: usize = 200;
pub(super) const SEPARATOR: &str = ", ";

pub(crate) fn covers(feature: &Feature, name: &str) -> bool {
    !UNAUDITED_METHODS.iter().any(|prefix| name.starts_with(prefix)) && !feature.not_audited.contains(&name)
}

/// The texts at a field: its own, or those of its list.
fn texts_at<'a>(input: &'a Input, field: &str) -> Vec<&'a str> {
    match input.0.pointer(field) {
        Some(Value::String(text)) => vec![text],
        Some(Value::Array(list)) => list.iter().filter_map(Value::as_str).take(LISTED_MAX).collect(),
        _ => Vec::new(),
    }
}

/// Whether a request only moves a case between the states of daily work. The case's thread shows who did that.
fn only_changes_state(update: &Update) -> bool {
    let Update { state, until, last_text, .. } = *update;
    state.is_some_and(|state| state != State::Closed)
        && *update == Update { state, until, last_text, ..Update::default() }
}

/// What a request changes in a case, without the values, which could be a customer's data.
fn changed_parts(update: &Update) -> Vec<&'static str> {
    let parts = [
        ("case closed", update.state == Some(State::Closed)),
        ("case without owner", update.owner.as_deref() == Some("")),
        ("case priority", update.priority.is_some()),
        ("case company", update.company.is_some()),
        ("case subject", update.subject.is_some()),
        ("case fields", !update.fields.is_empty()),
    ];
    parts.into_iter().filter_map(|(part, is_changed)| is_changed.then_some(part)).collect()
}

/// The entry of a request that is about to be performed.
pub(crate) struct Entry {
    subject: String,
    before: Snapshot,
}

impl Entry {
    /// `None` if the request is exempt.
    pub(crate) async fn of(
        caller: &Caller,
        feature: &Feature,
        name: &str,
        input: &Input,
    ) -> Result<Option<Self>> {
        let Some(mut parts) = subject(caller, feature, name, input).await? else { return Ok(None) };
        let before = Snapshot::take(caller, name, &input.0, "").await;
        parts.extend(before.name().map(str::to_owned).filter(|name| !parts.contains(name)));
        Ok(Some(Self { subject: parts.join(SEPARATOR), before }))
    }

    pub(crate) async fn record(
        self,
        caller: &Caller,
        name: &str,
        act: impl Future<Output = Result<Response>>,
    ) -> Result<Response> {
        let act_and_compare = async {
            let response = act.await?;
            let (response, answer) =
                if self.before.is_empty() { (response, Value::Null) } else { read(response).await? };
            // An article goes by its slug.
            let result_id = json!([answer["id"], answer["slug"]]);
            Ok((response, self.before.changes(caller, &result_id).await))
        };
        record_with_changes(caller.store(), &caller.audit_actor(), name, &self.subject, act_and_compare).await
    }
}

/// A response, and its JSON. The handlers of pages have that in memory.
async fn read(response: Response) -> Result<(Response, Value)> {
    let (head, body) = response.into_parts();
    let bytes = axum::body::to_bytes(body, usize::MAX).await.map_err(Problem::unavailable)?;
    let answer = serde_json::from_slice(&bytes).unwrap_or_default();
    Ok((Response::from_parts(head, bytes.into()), answer))
}

/// The parts of a request's subject; `None` if the request is exempt.
async fn subject(
    caller: &Caller,
    feature: &Feature,
    name: &str,
    input: &Input,
) -> Result<Option<Vec<String>>> {
    let case_update =
        (name == "cases/update").then(|| Update::deserialize(&input.0["update"]).ok()).flatten();
    if !covers(feature, name) || case_update.as_ref().is_some_and(only_changes_state) {
        return Ok(None);
    }
    let mut parts = vec![caller.domain.id.as_str()];
    // A session's id says nothing to a reader.
    if name != "me/end-session" {
        parts.extend(SUBJECTS.split(' ').filter_map(|field| input.0.pointer(field)?.as_str()));
    }
    for (_, field) in feature.audit_subjects.iter().filter(|(start, _)| name.starts_with(start)) {
        parts.extend(texts_at(input, field));
    }
    let assignments = input.0["assignments"].as_array().filter(|_| name == "people/save");
    parts.extend(assignments.into_iter().flatten().filter_map(|one| one["role"].as_str()).take(LISTED_MAX));
    if name.starts_with("rules/") {
        parts.extend(input.0["is_enabled"].as_bool().map(|is_on| if is_on { "rule on" } else { "rule off" }));
    }
    parts.extend(case_update.as_ref().map(changed_parts).unwrap_or_default());
    // Each part is cut, so that a long one cannot push another out.
    let parts = parts.into_iter().filter(|part| !part.is_empty());
    let mut parts: Vec<String> = parts.map(|part| format!("{part:.*}", limits::NAME_MAX)).collect();
    parts.extend(stored_conversation(caller, name, input).await?);
    // A review's id says nothing to a reader, and it may be deleted.
    if name.starts_with("quality/reviews/") {
        let id = input.0["id"].as_str().unwrap_or_default();
        if let Ok(row) = quality_reviews::lists::row(caller.store(), &caller.domain.id, id).await {
            parts.extend([row.review.agent, row.review.conversation.to_string()]);
        }
    }
    Ok(Some(parts))
}

/// The store's id of the conversation that a supervisor names by the cluster's. The log's link needs it.
async fn stored_conversation(caller: &Caller, name: &str, input: &Input) -> Result<Option<String>> {
    let routing = input.0["conversation"].as_str().unwrap_or_default();
    if !name.starts_with("Supervisor/") || routing.is_empty() || caller.check_id(routing).is_err() {
        return Ok(None);
    }
    Ok(conversation_lists::routed(caller.store(), routing)
        .await?
        .map(|summary| summary.conversation.id.to_string()))
}

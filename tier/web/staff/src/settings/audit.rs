//! Decides which actions enter the audit log and with which subject, and lists the log.

use crate::feature::Feature;
use axum::response::Response;
use messages::accounts::{audit, domains};
use messages::base::limits;
use messages::cases::actions::Update;
use messages::cases::state::State;
use messages::lists::conversation_lists;
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use web_base::Caller;
use web_base::Result;
use web_base::api::answers;
use web_base::audit::{changed_settings, record_with_details};
use web_base::http::Input;
use web_catalogue::{Kind, Thing, Workspace};

/// The cluster's methods that only read, or are the daily work of a desk.
const UNAUDITED_METHODS: [&str; 3] = ["AgentDesk/", "Admin/List", "Admin/Get"];
/// The fields that name an action's subject. None holds a secret or a customer's data.
const SUBJECTS: &str = "/id /into /contact /queue /agent /touchpoint /conversation /user/email /user/role /template/name \
    /bot/id /bot/name /settings/name /settings/address";
/// Entries of a list that a subject names.
const LISTED_MAX: usize = 200;
const SEPARATOR: &str = ", ";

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
    /// The kind and id of the configured thing that it is about.
    about: Option<(Kind, String)>,
    before: Option<Thing>,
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
        let about =
            feature.things.iter().find(|(start, ..)| name.starts_with(start)).map(|(_, kind, field)| {
                let id = input.0.pointer(field).and_then(Value::as_str);
                (*kind, id.unwrap_or_default().to_owned())
            });
        let before = find(caller, about.as_ref()).await?;
        // Its name cannot be looked up once it is deleted.
        let unlisted = before.as_ref().filter(|thing| !thing.name.is_empty() && !parts.contains(&thing.name));
        parts.extend(unlisted.map(|thing| thing.name.clone()));
        Ok(Some(Self { subject: parts.join(SEPARATOR), about, before }))
    }

    pub(crate) async fn record(
        self,
        caller: &Caller,
        name: &str,
        act: impl Future<Output = Result<Response>>,
    ) -> Result<Response> {
        let act_and_compare = async {
            let response = act.await?;
            // The action has succeeded, also if its effect cannot be read.
            let about = self.about.as_ref().filter(|_| self.before.as_ref().is_some_and(Thing::has_settings));
            let after = find(caller, about).await.ok().flatten();
            let changed =
                self.before.as_ref().zip(after).map(|(before, after)| before.changed_settings(&after));
            Ok((response, changed_settings(changed.iter().flatten())))
        };
        record_with_details(caller.store(), &caller.user, name, &self.subject, act_and_compare).await
    }
}

async fn find(caller: &Caller, about: Option<&(Kind, String)>) -> Result<Option<Thing>> {
    let Some((kind, id)) = about else { return Ok(None) };
    web_catalogue::find(Workspace::of(caller, &caller.domain), *kind, id).await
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
    if name.starts_with("Admin/Change") {
        parts.extend(
            texts_at(input, "/mask").iter().map(|field| format!("setting:{field:.*}", limits::NAME_MAX)),
        );
    }
    // A review's id says nothing to a reader, and it may be deleted.
    if name.starts_with("quality/reviews/") {
        let id = input.0["id"].as_str().unwrap_or_default();
        if let Ok(row) = messages::quality::lists::row(caller.store(), &caller.domain.id, id).await {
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

answers! {
    pub struct AuditPage {
        rows: Vec<audit::Entry>,
        next: Option<String>,
        /// The names of the rows' actors, and of the parts of their subjects that have one.
        names: BTreeMap<String, String>,
    }
}

pub(crate) async fn list(caller: &Caller, filter: audit::Filter) -> Result<AuditPage> {
    let (store, account) = (caller.store(), &caller.user.account);
    let rows = audit::page(store, account, &filter).await?;
    let keys: BTreeSet<&str> =
        rows.iter().flat_map(|row| row.subject.split(SEPARATOR).chain([row.actor.as_str()])).collect();
    let mut names = BTreeMap::new();
    for domain in
        domains::list(store, account).await?.iter().filter(|domain| keys.contains(domain.id.as_str()))
    {
        names.extend(web_catalogue::names(Workspace::of(caller, domain), &keys).await?);
    }
    names.extend(audit::names(store, account, keys).await?);
    Ok(AuditPage { next: rows.get(limits::PAGE - 1).map(|last| last.id.clone()), rows, names })
}

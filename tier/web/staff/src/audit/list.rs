//! Lists the audit log, in pages and as a file.

use super::entry::SEPARATOR;
use crate::download_text::{time, with_head};
use axum::response::Response;
use futures::{StreamExt, stream};
use messages::accounts::audit::Entry;
use messages::accounts::audit::lists::{self, Filter};
use messages::accounts::domains;
use messages::base::limits::PAGE;
use messages::organisation::rights::Right;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use web_base::api::answers;
use web_base::http::{Input, Request, download};
use web_base::{Caller, Result, audit};
use web_catalogue::Workspace;
use web_services::imports::export;

const HEADINGS: &str =
    "time_utc,actor_id,actor_name,actor_email,ip_address,action,target,outcome,changes,id\r\n";
/// The length of the longest id.
const ID_MAX: usize = 36;

answers! {
    pub struct AuditPage {
        rows: Vec<Entry>,
        next: Option<String>,
        /// The current names of the ids in the rows.
        names: BTreeMap<String, String>,
    }
}

fn next(rows: &[Entry]) -> Option<String> {
    rows.get(PAGE - 1).map(|last| last.id.clone())
}

pub(super) async fn page(caller: &Caller, filter: Filter) -> Result<AuditPage> {
    let (store, account) = (caller.store(), &caller.user.account);
    let rows = lists::page(&caller.lists(), account, &filter).await?;
    let mut ids: BTreeSet<&str> = actor_ids(&rows);
    for row in &rows {
        ids.extend(row.subject.split(SEPARATOR));
        ids.extend(row.changes.list.iter().filter(|one| one.kind == "person").map(|one| one.id.as_str()));
        row.changes
            .list
            .iter()
            .flat_map(|change| [&change.old, &change.new])
            .for_each(|value| gather_ids(value, &mut ids));
    }
    let mut names = BTreeMap::new();
    for domain in
        domains::list(store, account).await?.iter().filter(|domain| ids.contains(domain.id.as_str()))
    {
        names.extend(web_catalogue::names(Workspace::of(caller, domain), &ids).await?);
    }
    names.extend(lists::names(store, account, ids).await?);
    names.extend(names_by_address(&rows, &names));
    Ok(AuditPage { next: next(&rows), rows, names })
}

/// An earlier release has stored a key's id as the actor. An e-mail address there names nobody: it may have passed on.
fn actor_id(entry: &Entry) -> &str {
    if entry.actor_id.is_empty() { &entry.actor } else { &entry.actor_id }
}

/// Programs of earlier releases look people up by e-mail address. They get a name where these entries agree on its user.
fn names_by_address(entries: &[Entry], names: &BTreeMap<String, String>) -> Vec<(String, String)> {
    let mut holders: BTreeMap<&str, BTreeSet<&String>> = BTreeMap::new();
    for entry in entries {
        holders.entry(&entry.actor).or_default().insert(&entry.actor_id);
        for change in entry.changes.list.iter().filter(|one| one.kind == "person" && one.field == "email") {
            for address in [&change.old, &change.new].into_iter().filter_map(Value::as_str) {
                holders.entry(address).or_default().insert(&change.id);
            }
        }
    }
    holders.retain(|_, ids| ids.len() == 1);
    let name = |(address, ids): (&str, BTreeSet<&String>)| {
        Some((address.to_owned(), names.get(*ids.first()?)?.clone()))
    };
    holders.into_iter().filter_map(name).collect()
}

fn actor_ids(entries: &[Entry]) -> BTreeSet<&str> {
    entries.iter().map(actor_id).collect()
}

fn gather_ids<'a>(value: &'a Value, ids: &mut BTreeSet<&'a str>) {
    match value {
        Value::String(text) if text.len() <= ID_MAX && text.contains(['-', '_']) => drop(ids.insert(text)),
        Value::Array(items) => items.iter().for_each(|item| gather_ids(item, ids)),
        Value::Object(fields) => fields.values().for_each(|field| gather_ids(field, ids)),
        _ => {}
    }
}

/// All entries of the filter in the query, as CSV.
pub async fn download(request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.require(Right::ViewAuditLog)?;
    let given = request.query("filter");
    let filter: Filter =
        if given.is_empty() { Filter::default() } else { Input::parse(given.as_bytes())?.read()? };
    let (store, account) = (caller.store().clone(), caller.user.account.clone());
    let pages = stream::try_unfold((store, account, Some(filter)), |(store, account, filter)| async move {
        let Some(filter) = filter else { return Ok(None) };
        let rows = lists::page(&store, &account, &filter).await?;
        let names = lists::names(&store, &account, actor_ids(&rows)).await?;
        let rest = next(&rows).map(|before| Filter { before, ..filter });
        Ok(Some((export::csv(rows.into_iter().map(|row| cells(row, &names))), (store, account, rest))))
    });
    let file =
        download::attachment("audit-log.csv", "text/csv; charset=utf-8", with_head(HEADINGS, pages.boxed()));
    audit::record(caller.store(), &caller.audit_actor(), "download/audit-log", "", async { Ok(file) }).await
}

fn cells(entry: Entry, names: &BTreeMap<String, String>) -> [String; 10] {
    let name = names.get(actor_id(&entry)).cloned().unwrap_or_default();
    let Entry { id, made_at, actor, actor_id, client, action, subject, outcome, changes, .. } = entry;
    let line = |change: &messages::accounts::audit::changes::Change| {
        let place = [&change.kind, &change.id, &change.name, &change.field].map(String::as_str);
        let place: Vec<&str> = place.into_iter().filter(|part| !part.is_empty()).collect();
        format!("{}: {} -> {}", place.join(" / "), change.old, change.new)
    };
    let mut lines: Vec<String> = changes.list.iter().map(line).collect();
    lines.extend(changes.is_incomplete.then(|| "(incomplete)".to_owned()));
    [time(made_at), actor_id, name, actor, client, action, subject, outcome, lines.join("\n"), id]
}

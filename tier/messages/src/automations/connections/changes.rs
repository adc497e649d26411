//! Creates, changes and deletes connections. Stored credentials are dropped when the server changes.

use super::connection::{Connection, get, list, lock, resume};
use super::{health, uses};
use crate::base::signals::Topic;
use crate::base::{jobs, limits};
use crate::sql::Json;
use crate::touchpoints::rate_limits;
use crate::{Error, Result, Tx, Write, master_key, new_id};
use automations::{SIGNING_SECRET, Service, new_signing_secret};
use outside::form::{self, Credentials, Values};

/// The most connections of a domain.
const CONNECTIONS_MAX: usize = 100;

/// The settings that an administrator gives a connection.
#[derive(Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SaveConnection")]
#[allow(missing_docs)]
pub struct Change {
    /// Empty for a new one.
    pub id: String,
    pub name: String,
    /// Its kind, which never changes.
    pub service: Service,
    /// The values of its service's form.
    #[ts(type = "Record<string, any>")]
    pub settings: Values,
    /// An empty one stays as it is, unless the server changes.
    pub credentials: Credentials,
    /// Whether desks look for their contacts there.
    pub shows_records: bool,
}

/// A connection that was saved.
#[derive(serde::Serialize, ts_rs::TS)]
#[ts(rename = "SavedConnection")]
#[allow(missing_docs)]
pub struct Saved {
    pub id: String,
    /// Set for a new connection that signs its requests. It is never shown again.
    pub signing_secret: Option<String>,
}

/// Creates or replaces a connection. Other settings or credentials end its pause and its failure.
pub async fn save(tx: &mut Tx, domain: &str, change: Change) -> Result<Saved> {
    lock(tx, domain).await?;
    let all = list(tx, domain).await?;
    let name = free_name(&all, &change)?;
    let former = former(&all, &change)?;
    let service = change.service;
    let settings = service.check(&change.settings)?;
    let stored = former.map(|former| former.credentials(tx)).transpose()?.unwrap_or_default();

    let keeps_server = former.is_some_and(|former| keeps_server(former, &settings));
    let kept = if keeps_server { &stored } else { &Credentials::new() };
    let mut credentials = form::credentials(&service.form(), &settings, &change.credentials, kept)?;
    service.check_credentials(&credentials)?;
    // This one is never sent, so it may stay with another server.
    let signing_secret = (former.is_none() && service == Service::Http).then(new_signing_secret);
    if let Some(secret) = signing_secret.as_ref().or(stored.get(SIGNING_SECRET)) {
        credentials.insert(SIGNING_SECRET.to_owned(), secret.clone());
    }

    let id = former.map_or_else(new_id, |former| former.id.clone());
    let encrypted = master_key::current(tx).await?.encrypt_json(&id, &credentials);
    let shows_records = change.shows_records && service.has_records();
    let row = values![
        id,
        domain,
        name,
        service,
        settings = Json(&settings),
        credentials = encrypted,
        shows_records
    ];
    Write::insert("connection", row)
        .on_conflict_update("id", &["name", "settings", "credentials", "shows_records"])
        .run(tx)
        .await?;
    rate_limits::limit_connection(tx, &id, service, &settings).await?;
    if former.is_some_and(|former| *former.settings != settings || stored != credentials) {
        resume(tx, &id).await?;
        health::clear(tx, domain, &id).await?;
    }
    tx.wake(Topic::Directory(domain));
    Ok(Saved { id, signing_secret })
}

fn free_name(all: &[Connection], change: &Change) -> Result<String> {
    let name = limits::required("name", &change.name)?;
    if all.iter().any(|other| other.id != change.id && other.name == name) {
        return Err(Error::conflict(wording!(
            "connection_name_taken",
            "another connection is called '{name}'",
            name
        )));
    }
    Ok(name)
}

/// The connection that a change replaces; `None` for a new one that there is room for.
fn former<'a>(all: &'a [Connection], change: &Change) -> Result<Option<&'a Connection>> {
    if change.id.is_empty() {
        return limits::count("connections", all.len() + 1, CONNECTIONS_MAX).map(|()| None);
    }
    let former = all.iter().find(|one| one.id == change.id).ok_or(Error::Unknown("connection"))?;
    if former.service != change.service {
        return Err(Error::invalid("a connection keeps its service: make a new one"));
    }
    Ok(Some(former))
}

fn keeps_server(former: &Connection, settings: &Values) -> bool {
    !form::changes_server(&former.service.form(), &former.settings, settings)
}

/// Gives a connection a new signing secret, and returns it.
pub async fn renew_signing_secret(tx: &Tx, connection: &Connection) -> Result<String> {
    if connection.service != Service::Http {
        return Err(Error::invalid(wording!(
            "no_signing_secret",
            "only a connection to an HTTP address has a signing secret"
        )));
    }
    let secret = new_signing_secret();
    lock(tx, &connection.domain).await?;
    let present = get(tx, &connection.id).await?;
    replace_credential(tx, &present, SIGNING_SECRET, None, &secret).await?;
    Ok(secret)
}

/// Sets one credential, unless the server has changed since `connection` was read. With `former`, only while it still has
/// that value.
pub async fn replace_credential(
    tx: &Tx,
    connection: &Connection,
    name: &str,
    former: Option<&str>,
    new: &str,
) -> Result {
    lock(tx, &connection.domain).await?;
    let present = get(tx, &connection.id).await?;
    let mut credentials = present.credentials(tx)?;
    let is_overtaken =
        former.is_some_and(|former| credentials.get(name).map_or("", String::as_str) != former);
    if is_overtaken || !keeps_server(connection, &present.settings) {
        return Ok(());
    }
    credentials.insert(name.to_owned(), new.to_owned());
    let encrypted = master_key::current(tx).await?.encrypt_json(&present.id, &credentials);
    tx.run("UPDATE connection SET credentials = $2 WHERE id = $1", args![present.id, encrypted]).await
}

/// Deletes a connection that no rule and no published flow uses.
pub async fn delete(tx: &mut Tx, Connection { id, domain, .. }: &Connection) -> Result {
    lock(tx, domain).await?;
    uses::check_unused(tx, domain, id).await?;
    tx.run("DELETE FROM daily_limit WHERE subject = $1", args![id]).await?;
    tx.run("DELETE FROM connection WHERE id = $1", args![id]).await?;
    tx.run("DELETE FROM connection_exchange WHERE connection = $1", args![id]).await?;
    jobs::throttle::remove(tx, id).await?;
    health::forget(tx, domain, id).await
}

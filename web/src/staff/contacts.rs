//! Calls about contacts. All staff find names and addresses; the rest needs [`Caller::holds`].

use super::{Caller, done};
use crate::http::Input;
use crate::{Problem, Result};
use messages::address::{Address, Kind};
use messages::contacts::{self, Identity};
use messages::lists::{self, Filter, Scope};
use messages::{Tx, erasure, limits};
use serde_json::{Value, json};

pub(super) async fn search(caller: &Caller, input: &Input) -> Result<Value> {
    let found = messages::search::find(caller.store(), &caller.user.account, input.text("query")).await?;
    Ok(json!(found.matches))
}

pub(super) async fn get(caller: &Caller, input: &Input) -> Result<Value> {
    let (store, contact) = (caller.store(), caller.contact(input.text("id")).await?);
    let mut card = json!({ "contact": contact, "addresses": contacts::addresses(store, &contact.id).await? });
    if caller.holds(&contact.id).await? {
        let filter = Filter { contact: contact.id.clone(), newest_first: true, ..Filter::default() };
        let mut merged = contacts::family(store, &contact.id).await?;
        merged.retain(|merged| merged.id != contact.id);
        let former = lists::page(store, Scope::Ended(&caller.domain.id), &filter).await?.rows;
        card["held"] =
            json!({ "properties": contact.properties(store)?, "merged": merged, "former": former });
    }
    Ok(card)
}

pub(super) async fn create(caller: &Caller, input: &Input) -> Result<Value> {
    let mut addresses = Vec::new();
    for kind in [Kind::Id, Kind::Email, Kind::Phone]
        .into_iter()
        .filter(|kind| !input.text(kind.word()).trim().is_empty())
    {
        addresses.push(Address::read(kind, input.text(kind.word()), &caller.domain.settings.country)?);
    }
    let identity = Identity { name: limits::required("name", input.text("name"))?, addresses: Vec::new() };
    let mut tx = caller.store().begin().await?;
    let id = contacts::resolve(&mut tx, &caller.user.account, &identity).await?;
    for address in &addresses {
        contacts::attach(&mut tx, &id, address).await?;
    }
    tx.commit().await?;
    Ok(json!({ "id": id }))
}

/// Begins a change of the contact `id`.
async fn change(caller: &Caller, input: &Input) -> Result<Tx> {
    if !caller.holds(&caller.contact(input.text("id")).await?.id).await? {
        return Err(Problem::forbidden("you can change a contact while you own one of its conversations"));
    }
    Ok(caller.store().begin().await?)
}

pub(super) async fn update(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = change(caller, input).await?;
    contacts::update(
        &mut tx,
        input.text("id"),
        input.text("name"),
        input.text("link"),
        &input.get("properties")?,
    )
    .await?;
    done(tx).await
}

/// A number from a visitor's form names its touchpoint, whose country goes before the domain's.
pub(super) async fn attach(caller: &Caller, input: &Input) -> Result<Value> {
    caller.check_id(input.text("touchpoint"))?;
    let entrance = messages::entrances::get(caller.store(), input.text("touchpoint")).await?;
    let country =
        entrance.as_ref().map(|entrance| &entrance.settings.country).filter(|country| !country.is_empty());
    let address = Address::read(
        input.get("kind")?,
        input.text("address"),
        country.unwrap_or(&caller.domain.settings.country),
    )?;
    let mut tx = change(caller, input).await?;
    contacts::attach(&mut tx, input.text("id"), &address).await?;
    done(tx).await
}

pub(super) async fn detach(caller: &Caller, input: &Input) -> Result<Value> {
    let address = Address { kind: input.get("kind")?, normal: input.get("normal")?, typed: String::new() };
    let mut tx = change(caller, input).await?;
    contacts::detach(&mut tx, input.text("id"), &address).await?;
    done(tx).await
}

pub(super) async fn merge(caller: &Caller, input: &Input) -> Result<Value> {
    let into = caller.contact(input.text("into")).await?;
    let mut tx = change(caller, input).await?;
    contacts::merge(&mut tx, input.text("id"), &into.id).await?;
    done(tx).await
}

pub(super) async fn split(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = change(caller, input).await?;
    contacts::split(&mut tx, input.text("id")).await?;
    done(tx).await
}

pub(super) async fn erase(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = change(caller, input).await?;
    erasure::erase(&mut tx, input.text("id")).await?;
    tx.commit().await?;
    tracing::info!(contact = input.text("id"), user = caller.user.id, "erased a contact");
    Ok(json!({}))
}

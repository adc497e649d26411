//! Calls about contacts. All staff find names and addresses; the rest is for supervisors of all queues, and for
//! agents within their [`Reach`].

use super::{Caller, done};
use crate::http::Input;
use crate::{Problem, Result};
use messages::address::{Address, Kind};
use messages::contacts::vouching;
use messages::contacts::{self, Contact, Identity};
use messages::lists::{self, Filter, Scope, Summary};
use messages::reach::Reach;
use messages::{Tx, erasure, limits};
use serde::Serialize;
use serde_json::{Value, json};

/// Pages of a contact's past that are searched for the conversations that the caller may read.
const PAST_PAGES_MAX: usize = 10;

/// The part of a card for a user who serves or supervises the contact.
#[derive(Serialize)]
struct Held {
    properties: limits::Fields,
    merged: Vec<Merged>,
    former: Vec<Summary>,
    may_change: bool,
}

#[derive(Serialize)]
struct Merged {
    #[serde(flatten)]
    contact: Contact,
    may_split: bool,
}

pub(super) async fn search(caller: &Caller, input: &Input) -> Result<Value> {
    let found =
        messages::contacts::search::find(caller.store(), &caller.user.account, input.text("query")).await?;
    let mut matches = json!(found.matches);
    // The released answer is an array, so its last entry carries the sign.
    if found.more {
        matches[found.matches.len() - 1]["more"] = json!(true);
    }
    Ok(matches)
}

pub(super) async fn get(caller: &Caller, input: &Input) -> Result<Value> {
    let (store, contact) = (caller.store(), caller.contact(input.text("id")).await?);
    let mut card = json!({
        "contact": contact,
        "addresses": contacts::addresses(store, &contact.id).await?,
        "unattached": vouching::unattached(store, &contact).await?,
    });
    let reach = caller.reach(&contact.id).await?;
    if caller.supervises_all() || reach.holds() {
        card["held"] = json!(held(caller, &contact.id, &reach).await?);
    }
    Ok(card)
}

async fn held(caller: &Caller, root: &str, reach: &Reach) -> Result<Held> {
    let sees_all = caller.supervises_all();
    let family = contacts::family(caller.store(), root).await?;
    let open = if sees_all { family.clone() } else { reach.open_contacts() };
    let merged = family.into_iter().filter(|contact| contact.id != root);
    Ok(Held {
        properties: contacts::properties(caller.store(), &open)?,
        merged: merged
            .map(|contact| Merged { may_split: sees_all || reach.may_split(&contact.id), contact })
            .collect(),
        former: former(caller, root, reach).await?,
        may_change: sees_all || reach.may_change(),
    })
}

async fn former(caller: &Caller, root: &str, reach: &Reach) -> Result<Vec<Summary>> {
    let queues = caller.queues().await?;
    let mut filter = Filter { contact: root.to_owned(), newest_first: true, ..Filter::default() };
    let mut former = Vec::new();
    for _ in 0..PAST_PAGES_MAX {
        let page = lists::page(caller.store(), Scope::Ended(&caller.domain.id), &filter).await?;
        former
            .extend(page.rows.into_iter().filter(|row| caller.reads_past(reach, &queues, &row.conversation)));
        filter.after = page.next;
        if filter.after.is_none() || former.len() >= limits::PAGE {
            break;
        }
    }
    former.truncate(limits::PAGE);
    Ok(former)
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
        contacts::attach(&mut tx, &id, address, caller.authority()).await?;
    }
    tx.commit().await?;
    Ok(json!({ "id": id }))
}

/// Begins a change of the contact `id`.
async fn change(caller: &Caller, input: &Input) -> Result<Tx> {
    begin(caller, input, Reach::may_change).await
}

async fn begin(caller: &Caller, input: &Input, allows: impl Fn(&Reach) -> bool) -> Result<Tx> {
    let root = caller.contact(input.text("id")).await?;
    if !caller.supervises_all() && !allows(&caller.reach(&root.id).await?) {
        return Err(Problem::forbidden(
            "you can change a contact while you own a conversation that it began",
        ));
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
    contacts::attach(&mut tx, input.text("id"), &address, caller.authority()).await?;
    done(tx).await
}

pub(super) async fn detach(caller: &Caller, input: &Input) -> Result<Value> {
    let address =
        Address { kind: input.get("kind")?, normal: input.get("normal")?, typed: input.get("typed")? };
    let mut tx = change(caller, input).await?;
    contacts::detach(&mut tx, input.text("id"), &address).await?;
    done(tx).await
}

pub(super) async fn merge(caller: &Caller, input: &Input) -> Result<Value> {
    let into = caller.contact(input.text("into")).await?;
    let mut tx = change(caller, input).await?;
    contacts::merge(&mut tx, input.text("id"), &into.id, caller.authority()).await?;
    done(tx).await
}

pub(super) async fn split(caller: &Caller, input: &Input) -> Result<Value> {
    let mut tx = begin(caller, input, |reach| reach.may_split(input.text("id"))).await?;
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

//! Normalises the stored addresses of contacts again, from their typed text.

use super::{Batch, phone};
use crate::conversations::conversation::Origin;
use crate::customers::address::{self, Address, Kind, email};
use crate::customers::contacts;
use crate::sql::Json;
use crate::{ContactId, Db, Result, Tx, Write};
use rlibphonenumber::Region;
use serde::Deserialize;
use std::collections::BTreeMap;

record! {
    /// The contact of an address.
    pub struct Holder { pub account: String, pub id: ContactId, pub name: String }
}

/// The part that the settings of domains and touchpoints have in common.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Settings {
    country: String,
}

/// Moves each address with a wrong normal form to `unattached_address`, with its right form or with none.
pub(super) async fn detach_wrong(tx: &Tx, batch: &Batch) -> Result {
    let sql = format!(
        "SELECT {}, kind, normal, typed FROM contact JOIN address ON address.contact = contact.id
         WHERE contact.id > $1 AND contact.id <= $2 AND address.contact > $1 AND address.contact <= $2",
        Holder::columns("contact")
    );
    let mut countries = BTreeMap::new();
    for (holder, stored) in tx.all::<(Holder, Address)>(&sql, args![batch.after, batch.last]).await? {
        if !countries.contains_key(&holder.account) {
            countries.insert(holder.account.clone(), regions(tx, &holder.account).await?);
        }
        let right = match stored.kind {
            Kind::Id | Kind::User => continue,
            Kind::Email => email::normal(&stored.typed),
            Kind::Phone => phone::right_form(&stored, &countries[&holder.account]),
        };
        if right.as_ref() != Some(&stored.normal) {
            detach(tx, &holder, &stored, right).await?;
        }
    }
    Ok(())
}

/// The countries that an account's domains and touchpoints name.
async fn regions(db: &Db, account: &str) -> Result<Vec<Region>> {
    let sql = "SELECT settings FROM domain WHERE account = $1 UNION SELECT settings FROM entrance WHERE account = $1";
    let all: Vec<Json<Settings>> = db.all(sql, args![account]).await?;
    let mut regions: Vec<Region> =
        all.iter().filter_map(|one| address::phone::region(&one.country)).collect();
    regions.sort_unstable();
    regions.dedup();
    Ok(regions)
}

async fn detach(tx: &Tx, holder: &Holder, stored: &Address, right: Option<String>) -> Result {
    let (kind, normal) = match right {
        Some(normal) => (stored.kind, normal),
        // The caller's next conversation will bring this text as an id, and must find the contact.
        None if is_callers_name(tx, holder, stored).await? => (Kind::Id, stored.typed.clone()),
        None => (stored.kind, String::new()),
    };
    let sql = "DELETE FROM address WHERE account = $1 AND kind = $2 AND normal = $3";
    tx.run(sql, args![holder.account, stored.kind, stored.normal]).await?;
    let row = values![contact = holder.id, kind, typed = stored.typed, normal];
    Write::insert("unattached_address", row)
        .on_conflict_update("contact, kind, typed", &["normal"])
        .run(tx)
        .await
}

/// Whether another service named its customer by this text, whose kind was then guessed.
async fn is_callers_name(db: &Db, holder: &Holder, stored: &Address) -> Result<bool> {
    let sql = "SELECT origin FROM conversation WHERE contact = $1 ORDER BY started_at LIMIT 1";
    if db.one(sql, args![holder.id]).await? != Some(Origin::External) {
        return Ok(false);
    }
    let root = contacts::get(db, &holder.id).await?.root;
    Ok(holder.name == stored.typed || contacts::addresses(db, &root).await?.len() == 1)
}

/// Attaches the unattached addresses of root contacts and their families. One that another contact has stays, and
/// suggests a merge.
pub(super) async fn attach_free(tx: &Tx, batch: &Batch) -> Result {
    let sql = format!(
        "SELECT {}, kind, normal, typed FROM contact JOIN unattached_address ON unattached_address.contact = contact.id
         WHERE root > $1 AND root <= $2 AND normal <> '' ORDER BY contact.id, kind, typed",
        Holder::columns("contact")
    );
    for (holder, address) in tx.all::<(Holder, Address)>(&sql, args![batch.after, batch.last]).await? {
        let Address { kind, normal, typed } = address;
        let row = values![account = holder.account, kind, normal, typed, contact = holder.id];
        Write::insert("address", row).on_conflict_ignore().run(tx).await?;
        let sql = "DELETE FROM unattached_address WHERE contact = $5 AND kind = $2 AND typed = $4
            AND EXISTS (SELECT 1 FROM address WHERE account = $1 AND kind = $2 AND normal = $3 AND contact = $5)";
        tx.run(sql, args![holder.account, kind, normal, typed, holder.id]).await?;
    }
    Ok(())
}

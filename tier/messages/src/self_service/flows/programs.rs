//! Flows with their sub-flows, compiled.

use super::names::{self, Binding};
use crate::accounts::domains;
use crate::base::computing::{Work, compute};
use crate::customers::address::{self, Address};
use crate::sql::Json;
use crate::{Db, Result};
use flows::answer::{Addresses, Phone};
use flows::check::{self, Kind};
use flows::limits::SUB_FLOWS_MAX;
use flows::{Flow, Program};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// Programs that an instance keeps.
const CACHED_MAX: usize = 128;

/// The readers of a customer's addresses.
pub const ADDRESSES: Addresses = Addresses {
    email: |text| Address::read(address::Kind::Email, text, "").ok().map(|address| address.normal),
    phone: read_phone,
};

fn read_phone(typed: &str, country: &str) -> Option<Phone> {
    let number = address::phone::read(typed, address::phone::region(country))?;
    let normal = number.to_string();
    // Without its leading 0, a German number could as well be that of an order.
    let national = address::phone::national_digits(&normal)?;
    let lacks_prefix =
        !typed.contains('+') && national.starts_with('0') && !address::phone::digits(typed).starts_with('0');
    Some(Phone { is_valid: number.is_valid() && !lacks_prefix, normal })
}

/// Versions never change, and their ids are unique over all stores.
static CACHE: Mutex<BTreeMap<VersionSet, Arc<Compiled>>> = Mutex::new(BTreeMap::new());

/// The versions that a run uses to its end.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct VersionSet {
    pub(crate) version: String,
    /// By the sub-flow's name.
    pub(crate) sub_versions: BTreeMap<String, String>,
}

/// A program with the ids of its names.
#[allow(missing_docs)]
pub struct Compiled {
    pub program: Program,
    /// Those of the main flow first.
    pub bindings: Vec<Binding>,
    /// The account in whose share its calculations run.
    pub account: String,
}

record! {
    pub struct Published { id: String, bindings: Json<Vec<Binding>> }
}

async fn published(db: &Db, flow: &str) -> Result<Option<Published>> {
    let sql = "SELECT id, bindings FROM flow_version WHERE id = (SELECT published FROM flow WHERE id = $1)";
    db.cached().one(sql, args![flow]).await
}

/// The things that a flow's names stood for when it was published.
pub async fn published_bindings(db: &Db, flow: &str) -> Result<Vec<Binding>> {
    Ok(published(db, flow).await?.map(|version| version.bindings.0).unwrap_or_default())
}

/// The published versions of the flows among some bindings, and of theirs in turn.
async fn sub_versions(db: &Db, mut open: Vec<Binding>) -> Result<BTreeMap<String, String>> {
    let mut found = BTreeMap::new();
    while let Some(Binding { kind, name, id }) = open.pop() {
        // One above the limit, so that the check sees it.
        if kind == Kind::Flow
            && found.len() <= SUB_FLOWS_MAX
            && !found.contains_key(&name)
            && let Some(version) = published(db, &id).await?
        {
            found.insert(name, version.id);
            open.splice(0..0, version.bindings.0);
        }
    }
    Ok(found)
}

impl VersionSet {
    /// The versions that a flow's new runs use.
    pub(crate) async fn published(db: &Db, flow: &str) -> Result<Option<Self>> {
        let Some(Published { id, bindings }) = published(db, flow).await? else { return Ok(None) };
        Ok(Some(Self { version: id, sub_versions: sub_versions(db, bindings.0).await? }))
    }
}

record! {
    pub struct Content { flow: Json<Flow>, bindings: Json<Vec<Binding>> }
}

/// A version that is gone has no steps, so its runs fall back.
async fn read(db: &Db, version: &str) -> Result<Content> {
    Ok(db
        .one("SELECT content, bindings FROM flow_version WHERE id = $1", args![version])
        .await?
        .unwrap_or_default())
}

async fn link(
    db: &Db,
    account: String,
    kind: Work,
    main: Content,
    sub_versions: &BTreeMap<String, String>,
) -> Result<Compiled> {
    let mut bindings = main.bindings.0;
    let mut sub_flows = BTreeMap::new();
    for (name, version) in sub_versions {
        let content = read(db, version).await?;
        bindings.extend(content.bindings.0);
        sub_flows.insert(name.clone(), content.flow.0);
    }
    let program = compute(&account, kind, move || Program::new(main.flow.0, sub_flows, ADDRESSES)).await?;
    Ok(Compiled { program, bindings, account })
}

/// Compiles a set of versions, or takes it from the cache.
pub(crate) async fn load(db: &Db, versions: &VersionSet) -> Result<Arc<Compiled>> {
    let cache = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(compiled) = cache().get(versions) {
        return Ok(Arc::clone(compiled));
    }
    let sql =
        "SELECT d.account FROM flow_version v JOIN flow f ON f.id = v.flow JOIN domain d ON d.id = f.domain
        WHERE v.id = $1";
    let account = db.one(sql, args![versions.version]).await?.unwrap_or_default();
    let main = read(db, &versions.version).await?;
    let compiled = Arc::new(link(db, account, Work::Runs, main, &versions.sub_versions).await?);
    let mut cache = cache();
    // Ids start with their time, so the oldest version goes.
    if cache.len() >= CACHED_MAX {
        cache.pop_first();
    }
    cache.insert(versions.clone(), Arc::clone(&compiled));
    Ok(compiled)
}

/// The program of a draft, or of a version with its bindings. Its sub-flows are the published ones.
pub async fn compile(db: &Db, domain: &str, flow: Flow, bound: Vec<Binding>) -> Result<Compiled> {
    let mut called = Vec::new();
    for name in check::sub_flows(&flow) {
        let id = names::find(db, domain, &bound, Kind::Flow, &name).await?;
        called.extend(id.map(|id| Binding { kind: Kind::Flow, name, id }));
    }
    let sub_versions = sub_versions(db, called).await?;
    let account = domains::get(db, domain).await?.account;
    link(db, account, Work::Checks, Content { flow: Json(flow), bindings: Json(bound) }, &sub_versions).await
}

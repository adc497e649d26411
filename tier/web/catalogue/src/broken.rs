//! Finds the references that lead nowhere.

use crate::Kind;
use crate::index::Index;
use crate::reference::{Effect, Reference};
use crate::thing::Thing;
use crate::workspace::Workspace;
use messages::accounts::cluster_config::{self, domain_of};
use std::collections::BTreeSet;
use web_base::api::answers;
use web_base::{Caller, Result};

/// The most things that an answer names.
const NAMED_MAX: usize = 2_000;

answers! {
    #[derive(Default)]
    pub struct BrokenReferences {
        things: Vec<BrokenThing>,
        /// The further ones: beyond the limit, or hidden from the caller.
        unnamed: usize,
    }

    /// A thing that names something deleted.
    struct BrokenThing {
        kind: Kind,
        id: String,
        name: String,
        missing: BTreeSet<MissingThing>,
    }

    #[derive(PartialEq, Eq, PartialOrd, Ord)]
    struct MissingThing {
        kind: Kind,
        /// Empty if it is no longer known.
        name: String,
    }
}

/// The things of some kinds that name something deleted. Other users' private things are left to those users.
pub async fn broken_references(caller: &Caller, kinds: &[Kind]) -> Result<BrokenReferences> {
    let workspace = Workspace::of(caller, &caller.domain);
    let mut users = Vec::new();
    for kind in kinds.iter().filter(|kind| can_break(**kind)) {
        users.extend(kind.read(workspace.with_references()).await?);
    }
    users.retain(|thing| !thing.is_private_to_another(caller));
    let index = targets_of(workspace, &users).await?;

    let mut found = BrokenReferences::default();
    for thing in users {
        let lost = lasting_references(&thing)
            .filter(|one| index.lacks(one) && !is_elsewhere(workspace, &index, one));
        let missing: BTreeSet<MissingThing> = lost.map(|reference| describe(&index, reference)).collect();
        if missing.is_empty() {
            continue;
        }
        if thing.is_visible_to(caller) && found.things.len() < NAMED_MAX {
            found.things.push(BrokenThing { kind: thing.kind, id: thing.id, name: thing.name, missing });
        } else {
            found.unnamed += 1;
        }
    }
    Ok(found)
}

/// Articles and agents are many, and a deletion takes its references out of them.
fn can_break(kind: Kind) -> bool {
    !kind.declaration().uses.is_empty() && !matches!(kind, Kind::Article | Kind::Agent)
}

/// The references that could outlast their targets. Data of earlier releases may have some that are refused today.
fn lasting_references(thing: &Thing) -> impl Iterator<Item = &Reference> {
    thing.references.iter().filter(|reference| matches!(reference.effect, Effect::Refused | Effect::Broken))
}

async fn targets_of(workspace: Workspace<'_>, users: &[Thing]) -> Result<Index> {
    let references = || users.iter().flat_map(lasting_references);
    let ids_of = |kind| {
        references().filter(move |one| one.kind == kind).map(|one| one.id.clone()).collect::<BTreeSet<_>>()
    };
    let companies = Vec::from_iter(ids_of(Kind::Company));
    let mut index = Index::default();
    for kind in references().map(|reference| reference.kind).collect::<BTreeSet<_>>() {
        index.add_all(&kind.read(Workspace { companies: &companies, ..workspace }).await?);
    }
    // A waiting rule can send a conversation to another workspace.
    for id in ids_of(Kind::Touchpoint).iter().filter(|id| !id.is_empty() && domain_of(id) != workspace.id()) {
        let stored = cluster_config::get(workspace.store(), id).await?;
        let is_usable = !stored.deleted && !stored.name.is_empty();
        index.add_all([&Thing { is_usable, ..Thing::new(Kind::Touchpoint, id, &stored.name) }]);
    }
    Ok(index)
}

/// A person's roles may be for the queues and teams of another workspace, which lists them if they are deleted.
fn is_elsewhere(
    workspace: Workspace<'_>,
    index: &Index,
    Reference { kind, id, name, .. }: &Reference,
) -> bool {
    match kind {
        Kind::Queue => name.is_empty() && id.starts_with("queue_") && domain_of(id) != workspace.id(),
        Kind::Team => index.former_name(*kind, id).is_none(),
        _ => false,
    }
}

fn describe(index: &Index, reference: &Reference) -> MissingThing {
    let name = index.former_name(reference.kind, &reference.id).map_or(reference.own_name(), String::as_str);
    MissingThing { kind: reference.kind, name: name.to_owned() }
}

//! Finds the things that a deletion would affect.

use crate::Kind;
use crate::index::Index;
use crate::reference::Effect;
use crate::thing::{Thing, ThingId};
use crate::workspace::Workspace;
use messages::accounts::domains;
use std::collections::{BTreeMap, BTreeSet};
use web_base::api::answers;
use web_base::{Caller, Result};

/// The most things that one group names.
const NAMED_MAX: usize = 20;

answers! {
    /// The things of one kind on which a deletion has the same effect.
    pub struct UserGroup {
        pub kind: Kind,
        pub effect: Effect,
        pub named: Vec<NamedThing>,
        /// The further ones: beyond the limit, in other workspaces, or hidden from the caller.
        pub unnamed: usize,
    }

    pub struct NamedThing {
        pub id: String,
        pub name: String,
    }
}

/// The things that would lose a reference if all of these were deleted. Those that would refuse it come first.
pub async fn used_by(caller: &Caller, deleted: &[ThingId]) -> Result<Vec<UserGroup>> {
    let kinds: BTreeSet<Kind> = deleted.iter().map(|thing| thing.kind).collect();
    let companies: Vec<String> = deleted.iter().map(|thing| thing.id.clone()).collect();
    let here = Workspace { companies: &companies, ..Workspace::of(caller, &caller.domain) };
    let mut before = Index::default();
    for kind in &kinds {
        before.add_all(&kind.read(here).await?);
    }
    let mut after = before.clone();
    deleted.iter().for_each(|thing| after.remove(thing.kind, &thing.id));

    let mut search = Search { caller, before, after, groups: BTreeMap::new(), seen: BTreeSet::new() };
    search.seen.extend(deleted.iter().map(|thing| (thing.kind, caller.domain.id.clone(), thing.id.clone())));
    search.look_in(here, &kinds).await?;
    let shared: BTreeSet<Kind> = kinds.into_iter().filter(|kind| kind.is_used_across_workspaces()).collect();
    if !shared.is_empty() {
        for domain in domains::list(caller.store(), &caller.user.account).await? {
            if domain.id != caller.domain.id {
                search.look_in(Workspace::of(caller, &domain), &shared).await?;
            }
        }
    }
    Ok(search.groups.into_values().collect())
}

struct Search<'a> {
    caller: &'a Caller,
    before: Index,
    after: Index,
    groups: BTreeMap<(Effect, Kind), UserGroup>,
    /// Things by their kind, workspace and id.
    seen: BTreeSet<(Kind, String, String)>,
}

impl Search<'_> {
    async fn look_in(&mut self, workspace: Workspace<'_>, used: &BTreeSet<Kind>) -> Result {
        let is_here = workspace.id() == self.caller.domain.id;
        for kind in Kind::ALL {
            // People belong to the account, so every workspace has the same ones.
            let is_repeated = !is_here && *kind == Kind::Person;
            if is_repeated || !kind.declaration().uses.iter().any(|kind| used.contains(kind)) {
                continue;
            }
            for thing in kind.read(workspace.with_references()).await? {
                if let Some(effect) = self.effect_on(&thing, is_here)
                    && self.seen.insert((thing.kind, workspace.id().to_owned(), thing.id.clone()))
                {
                    self.add(thing, effect, is_here);
                }
            }
        }
        Ok(())
    }

    /// The gravest effect, if there is any.
    fn effect_on(&self, thing: &Thing, is_here: bool) -> Option<Effect> {
        // In another workspace, a touchpoint's name stands for one of that workspace.
        let reaches_here = |reference: &&crate::Reference| {
            is_here || reference.kind != Kind::Touchpoint || reference.name.is_empty()
        };
        let references = thing.references.iter().filter(reaches_here);
        references.filter(|one| self.before.has(one) && !self.after.has(one)).map(|one| one.effect).min()
    }

    fn add(&mut self, thing: Thing, effect: Effect, is_here: bool) {
        let kind = thing.kind;
        let group = self.groups.entry((effect, kind)).or_insert(UserGroup {
            kind,
            effect,
            named: Vec::new(),
            unnamed: 0,
        });
        if is_here && thing.is_visible_to(self.caller) && group.named.len() < NAMED_MAX {
            group.named.push(NamedThing { id: thing.id, name: thing.name });
        } else {
            group.unnamed += 1;
        }
    }
}

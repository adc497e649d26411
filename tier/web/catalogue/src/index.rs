//! The names and ids of things, for following references.

use crate::Kind;
use crate::reference::Reference;
use crate::thing::Thing;
use messages::base::name_comparison::fold;
use std::collections::{BTreeMap, BTreeSet};

type Key = (Kind, String);

#[derive(Clone, Default)]
pub struct Index {
    names: BTreeMap<Key, String>,
    ids_by_name: BTreeMap<Key, BTreeSet<String>>,
    /// The names of the things that are not usable.
    former_names: BTreeMap<Key, String>,
}

fn key(kind: Kind, text: &str) -> Key {
    match kind {
        // These are found in any spelling.
        Kind::Prompt | Kind::FieldChoice => (kind, fold(text)),
        _ => (kind, text.trim().to_owned()),
    }
}

impl Index {
    pub fn add_all<'a>(&mut self, things: impl IntoIterator<Item = &'a Thing>) {
        for Thing { kind, id, name, is_usable, .. } in things {
            if *is_usable {
                self.add(*kind, id, name);
            } else {
                self.former_names.insert(key(*kind, id), name.clone());
            }
        }
    }

    pub fn add(&mut self, kind: Kind, id: &str, name: &str) {
        self.remove(kind, id);
        self.names.insert(key(kind, id), name.trim().to_owned());
        self.ids_by_name.entry(key(kind, name)).or_default().insert(key(kind, id).1);
    }

    pub fn remove(&mut self, kind: Kind, id: &str) {
        let id = key(kind, id);
        if let Some(name) = self.names.remove(&id)
            && let Some(ids) = self.ids_by_name.get_mut(&key(kind, &name))
        {
            ids.remove(&id.1);
        }
    }

    /// Removes the things of a kind whose ids start alike.
    pub fn remove_all(&mut self, kind: Kind, start: &str) {
        let ids: Vec<String> = self.with_start(kind, start).map(|(id, _)| id.clone()).collect();
        ids.iter().for_each(|id| self.remove(kind, id));
    }

    /// The ids and names of one kind.
    pub fn of_kind(&self, kind: Kind) -> impl Iterator<Item = (&String, &String)> {
        self.with_start(kind, "")
    }

    fn with_start(&self, kind: Kind, start: &str) -> impl Iterator<Item = (&String, &String)> + use<'_> {
        let (_, start) = key(kind, start);
        let following = self.names.range((kind, start.clone())..);
        let matching = following.take_while(move |((own, id), _)| *own == kind && id.starts_with(&start));
        matching.map(|((_, id), name)| (id, name))
    }

    pub fn name(&self, kind: Kind, id: &str) -> Option<&String> {
        self.names.get(&key(kind, id))
    }

    /// The name of a deleted thing, where that is kept.
    pub fn former_name(&self, kind: Kind, id: &str) -> Option<&String> {
        self.former_names.get(&key(kind, id))
    }

    pub fn ids_named(&self, kind: Kind, name: &str) -> impl Iterator<Item = &String> + use<'_> {
        self.ids_by_name.get(&key(kind, name)).into_iter().flatten()
    }

    /// Whether a reference leads to a thing.
    pub fn has(&self, Reference { kind, id, name, .. }: &Reference) -> bool {
        let is_typed = id == name;
        self.name(*kind, id).is_some()
            || !name.is_empty() && self.ids_named(*kind, name).next().is_some()
            || is_typed && self.of_kind(*kind).any(|(_, own)| own.to_lowercase() == name.to_lowercase())
    }

    /// Whether a reference leads nowhere. The value of a field without choices needs to lead nowhere.
    pub fn lacks(&self, reference: &Reference) -> bool {
        if reference.kind == Kind::FieldChoice {
            let field: String = reference.id.split_inclusive(':').take(2).collect();
            if self.with_start(Kind::FieldChoice, &field).next().is_none() {
                return false;
            }
        }
        !self.has(reference)
    }
}

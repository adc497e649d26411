//! Finds a domain's teams by the names in a file.

use crate::imports::cells;
use messages::Store;
use messages::accounts::domains::Domain;
use messages::organisation::teams;
use messages::staff::people::fold;
use std::collections::HashMap;
use web_base::Result;

/// A domain's teams.
pub(in crate::imports) struct Teams {
    /// By their folded names, which are unique.
    ids: HashMap<String, String>,
    names: HashMap<String, String>,
}

impl Teams {
    pub(in crate::imports) async fn of(store: &Store, domain: &Domain) -> Result<Self> {
        let all = teams::list(store, &domain.id).await?;
        let ids = all.iter().map(|team| (fold(&team.name), team.id.clone())).collect();
        Ok(Self { ids, names: all.into_iter().map(|team| (team.id, team.name)).collect() })
    }

    /// Creates those that are still missing.
    pub(super) async fn create(store: &Store, domain: &Domain, names: &[String]) -> Result {
        for name in names {
            let tx = store.begin().await?;
            teams::find_or_create(&tx, &domain.account, &domain.id, name).await?;
            tx.commit().await?;
        }
        Ok(())
    }

    pub(in crate::imports) fn is_empty(&self) -> bool {
        self.ids.is_empty()
    }

    /// Empty for no team, and for one of another domain.
    pub(in crate::imports) fn name(&self, id: &str) -> &str {
        self.names.get(id).map_or("", String::as_str)
    }

    /// In alphabetical order.
    pub(in crate::imports) fn names<'a>(&self, ids: impl IntoIterator<Item = &'a String>) -> Vec<String> {
        let mut names: Vec<String> = ids.into_iter().filter_map(|id| self.names.get(id).cloned()).collect();
        names.sort();
        names
    }

    pub(super) fn find(&self, name: &str) -> Option<&String> {
        self.ids.get(&fold(name))
    }

    /// Whether a cell asks for no team. A team that is named so comes first.
    pub(super) fn is_none(&self, cell: &str) -> bool {
        cells::says_none(cell) && self.find(cell).is_none()
    }

    /// The names in a cell.
    pub(super) fn split<'a>(&self, cell: &'a str) -> Vec<&'a str> {
        cells::split(cell, |name| self.find(name).is_some())
    }
}

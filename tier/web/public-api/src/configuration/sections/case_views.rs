//! The shared views of cases.

use super::super::item::{Item, Saving, Stored};
use messages::cases::lists::views::{self, CaseView, Editor};
use messages::cases::lists::{CaseFilter, CaseOrder};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use web_base::{Caller, Result};
use web_catalogue::{Kind, References, uses};

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SharedView {
    name: String,
    filter: CaseFilter,
    order: CaseOrder,
    columns: Vec<String>,
}

fn editor(caller: &Caller) -> Editor<'_> {
    Editor { domain: &caller.domain.id, user: &caller.user.id, may_share: true }
}

impl Item for SharedView {
    const SECTION: &'static str = "case_views";
    const KINDS: &'static [Kind] = &[Kind::CaseView];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        let stored = |CaseView { id, name, filter, order, columns, .. }| {
            // Earlier releases let two views share a name, which must not stop an export.
            let count = *counts.entry(name.clone()).and_modify(|count| *count += 1).or_insert(1);
            let name = if count == 1 { name } else { format!("{name} ({count})") };
            Stored::new(id, Self { name, filter, order, columns })
        };
        Ok(views::list(caller.store(), &caller.domain.id, "").await?.into_iter().map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_case_view(&mut self.filter, &self.columns)
    }

    fn normalised(mut self) -> Result<Self> {
        // A view keeps no search, because that could be a customer's name.
        self.filter.search.clear();
        Ok(Self { name: messages::base::limits::required("name", &self.name)?, ..self })
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { name, filter, order, columns } = self;
        let view = CaseView { id: saving.id(), name, is_shared: true, filter, order, columns };
        let tx = saving.caller.store().begin().await?;
        views::save(&tx, editor(saving.caller), view).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let tx = caller.store().begin().await?;
        views::delete(&tx, editor(caller), &id).await?;
        Ok(tx.commit().await?)
    }
}

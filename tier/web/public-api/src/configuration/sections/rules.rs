//! Rules and macros.

use super::super::item::{Item, Order, Review, Saving, Stored};
use super::super::names::Names;
use flows::action::Action;
use flows::rule::{self, Known, Trigger};
use messages::automations::rules::definitions::{self, Change, StoredRule};
use messages::base::computing::{Work, compute};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::{Problem, Result};
use web_catalogue::{Kind, References, uses};

#[derive(Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Rule {
    name: String,
    trigger: Trigger,
    condition: String,
    actions: Vec<Action>,
    is_enabled: bool,
    /// Whether agents may run it.
    is_manual: bool,
}

impl Default for Rule {
    fn default() -> Self {
        Self::new(rule::Rule::default(), true, false)
    }
}

impl Rule {
    fn new(rule: rule::Rule, is_enabled: bool, is_manual: bool) -> Self {
        let rule::Rule { name, trigger, condition, actions } = rule;
        Self { name, trigger, condition, actions, is_enabled, is_manual }
    }

    fn content(&self) -> rule::Rule {
        let Self { name, trigger, condition, actions, .. } = self.clone();
        rule::Rule { name, trigger, condition, actions }
    }
}

/// What the checks of a rule know, with names in place of ids.
fn known(names: &Names) -> Known {
    let all = |kind| names.index.of_kind(kind).map(|(_, name)| name.clone()).collect::<BTreeSet<String>>();
    let mut known = Known {
        connections: std::collections::BTreeMap::new(),
        without_channel: BTreeSet::new(),
        tags: all(Kind::Tag),
        queues: all(Kind::Queue),
        case_fields: names
            .index
            .of_kind(Kind::Field)
            .filter_map(|(id, _)| Some(id.strip_prefix("case:")?.to_owned()))
            .collect(),
    };
    for (id, name) in names.index.of_kind(Kind::Connection) {
        known.connections.extend(names.services.get(id).map(|service| (name.clone(), (*service).to_owned())));
        known.without_channel.extend(names.without_channel.contains(id).then(|| name.clone()));
    }
    known
}

impl Item for Rule {
    const SECTION: &'static str = "rules";
    const KINDS: &'static [Kind] = &[Kind::Rule];
    const ORDER: Order = Order::Significant;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored =
            |one: StoredRule| Stored::new(one.id, Self::new(one.content.0, one.is_enabled, one.is_manual));
        Ok(definitions::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_rule(&mut self.trigger, &self.condition, &mut self.actions)
    }

    fn normalised(self) -> Result<Self> {
        Ok(Self { is_manual: definitions::is_manual(&self.trigger, self.is_manual), ..self })
    }

    async fn review(&self, _: Option<&Stored<Self>>, caller: &Caller, names: &Names) -> Result<Review> {
        let (rule, known) = (self.content(), known(names));
        let problems =
            compute(&caller.user.account, Work::Checks, move || rule::check(&rule, &known)).await?;
        Ok(Review { problems: problems.iter().map(ToString::to_string).collect(), ..Review::default() })
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let (caller, id) = (saving.caller, saving.id());
        let mut tx = caller.store().begin().await?;
        let revision =
            if id.is_empty() { 0 } else { definitions::get(&tx, &caller.domain.id, &id).await?.revision };
        let Self { is_enabled, is_manual, .. } = self;
        let change = Change { id, revision, rule: self.content(), is_enabled, is_manual };
        let saved = definitions::save(&mut tx, &caller.domain.id, &caller.user.name, change).await?;
        tx.commit().await?;
        saved.problems.first().map_or(Ok(()), |first| Err(Problem::invalid(first)))
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let mut tx = caller.store().begin().await?;
        definitions::delete(&mut tx, &caller.domain.id, &id).await?;
        Ok(tx.commit().await?)
    }

    async fn reorder(caller: &Caller, ids: Vec<String>) -> Result {
        let mut tx = caller.store().begin().await?;
        for id in ids {
            definitions::reorder(&mut tx, &caller.domain.id, &id, "").await?;
        }
        Ok(tx.commit().await?)
    }
}

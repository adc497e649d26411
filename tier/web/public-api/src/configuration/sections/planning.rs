//! Contracts, marked days and the settings of the staffing need.

use super::super::item::{Item, Saving, Stored};
use messages::customers::custom_fields::read_date;
use messages::organisation::area::Area;
use messages::sql::Json;
use serde::{Deserialize, Serialize};
use web_base::{Caller, Problem, Result};
use web_catalogue::{Effect, Kind, References, uses};
use workforce::forecasts::Scope;
use workforce::forecasts::marked_days;
pub(super) use workforce::forecasts::marked_days::DayMark;
use workforce::forecasts::staffing::settings::{self, Settings};
use workforce::schedules::contracts::{self, NamedContract};

async fn scope(caller: &Caller) -> Result<Scope> {
    Ok(Scope::of(caller.store(), &caller.domain, &Area::whole()).await?)
}

/// The one without a name is the default. Who has which contract is not in the files.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Contract {
    name: String,
    rules: ::planning::schedule::Contract,
}

impl Item for Contract {
    const SECTION: &'static str = "contracts";
    const KINDS: &'static [Kind] = &[Kind::Contract];
    const HAS_DEFAULT: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = |NamedContract { id, name, rules, .. }| Stored::new(id, Self { name, rules: rules.0 });
        Ok(contracts::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    fn normalised(self) -> Result<Self> {
        self.rules.validate().map_err(Problem::invalid)?;
        Ok(Self { name: self.name.trim().to_owned(), ..self })
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let (domain, id) = (&saving.caller.domain.id, saving.id());
        let tx = saving.caller.store().begin().await?;
        let stored = contracts::list(&tx, domain).await?.into_iter().find(|stored| stored.id == id);
        let contract =
            NamedContract { name: self.name, rules: Json(self.rules), ..stored.unwrap_or_default() };
        contracts::save(&tx, domain, contract).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let tx = caller.store().begin().await?;
        contracts::delete(&tx, &caller.domain.id, &id).await?;
        Ok(tx.commit().await?)
    }
}

impl Item for DayMark {
    const SECTION: &'static str = "marked_days";
    const KINDS: &'static [Kind] = &[Kind::MarkedDay];
    const KEY_FIELDS: &'static [&'static str] = &["day", "queue"];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let all = marked_days::list(caller.store(), &scope(caller).await?).await?;
        Ok(all.into_iter().map(|mark| Stored::new(format!("{} {}", mark.day, mark.queue), mark)).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_id(Kind::Queue, Effect::Deleted, &mut self.queue)
    }

    fn normalised(self) -> Result<Self> {
        if read_date(&self.day).is_none_or(|day| day.to_string() != self.day) {
            return Err(Problem::invalid("day: write it like 2027-03-31"));
        }
        Ok(Self { name: messages::base::limits::required("name", &self.name)?, ..self })
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let tx = caller.store().begin().await?;
        marked_days::save(&tx, &caller.domain.id, &self).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let (day, queue) = id.split_once(' ').unwrap_or_default();
        let mark = Self { day: day.to_owned(), queue: queue.to_owned(), ..Self::default() };
        let tx = caller.store().begin().await?;
        marked_days::delete(&tx, &caller.domain.id, &mark).await?;
        Ok(tx.commit().await?)
    }
}

/// The one without a queue has the workspace's defaults.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Staffing {
    queue: String,
    #[serde(flatten)]
    settings: Settings,
}

impl Item for Staffing {
    const SECTION: &'static str = "staffing";
    const KINDS: &'static [Kind] = &[Kind::Staffing];
    const KEY_FIELDS: &'static [&'static str] = &["queue"];
    const HAS_DEFAULT: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let all = settings::read(caller.store(), &scope(caller).await?).await?;
        let stored =
            |(queue, settings): (String, Settings)| Stored::new(queue.clone(), Self { queue, settings });
        Ok([(String::new(), all.defaults)].into_iter().chain(all.queues).map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_id(Kind::Queue, Effect::Deleted, &mut self.queue)
    }

    fn normalised(self) -> Result<Self> {
        self.settings.check()?;
        if !self.queue.is_empty() && self.settings == Settings::default() {
            return Err(Problem::invalid("it sets nothing: give a setting, or leave the queue out"));
        }
        Ok(self)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let tx = caller.store().begin().await?;
        settings::save(&tx, &caller.domain.id, &self.queue, self.settings).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, queue: String) -> Result {
        let tx = caller.store().begin().await?;
        settings::save(&tx, &caller.domain.id, &queue, Settings::default()).await?;
        Ok(tx.commit().await?)
    }
}

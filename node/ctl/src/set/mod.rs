//! `ctl show` and `ctl set`: the settings of a domain or a queue. They follow the API's descriptors, so a new setting needs
//! no code here.

mod paths;

use super::client::Client;
use super::json::{descriptor, from_json, to_json};
use super::output::{self, Output};
use super::{get, partial_update, queue_name};
use node::convert::{domain, mask, queue};
use node::failure::{Failure, Kind};
use node::terminal;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use routing::settings::{DomainSettings, QueueSettings};
use serde_json::Value;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl show dom_1
  centralita ctl set dom_1 idle_timeout=15m weights.chat=30 interruptible=email,sms
  centralita ctl set dom_1 offer_rate_limit.offers=3 offer_rate_limit.per=1m
  centralita ctl set dom_1 idle_timeout=none hold_max=default
  centralita ctl set queue_1_1 pick=least_loaded wrap_up_max=30s

All changes of one command are made together, or none. Policies, hours and schedules have
commands of their own.";

/// Show settings.
#[derive(Debug, clap::Args)]
pub(super) struct Show {
    /// A domain's id, or a queue's id or name.
    id: String,
}

/// Change settings.
#[derive(Debug, clap::Args)]
pub(super) struct Set {
    /// A domain's id, or a queue's id or name.
    id: String,
    /// Settings, named and written as `ctl show` prints them.
    #[arg(value_name = "NAME=VALUE", required = true)]
    changes: Vec<String>,
}

impl Show {
    pub(super) async fn run(mut self, client: &Client, out: Output) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.id).await?;
        let settings = Settings::read(client, &self.id).await?;
        if out.json {
            output::show(format_args!("{:#}", settings.values));
            return Ok(());
        }
        let mut table = output::table(["SETTING", "VALUE"]);
        for (name, value) in paths::rows(&descriptor(settings.message)?, &settings.values) {
            table.add_row([terminal::line(&name), terminal::line(&value)]);
        }
        output::show(table);
        Ok(())
    }
}

impl Set {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.id).await?;
        let attempt = || async {
            let mut settings = Settings::read(client, &self.id).await?;
            let (message, mut mask) = (descriptor(settings.message)?, Vec::new());
            for change in &self.changes {
                let named = paths::assign(&message, &mut settings.values, &settings.defaults, change);
                mask.push(named.map_err(|why| {
                    Failure::new(Kind::Config, format!("{change}: {why}"))
                        .remedy(format!("`centralita ctl show {}` lists names and values", self.id))
                })?);
            }
            settings.write(client, &self.id, mask, supervisor.clone()).await
        };
        out.done(&partial_update::change(attempt).await?)
    }
}

/// For `ctl update`: changes by mask if the JSON names a setting that an update of the basic ones would ignore.
pub(super) async fn beyond_basics(
    client: &Client,
    id: &str,
    changes: &str,
    supervisor: &str,
) -> Result<Option<v1::Receipt>, Failure> {
    let (message, basic): (_, Vec<&str>) = match id.split_once('_') {
        Some(("dom", _)) => (
            DOMAIN,
            DomainSettings::default()
                .each()
                .iter()
                .filter(|one| one.is_basic())
                .map(|one| one.name())
                .collect(),
        ),
        Some(("queue", _)) => (
            QUEUE,
            QueueSettings::default()
                .each()
                .iter()
                .filter(|one| one.is_basic())
                .map(|one| one.name())
                .collect(),
        ),
        _ => return Ok(None),
    };
    let (message, changes) =
        (descriptor(message)?, serde_json::from_str::<Value>(changes).unwrap_or_default());
    let named = message
        .fields()
        .filter(|field| changes.get(field.name()).or(changes.get(field.json_name())).is_some());
    let mask: Vec<String> = named.map(|field| field.name().to_owned()).collect();
    // The update names a mistake in the JSON.
    let sound = prost_reflect::DynamicMessage::deserialize(
        message.clone(),
        &mut serde_json::Deserializer::from_str(&changes.to_string()),
    )
    .is_ok();
    if !sound || mask.iter().all(|field| basic.contains(&mask::setting_of(field))) {
        return Ok(None);
    }
    let mut settings = Settings::read(client, id).await?;
    super::json::lay_over(&message, &mut settings.values, changes);
    settings.write(client, id, mask, supervisor.to_owned()).await.map(Some)
}

const DOMAIN: &str = "DomainSettings";
const QUEUE: &str = "QueueSettings";

/// The settings of a domain or a queue, as JSON.
struct Settings {
    message: &'static str,
    version: u64,
    values: Value,
    defaults: Value,
}

impl Settings {
    async fn read(client: &Client, id: &str) -> Result<Self, Failure> {
        match id.split_once('_') {
            Some(("dom", _)) => {
                let found = get::domain(client, id).await?;
                let defaults = to_json(DOMAIN, &domain::write_settings(&DomainSettings::default()))?;
                let values = to_json(DOMAIN, &found.settings.unwrap_or_default())?;
                Ok(Self { message: DOMAIN, version: found.version, values, defaults })
            }
            Some(("queue", _)) => {
                let found = get::queue(client, id).await?;
                let defaults = to_json(QUEUE, &queue::write_settings(&QueueSettings::default()))?;
                let values = to_json(QUEUE, &found.settings.unwrap_or_default())?;
                Ok(Self { message: QUEUE, version: found.version, values, defaults })
            }
            _ => Err(Failure::new(Kind::Config, format!("'{id}' is no domain and no queue"))
                .remedy("for agents and touchpoints see `centralita ctl update --help`")),
        }
    }

    /// Refused if they have changed since they were read.
    async fn write(
        self,
        client: &Client,
        id: &str,
        mask: Vec<String>,
        supervisor: String,
    ) -> Result<v1::Receipt, Failure> {
        let (mutation, id, json) =
            (partial_update::mutation_of(self.version), id.to_owned(), self.values.to_string());
        let admin = || AdminClient::new(client.channel());
        if self.message == DOMAIN {
            let settings = Some(from_json(DOMAIN, &json)?);
            let request = v1::ChangeDomainRequest { mutation, domain: id, settings, mask, supervisor };
            client.call(|| async { admin().change_domain(request.clone()).await }).await
        } else {
            let settings = Some(from_json(QUEUE, &json)?);
            let request = v1::ChangeQueueRequest {
                mutation,
                queue: id,
                settings,
                mask,
                supervisor,
                ..Default::default()
            };
            client.call(|| async { admin().change_queue(request.clone()).await }).await
        }
    }
}

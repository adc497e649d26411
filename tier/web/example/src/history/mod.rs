//! Four simulated weeks for the example's reports.

mod model;
mod plan;
mod requests;

use super::Example;
use super::company::{APP, CHAT, DOMAIN, MAILBOX, MESSENGER, ORDERS, SMS, SUPPORT, WHATSAPP, WORKSHOP};
use channels::Channel;
use futures::future::BoxFuture;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use messages::Store;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains;
use messages::cases::policies;
use messages::organisation::statuses;
use messages::self_service::bots;
use messages::touchpoints::touchpoint_configs;
use model::{Agent, Centre, Flow, Queue, Touchpoint};
use proto::v1;
use reports::history::{Load, Note, Progress, Source};
use std::sync::Arc;
use web_base::{Problem, Result, Tier};
use web_services::background::planning::configurations;

const SEED: u64 = 1;
/// Before today.
const DAYS: i64 = 28;
const CONVERSATIONS_A_DAY: u32 = 150;

impl Example {
    /// Gives a new example its simulated history, or continues with one that was cut short. The days follow within
    /// seconds. Returns the note on the history that the example has.
    pub fn simulate_history<'a>(&'a self, tier: &'a Arc<Tier>) -> BoxFuture<'a, Result<Option<Note>>> {
        Box::pin(async move {
            let store = &tier.store;
            let is_new = self.company.get().is_some_and(|company| company.is_new);
            let progress = match Progress::of(store, DOMAIN).await? {
                Some(progress) => progress,
                None if is_new => Progress::begin(store, DOMAIN, four_weeks(store.now())?, "").await?,
                None => return Ok(None),
            };
            let note = progress.note;
            let is_written = note.is_complete && workforce::adherence::has_forecast(store, DOMAIN).await?;
            if note.source == Source::Simulated && !is_written {
                tier.spawn(write(Arc::clone(tier), progress));
            }
            Ok(Some(note))
        })
    }
}

fn four_weeks(now: i64) -> Result<Note> {
    let today = zone().to_datetime(Timestamp::from_millisecond(now).map_err(Problem::invalid)?).date();
    let from = today.saturating_sub(DAYS.days());
    Ok(Note { source: Source::Simulated, from, to: today, is_complete: false })
}

/// The browser is on this machine, and its reports are in the same zone.
fn zone() -> TimeZone {
    TimeZone::try_system().unwrap_or(TimeZone::UTC)
}

async fn write(tier: Arc<Tier>, progress: Progress) {
    let written = async {
        let centre = centre(&tier.store, progress.note).await?;
        record_configuration(&tier).await?;
        let statuses = statuses::list(&tier.store, DOMAIN).await?;
        let simulate = |day, until| {
            let mut facts = model::simulate(&centre, day, until)?;
            facts.presence.iter_mut().for_each(|span| span.apply_status(&statuses));
            Ok(facts)
        };
        let today = progress.note.to;
        Load::new(&tier.store, DOMAIN, progress).simulation(simulate).await?;
        plan::write(&tier.store, &centre, today).await
    };
    if let Err(problem) = written.await {
        tracing::warn!(%problem, "the simulated history is incomplete");
    }
}

/// Stores the routing settings by which the simulated agents worked, so that their days can be replayed.
async fn record_configuration(tier: &Tier) -> Result {
    let domain = domains::get(&tier.store, DOMAIN).await?;
    let mut configuration = configurations::current(tier, &domain).await?;
    let settings = configuration.domain.get_or_insert_default().settings.get_or_insert_default();
    for weight in settings.weights.iter_mut().filter(|weight| weight.channel() != v1::Channel::Voice) {
        weight.points = model::WEIGHT as u32;
    }
    Ok(workforce::configuration::save_earliest(&tier.store, DOMAIN, configuration).await?)
}

async fn centre(store: &Store, note: Note) -> Result<Centre> {
    let queue = |queue: Resource| Queue {
        id: queue.id,
        target_ms: queue.target_ms,
        target_percent: queue.target_percent,
        dispositions: queue.dispositions.0,
    };
    let agent = |agent: Resource| Agent { id: agent.id, queues: agent.queues.0 };
    Ok(Centre {
        seed: SEED,
        zone: zone(),
        conversations_a_day: CONVERSATIONS_A_DAY,
        queues: in_order(store, Kind::Queue).await?.map(queue).collect(),
        agents: in_order(store, Kind::Agent).await?.map(agent).collect(),
        touchpoints: touchpoints(store).await?,
        tags: domains::get(store, DOMAIN).await?.settings.0.tags,
        mail_policy: policies::list(store, DOMAIN)
            .await?
            .last()
            .map(|policy| policy.id.clone())
            .unwrap_or_default(),
        // One of the last seven days, or the day before them.
        bad_day: note.to.nth_weekday(-1, Weekday::Tuesday).ok(),
    })
}

async fn in_order(store: &Store, kind: Kind) -> Result<impl Iterator<Item = Resource>> {
    let mut all = cluster_config::list(store, DOMAIN, kind).await?;
    all.sort_by(|one, other| one.id.cmp(&other.id));
    Ok(all.into_iter())
}

async fn touchpoints(store: &Store) -> Result<Vec<Touchpoint>> {
    let touchpoint = |id: &str, channel, weight, queues: &[&str]| Touchpoint {
        id: id.to_owned(),
        channel,
        queues: queues.iter().map(|queue| (*queue).to_owned()).collect(),
        weight,
        flow: None,
    };
    let flow = touchpoint_configs::get(store, CHAT).await?.unwrap_or_default().settings.0.flow;
    let bot = bots::list(store, DOMAIN).await?.into_iter().next();
    let flow = bot.map(|bot| Flow { id: flow, bot: bot.id });
    Ok(vec![
        Touchpoint { flow, ..touchpoint(CHAT, Channel::Chat, 48, &[SUPPORT, WORKSHOP]) },
        touchpoint(APP, Channel::App, 19, &[ORDERS]),
        touchpoint(MAILBOX, Channel::Email, 12, &[SUPPORT]),
        touchpoint(SMS, Channel::Sms, 4, &[SUPPORT]),
        touchpoint(WHATSAPP, Channel::WhatsApp, 13, &[SUPPORT]),
        touchpoint(MESSENGER, Channel::Messenger, 4, &[SUPPORT]),
    ])
}

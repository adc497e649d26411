//! Records a domain's routing configuration after it has changed.

use messages::accounts::domains::{self, Domain};
use proto::v1::{self, admin_client::AdminClient, event::Kind};
use std::ops::Range;
use std::sync::Arc;
use web_base::cluster::{Actor, directory, schedules};
use web_base::{Problem, Result, Tier};
use workforce::configuration::{self, Configuration, DayConfiguration, due};

/// Whether an event may have changed its domain's configuration.
pub(crate) fn is_changed_by(event: &v1::Event) -> bool {
    matches!(
        event.kind,
        Some(
            Kind::DomainCreated(_)
                | Kind::DomainChanged(_)
                | Kind::SettingsChanged(_)
                | Kind::ChannelRulesChanged(_)
                | Kind::HandlingChanged(_)
                | Kind::PaceChanged(_)
                | Kind::IdleTimeoutChanged(_)
                | Kind::InterruptibleChanged(_)
                | Kind::DevicesChanged(_)
                | Kind::DeclineReasonsChanged(_)
                | Kind::CallbackChanged(_)
                | Kind::WeightBoundsChanged(_)
                | Kind::ScheduleChanged(_)
                | Kind::QueueCreated(_)
                | Kind::QueueChanged(_)
                | Kind::QueueDeleted(_)
                | Kind::PolicyChanged(_)
                | Kind::HoursChanged(_)
                | Kind::RingChanged(_)
                | Kind::TouchpointCreated(_)
                | Kind::TouchpointChanged(_)
                | Kind::TouchpointDeleted(_)
                | Kind::TouchpointCriteriaChanged(_)
                | Kind::AgentCreated(_)
                | Kind::AgentChanged(_)
                | Kind::AgentDeleted(_)
                | Kind::SkillsChanged(_)
        )
    )
}

/// Reads a domain's configuration from the cluster.
pub async fn current(tier: &Tier, domain: &Domain) -> Result<Configuration> {
    let cluster = tier.cluster.acting(Actor::service(&domain.account));
    let request = &v1::GetDomainRequest { domain: domain.id.clone() };
    let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
    // What others refer to is read after them, so that a reference to something new is never left dangling.
    let configuration = Configuration {
        touchpoints: directory::touchpoints(&cluster, &domain.id).await?,
        agents: directory::agents(&cluster, &domain.id).await?,
        queues: directory::queues_with_settings(&cluster, &domain.id).await?,
        schedules: schedules::known(&cluster, &domain.id).await?,
        domain: Some(cluster.client.call(&domain.id, get).await?),
    };
    Ok(configuration.settings_only())
}

async fn record(tier: &Tier, domain: &Domain) -> Result {
    let at = tier.store.now();
    let configuration = current(tier, domain).await?;
    Ok(configuration::save(&tier.store, &domain.id, configuration, at).await?)
}

/// Records the domains that are due. One that fails is put off, so the next round reaches the others.
pub(crate) async fn record_due(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_configurations) {
        tier.load.yield_to_conversations().await;
        let Some(changed) = due::take(&tier.store).await? else { break };
        let domain = domains::get(&tier.store, &changed.domain).await?;
        record(&tier, &domain).await?;
        due::finish(&tier.store, &changed).await?;
    }
    Ok(())
}

/// The configuration of a day. A change that is still to be recorded is recorded first.
pub(super) async fn of_day(tier: &Tier, domain: &Domain, day: Range<i64>) -> Result<DayConfiguration> {
    if !due::is_marked(&tier.store, &domain.id).await?
        && let Some(stored) = configuration::of_day(&tier.store, &domain.id, day.clone()).await?
    {
        return Ok(stored);
    }
    record(tier, domain).await?;
    configuration::of_day(&tier.store, &domain.id, day).await?.ok_or_else(|| Problem::unknown("version"))
}

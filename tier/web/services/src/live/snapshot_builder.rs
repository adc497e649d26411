//! The computation of a domain's snapshots.

use super::day::Today;
use super::rows::{self, Routing};
use super::snapshot::{Common, Figures, List, Selection, Snapshot, Status};
use super::tallies::{LONGEST_PERIOD_MS, Recent};
use messages::accounts::domains::{self, Domain};
use messages::base::jobs::failures;
use messages::lists::conversation_lists::Filter;
use messages::reporting::live::entries::{Entries, Entry};
use messages::reporting::live::{current, index};
use messages::self_service::runs;
use messages::{Store, leases};
use reports::live::RecentLegs;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use web_base::cluster::Actor;
use web_base::{Problem, Result, Tier};

/// A snapshot does not wait longer for the cluster.
const ROUTING_MAX: Duration = Duration::from_secs(3);
/// Figures serve for this many times as long as they took, within bounds.
const FIGURES_LIFE_FACTOR: u32 = 100;
const FIGURES_LIFE_MIN: Duration = Duration::from_secs(2);
const FIGURES_LIFE_MAX: Duration = Duration::from_secs(5);
/// On a busy machine they take so long that they must serve longer.
const FIGURES_LIFE_FACTOR_MIN: u32 = 20;

pub(super) struct SnapshotBuilder {
    tier: Arc<Tier>,
    domain: Domain,
    entries: Entries,
    legs: RecentLegs,
    /// By time zone.
    todays: HashMap<String, Today>,
    figures_due: Instant,
}

impl SnapshotBuilder {
    pub(super) fn new(tier: Arc<Tier>, domain: Domain) -> Self {
        Self {
            tier,
            entries: Entries::new(&domain.id),
            domain,
            legs: RecentLegs::new(LONGEST_PERIOD_MS),
            todays: HashMap::new(),
            figures_due: Instant::now(),
        }
    }

    /// The snapshot after a previous one, with which it shares the tables that have not changed.
    pub(super) async fn build(
        &mut self,
        former: &Snapshot,
        selections: &[Arc<Selection>],
    ) -> Result<Snapshot> {
        let began = Instant::now();
        let are_due = began >= self.figures_due;
        let figures = self.figures(&former.figures, selections, are_due).await?;
        let figures_took = began.elapsed();
        let (tier, domain) = (&self.tier, &self.domain);
        let cluster = tier.cluster.acting(Actor::service(&domain.account));
        let routing =
            timeout(ROUTING_MAX, Routing::fetch(&cluster, &domain.id)).await.ok().and_then(Result::ok);
        let entries = self.entries.read(&tier.store).await?;
        let common =
            common(&tier.store, &domain.id, &former.common, routing, &figures.recent, entries.as_deref())
                .await?;
        let lists = lists(&tier.store, &domain.id, &former.lists, selections, entries.as_deref()).await;
        if are_due {
            self.figures_due = began + figures_life(figures_took);
        }
        Ok(Snapshot { common, figures, lists })
    }

    /// Until they are due, only those of new selections are read.
    async fn figures(
        &mut self,
        former: &Figures,
        selections: &[Arc<Selection>],
        are_due: bool,
    ) -> Result<Figures> {
        let (store, domain) = (&self.tier.store, &self.domain.id);
        let mut figures = if are_due {
            self.legs.update(store, domain).await?;
            Figures {
                flows: former.flows.next(runs::count_active(store, domain).await?),
                recent: Arc::new(former.recent.next(&self.legs, store.now())),
                ..Figures::default()
            }
        } else {
            former.clone()
        };
        for Selection { zone, .. } in selections.iter().map(Arc::as_ref) {
            if !figures.days.contains_key(zone) {
                let today = Today::read(self.todays.remove(zone), store, domain, zone).await?;
                figures.days.insert(zone.clone(), today.day.clone());
                self.todays.insert(zone.clone(), today);
            }
        }
        self.todays.retain(|zone, _| figures.days.contains_key(zone));
        Ok(figures)
    }
}

fn figures_life(took: Duration) -> Duration {
    (took * FIGURES_LIFE_FACTOR).clamp(FIGURES_LIFE_MIN, FIGURES_LIFE_MAX).max(took * FIGURES_LIFE_FACTOR_MIN)
}

async fn common(
    store: &Store,
    domain: &str,
    former: &Common,
    routing: Option<Routing>,
    recent: &Recent,
    entries: Option<&[&Entry]>,
) -> Result<Common> {
    let status = Status {
        at: store.now(),
        lag_ms: leases::lag(store, domains::EVENTS, Some(domain)).await?,
        delayed: failures::late(store, domain).await?,
        has_routing: routing.is_some(),
    };
    let routing = routing.unwrap_or_default();
    let loads = match entries {
        Some(entries) => current::load_of(entries),
        None => current::load(store, domain).await?,
    };
    Ok(Common {
        status,
        queues: former.queues.next(rows::queues(store, domain, recent).await?),
        agents: former.agents.next(rows::agents(store, domain, &routing).await?),
        loads: former.loads.next(loads),
        touchpoints: former.touchpoints.next(rows::touchpoints(store, domain).await?),
    })
}

/// A list that cannot be read has its problem, and holds no other part up.
async fn lists(
    store: &Store,
    domain: &str,
    former: &HashMap<Filter, List>,
    selections: &[Arc<Selection>],
    entries: Option<&[&Entry]>,
) -> HashMap<Filter, List> {
    let filters: HashSet<&Filter> =
        selections.iter().filter_map(|selection| selection.list.as_ref()).collect();
    let filters = Vec::from_iter(filters);
    let listings = match index::listings(store, domain, entries, &filters).await {
        Ok(listings) => listings.into_iter().map(|listing| listing.map_err(Problem::from)).collect(),
        Err(error) => vec![Err(Problem::from(error)); filters.len()],
    };
    let mut lists = HashMap::new();
    for (filter, listing) in filters.into_iter().zip(listings) {
        let former = former.get(filter).cloned().unwrap_or_default();
        let list = match listing {
            Ok(listing) => former.next(listing),
            Err(problem) => List { problem: Some(problem), ..List::default() },
        };
        lists.insert(filter.clone(), list);
    }
    lists
}

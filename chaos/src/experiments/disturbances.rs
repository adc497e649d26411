//! Runs an experiment that disturbs nodes, and evaluates it.

use crate::checks::cluster::{settled, state};
use crate::checks::{acknowledged_work, offer_gaps};
use crate::connection::{self, Place};
use crate::experiments::nodes::{self, Nodes};
use crate::experiments::options::Options;
use crate::faults::lag::{self, Behind};
use crate::faults::members::{self, Joined};
use crate::faults::moves;
use crate::loads::domains;
use crate::loads::probe::Probe;
use crate::loads::stop::Stop;
use crate::loads::transfers::Transfers;
use crate::reports::experiment::{Disturbance, Report};
use anyhow::Context;
use indicatif::ProgressBar;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::Instant;

/// Time for a cluster to be whole again.
const SETTLE_MAX: Duration = Duration::from_secs(60);
/// Load before the first disturbance.
const WARM_UP: Duration = Duration::from_secs(5);
/// Time for the entries to come that a node is to be behind.
const AWAY_MAX: Duration = Duration::from_secs(1_200);
/// Time for a node to join and take its share, and for one to leave.
const MEMBERS_MAX: Duration = Duration::from_secs(300);
/// A disturbance is felt for this long at most.
const FELT: Duration = Duration::from_secs(5);

/// The kind of disturbance.
#[derive(Debug, Clone)]
pub enum Kind {
    /// Killed so often, each time down for so long.
    Kill {
        /// How often.
        times: u32,
        /// How long it is down.
        down: Duration,
    },
    /// One killed, and started again when so many entries came to a shard.
    Away {
        /// How many.
        entries: u64,
    },
    /// One more joins.
    Grow,
    /// One node dies and is removed, and another joins.
    Replace,
    /// All restarted in good order, with another binary than they started with.
    Upgrade {
        /// What they start with.
        from: PathBuf,
    },
    /// Probed domains go to other shards, each in its turn, so often; the nodes are left alone.
    Moves {
        /// How often.
        times: u32,
    },
    /// All restarted in good order, so often.
    Restart {
        /// How often.
        rounds: u32,
    },
}

/// The longest time without an offer in the rest before a disturbance.
fn quiet(probe: &Probe, began: Instant, rest: Duration) -> Option<Duration> {
    offer_gaps::longest(&probe.seen().offers, began.checked_sub(rest)?, began)
}

/// Starts a cluster and its load, disturbs it, and checks; whether all was well.
///
/// # Errors
/// When it could not be tried.
pub async fn run(setting: &Options, what: Kind) -> anyhow::Result<bool> {
    let count = usize::try_from(setting.nodes).unwrap_or(usize::MAX);
    let to = nodes::binary(setting.centralita.clone())?;
    let first =
        if let Kind::Upgrade { from } = &what { nodes::binary(Some(from.clone()))? } else { to.clone() };
    let mut nodes = Nodes::start(Some(first), setting.nodes, setting.shards)?;
    let client = Arc::new(connection::open(nodes.addresses())?);
    let mut alive: Vec<Place> = (0..count).map(|place| (Arc::clone(&client), place)).collect();
    settled(&alive, SETTLE_MAX).await.context("the cluster's birth")?;
    members::replicas(&client, &alive[0], setting.replicas, SETTLE_MAX).await?;
    let crossed = if setting.transfers > 0.0 { usize::try_from(setting.transfer_domains)? } else { 0 };
    let mut domains = domains::make(&client, setting.domains + crossed).await?;
    let crossing = Arc::new(Transfers::new(domains.split_off(setting.domains)));
    let probes: Vec<Arc<Probe>> = domains.into_iter().map(|domain| Arc::new(Probe::new(domain))).collect();
    let probed = &probes[..setting.probed.min(probes.len())];
    let others = &probes[probed.len()..];
    let stop = Stop::default();
    let mut callers = JoinSet::new();
    let mut desks = JoinSet::new();
    for (place, probe) in probed.iter().enumerate() {
        desks.spawn(Arc::clone(probe).desk(Arc::clone(&client), place, stop.clone()));
        callers.spawn(Arc::clone(probe).callers(Arc::clone(&client), setting.probe_rate, stop.clone()));
    }
    for probe in others {
        let rate = setting.rate / others.len() as f64;
        callers.spawn(Arc::clone(probe).callers(Arc::clone(&client), rate, stop.clone()));
    }
    if crossed > 0 {
        callers.spawn(Arc::clone(&crossing).run(Arc::clone(&client), setting.transfers, stop.clone()));
    }
    tokio::time::sleep(WARM_UP).await;

    let rest = Duration::from_secs_f64(setting.rest_s);
    let times = match &what {
        Kind::Kill { times, .. } | Kind::Moves { times } => *times as usize,
        Kind::Away { .. } | Kind::Grow | Kind::Replace => 1,
        Kind::Restart { rounds } => *rounds as usize * count,
        Kind::Upgrade { .. } => count,
    };
    let progress = ProgressBar::new(times as u64).with_message("disturbances");
    let mut disturbances = Vec::new();
    let mut came_back = None;
    let mut newcomer = None;
    let mut places: Vec<u32> = probed.iter().map(|probe| probe.domain.shard).collect();
    let mut moved = Vec::new();
    let mut records: Vec<acknowledged_work::Record> =
        probes.iter().map(|_| acknowledged_work::Record::default()).collect();
    anyhow::ensure!(
        !matches!(what, Kind::Moves { .. }) || setting.shards > 1 && !probed.is_empty(),
        "a move needs two shards and a probed domain"
    );
    for time in 0..times {
        let victim = time % count;
        let state = settled(&alive, SETTLE_MAX).await?;
        let id = victim as u64 + 1;
        let led: Vec<u32> =
            state.shards.iter().filter(|shard| shard.leader == id).map(|shard| shard.id).collect();
        let began = Instant::now();
        let mut lacks = None;
        match &what {
            Kind::Away { entries } => {
                nodes.kill(victim)?;
                lacks = Some(lag::wait(&client, victim + 1, &state, *entries, AWAY_MAX).await?);
            }
            Kind::Kill { down, .. } => {
                nodes.kill(victim)?;
                tokio::time::sleep(*down).await;
            }
            Kind::Restart { .. } => nodes.stop(victim).await?,
            Kind::Upgrade { .. } => {
                nodes.stop(victim).await?;
                nodes.install(to.clone());
            }
            Kind::Moves { .. } => {
                let place = time % probed.len();
                places[place] = moves::next(places[place], setting.shards);
                let domain = &probed[place].domain.id;
                records[place].catch_up(&client, count, domain).await?;
                moved.push(moves::go(&client, &alive[0], domain, places[place]).await?);
            }
            Kind::Grow => {}
            Kind::Replace => {
                nodes.destroy(victim)?;
                alive.retain(|(_, place)| *place != victim);
            }
        }
        let started = Instant::now();
        if matches!(what, Kind::Grow | Kind::Replace) {
            let gone = match what {
                Kind::Replace => Some((id, members::remove(&client, &alive[0], id, MEMBERS_MAX).await?)),
                _ => None,
            };
            let began = Instant::now();
            let place = nodes.join()?;
            let address = nodes.addresses()[place].clone();
            let joined = members::joined(&alive[0], &address, began, MEMBERS_MAX).await?;
            newcomer = Some(Joined { instead_of: gone, ..joined });
            alive.push((Arc::new(connection::open(&[address])?), 0));
        } else if !matches!(what, Kind::Moves { .. }) {
            nodes.run(victim)?;
        }
        settled(&alive, SETTLE_MAX).await.with_context(|| format!("after node {id} was disturbed"))?;
        if let Some((shard, index, entries)) = lacks {
            let caught_up = started.elapsed();
            let by_snapshot = lag::begins_after(&client, victim, shard, index).await?;
            came_back = Some(Behind { shard, entries, caught_up, by_snapshot });
        }
        tokio::time::sleep(rest).await;
        nodes.check()?;
        let ended = Instant::now();
        let short = matches!(what, Kind::Kill { .. } | Kind::Away { .. } | Kind::Moves { .. });
        let until = if short { ended.min(began + FELT) } else { ended };
        let gap = |probe: &&Arc<Probe>| offer_gaps::longest(&probe.seen().offers, began, until);
        let felt = |probe: &&Arc<Probe>| match &what {
            Kind::Grow => true,
            Kind::Moves { .. } => Arc::ptr_eq(probe, &probed[time % probed.len()]),
            _ => led.contains(&probe.domain.shard),
        };
        let (hit, spared): (Vec<&Arc<Probe>>, Vec<&Arc<Probe>>) = probed.iter().partition(felt);
        disturbances.push(Disturbance {
            node: id,
            shards_led: led.len(),
            led_there: hit.iter().filter_map(gap).collect(),
            elsewhere: spared.iter().filter_map(gap).collect(),
            before: probed.iter().filter_map(|probe| quiet(probe, began, rest)).collect(),
        });
        progress.inc(1);
    }
    progress.finish_and_clear();
    if matches!(what, Kind::Upgrade { .. }) {
        levels(&alive, rest).await?;
    }
    stop.stop();
    while callers.join_next().await.is_some() {}
    desks.shutdown().await;
    settled(&alive, SETTLE_MAX).await.context("the cluster in the end")?;
    let mut report = Report::new(setting, disturbances);
    report.behind(came_back);
    report.joined(newcomer);
    report.moved(moved);
    for (probe, record) in probes.iter().zip(&mut records) {
        report.add(probe, &acknowledged_work::judge(&client, count, probe, record).await?);
    }
    if crossed > 0 {
        let judged = acknowledged_work::judge_crossings(&client, count, &crossing).await?;
        report.crossed(&crossing, judged);
    }
    report.print();
    if let Some(path) = &setting.json {
        std::fs::write(path, format!("{:#}\n", report.json())).with_context(|| path.display().to_string())?;
    }
    Ok(report.is_good(setting))
}

/// Waits until every node says that the cluster is at the highest level that one knows, and a moment
/// longer under load.
///
/// # Errors
/// When it does not come to that.
async fn levels(alive: &[Place], rest: Duration) -> anyhow::Result<()> {
    let until = Instant::now() + SETTLE_MAX;
    for place in alive {
        loop {
            let state = state(place).await.context("a node does not answer")?;
            let highest = state.nodes.iter().filter_map(|node| node.knows).max();
            if highest == Some(state.level) {
                break;
            }
            let level = state.level;
            anyhow::ensure!(Instant::now() < until, "the cluster stays at level {level}, of {highest:?}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
    tokio::time::sleep(rest).await;
    Ok(())
}

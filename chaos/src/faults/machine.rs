//! Faults of the installation on this machine. One that fails is not undone: the installation ends with the run.

use super::duration::Hold;
use crate::machine::{Effect, Machine, Rule, YEAR};
use crate::scenario::{Action, Fault, Member, Span};
use anyhow::{Context, Result};
use futures::future::try_join_all;
use rustix::process::Signal;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// A member reads a new certificate within a second, so it has this one before its end.
const LAST_VALIDITY: Span = Span::seconds(2);

pub async fn play(machine: &Machine, fault: &Fault, hold: &Hold) -> Result<()> {
    let hosts = || fault.target.members().filter_map(|member| machine.hosts.get(&member));
    let rule = |effect| Rule { target: fault.target.clone(), peers: fault.peers(&machine.layout), effect };
    let under = async |effect| machine.network.under(rule(effect), hold.wait()).await;
    match fault.action {
        Action::Kill {} => {
            try_join_all(hosts().map(|host| host.process.kill())).await?;
            hold.wait().await;
            hosts().try_for_each(|host| host.process.revive())?;
        }
        Action::Restart {} | Action::Drain {} => {
            try_join_all(hosts().map(|host| host.process.stop())).await?;
            hold.wait().await;
            hosts().try_for_each(|host| host.process.revive())?;
        }
        Action::Freeze {} => {
            hosts().for_each(|host| host.process.signal_all(Signal::STOP));
            hold.wait().await;
            hosts().for_each(|host| host.process.signal_all(Signal::CONT));
        }
        Action::Failover {} => {
            try_join_all(hosts().map(|host| host.process.kill())).await?;
            hold.wait().await;
            machine.promote_standby().await.context("the standby was not promoted")?;
        }
        Action::DropSignals {} => {
            machine.drop_signals(true).await?;
            hold.wait().await;
            machine.drop_signals(false).await?;
        }
        Action::LoseCommits {} => under(Effect::LoseCommits).await,
        Action::Partition { one_way: false } => under(Effect::Cut).await,
        Action::Partition { one_way: true } => under(Effect::CutOutgoing).await,
        Action::Delay { delay } => under(Effect::Delay(delay.0)).await,
        Action::Silence {} => under(Effect::CutOlderThan(Instant::now())).await,
        Action::SlowDisk { delay } => {
            hosts().try_for_each(|host| host.controls.set_sync_delay(delay.0))?;
            hold.wait().await;
            hosts().try_for_each(|host| host.controls.set_sync_delay(Duration::ZERO))?;
        }
        Action::FullDisk {} => {
            hosts().try_for_each(|host| host.controls.set_disk_full(true))?;
            hold.wait().await;
            hosts().try_for_each(|host| host.controls.set_disk_full(false))?;
            // Nodes and PostgreSQL stop when they cannot write.
            hosts()
                .filter(|host| host.process.crash().is_some())
                .try_for_each(|host| host.process.revive())?;
        }
        Action::Clock { offset, drift } => {
            hosts().try_for_each(|host| host.controls.set_clock(offset.microseconds(), drift))?;
            hold.wait().await;
            hosts().try_for_each(|host| host.controls.set_clock(0, 0.0))?;
        }
        Action::CertificateExpires {} => {
            let certify =
                |valid| fault.target.members().map(move |member: Member| machine.certify(member, valid));
            try_join_all(certify(LAST_VALIDITY)).await?;
            sleep(LAST_VALIDITY.0 + Duration::from_secs(1)).await;
            // Open connections are not checked again, so in real life the trouble starts with the next one.
            fault.target.members().for_each(|member| machine.network.reset(member));
            hold.wait().await;
            try_join_all(certify(YEAR)).await?;
        }
        Action::ProviderHangs {} | Action::ProviderFails {} => unreachable!("the load plays these"),
    }
    Ok(())
}

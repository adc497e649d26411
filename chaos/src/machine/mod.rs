//! A whole installation on this machine: a closed cluster, and with a centre two instances and PostgreSQL with a standby.

mod addresses;
mod balancer;
mod keys;
mod network;
mod postgres;
mod preload;
mod process;
mod prometheus;
mod start;

pub use addresses::layout;
pub use keys::YEAR;
pub use network::{Effect, Rule};

pub use prometheus::is_shipped;

use crate::cleanup::CleanupGuard;
use crate::scenario::{Layout, Member, Span};
use addresses::Addresses;
use anyhow::{Context, Result};
use balancer::Balancer;
use keys::Keys;
use network::Network;
use postgres::Postgres;
use preload::Controls;
use process::Process;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use tempfile::TempDir;
use tokio::task::JoinSet;

/// A member's process, with the controls of its disk and clock.
pub struct Host {
    pub process: Process,
    pub controls: Controls,
}

/// Its fields end in their order: processes before their folder.
pub struct Machine {
    pub layout: Layout,
    pub network: Arc<Network>,
    pub hosts: BTreeMap<Member, Host>,
    prometheus: Option<Process>,
    postgres: Option<Postgres>,
    balancer: Option<Balancer>,
    /// Relays and probes.
    tasks: JoinSet<()>,
    addresses: Addresses,
    keys: Keys,
    program: PathBuf,
    logs: PathBuf,
    folder: TempDir,
    /// Removes the folder after a crash of the kit.
    _guard: CleanupGuard,
}

impl Machine {
    fn folder_of(&self, member: Member) -> PathBuf {
        self.folder.path().join(member.to_string())
    }

    pub async fn certify(&self, member: Member, valid: Span) -> Result<()> {
        self.keys.certify(member, self.addresses.host(member), valid).await
    }

    pub async fn promote_standby(&self) -> Result<()> {
        self.postgres
            .as_ref()
            .context("there is no database")?
            .promote(&self.folder_of(Member::Standby))
            .await
    }

    pub async fn drop_signals(&self, are_dropped: bool) -> Result<()> {
        let postgres = self.postgres.as_ref().context("there is no database")?;
        postgres.drop_notifications(self.addresses.service(Member::Database), are_dropped).await
    }

    /// The reason why the tier is not whole.
    pub fn trouble(&self) -> Option<String> {
        self.balancer.as_ref()?.unready().map(|member| format!("{member} is not ready"))
    }
}

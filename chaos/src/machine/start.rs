//! Starts an installation on this machine.

use super::addresses::Addresses;
use super::balancer::{self, Backend, Balancer};
use super::keys::{Keys, YEAR};
use super::network::{Network, Server};
use super::postgres::Postgres;
use super::preload::Controls;
use super::process::{self, Launch, Process};
use super::{Host, Machine, prometheus};
use crate::checks::cluster;
use crate::cleanup::CleanupGuard;
use crate::connection::{self, Access};
use crate::loads::domains;
use crate::scenario::{Layout, Member};
use anyhow::{Context, Result, ensure};
use client::CredentialArgs;
use std::collections::BTreeMap;
use std::fs::Permissions;
use std::net::SocketAddr;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;

const SHARDS: &str = "4";
const START_MAX: Duration = Duration::from_secs(120);

impl Machine {
    /// Starts all members, with their logs in a folder.
    pub async fn start(program: &Path, layout: Layout, logs: PathBuf) -> Result<(Self, Access)> {
        ensure!(cfg!(target_os = "linux"), "faults on one machine need Linux");
        let mut machine = Self::prepare(program.canonicalize()?, layout, logs).await?;
        let nodes = machine.start_nodes().await?;
        let credentials = CredentialArgs {
            tls_ca: Some(machine.keys.file("ca.crt")),
            token_file: Some(machine.keys.file("operator.token")),
        };
        let mut access = Access::new(&nodes, &credentials)?;
        cluster::settled(&access.nodes(), START_MAX).await.context("the nodes' logs may tell why")?;
        if machine.postgres.is_some() {
            let store = machine.start_database().await?;
            let media_servers = machine.start_media_servers().await?;
            let link_command = machine.start_tier(&nodes, &store, &media_servers).await?;
            let client = Arc::clone(&access.client);
            let new_link = async |name| {
                let account = domains::add_account(&client, name).await?;
                link_command.clone().flag("--account", account).output().await
            };
            access.link = Some(new_link("Load").await?.parse().map_err(anyhow::Error::msg)?);
            if !media_servers.is_empty() {
                access.phone_link = Some(new_link("Phone calls").await?);
            }
        }
        access.prometheus = machine.start_prometheus().await?;
        for (member, host) in &machine.hosts {
            ensure!(
                host.controls.is_loaded(),
                "{member} has not loaded {}: it must be linked dynamically, and TMPDIR must allow programs",
                host.controls.library.display()
            );
        }
        Ok((machine, access))
    }

    async fn prepare(program: PathBuf, layout: Layout, logs: PathBuf) -> Result<Self> {
        let postgres = layout.0.contains_key(&Member::Database).then(Postgres::find).transpose()?;
        // PostgreSQL may be another user's.
        let passable = Permissions::from_mode(0o711);
        let folder = tempfile::Builder::new().prefix("centralita-chaos-").tempdir().context("TMPDIR")?;
        std::fs::set_permissions(folder.path(), passable)?;
        std::fs::create_dir_all(&logs)?;
        let addresses = Addresses::of_this_process();
        Ok(Self {
            _guard: CleanupGuard::new(std::process::Command::new("rm").arg("-rf").arg(folder.path()))?,
            network: Network::new(
                layout.members().map(|member| (addresses.host(member).into(), member)).collect(),
            ),
            keys: Keys::create(&program, folder.path().join("keys")).await?,
            hosts: BTreeMap::new(),
            prometheus: None,
            balancer: None,
            tasks: JoinSet::new(),
            layout,
            postgres,
            addresses,
            program,
            logs,
            folder,
        })
    }

    fn server(&self, member: Member) -> Server {
        Server { member, address: self.addresses.service(member) }
    }

    /// The address at which the others reach a member.
    async fn relay(&mut self, member: Member) -> Result<SocketAddr> {
        let server = self.server(member);
        Ok(self.network.relay(&mut self.tasks, move || Some(server)).await?)
    }

    fn make_folder(&self, member: Member) -> Result<PathBuf> {
        let folder = self.folder_of(member);
        std::fs::DirBuilder::new().mode(0o700).create(&folder)?;
        if member.is_postgres() {
            process::hand_over(&folder)?;
        }
        Ok(folder)
    }

    fn add_host(&mut self, member: Member, mut launch: Launch) -> Result<()> {
        let controls = Controls::create(&self.folder_of(member), self.addresses.host(member))?;
        for (name, path) in controls.variables() {
            launch = launch.variable(name, path);
            if member.is_postgres() {
                process::hand_over(path)?;
            }
        }
        // Audio cannot wait for a core. In production, media servers and phones have machines of their own.
        if !member.is_media() && self.layout.members().any(Member::is_media) {
            launch = launch.low_priority();
        }
        let process = Process::start(launch, self.logs.join(format!("{member}.log")))?;
        self.hosts.insert(member, Host { process, controls });
        Ok(())
    }

    /// The flags that nodes and instances share.
    async fn centralita(&self, member: Member, command: &str) -> Result<Launch> {
        self.certify(member, YEAR).await?;
        let launch = Launch::new(&self.program)
            .words(&[command])
            .flag("--data", self.make_folder(member)?.join("data"));
        Ok(self.keys.close(launch, member).flag("--health", self.addresses.health(member).to_string()))
    }

    async fn start_nodes(&mut self) -> Result<Vec<String>> {
        let mut relays = Vec::new();
        for member in self.layout.nodes() {
            relays.push(self.relay(member).await?.to_string());
        }
        for (own, member) in (1..).zip(self.layout.nodes()) {
            let mut launch = self.centralita(member, "serve").await?.flag("--shards", SHARDS);
            launch = launch
                .flag("--node", format!("{own}"))
                .flag("--listen", self.addresses.service(member).to_string());
            launch = launch.flag("--zone", format!("zone-{}", self.layout.0[&member].unwrap_or_default()));
            for (number, relay) in (1..).zip(&relays) {
                launch = launch.flag("--member", format!("{number}={relay}"));
            }
            self.add_host(member, launch)?;
        }
        Ok(relays)
    }

    /// Gives the store's address.
    async fn start_database(&mut self) -> Result<String> {
        let relays = [self.relay(Member::Database).await?, self.relay(Member::Standby).await?];
        let postgres = self.postgres.clone().context("there is no database")?;
        for member in [Member::Database, Member::Standby] {
            let (folder, address) = (self.make_folder(member)?, self.addresses.service(member));
            match member {
                Member::Database => postgres.create(&folder).await?,
                _ => postgres.copy(relays[0], &folder).await?,
            }
            self.add_host(member, postgres.server(&folder, address, member == Member::Database))?;
            let ready =
                self.hosts[&member].process.await_ready(START_MAX, async || postgres.is_ready(address).await);
            ready.await.context(member)?;
        }
        Ok(postgres.store(relays))
    }

    /// Gives the addresses at which they are controlled.
    async fn start_media_servers(&mut self) -> Result<Vec<String>> {
        let servers: Vec<Member> = self.layout.members().filter(|member| member.is_media()).collect();
        let mut relays = Vec::new();
        for member in servers {
            self.certify(member, YEAR).await?;
            self.make_folder(member)?;
            let launch = Launch::new(&self.program)
                .words(&["media"])
                .flag("--media-listen", self.addresses.service(member).to_string())
                .flag("--media-address", self.addresses.host(member).to_string())
                .flag("--media-secret-file", self.keys.file("media.secret"))
                .flag("--health", self.addresses.health(member).to_string());
            self.add_host(member, self.keys.close(launch, member))?;
            let is_ready = async || balancer::is_ready(self.addresses.health(member)).await;
            self.hosts[&member].process.await_ready(START_MAX, is_ready).await.context(member)?;
            relays.push(self.relay(member).await?.to_string());
        }
        Ok(relays)
    }

    /// Gives the command that prints an account's setup link.
    async fn start_tier(
        &mut self,
        nodes: &[String],
        store: &str,
        media_servers: &[String],
    ) -> Result<Launch> {
        let instances: Vec<Member> = self.layout.members().filter(|member| member.is_instance()).collect();
        let backend = |member| Backend {
            server: self.server(member),
            health: self.addresses.health(member),
            is_ready: false.into(),
        };
        let backends = instances.iter().copied().map(backend).collect();
        let balancer = Balancer::start(&Arc::clone(&self.network), &mut self.tasks, backends).await?;
        let (url, key) = (format!("https://{}", balancer.address), self.keys.file("messages.key"));
        let with_store = |launch: Launch| {
            launch.variable("CENTRALITA_STORE", store).flag("--store-key-file", &key).flag("--web-url", &url)
        };
        for member in &instances {
            let mut launch = with_store(self.centralita(*member, "web").await?)
                .flag("--cluster", nodes.join(","))
                .flag("--token-signing-key", self.keys.file("tier.key"))
                .flag("--web", self.addresses.service(*member).to_string())
                .words(&["--web-proxies", "127.0.0.0/8", "--webhook-networks", "127.0.0.1/32"]);
            if !media_servers.is_empty() {
                launch = launch
                    .flag("--media-servers", media_servers.join(","))
                    .flag("--media-secret-file", self.keys.file("media.secret"))
                    .flag("--sip-listen", self.addresses.host(*member).to_string());
            }
            self.add_host(*member, launch)?;
        }
        for member in instances {
            let is_ready = async || balancer::is_ready(self.addresses.health(member)).await;
            self.hosts[&member].process.await_ready(START_MAX, is_ready).await.context(member)?;
        }
        self.balancer = Some(balancer);
        Ok(with_store(Launch::new(&self.program).words(&["store", "link"])))
    }

    /// Gives its address, if it is installed.
    async fn start_prometheus(&mut self) -> Result<Option<String>> {
        let health = |kind: fn(Member) -> bool| {
            self.layout
                .members()
                .filter(|member| kind(*member))
                .map(|member| self.addresses.health(member))
                .collect()
        };
        let (folder, address) = (self.folder.path().join("prometheus"), self.addresses.prometheus());
        let targets = [health(Member::is_node), health(Member::is_instance)];
        let Some(launch) = prometheus::launch(&folder, &self.keys, address, targets)? else {
            return Ok(None);
        };
        let process = self.prometheus.insert(Process::start(launch, self.logs.join("prometheus.log"))?);
        // It finds its targets some seconds after its start.
        let scraped = format!("http://{address}/api/v1/query?query=up");
        let has_targets = async || {
            let answer = connection::get(&scraped, START_MAX).await;
            answer.is_ok_and(|answer| String::from_utf8_lossy(&answer).contains("centralita"))
        };
        process.await_ready(START_MAX, has_targets).await.context("Prometheus")?;
        Ok(Some(format!("http://{address}")))
    }
}

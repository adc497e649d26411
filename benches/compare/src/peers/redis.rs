//! Redis, with its append-only file synced before each answer.

use super::resp::{Connection, encode};
use super::{Pair, Router};
use crate::load::{AGENTS, Callers};
use crate::servers::{Servers, free_ports, once_up};
use anyhow::{Context, Result, ensure};
use futures::TryFutureExt;
use rustix::process::Signal;
use std::path::Path;
use std::process::Command;
use tokio::sync::{mpsc, oneshot};

/// Without rewrites of the file, which would take time from some rounds.
const SETTINGS: &str = "--bind 127.0.0.1 --appendonly yes --appendfsync always --auto-aof-rewrite-percentage 0 --repl-diskless-sync-delay 0";

/// Shared connections: Redis works for one while the load prepares the other. With replicas, one and four are slower.
const PIPELINES: usize = 2;

#[derive(Clone, Copy, PartialEq)]
pub enum Setup {
    Bare,
    Alone,
    Replicas,
    Pipelined,
}

impl Setup {
    fn replicated(self) -> bool {
        matches!(self, Self::Replicas | Self::Pipelined)
    }
}

type Queued = (String, oneshot::Sender<Pair>);

#[derive(Clone)]
struct Redis {
    setup: Setup,
    script: String,
    pipeline: mpsc::Sender<Queued>,
}

impl Router for Redis {
    async fn command(&mut self, name: &str, request: &str, about: Pair) -> Result<Pair> {
        let bare = if self.setup == Setup::Bare { "1" } else { "0" };
        let command = encode(&[
            "EVALSHA",
            &self.script,
            "0",
            name,
            request,
            &about.0.to_string(),
            &about.1.to_string(),
            bare,
        ]);
        let (answer, answered) = oneshot::channel();
        self.pipeline.send((command, answer)).await?;
        answered.await.context("the connection failed")
    }
}

/// Sends all waiting commands in one round trip, with one WAIT after them if there are replicas.
async fn pipe(mut connection: Connection, mut queue: mpsc::Receiver<Queued>, setup: Setup) -> Result<()> {
    let wait = setup.replicated().then(|| encode(&["WAIT", "1", "0"]));
    let (mut batch, mut answers) = (Vec::new(), Vec::new());
    while queue.recv_many(&mut batch, AGENTS).await > 0 {
        let commands: String =
            batch.iter().map(|(command, _)| command.as_str()).chain(wait.as_deref()).collect();
        connection.send(&commands).await?;
        for _ in &batch {
            connection.number('*').await?;
            answers.push((connection.number(':').await?, connection.number(':').await?));
        }
        ensure!(wait.is_none() || connection.number(':').await? >= 1, "no replica has the commands");
        for ((_, caller), answer) in batch.drain(..).zip(answers.drain(..)) {
            let _ = caller.send(answer);
        }
    }
    Ok(())
}

async fn check_in_sync(replica: u16) -> Result<()> {
    let info = Connection::open(replica).await?.text(&["INFO"]).await?;
    for line in
        ["master_link_status:up", "aof_enabled:1", "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"]
    {
        ensure!(info.contains(line), "a replica does not report {line}");
    }
    Ok(())
}

pub async fn start(program: &Path, servers: &mut Servers, count: usize, setup: Setup) -> Result<Callers> {
    let ports = free_ports(if setup.replicated() { 3 } else { 1 })?;
    for &port in &ports {
        std::fs::create_dir(servers.folder().join(port.to_string()))?;
        let mut command = Command::new(program);
        command.args(format!("--port {port} --dir {port} {SETTINGS}").split(' ')).args(["--save", ""]);
        if port != ports[0] {
            command.args(["--replicaof", "127.0.0.1", &ports[0].to_string()]);
        }
        servers.spawn(&mut command, Signal::KILL)?;
        once_up(async || Connection::open(port).await).await?;
    }
    for &replica in &ports[1..] {
        once_up(async || check_in_sync(replica).await).await?;
    }

    let mut admin = Connection::open(ports[0]).await?;
    let script = admin.text(&["SCRIPT", "LOAD", include_str!("router.lua")]).await?;
    admin
        .text(&["EVAL", &format!("for n = 1, {AGENTS} do redis.call('RPUSH', 'free', n) end return ''"), "0"])
        .await?;
    let connections = if setup == Setup::Replicas { count } else { PIPELINES };
    let mut pool = Vec::new();
    for _ in 0..connections {
        let (pipeline, queue) = mpsc::channel(AGENTS);
        tokio::spawn(
            pipe(Connection::open(ports[0]).await?, queue, setup).inspect_err(|error| eprintln!("{error}")),
        );
        pool.push(Redis { setup, script: script.clone(), pipeline });
    }
    if setup != Setup::Bare {
        pool[0].check().await?;
    }
    Ok(pool.into_iter().cycle().take(count).map(|caller| Box::new(caller) as _).collect())
}

//! The systems, and the programs that they need.

use crate::cluster::{self, Shape, Transport};
use crate::load::Callers;
use crate::peers::postgres;
use crate::peers::redis::{self, Setup};
use crate::servers::Servers;
use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use std::path::{Path, PathBuf};
use std::{env, fmt, fs};

#[derive(Clone, Copy, ValueEnum)]
pub enum System {
    /// As `redis`, with two replicas and WAIT 1 after each command.
    RedisReplicas,
    /// As `redis-replicas`; concurrent commands share a round trip and its WAIT.
    RedisPipelined,
    /// Three nodes, each with threads for a third of the cores; streams to the leader.
    ThreeNodes,
    /// As `three-nodes`, with the default threads: the cluster as it comes, called as the client and the tier do.
    ThreePlain,
    /// As `three-nodes`; streams spread over all nodes.
    ThreeSpread,
    /// As `three-spread`, but each node has the default threads, as if the machine were its own.
    ThreeDefault,
    /// As `three-nodes`; commands as unary calls.
    ThreeUnary,
    /// One node; streams.
    OneNode,
    /// One Redis, with request ids, a record of events, and closed conversations kept.
    Redis,
    /// One Redis that only routes.
    RedisBare,
    /// One PostgreSQL, with the functions of `redis`.
    Postgres,
}

impl fmt::Display for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.to_possible_value().ok_or(fmt::Error)?.get_name())
    }
}

/// A program on the path, or where Debian keeps PostgreSQL's.
fn installed(name: &str, package: &str) -> Result<Vec<PathBuf>> {
    let path = env::var_os("PATH").unwrap_or_default();
    let debian = fs::read_dir("/usr/lib/postgresql")
        .into_iter()
        .flatten()
        .flatten()
        .map(|version| version.path().join("bin"));
    let found =
        env::split_paths(&path).chain(debian).map(|folder| folder.join(name)).find(|file| file.is_file());
    let remedy =
        || format!("{name} is not installed: run `apt install {package}`, or choose other --systems");
    Ok(vec![found.with_context(remedy)?])
}

impl System {
    /// The programs to measure as this system.
    pub fn programs(self, builds: &[PathBuf]) -> Result<Vec<PathBuf>> {
        match self {
            Self::RedisReplicas | Self::RedisPipelined | Self::Redis | Self::RedisBare => {
                installed("redis-server", "redis-server")
            }
            Self::Postgres => installed("postgres", "postgresql"),
            Self::ThreeNodes
            | Self::ThreePlain
            | Self::ThreeSpread
            | Self::ThreeDefault
            | Self::ThreeUnary
            | Self::OneNode => {
                let builds = match builds {
                    [] => vec![env::current_exe()?.with_file_name("centralita")],
                    _ => builds.to_vec(),
                };
                for build in &builds {
                    ensure!(
                        build.is_file(),
                        "{} is missing: build it with `cargo build --release`",
                        build.display()
                    );
                }
                Ok(builds)
            }
        }
    }

    /// Starts its servers with all agents free, and connects `count` callers.
    pub async fn start(self, program: &Path, servers: &mut Servers, count: usize) -> Result<Callers> {
        let share = (std::thread::available_parallelism()?.get() / 3).max(1);
        let three = Shape { nodes: 3, threads: Some(share), way: Transport::Leader };
        let spread = Shape { way: Transport::Spread, ..three };
        match self {
            Self::RedisReplicas => redis::start(program, servers, count, Setup::Replicas).await,
            Self::RedisPipelined => redis::start(program, servers, count, Setup::Pipelined).await,
            Self::Redis => redis::start(program, servers, count, Setup::Alone).await,
            Self::RedisBare => redis::start(program, servers, count, Setup::Bare).await,
            Self::Postgres => postgres::start(program, servers, count).await,
            Self::ThreeNodes => cluster::start(program, servers, count, three).await,
            Self::ThreePlain => {
                cluster::start(program, servers, count, Shape { threads: None, ..three }).await
            }
            Self::ThreeSpread => cluster::start(program, servers, count, spread).await,
            Self::ThreeDefault => {
                cluster::start(program, servers, count, Shape { threads: None, ..spread }).await
            }
            Self::ThreeUnary => {
                cluster::start(program, servers, count, Shape { way: Transport::Unary, ..three }).await
            }
            Self::OneNode => {
                cluster::start(program, servers, count, Shape { nodes: 1, threads: None, ..three }).await
            }
        }
    }
}

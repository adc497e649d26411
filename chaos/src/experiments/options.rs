//! The flags that all experiments share.

use std::path::PathBuf;

/// The cluster and its load.
#[derive(Debug, Clone, clap::Parser)]
#[command(about = None, long_about = None)]
pub struct Options {
    /// The count of nodes.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// The count of shards.
    #[arg(long, default_value_t = 16)]
    pub shards: u32,
    /// Replicas of every shard, as far as there are nodes.
    #[arg(long, default_value_t = 5, value_parser = replicas)]
    pub replicas: u32,
    /// Domains, the probed ones included.
    #[arg(long, default_value_t = 200)]
    pub domains: usize,
    /// Domains in which a desk waits for offers and conversations come at the probing rate.
    #[arg(long, default_value_t = 20)]
    pub probed: usize,
    /// New conversations per second in each probed domain.
    #[arg(long, default_value_t = 20.0)]
    pub probe_rate: f64,
    /// New conversations per second in all other domains together.
    #[arg(long, default_value_t = 20.0)]
    pub rate: f64,
    /// Transfers per second between domains of their own.
    #[arg(long, default_value_t = 0.0)]
    pub transfers: f64,
    /// Domains between which those conversations are transferred.
    #[arg(long, default_value_t = 6, value_parser = clap::value_parser!(u64).range(2..=100))]
    pub transfer_domains: u64,
    /// Time between the end of one disturbance and the next, in seconds.
    #[arg(long, default_value_t = 4.0)]
    pub rest_s: f64,
    /// Bound on the median time without offers, in milliseconds: above it the run fails.
    #[arg(long)]
    pub p50_max_ms: Option<f64>,
    /// Bound on its 99th percentile, in milliseconds.
    #[arg(long)]
    pub p99_max_ms: Option<f64>,
    /// Writes the figures as JSON.
    #[arg(long, value_name = "FILE")]
    pub json: Option<PathBuf>,
    /// The binary `centralita` [default: the one beside this program].
    #[arg(long, value_name = "FILE")]
    pub centralita: Option<PathBuf>,
}

/// The counts that a cluster takes.
fn replicas(number: &str) -> Result<u32, String> {
    match number {
        "1" => Ok(1),
        "3" => Ok(3),
        "5" => Ok(5),
        _ => Err("1, 3 or 5".to_owned()),
    }
}

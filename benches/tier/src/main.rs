//! The benchmark of the web tier: a node and one instance as processes on loopback, over a full store.

mod desks;
mod fill;
mod http;
mod measure;
mod site;

use anyhow::Result;
use clap::Parser;
use messages::Location;
use site::Site;
use std::time::Duration;

/// Conversations that carry the messages, each at a desk of its own.
const CONVERSATIONS: usize = 200;

/// Measure the web tier. The `centralita` program must be built in the same folder as this one.
#[derive(Parser)]
struct Args {
    /// An empty PostgreSQL database, postgres://… [default: a temporary SQLite file].
    #[arg(long)]
    store: Option<Location>,
    /// Stored contacts, each with ten messages.
    #[arg(long, default_value_t = 1_000_000, value_parser = clap::value_parser!(u64).range(1..=10_000_000))]
    contacts: u64,
    /// Connected desks. Each takes an open file: see `ulimit -n`.
    #[arg(long, default_value_t = 5_000, value_parser = clap::value_parser!(u16).range(201..=20_000))]
    desks: u16,
    /// Seconds of each round.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u64).range(1..=60))]
    seconds: u64,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let args = Args::parse();
    let (round, count) = (Duration::from_secs(args.seconds), usize::from(args.desks));
    let site = Site::start(args.store, args.contacts, count).await?;
    println!("{} contacts, {} messages", args.contacts, args.contacts * fill::MESSAGES_EACH);
    measure::searches(&site, args.contacts).await?;

    let (screens, mut shown) = tokio::sync::mpsc::channel(100_000);
    let threads = site.begin(CONVERSATIONS).await?;
    measure::throughput(&site, &threads, round).await?;
    desks::connect(&site, 0..CONVERSATIONS, &screens).await?;
    desks::await_work(&mut shown, CONVERSATIONS).await?;
    measure::latency(&site, &threads, round * 3, &mut shown, CONVERSATIONS).await?;

    let before = site.memory_kb()?;
    desks::connect(&site, CONVERSATIONS..count, &screens).await?;
    measure::at_rest(&site, count, before, round * 3).await?;
    measure::latency(&site, &threads, round * 3, &mut shown, count).await
}

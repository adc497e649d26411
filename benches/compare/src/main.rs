//! The cluster compared with routers built on Redis and PostgreSQL. `benches/README.md` has the method.

mod cluster;
mod load;
mod peers;
mod report;
mod servers;
mod systems;

use anyhow::{Context, Result, bail};
use clap::{Parser, ValueEnum};
use load::Load;
use report::Row;
use servers::Servers;
use std::path::{Path, PathBuf};
use std::time::Duration;
use systems::System;

/// Compare the cluster with Redis and PostgreSQL, on loopback, with durable settings.
#[derive(Parser)]
struct Args {
    /// Systems to measure. Ratios are to the first.
    #[arg(long, value_delimiter = ',', default_values_t = System::value_variants().to_vec())]
    systems: Vec<System>,
    /// A `centralita` program; repeat it to compare builds [default: the one in this program's folder].
    #[arg(long)]
    program: Vec<PathBuf>,
    /// Lifecycles in flight (16), or started each second (300/s).
    #[arg(long, value_delimiter = ',', default_value = "1,300/s,16,64,256")]
    loads: Vec<Load>,
    /// The number of rounds. Each restarts every system.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..))]
    rounds: u8,
    /// Milliseconds of each load, after a quarter as many to warm up.
    #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u64).range(100..=60_000))]
    millis: u64,
    /// A folder on the disk to measure. /tmp is often in memory.
    #[arg(long, default_value = "/var/tmp")]
    data: PathBuf,
}

/// One row for each system and build. Fails if a program is missing, before anything is measured.
fn rows(args: &Args) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for &system in &args.systems {
        let programs = system.programs(&args.program)?;
        for program in &programs {
            let name = match programs.len() {
                1 => system.to_string(),
                _ => format!("{system}, {}", program.display()),
            };
            rows.push(Row { name, system, program: std::path::absolute(program)?, rounds: Vec::new() });
        }
    }
    Ok(rows)
}

async fn round(
    args: &Args,
    system: System,
    program: &Path,
    servers: &mut Servers,
) -> Result<Vec<load::Figures>> {
    let count = args.loads.iter().map(|load| load.callers()).max().unwrap_or(1);
    let mut callers = system.start(program, servers, count).await?;
    let mut figures = Vec::new();
    for load in &args.loads {
        let time = Duration::from_millis(args.millis);
        load.run(&mut callers, time / 4, servers).await?;
        figures.push(load.run(&mut callers, time, servers).await?);
    }
    Ok(figures)
}

fn main() -> Result<()> {
    let args = Args::parse();
    let mut rows = rows(&args)?;
    let count = rows.len();
    for number in 0..usize::from(args.rounds) {
        eprintln!("round {} of {}", number + 1, args.rounds);
        for turn in 0..count {
            let row = &mut rows[(number + turn) % count];
            let mut servers = Servers::new(&args.data)?;
            // A runtime for each, so that no task of one system runs during the next.
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            let figures = runtime.block_on(async {
                tokio::select! {
                    figures = round(&args, row.system, &row.program, &mut servers) => figures,
                    _ = tokio::signal::ctrl_c() => bail!("interrupted"),
                }
            });
            row.rounds.push(figures.with_context(|| format!("{} failed{}", row.name, servers.output()))?);
        }
    }
    Ok(report::print(&args.loads, &rows)?)
}

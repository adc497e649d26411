//! `cargo sim tune`: optimises the binary's layout, so that runs take two thirds of the time.

use super::{Overrides, block_on};
use crate::binary_layout::{self, Tools};
use crate::plan::StackKind;
use crate::report::Report;
use crate::swarm::{Case, Child, Ending, parse_duration};
use anyhow::{Context, bail};
use std::process::ExitCode;
use std::time::Duration;

/// Runs whose use of the code is counted, of each stack, from this seed on.
const COUNTED: u64 = 3;
const COUNTED_FROM: u64 = 100_000;
/// Simulated minutes of faults in them: all kinds of work happen early.
const MINUTES: f64 = 0.3;

/// Lays the simulator's code out as runs use it, which makes them about one and a half times as fast.
///
/// Takes some two minutes, so it is worth it from some hundred runs on. It needs LLVM's BOLT. What it makes lies beside the binary and
/// is used by `swarm`, `bugs`, `scenarios` and `meta` until the next build. Runs are the same: this is checked.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  cargo sim tune && cargo sim swarm --seeds 0..2000")]
pub struct Options {
    /// Time for which one run may compute.
    #[arg(long, value_name = "DURATION", value_parser = parse_duration, default_value = "5m")]
    limit: Duration,
}

/// Carries the command out.
///
/// # Errors
/// BOLT is not there or fails, or a run is another one with the new layout.
pub fn run(options: &Options) -> anyhow::Result<ExitCode> {
    let tools = Tools::find()?;
    let plain = Child { program: std::env::current_exe()?, limit: options.limit };
    let place = binary_layout::place_of(&plain.program)?;
    if place.exists() {
        println!("This build is tuned already: {}", place.display());
        return Ok(ExitCode::SUCCESS);
    }
    let folder = tempfile::Builder::new().prefix("centralita-tune-").tempdir()?;
    let overrides = Overrides { minutes: Some(MINUTES), ..Overrides::default() };
    let of = |seed, stack| Case { seed, stack, overrides: overrides.clone() };
    let stacks = [StackKind::Full, StackKind::Fast];
    let counted = (0..COUNTED).flat_map(|run| stacks.map(|stack| of(COUNTED_FROM + run, stack)));
    let counted: Vec<Case> = counted.collect();
    let laid_out = block_on(binary_layout::lay_out(&tools, &plain, &counted, folder.path(), |what| {
        eprintln!("{what} ...")
    }))??;
    let tuned = Child { program: laid_out, limit: options.limit };

    eprintln!("comparing ...");
    for stack in stacks {
        let case = of(COUNTED_FROM + COUNTED, stack);
        let before = block_on(report(&plain, &case))??;
        let after = block_on(report(&tuned, &case))??;
        if before.hash != after.hash {
            bail!("{} is another run with the new layout: it is not used", case.command());
        }
        println!(
            "{}: the same run, {:.2} s of a core instead of {:.2}",
            case.stack_name(),
            after.core_s,
            before.core_s
        );
    }
    for old in binary_layout::former(&plain.program)? {
        std::fs::remove_file(&old).with_context(|| old.display().to_string())?;
    }
    // Under its name only when it is whole: a copy that broke off would be taken for it.
    let partial = place.with_extension("partial");
    std::fs::copy(&tuned.program, &partial).with_context(|| partial.display().to_string())?;
    std::fs::rename(&partial, &place)?;
    println!("Used from now on, until the next build.");
    Ok(ExitCode::SUCCESS)
}

async fn report(child: &Child, case: &Case) -> anyhow::Result<Report> {
    match child.run(case.clone(), &[]).await?.ending {
        Ending::Reported(report) => Ok(*report),
        other => bail!("{} did not end: {other:?}", case.command()),
    }
}

//! `centralita-sim centre`: loads a running web tier with customers, agents and supervisors.

use crate::centre::{self, Options, Process, Profile, Report, SetupLink, Share, Threshold};
use access::tls::Trust;
use anyhow::{Context, Result, ensure};
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The installation, the load, and the files to write.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The setup link of a new account, from `centralita store link`. It serves later runs too.
    #[arg(long, env = "CENTRALITA_LINK", hide_env_values = true, required_unless_present = "merge")]
    link: Option<SetupLink>,
    /// A TOML file, or one of the shipped profiles: small-centre, large-centre, huge-centre, outage, shift-change, rollout.
    #[arg(long, value_name = "FILE|NAME", default_value = "small-centre")]
    profile: PathBuf,
    /// Time for which customers arrive, in place of the profile's.
    #[arg(long, value_parser = duration)]
    duration: Option<Duration>,
    /// Multiplies the profile's arrivals and changes, and divides its pauses.
    #[arg(long, default_value_t = 1.0, value_parser = speed)]
    speed: f64,
    /// A threshold, such as to_desk.p99=100ms. The exit code is 1 if one breaks. May be repeated.
    #[arg(long = "max", value_name = "MEASURE.pNN=TIME")]
    thresholds: Vec<Threshold>,
    /// Raises the speed, stage by stage, until a threshold breaks.
    #[arg(long, requires = "thresholds")]
    find_limit: bool,
    /// The source of all that is random.
    #[arg(long, default_value_t = 1)]
    seed: u32,
    /// The generator's threads. One is cheapest; use more if `lateness` grows and cores are free.
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=64))]
    threads: u8,

    /// Addresses of the pages, separated by commas [default: that of the link].
    #[arg(long = "url", value_name = "URL", value_delimiter = ',', help_heading = "Installation")]
    urls: Vec<String>,
    /// Addresses for customers, where they differ.
    #[arg(long = "public-url", value_name = "URL", value_delimiter = ',', help_heading = "Installation")]
    public_urls: Vec<String>,
    /// Trusts the authorities in this PEM file, in place of the system's.
    #[arg(long, value_name = "FILE", env = "CENTRALITA_TLS_CA", help_heading = "Installation")]
    tls_ca: Option<PathBuf>,
    /// This machine's address, at which the tier sends the answers by SMS, WhatsApp and mail.
    #[arg(long, value_name = "IP", default_value_t = Ipv4Addr::LOCALHOST.into(), help_heading = "Installation")]
    own_address: IpAddr,
    /// Reports the processor time and memory of a process on this machine, with its children. May be repeated.
    #[arg(long = "process", value_name = "NAME=PID", help_heading = "Installation")]
    processes: Vec<Process>,
    /// Leaves the account as the run has filled it.
    #[arg(long, help_heading = "Installation")]
    keep: bool,
    /// Only empties the account of an earlier run.
    #[arg(long, conflicts_with_all = ["keep", "merge"], help_heading = "Installation")]
    remove: bool,

    /// The count of generators that share the run.
    #[arg(long, value_name = "N", requires = "run", value_parser = clap::value_parser!(u8).range(1..=32), help_heading = "Several generators")]
    generators: Option<u8>,
    /// This generator's place among them, from 0.
    #[arg(long, default_value_t = 0, requires = "generators", help_heading = "Several generators")]
    index: u8,
    /// A new name for the run, the same at all generators.
    #[arg(long, value_name = "NAME", help_heading = "Several generators")]
    run: Option<String>,
    /// Only adds up the reports of a run's generators: JSON files, or outputs with `--json -`.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "thresholds", help_heading = "Several generators")]
    merge: Vec<PathBuf>,

    /// Writes the figures as JSON; with `-`, as the last line of the output.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Writes the report as one HTML page.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
}

/// Runs the command.
///
/// # Errors
/// Unreadable input, a tier that refuses the set-up, or a run that has failed.
pub fn run(args: &Args) -> Result<()> {
    let Some(link) = args.link.clone().filter(|_| args.merge.is_empty()) else {
        let report = merge(&args.merge)?;
        publish(args, &report)?;
        ensure!(report.is_whole(), "the reports of some generators are missing");
        return judge(&report);
    };
    let options = options(args, link)?;
    let runtime = centre::runtime(args.threads.into())?;
    if args.remove {
        return runtime.block_on(centre::remove(&options));
    }
    let mut profile = Profile::read(&args.profile)?;
    profile.duration = args.duration.unwrap_or(profile.duration);
    check_writable(args)?;
    judge(
        &runtime
            .block_on(centre::run(&options, &profile, &args.processes, |report| publish(args, report)))?,
    )
}

fn options(args: &Args, link: SetupLink) -> Result<Options> {
    let (index, count) = (args.index.into(), args.generators.unwrap_or(1).into());
    ensure!(index < count, "--index counts from 0, so it must be less than --generators");
    let run = args.run.as_deref().unwrap_or_default().trim().to_owned();
    ensure!(count == 1 || !run.is_empty(), "--run is empty: give a name that no earlier run had");
    Ok(Options {
        link,
        urls: args.urls.clone(),
        public_urls: args.public_urls.clone(),
        trust: args.tls_ca.as_deref().map_or(Ok(Trust::System), Trust::open)?,
        own_address: args.own_address,
        share: Share { run, index, count },
        thresholds: args.thresholds.clone(),
        speed: args.speed,
        finds_limit: args.find_limit,
        keeps: args.keep,
        seed: args.seed.into(),
    })
}

fn is_output(path: &Path) -> bool {
    path == Path::new("-")
}

/// A long run must not end in a folder that is not there.
fn check_writable(args: &Args) -> Result<()> {
    for path in args.json.iter().chain(&args.html).filter(|path| !is_output(path)) {
        let is_new = !path.exists();
        let opened = std::fs::File::options().create(true).append(true).open(path);
        opened.with_context(|| format!("{} cannot be written", path.display()))?;
        if is_new {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

fn publish(args: &Args, report: &Report) -> Result<()> {
    let write =
        |path: &Path, text: String| std::fs::write(path, text).with_context(|| path.display().to_string());
    print!("{}", centre::table(report));
    match &args.json {
        Some(path) if is_output(path) => println!("{}", serde_json::to_string(report)?),
        Some(path) => write(path, serde_json::to_string_pretty(report)? + "\n")?,
        None => {}
    }
    args.html.as_deref().map_or(Ok(()), |path| write(path, centre::page(report)?))
}

fn judge(report: &Report) -> Result<()> {
    let faults = report.faults();
    ensure!(faults.is_empty(), "{}", faults.join("; "));
    Ok(())
}

fn merge(paths: &[PathBuf]) -> Result<Report> {
    let mut all: Option<Report> = None;
    for path in paths {
        let mut add = || {
            let text = String::from_utf8(std::fs::read(path)?).context("save it as UTF-8")?;
            let report = read_report(&text)?;
            match &mut all {
                Some(all) => all.add(report)?,
                None => all = Some(report),
            }
            anyhow::Ok(())
        };
        add().with_context(|| path.display().to_string())?;
    }
    all.context("give the files to add up")
}

/// A JSON file, or a generator's whole output with `--json -`.
fn read_report(text: &str) -> Result<Report> {
    let text = text.trim_start_matches('\u{feff}');
    let line = text.lines().find(|line| line.starts_with("{\""));
    serde_json::from_str(line.unwrap_or(text)).context("this is not what --json writes")
}

fn duration(text: &str) -> Result<Duration, String> {
    let duration = crate::duration::parse_or_seconds(text)?;
    (1..=604_800).contains(&duration.as_secs()).then_some(duration).ok_or("must be from 1s to 7d".to_owned())
}

fn speed(text: &str) -> Result<f64, &'static str> {
    let speed = text.trim().parse().ok().filter(|speed| (0.01..=1_000.0).contains(speed));
    speed.ok_or("must be a number from 0.01 to 1000, such as 2.5")
}

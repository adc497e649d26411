//! The benchmark of the web tier: a node and one instance as processes on loopback, over a full store.

mod desks;
mod figures;
mod fill;
mod http;
mod inbox;
mod measure;
mod message_search;
mod people;
mod processes;
mod reporting;
mod sends;
mod site;
mod stores;
mod uploads;
mod usage;

use anyhow::{Result, ensure};
use clap::{Parser, ValueEnum, value_parser};
use figures::Figures;
use fill::Past;
use processes::Processes;
use site::Site;
use std::path::{Path, PathBuf};
use std::time::Duration;
use store::Location;
use stores::Stores;

/// Conversations that carry the messages, each at a desk of its own.
const CONVERSATIONS: usize = 200;
/// For any one answer. A program that takes longer has not finished its round.
const PATIENCE: Duration = Duration::from_secs(15);

/// Measure the web tier. The `centralita` program must be built in the same folder as this one.
#[derive(Parser)]
struct Args {
    /// A PostgreSQL server, postgres://…, whose user may create databases [default: temporary SQLite files].
    #[arg(long)]
    store: Option<Location>,
    /// Another build, from release 126654f on, to measure in pairs with this one.
    #[arg(long, value_name = "PROGRAM")]
    against: Option<PathBuf>,
    /// Stored contacts, each with ten messages.
    #[arg(long, default_value_t = 1_000_000, value_parser = value_parser!(u64).range(1..=10_000_000))]
    contacts: u64,
    /// Contacts with a conversation in the inbox.
    #[arg(long, default_value_t = 50_000)]
    waiting: u64,
    /// New conversations a minute in the inbox, while sends to desks are timed.
    #[arg(long, default_value_t = 60, value_parser = value_parser!(u32).range(0..=6_000))]
    arrivals: u32,
    /// Connected desks. Each takes two open files: see `ulimit -n`.
    #[arg(long, default_value_t = 5_000, value_parser = value_parser!(u16).range(201..=20_000))]
    desks: u16,
    /// Messages a second, while sends to desks are timed.
    #[arg(long, default_value_t = sends::USUAL_RATE, value_parser = value_parser!(u32).range(10..=10_000))]
    rate: u32,
    /// Staff use a second instance, so that each message crosses between two.
    #[arg(long, requires = "store")]
    second_instance: bool,
    /// Rounds of each program.
    #[arg(long, default_value_t = 3, value_parser = value_parser!(u8).range(1..=20))]
    rounds: u8,
    /// Seconds of each timed span.
    #[arg(long, default_value_t = 4, value_parser = value_parser!(u64).range(1..=60))]
    seconds: u64,
    /// Legs of the year that the part `reports` fills.
    #[arg(long, default_value_t = 10_000_000, value_parser = value_parser!(u64).range(1_000..=10_000_000))]
    legs: u64,
    /// Days of that year; fewer make a short trial.
    #[arg(long, default_value_t = 365, value_parser = value_parser!(u64).range(7..=365))]
    days: u64,
    /// Seconds after which plain SQL starts no further tile of a dashboard.
    #[arg(long, default_value_t = 8)]
    sql_seconds: u64,
    /// The parts to run.
    #[arg(long, value_delimiter = ',', default_value = "requests,desks,uploads")]
    parts: Vec<Part>,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// Searches, the inbox and the rate of messages, without desks.
    Requests,
    /// Sends to desks that read their inbox.
    Desks,
    /// Sends during uploads; of this build alone.
    Uploads,
    /// The search for words in messages; of this build alone. The store is then filled with real messages.
    Words,
    /// Dashboards, exports and the age of figures; of this build alone, in a store of its own.
    Reports,
}

/// A program under measure.
struct Side {
    program: PathBuf,
    /// The filled store in the program's schema. Each round has a copy.
    store: Location,
    parts: Vec<Part>,
    rounds: Vec<Figures>,
    has_failed: bool,
}

impl Args {
    fn span(&self) -> Duration {
        Duration::from_secs(self.seconds)
    }

    fn past(&self) -> Past {
        Past { contacts: self.contacts, waiting: self.waiting, has_texts: self.parts.contains(&Part::Words) }
    }
}

impl Side {
    async fn prepare(stores: &Stores, filled: &Location, program: &Path, parts: Vec<Part>) -> Result<Self> {
        let store = stores.copy(filled).await?;
        let processes = Processes::start(program, &store, &stores.key_file()).await?;
        let seconds = processes.start_time.as_secs_f64();
        println!("{}: first start, with any migration, {seconds:.1} s", program.display());
        processes.stop().await?;
        stores::skip_indexing(&store).await?;
        stores::settle(&store).await?;
        Ok(Self { program: program.to_owned(), store, parts, rounds: Vec::new(), has_failed: false })
    }

    async fn run_round(&mut self, stores: &Stores, args: &Args) -> Result<()> {
        eprintln!("round {} of {}", self.rounds.len() + 1, self.program.display());
        let mut figures = Figures::default();
        // Uploads get an instance of their own, whose memory no desk has used.
        for parts in self.parts.chunk_by(|_, next| *next != Part::Uploads) {
            let store = stores.copy(&self.store).await?;
            let mut processes = Processes::start(&self.program, &store, &stores.key_file()).await?;
            if args.second_instance {
                processes.add_instance().await?;
            }
            let site = Site::set_up(processes, &store, args.desks.into()).await?;
            if let Err(error) = measure::run(&site, parts, args, &mut figures).await {
                eprintln!("did not finish: {error:#}");
                self.has_failed = true;
            }
            site.processes.stop().await?;
            drop(site.database);
            stores.remove(&store).await?;
        }
        self.rounds.push(figures);
        Ok(())
    }
}

async fn compare(stores: &Stores, program: &Path, mut parts: Vec<Part>, args: &Args) -> Result<()> {
    let filled = stores.create().await?;
    fill::fill(&filled, &stores.key_file(), args.past()).await?;
    stores::settle(&filled).await?;
    println!("{}", args.past());

    let mut sides = vec![Side::prepare(stores, &filled, program, parts.clone()).await?];
    if let Some(program) = &args.against {
        parts.retain(|part| !matches!(part, Part::Uploads | Part::Words));
        sides.push(Side::prepare(stores, &filled, &program.canonicalize()?, parts).await?);
    }
    stores.remove(&filled).await?;

    let count = sides.len();
    for round in 0..usize::from(args.rounds) {
        for turn in 0..count {
            sides[(round + turn) % count].run_round(stores, args).await?;
        }
        // A program that desks have swamped would fail again, and slowly.
        if let Some(other) = sides.get_mut(1).filter(|other| other.has_failed) {
            other.parts.retain(|part| *part != Part::Desks);
        }
    }
    figures::print(&sides[0].rounds, sides.get(1).map(|other| other.rounds.as_slice()));
    ensure!(!sides[0].has_failed, "this build did not finish every round");
    Ok(())
}

async fn run(stores: &Stores, args: &Args) -> Result<()> {
    let program = std::env::current_exe()?.with_file_name("centralita");
    let mut parts = Part::value_variants().to_vec();
    parts.retain(|part| args.parts.contains(part) && *part != Part::Reports);
    if !parts.is_empty() {
        compare(stores, &program, parts, args).await?;
    }
    if args.parts.contains(&Part::Reports) {
        reporting::run(stores, &program, args).await?;
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let args = Args::parse();
    ensure!(args.waiting <= args.contacts, "--waiting must not exceed --contacts");
    let stores = Stores::open(args.store.as_ref()).await?;
    let outcome = run(&stores, &args).await;
    outcome.and(stores.remove_all().await)
}

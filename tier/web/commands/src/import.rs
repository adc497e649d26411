//! `import`: people, queues, contacts, templates or cases from a CSV file, whether the web tier runs or not.

use super::message_store::{domain, open};
use super::serve;
use crate::failure::{Failure, Kind};
use crate::import_zendesk;
use crate::settings::WebLayer;
use messages::Location;
use node::config::SecurityLayer;
use node::terminal;
use std::collections::BTreeMap;
use std::path::PathBuf;
use tonic::Code;
use web::imports::{self, Change, Import, Options, Outcome, Progress, Row};

const EXAMPLES: &str = "\
Example:
  centralita import people staff.csv --data centralita-data --cluster 127.0.0.1:7400 --domain dom_1 --dry-run

Good rows are imported, and each bad row is named with its line and cause; the exit code is then 1.
A second import changes nothing, so fix the file and run the command again.";

/// Rows between two lines of progress.
const PROGRESS_ROWS: u32 = 5_000;

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Content {
    /// Columns: name, email, role, queues, phone, team, lead_of, skills, capacity.
    People,
    /// Columns: name, target_percent, target_seconds, dispositions, disposition_required, wrap_up_seconds.
    Queues,
    /// Columns: name, email, phone, id, link, company_name, field:NAME.
    Contacts,
    /// Columns: name, collection, channel, language, text.
    Templates,
    /// A message in each row. Columns: id, subject, state, email, created, sent, author, text, and more.
    Cases,
}

#[derive(Debug, clap::Subcommand)]
enum HelpDesk {
    /// Import a Zendesk account into a running installation.
    Zendesk(import_zendesk::Args),
}

/// Import a CSV file.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, args_conflicts_with_subcommands = true, disable_help_subcommand = true)]
pub struct Args {
    #[command(subcommand)]
    help_desk: Option<HelpDesk>,
    /// The content of the file.
    #[arg(required = true)]
    content: Option<Content>,
    /// The file.
    #[arg(required = true)]
    file: Option<PathBuf>,
    /// The domain, as dom_1. Contacts belong to its account.
    #[arg(long, value_name = "ID", required = true)]
    domain: Option<String>,
    /// Show the changes without making them.
    #[arg(long)]
    dry_run: bool,
    /// For people: create missing queues instead of refusing their rows.
    #[arg(long)]
    create_queues: bool,
    /// For people: create missing teams instead of refusing their rows.
    #[arg(long)]
    create_teams: bool,
    /// For contacts: keep unknown columns as fields.
    #[arg(long)]
    keep_columns: bool,
    /// Nodes of the cluster; needed only to import people or queues.
    #[arg(long, env = "CENTRALITA_TARGET", default_value = "127.0.0.1:7400", value_name = "HOST:PORT", value_delimiter = ',', value_parser = node::config::address)]
    cluster: Vec<String>,
    /// A TOML file with the web tier's settings.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder of the default store and key file [default: ./centralita-data].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Message store: a SQLite file, or postgres://… [default: messages.sqlite in the data folder].
    #[arg(long, value_name = "STORE")]
    store: Option<Location>,
    /// File with the message store's master key [default: messages.key in the data folder].
    #[arg(long, value_name = "FILE")]
    store_key_file: Option<PathBuf>,
    /// PEM file with the authorities of the nodes' certificates, for a cluster with TLS.
    #[arg(long, value_name = "FILE")]
    tls_ca: Option<PathBuf>,
    /// File with the private key that signs the web tier's tokens, for a cluster that needs tokens.
    #[arg(long, value_name = "FILE")]
    token_signing_key: Option<PathBuf>,
}

/// Runs the command.
///
/// # Errors
/// When the file cannot be read or has bad rows, and see [`Failure`].
pub async fn run(args: Args) -> Result<(), Failure> {
    if let Some(HelpDesk::Zendesk(args)) = args.help_desk {
        return import_zendesk::run(args).await;
    }
    let (Some(content), Some(file), Some(domain_id)) = (args.content, args.file, args.domain) else {
        unreachable!("these are required without a subcommand");
    };
    let Args { config, data, store, store_key_file, tls_ca, token_signing_key, .. } = args;
    let tier = WebLayer { store, store_key_file, token_signing_key, ..WebLayer::default() };
    let security = SecurityLayer { tls_ca, ..SecurityLayer::default() };
    let settings = serve::Args { config, data, security, tier, ..Default::default() }.settings()?;
    let store = open(&settings).await?;
    let options = Options {
        create_queues: args.create_queues,
        create_teams: args.create_teams,
        keep_columns: args.keep_columns,
    };
    let import = Import {
        config: &super::web::cluster_config(&settings, args.cluster)?,
        store: &store,
        domain: &domain(&store, domain_id.trim()).await?,
        kind: match content {
            Content::People => imports::Kind::People,
            Content::Queues => imports::Kind::Queues,
            Content::Contacts => imports::Kind::Contacts,
            Content::Templates => imports::Kind::Templates,
            Content::Cases => imports::Kind::Cases,
        },
        options,
        is_dry_run: args.dry_run,
    };
    let mut tally = Tally { is_dry_run: args.dry_run, ..Tally::default() };
    let outcome = import.run(&file, &mut |progress| tally.add(progress)).await;
    if outcome.is_ok() || tally.rows() > 0 {
        tally.print(options);
    }
    outcome.map_err(|problem| failure(&problem, &file))?;
    tally.verdict(options)
}

fn failure(problem: &web::Problem, file: &std::path::Path) -> Failure {
    match problem.status() {
        Code::InvalidArgument => Failure::new(Kind::Config, format!("{}: {problem}", file.display())),
        Code::Unavailable | Code::DeadlineExceeded => Failure::new(Kind::Unreachable, problem).remedy(
            "check --cluster, and for a closed cluster --tls-ca and --token-signing-key; then run the command again, \
             which finishes the import",
        ),
        Code::DataLoss => Failure::new(Kind::Data, problem),
        _ => Failure::new(Kind::Refused, problem),
    }
}

/// The rows so far.
#[derive(Default)]
struct Tally {
    is_dry_run: bool,
    new: u32,
    changed: u32,
    unchanged: u32,
    bad: u32,
    /// By their folded names.
    missing_queues: BTreeMap<String, String>,
    missing_teams: BTreeMap<String, String>,
}

impl Tally {
    fn rows(&self) -> u32 {
        self.new + self.changed + self.unchanged + self.bad
    }

    fn add(&mut self, Progress { rows, notes, missing_queues, missing_teams, total }: Progress) {
        let before = self.rows();
        for note in notes {
            eprintln!("note: {}", terminal::line(&note.to_string()));
        }
        rows.iter().for_each(|row| self.count(row));
        add_names(&mut self.missing_queues, missing_queues);
        add_names(&mut self.missing_teams, missing_teams);
        if self.rows() / PROGRESS_ROWS > before / PROGRESS_ROWS {
            eprintln!("{} of {total} rows", self.rows());
        }
    }

    fn count(&mut self, Row { line, name, outcome, notes, .. }: &Row) {
        for note in notes {
            eprintln!("note: {}", terminal::line(&format!("line {line} ({name}): {note}")));
        }
        let (count, word, changes) = match outcome {
            Outcome::New(changes) => (&mut self.new, "new", changes),
            Outcome::Changed(changes) => (&mut self.changed, "changed", changes),
            Outcome::Unchanged => {
                self.unchanged += 1;
                return;
            }
            Outcome::Bad(cause) => {
                self.bad += 1;
                eprintln!("{}", terminal::line(&format!("line {line} ({name}): {cause}")));
                return;
            }
        };
        *count += 1;
        if self.is_dry_run {
            let changes: Vec<String> = changes.iter().map(describe).collect();
            println!("{}", terminal::line(&format!("{word} {name}: {}", changes.join("; "))));
        }
    }

    fn print(&self, options: Options) {
        if options.create_queues {
            print_names("New queues", &self.missing_queues);
        }
        if options.create_teams {
            print_names("New teams", &self.missing_teams);
        } else {
            print_names("Teams that are left out unless you give --create-teams", &self.missing_teams);
        }
        let Self { new, changed, unchanged, bad, .. } = self;
        let end = if self.is_dry_run { " Nothing was stored: this is a dry run." } else { "" };
        println!("{new} new, {changed} changed, {unchanged} unchanged, {bad} bad.{end}");
    }

    fn verdict(&self, options: Options) -> Result<(), Failure> {
        if self.bad == 0 {
            return Ok(());
        }
        let fate = if self.is_dry_run { "would be left out" } else { "were left out" };
        let lacks_queues = !options.create_queues && !self.missing_queues.is_empty();
        let remedy = if lacks_queues {
            "fix them or give --create-queues, and import the whole file again"
        } else {
            "fix them, and import the whole file again"
        };
        Err(Failure::new(Kind::Other, format!("bad rows {fate}: {} of {}", self.bad, self.rows()))
            .remedy(remedy))
    }
}

fn add_names(by_folded_name: &mut BTreeMap<String, String>, names: Vec<String>) {
    for name in names {
        by_folded_name.entry(messages::staff::people::fold(&name)).or_insert(name);
    }
}

fn print_names(title: &str, by_folded_name: &BTreeMap<String, String>) {
    let names: Vec<&str> = by_folded_name.values().map(String::as_str).collect();
    if !names.is_empty() {
        println!("{title}: {}.", terminal::line(&names.join(", ")));
    }
}

fn describe(Change { column, before, after }: &Change) -> String {
    if before.is_empty() {
        format!("{column} '{after}'")
    } else {
        format!("{column} '{before}' -> '{after}'")
    }
}

//! `store`: backups of the message store, its master key, failed jobs, and links that let an administrator in.

mod failures;
mod networks;

use super::message_store::{self, open};
use super::{serve, trial};
use crate::failure::{Failure, Kind};
use crate::settings::{Settings, WebLayer};
use messages::maintenance::backup;
use messages::sql::Purpose;
use messages::sql::citus::Progress;
use messages::staff::{sessions, users};
use messages::{BucketName, Location, SCHEMA, blobs, copy, key_rotation};
use std::path::{Path, PathBuf};

/// Operate the message store.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// A TOML file with settings.
    #[arg(long, global = true, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder of the default store and key file [default: ./centralita-data].
    #[arg(long, global = true, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Message store: a SQLite file, or postgres://… [default: messages.sqlite in the data folder].
    #[arg(long, global = true, value_name = "STORE")]
    store: Option<Location>,
    /// File with the message store's master key [default: messages.key in the data folder].
    #[arg(long, global = true, value_name = "FILE")]
    store_key_file: Option<PathBuf>,
    /// Bucket of the store's files, as s3://BUCKET/PREFIX [default: none].
    #[arg(long, global = true, value_name = "BUCKET")]
    store_files: Option<BucketName>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    /// Copy the store, while it runs, to a new file. The key file is not part of it.
    Backup {
        /// The new file.
        file: PathBuf,
    },
    /// Fill an empty store from a backup.
    Restore {
        /// The backup.
        file: PathBuf,
        /// Check the backup and show its contents; leave the store alone. With the key file, open every message too.
        #[arg(long)]
        dry_run: bool,
    },
    /// Prepare a store that other tools have restored, such as PostgreSQL's. Running instances follow it.
    MarkRestored,
    /// Copy the store to an empty database, and retire the old one. Stop the web tier first.
    Move {
        /// The database: postgres://…, or a SQLite file.
        to: Location,
    },
    /// Spread the growing tables over the workers of a Citus cluster, while the store is in use.
    Distribute,
    /// Move files from the database to the bucket of --store-files, while the store is in use.
    Offload,
    /// Write, read and delete a small object in the bucket of --store-files. A failure names its cause and remedy.
    CheckBucket,
    /// Change the master key while the store is in use: add, rewrap, retire.
    #[command(subcommand)]
    Key(KeyCommand),
    /// Show the jobs that are late or were given up, with cause and remedy.
    Failures(failures::Args),
    /// Rebuild the reports' sums from the facts, while the store is in use.
    RebuildSums {
        /// Only the sums of this domain, as dom_1.
        #[arg(long, value_name = "ID")]
        domain: Option<String>,
    },
    /// Let an account's staff in from a further network, when their allowed networks have locked them out.
    AllowNetwork {
        /// An IP address or a network, as 203.0.113.7 or 203.0.113.0/24.
        network: String,
        /// The e-mail address of any user of the account.
        #[arg(long, value_name = "ADDRESS")]
        user: String,
    },
    /// Print a one-time sign-in link for a user; without a user, a link that sets up an account.
    Link {
        /// The user's e-mail address.
        #[arg(long, value_name = "ADDRESS")]
        user: Option<String>,
        /// Set up an administrator of this account, as acct_1. Required on a closed cluster.
        #[arg(long, value_name = "ID", conflicts_with = "user", value_parser = account)]
        account: Option<String>,
        /// Address at which browsers reach the pages [default: http://127.0.0.1:7480].
        #[arg(long, value_name = "URL")]
        web_url: Option<web::Origin>,
    },
}

#[derive(Debug, clap::Subcommand)]
enum KeyCommand {
    /// Add a new key to the key file.
    Add,
    /// Switch the store to the newest key. Give every instance the new key file first.
    Rewrap,
    /// Remove the older keys from the key file.
    Retire {
        /// A new file for all present keys, which earlier backups need.
        archive: PathBuf,
    },
}

fn account(text: &str) -> Result<String, &'static str> {
    let number = text.trim().strip_prefix("acct_").and_then(|number| number.parse::<u64>().ok());
    number.map(|number| format!("acct_{number}")).ok_or("an account's id looks like acct_1")
}

/// Carries the command out.
///
/// # Errors
/// See [`Failure`].
pub async fn run(
    Args { config, data, store, store_key_file, store_files, command }: Args,
) -> Result<(), Failure> {
    let mut tier = WebLayer { store, store_key_file, store_files, ..WebLayer::default() };
    if let Command::Link { web_url, .. } = &command {
        tier.web_url.clone_from(web_url);
    }
    let data = if matches!(command, Command::RebuildSums { .. }) { data.map(trial::data_in) } else { data };
    let settings = serve::Args { config, data, tier, ..Default::default() }.settings()?;
    let own = settings.tier.store(&settings.data);
    let is_restore = matches!(command, Command::Restore { .. });
    let (from, to) = match command {
        Command::MarkRestored => {
            messages::maintenance::restore::mark(&own).await?;
            println!("Marked {own} as restored. The web tier can start, or keep running.");
            print_withdrawals();
            return Ok(());
        }
        Command::Backup { file } => (own, Location::File(file)),
        Command::Restore { file, dry_run: true } => return check(&settings, &file).await,
        Command::Restore { file, .. } => (Location::File(file), own),
        Command::Move { to } => return relocate(&own, &to).await,
        Command::Distribute => return distribute(&own).await,
        Command::Link { user, account, .. } => return link(&settings, user, account).await,
        Command::AllowNetwork { network, user } => {
            return networks::allow(&open(&settings).await?, network, &user).await;
        }
        Command::Offload => {
            let store = open(&settings).await?.with_bucket(settings.tier.bucket()?);
            println!("Files moved to the bucket: {}.", blobs::offload(&store).await?);
            return Ok(());
        }
        Command::CheckBucket => return check_bucket(&settings).await,
        Command::Failures(args) => return failures::run(&open(&settings).await?, args).await,
        Command::RebuildSums { domain } => return rebuild_sums(&settings, domain).await,
        Command::Key(command) => return key(&settings, command).await,
    };
    let bucket = if is_restore { None } else { settings.tier.bucket()? };
    let rows = copy::copy(&SCHEMA, &from, bucket.as_ref(), &to).await?;
    if is_restore {
        messages::maintenance::restore::mark(&to).await?;
    }
    println!("Copied {rows} rows from {from} to {to}. The copy opens with the same key file alone.");
    if is_restore {
        print_withdrawals();
    }
    Ok(())
}

fn print_withdrawals() {
    println!("All sessions have ended. If any of this was done since the backup, it must be done again:");
    for withdrawal in messages::maintenance::restore_notice::WITHDRAWALS {
        println!("  - {withdrawal}");
    }
    println!("Each account's administrators get this list on their screens.");
}

async fn check_bucket(settings: &Settings) -> Result<(), Failure> {
    let missing = || messages::Error::invalid("there is no bucket to check: give --store-files");
    let bucket = settings.tier.bucket()?.ok_or_else(missing)?;
    bucket.check().await?;
    println!("Wrote, read and deleted an object with {}.", bucket.credentials_source());
    println!("Not checked: that earlier files are there, and that no lifecycle rule deletes them.");
    Ok(())
}

async fn relocate(from: &Location, to: &Location) -> Result<(), Failure> {
    let rows = copy::relocate(&SCHEMA, from, to).await?;
    println!("Copied {rows} rows from {from} to {to}. The copy opens with the same key file alone.");
    println!("Start the web tier with --store: the old store no longer opens.");
    Ok(())
}

async fn distribute(store: &Location) -> Result<(), Failure> {
    store.must_exist()?;
    let report = |progress| match progress {
        Progress::Skipped(table) => println!("The table {table} is already distributed."),
        Progress::Started(table) => println!("Copying the table {table} to the workers…"),
        Progress::Finished(table) => println!("The table {table} is distributed."),
    };
    SCHEMA.distribute(store.connect(Purpose::Maintain).await?.as_ref(), report).await?;
    println!("Distributed {store}. The web tier needs no restart.");
    Ok(())
}

async fn check(Settings { tier, data, .. }: &Settings, file: &Path) -> Result<(), Failure> {
    let key_file = Some(tier.key_file(data)).filter(|file| tier.store_key_file.is_some() || file.exists());
    let contents = backup::check(file, key_file.as_deref()).await?;
    println!("{} is a sound backup, of schema {}.", file.display(), contents.schema);
    for (tables, name) in [
        (&["account"][..], "accounts"),
        (&["staff"], "users"),
        (&["contact"], "contacts"),
        (&["conversation"], "conversations"),
        (&["message"], "messages"),
        (&["file", "attachment"], "files"),
    ] {
        println!("  {name}: {}", tables.iter().filter_map(|table| contents.rows.get(*table)).sum::<i64>());
    }
    if let Some(time) = contents.newest_message_at.and_then(|at| jiff::Timestamp::from_millisecond(at).ok()) {
        println!("  newest message: {time:.0}");
    }
    match key_file {
        Some(key_file) => println!("Every contact, message and file opens with {}.", key_file.display()),
        None => println!("Messages and files were not opened: give --store-key-file to check them too."),
    }
    println!("Nothing was restored.");
    Ok(())
}

async fn rebuild_sums(settings: &Settings, only: Option<String>) -> Result<(), Failure> {
    let store = open(settings).await?;
    let domains = match only {
        Some(id) => vec![message_store::domain(&store, id.trim()).await?],
        None => message_store::domains(&store).await?,
    };
    for domain in domains {
        reports::aggregates::rebuild(&store, &domain.id).await?;
        println!("Rebuilt the sums of {}.", domain.id);
    }
    Ok(())
}

async fn key(settings: &Settings, command: KeyCommand) -> Result<(), Failure> {
    let file = settings.tier.key_file(&settings.data);
    match command {
        KeyCommand::Add => {
            // A stale copy of the file must not become every instance's.
            open(settings).await?;
            key_rotation::add(&file)?;
            println!("Added a key to {}. Keep a copy, and give it to every instance.", file.display());
            println!("Then run `centralita store key rewrap`.");
        }
        KeyCommand::Rewrap => {
            let count = key_rotation::rewrap(&open(settings).await?).await?;
            println!("Rewrapped {count} values. `centralita store key retire FILE` removes the older keys.");
        }
        KeyCommand::Retire { archive } => {
            key_rotation::retire(&open(settings).await?, &file, &archive).await?;
            println!("{} has one key now. Earlier backups open with {}.", file.display(), archive.display());
        }
    }
    Ok(())
}

async fn user_with(store: &messages::Store, email: &str) -> Result<users::User, Failure> {
    users::find(store, email)
        .await?
        .ok_or_else(|| Failure::new(Kind::Config, format!("no user has the address {email}")))
}

async fn link(settings: &Settings, email: Option<String>, account: Option<String>) -> Result<(), Failure> {
    let (tier, store) = (&settings.tier, open(settings).await?);
    let subject = match email {
        Some(email) => user_with(&store, &email).await?.id,
        None => account.unwrap_or_default(),
    };
    let secure = settings.security.tls() == access::Mode::Required || tier.web_tls_cert.is_some();
    let scheme = if secure { "https" } else { "http" };
    let url =
        tier.web_url.as_ref().map_or_else(|| format!("{scheme}://{}", tier.listen()), ToString::to_string);
    println!("{}", web::link(&url, &sessions::link(&store, &subject, 1).await?));
    Ok(())
}

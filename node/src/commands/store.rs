//! `store`: backups of the message store, and links that let an administrator in.

use super::serve;
use crate::config::{Settings, WebLayer};
use crate::failure::{Failure, Kind};
use messages::{Location, Store, sessions, users};
use std::path::PathBuf;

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
    },
    /// Copy the store to an empty database. Stop the web tier first.
    Move {
        /// The database: postgres://…, or a SQLite file.
        to: Location,
    },
    /// Print a link that signs a user in once; without a user, one that sets up an account.
    Link {
        /// The user's e-mail address.
        #[arg(long, value_name = "ADDRESS")]
        user: Option<String>,
        /// File with the message store's master key [default: messages.key in the data folder].
        #[arg(long, value_name = "FILE")]
        store_key_file: Option<PathBuf>,
        /// Address at which browsers reach the pages [default: http://127.0.0.1:7480].
        #[arg(long, value_name = "URL")]
        web_url: Option<web::Origin>,
    },
}

/// Carries the command out.
///
/// # Errors
/// See [`Failure`].
pub async fn run(Args { config, data, store, command }: Args) -> Result<(), Failure> {
    let mut tier = WebLayer { store, ..WebLayer::default() };
    if let Command::Link { store_key_file, web_url, .. } = &command {
        (tier.store_key_file, tier.web_url) = (store_key_file.clone(), web_url.clone());
    }
    let settings = serve::Args { config, data, tier, ..Default::default() }.settings()?;
    let own = settings.tier.store(&settings.data);
    let (from, to) = match command {
        Command::Backup { file } => (own, Location::File(file)),
        Command::Restore { file } => (Location::File(file), own),
        Command::Move { to } => (own, to),
        Command::Link { user, .. } => return link(&settings, user).await,
    };
    let rows = messages::copy::copy(&from, &to).await?;
    println!("Copied {rows} rows from {from} to {to}. The copy opens with the same key file alone.");
    Ok(())
}

async fn link(Settings { tier, data, .. }: &Settings, email: Option<String>) -> Result<(), Failure> {
    tier.store(data).must_exist()?;
    let store = Store::open(&tier.store(data), &tier.key_file(data)).await?;
    let user = match email {
        Some(email) => {
            users::find(&store, &email)
                .await?
                .ok_or_else(|| Failure::new(Kind::Config, format!("no user has the address {email}")))?
                .id
        }
        None => String::new(),
    };
    let url = tier.web_url.as_ref().map_or_else(|| format!("http://{}", tier.listen()), ToString::to_string);
    println!("{}", web::link(&url, &sessions::link(&store, &user, 1).await?));
    Ok(())
}

//! The location of a store, and the choice of its driver.

use crate::sql::history::Watcher;
use crate::sql::postgres::{Address, Postgres};
use crate::sql::sqlite::Sqlite;
use crate::sql::{Database, Purpose};
use crate::{Error, Result};
use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

/// The location of a store. It is displayed without its password.
#[derive(Clone, PartialEq, Eq)]
pub enum Location {
    /// A SQLite file.
    File(PathBuf),
    /// A `postgres://` address.
    Postgres(String),
}

impl Location {
    /// Opens the database as it is: without migrations, keys or signals.
    pub async fn connect(&self, purpose: Purpose) -> Result<Arc<dyn Database>> {
        self.connect_with(purpose, None).await
    }

    /// A store that serves brings its `watcher`.
    pub(crate) async fn connect_with(
        &self,
        purpose: Purpose,
        watcher: Option<Arc<dyn Watcher>>,
    ) -> Result<Arc<dyn Database>> {
        Ok(match self {
            Self::File(path) => Arc::new(Sqlite::open(path)?),
            Self::Postgres(url) => Arc::new(Postgres::open(url, purpose, watcher).await?),
        })
    }

    /// Refuses a missing file, which opening would create.
    pub fn must_exist(&self) -> Result {
        match self {
            Self::File(path) if !path.is_file() => {
                Err(Error::invalid(format!("{self} is no message store: check the path")))
            }
            _ => Ok(()),
        }
    }
}

impl std::str::FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let text = text.trim();
        match text.split_once("://") {
            Some(("postgres" | "postgresql", _)) => Ok(Self::Postgres(text.to_owned())),
            None if !text.is_empty() && !text.contains("host=") => Ok(Self::File(text.into())),
            _ => {
                Err("a store is the path of a SQLite file, or postgres://user:password@host/database"
                    .to_owned())
            }
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(path) => path.display().fmt(f),
            Self::Postgres(url) => match Address::parse(url) {
                Ok(address) => write!(f, "the PostgreSQL database '{}'", address.database()),
                Err(_) => f.write_str("a PostgreSQL database"),
            },
        }
    }
}

impl fmt::Debug for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

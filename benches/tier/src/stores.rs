//! The stores of a run: files in a temporary folder, or new databases at a PostgreSQL server.

use anyhow::{Context, Result, bail};
use std::cell::RefCell;
use std::path::PathBuf;
use std::sync::Arc;
use store::sql::{Database, Dialect, Purpose};
use store::{Location, args, new_id};
use tempfile::TempDir;

pub struct Stores {
    folder: TempDir,
    server: Option<Server>,
    made: RefCell<Vec<Made>>,
}

struct Made {
    name: String,
    location: Location,
}

struct Server {
    database: Arc<dyn Database>,
    url: String,
}

impl Server {
    async fn run(&self, sql: &str) -> Result<()> {
        self.database.query(sql, args![]).await?;
        Ok(())
    }

    fn location_of(&self, name: &str) -> Result<Location> {
        let (address, options) = self.url.split_at(self.url.find('?').unwrap_or(self.url.len()));
        let host = address.rsplit_once('/').map(|(host, _)| host).filter(|host| host.contains("//"));
        let host = host.context("--store must name a database, such as postgres://user@host/postgres")?;
        Ok(Location::Postgres(format!("{host}/{name}{options}")))
    }
}

impl Stores {
    pub async fn open(server: Option<&Location>) -> Result<Self> {
        let server = match server {
            None => None,
            Some(Location::File(_)) => bail!("--store takes a PostgreSQL address; omit it for SQLite"),
            Some(location @ Location::Postgres(url)) => {
                Some(Server { database: location.connect(Purpose::Maintain).await?, url: url.clone() })
            }
        };
        Ok(Self { folder: TempDir::new()?, server, made: RefCell::default() })
    }

    pub fn key_file(&self) -> PathBuf {
        self.folder.path().join("key")
    }

    fn reserve(&self) -> Result<Location> {
        let name = format!("bench_{}", new_id().replace('-', ""));
        let location = match &self.server {
            Some(server) => server.location_of(&name)?,
            None => Location::File(self.folder.path().join(&name)),
        };
        self.made.borrow_mut().push(Made { name, location: location.clone() });
        Ok(location)
    }

    fn name(&self, location: &Location) -> Result<String> {
        let made = self.made.borrow();
        Ok(made.iter().find(|made| made.location == *location).context("no store of this run")?.name.clone())
    }

    pub async fn create(&self) -> Result<Location> {
        let new = self.reserve()?;
        if let Some(server) = &self.server {
            server.run(&format!("CREATE DATABASE {}", self.name(&new)?)).await?;
        }
        Ok(new)
    }

    /// The copy is on the disk at the return, so that its writing disturbs no measure.
    pub async fn copy(&self, settled: &Location) -> Result<Location> {
        let new = self.reserve()?;
        let (from, to) = (self.name(settled)?, self.name(&new)?);
        if let Some(server) = &self.server {
            server.run(&format!("CREATE DATABASE {to} TEMPLATE {from} STRATEGY FILE_COPY")).await?;
        } else {
            let to = self.folder.path().join(to);
            std::fs::copy(self.folder.path().join(from), &to)?;
            std::fs::File::open(to)?.sync_all()?;
        }
        Ok(new)
    }

    pub async fn remove(&self, location: &Location) -> Result<()> {
        let name = self.name(location)?;
        match &self.server {
            Some(server) => server.run(&format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)")).await?,
            None => std::fs::remove_file(self.folder.path().join(&name))?,
        }
        self.made.borrow_mut().retain(|made| made.name != name);
        Ok(())
    }

    pub async fn remove_all(&self) -> Result<()> {
        let locations: Vec<_> = self.made.borrow().iter().map(|made| made.location.clone()).collect();
        for location in &locations {
            self.remove(location).await?;
        }
        Ok(())
    }
}

/// Gives a store the maintenance that it would have had over time. A SQLite store is then one file.
pub async fn settle(location: &Location) -> Result<()> {
    let database = location.connect(Purpose::Maintain).await?;
    match database.dialect() {
        Dialect::Sqlite => database.begin().await?.commit_and_purge().await?,
        Dialect::Postgres => drop(database.query("VACUUM ANALYZE", args![]).await?),
    }
    Ok(())
}

/// The past has no subjects, and the search for them in the background would disturb the measures.
pub async fn skip_indexing(location: &Location) -> Result<()> {
    // A database that is dropped waits for its transactions.
    let database = location.connect(Purpose::Maintain).await?;
    let tx = database.begin().await?;
    // An older build has no such column.
    if tx.query("UPDATE conversation SET is_indexed = 1", args![]).await.is_ok() {
        tx.commit().await?;
    }
    Ok(())
}

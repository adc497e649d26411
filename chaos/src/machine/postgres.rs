//! PostgreSQL with a synchronous standby.

use super::keys;
use super::process::{self, Launch};
use anyhow::{Context, Result};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

const USER: &str = "centralita";

/// Puts a function that does nothing in the place of `pg_notify`.
const DROP_NOTIFICATIONS: &str = "ALTER FUNCTION pg_catalog.pg_notify RENAME TO real_notify;
    CREATE FUNCTION pg_catalog.pg_notify(text, text) RETURNS void LANGUAGE sql AS ''";
const PASS_NOTIFICATIONS: &str = "DROP FUNCTION pg_catalog.pg_notify;
    ALTER FUNCTION pg_catalog.real_notify RENAME TO pg_notify";
/// A change of the schemas makes every connection read its prepared statements again.
const REPEAT_PREPARATION: &str = "CREATE SCHEMA chaos; DROP SCHEMA chaos";

#[derive(Clone)]
pub struct Postgres {
    programs: PathBuf,
    password: String,
}

impl Postgres {
    pub fn find() -> Result<Self> {
        let mut debian: Vec<PathBuf> = std::fs::read_dir("/usr/lib/postgresql")
            .into_iter()
            .flatten()
            .flatten()
            .map(|one| one.path())
            .collect();
        debian.sort();
        let initdb = process::find("initdb", debian.iter().rev().map(|version| version.join("bin")));
        let initdb =
            initdb.context("load.centre needs PostgreSQL's server: install it, or add its folder to PATH")?;
        Ok(Self { programs: initdb.with_file_name(""), password: keys::password()? })
    }

    fn tool(&self, name: &str) -> Launch {
        Launch::new(&self.programs.join(name)).unprivileged().variable("PGPASSWORD", &self.password)
    }

    /// Makes a primary's data in `folder`.
    pub async fn create(&self, folder: &Path) -> Result<()> {
        let password = folder.join("password");
        std::fs::write(&password, &self.password)?;
        process::hand_over(&password)?;
        let initdb = self.tool("initdb").words(&["-U", USER, "-A", "scram-sha-256", "-E", "UTF8"]);
        let initdb = initdb.words(&["--no-locale", "--no-sync"]).flag("--pwfile", password);
        initdb.flag("-D", folder.join("data")).output().await.map(drop)
    }

    /// Makes a standby's data in `folder`. It will follow the primary at that address.
    pub async fn copy(&self, primary: SocketAddr, folder: &Path) -> Result<()> {
        let copy = self.tool("pg_basebackup").words(&["-R", "-c", "fast", "--no-sync"]);
        copy.flag("-d", connection(primary)).flag("-D", folder.join("data")).output().await.map(drop)
    }

    pub fn server(&self, folder: &Path, address: SocketAddr, awaits_standby: bool) -> Launch {
        let server = self.tool("postgres").flag("-D", folder.join("data")).flag("-k", "");
        let server = server.flag("-h", address.ip().to_string()).flag("-p", address.port().to_string());
        if awaits_standby { server.flag("-c", "synchronous_standby_names=*") } else { server }
    }

    pub async fn is_ready(&self, address: SocketAddr) -> bool {
        self.tool("pg_isready").flag("-d", connection(address)).output().await.is_ok()
    }

    pub async fn promote(&self, folder: &Path) -> Result<()> {
        self.tool("pg_ctl").words(&["promote"]).flag("-D", folder.join("data")).output().await.map(drop)
    }

    /// Makes a server lose all notifications without an error, or pass them on again.
    pub async fn drop_notifications(&self, address: SocketAddr, are_dropped: bool) -> Result<()> {
        let change = if are_dropped { DROP_NOTIFICATIONS } else { PASS_NOTIFICATIONS };
        let psql = self.tool("psql").words(&["-Xq"]).flag("-d", connection(address));
        psql.flag("-c", format!("{change}; {REPEAT_PREPARATION}")).output().await.map(drop)
    }

    /// The tier uses the server that takes writes.
    pub fn store(&self, [primary, standby]: [SocketAddr; 2]) -> String {
        format!("postgres://{USER}:{}@{primary},{standby}/postgres?sslmode=disable", self.password)
    }
}

fn connection(address: SocketAddr) -> String {
    format!("host={} port={} user={USER} dbname=postgres", address.ip(), address.port())
}

//! PostgreSQL, with synchronous commits.

use super::{Pair, Router};
use crate::load::{AGENTS, Callers};
use crate::servers::{Servers, free_ports, once_up};
use anyhow::{Result, ensure};
use rustix::process::{Signal, geteuid};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;
use std::rc::Rc;
use tokio_postgres::{Client, NoTls, Statement};

/// Plans are made once, while the tables are empty, so they must not choose to scan them.
const SETTINGS: &str = "--listen_addresses=127.0.0.1 --unix_socket_directories= --fsync=on --synchronous_commit=on \
    --shared_buffers=512MB --max_wal_size=4GB --jit=off --enable_seqscan=off --plan_cache_mode=force_generic_plan";
/// Callers beyond these share connections, by pipelining.
const CONNECTIONS: usize = 32;
/// The user `nobody`: PostgreSQL refuses to run as root.
const UNPRIVILEGED: u32 = 65_534;

#[derive(Clone)]
struct Postgres {
    client: Rc<Client>,
    statement: Statement,
}

impl Router for Postgres {
    async fn command(&mut self, name: &str, request: &str, (conversation, agent): Pair) -> Result<Pair> {
        let row = self.client.query_one(&self.statement, &[&name, &request, &conversation, &agent]).await?;
        Ok((row.get(0), row.get(1)))
    }
}

async fn connect(port: u16) -> Result<Client> {
    let (client, connection) =
        tokio_postgres::connect(&format!("host=127.0.0.1 port={port} user=postgres"), NoTls).await?;
    tokio::spawn(connection);
    Ok(client)
}

fn unprivileged(program: &Path, folder: &Path) -> Result<Command> {
    let mut command = Command::new(program);
    command.current_dir(folder).args(["-D", "data"]);
    if geteuid().is_root() {
        std::os::unix::fs::chown(folder, Some(UNPRIVILEGED), None)?;
        command.uid(UNPRIVILEGED).gid(UNPRIVILEGED);
    }
    Ok(command)
}

pub async fn start(program: &Path, servers: &mut Servers, count: usize) -> Result<Callers> {
    let mut initdb = unprivileged(&program.canonicalize()?.with_file_name("initdb"), servers.folder())?;
    let made = initdb.args(["--username=postgres", "--auth=trust", "--no-locale"]).output()?;
    ensure!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let port = free_ports(1)?[0];
    let mut server = unprivileged(program, servers.folder())?;
    servers.spawn(server.arg(format!("--port={port}")).args(SETTINGS.split(' ')), Signal::QUIT)?;

    let admin = once_up(async || connect(port).await).await?;
    admin.batch_execute(include_str!("router.sql")).await?;
    admin.batch_execute(&format!("INSERT INTO free (agent) SELECT generate_series(1, {AGENTS})")).await?;
    let mut pool = Vec::new();
    for _ in 0..CONNECTIONS {
        let client = Rc::new(connect(port).await?);
        let statement = client.prepare("SELECT * FROM command($1, $2::text::uuid, $3, $4)").await?;
        pool.push(Postgres { client, statement });
    }
    pool[0].check().await?;
    Ok(pool.into_iter().cycle().take(count).map(|caller| Box::new(caller) as _).collect())
}

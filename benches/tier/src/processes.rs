//! A node and an instance of the tier.

use anyhow::{Context, Result};
use serde_json::Value;
use std::ffi::OsStr;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};
use store::Location;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, ChildStderr, Command};

/// All load comes from one address and one app.
const LIFTED_LIMITS: [&str; 6] =
    ["account_calls", "user_calls", "app_calls", "address_calls", "address_streams", "address_connections"];
const TICKS_PER_SECOND: f64 = 100.0;

pub struct Processes {
    /// The instance's address.
    pub host: String,
    /// From the instance's launch until it is ready.
    pub start_time: Duration,
    instance: Child,
    node: Child,
    _folder: TempDir,
}

fn command(program: &Path, folder: &TempDir, arguments: &str) -> Command {
    let mut command = Command::new(program);
    command.args(arguments.split(' ')).current_dir(folder).env_clear().env("CENTRALITA_LOG", "warn");
    command.stdout(Stdio::piped()).kill_on_drop(true);
    command
}

/// An address from a process's readiness line.
async fn ready_at(child: &mut Child, field: &str) -> Result<String> {
    let line = BufReader::new(child.stdout.as_mut().context("no output")?).lines().next_line().await?;
    let ready: Value = serde_json::from_str(&line.context("centralita has ended")?)?;
    Ok(ready[field].as_str().context("no address")?.replace("http://", ""))
}

/// Without the invitation to set up an account.
async fn relay_log(log: ChildStderr) {
    let mut lines = BufReader::new(log).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        if !line.starts_with("Open this link") && !line.contains("/sign-in#") {
            eprintln!("{line}");
        }
    }
}

impl Processes {
    pub async fn start(program: &Path, store: &Location, key_file: &Path) -> Result<Self> {
        let folder = TempDir::new()?;
        let mut node = command(program, &folder, "serve --shards 1 --listen 127.0.0.1:0")
            .spawn()
            .with_context(|| format!("{} cannot be started: build it first", program.display()))?;
        let cluster = ready_at(&mut node, "address").await?;

        let store: &OsStr = match store {
            Location::File(path) => path.as_ref(),
            Location::Postgres(url) => url.as_ref(),
        };
        let limits = LIFTED_LIMITS.map(|name| format!("{name}=100000000")).join(",");
        let arguments = format!("web --cluster {cluster} --web 127.0.0.1:0 --web-limits {limits}");
        let launched = Instant::now();
        let mut instance = command(program, &folder, &arguments)
            .arg("--store-key-file")
            .arg(key_file)
            .env("CENTRALITA_STORE", store)
            .stderr(Stdio::piped())
            .spawn()?;
        tokio::spawn(relay_log(instance.stderr.take().context("no log")?));
        let host = ready_at(&mut instance, "web").await?;
        Ok(Self { host, start_time: launched.elapsed(), instance, node, _folder: folder })
    }

    pub async fn stop(mut self) -> Result<()> {
        self.instance.kill().await?;
        Ok(self.node.kill().await?)
    }

    fn instance_file(&self, name: &str) -> Result<String> {
        let id = self.instance.id().context("the instance has ended")?;
        Ok(std::fs::read_to_string(format!("/proc/{id}/{name}"))?)
    }

    /// The instance's resident memory.
    pub fn memory_mib(&self) -> Result<f64> {
        let status = self.instance_file("status")?;
        let kib = status.split_whitespace().skip_while(|word| *word != "VmRSS:").nth(1);
        Ok(kib.context("no VmRSS")?.parse::<f64>()? / 1024.0)
    }

    /// The instance's processor time.
    pub fn processor_time(&self) -> Result<Duration> {
        let stat = self.instance_file("stat")?;
        let ticks = stat.split(' ').skip(13).take(2).map(str::parse::<f64>).sum::<Result<f64, _>>()?;
        Ok(Duration::from_secs_f64(ticks / TICKS_PER_SECOND))
    }
}

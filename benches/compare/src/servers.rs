//! The processes of one system, and their folder.

use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};
use std::fs::{self, File};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The unit of processor time in /proc.
const TICK: Duration = Duration::from_millis(10);
const START_MAX: Duration = Duration::from_secs(30);

pub struct Servers {
    /// Each with the signal that ends it and its children.
    running: Vec<(Child, Signal)>,
    folder: TempDir,
}

impl Servers {
    pub fn new(parent: &Path) -> Result<Self> {
        let folder = TempDir::with_prefix_in("centralita-compare-", parent)
            .context("--data must be a writable folder")?;
        Ok(Self { running: Vec::new(), folder })
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    pub fn spawn(&mut self, command: &mut Command, stop: Signal) -> Result<()> {
        let output = File::options().create(true).append(true).open(self.folder().join("output"))?;
        command.env_clear().current_dir(self.folder()).stdout(output.try_clone()?).stderr(output);
        self.running.push((command.spawn()?, stop));
        Ok(())
    }

    /// The servers' last lines.
    pub fn output(&self) -> String {
        let output = fs::read_to_string(self.folder().join("output")).unwrap_or_default();
        output
            .lines()
            .skip(output.lines().count().saturating_sub(10))
            .flat_map(|line| ["\n  ", line])
            .collect()
    }

    /// User and system time of all servers and their children.
    pub fn processor_time(&self) -> Result<Duration> {
        let mut ticks = 0;
        for process in fs::read_dir("/proc")? {
            let stat = fs::read_to_string(process?.path().join("stat")).unwrap_or_default();
            let (Some((pid, _)), Some((_, rest))) = (stat.split_once(' '), stat.rsplit_once(") ")) else {
                continue;
            };
            // From field 3 of proc_pid_stat(5) on.
            let fields: Vec<&str> = rest.split(' ').collect();
            let family: [u32; 2] = [pid.parse()?, fields[1].parse()?];
            if self.running.iter().any(|(server, _)| family.contains(&server.id())) {
                ticks += fields[11..15].iter().map(|time| time.parse::<u32>()).sum::<Result<u32, _>>()?;
            }
        }
        Ok(TICK * ticks)
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        for (server, stop) in &mut self.running {
            let _ = kill_process(Pid::from_child(server), *stop);
            let _ = server.wait();
        }
    }
}

pub fn free_ports(count: usize) -> Result<Vec<u16>> {
    let held = (0..count).map(|_| TcpListener::bind("127.0.0.1:0")).collect::<Result<Vec<_>, _>>()?;
    held.iter().map(|listener| Ok(listener.local_addr()?.port())).collect()
}

/// Repeats an attempt while a server starts.
pub async fn once_up<T>(mut attempt: impl AsyncFnMut() -> Result<T>) -> Result<T> {
    let until = Instant::now() + START_MAX;
    loop {
        match attempt().await {
            Err(_) if Instant::now() < until => tokio::time::sleep(Duration::from_millis(50)).await,
            result => return result,
        }
    }
}

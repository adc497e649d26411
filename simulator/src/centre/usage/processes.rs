//! Reads the processor time and memory of processes from Linux's `/proc`.

use super::Used;
use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;
use tokio::time::Instant;

/// The name of the generator's own process, which is always watched.
pub(in crate::centre) const GENERATOR: &str = "generator";
/// The unit of times in `/proc`.
const TICK_S: f64 = 0.01;

/// A process to watch, with its descendants, such as `database=4711`. Those of one name add up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Process {
    name: String,
    id: u32,
}

impl FromStr for Process {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts = text.split_once('=').and_then(|(name, id)| Some((name.trim(), id.trim().parse().ok()?)));
        match parts {
            Some((GENERATOR, _)) => Err(format!("'{GENERATOR}' is the generator's own name: choose another")),
            Some((name, id)) if !name.is_empty() => Ok(Self { name: name.to_owned(), id }),
            _ => Err(format!("'{text}' is no name with one process id: it looks like product=4711")),
        }
    }
}

/// Fails unless all processes can be read.
pub(in crate::centre) fn check(processes: &[Process]) -> Result<()> {
    for Process { name, id } in processes {
        ensure!(
            Stat::read(*id).is_some(),
            "there is no /proc/{id}: --process {name} needs Linux, and the id of a process on this machine"
        );
    }
    Ok(())
}

#[derive(Debug, PartialEq, Eq)]
struct Stat {
    parent: u32,
    /// Its own time, and that of its children who have ended.
    ticks: u64,
}

impl Stat {
    fn read(id: u32) -> Option<Self> {
        Self::parse(&std::fs::read_to_string(format!("/proc/{id}/stat")).ok()?)
    }

    fn parse(text: &str) -> Option<Self> {
        // The program's name may hold any character.
        let fields: Vec<&str> = text.rsplit_once(") ")?.1.split(' ').collect();
        let ticks = fields.get(11..15)?.iter().map(|ticks| ticks.parse::<u64>().ok()).sum::<Option<u64>>()?;
        Some(Self { parent: fields[1].parse().ok()?, ticks })
    }
}

/// Resident memory, without the files and shared memory that several processes would each count.
fn memory_mib(id: u32) -> Option<f64> {
    let status = std::fs::read_to_string(format!("/proc/{id}/status")).ok()?;
    let kib = status.lines().find_map(|line| line.strip_prefix("RssAnon:")?.strip_suffix("kB"))?;
    Some(kib.trim().parse::<f64>().ok()? / 1_024.0)
}

#[derive(Default)]
struct Reading {
    ticks: u64,
    memory_mib: f64,
}

/// By name. A process that has ended is missing.
fn read(processes: &[Process]) -> BTreeMap<String, Reading> {
    let own = Process { name: GENERATOR.to_owned(), id: std::process::id() };
    let mut ids = BTreeSet::from([own.id]);
    if !processes.is_empty() {
        let entries = std::fs::read_dir("/proc").into_iter().flatten().flatten();
        ids.extend(entries.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok()));
    }
    let stats: BTreeMap<u32, Stat> = ids.into_iter().filter_map(|id| Some((id, Stat::read(id)?))).collect();
    let mut readings = BTreeMap::<String, Reading>::new();
    for Process { name, id: root } in processes.iter().chain([&own]) {
        let ancestors =
            |id| std::iter::successors(Some(id), |id| Some(stats.get(id)?.parent)).take(stats.len());
        for (id, stat) in stats.iter().filter(|(id, _)| ancestors(**id).any(|ancestor| ancestor == *root)) {
            let reading = readings.entry(name.clone()).or_default();
            reading.ticks += stat.ticks;
            reading.memory_mib += memory_mib(*id).unwrap_or(0.0);
        }
    }
    readings
}

/// Gives the use of some processes, interval by interval.
pub(in crate::centre) struct Watcher<'a> {
    processes: &'a [Process],
    last: BTreeMap<String, Reading>,
    read_at: Instant,
}

impl<'a> Watcher<'a> {
    pub(in crate::centre) async fn start(processes: &'a [Process]) -> Self {
        let mut watcher = Self { processes, last: BTreeMap::new(), read_at: Instant::now() };
        watcher.next().await;
        watcher
    }

    /// The use since the last call.
    pub(in crate::centre) async fn next(&mut self) -> BTreeMap<String, Used> {
        let processes = self.processes.to_vec();
        let reading = tokio::task::spawn_blocking(move || (read(&processes), Instant::now()));
        let Ok((present, now)) = reading.await else { return BTreeMap::new() };
        let former = std::mem::replace(&mut self.last, present);
        let interval_s = (now - std::mem::replace(&mut self.read_at, now)).as_secs_f64();
        let used = |(name, reading): (&String, &Reading)| {
            let ticks = reading.ticks.saturating_sub(former.get(name)?.ticks);
            Some((
                name.clone(),
                Used { cores: ticks as f64 * TICK_S / interval_s, memory_mib: reading.memory_mib },
            ))
        };
        self.last.iter().filter_map(used).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_is_read_as_typed() {
        assert_eq!(" web = 47 ".parse(), Ok(Process { name: "web".into(), id: 47 }));
        for text in ["4711", "=4711", "web=", "web=47 48", "generator=47"] {
            assert!(text.parse::<Process>().is_err(), "{text}");
        }
        assert!(check(&["web=0".parse().unwrap()]).unwrap_err().to_string().contains("there is no /proc/0"));
    }

    #[test]
    fn the_time_of_a_process_includes_that_of_its_ended_children() {
        let stat = "812 (a) b) S 7 812 812 0 -1 4194560 9 9 9 9 1000 200 30 4 20 0 1 0 55";
        assert_eq!(Stat::parse(stat), Some(Stat { parent: 7, ticks: 1_234 }));
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn a_process_counts_with_its_descendants() {
        let ballast = std::hint::black_box(vec![1_u8; 64 << 20]);
        let parent = Process { name: "parent".into(), id: std::os::unix::process::parent_id() };
        let readings = read(&[parent]);
        let own_mib = readings[GENERATOR].memory_mib;
        assert!(own_mib >= 64.0 && readings["parent"].memory_mib > own_mib - 16.0);
        drop(ballast);
    }
}

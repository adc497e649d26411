//! The server that is measured.

use crate::Result;
use std::process::{Child, Command};
use std::time::Duration;

const START_TIME: Duration = Duration::from_secs(2);

/// Dropping it ends the process.
pub struct Process(Child);

impl Process {
    pub fn start(command: &mut Command) -> Result<Self> {
        let child =
            command.spawn().map_err(|error| format!("{}: {error}", command.get_program().display()))?;
        std::thread::sleep(START_TIME);
        Ok(Self(child))
    }

    /// The time that its threads have run, in user space and in the kernel.
    pub fn processor_time(&self) -> Result<Duration> {
        let mut sum = Duration::ZERO;
        for thread in std::fs::read_dir(format!("/proc/{}/task", self.0.id()))? {
            let statistics = std::fs::read_to_string(thread?.path().join("schedstat"))?;
            sum += Duration::from_nanos(statistics.split(' ').next().unwrap_or_default().parse()?);
        }
        Ok(sum)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

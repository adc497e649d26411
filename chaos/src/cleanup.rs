//! A command that cleans up after the kit, also if the kit is killed.

use anyhow::{Context, Result};
use std::process::Stdio;
use tokio::io::AsyncWriteExt;
use tokio::process::{Child, Command};

/// Waits for a line. If its input ends without one, it runs its arguments, up to ten times.
const SCRIPT: &str = r#"trap '' HUP INT TERM; read -r _ && exit
for _ in 1 2 3 4 5 6 7 8 9 10; do "$@" && exit; sleep 3; done"#;

/// Runs its command when it is dropped, or when this process ends.
///
/// The command should fail while it finds nothing to undo: the one that makes the fault may still be under way.
pub struct CleanupGuard(Child);

impl CleanupGuard {
    pub fn new(command: &std::process::Command) -> Result<Self> {
        let mut shell = Command::new("sh");
        shell
            .args(["-c", SCRIPT, "centralita-chaos-guard"])
            .arg(command.get_program())
            .args(command.get_args());
        shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).process_group(0);
        Ok(Self(shell.spawn().context("sh cannot be started")?))
    }

    /// Ends the guard without its command.
    pub async fn dismiss(mut self) {
        if let Some(input) = &mut self.0.stdin {
            // A guard that has gone needs no dismissal.
            input.write_all(b"\n").await.ok();
        }
        self.0.wait().await.ok();
    }
}

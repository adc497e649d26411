//! A process of the installation. It never outlives the kit.

use anyhow::{Context, Result, bail, ensure};
use rustix::process::{Pid, Signal, kill_process};
use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::process::{Child, Command};
use tokio::time::{Instant, sleep};

/// PostgreSQL refuses to run as root.
const UNPRIVILEGED: u32 = 65_534;
const STOP_MAX: Duration = Duration::from_secs(60);
const LOOK_EVERY: Duration = Duration::from_millis(200);

fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

/// A command line. Its program gets none of the kit's variables, so a setting for another installation cannot reach it.
#[derive(Debug, Clone)]
pub struct Launch {
    program: PathBuf,
    arguments: Vec<OsString>,
    variables: Vec<(String, OsString)>,
    gives_up_root: bool,
    has_low_priority: bool,
}

impl Launch {
    pub fn new(program: &Path) -> Self {
        Self {
            program: program.to_owned(),
            arguments: Vec::new(),
            variables: Vec::new(),
            gives_up_root: false,
            has_low_priority: false,
        }
    }

    pub fn words(mut self, words: &[&str]) -> Self {
        self.arguments.extend(words.iter().map(OsString::from));
        self
    }

    pub fn flag(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        self.arguments.extend([name.into(), value.as_ref().into()]);
        self
    }

    pub fn variable(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        self.variables.push((name.to_owned(), value.as_ref().into()));
        self
    }

    pub fn unprivileged(self) -> Self {
        Self { gives_up_root: is_root(), ..self }
    }

    pub fn low_priority(self) -> Self {
        Self { has_low_priority: true, ..self }
    }

    /// The kernel kills the program when the thread that starts it ends, so that must be the main thread.
    fn command(&self) -> Command {
        let mut command = Command::new("setpriv");
        if self.gives_up_root {
            command
                .args([format!("--reuid={UNPRIVILEGED}"), format!("--regid={UNPRIVILEGED}")])
                .arg("--clear-groups");
        }
        command.args(["--pdeathsig", "KILL", "--"]);
        if self.has_low_priority {
            command.args(["nice", "-n", "19"]);
        }
        command.arg(&self.program).args(&self.arguments);
        command
            .env_clear()
            .envs(std::env::var_os("PATH").map(|path| ("PATH", path)))
            .envs(self.variables.clone());
        command.current_dir("/").stdin(Stdio::null()).process_group(0).kill_on_drop(true);
        command
    }

    /// Runs the program to its end, and gives its output.
    pub async fn output(&self) -> Result<String> {
        let output = self.command().output().await.context(NO_SETPRIV)?;
        let complaint = String::from_utf8_lossy(&output.stderr);
        let (program, status) = (self.program.display(), output.status);
        ensure!(status.success(), "{program} has failed, with {status}. {}", complaint.trim());
        Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
    }
}

const NO_SETPRIV: &str = "setpriv cannot be started: install util-linux";

pub struct Process {
    launch: Launch,
    log: PathBuf,
    /// `None` while it is meant to be down.
    child: Mutex<Option<Child>>,
}

impl Process {
    pub fn start(launch: Launch, log: PathBuf) -> Result<Self> {
        File::create(&log).with_context(|| log.display().to_string())?;
        let process = Self { launch, log, child: Mutex::new(None) };
        process.revive()?;
        Ok(process)
    }

    fn child(&self) -> MutexGuard<'_, Option<Child>> {
        self.child.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts it, unless it runs.
    pub fn revive(&self) -> Result<()> {
        if self.id().is_none() {
            let log = File::options().append(true).open(&self.log)?;
            let child = self.launch.command().stdout(log.try_clone()?).stderr(log).spawn();
            *self.child() = Some(child.context(NO_SETPRIV)?);
        }
        Ok(())
    }

    /// Its exit status, if it has ended unexpectedly.
    pub fn crash(&self) -> Option<ExitStatus> {
        self.child().as_mut()?.try_wait().ok()?
    }

    fn id(&self) -> Option<Pid> {
        let mut child = self.child();
        let child = child.as_mut()?;
        child.try_wait().ok()?;
        Pid::from_raw(child.id()?.try_into().ok()?)
    }

    /// Signals it and its children. It stands still meanwhile, so that it starts no further one.
    pub fn signal_all(&self, signal: Signal) {
        let Some(id) = self.id() else { return };
        kill_process(id, Signal::STOP).ok();
        let children = std::fs::read_to_string(format!("/proc/{0}/task/{0}/children", id.as_raw_nonzero()));
        let children = children.unwrap_or_default();
        for one in children.split_whitespace().filter_map(|id| Pid::from_raw(id.parse().ok()?)).chain([id]) {
            // A child may have ended since.
            kill_process(one, signal).ok();
        }
    }

    pub async fn kill(&self) -> Result<()> {
        self.signal_all(Signal::KILL);
        self.await_end().await
    }

    /// SIGINT is a graceful stop for Centralita, and the fast one for PostgreSQL.
    pub async fn stop(&self) -> Result<()> {
        if let Some(id) = self.id() {
            kill_process(id, Signal::INT)?;
        }
        self.await_end().await
    }

    async fn await_end(&self) -> Result<()> {
        let Some(mut child) = self.child().take() else { return Ok(()) };
        let ended = tokio::time::timeout(STOP_MAX, child.wait()).await;
        ended
            .with_context(|| format!("it has not stopped within a minute: see {}", self.log.display()))??;
        Ok(())
    }

    /// Waits until `is_ready` says so.
    pub async fn await_ready(&self, patience: Duration, is_ready: impl AsyncFn() -> bool) -> Result<()> {
        let began = Instant::now();
        while !is_ready().await {
            if self.crash().is_some() || began.elapsed() > patience {
                bail!("it has not come up: {}", self.last_words());
            }
            sleep(LOOK_EVERY).await;
        }
        Ok(())
    }

    /// The end of its log, and where the rest is.
    pub fn last_words(&self) -> String {
        let log = std::fs::read(&self.log).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        format!("{} (see {})", log.lines().last().unwrap_or_default(), self.log.display())
    }
}

/// A program on the path, or else in one of some further folders.
pub fn find(name: &str, further: impl IntoIterator<Item = PathBuf>) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut programs = std::env::split_paths(&path).chain(further).map(|folder| folder.join(name));
    programs.find(|program| program.is_file())?.canonicalize().ok()
}

/// Gives a file to the user of [`Launch::unprivileged`].
pub fn hand_over(path: &Path) -> Result<()> {
    if is_root() {
        std::os::unix::fs::chown(path, Some(UNPRIVILEGED), Some(UNPRIVILEGED))?;
    }
    Ok(())
}

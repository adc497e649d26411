//! The programs that lay code out: LLVM's BOLT, and two of the linker's companions.

use anyhow::{Context, bail};
use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// What to do where BOLT is not there.
const REMEDY: &str = "llvm-bolt is not installed: on Debian and Ubuntu `apt-get install bolt-19` or a later one. Without it \
                      everything works, at two thirds of the speed";

/// Releases of LLVM that are looked for under names of their own, the latest first.
const RELEASES: std::ops::RangeInclusive<u32> = 16..=40;

/// The programs, as found on this machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tools {
    bolt: PathBuf,
    merge: PathBuf,
}

impl Tools {
    /// Looks for them on PATH.
    ///
    /// # Errors
    /// They are not there; says how to install them.
    pub fn find() -> anyhow::Result<Tools> {
        let path = std::env::var_os("PATH").unwrap_or_default();
        Self::find_in(&path)
    }

    fn find_in(path: &OsStr) -> anyhow::Result<Tools> {
        let names = std::iter::once("llvm-bolt".to_owned())
            .chain(RELEASES.rev().map(|release| format!("llvm-bolt-{release}")));
        for name in names {
            let places = std::env::split_paths(path).map(|folder| folder.join(&name));
            // Packages link to it from PATH, and have its companion beside the file itself.
            for bolt in places.filter_map(|place| place.canonicalize().ok()) {
                let merge = bolt.with_file_name("merge-fdata");
                if merge.is_file() {
                    return Ok(Tools { bolt, merge });
                }
            }
        }
        bail!(REMEDY)
    }

    /// BOLT itself.
    #[must_use]
    pub fn bolt(&self) -> Command {
        Command::new(&self.bolt)
    }

    /// What puts profiles together.
    #[must_use]
    pub fn merge(&self) -> Command {
        Command::new(&self.merge)
    }
}

/// Runs a program to its end and gives what it said on its standard output.
///
/// # Errors
/// It does not start, or fails; with its last words.
pub fn finish(command: &mut Command) -> anyhow::Result<Vec<u8>> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.stdin(Stdio::null()).output().with_context(|| format!("{name} does not start"))?;
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr);
        let last: Vec<&str> = said.lines().rev().take(5).collect();
        bail!("{name} failed ({}): {}", output.status, last.into_iter().rev().collect::<Vec<_>>().join("\n"));
    }
    Ok(output.stdout)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_with_its_companion_is_taken_and_none_is_told_with_a_remedy() {
        let folder = tempfile::tempdir().unwrap();
        let path = std::env::join_paths([folder.path().join("none"), folder.path().to_owned()]).unwrap();
        assert!(Tools::find_in(&path).unwrap_err().to_string().contains("apt-get install bolt"));
        for release in ["19", "22", "23"] {
            let home = folder.path().join(release);
            std::fs::create_dir(&home).unwrap();
            std::fs::write(home.join("llvm-bolt"), "").unwrap();
            if release != "23" {
                std::fs::write(home.join("merge-fdata"), "").unwrap();
            }
            let link = folder.path().join(format!("llvm-bolt-{release}"));
            std::os::unix::fs::symlink(home.join("llvm-bolt"), link).unwrap();
        }
        let found = Tools::find_in(&path).unwrap();
        let home = folder.path().canonicalize().unwrap().join("22");
        assert_eq!(found, Tools { bolt: home.join("llvm-bolt"), merge: home.join("merge-fdata") });
    }

    #[test]
    fn a_program_that_fails_is_told_with_its_last_words() {
        let mut good = Command::new("sh");
        assert_eq!(finish(good.args(["-c", "echo fine"])).unwrap(), b"fine\n");
        let mut bad = Command::new("sh");
        let error = finish(bad.args(["-c", "echo no room >&2; exit 3"])).unwrap_err().to_string();
        assert!(error.contains("no room") && error.contains('3'), "{error}");
    }
}

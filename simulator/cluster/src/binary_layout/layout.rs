//! Reorders the code in a binary.

use super::tools::{Tools, finish};
use crate::swarm::{Case, Child, Ending, Failure};
use anyhow::{Context, bail};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

/// BOLT's instrumented programs give up at longer names than some thousand characters, which types of nested futures have.
const NAME_MAX: usize = 2_000;

/// How code is laid out: blocks that follow each other, functions that call each other, and what never ran apart.
const ORDER: [&str; 8] = [
    "-reorder-blocks=ext-tsp",
    "-reorder-functions=cdsort",
    "-split-functions",
    "-split-all-cold",
    "-split-eh",
    "-icf=1",
    "-plt=hot",
    "-use-gnu-stack",
];

/// Lays a binary's code out as these runs use it, in a folder for what is needed on the way; where the result is.
///
/// # Errors
/// A program fails, or a run does not end well: a profile of a failure is none.
pub async fn lay_out(
    tools: &Tools,
    child: &Child,
    cases: &[Case],
    folder: &Path,
    mut say: impl FnMut(&str),
) -> anyhow::Result<PathBuf> {
    let named = folder.join("named");
    shorten_names(&child.program, &named, folder)?;

    say("building one that counts");
    let counting = Child { program: folder.join("counting"), limit: child.limit };
    let profiles = folder.join("profile");
    let mut into = std::ffi::OsString::from("--instrumentation-file=");
    into.push(&profiles);
    finish(
        tools
            .bolt()
            .arg(&named)
            .args(["-instrument", "--instrumentation-file-append-pid"])
            .arg(into)
            .arg("-o")
            .arg(&counting.program),
    )?;

    for (done, case) in cases.iter().enumerate() {
        say(&format!("run {} of {} that are counted", done + 1, cases.len()));
        let run = counting.run(case.clone(), &[]).await?;
        if let Some(failure) = Failure::of(&run) {
            bail!("a run did not end well, so there is nothing to go by: {}", failure.line());
        }
        anyhow::ensure!(matches!(run.ending, Ending::Reported(_)), "a run said nothing");
    }

    say("laying the code out");
    let counted = counted_in(folder)?;
    anyhow::ensure!(counted.len() == cases.len(), "{} of {} runs were counted", counted.len(), cases.len());
    let merged = folder.join("all.fdata");
    std::fs::write(&merged, finish(tools.merge().args(&counted))?)?;
    let tuned = folder.join("tuned");
    let mut data = std::ffi::OsString::from("-data=");
    data.push(&merged);
    finish(tools.bolt().arg(&named).arg(data).args(ORDER).arg("-o").arg(&tuned))?;
    Ok(tuned)
}

/// Copies a binary with shorter names for functions whose names are too long.
fn shorten_names(from: &Path, to: &Path, folder: &Path) -> anyhow::Result<()> {
    let names = finish(Command::new("nm").arg("--format=posix").arg(from))?;
    let names = String::from_utf8_lossy(&names);
    let mut shorter = String::new();
    let long = names.lines().filter_map(|line| line.split(' ').next()).filter(|name| name.len() > NAME_MAX);
    for (number, name) in long.enumerate() {
        writeln!(shorter, "{name} long_name_{number}")?;
    }
    let list = folder.join("names");
    std::fs::write(&list, shorter)?;
    let mut argument = std::ffi::OsString::from("--redefine-syms=");
    argument.push(&list);
    finish(Command::new("objcopy").arg(argument).arg(from).arg(to))?;
    Ok(())
}

/// What instrumented runs have written.
fn counted_in(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).with_context(|| folder.display().to_string())? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if name.starts_with("profile.") {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

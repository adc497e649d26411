//! Releases stay usable. Each release has a folder here, named after its commit: its API, command lines and
//! configuration are compared with today's, where additions are fine, and the folders and backups that it wrote are opened.
//!
//! The script `record` makes such a folder. Never change one to make a comparison pass: programs that were written against
//! the release would break.

mod api;
mod command_line;
mod configuration;
mod folders;

use std::fs;
use std::path::{Path, PathBuf};

/// The first release, whose exceptions the later ones do not share.
const FIRST: &str = "2d9a98c";

struct Release {
    name: String,
}

impl Release {
    fn first() -> Self {
        Self { name: FIRST.to_owned() }
    }

    fn all() -> Vec<Self> {
        let name = |path: &PathBuf| path.file_name().expect("a name").to_string_lossy().into_owned();
        let all: Vec<Self> = folders_in(&root()).iter().map(|path| Self { name: name(path) }).collect();
        assert!(all.len() >= 2, "a release's folder is missing");
        all
    }

    /// The release that the variable `RELEASE` names.
    fn being_recorded() -> Self {
        Self { name: std::env::var("RELEASE").expect("RELEASE names the commit") }
    }

    fn is_first(&self) -> bool {
        self.name == FIRST
    }

    fn folder(&self) -> PathBuf {
        root().join(&self.name)
    }

    fn read(&self, file: &str) -> Vec<u8> {
        fs::read(self.folder().join(file)).unwrap_or_else(|error| panic!("{}/{file}: {error}", self.name))
    }

    /// A file with a line of JSON for each item.
    fn lines<T: serde::de::DeserializeOwned>(&self, file: &str) -> Vec<T> {
        let text = String::from_utf8(self.read(file)).expect("text");
        text.lines().map(|line| serde_json::from_str(line).expect("a line")).collect()
    }

    /// Fails with all that the release had and that today's product lacks.
    fn assert_kept(&self, what: &str, missing: &[String]) {
        assert!(
            missing.is_empty(),
            "{what} of release {} that is gone or different:\n  {}",
            self.name,
            missing.join("\n  ")
        );
    }
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/released")
}

fn folders_in(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    entries.map(|entry| entry.expect("an entry").path()).filter(|path| path.is_dir()).collect()
}

#[test]
#[ignore = "writes the lists of a release, from this checkout"]
fn write() {
    let folder = Release::being_recorded().folder();
    fs::create_dir_all(&folder).expect("a folder");
    for (file, content) in [
        (api::FILE, api::today()),
        (command_line::FILE, command_line::today().into_bytes()),
        (configuration::FILE, configuration::today().into_bytes()),
    ] {
        // What was written once stays as it is.
        if !folder.join(file).exists() {
            fs::write(folder.join(file), content).expect("written");
        }
    }
}

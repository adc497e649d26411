//! What an import remembers between runs. It has no secret and no customer's data.

use crate::Result;
use crate::records::Thing;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use node::failure::{Failure, Kind};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::fs::{self, File, TryLockError};
use std::io::{ErrorKind, Write};
use std::path::Path;

const FILE: &str = "state.json";
const FRESH_START: &str = "give another folder with --state: an import from the start creates nothing twice";

/// Later releases read it, so give a new field a default.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct State {
    sides: Sides,
    /// The id of the last run's mailbox.
    pub(crate) mailbox: Option<String>,
    /// The items of the small sets, by their ids in the source.
    pub(crate) items: BTreeMap<Thing, BTreeMap<String, Remembered>>,
    /// The articles whose text may be stored without its pictures.
    pub(crate) unfinished: BTreeSet<Fingerprint>,
    /// The lines about the small sets that the file of skipped things has already.
    pub(crate) reported: BTreeSet<Fingerprint>,
    pub(crate) positions: BTreeMap<Thing, Position>,
    /// The tickets that are to be tried again, each with the number of its failures.
    pub(crate) failed_tickets: BTreeMap<u64, u32>,
    pub(crate) has_stored_cases: bool,
}

/// The two systems that a state belongs to.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sides {
    pub(crate) source: String,
    pub(crate) installation: String,
    pub(crate) workspace: String,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Remembered {
    /// The item's id here, or its name if it has no id.
    pub(crate) key: String,
    /// Of the item as the source had it.
    pub(crate) read: Fingerprint,
    /// Of the item as the import stored it.
    pub(crate) written: Fingerprint,
}

/// How far a large set has been stored.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Position {
    pub(crate) cursor: Option<String>,
    /// The records before the cursor.
    pub(crate) count: u64,
    /// Whether the end was ever reached, so that only changes follow.
    pub(crate) has_caught_up: bool,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Fingerprint(String);

impl Fingerprint {
    pub(crate) fn of(value: &impl Serialize) -> Self {
        let mut value = serde_json::to_value(value).expect("an item has only texts as keys");
        value.sort_all_objects();
        Self(format!("{:.22}", hash(value.to_string().as_bytes())))
    }
}

/// SHA-256 in the base64 of addresses.
pub(crate) fn hash(content: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(ring::digest::digest(&ring::digest::SHA256, content))
}

impl State {
    /// The mailbox of a folder's last run into a workspace. [`Self::read`] reports what is wrong with a folder.
    pub(crate) fn last_mailbox(folder: &Path, workspace: &str) -> Option<String> {
        let state: Self = serde_json::from_slice(&fs::read(folder.join(FILE)).ok()?).ok()?;
        state.mailbox.filter(|_| state.sides.workspace == workspace)
    }

    pub(crate) fn read(folder: &Path, sides: Sides) -> Result<Self> {
        let path = folder.join(FILE);
        let bytes = match fs::read(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => {
                return Ok(Self { sides, ..Self::default() });
            }
            outcome => outcome.map_err(|error| unusable(&path, error))?,
        };
        let damaged = |error| unusable(&path, format!("it is damaged: {error}")).remedy(FRESH_START);
        let state: Self = serde_json::from_slice(&bytes).map_err(damaged)?;
        if state.sides != sides {
            let Sides { source, installation, workspace } = state.sides;
            let cause = format!("it belongs to the import from {source} into {workspace} at {installation}");
            return Err(unusable(folder, cause).remedy(FRESH_START));
        }
        Ok(state)
    }

    /// Refuses a state whose cases are gone, as after a restore of the installation. It would skip their tickets.
    pub(crate) fn check_against(&self, folder: &Path, stored_cases: u64) -> Result {
        if self.has_stored_cases && stored_cases == 0 {
            let cause = "it says that cases were imported, but the workspace has none of them";
            return Err(unusable(folder, cause).remedy(FRESH_START));
        }
        Ok(())
    }

    pub(crate) fn write(&self, folder: &Path) -> Result {
        let (draft, path) = (folder.join("state.new"), folder.join(FILE));
        let write = || {
            let mut file = File::create(&draft)?;
            file.write_all(&serde_json::to_vec(self)?)?;
            file.sync_data()?;
            fs::rename(&draft, &path)
        };
        write().map_err(|error: std::io::Error| unusable(&path, error))
    }
}

/// Creates the folder, and keeps other runs out of it until the result is dropped or the process ends.
pub(crate) fn lock(folder: &Path) -> Result<File> {
    fs::create_dir_all(folder).map_err(|error| unusable(folder, error))?;
    let file = File::create(folder.join("lock")).map_err(|error| unusable(folder, error))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            Err(unusable(folder, "another import is using it")
                .remedy("wait until that has ended, or stop it"))
        }
        Err(TryLockError::Error(error)) => Err(unusable(folder, error)),
    }
}

pub(crate) fn unusable(path: &Path, cause: impl Display) -> Failure {
    Failure::new(Kind::Data, format!("{}: {cause}", path.display()))
        .remedy("give a folder that you can write to with --state")
}

//! The key file: one key a line, in base64, oldest first.

use crate::encryption::{KEY_BYTES, Key, random};
use crate::{Error, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use std::fs::{self, File};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

pub(crate) const KEYS_MAX: usize = 16;

pub(crate) fn new_key() -> Key {
    Key::of(&random::<KEY_BYTES>()).expect("32 bytes")
}

pub(super) fn parse(texts: &[String]) -> std::result::Result<Vec<Key>, access::Error> {
    let keys: Option<Vec<Key>> =
        texts[0].split_whitespace().map(|line| Key::of(&BASE64_STANDARD.decode(line).ok()?)).collect();
    keys.filter(|keys| (1..=KEYS_MAX).contains(&keys.len())).ok_or_else(|| {
        access::Error::new(format!(
            "each of its 1 to {KEYS_MAX} lines must hold 32 bytes in base64, as `openssl rand -base64 32` prints"
        ))
    })
}

/// The file appears whole or not at all, and never replaces another.
pub(crate) fn create(path: &Path, keys: &[Key]) -> Result {
    write(path, keys, |draft| fs::hard_link(draft, path))
}

/// Keeps the owner and the mode, so that a server of another user can still read it.
pub(crate) fn replace(path: &Path, keys: &[Key]) -> Result {
    let path = &path.canonicalize().unwrap_or_else(|_| path.to_owned());
    write(path, keys, |draft| {
        let former = fs::metadata(path)?;
        std::os::unix::fs::chown(draft, Some(former.uid()), Some(former.gid()))?;
        fs::set_permissions(draft, former.permissions())?;
        fs::rename(draft, path)
    })
}

fn write(path: &Path, keys: &[Key], place: impl FnOnce(&Path) -> io::Result<()>) -> Result {
    let draft: PathBuf = path.with_extension(crate::new_id());
    let written =
        File::options().write(true).create_new(true).mode(0o600).open(&draft).and_then(|mut file| {
            keys.iter().try_for_each(|key| writeln!(file, "{}", BASE64_STANDARD.encode(key.bytes)))?;
            file.sync_all()?;
            place(&draft)?;
            File::open(path.with_file_name("."))?.sync_all()
        });
    let _ = fs::remove_file(&draft);
    written.map_err(|error| {
        Error::Unusable(format!("the key file {} cannot be written: {error}", path.display()))
    })
}

//! The key with which we sign in to the server of a bot, a model or speech.

use super::limits::{self, VALUE_MAX};
use crate::Db;
use crate::{Error, Result};
use std::collections::BTreeMap;

/// Refuses a key that cannot be sent in a header.
pub fn check(key: &str) -> Result {
    limits::length("key", key, VALUE_MAX)?;
    if !key.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::invalid(wording!(
            "bot_key",
            "the key has a space or a non-ASCII character: copy it again"
        )));
    }
    Ok(())
}

/// The key of one of a workspace's servers, from the column that has them all. It is empty if the server has none.
pub fn read(db: &Db, domain: &str, encrypted: &[u8], server: &str) -> Result<String> {
    if encrypted.is_empty() {
        return Ok(String::new());
    }
    let mut keys: BTreeMap<String, String> =
        db.keys.with_any(|key| key.decrypt_json(domain, encrypted.to_vec()))?;
    Ok(keys.remove(server).unwrap_or_default())
}

/// The key for a server in a form: the one that was typed, or else the stored one. That never goes to another address.
pub fn choose(
    typed: Option<&str>,
    has_same_address: bool,
    stored: impl FnOnce() -> Result<String>,
) -> Result<String> {
    match typed.map(str::trim) {
        Some(key) => check(key).map(|()| key.to_owned()),
        None if has_same_address => stored(),
        None => Ok(String::new()),
    }
}

//! The key with which we sign in to the server of a bot, a model or speech.

use super::limits::{self, VALUE_MAX};
use crate::{Error, Result};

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

//! Settings from flags, on top of `--settings JSON` where given.

use super::json::from_json;
use node::failure::{Failure, Kind};
use prost::Message;
use proto::v1;
use std::path::Path;

pub(super) use simulator::duration::millis;

/// Settings as a base for flags: those of the JSON, or none.
pub(super) fn base<M: Message + Default>(name: &str, json: Option<&str>) -> Result<M, Failure> {
    json.map_or_else(|| Ok(M::default()), |json| from_json(name, json))
}

/// All of a setting, from the file that is named, if one is.
pub(super) fn from_file<M: Message + Default>(name: &str, file: Option<&Path>) -> Result<Option<M>, Failure> {
    let Some(file) = file else { return Ok(None) };
    let unreadable =
        |error| Failure::new(Kind::Config, format!("{} cannot be read: {error}", file.display()));
    from_json(name, &std::fs::read_to_string(file).map_err(unreadable)?).map(Some)
}

/// Reads a channel's name.
pub(super) fn channel(text: &str) -> Result<v1::Channel, String> {
    let channel = super::channel_name::parse(text)?;
    v1::Channel::try_from(node::convert::scalar::channel_code(channel)).map_err(|error| error.to_string())
}

/// How an offer is accepted, from `--ring-timeout` or `--automatic`.
pub(super) fn accept(ring: Option<u64>, automatic: Option<u64>) -> Option<v1::AcceptMode> {
    use v1::accept_mode::{Automatic, Manual, Mode};
    let mode = match (ring, automatic) {
        (_, Some(confirm_ms)) => Mode::Automatic(Automatic { confirm_ms }),
        (Some(ring_ms), None) => Mode::Manual(Manual { ring_ms }),
        (None, None) => return None,
    };
    Some(v1::AcceptMode { mode: Some(mode) })
}

/// A flag that is missing for what was asked.
pub(super) fn missing(what: &str) -> Failure {
    Failure::new(Kind::Config, what)
}

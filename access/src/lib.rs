//! Encryption, tokens and limits, as nodes, the web tier and clients share them.

pub mod budget;
pub mod header;
pub mod http;
pub mod json;
pub mod limit;
mod network;
pub mod protobuf;
pub mod tls;
pub mod token;
mod watched;

pub use network::Network;
pub use watched::Watched;

/// How far TLS or tokens are enforced. `Both` is the step between two rollouts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub enum Mode {
    /// Disabled.
    #[default]
    Off,
    /// Optional for callers.
    Both,
    /// Required of callers.
    Required,
}

impl std::str::FromStr for Mode {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.trim().to_ascii_lowercase().as_str() {
            "off" => Ok(Self::Off),
            "both" => Ok(Self::Both),
            "required" => Ok(Self::Required),
            _ => Err(format!("'{text}' is not a mode: use off, both or required")),
        }
    }
}

/// A file, key or address that cannot be used, with the cause and the remedy.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Error(String);

impl Error {
    /// An error with this sentence.
    pub fn new(message: impl std::fmt::Display) -> Self {
        Self(message.to_string())
    }
}

/// Unix time in seconds.
#[must_use]
pub fn now_s() -> u64 {
    std::time::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs()
}

fn lock<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

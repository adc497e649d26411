//! The limits that an operator can change.

use super::memory_limit;

/// The least value of the limit `bodies_mib`.
pub(crate) const CAP_MIB_MIN: u32 = 64;

/// Limits at each instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    /// Requests a minute of an account's users and apps.
    pub account_calls: u32,
    /// Requests a minute of a user.
    pub user_calls: u32,
    /// Requests a minute of an app.
    pub app_calls: u32,
    /// Requests a minute from an address.
    pub address_calls: u32,
    /// An account's open windows; and, counted apart, its visitors' sockets.
    pub account_streams: u32,
    /// A user's open windows, or an app's polls and streams.
    pub client_streams: u32,
    /// Open sockets from an address.
    pub address_streams: u32,
    /// Connections from an address that is not a proxy.
    pub address_connections: u32,
    /// MiB of all requests' bodies and downloads in flight.
    pub bodies_mib: u32,
    /// MiB of the search indexes of articles. One workspace can use three quarters.
    pub knowledge_mib: u32,
    /// If not, the indexes take at most an eighth of the process's memory limit.
    #[serde(skip)]
    pub is_knowledge_mib_given: bool,
    /// GiB of an account's recordings, from which on no further call is recorded.
    pub recordings_gib: u32,
}

impl Limits {
    pub fn knowledge_bytes(&self) -> usize {
        self.knowledge_bytes_within(*memory_limit::BYTES)
    }

    fn knowledge_bytes_within(&self, memory_limit: Option<usize>) -> usize {
        let bytes = (self.knowledge_mib as usize) << 20;
        memory_limit.filter(|_| !self.is_knowledge_mib_given).map_or(bytes, |limit| bytes.min(limit / 8))
    }

    pub fn recording_bytes(&self) -> i64 {
        i64::from(self.recordings_gib) << 30
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            account_calls: 600_000,
            user_calls: 6_000,
            app_calls: 120_000,
            address_calls: 120_000,
            account_streams: 20_000,
            client_streams: 64,
            address_streams: 4_096,
            address_connections: 8_192,
            bodies_mib: 160,
            knowledge_mib: 1_024,
            is_knowledge_mib_given: false,
            recordings_gib: 1_024,
        }
    }
}

impl std::str::FromStr for Limits {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut given = serde_json::Map::new();
        for pair in text.split(',').filter(|pair| !pair.trim().is_empty()) {
            let (name, number) = pair.split_once('=').unwrap_or_default();
            let number: std::num::NonZeroU32 = number
                .trim()
                .parse()
                .map_err(|_| format!("'{pair}' is no limit: it looks like user_calls=600"))?;
            given.insert(name.trim().to_owned(), number.get().into());
        }
        let is_knowledge_mib_given = given.contains_key("knowledge_mib");
        let limits: Self = serde_json::from_value(given.into()).map_err(|error| error.to_string())?;
        if limits.bodies_mib < CAP_MIB_MIN {
            return Err(format!("bodies_mib is {CAP_MIB_MIN} at least, so that the largest file fits"));
        }
        Ok(Self { is_knowledge_mib_given, ..limits })
    }
}

#[cfg(test)]
mod tests {
    use super::Limits;

    #[test]
    fn only_the_default_for_indexes_yields_to_a_memory_limit() {
        for (text, limit_mib, mib) in [
            ("", None, 1_024),
            ("", Some(2_048), 256),
            ("", Some(16_384), 1_024),
            ("knowledge_mib=1024", Some(2_048), 1_024),
        ] {
            let limits: Limits = text.parse().unwrap();
            assert_eq!(limits.knowledge_bytes_within(limit_mib.map(|mib| mib << 20)), mib << 20, "{text}");
        }
    }
}

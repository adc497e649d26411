//! Tracks who has an open socket at any instance. Instances share this through signals, and never store it.

use crate::Clock;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// A party that is here says so this often.
pub const REPEATED_EVERY: Duration = Duration::from_secs(20);
/// A party that is silent for this long has left, or its instance has died.
const SILENCE_MAX: Duration = Duration::from_secs(50);
const _: () = assert!(2 * REPEATED_EVERY.as_secs() < SILENCE_MAX.as_secs());
/// With more parties, those that have left are forgotten.
const PARTIES_MAX: usize = 500_000;
/// Between two sweeps of a full register.
const SWEEP_PAUSE: Duration = Duration::from_secs(60);

/// A signal about a party, by its id.
#[derive(Debug, Clone, Copy)]
pub enum OnlineSignal<'a> {
    /// It has a socket.
    Here(&'a str),
    /// One of its sockets has closed. Any other answers with [`Self::Here`].
    Gone(&'a str),
}

impl OnlineSignal<'_> {
    pub(crate) fn topic(self) -> String {
        match self {
            Self::Here(party) => format!("here:{party}"),
            Self::Gone(party) => format!("gone:{party}"),
        }
    }
}

/// A party's state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[serde(tag = "state", rename_all = "lowercase")]
pub enum OnlineStatus {
    /// It has a socket.
    Here,
    /// It has none.
    Left {
        /// The time; unknown if it was before this instance listened.
        at: Option<i64>,
    },
}

struct LastSignal {
    is_here: bool,
    at: i64,
    received: Instant,
}

impl LastSignal {
    fn holds(&self) -> bool {
        self.is_here && self.received.elapsed() < SILENCE_MAX
    }
}

struct Parties {
    last_signals: HashMap<String, LastSignal>,
    /// The last time at which signals may have been lost.
    gap: Instant,
    swept: Instant,
}

/// The last signal that this instance has received about each party. Cheap to clone.
#[derive(Clone)]
pub struct OnlineRegistry {
    parties: Arc<Mutex<Parties>>,
    clock: Clock,
}

impl Default for OnlineRegistry {
    fn default() -> Self {
        Self::new(Clock::system())
    }
}

impl OnlineRegistry {
    pub(crate) fn new(clock: Clock) -> Self {
        let parties = Parties { last_signals: HashMap::new(), gap: Instant::now(), swept: Instant::now() };
        Self { parties: Arc::new(Mutex::new(parties)), clock }
    }

    fn parties(&self) -> MutexGuard<'_, Parties> {
        self.parties.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Applies a signal, if it is about a party's online status.
    pub(crate) fn receive(&self, topic: &str) {
        let (is_here, party) = match topic.split_once(':') {
            Some(("here", party)) => (true, party),
            Some(("gone", party)) => (false, party),
            _ => return,
        };
        let mut parties = self.parties();
        if parties.last_signals.len() >= PARTIES_MAX && parties.swept.elapsed() >= SWEEP_PAUSE {
            parties.last_signals.retain(|_, signal| signal.holds());
            parties.swept = Instant::now();
        }
        if parties.last_signals.len() >= PARTIES_MAX && !parties.last_signals.contains_key(party) {
            parties.gap = Instant::now();
            return;
        }
        let signal = LastSignal { is_here, at: self.clock.now(), received: Instant::now() };
        parties.last_signals.insert(party.to_owned(), signal);
    }

    pub(crate) fn note_gap(&self) {
        self.parties().gap = Instant::now();
    }

    /// A party's state. It is `None` for a while after a start or lost signals, when silence means nothing.
    #[must_use]
    pub fn of(&self, party: &str) -> Option<OnlineStatus> {
        let parties = self.parties();
        match parties.last_signals.get(party) {
            Some(signal) if signal.holds() => Some(OnlineStatus::Here),
            Some(signal) if !signal.is_here => Some(OnlineStatus::Left { at: Some(signal.at) }),
            _ if parties.gap.elapsed() < SILENCE_MAX => None,
            silent => Some(OnlineStatus::Left { at: silent.map(|signal| signal.at) }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silence_counts_as_leaving_only_without_a_recent_gap() {
        let registry = OnlineRegistry::new(Clock::stopped_at(7));
        let long_ago = Instant::now().checked_sub(SILENCE_MAX).unwrap();
        for sighting in
            [OnlineSignal::Here("present"), OnlineSignal::Here("silent"), OnlineSignal::Gone("gone")]
        {
            registry.receive(&sighting.topic());
        }
        registry.parties().last_signals.get_mut("silent").unwrap().received = long_ago;
        let all = || ["present", "gone", "silent", "unheard"].map(|party| registry.of(party));
        let (here, left) = (Some(OnlineStatus::Here), |at| Some(OnlineStatus::Left { at }));
        assert_eq!(all(), [here, left(Some(7)), None, None]);
        registry.parties().gap = long_ago;
        assert_eq!(all(), [here, left(Some(7)), left(Some(7)), left(None)]);
    }
}

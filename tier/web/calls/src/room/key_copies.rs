//! Some phones and trunks send each key twice: within the audio, and as a SIP INFO. Either may come first.

use audio::Key;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::time::Instant;

/// The audio tells of a key when it is pressed, and an INFO often when it is released.
const COPY_WITHIN: Duration = Duration::from_secs(10);
/// More than a card number has.
const PRESSES_MAX: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyPath {
    Audio,
    Signalling,
}

/// The presses of one party that have come by one path only.
#[derive(Default)]
pub(super) struct KeyCopies(VecDeque<(Key, KeyPath, Instant)>);

impl KeyCopies {
    /// False for the copy of a press that has come by the other path.
    pub(super) fn is_new(&mut self, key: Key, path: KeyPath, now: Instant) -> bool {
        self.0.retain(|(_, _, at)| now - *at < COPY_WITHIN);
        if let Some(original) = self.0.iter().position(|press| press.0 == key && press.1 != path) {
            self.0.remove(original);
            return false;
        }
        if self.0.len() == PRESSES_MAX {
            self.0.pop_front();
        }
        self.0.push_back((key, path, now));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_press_counts_once_by_whichever_paths_it_comes() {
        // Each key follows its path, and they come a second apart.
        for (arrivals, expected) in [
            ("a4 a1 a1 a2", "4112"),
            ("s4 s1 s1 s2", "4112"),
            ("a4 s4 a1 s1 a1 s1 a2 s2", "4112"),
            ("s4 a4 s1 a1 a1 s1 s2 a2", "4112"),
            ("a4 a1 a1 a2 s4 s1 s1 s2", "4112"),
            ("a4 s1 a2", "412"),
            ("a4 a1 a1 a1 a1 a1 a1 a1 a1 a1 s4", "41111111114"),
        ] {
            let mut copies = KeyCopies::default();
            let start = Instant::now();
            let is_new = |(arrival, second): &(&str, u64)| {
                let path = if arrival.starts_with('a') { KeyPath::Audio } else { KeyPath::Signalling };
                let key = arrival.chars().last().and_then(Key::from_char).unwrap();
                copies.is_new(key, path, start + Duration::from_secs(*second))
            };
            let keys: String =
                arrivals.split(' ').zip(0..).filter(is_new).map(|(one, _)| &one[1..]).collect();
            assert_eq!(keys, expected, "{arrivals}");
        }
    }
}

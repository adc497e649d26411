//! Groups a caller's keys into answers. Keys that come early wait for the next question.

use super::KeyEntry;
use crate::limits::KEYS_MAX;
use crate::run::Input;
use crate::run::state::after;

const WAITING_KEYS_MAX: usize = 2 * KEYS_MAX;
/// A key that comes this soon after an answer may still belong to it.
const TRAILING_MS: i64 = 1_500;

struct Press {
    key: char,
    at: i64,
    may_be_secret: bool,
}

/// The keys that no question has taken yet. Times are in milliseconds.
#[derive(Default)]
pub struct Keypad {
    presses: Vec<Press>,
    /// Callers press `#` even after an answer that was complete without it.
    skips_hash_until: Option<i64>,
    secret_until: Option<i64>,
}

impl Keypad {
    /// Notes a key.
    pub fn press(&mut self, key: char, at: i64) {
        let may_be_secret = self.secret_until.is_some_and(|until| at < until);
        self.secret_until = may_be_secret.then_some(at + TRAILING_MS);
        if self.presses.len() < WAITING_KEYS_MAX {
            self.presses.push(Press { key, at, may_be_secret });
        }
    }

    /// Forgets the waiting keys.
    pub fn clear(&mut self) {
        self.presses.clear();
    }

    /// Whether the caller has begun to answer, which ends the question's prompt.
    pub fn has_begun(&mut self, entry: KeyEntry) -> bool {
        self.presses.retain(|press| entry.is_secret || !press.may_be_secret);
        if let Some(first) = self.presses.first()
            && self.skips_hash_until.take().is_some_and(|until| first.key == '#' && first.at < until)
        {
            self.presses.remove(0);
        }
        !self.presses.is_empty()
    }

    /// The time at which the wait for a key is over.
    #[must_use]
    pub fn deadline(&self, entry: KeyEntry, prompt_ended_at: i64) -> i64 {
        let last_at = self.presses.last().map_or(prompt_ended_at, |press| press.at);
        after(last_at.max(prompt_ended_at), entry.wait_s)
    }

    /// Takes the answer or the timeout. `None` while the caller may go on.
    pub fn take(&mut self, entry: KeyEntry, prompt_ended_at: i64, now: i64) -> Option<Input> {
        let has_begun = self.has_begun(entry);
        let hash = self.presses.iter().take(entry.keys_max).position(|press| press.key == '#');
        let count = match hash {
            Some(position) => position + 1,
            None if self.presses.len() >= entry.keys_max => entry.keys_max,
            None if now >= self.deadline(entry, prompt_ended_at) => self.presses.len(),
            None => return None,
        };
        let keys = self.presses.drain(..count).map(|press| press.key).collect();
        self.skips_hash_until = (has_begun && hash.is_none()).then_some(now + TRAILING_MS);
        if entry.is_secret {
            self.presses.iter_mut().for_each(|press| press.may_be_secret = true);
            self.secret_until = Some(now + TRAILING_MS);
        }
        Some(if has_begun { Input::Keys(keys) } else { Input::Timeout })
    }
}

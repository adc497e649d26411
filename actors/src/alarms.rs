//! Conditions that need an operator's attention. They are kept in a bounded list and logged at ERROR.

use crate::AlarmNote;
use consensus::env::SharedClock;
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};

/// Alarms kept; older ones are only in the node's log.
const ALARMS_MAX: usize = 200;

/// The node's alarms. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Alarms {
    clock: SharedClock,
    notes: Arc<Mutex<VecDeque<AlarmNote>>>,
    /// Conditions that last, by what they are about.
    held: Arc<Mutex<BTreeMap<String, AlarmNote>>>,
}

impl Alarms {
    pub(crate) fn new(clock: SharedClock) -> Self {
        Self { clock, notes: Arc::default(), held: Arc::default() }
    }

    /// Raises an alarm. The same text as one of those kept only renews its time.
    pub(crate) fn raise(&self, text: String) {
        tracing::error!(alarm = %text);
        let wall_ms = self.clock.wall_ms();
        let mut notes = self.notes.lock().unwrap_or_else(PoisonError::into_inner);
        notes.retain(|note| note.text != text);
        if notes.len() == ALARMS_MAX {
            notes.pop_front();
        }
        notes.push_back(AlarmNote { wall_ms, text });
    }

    /// Raises an alarm that lasts until [`Alarms::end`]. Only its beginning is written to the log.
    pub(crate) fn hold(&self, about: String, text: String) {
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(note) = held.get_mut(&about) {
            note.text = text;
            return;
        }
        tracing::error!(alarm = %text);
        held.insert(about, AlarmNote { wall_ms: self.clock.wall_ms(), text });
    }

    /// The condition is over.
    pub(crate) fn end(&self, about: &str) {
        if let Some(note) = self.held.lock().unwrap_or_else(PoisonError::into_inner).remove(about) {
            tracing::info!(alarm = %note.text, "over");
        }
    }

    pub(crate) fn list(&self) -> Vec<AlarmNote> {
        let notes = self.notes.lock().unwrap_or_else(PoisonError::into_inner);
        let held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        notes.iter().chain(held.values()).cloned().collect()
    }
}

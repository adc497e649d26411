//! Setting the reference clock back when it is ahead.
//!
//! A cluster that was founded on a clock an hour ahead has a reference clock that is an hour ahead, and refuses every
//! request for its age. Once the leaders' clocks are right, leader and client agree against the reference, and it is
//! set back. What was forgotten in the meantime stays refused as long as it can be distinguished from what is new.

use super::{AHEAD_MAX, ReferenceClock};
use crate::{LogTime, Span};
use serde::{Deserialize, Serialize, Serializer};

/// For so long leaders' and clients' clocks must agree against the reference. A leader whose clock is behind for seconds
/// does not set it back.
pub(super) const DOUBTED_MIN: Span = Span::seconds(30);

/// A leader's and a client's clock agree when they differ by no more than this, and by no more than a part of the window.
const TOLERANCE_MS_MAX: u64 = 60_000;
const TOLERANCE_PART: u64 = 5;

/// By how much two clocks that agree may differ.
pub(super) const fn tolerance_ms(window: Span) -> u64 {
    let part_ms = window.0 / 1_000 / TOLERANCE_PART;
    if part_ms < TOLERANCE_MS_MAX { part_ms } else { TOLERANCE_MS_MAX }
}

/// Doubts about the reference clock, and what they led to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Correction {
    /// Since when leaders and clients agree that the clock is ahead.
    doubted_since: Option<LogTime>,
    /// What was forgotten before the clock was set back, and bears a time after that.
    forgotten_ahead: Option<ForgottenAhead>,
}

/// Ids made up to a moment that the reference has not reached again may have been forgotten.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct ForgottenAhead {
    /// The last of them, Unix milliseconds.
    made_ms_max: u64,
    /// From this log time on nobody asks.
    until: LogTime,
}

impl Correction {
    /// An entry's clocks are looked at, after the reference has followed them. Sets the reference back when the leader's clock
    /// is behind it by more than the window, the client's clock agrees with the leader's, and either this has been so for
    /// [`DOUBTED_MIN`] or nothing was forgotten yet, so that every id that is not known is new.
    pub(super) fn correct(
        &mut self,
        clock: &mut ReferenceClock,
        floor_ms: &mut Option<u64>,
        made_ms: u64,
        now: LogTime,
        wall_ms: u64,
        window: Span,
    ) {
        self.forgotten_ahead = self.forgotten_ahead.filter(|ahead| now < ahead.until);
        if wall_ms.saturating_add(window.0 / 1_000) >= clock.ms() {
            self.doubted_since = None;
            return;
        }
        if made_ms.abs_diff(wall_ms) > tolerance_ms(window) {
            return;
        }
        let since = *self.doubted_since.get_or_insert(now);
        let all_known = floor_ms.is_none() && self.forgotten_ahead.is_none();
        if all_known || now.since(since) >= DOUBTED_MIN {
            *clock = ReferenceClock::start(made_ms.min(wall_ms), now);
            self.doubted_since = None;
            self.lower(floor_ms, clock.ms(), now, window);
        }
    }

    /// Takes the floor below a reference clock that was set back. Ids above the new floor are refused only if they are ahead.
    pub(super) fn lower(
        &mut self,
        floor_ms: &mut Option<u64>,
        reference_ms: u64,
        now: LogTime,
        window: Span,
    ) {
        let lowest_ms = reference_ms.saturating_sub(tolerance_ms(window));
        let Some(made_ms_max) = floor_ms.filter(|floor_ms| *floor_ms > lowest_ms) else { return };
        let former_ms = self.forgotten_ahead.map_or(0, |ahead| ahead.made_ms_max);
        self.forgotten_ahead =
            Some(ForgottenAhead { made_ms_max: made_ms_max.max(former_ms), until: now + window + AHEAD_MAX });
        *floor_ms = Some(lowest_ms);
    }

    /// Whether an unknown id, made after this moment, may have been forgotten before the clock was set back.
    pub(super) fn may_be_forgotten(&self, made_ms: u64, after_ms: u64) -> bool {
        made_ms > after_ms && self.forgotten_ahead.is_some_and(|ahead| made_ms <= ahead.made_ms_max)
    }
}

/// The stored form of the floor and of any [`Correction`]. The first two variants are encoded like an `Option`, so they
/// are byte-identical to the format of builds below [`CLOCKS`](crate::feature_level::CLOCKS).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub enum Floor {
    /// Nothing was forgotten.
    None,
    /// Ids made up to this moment may have been.
    At(u64),
    /// The clock is or was ahead.
    Corrected(Option<u64>, Correction),
}

impl Serialize for Floor {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::None => serializer.serialize_none(),
            Self::At(floor_ms) => serializer.serialize_some(floor_ms),
            Self::Corrected(floor_ms, correction) => {
                serializer.serialize_newtype_variant("Floor", 2, "Corrected", &(floor_ms, correction))
            }
        }
    }
}

impl Floor {
    pub(super) fn of(floor_ms: Option<u64>, correction: Correction) -> Self {
        if correction != Correction::default() {
            return Self::Corrected(floor_ms, correction);
        }
        floor_ms.map_or(Self::None, Self::At)
    }

    pub(super) fn read(self) -> (Option<u64>, Correction) {
        match self {
            Self::None => (None, Correction::default()),
            Self::At(floor_ms) => (Some(floor_ms), Correction::default()),
            Self::Corrected(floor_ms, correction) => (floor_ms, correction),
        }
    }
}

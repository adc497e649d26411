//! Computes the ages of request ids from docs/contribute/rules.md, independently of the engine.

use crate::{LogTime, RequestId};
use std::collections::{BTreeMap, BTreeSet};

/// An id ahead of the reference clock by more than this is remembered for longer.
const AHEAD_MS: u64 = 10_000;
/// Two clocks that differ by no more than this, or than a fifth of the window, agree.
const AGREE_MS: u64 = 60_000;
/// An answer is kept for no more than this because of an id that is ahead, and once more for it.
const HOUR_US: u64 = 3_600_000_000;

/// Which ids must be refused for their age, and which must not.
#[derive(Debug, Clone, Default)]
pub(super) struct Ages {
    /// Whether the domain is known since it was made. Otherwise little can be said.
    pub(super) whole: bool,
    /// The reference clock in microseconds, and when it was looked at last.
    reference: Option<(u64, LogTime)>,
    /// The same, had it been set back as soon as a leader and a client agreed that it was ahead. That it was is known once an
    /// id is taken that would have been too old.
    set_back_us: u64,
    /// The same, had it been set back at the last such moment. The clock that was set back is between the two.
    set_back_late_us: Option<u64>,
    /// Answered ids by the time from which their window counts.
    kept: BTreeSet<(LogTime, RequestId)>,
    /// Ids whose window is over, but which the reference has not reached.
    late: BTreeMap<RequestId, LogTime>,
    /// Ids that were so far ahead that they may be taken for new again.
    lost: BTreeSet<RequestId>,
    /// The largest stamp of those that may be forgotten.
    floor_ms: Option<u64>,
    /// The same before the reference clock was set back.
    former_floor_ms: Option<u64>,
}

impl Ages {
    /// An entry with this id comes to the domain. `taken`: the id was new, and not refused for its age. Answers what the
    /// reference clock shows, in milliseconds, if that says that it was set back.
    pub(super) fn meet(
        &mut self,
        id: RequestId,
        now: LogTime,
        wall_ms: u64,
        window_us: u64,
        taken: bool,
    ) -> Option<u64> {
        if !self.whole {
            return None;
        }
        let (wall_us, made_us) = (wall_ms * 1_000, id.made_at_ms() * 1_000);
        let follow = |shown: u64, before: LogTime| {
            let passed = now.0 - before.0;
            if wall_us <= shown { shown } else { wall_us.min(shown + passed + window_us.min(passed) / 4) }
        };
        let mut shown = match self.reference {
            None if made_us + window_us < wall_us => return None,
            None => {
                self.set_back_us = wall_us.min(made_us);
                self.set_back_us
            }
            Some((shown, before)) => {
                self.set_back_us = follow(self.set_back_us, before);
                self.set_back_late_us = self.set_back_late_us.map(|late| follow(late, before));
                follow(shown, before)
            }
        };
        let agree = made_us.abs_diff(wall_us) / 1_000 <= AGREE_MS.min(window_us / 5_000);
        if wall_us + window_us < shown && agree {
            self.set_back_us = self.set_back_us.min(wall_us).min(made_us);
            self.set_back_late_us = self.set_back_late_us.max(Some(wall_us.min(made_us)));
        }
        let was_set_back = taken && made_us + window_us < shown / 1_000 * 1_000;
        if was_set_back {
            shown = self.set_back_late_us.take().unwrap_or(self.set_back_us);
            self.former_floor_ms = self.former_floor_ms.max(self.floor_ms);
            self.floor_ms = self.floor_ms.map(|floor_ms| floor_ms.min(shown / 1_000));
        }
        self.reference = Some((shown, now));
        self.forget(now, shown / 1_000, window_us);
        was_set_back.then_some(self.set_back_us / 1_000)
    }

    /// The reference clock was set back: this id, forgotten before, may be taken for new again.
    pub(super) fn lose(&mut self, id: RequestId) {
        self.lost.insert(id);
    }

    fn forget(&mut self, now: LogTime, reference_ms: u64, window_us: u64) {
        while let Some((since, id)) = self.kept.pop_first() {
            if since.0 + window_us > now.0 {
                self.kept.insert((since, id));
                break;
            }
            self.late.insert(id, since);
        }
        let (floor_ms, lost) = (&mut self.floor_ms, &mut self.lost);
        self.late.retain(|id, since| {
            let reached = id.made_at_ms() <= reference_ms;
            let given_up = since.0 + window_us + HOUR_US <= now.0;
            if reached {
                *floor_ms = (*floor_ms).max(Some(id.made_at_ms()));
            } else if given_up {
                lost.insert(*id);
            }
            !reached && !given_up
        });
    }

    /// From when on the window of an id counts that is answered now.
    pub(super) fn answered(&mut self, id: RequestId, now: LogTime) -> LogTime {
        let Some((shown, _)) = self.reference else { return now };
        let ahead_ms = id.made_at_ms().saturating_sub(shown / 1_000);
        let longer_us = if ahead_ms > AHEAD_MS { HOUR_US.min(ahead_ms.saturating_mul(1_000)) } else { 0 };
        let since = LogTime(now.0 + longer_us);
        self.lost.remove(&id);
        self.kept.insert((since, id));
        since
    }

    /// Whether an id is older than the window, so that it can only be refused if it is not known.
    pub(super) fn is_over(&self, id: RequestId, wall_ms: u64, window_us: u64) -> bool {
        let reference_ms = self.reference.map_or(wall_ms, |(shown, _)| shown.min(self.set_back_us) / 1_000);
        self.whole && id.made_at_ms() + window_us / 1_000 < reference_ms
    }

    /// Whether an id is older than the window unless the reference clock was set back.
    pub(super) fn may_be_over(&self, id: RequestId, wall_ms: u64, window_us: u64) -> bool {
        let reference_ms = self.reference.map_or(wall_ms, |(shown, _)| shown / 1_000);
        self.whole && id.made_at_ms() + window_us / 1_000 < reference_ms
    }

    /// Whether an id that is not known may be one that was forgotten.
    pub(super) fn may_be_forgotten(&self, id: RequestId) -> bool {
        let made_ms = id.made_at_ms();
        let is_ahead = self.reference.is_some_and(|(shown, _)| shown / 1_000 < made_ms);
        !self.whole
            || self.floor_ms.is_some_and(|floor_ms| made_ms <= floor_ms)
            || is_ahead && self.former_floor_ms.is_some_and(|floor_ms| made_ms <= floor_ms)
    }

    /// Whether an answer had to be given up before its id could be refused.
    pub(super) fn is_lost(&self, id: RequestId) -> bool {
        self.lost.contains(&id)
    }

    /// Whether nothing is left to be said of an id since then.
    pub(super) fn is_past(&self, id: RequestId, since: LogTime, now: LogTime, span_us: u64) -> bool {
        let reached = self.reference.is_none_or(|(shown, _)| id.made_at_ms() <= shown / 1_000);
        since.0 + span_us + if reached { 0 } else { HOUR_US } < now.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// While the wall clock stands, no id ahead of it is refused, however long ago it was answered.
    #[test]
    fn what_the_clock_has_not_reached_is_not_forgotten() {
        const WINDOW_US: u64 = 300_000_000;
        let id = |made_at_ms: u64| RequestId(u128::from(made_at_ms) << 80);
        let (wall_ms, ahead) = (1_700_000_000_000, id(1_700_000_005_000));
        let mut ages = Ages { whole: true, ..Ages::default() };
        ages.meet(id(wall_ms), LogTime(0), wall_ms, WINDOW_US, true);
        ages.answered(ahead, LogTime(0));
        let over = LogTime(2 * WINDOW_US);
        ages.meet(id(wall_ms), over, wall_ms, WINDOW_US, false);
        assert!(!ages.may_be_forgotten(ahead));
        ages.meet(id(wall_ms), LogTime(3 * WINDOW_US), ahead.made_at_ms(), WINDOW_US, false);
        assert!(ages.may_be_forgotten(ahead));
    }

    /// A leader whose clock is behind comes between the first doubt and the correction.
    #[test]
    fn a_clock_may_have_been_set_back_late() {
        const WINDOW_US: u64 = 40_000_000;
        let id = |made_s: u64| RequestId(u128::from(made_s * 1_000) << 80);
        let mut ages = Ages { whole: true, ..Ages::default() };
        for (now_s, wall_s, made_s, taken) in
            [(0, 9_000, 9_000, true), (288, 288, 288, false), (341, 41, 341, false), (367, 367, 367, true)]
        {
            ages.meet(id(made_s), LogTime(now_s * 1_000_000), wall_s * 1_000, WINDOW_US, taken);
        }
        assert!(ages.may_be_over(id(326), 367_000, WINDOW_US));
        assert!(!ages.may_be_over(id(327), 367_000, WINDOW_US));
    }
}

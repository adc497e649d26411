//! Limits the rate at which a line dials. One instance carries all calls of a line, so the state is in memory.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

/// FreeSWITCH ships with 30 new sessions a second. A call to an agent takes four: two to reach us, two to reach her.
pub(super) const DEFAULT_CALLS_PER_SECOND: u32 = 7;
/// A second, and a margin for the network's jitter.
const WINDOW: Duration = Duration::from_millis(1_050);
/// After a refusal, the line keeps this long to the rate that the PBX has accepted.
const SLOWDOWN_TIME: Duration = Duration::from_secs(10);
/// A call that waits asks again within these times.
const POLL_MIN: Duration = Duration::from_millis(20);
const POLL_MAX: Duration = Duration::from_millis(500);
/// A call that has not asked for this long no longer holds up the others.
const PLACE_KEPT: Duration = Duration::from_secs(1);

/// A call's place among those that wait to dial: people before music, and then the oldest call first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub(super) is_music: bool,
    pub(super) call_started_at: Instant,
}

#[derive(Default)]
pub(super) struct DialRate {
    /// The calls that were dialled within a [`WINDOW`] of the latest, and not refused.
    dialled_at: VecDeque<Instant>,
    /// The calls that wait, with the time at which each last asked.
    waiting: BTreeMap<Place, Instant>,
    slowdown: Option<Slowdown>,
}

#[derive(Clone, Copy)]
struct Slowdown {
    paused_until: Instant,
    calls_per_second: usize,
}

impl DialRate {
    /// Whether a call may dial now. If not, it keeps its place, and gets the time at which to ask again.
    pub(super) fn ask(&mut self, place: Place, calls_per_second: u32, now: Instant) -> Result<(), Instant> {
        self.waiting.retain(|_, asked_at| now < *asked_at + PLACE_KEPT);
        self.waiting.insert(place, now);
        let mut limit = calls_per_second as usize;
        let mut free_at = now;
        if let Some(slowdown) = self.slowdown.filter(|slowdown| now < slowdown.paused_until + SLOWDOWN_TIME) {
            limit = limit.min(slowdown.calls_per_second);
            free_at = slowdown.paused_until;
        }
        let ahead = self.waiting.range(..place).count();
        let Some(room) = limit.checked_sub(ahead + 1) else { return Err(now + POLL_MAX) };
        if let Some(blocking) = self.dialled_at.iter().nth_back(room) {
            free_at = free_at.max(*blocking + WINDOW);
        }
        if free_at <= now { Ok(()) } else { Err(free_at.clamp(now + POLL_MIN, now + POLL_MAX)) }
    }

    /// As [`Self::ask`], and counts the call as dialled.
    pub(super) fn take(&mut self, place: Place, calls_per_second: u32, now: Instant) -> Result<(), Instant> {
        self.ask(place, calls_per_second, now)?;
        self.leave(place);
        self.dialled_at.retain(|at| now < *at + WINDOW);
        self.dialled_at.push_back(now);
        Ok(())
    }

    /// The calls that were dialled in the last second.
    pub(super) fn recent(&self, now: Instant) -> usize {
        self.dialled_at.iter().filter(|at| now < **at + WINDOW).count()
    }

    /// Gives up a call's place.
    pub(super) fn leave(&mut self, place: Place) {
        self.waiting.remove(&place);
    }

    /// Pauses the line after a refusal, for at least a second.
    pub(super) fn pause(&mut self, pause: Duration, now: Instant) {
        self.dialled_at.pop_back();
        let former = self.slowdown.map_or(now, |slowdown| slowdown.paused_until);
        self.slowdown = Some(Slowdown {
            paused_until: former.max(now + pause.max(WINDOW)),
            calls_per_second: self.dialled_at.len().max(1),
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn place(call_started_at: Instant) -> Place {
        Place { is_music: false, call_started_at }
    }

    /// The milliseconds after `start` at which each call dials, if all ask every 50 ms.
    fn dial_times(dial_rate: &mut DialRate, places: &[Place], rate: u32, start: Instant) -> Vec<u64> {
        let mut times = vec![None; places.len()];
        for ms in (0..60_000).step_by(50) {
            for (place, time) in places.iter().zip(&mut times).filter(|(_, time)| time.is_none()) {
                *time = dial_rate.take(*place, rate, start + Duration::from_millis(ms)).ok().map(|()| ms);
            }
        }
        times.into_iter().flatten().collect()
    }

    #[test]
    fn calls_keep_to_the_rate() {
        let start = Instant::now();
        let places = [0, 1, 2, 3, 4].map(|ms| place(start + Duration::from_millis(ms)));
        assert_eq!(dial_times(&mut DialRate::default(), &places, 2, start), [0, 0, 1_050, 1_050, 2_100]);
    }

    #[test]
    fn after_the_longest_pause_the_oldest_call_is_first_and_music_last() {
        let start = Instant::now();
        let mut dial_rate = DialRate::default();
        dial_rate.pause(Duration::from_secs(30), start);
        dial_rate.pause(Duration::ZERO, start);
        let places = [Place { is_music: true, call_started_at: start }, place(start + WINDOW), place(start)];
        assert_eq!(dial_times(&mut dial_rate, &places, 10, start), [32_100, 31_050, 30_000]);
    }

    #[test]
    fn a_call_that_stops_asking_loses_its_place() {
        let start = Instant::now();
        let mut dial_rate = DialRate::default();
        assert_eq!(dial_rate.ask(place(start), 1, start), Ok(()));
        assert_eq!(dial_times(&mut dial_rate, &[place(start + WINDOW)], 1, start), [1_000]);
    }
}

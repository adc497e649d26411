//! The clock that gives log entries their time.

use crate::env::SharedClock;
use crate::injected_bugs::{Seeded, SeededBug};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// Log time is pulled towards the wall clock by at most this much per second of real time.
const CORRECTION_US_PER_S_MAX: u64 = 2_000;

/// A read is given no earlier time than the one before, where the difference is at most this much real time: somewhat
/// more than a leader without work lets pass between two entries.
const HELD_US_MAX: u64 = 15_000_000;

/// Log time of one group. The leader's: the last entry's time when it took over, plus how long the
/// former leader is known to have lived after that entry, plus its own monotonic time since, times
/// the speed; so log time stands still while there is no leader. At speed 1 it is pulled towards the
/// wall clock, so slowly that a wall clock that is an hour off expires nothing. Elsewhere: the last
/// entry's time.
pub struct LogClock {
    clock: SharedClock,
    speed: u64,
    seeded: Seeded,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// Log time at the anchor.
    anchor_us: u64,
    /// Monotonic time at the anchor.
    anchor_mono_us: u64,
    /// The last time given to an entry or seen in one.
    last_us: u64,
    /// Entries are stamped here; applied ones then do not move the anchor.
    leading: bool,
    /// How long the leader, another node, is known to have lived since the last entry, by this node's clock.
    lived_us: u64,
    /// Until when it is known to have lived, in this node's monotonic time.
    heard_mono_us: u64,
    /// The last time given to a read.
    read_us: u64,
}

impl LogClock {
    /// A clock at time 0.
    pub fn new(clock: SharedClock, speed: u32, seeded: Seeded) -> LogClock {
        LogClock { clock, speed: u64::from(speed), seeded, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// An entry with this time was applied.
    pub fn applied(&self, time_us: u64) {
        let mono_us = self.clock.monotonic_us();
        let mut state = self.state();
        state.last_us = state.last_us.max(time_us);
        (state.lived_us, state.heard_mono_us) = (0, mono_us);
    }

    /// The leader, another node, was heard of so long ago. Time between two signs of life counts unless it is longer
    /// than `silence`: perhaps nobody led meanwhile.
    pub fn leader_lived(&self, ago: Duration, silence: Duration) {
        let us = |span: Duration| u64::try_from(span.as_micros()).unwrap_or(u64::MAX);
        let heard_us = self.clock.monotonic_us().saturating_sub(us(ago));
        let mut state = self.state();
        let passed_us = heard_us.saturating_sub(state.heard_mono_us);
        if !state.leading && passed_us <= us(silence) {
            state.lived_us += passed_us;
        }
        state.heard_mono_us = state.heard_mono_us.max(heard_us);
    }

    /// The state was replaced by one that ends at this time.
    pub fn restored(&self, time_us: u64) {
        let mut state = self.state();
        state.leading = false;
        (state.last_us, state.lived_us) = (time_us, 0);
    }

    /// This node stamps from now on; everything of former leaders is applied. A group's very first
    /// leader starts at the wall clock.
    pub fn lead(&self) {
        let mut state = self.state();
        if self.seeded.has(SeededBug::LogTimeGoesBack) {
            state.last_us = 0;
        }
        let first = state.last_us == 0;
        state.anchor_us =
            if first { self.clock.wall_ms().saturating_mul(1_000) } else { self.reached(&state) };
        state.anchor_mono_us = self.clock.monotonic_us();
        state.leading = true;
    }

    /// This node no longer stamps. Times it gave to entries that were never committed are
    /// forgotten: what is applied ends at this time.
    pub fn follow(&self, applied_us: u64) {
        let mut state = self.state();
        state.leading = false;
        (state.last_us, state.lived_us) = (applied_us, 0);
    }

    /// The present log time on the leader; elsewhere that of the last entry.
    pub fn now_us(&self) -> u64 {
        let mut state = self.state();
        if state.leading { self.advance(&mut state).max(state.last_us) } else { state.last_us }
    }

    /// The present log time for a read, which decides nothing: on the leader as it would stamp an entry now; elsewhere
    /// what the leader's clock showed when it was last heard of.
    pub fn read_us(&self) -> u64 {
        let mut state = self.state();
        let now_us =
            if state.leading { self.advance(&mut state).max(state.last_us) } else { self.reached(&state) };
        let held_us = HELD_US_MAX.saturating_mul(self.speed);
        if !(now_us..=now_us.saturating_add(held_us)).contains(&state.read_us) {
            state.read_us = now_us;
        }
        state.read_us
    }

    /// How far log time has come where this node does not lead: the last entry's, and the leader's life since.
    fn reached(&self, state: &State) -> u64 {
        state.last_us.saturating_add(state.lived_us.saturating_mul(self.speed))
    }

    /// The time for the next entry, above that of every entry before it; and wall time.
    pub fn stamp(&self) -> (u64, u64) {
        let mut state = self.state();
        let time_us = self.advance(&mut state).max(state.last_us + 1);
        state.last_us = time_us;
        (time_us, self.clock.wall_ms())
    }

    /// Moves the anchor to now.
    fn advance(&self, state: &mut State) -> u64 {
        let mono_us = self.clock.monotonic_us();
        let passed_us = mono_us.saturating_sub(state.anchor_mono_us);
        let mut now_us = state.anchor_us.saturating_add(passed_us.saturating_mul(self.speed));
        if self.speed == 1 {
            let bound = passed_us.saturating_mul(CORRECTION_US_PER_S_MAX) / 1_000_000;
            if bound == 0 {
                // Too little has passed for a correction of a microsecond: keep the anchor, so
                // that frequent calls do not round every correction away.
                return now_us;
            }
            let wall_us = self.clock.wall_ms().saturating_mul(1_000);
            now_us = wall_us.clamp(now_us - bound, now_us.saturating_add(bound));
        }
        state.anchor_us = now_us;
        state.anchor_mono_us = mono_us;
        now_us
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::env::Clock;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicU64, Ordering};

    #[derive(Default)]
    struct Hand {
        mono_us: AtomicU64,
        wall_ms: AtomicU64,
    }

    impl Clock for Hand {
        fn monotonic_us(&self) -> u64 {
            self.mono_us.load(Ordering::Relaxed)
        }
        fn wall_ms(&self) -> u64 {
            self.wall_ms.load(Ordering::Relaxed)
        }
    }

    impl Hand {
        fn pass_us(&self, us: u64) {
            self.mono_us.fetch_add(us, Ordering::Relaxed);
            self.wall_ms.store(self.mono_us.load(Ordering::Relaxed) / 1_000 + 1_000_000, Ordering::Relaxed);
        }
    }

    fn clock(speed: u32) -> (Arc<Hand>, LogClock) {
        let hand = Arc::new(Hand::default());
        hand.pass_us(5_000_000);
        let clock = LogClock::new(Arc::clone(&hand) as SharedClock, speed, Seeded::default());
        (hand, clock)
    }

    #[test]
    fn the_first_leader_starts_at_the_wall_clock_and_stamps_grow() {
        let (hand, clock) = clock(1);
        clock.lead();
        let first = clock.stamp().0;
        assert_eq!(first, 1_005_000_000);
        assert_eq!(clock.stamp().0, first + 1);
        hand.pass_us(1_000);
        assert_eq!(clock.stamp().0, first + 1_000);
    }

    #[cfg(feature = "seeded-bugs")]
    #[test]
    fn a_leader_with_a_wall_clock_behind_goes_back_by_mistake() {
        let hand = Arc::new(Hand::default());
        hand.pass_us(5_000_000);
        let clock = Arc::clone(&hand) as SharedClock;
        let clock = LogClock::new(clock, 1, Seeded::with(SeededBug::LogTimeGoesBack));
        clock.applied(9_000_000_000);
        clock.lead();
        assert_eq!(clock.stamp().0, 1_005_000_000);
    }

    #[test]
    fn time_stands_still_without_a_leader() {
        let (hand, clock) = clock(100);
        clock.applied(7_000_000);
        hand.pass_us(2_000);
        assert_eq!(clock.now_us(), 7_000_000);
        clock.lead();
        assert_eq!(clock.now_us(), 7_000_000);
        hand.pass_us(2_000);
        assert_eq!(clock.now_us(), 7_200_000);
    }

    /// As a follower hears of its leader: each 100 ms.
    fn hear(hand: &Hand, clock: &LogClock, times: u64) {
        for _ in 0..times {
            hand.pass_us(100_000);
            clock.leader_lived(Duration::ZERO, Duration::from_millis(400));
        }
    }

    #[test]
    fn reads_of_a_follower_go_on_as_long_as_its_leader_lives() {
        for speed in [1, 60] {
            let (hand, clock) = clock(speed);
            clock.applied(7_000_000);
            hear(&hand, &clock, 90);
            let lived_us = 9_000_000 * u64::from(speed);
            assert_eq!(clock.read_us(), 7_000_000 + lived_us, "speed {speed}");
            assert_eq!(clock.now_us(), 7_000_000, "what is decided goes by the last entry");
            hand.pass_us(30_000_000);
            assert_eq!(clock.read_us(), 7_000_000 + lived_us, "nobody leads, for all that is known");
            hear(&hand, &clock, 11);
            let read_us = clock.read_us();
            assert_eq!(
                read_us,
                7_000_000 + lived_us + 1_000_000 * u64::from(speed),
                "the silence is no time"
            );
            // The next entry was stamped before the leader was last heard of.
            clock.applied(read_us - 4_000);
            assert_eq!(clock.read_us(), read_us, "a shown time does not go back");
            clock.applied(read_us + 3_000);
            assert_eq!(clock.read_us(), read_us + 3_000);
        }
    }

    #[test]
    fn a_new_leader_goes_on_from_the_last_sign_of_the_former_one() {
        let (hand, clock) = clock(1);
        clock.applied(1_002_000_000);
        hear(&hand, &clock, 80);
        assert_eq!(clock.read_us(), 1_010_000_000);
        hand.pass_us(3_000_000);
        clock.lead();
        assert_eq!(clock.read_us(), 1_010_000_000, "without a leader log time stood still");
        assert!((1_010_000_000..1_010_000_010).contains(&clock.stamp().0));
    }

    #[test]
    fn reads_follow_a_log_that_is_far_behind_what_was_shown() {
        let (hand, clock) = clock(1);
        clock.applied(5_000);
        clock.lead();
        hand.pass_us(HELD_US_MAX * 2);
        assert!(clock.read_us() > HELD_US_MAX);
        clock.follow(5_000);
        assert_eq!(clock.read_us(), 5_000, "it led alone and unheard");
    }

    #[test]
    fn applying_own_entries_does_not_slow_the_leader() {
        let (hand, clock) = clock(10);
        clock.lead();
        let stamp = clock.stamp().0;
        hand.pass_us(300);
        clock.applied(stamp);
        hand.pass_us(300);
        assert_eq!(clock.now_us(), stamp + 6_000);
    }

    #[test]
    fn a_wall_clock_an_hour_off_is_followed_slowly() {
        for (wall_ms, sign) in [(4_605_000u64, 1i64), (1_000, -1)] {
            let (hand, clock) = clock(1);
            clock.lead();
            let start = clock.stamp().0;
            for _ in 0..100_000 {
                hand.mono_us.fetch_add(100, Ordering::Relaxed);
                hand.wall_ms.store(wall_ms, Ordering::Relaxed);
                clock.now_us();
            }
            let passed = i64::try_from(clock.now_us() - start).unwrap();
            let off = (passed - 10_000_000) * sign;
            assert!((15_000..=20_000).contains(&off), "{off} us in 10 s");
        }
    }

    #[test]
    fn stamps_of_lost_entries_are_forgotten() {
        let (hand, clock) = clock(1_000);
        clock.applied(1_000);
        clock.lead();
        hand.pass_us(1_000);
        assert!(clock.stamp().0 > 1_000_000);
        clock.follow(1_000);
        clock.lead();
        assert_eq!(clock.stamp().0, 1_001);
    }
}

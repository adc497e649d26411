//! What an instance knows of the notifications of all instances, its own included. It shows when some were lost.

use std::collections::HashMap;
use std::time::Duration;
use tokio::time::Instant;

/// An instance that is silent for this long has stopped, or its notifications are being lost.
const SILENCE_MAX: Duration = Duration::from_secs(10);

/// How a notification relates to the former one of its sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    /// It is the next one.
    InOrder,
    /// Some were lost in between.
    AfterGap,
    /// The sender was not known, and neither was any other instance.
    FirstInstance,
    /// The sender was not known, but another instance was.
    FurtherInstance,
}

struct LastNotification {
    number: u64,
    heard_at: Instant,
}

#[derive(Default)]
pub(super) struct Instances {
    others: HashMap<String, LastNotification>,
    own_number: u64,
    /// When the first of this instance's notifications that have not come back was sent.
    unheard_since: Option<Instant>,
}

impl Instances {
    pub(super) fn has_others(&self) -> bool {
        !self.others.is_empty()
    }

    /// The number for a notification that this instance is about to send.
    pub(super) fn next_number(&mut self, now: Instant) -> u64 {
        self.unheard_since.get_or_insert(now);
        self.own_number += 1;
        self.own_number
    }

    pub(super) fn hear_own(&mut self) {
        self.unheard_since = None;
    }

    pub(super) fn hear(&mut self, sender: &str, number: u64, now: Instant) -> Arrival {
        let was_alone = self.others.is_empty();
        match self.others.insert(sender.to_owned(), LastNotification { number, heard_at: now }) {
            Some(former) if former.number + 1 == number => Arrival::InOrder,
            Some(_) => Arrival::AfterGap,
            None if was_alone => Arrival::FirstInstance,
            None => Arrival::FurtherInstance,
        }
    }

    pub(super) fn has_heard_all_since(&self, time: Instant) -> bool {
        self.others.values().all(|last| last.heard_at >= time)
    }

    /// Forgets the instances that have fallen silent. True if there was one.
    pub(super) fn forget_silent(&mut self, now: Instant) -> bool {
        let count = self.others.len();
        self.others.retain(|_, last| now - last.heard_at < SILENCE_MAX);
        self.others.len() < count
    }

    /// True once in each period in which none of this instance's own notifications has come back.
    pub(super) fn misses_own(&mut self, now: Instant) -> bool {
        self.unheard_since.take_if(|since| now - *since >= SILENCE_MAX).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_number_is_a_gap_of_its_sender_alone() {
        let (mut instances, now) = (Instances::default(), Instant::now());
        for (sender, number, arrival) in [
            ("a", 7, Arrival::FirstInstance),
            ("b", 1, Arrival::FurtherInstance),
            ("a", 8, Arrival::InOrder),
            ("a", 10, Arrival::AfterGap),
            ("b", 2, Arrival::InOrder),
            ("a", 11, Arrival::InOrder),
        ] {
            assert_eq!(instances.hear(sender, number, now), arrival, "{sender} {number}");
        }
    }

    #[test]
    fn a_silent_instance_is_forgotten_once() {
        let (mut instances, start) = (Instances::default(), Instant::now());
        instances.hear("silent", 1, start);
        instances.hear("alive", 1, start + SILENCE_MAX / 2);
        assert!(!instances.forget_silent(start + SILENCE_MAX / 2));
        assert!(instances.forget_silent(start + SILENCE_MAX));
        assert!(!instances.forget_silent(start + SILENCE_MAX));
        assert_eq!(instances.hear("silent", 2, start + SILENCE_MAX), Arrival::FurtherInstance);
    }

    #[test]
    fn lost_heartbeats_are_reported_for_as_long_as_the_loss_lasts() {
        let (mut instances, start) = (Instances::default(), Instant::now());
        let mut reported_at = Vec::new();
        for second in 0..60 {
            let now = start + Duration::from_secs(second);
            instances.next_number(now);
            if !(5..40).contains(&second) {
                instances.hear_own();
            }
            if instances.misses_own(now) {
                reported_at.push(second);
            }
        }
        assert_eq!(reported_at, [15, 26, 37]);
    }
}

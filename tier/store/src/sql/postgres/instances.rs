//! What an instance knows of the notifications of all instances, its own included. It shows when some were lost.

use super::notification::Notification;
use crate::signals::{GAP, LEAVING};
use std::collections::HashMap;
use std::time::Duration;
use tokio::time::Instant;

/// An instance that is silent for this long has stopped, or its notifications are being lost.
const SILENCE_MAX: Duration = Duration::from_secs(10);
/// A new instance sends its signals for this long without knowing of a listener. The others have replied by then.
const INTRODUCTION: Duration = Duration::from_secs(2);

/// What a notification calls for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Arrival {
    /// Whether earlier ones of its sender were missed.
    pub(super) is_after_gap: bool,
    /// Makes this instance known to a new sender at once. It reports a gap if this one has not been sending its signals.
    pub(super) reply: Option<&'static str>,
}

struct LastNotification {
    number: u64,
    heard_at: Instant,
    /// Whether its sender's last signal was [`LEAVING`].
    has_left: bool,
}

#[derive(Default)]
pub(super) struct Instances {
    others: HashMap<String, LastNotification>,
    own_number: u64,
    first_sent_at: Option<Instant>,
    /// When the first of this instance's notifications that have not come back was sent.
    unheard_since: Option<Instant>,
}

impl Instances {
    pub(super) fn may_have_listeners(&self, now: Instant) -> bool {
        !self.others.is_empty() || self.first_sent_at.is_none_or(|at| now - at < INTRODUCTION)
    }

    pub(super) fn has_sent_any(&self) -> bool {
        self.first_sent_at.is_some()
    }

    /// The number for a notification that this instance is about to send.
    pub(super) fn next_number(&mut self, now: Instant) -> u64 {
        self.first_sent_at.get_or_insert(now);
        self.unheard_since.get_or_insert(now);
        self.own_number += 1;
        self.own_number
    }

    pub(super) fn hear_own(&mut self) {
        self.unheard_since = None;
    }

    pub(super) fn hear(
        &mut self,
        Notification { sender, number, text }: &Notification,
        now: Instant,
    ) -> Arrival {
        let reply = if self.may_have_listeners(now) { "" } else { GAP };
        let former = self.others.get(*sender);
        let arrival = Arrival {
            is_after_gap: *number != former.map_or(0, |former| former.number) + 1,
            reply: former.is_none().then_some(reply),
        };
        let has_left = match text.split_whitespace().next_back() {
            Some(signal) => signal == LEAVING,
            None => former.is_some_and(|former| former.has_left),
        };
        self.others
            .insert((*sender).to_owned(), LastNotification { number: *number, heard_at: now, has_left });
        arrival
    }

    pub(super) fn has_heard_all_since(&self, time: Instant) -> bool {
        self.others.values().all(|last| last.heard_at >= time)
    }

    /// Forgets the instances that have fallen silent. True if one of them had not left in order.
    pub(super) fn forget_silent(&mut self, now: Instant) -> bool {
        let silent = self.others.extract_if(|_, last| now - last.heard_at >= SILENCE_MAX);
        silent.filter(|(_, last)| !last.has_left).count() > 0
    }

    /// True once in each period in which none of this instance's own notifications has come back.
    pub(super) fn misses_own(&mut self, now: Instant) -> bool {
        self.unheard_since.take_if(|since| now - *since >= SILENCE_MAX).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notification<'a>(sender: &'a str, number: u64, text: &str) -> Notification<'a> {
        Notification { sender, number, text: text.to_owned() }
    }

    #[test]
    fn a_missing_number_is_a_gap_of_its_sender_alone() {
        let (mut instances, now) = (Instances::default(), Instant::now());
        for (sender, number, is_after_gap, reply) in [
            ("a", 7, true, Some("")),
            ("b", 1, false, Some("")),
            ("a", 8, false, None),
            ("a", 10, true, None),
            ("b", 2, false, None),
            ("a", 11, false, None),
        ] {
            let arrival = instances.hear(&notification(sender, number, ""), now);
            assert_eq!(arrival, Arrival { is_after_gap, reply }, "{sender} {number}");
        }
    }

    #[test]
    fn an_instance_reports_a_gap_only_if_it_has_kept_signals_to_itself() {
        for (alone_for, reply) in [(INTRODUCTION / 2, ""), (INTRODUCTION, GAP)] {
            let (mut instances, start) = (Instances::default(), Instant::now());
            instances.next_number(start);
            let now = start + alone_for;
            assert_eq!(instances.may_have_listeners(now), reply != GAP);
            assert_eq!(instances.hear(&notification("first", 1, ""), now).reply, Some(reply));
            assert_eq!(instances.hear(&notification("second", 1, ""), now).reply, Some(""));
        }
    }

    #[test]
    fn a_silent_instance_is_a_gap_once_unless_it_has_left_in_order() {
        for (texts, is_gap) in [
            (&["thread:1"][..], true),
            (&["thread:1 leaving"], false),
            (&["leaving", ""], false),
            (&["leaving thread:1"], true),
            (&["leaving", "thread:1", ""], true),
        ] {
            let (mut instances, start) = (Instances::default(), Instant::now());
            for (number, text) in (1..).zip(texts) {
                instances.hear(&notification("silent", number, text), start);
            }
            instances.hear(&notification("alive", 1, ""), start + SILENCE_MAX / 2);
            assert!(!instances.forget_silent(start + SILENCE_MAX / 2));
            assert_eq!(instances.forget_silent(start + SILENCE_MAX), is_gap, "{texts:?}");
            assert!(!instances.forget_silent(start + SILENCE_MAX));
            assert!(instances.hear(&notification("silent", 9, ""), start + SILENCE_MAX).is_after_gap);
        }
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

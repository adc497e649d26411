//! Determines the time from which a response to an append renews the leader's lease in openraft.
//!
//! openraft finds an answer's append by the end of the log. An append without entries has the same end as the one
//! before it, so the answer to the earlier one is credited with the time of the later one. A very late answer would
//! renew the lease of a deposed leader. Here that error is kept within [`Timing::credit_error`], and reads take a lease
//! that is shorter by as much. An answer beyond it is passed on only in part; the answer to the later append brings the
//! rest.
//!
//! [`Timing::credit_error`]: crate::config::Timing::credit_error

use crate::type_config::types::LogId;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::time::Instant;

/// The appends of one stream that openraft counts as unanswered.
pub struct Credit {
    error_max: Duration,
    /// In order. Bounded as openraft's own list is, of which it is the mirror.
    unanswered: VecDeque<Taken>,
}

/// An append that was taken from openraft.
struct Taken {
    end: Option<LogId>,
    at: Instant,
}

/// The part of an answer that openraft may hear.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Credited {
    /// The follower's log matches up to this entry.
    Upto(Option<LogId>),
    /// No part.
    Nothing,
}

impl Credit {
    pub fn new(error_max: Duration) -> Self {
        Self { error_max, unanswered: VecDeque::new() }
    }

    /// Notes an append that ends with this entry.
    pub fn taken(&mut self, end: Option<LogId>, now: Instant) {
        self.unanswered.push_back(Taken { end, at: now });
    }

    /// Checks the answer to an append that was sent at `sent`.
    pub fn answered(&mut self, matching: Option<LogId>, sent: Instant) -> Credited {
        let mut covered = self.unanswered.iter().take_while(|taken| taken.end <= matching);
        let upto = match covered.find(|taken| taken.at > sent + self.error_max) {
            None => matching,
            Some(too_young) => match self.unanswered.iter().rfind(|taken| taken.end < too_young.end) {
                Some(earlier) => earlier.end,
                None => return Credited::Nothing,
            },
        };
        self.unanswered.retain(|taken| taken.end > upto);
        Credited::Upto(upto)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::golden::log_id;

    const ERROR_MAX: Duration = Duration::from_millis(100);
    const LATE: Duration = Duration::from_millis(101);

    fn end(index: u64) -> Option<LogId> {
        Some(log_id(1, index))
    }

    #[test]
    fn an_answer_within_the_error_is_passed_on() {
        let (start, mut credit) = (Instant::now(), Credit::new(ERROR_MAX));
        credit.taken(end(5), start);
        credit.taken(end(5), start + ERROR_MAX);
        credit.taken(end(6), start + LATE);
        assert_eq!(credit.answered(end(5), start), Credited::Upto(end(5)));
        assert_eq!(credit.answered(end(5), start + ERROR_MAX), Credited::Upto(end(5)));
        assert_eq!(credit.answered(end(6), start + LATE), Credited::Upto(end(6)));
        assert!(credit.unanswered.is_empty());
    }

    #[test]
    fn a_late_answer_waits_for_the_answer_to_the_empty_append_behind_it() {
        let (start, mut credit) = (Instant::now(), Credit::new(ERROR_MAX));
        credit.taken(end(5), start);
        credit.taken(end(5), start + LATE);
        assert_eq!(credit.answered(end(5), start), Credited::Nothing);
        assert_eq!(credit.answered(end(5), start + LATE), Credited::Upto(end(5)));
    }

    #[test]
    fn a_follower_whose_answers_are_all_late_makes_progress() {
        let (mut now, mut credit) = (Instant::now(), Credit::new(ERROR_MAX));
        credit.taken(end(1), now);
        credit.taken(end(1), now + LATE);
        assert_eq!(credit.answered(end(1), now), Credited::Nothing);
        for index in 2..9 {
            // Each entry travels with the empty append before it, and is followed by another one.
            now += LATE;
            credit.taken(end(index), now);
            credit.taken(end(index), now + LATE);
            assert_eq!(credit.answered(end(index), now), Credited::Upto(end(index - 1)));
            assert_eq!(credit.unanswered.len(), 2);
        }
    }
}

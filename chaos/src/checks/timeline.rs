//! The customers' view of a run, moment by moment: the steady state, and the cost of a fault.

use super::offer_gaps;
use crate::scenario::Steady;
use serde::Serialize;
use simulator::centre::{Timed, Trace};
use std::ops::Range;
use std::time::Duration;
use tokio::time::Instant;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    NoOffers,
    NoMessages,
    LateMessages,
    /// A node, a leader or an instance is missing, or a replica is far behind.
    NotWhole,
}

impl Cause {
    pub const ALL: [Self; 4] = [Self::NoOffers, Self::NoMessages, Self::LateMessages, Self::NotWhole];

    pub fn words(self) -> &'static str {
        match self {
            Self::NoOffers => "no offers",
            Self::NoMessages => "no messages",
            Self::LateMessages => "late messages",
            Self::NotWhole => "a member is missing",
        }
    }
}

/// A time in which the steady state did not hold.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trouble {
    pub cause: Cause,
    pub period: Range<Instant>,
}

/// The worst figures of a period. Those of messages are absent without a centre.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct Worst {
    pub without_offers: Duration,
    pub without_messages: Option<Duration>,
    pub message_delay: Option<Duration>,
    pub first_turn: Option<Duration>,
}

/// Each series of moments starts with `began`.
pub struct Timeline {
    pub began: Instant,
    /// The moment up to which it is complete. It stays where new customers stopped coming.
    pub now: Instant,
    /// By probe.
    pub offers: Vec<Vec<Instant>>,
    /// Arrivals at desks and customers; `None` without a centre.
    pub messages: Option<Vec<Instant>>,
    pub trace: Trace,
    pub not_whole: Vec<Range<Instant>>,
}

fn took(timed: &Timed) -> Duration {
    timed.until - timed.since
}

fn ending_from(times: &[Timed], from: Instant) -> &[Timed] {
    &times[times.partition_point(|timed| timed.until < from)..]
}

impl Timeline {
    pub fn new(began: Instant, probes: usize, has_centre: bool) -> Self {
        let (offers, messages) = (vec![vec![began]; probes], has_centre.then(|| vec![began]));
        Self { began, now: began, offers, messages, trace: Trace::default(), not_whole: Vec::new() }
    }

    /// Lets `extend` add to the trace, and notes the new arrivals.
    pub fn extend_trace(&mut self, extend: impl FnOnce(&mut Trace)) {
        let (delivered, first_turns) = (self.trace.delivered.len(), self.trace.first_turns.len());
        extend(&mut self.trace);
        let new = self.trace.delivered[delivered..].iter().chain(&self.trace.first_turns[first_turns..]);
        let mut arrivals: Vec<Instant> = new.map(|timed| timed.until).collect();
        arrivals.sort();
        self.messages.get_or_insert_default().extend(arrivals);
    }

    /// The gaps of a series that are over `most`, and end after `from`.
    fn gaps(&self, series: &[Instant], most: Duration, from: Instant) -> Vec<Range<Instant>> {
        let series = &series[..series.partition_point(|moment| *moment <= self.now)];
        let series = &series[series.partition_point(|moment| *moment < from).saturating_sub(1)..];
        let ends = series.iter().skip(1).chain([&self.now]);
        series
            .iter()
            .zip(ends)
            .map(|(start, end)| *start..*end)
            .filter(|gap| gap.end - gap.start > most)
            .collect()
    }

    /// The troubles that end at `from` or later, in the order of their starts.
    pub fn troubles(&self, steady: &Steady, from: Instant) -> Vec<Trouble> {
        let mut troubles = Vec::new();
        let mut add = |cause, periods: Vec<Range<Instant>>| {
            troubles.extend(periods.into_iter().map(|period| Trouble { cause, period }));
        };
        for offers in &self.offers {
            add(Cause::NoOffers, self.gaps(offers, steady.without_offers.0, from));
        }
        if let Some(messages) = &self.messages {
            add(Cause::NoMessages, self.gaps(messages, steady.without_messages.0, from));
        }
        let late =
            ending_from(&self.trace.delivered, from).iter().filter(|one| took(one) > steady.message_delay.0);
        add(Cause::LateMessages, late.map(|timed| timed.since..timed.until).collect());
        add(Cause::NotWhole, self.not_whole.iter().filter(|period| period.end >= from).cloned().collect());
        troubles.sort_by_key(|trouble| trouble.period.start);
        troubles
    }

    /// Whether the steady state has held for its time, all of it after `since`.
    pub fn is_steady(&self, steady: &Steady, since: Instant) -> bool {
        let has_begun = self.offers.iter().chain(&self.messages).all(|series| series.len() > 1);
        has_begun
            && since + steady.lasts.0 <= self.now
            && self.troubles(steady, self.now - steady.lasts.0).is_empty()
    }

    /// The gaps that are still open.
    pub fn present_gaps(&self) -> Worst {
        let open = |series: &Vec<Instant>| series.last().map_or(Duration::ZERO, |last| self.now - *last);
        let without_offers = self.offers.iter().map(open).max().unwrap_or_default();
        Worst { without_offers, without_messages: self.messages.as_ref().map(open), ..Worst::default() }
    }

    pub fn worst(&self, period: &Range<Instant>) -> Worst {
        let gap = |series: &Vec<Instant>| offer_gaps::longest(series, period.start, period.end);
        let slowest = |times: &[Timed]| {
            ending_from(times, period.start).iter().filter(|timed| timed.since < period.end).map(took).max()
        };
        Worst {
            without_offers: self.offers.iter().filter_map(gap).max().unwrap_or_default(),
            without_messages: self.messages.as_ref().and_then(gap),
            message_delay: slowest(&self.trace.delivered),
            first_turn: slowest(&self.trace.first_turns),
        }
    }

    /// The time from a fault's end until the steady state holds again. `None` if it does not before `limit`.
    pub fn recovery(&self, steady: &Steady, ended: Instant, limit: Instant) -> Option<Duration> {
        let mut calm_from = ended;
        for Trouble { period, .. } in self.troubles(steady, ended) {
            if period.start >= limit.min(calm_from + steady.lasts.0) {
                break;
            }
            calm_from = calm_from.max(period.end);
        }
        (calm_from < limit).then(|| calm_from - ended)
    }
}

/// Joins the periods, in the order of their starts, that have less than `calm` between them.
pub fn merged(periods: impl IntoIterator<Item = Range<Instant>>, calm: Duration) -> Vec<Range<Instant>> {
    let mut merged: Vec<Range<Instant>> = Vec::new();
    for period in periods {
        match merged.last_mut() {
            Some(last) if period.start < last.end + calm => last.end = last.end.max(period.end),
            _ => merged.push(period),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Span;

    const SECOND: Duration = Duration::from_secs(1);

    /// A minute with two probes and a message each second. The second probe has no offers in `outage`.
    fn minute(outage: Range<u32>, late: &[Range<u32>]) -> (Timeline, impl Fn(u32) -> Instant + use<>) {
        let began = Instant::now();
        let at = move |second: u32| began + SECOND * second;
        let mut timeline = Timeline::new(began, 2, true);
        timeline.now = at(60);
        timeline.offers[0].extend((1..=60).map(at));
        timeline.offers[1].extend((1..=60).filter(|second| !outage.contains(second)).map(at));
        let mut delivered: Vec<Timed> =
            (1..=60).map(|second| Timed { since: at(second), until: at(second) }).collect();
        delivered.extend(late.iter().map(|wait| Timed { since: at(wait.start), until: at(wait.end) }));
        delivered.sort_by_key(|timed| timed.until);
        timeline.extend_trace(|trace| trace.delivered = delivered);
        (timeline, at)
    }

    #[test]
    fn recovery_ends_with_the_last_trouble_before_a_calm() {
        // The fault ends at 20, and a calm is 5 s.
        for (what, outage, late, recovery_s) in [
            ("nothing was noticed", 0..0, &[][..], Some(0)),
            ("it recovered during the fault", 11..14, &[], Some(0)),
            ("offers come back later", 11..23, &[], Some(3)),
            ("a late message follows soon", 11..23, &[26..30, 40..44], Some(10)),
            ("offers never come back", 11..99, &[], None),
        ] {
            let (timeline, at) = minute(outage, late);
            let recovery = timeline.recovery(&Steady::default(), at(20), at(60));
            assert_eq!(recovery, recovery_s.map(|seconds| SECOND * seconds), "{what}");
        }
    }

    #[test]
    fn one_probe_or_one_message_decides_the_worst() {
        let (timeline, at) = minute(11..23, &[12..19, 40..50]);
        let worst = timeline.worst(&(at(10)..at(30)));
        let figures = (worst.without_offers, worst.without_messages, worst.message_delay);
        assert_eq!(figures, (SECOND * 13, Some(SECOND), Some(SECOND * 7)));
    }

    #[test]
    fn the_state_is_steady_after_a_whole_calm() {
        let steady = Steady::default();
        for (what, outage, since_s, is_steady) in [
            ("calm", 11..50, 20, true),
            ("trouble 3 s ago", 11..57, 20, false),
            ("trouble now", 58..99, 20, false),
            ("the fault ended 3 s ago", 0..0, 57, false),
        ] {
            let (timeline, at) = minute(outage, &[]);
            assert_eq!(timeline.is_steady(&steady, at(since_s)), is_steady, "{what}");
        }
        let (mut timeline, at) = minute(0..0, &[]);
        timeline.not_whole.push(at(58)..at(59));
        assert!(!timeline.is_steady(&steady, at(0)));
    }

    #[test]
    fn the_state_is_not_steady_before_each_probe_has_had_an_offer() {
        let patient = Steady { without_offers: Span::seconds(99), ..Steady::default() };
        for (outage, is_steady) in [(0..99, false), (2..99, true)] {
            let (timeline, at) = minute(outage, &[]);
            assert_eq!(timeline.is_steady(&patient, at(0)), is_steady);
        }
    }
}

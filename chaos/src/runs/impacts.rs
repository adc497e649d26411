//! Computes the impact of each fault and the series of the timeline.

use super::installation::Installation;
use super::runner::RunLog;
use crate::checks::alerts::{Activity, Prometheus, State};
use crate::checks::timeline::{self, Cause, Timeline};
use crate::reports::verdict::{Alert, Impact, Response, Sample, Trouble};
use crate::scenario::Plan;
use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;
use tokio::time::Instant;

const SAMPLES_MAX: f64 = 400.0;
/// Troubles that are this close are drawn as one.
const CLOSE: Duration = Duration::from_millis(100);

pub struct Evidence<'a> {
    pub plan: &'a Plan,
    pub installation: &'a Installation,
    pub run_log: &'a RunLog<'a>,
    pub timeline: &'a Timeline,
    pub prometheus: Option<&'a Prometheus>,
    pub activity: &'a [Activity],
}

/// A fault, or a disturbance that a watch has noticed.
struct Episode<'a> {
    title: String,
    period: Range<Instant>,
    /// Recovery counts from here.
    recovers_from: Instant,
    /// The alerts that should notice it, and the time that they had.
    alerts: &'a [String],
    in_force: Duration,
}

impl Evidence<'_> {
    fn seconds(&self, moment: Instant) -> f64 {
        let zero = self.run_log.zero;
        rounded(moment - zero) - rounded(zero - moment)
    }

    fn episodes(&self) -> Vec<Episode<'_>> {
        if let Installation::Watched = self.installation {
            let troubles = self.timeline.troubles(&self.plan.steady, self.run_log.zero);
            let periods = troubles.into_iter().map(|trouble| trouble.period);
            let episode = |period: Range<Instant>| Episode {
                title: format!("disturbance at {:.0} s", self.seconds(period.start)),
                recovers_from: period.start,
                period,
                alerts: &[],
                in_force: Duration::ZERO,
            };
            return timeline::merged(periods, self.plan.steady.lasts.0).into_iter().map(episode).collect();
        }
        // Faults that overlap are recovered from together.
        let periods = self.run_log.injected.iter().map(|injected| injected.began..injected.ended);
        let together = timeline::merged(periods, Duration::ZERO);
        let last_end = |ended: Instant| together.iter().map(|period| period.end).find(|end| *end >= ended);
        let episodes = self.run_log.injected.iter().map(|injected| Episode {
            title: injected.fault.to_string(),
            period: injected.began..injected.ended,
            recovers_from: last_end(injected.ended).unwrap_or(injected.ended),
            alerts: if self.installation.times(injected.fault) { &injected.fault.alerts } else { &[] },
            in_force: injected.in_force.end - injected.in_force.start,
        });
        episodes.collect()
    }

    pub fn impacts(&self) -> Vec<Impact> {
        let episodes = self.episodes();
        let impact = |episode: &Episode| {
            let over = episode.period.end.max(episode.recovers_from);
            let later = episodes.iter().map(|other| other.period.start).filter(|start| *start >= over);
            let felt = episode.period.start..later.min().unwrap_or(self.timeline.now);
            let worst = self.timeline.worst(&felt);
            Impact {
                fault: episode.title.clone(),
                began_s: self.seconds(episode.period.start),
                ended_s: self.seconds(episode.period.end),
                without_offers_s: rounded(worst.without_offers),
                without_messages_s: worst.without_messages.map(rounded),
                message_delay_s: worst.message_delay.map(rounded),
                first_turn_s: worst.first_turn.map(rounded),
                recovery_s: self
                    .timeline
                    .recovery(&self.plan.steady, episode.recovers_from, felt.end)
                    .map(rounded),
                alerts: self.responses(episode, &felt),
            }
        };
        episodes.iter().map(impact).collect()
    }

    /// Of the alerts that should have noticed an episode, and those that started with it.
    fn responses(&self, episode: &Episode, felt: &Range<Instant>) -> Vec<Response> {
        let Some(prometheus) = self.prometheus else { return Vec::new() };
        let mut states: BTreeMap<&String, State> =
            episode.alerts.iter().map(|alert| (alert, State::Silent)).collect();
        for Activity { alert, state, period } in self.activity {
            let overlaps = period.start < felt.end && period.end > felt.start;
            if felt.contains(&period.start) || overlaps && episode.alerts.contains(alert) {
                let highest = states.entry(alert).or_insert(*state);
                *highest = (*highest).max(*state);
            }
        }
        let response = |(alert, state): (&String, State)| {
            let rule = prometheus.rules.get(alert).filter(|_| episode.alerts.contains(alert));
            Response {
                alert: alert.clone(),
                state,
                owed: rule.map_or(State::Silent, |rule| rule.owed(episode.in_force)),
            }
        };
        states.into_iter().map(response).collect()
    }

    /// The time line starts with the steady state's calm.
    fn start(&self) -> Instant {
        self.timeline.began.max(self.run_log.zero - self.plan.steady.lasts.0)
    }

    pub fn troubles(&self) -> Vec<Trouble> {
        let all = self.timeline.troubles(&self.plan.steady, self.run_log.zero);
        let of_cause = |cause| {
            let periods =
                all.iter().filter(|trouble| trouble.cause == cause).map(|trouble| trouble.period.clone());
            let trouble = move |period: Range<Instant>| Trouble {
                cause,
                began_s: self.seconds(period.start),
                ended_s: self.seconds(period.end),
            };
            timeline::merged(periods, CLOSE).into_iter().map(trouble)
        };
        Cause::ALL.into_iter().flat_map(of_cause).collect()
    }

    pub fn alerts(&self) -> Vec<Alert> {
        let alert = |Activity { alert, state, period }: &Activity| Alert {
            alert: alert.clone(),
            state: *state,
            began_s: self.seconds(period.start),
            ended_s: self.seconds(period.end),
        };
        self.activity.iter().filter(|activity| activity.period.end > self.run_log.zero).map(alert).collect()
    }

    pub fn samples(&self) -> Vec<Sample> {
        let (start, Timeline { now, offers, messages, trace, .. }) = (self.start(), self.timeline);
        let whole_s = (*now - start).as_secs_f64();
        let step_s = (whole_s / SAMPLES_MAX).ceil().max(1.0);
        let sample = |index: u32| {
            let [from, to] = [index, index + 1].map(|count| start + Duration::from_secs_f64(step_s) * count);
            let before = |series: &[Instant], moment| series.partition_point(|one| *one < moment);
            let rate = |series: &Vec<Instant>| (before(series, to) - before(series, from)) as f64 / step_s;
            let [first, last] =
                [from, to].map(|moment| trace.delivered.partition_point(|timed| timed.until < moment));
            Sample {
                began_s: self.seconds(from),
                ended_s: self.seconds(to),
                offers_per_s: offers.iter().map(rate).sum(),
                messages_per_s: messages.as_ref().map(rate),
                message_delay_s: trace.delivered[first..last]
                    .iter()
                    .map(|one| one.until - one.since)
                    .max()
                    .map(rounded),
            }
        };
        (0..(whole_s / step_s) as u32).map(sample).collect()
    }
}

/// In seconds, to the millisecond.
fn rounded(duration: Duration) -> f64 {
    duration.as_millis() as f64 / 1_000.0
}

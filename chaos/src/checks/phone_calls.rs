//! Judges the phone calls of a run: none is dropped, their audio returns in time, and their recordings are whole.

use crate::scenario::{Bounds, Span};
use audio::FRAME_TIME;
use std::time::Duration;
use tokio::time::Instant;

/// The numbers of a phone's frames start again after so many, which is 200 seconds.
pub const FRAME_NUMBERS: u32 = 10_000;

/// What a phone has heard of the other side of its call.
#[derive(Debug, Clone, Copy, Default)]
pub struct Hearing {
    pub total: Duration,
    longest_gap: Duration,
    last_at: Option<Instant>,
    last_number: Option<u32>,
    lost_packets: u64,
}

impl Hearing {
    pub fn note_frame(&mut self, number: u32, now: Instant) {
        let step = self.last_number.map_or(1, |last| (number + FRAME_NUMBERS - last) % FRAME_NUMBERS);
        // A server repeats a frame to hide a gap, and one that wakes from a freeze sends old ones.
        if step == 0 || step > FRAME_NUMBERS / 2 {
            return;
        }
        *self = self.until(now);
        self.total += FRAME_TIME;
        self.lost_packets += u64::from(step - 1);
        self.last_number = Some(number);
        self.last_at = Some(now);
    }

    /// Includes a gap that has not ended.
    pub fn until(self, now: Instant) -> Self {
        let gap = self.last_at.map(|at| now - at).unwrap_or_default();
        Self { longest_gap: self.longest_gap.max(gap), ..self }
    }
}

#[derive(Debug, Clone, Default)]
pub struct Outcome {
    pub calls: usize,
    pub hearing: Vec<Hearing>,
    /// The phones that were hung up during the run.
    pub dropped: usize,
    /// The agents' phones that stayed connected after their callers had hung up.
    pub stuck: usize,
    /// The lengths of the finished recordings.
    pub recordings: Vec<Duration>,
}

impl Outcome {
    pub fn without_audio(&self) -> Duration {
        self.hearing.iter().map(|hearing| hearing.longest_gap).max().unwrap_or_default()
    }

    pub fn lost_packets(&self) -> u64 {
        self.hearing.iter().map(|hearing| hearing.lost_packets).sum()
    }

    pub fn heard_packets(&self) -> u128 {
        self.hearing.iter().map(|hearing| hearing.total.as_millis() / FRAME_TIME.as_millis()).sum()
    }

    /// The shortest recording should have as much as every phone has heard.
    pub fn recording_loss(&self) -> Duration {
        let heard = self.hearing.iter().map(|hearing| hearing.total).min().unwrap_or_default();
        heard.saturating_sub(self.recordings.iter().copied().min().unwrap_or_default())
    }

    pub fn findings(&self, bounds: &Bounds) -> Vec<String> {
        let mut findings = Vec::new();
        for (count, words) in [
            (self.dropped, "phones that were hung up"),
            (self.stuck, "agents who stayed connected after the caller had hung up"),
            (self.calls - self.recordings.len(), "calls without a finished recording"),
        ] {
            findings.extend((count > 0).then(|| format!("{words}: {count}")));
        }
        for (key, figure, bound) in [
            ("without_audio", self.without_audio(), bounds.without_audio),
            ("recording_loss", self.recording_loss(), bounds.recording_loss),
        ] {
            let exceeded = bound.filter(|Span(most)| figure > *most);
            findings.extend(
                exceeded.map(|bound| format!("{key} is {:.1} s, over {bound}", figure.as_secs_f64())),
            );
        }
        if let Some(most) = bounds.lost_packets.filter(|most| self.lost_packets() > *most) {
            findings.push(format!("lost_packets is {}, over {most}", self.lost_packets()));
        }
        findings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_skipped_numbers_are_lost_packets() {
        let mut hearing = Hearing::default();
        for number in [9_997, 9_998, 9_998, 1, 9_990, 2] {
            hearing.note_frame(number, Instant::now());
        }
        let outcome = Outcome { hearing: vec![hearing], ..Outcome::default() };
        let findings = |most| outcome.findings(&Bounds { lost_packets: Some(most), ..Bounds::default() });
        assert_eq!(outcome.heard_packets(), 4);
        assert_eq!(findings(1), ["lost_packets is 2, over 1"]);
        assert!(findings(2).is_empty());
    }

    #[test]
    fn lasting_silence_a_short_recording_and_a_dropped_phone_are_findings() {
        let start = Instant::now();
        let mut hearing = Hearing::default();
        (1..=500).for_each(|frame| hearing.note_frame(frame, start + FRAME_TIME * frame));
        let outcome = |ended_s, recorded_s| Outcome {
            calls: 1,
            hearing: vec![hearing.until(start + Duration::from_secs(ended_s))],
            recordings: vec![Duration::from_secs(recorded_s)],
            ..Outcome::default()
        };
        let bounds = Bounds {
            without_audio: Some(Span::seconds(3)),
            recording_loss: Some(Span::seconds(5)),
            ..Bounds::default()
        };
        assert!(outcome(13, 5).findings(&bounds).is_empty());
        assert_eq!(
            Outcome { dropped: 1, ..outcome(14, 4) }.findings(&bounds),
            [
                "phones that were hung up: 1",
                "without_audio is 4.0 s, over 3s",
                "recording_loss is 6.0 s, over 5s"
            ]
        );
    }
}

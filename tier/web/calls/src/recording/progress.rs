//! Decides when a call's announcement plays, when the call is recorded, and what its desk shows.

use super::rule::Rule;
use super::status::Change;
use crate::prompts::Speech;
use crate::situation::Situation;
use messages::encryption::random;
use messages::voice::recordings::live::Status;
use std::time::Duration;
use tokio::time::Instant;

/// The longest time for which the talk waits for the rule. If it is read later, the announcement comes then.
const RULE_WAIT_MAX: Duration = Duration::from_secs(2);
/// The time that an announcement may take beyond twice its length. It starts again if the call moves.
const ANNOUNCEMENT_SLACK: Duration = Duration::from_secs(10);
/// The upper half of the id of a call's track. A successor tells its chunks from a voicemail's by it.
const CALL_MARK: u64 = 0x4341_4c4c;

/// The audio that one room records without a break.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Track {
    pub id: u64,
    pub is_paused: bool,
}

impl Track {
    fn new_id() -> u64 {
        (CALL_MARK << 32) | u64::from(u32::from_le_bytes(random()))
    }

    pub(super) fn is_of_call(id: u64) -> bool {
        id >> 32 == CALL_MARK
    }
}

#[derive(Default)]
enum Phase {
    #[default]
    Idle,
    /// The talk could start, but the rule is not read yet.
    AwaitingRule {
        until: Instant,
    },
    Announcing {
        speech: Speech,
        until: Instant,
    },
    Recording {
        track: u64,
    },
    /// The call was recorded, and is now in a queue that is not.
    Stopped,
    /// Nothing more is recorded, for this reason.
    Failed(Status),
}

#[derive(Default)]
pub(super) struct Progress {
    phase: Phase,
    /// `None` before the first situation.
    room_generation: Option<u32>,
    stored_status: Status,
    /// What the media server records.
    confirmed: Option<Track>,
    is_open: bool,
    can_talk: bool,
    /// A talk that is under way is not interrupted just to read the rule.
    may_await_rule: bool,
}

impl Progress {
    pub(super) fn follow(&mut self, situation: &Situation) {
        self.stored_status = situation.call_state.call.recording;
        self.is_open = situation.call_state.is_open;
        self.can_talk = self.is_open && situation.is_customer_listening && situation.has_agent;
        match (self.room_generation.replace(situation.room_generation), &mut self.phase) {
            (None, _) => {
                self.may_await_rule = situation.call_state.call.answered_at.is_none();
                self.phase = self.inherited_phase();
            }
            (Some(former), Phase::Recording { track }) if former != situation.room_generation => {
                *track = Track::new_id();
            }
            _ => {}
        }
    }

    /// The phase in which a predecessor has left the call.
    fn inherited_phase(&self) -> Phase {
        if let Some(track) = self.confirmed {
            return Phase::Recording { track: track.id };
        }
        match self.stored_status {
            Status::Off | Status::Announcing => Phase::Idle,
            Status::Recording | Status::Pausing | Status::Paused | Status::Resuming => {
                Phase::Recording { track: Track::new_id() }
            }
            Status::Stopped => Phase::Stopped,
            Status::NoAnnouncement | Status::StorageFull | Status::TooLong => {
                Phase::Failed(self.stored_status)
            }
        }
    }

    /// Follows the rule for the call's present queue, which is `None` while it is being read.
    pub(super) fn apply(&mut self, rule: Option<&Rule>) {
        let next = match (&self.phase, rule) {
            (Phase::Recording { .. }, Some(Rule::NotRecorded)) => Phase::Stopped,
            _ if !self.can_talk => return,
            (Phase::Idle, None) if self.may_await_rule => {
                Phase::AwaitingRule { until: Instant::now() + RULE_WAIT_MAX }
            }
            (Phase::Idle | Phase::AwaitingRule { .. }, Some(rule)) => first_phase(rule),
            (Phase::Stopped, Some(Rule::Recorded { .. })) => Phase::Recording { track: Track::new_id() },
            _ => return,
        };
        self.may_await_rule = false;
        self.phase = next;
    }

    pub(super) fn confirm(&mut self, track: Option<Track>) {
        self.confirmed = track.filter(|track| Track::is_of_call(track.id));
    }

    pub(super) fn note_played(&mut self, playback: u64) {
        if self.announcement().is_some_and(|speech| speech.playback.id == playback) {
            self.phase = Phase::Recording { track: Track::new_id() };
        }
    }

    pub(super) fn deadline(&self) -> Option<Instant> {
        match self.phase {
            Phase::AwaitingRule { until } | Phase::Announcing { until, .. } => Some(until),
            _ => None,
        }
    }

    pub(super) fn time_out(&mut self) {
        match self.phase {
            Phase::AwaitingRule { .. } => self.phase = Phase::Idle,
            Phase::Announcing { .. } => self.phase = Phase::Failed(Status::NoAnnouncement),
            _ => {}
        }
    }

    pub(super) fn stop_at_limit(&mut self) {
        self.phase = Phase::Failed(Status::TooLong);
    }

    pub(super) fn announcement(&self) -> Option<&Speech> {
        match &self.phase {
            Phase::Announcing { speech, .. } => Some(speech),
            _ => None,
        }
    }

    pub(super) fn delays_join(&self) -> bool {
        self.deadline().is_some()
    }

    pub(super) fn is_informed(&self) -> bool {
        self.room_generation.is_some()
    }

    pub(super) fn has_recorded(&self) -> bool {
        matches!(self.phase, Phase::Recording { .. } | Phase::Stopped | Phase::Failed(Status::TooLong))
    }

    /// What the media server should record.
    pub(super) fn track(&self) -> Option<Track> {
        let is_paused = matches!(self.stored_status, Status::Pausing | Status::Paused);
        match self.phase {
            _ if !self.is_informed() => self.confirmed,
            Phase::Recording { track } => Some(Track { id: track, is_paused }),
            _ => None,
        }
    }

    /// The desk is told only what the media server has confirmed.
    pub(super) fn status_change(&self) -> Option<Change> {
        if !self.is_open || self.confirmed != self.track() {
            return None;
        }
        let status = match self.phase {
            Phase::Idle | Phase::AwaitingRule { .. } => Status::Off,
            Phase::Announcing { .. } => Status::Announcing,
            Phase::Recording { .. } if self.confirmed?.is_paused => Status::Paused,
            Phase::Recording { .. } => Status::Recording,
            Phase::Stopped => Status::Stopped,
            Phase::Failed(reason) => reason,
        };
        (status != self.stored_status).then_some(Change { from: self.stored_status, to: status })
    }
}

fn first_phase(rule: &Rule) -> Phase {
    match rule {
        Rule::NotRecorded | Rule::NoQueue => Phase::Idle,
        Rule::Impossible(reason) => Phase::Failed(*reason),
        Rule::Recorded { announcement: clip, .. } => Phase::Announcing {
            speech: Speech::of(vec![clip.clone()], false),
            until: Instant::now() + 2 * clip.duration() + ANNOUNCEMENT_SLACK,
        },
    }
}

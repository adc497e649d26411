//! Notices a phone whose audio does not arrive, and collects the quality of the customer's and each agent's network.

use super::{Member, Members, Plan};
use crate::Metrics;
use crate::log::Entry;
use crate::shared::Shared;
use audio::room::ParticipantId;
use media::{Measurement, MissingAudio};
use messages::voice::calls::{AudioProblem, AudioQuality, AudioSide};
use outside::{Cause, Fault, Trace};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;

/// The media server has waited a second already.
const MISSING_MAX: Duration = Duration::from_secs(4);
/// The same for a phone that sends nothing while nobody speaks.
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// After so many calls in a row without any audio from the customer, the fault is the line's.
const CALLS_WITHOUT_AUDIO_MAX: u32 = 3;

#[derive(Default)]
pub(super) struct AudioCheck {
    /// The agent of each participant that was the customer's or an agent's. It is empty for the customer.
    agents: BTreeMap<ParticipantId, String>,
    /// By the same agents. One may have had several phones, and several media servers.
    sides: BTreeMap<String, AudioQuality>,
    has_heard_customer: bool,
}

impl AudioCheck {
    /// Returns the side whose audio is missing now. Each phone gets one entry in the line's log.
    pub(super) fn review(&mut self, shared: &Shared, plan: &Plan, members: &mut Members) -> AudioSide {
        let mut side_without_audio = AudioSide::None;
        for (party, member) in &mut members.by_party {
            let side = match Some(*party) {
                party if party == plan.customer => AudioSide::Customer,
                party if party == plan.agent => AudioSide::Agent,
                _ => AudioSide::None,
            };
            let is_answered = plan.answered.contains(party);
            if side != AudioSide::None && is_answered {
                let agent = if side == AudioSide::Agent { plan.agent_id.as_str() } else { "" };
                self.agents.entry(member.id).or_insert_with(|| agent.to_owned());
            }
            if side == AudioSide::Customer && member.has_sent_audio {
                self.note_customer_heard(shared);
            }
            let Some(cause) = overdue_cause(member, is_answered) else { continue };
            if side_without_audio == AudioSide::None {
                side_without_audio = side;
            }
            if !std::mem::replace(&mut member.was_missed, true) {
                self.note_problem(shared, member.id, side, cause);
            }
        }
        side_without_audio
    }

    fn note_customer_heard(&mut self, shared: &Shared) {
        let is_first_time = !std::mem::replace(&mut self.has_heard_customer, true);
        if is_first_time && shared.calls_without_audio.swap(0, Ordering::Relaxed) >= CALLS_WITHOUT_AUDIO_MAX {
            shared.log(Entry::success());
        }
    }

    fn note_problem(&mut self, shared: &Shared, id: ParticipantId, side: AudioSide, missing: MissingAudio) {
        let is_line_at_fault = side == AudioSide::Customer
            && !self.has_heard_customer
            && shared.calls_without_audio.fetch_add(1, Ordering::Relaxed) >= CALLS_WITHOUT_AUDIO_MAX - 1;
        let cause = if is_line_at_fault { Cause::LineWithoutAudio } else { Cause::MissingAudio };
        shared.log(Entry::failure(fault(cause, side, missing)));
        shared.tier.state::<Metrics>().missing_audio(side);
        if let Some(quality) = self.side_of(id) {
            quality.problem = match missing {
                MissingAudio::NeverArrived => AudioProblem::NeverArrived,
                MissingAudio::Stopped | MissingAudio::Pause => AudioProblem::Stopped,
                MissingAudio::OtherAddress(_) => AudioProblem::OtherAddress,
                MissingAudio::WrongKey => AudioProblem::WrongKey,
            };
        }
    }

    fn side_of(&mut self, id: ParticipantId) -> Option<&mut AudioQuality> {
        let agent = self.agents.get(&id)?;
        let new_side = || AudioQuality { agent: agent.clone(), ..AudioQuality::default() };
        Some(self.sides.entry(agent.clone()).or_insert_with(new_side))
    }

    pub(super) fn add(&mut self, id: ParticipantId, measurement: Measurement) {
        let Some(quality) = self.side_of(id) else { return };
        // Means cannot be added, so those of the longest connection stand for all.
        if measurement.sent >= quality.sent {
            quality.jitter_ms = (measurement.received > 0).then_some(measurement.jitter_ms);
            quality.round_trip_ms = measurement.round_trip_ms;
        }
        quality.received += measurement.received;
        quality.lost += measurement.lost;
        quality.sent += measurement.sent;
        if let Some(lost) = measurement.sent_lost {
            *quality.sent_lost.get_or_insert(0) += lost;
        }
    }

    /// The customer comes first.
    pub(super) fn into_sides(self) -> Vec<AudioQuality> {
        self.sides.into_values().collect()
    }
}

/// A phone need send no audio before it has answered, or while it has put us on hold. A browser watches its own.
fn overdue_cause(member: &mut Member, is_answered: bool) -> Option<MissingAudio> {
    let is_expected = member.remote()?.receives && is_answered;
    let (cause, since) = member.missing_audio.as_mut()?;
    if !is_expected {
        *since = Instant::now();
    }
    let time_max = if *cause == MissingAudio::Pause { PAUSE_MAX } else { MISSING_MAX };
    (since.elapsed() >= time_max).then_some(*cause)
}

fn fault(cause: Cause, side: AudioSide, missing: MissingAudio) -> Fault {
    let sender = match side {
        AudioSide::Customer => "the customer",
        AudioSide::Agent => "the agent's phone",
        AudioSide::None => "a consulted phone",
    };
    match missing {
        MissingAudio::NeverArrived => cause.with(format!("no audio has arrived from {sender}")),
        MissingAudio::Stopped | MissingAudio::Pause => {
            cause.with(format!("the audio of {sender} has stopped"))
        }
        MissingAudio::WrongKey => cause.with(format!("the audio of {sender} does not match its SRTP key")),
        MissingAudio::OtherAddress(address @ SocketAddr::V4(_)) => cause
            .with(format!("the audio of {sender} comes from {address} instead of the address in its SDP")),
        // The log would take it for a phone number in the detail, and remove it.
        MissingAudio::OtherAddress(address) => cause
            .with(format!("the audio of {sender} comes from another address than the one in its SDP"))
            .traced(Trace::default().with_code(&address.ip().to_string())),
    }
}

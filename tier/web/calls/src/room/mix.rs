//! Composes a room's settings from the call's plan and from what its flow, queue and recorder want.

use super::{Members, Plan};
use crate::browser::is_browser;
use crate::prompts::Speech;
use crate::{queue_audio, recording, spoken};
use audio::Clip;
use audio::room::{Listening, Recording, Settings, Sound};
use std::time::Duration;
use voice::Party;

/// After so long without a browser's audio, those who talk with it hear music. A page reloads faster.
const DEAD_AIR_MAX: Duration = Duration::from_secs(3);

pub(super) struct Mix<'a> {
    pub(super) plan: &'a Plan,
    pub(super) members: &'a Members,
    pub(super) flow: spoken::Wanted,
    pub(super) queue: queue_audio::Wanted,
    pub(super) recorder: recording::Wanted,
}

impl Mix<'_> {
    pub(super) fn settings(&self) -> Settings {
        let members = self.members.by_party.iter();
        let participants = members.map(|(party, member)| (member.id, self.listening(*party))).collect();
        Settings { participants, recording: self.recording() }
    }

    /// All clips that the settings may name.
    pub(super) fn clips(&self) -> Vec<Clip> {
        let speeches = [&self.recorder.announcement, &self.flow.speech, &self.queue.speech];
        let clips = speeches.into_iter().flatten().flat_map(|speech| &speech.clips);
        clips.chain(&self.queue.clips).cloned().collect()
    }

    fn listening(&self, listener: Party) -> Listening {
        if !self.plan.answered.contains(&listener) {
            return Listening::default();
        }
        let speakers = self.plan.heard_by(listener);
        let speakers =
            speakers.filter(|speaker| self.is_audible(*speaker) && !self.must_wait(listener, *speaker));
        Listening {
            hears: speakers.filter_map(|speaker| self.members.id_of(speaker)).collect(),
            prompt: self.speech(listener).map(|speech| speech.playback.clone()),
            music: self.music(listener),
            is_secret: self.is_customer(listener) && self.flow.is_secret,
        }
    }

    fn is_customer(&self, party: Party) -> bool {
        self.plan.customer == Some(party)
    }

    /// Before an answer, only a network's early media is heard, and never a browser's microphone.
    fn is_audible(&self, speaker: Party) -> bool {
        let member = self.members.by_party.get(&speaker);
        self.plan.answered.contains(&speaker)
            || member.is_some_and(|member| member.has_address() && member.has_sent_audio)
    }

    fn missing_audio_for(&self, speaker: Party) -> Option<Duration> {
        Some(self.members.by_party.get(&speaker)?.missing_audio?.1.elapsed())
    }

    /// We play the ringing whenever the network plays nothing (RFC 3960, section 3.2).
    fn rings_silently(&self, speaker: Party) -> bool {
        let has_stopped = !self.plan.answered.contains(&speaker) && self.missing_audio_for(speaker).is_some();
        has_stopped || !self.is_audible(speaker)
    }

    /// A SIP phone may only be muted when it sends nothing, but a browser then still sends silence.
    fn has_dropped_out(&self, speaker: Party) -> bool {
        let is_talking_browser = is_browser(speaker) && self.plan.answered.contains(&speaker);
        is_talking_browser && self.missing_audio_for(speaker) >= Some(DEAD_AIR_MAX)
    }

    /// Nobody talks with the customer before the announcement of the recording has ended.
    fn must_wait(&self, listener: Party, speaker: Party) -> bool {
        let is_talk = self.plan.answered.contains(&speaker) && !self.plan.is_ending;
        self.recorder.delays_join && is_talk && (self.is_customer(listener) || self.is_customer(speaker))
    }

    fn is_alone(&self, listener: Party) -> bool {
        self.plan.heard_by(listener).next().is_none()
    }

    fn hears_queue(&self, customer: Party) -> bool {
        self.is_alone(customer) && !self.flow.is_quiet && !self.plan.is_ending
    }

    fn speech(&self, listener: Party) -> Option<&Speech> {
        let announcement = self.recorder.announcement.as_ref().filter(|_| !self.plan.is_ending);
        if !self.is_customer(listener) {
            // The agent hears it too, and so knows when to speak.
            return announcement.filter(|_| self.plan.agent == Some(listener));
        }
        let of_queue =
            self.queue.speech.as_ref().filter(|_| self.queue.is_busy || self.hears_queue(listener));
        announcement.or(self.flow.speech.as_ref()).or(of_queue)
    }

    fn music(&self, listener: Party) -> Option<Sound> {
        if !self.is_alone(listener) {
            if self.plan.heard_by(listener).all(|speaker| self.has_dropped_out(speaker)) {
                return Some(self.queue.music.clone().unwrap_or(Sound::Melody));
            }
            self.plan
                .heard_by(listener)
                .all(|speaker| self.rings_silently(speaker))
                .then_some(Sound::Ringback)
        } else if self.is_customer(listener) {
            self.queue.music.clone().filter(|_| self.hears_queue(listener))
        } else {
            // A colleague waits while the agent talks with the customer.
            self.plan.agent.is_some_and(|agent| agent != listener).then_some(Sound::Melody)
        }
    }

    fn recording(&self) -> Option<Recording> {
        let participant = self.members.id_of(self.plan.customer?)?;
        if let Some(id) = self.flow.voicemail {
            return Some(Recording { id, participant, is_paused: false, skips_hold: false });
        }
        let track = self.recorder.recording.as_ref().filter(|_| !self.plan.is_ending)?;
        Some(Recording {
            id: track.id,
            participant,
            is_paused: track.is_paused,
            skips_hold: !self.recorder.records_hold,
        })
    }
}

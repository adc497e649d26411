//! The SDP offer/answer state of one party: its own audio, and what it has agreed to receive from its partner.

use audio::LocalEndpoint;
use serde::{Deserialize, Serialize};

use super::account::AudioRules;
use super::message::sdp::{Audio, Description, Direction, Origin};
use super::message::server_audio::{self, Agreement};
use crate::Mismatch;

/// The audio that a party is to hear.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Playback {
    /// The partner's audio. `None` is silence.
    pub audio: Option<Audio>,
    /// Whether the partner's phone holds it, so that it is asked to send nothing.
    pub is_held: bool,
    /// The media server that it hears instead of a partner.
    pub server: Option<LocalEndpoint>,
}

impl Playback {
    /// For a party without a partner: `sendrecv` at a port that discards, so that it never leaves the state that it talks in.
    pub const SILENCE: Self = Self { audio: None, is_held: false, server: None };

    pub fn of_server(local: LocalEndpoint) -> Self {
        Self { server: Some(local), ..Self::SILENCE }
    }
}

/// A party's last SDP.
#[derive(Clone, Default)]
pub struct RemoteMedia {
    description: Option<Description>,
    /// Whether the phone itself wants no audio. It is not read from the answer to a hold of ours.
    pub is_holding: bool,
}

impl RemoteMedia {
    /// The audio that its partner is to hear.
    pub fn for_partner(&self) -> Playback {
        let audio = self.description.as_ref().map(|description| description.audio.clone());
        Playback { audio, is_held: self.is_holding, server: None }
    }
}

/// The audio of one dialog.
pub struct Session {
    origin: Origin,
    pub remote_media: RemoteMedia,
    /// The audio that the party has last agreed to hear.
    pub negotiated: Playback,
    /// `None` on a line whose audio flows between the phones.
    rules: Option<AudioRules>,
    /// The terms of its audio with a media server.
    pub agreement: Option<Agreement>,
}

/// A session with a media server, as it is stored.
#[derive(Serialize, Deserialize)]
pub struct SavedSession {
    origin: Origin,
    remote_sdp: Option<String>,
    agreement: Option<Agreement>,
}

impl Session {
    pub fn new(origin: Origin, rules: Option<AudioRules>) -> Self {
        Self {
            origin,
            remote_media: RemoteMedia::default(),
            negotiated: Playback::SILENCE,
            rules,
            agreement: None,
        }
    }

    pub fn save(&self) -> SavedSession {
        let remote_sdp = self.remote_media.description.as_ref().map(Description::save);
        SavedSession { origin: self.origin.clone(), remote_sdp, agreement: self.agreement.clone() }
    }

    pub fn restore(saved: SavedSession, negotiated: Playback, rules: AudioRules) -> Self {
        let SavedSession { origin, remote_sdp, agreement } = saved;
        let remote_media = RemoteMedia {
            description: remote_sdp.and_then(|sdp| Description::parse(sdp.as_bytes())),
            is_holding: agreement.as_ref().is_some_and(|agreement| !agreement.remote.receives),
        };
        Self { origin, remote_media, negotiated, rules: Some(rules), agreement }
    }

    /// The version of our last description.
    pub fn version(&self) -> u64 {
        self.origin.version()
    }

    /// Our offer.
    pub fn offer(&mut self, playback: &Playback) -> Vec<u8> {
        self.offer_audio(self.audio_of(playback), playback)
    }

    /// Our offer to a party that has asked for one.
    pub fn requested_offer(&mut self, playback: &Playback) -> Vec<u8> {
        match (&playback.server, &self.agreement) {
            (Some(local), Some(agreement)) => self.offer_audio(agreement.audio_with_g711(local), playback),
            _ => self.offer(playback),
        }
    }

    fn offer_audio(&mut self, audio: Audio, playback: &Playback) -> Vec<u8> {
        let layout =
            self.remote_media.description.as_ref().map(|theirs| theirs.layout.clone()).unwrap_or_default();
        let direction = Direction { sends: true, receives: !playback.is_held };
        self.origin.write(Description { audio, direction, layout })
    }

    /// Takes the party's answer to our offer of `playback`. An answer that cannot be used changes nothing.
    pub fn take_answer(&mut self, playback: Playback, body: &[u8]) -> Result<(), Mismatch> {
        let answer = Description::parse(body).ok_or(Mismatch::Codec)?;
        if let (Some(_), Some(rules)) = (playback.server, &self.rules) {
            self.agreement = Some(Agreement::with_answer(&answer, rules)?);
        }
        if !playback.is_held {
            self.remote_media.is_holding = !answer.direction.receives;
        }
        self.remote_media.description = Some(answer);
        self.negotiated = playback;
        Ok(())
    }

    /// Applies the party's offer, and returns the state to restore if that offer is refused.
    pub fn take_offer(&mut self, offer: Description) -> RemoteMedia {
        // A phone that we hold repeats the `inactive` that it answered with.
        let is_echo = self.negotiated.is_held && !offer.direction.sends && !offer.direction.receives;
        let is_holding = if is_echo { self.remote_media.is_holding } else { !offer.direction.receives };
        std::mem::replace(&mut self.remote_media, RemoteMedia { description: Some(offer), is_holding })
    }

    /// Our answer to the party's offer. `None` if the two have no codec in common.
    pub fn answer(&mut self, playback: Playback) -> Option<Vec<u8>> {
        let offer = self.remote_media.description.as_ref()?;
        let audio = match (&playback.server, &self.rules) {
            (Some(local), Some(rules)) => {
                self.agreement.insert(Agreement::with_offer(offer, rules).ok()?).audio(local)
            }
            _ => self.audio_of(&playback).answering(&offer.audio)?,
        };
        let answer = Description {
            audio,
            direction: Direction {
                sends: offer.direction.receives,
                receives: offer.direction.sends && !playback.is_held,
            },
            layout: offer.layout.clone(),
        };
        self.negotiated = playback;
        Some(self.origin.write(answer))
    }

    fn audio_of(&self, playback: &Playback) -> Audio {
        if let (Some(local), Some(rules)) = (&playback.server, &self.rules) {
            let agreed = self.agreement.as_ref().map(|agreement| agreement.audio(local));
            return agreed.unwrap_or_else(|| server_audio::offer(local, rules.srtp));
        }
        match (&playback.audio, &self.remote_media.description) {
            (Some(audio), _) => audio.clone(),
            (None, Some(theirs)) => theirs.audio.discarded(self.origin.ip()),
            (None, None) => Audio::common(self.origin.ip()),
        }
    }
}

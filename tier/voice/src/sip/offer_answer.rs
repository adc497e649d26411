//! The SDP offer/answer state of one party: its own audio, and what it has agreed to receive from its partner.

use super::message::sdp::{Audio, Description, Direction, Origin};

/// The audio that a party is to hear.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Playback {
    /// The partner's audio. `None` is silence.
    pub audio: Option<Audio>,
    /// Whether the partner's phone holds it, so that it is asked to send nothing.
    pub is_held: bool,
}

impl Playback {
    /// For a party without a partner: `sendrecv` at a port that discards, so that it never leaves the state that it talks in.
    pub const SILENCE: Self = Self { audio: None, is_held: false };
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
        Playback { audio, is_held: self.is_holding }
    }
}

/// The audio of one dialog.
pub struct Session {
    origin: Origin,
    pub remote_media: RemoteMedia,
    /// The audio that the party has last agreed to hear.
    pub negotiated: Playback,
}

impl Session {
    pub fn new(origin: Origin) -> Self {
        Self { origin, remote_media: RemoteMedia::default(), negotiated: Playback::SILENCE }
    }

    /// Our offer.
    pub fn offer(&mut self, playback: &Playback) -> Vec<u8> {
        let layout =
            self.remote_media.description.as_ref().map(|theirs| theirs.layout.clone()).unwrap_or_default();
        let direction = Direction { sends: true, receives: !playback.is_held };
        self.origin.write(Description { audio: self.audio_of(playback), direction, layout })
    }

    /// Takes the party's answer to our offer of `hearing`.
    pub fn take_answer(&mut self, playback: Playback, answer: Description) {
        if !playback.is_held {
            self.remote_media.is_holding = !answer.direction.receives;
        }
        self.remote_media.description = Some(answer);
        self.negotiated = playback;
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
        let answer = Description {
            audio: self.audio_of(&playback).answering(&offer.audio)?,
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
        match (&playback.audio, &self.remote_media.description) {
            (Some(audio), _) => audio.clone(),
            (None, Some(theirs)) => theirs.audio.discarded(self.origin.ip()),
            (None, None) => Audio::common(self.origin.ip()),
        }
    }
}

//! The SDP offer/answer state of one party: its own audio, and what it has agreed to receive from its partner.

use super::message::sdp::{Description, Direction, Origin, Sound};

/// The audio that a party is to hear.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hearing {
    /// The partner's audio. `None` is silence.
    pub sound: Option<Sound>,
    /// Whether the partner's phone holds it, so that it is asked to send nothing.
    pub is_held: bool,
}

impl Hearing {
    /// For a party without a partner: `sendrecv` at a port that discards, so that it never leaves the state that it talks in.
    pub const SILENCE: Self = Self { sound: None, is_held: false };
}

/// A party's last SDP.
#[derive(Clone, Default)]
pub struct Said {
    description: Option<Description>,
    /// Whether the phone itself wants no audio. It is not read from the answer to a hold of ours.
    pub is_holding: bool,
}

impl Said {
    /// The audio that its partner is to hear.
    pub fn heard(&self) -> Hearing {
        let sound = self.description.as_ref().map(|description| description.sound.clone());
        Hearing { sound, is_held: self.is_holding }
    }
}

/// The audio of one dialog.
pub struct Session {
    origin: Origin,
    pub said: Said,
    /// The audio that the party has last agreed to hear.
    pub told: Hearing,
}

impl Session {
    pub fn new(origin: Origin) -> Self {
        Self { origin, said: Said::default(), told: Hearing::SILENCE }
    }

    /// Our offer.
    pub fn offer(&mut self, hearing: &Hearing) -> Vec<u8> {
        let layout = self.said.description.as_ref().map(|theirs| theirs.layout.clone()).unwrap_or_default();
        let direction = Direction { sends: true, receives: !hearing.is_held };
        self.origin.write(Description { sound: self.sound_of(hearing), direction, layout })
    }

    /// Takes the party's answer to our offer of `hearing`.
    pub fn take_answer(&mut self, hearing: Hearing, answer: Description) {
        if !hearing.is_held {
            self.said.is_holding = !answer.direction.receives;
        }
        self.said.description = Some(answer);
        self.told = hearing;
    }

    /// Applies the party's offer, and returns the state to restore if that offer is refused.
    pub fn take_offer(&mut self, offer: Description) -> Said {
        // A phone that we hold repeats the `inactive` that it answered with.
        let is_echo = self.told.is_held && !offer.direction.sends && !offer.direction.receives;
        let is_holding = if is_echo { self.said.is_holding } else { !offer.direction.receives };
        std::mem::replace(&mut self.said, Said { description: Some(offer), is_holding })
    }

    /// Our answer to the party's offer. `None` if the two have no codec in common.
    pub fn answer(&mut self, hearing: Hearing) -> Option<Vec<u8>> {
        let offer = self.said.description.as_ref()?;
        let answer = Description {
            sound: self.sound_of(&hearing).answering(&offer.sound)?,
            direction: Direction {
                sends: offer.direction.receives,
                receives: offer.direction.sends && !hearing.is_held,
            },
            layout: offer.layout.clone(),
        };
        self.told = hearing;
        Some(self.origin.write(answer))
    }

    fn sound_of(&self, hearing: &Hearing) -> Sound {
        match (&hearing.sound, &self.said.description) {
            (Some(sound), _) => sound.clone(),
            (None, Some(theirs)) => theirs.sound.discarded(self.origin.ip()),
            (None, None) => Sound::common(self.origin.ip()),
        }
    }
}

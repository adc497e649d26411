//! The audio of one call. At each tick, every participant is sent the sum of the voices and sounds that it is to hear.

mod player;
mod recorder;
mod settings;

pub use recorder::Chunk;
pub use settings::{Listening, ParticipantId, Playback, Recording, Settings, Sound};

use crate::rtp::{Packet, Quality, Receiver, Sender, Voice};
use crate::{Clip, ClipId, Format, Key, SILENCE, mix};
use player::{Clips, Player};
use recorder::{Channel, Recorder};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// Something that a room's controller needs to know.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum Event {
    /// A participant has pressed a key. No other participant hears it, and it is not recorded.
    Key { from: ParticipantId, key: Key },
    /// The prompt with this id has ended. If a key has interrupted it, that key's event comes first.
    Played { to: ParticipantId, playback: u64 },
    /// A second of a recording is complete, or the recording has ended.
    Recorded(Chunk),
}

#[derive(Default)]
struct Participant {
    listening: Listening,
    receiver: Receiver,
    /// `None` until it is connected.
    sender: Option<Sender>,
    player: Player,
    are_prompts_delayed: bool,
}

/// The participants of a call, with their streams. Methods ignore a participant that the settings do not have.
#[derive(Default)]
pub struct Room {
    participants: BTreeMap<ParticipantId, Participant>,
    clips: Clips,
    recording: Option<Recording>,
    recorder: Recorder,
    events: Vec<Event>,
}

impl Room {
    /// Takes effect with the next tick. Empty settings give the last chunk of a recording.
    pub fn apply(&mut self, settings: Settings) {
        let recording_id = |recording: Option<Recording>| recording.map(|recording| recording.id);
        if recording_id(self.recording) != recording_id(settings.recording) {
            self.events.extend(self.recorder.flush().map(Event::Recorded));
        }
        self.recording = settings.recording;
        self.clips.retain(|id, _| settings.clips().any(|wanted| wanted == id));
        self.participants.retain(|id, _| settings.participants.contains_key(id));
        for (id, listening) in settings.participants {
            let participant = self.participants.entry(id).or_default();
            participant.player.change(&participant.listening, &listening);
            if participant.listening.is_secret && !listening.is_secret {
                participant.receiver.discard_audio();
            }
            participant.listening = listening;
        }
    }

    /// Starts a participant's streams and its prompt. The random `seed` gives the first SSRC, sequence and timestamp. A
    /// later call changes only the format.
    pub fn connect(&mut self, id: ParticipantId, format: Format, seed: u64) {
        if let Some(participant) = self.participants.get_mut(&id) {
            participant.sender.get_or_insert_with(|| Sender::new(format, seed)).set_format(format);
        }
    }

    /// Lets a participant's prompts and music wait, as long as it could not hear them.
    pub fn delay_prompts(&mut self, id: ParticipantId, are_delayed: bool) {
        if let Some(participant) = self.participants.get_mut(&id) {
            participant.are_prompts_delayed = are_delayed;
        }
    }

    /// The clips that the settings name, and that were not added yet.
    #[must_use]
    pub fn missing_clips(&self) -> BTreeSet<ClipId> {
        let wanted = self.participants.values().flat_map(|participant| participant.listening.clips());
        wanted.filter(|id| !self.clips.contains_key(id)).cloned().collect()
    }

    /// Keeps a clip until settings are applied that do not name it.
    pub fn add_clip(&mut self, clip: Clip) {
        self.clips.insert(clip.id().clone(), clip);
    }

    /// Takes a packet that a connected participant has sent. Its `arrival` counts from any fixed moment.
    pub fn receive(&mut self, from: ParticipantId, packet: &Packet<'_>, arrival: Duration) {
        let Some(participant) = self.participants.get_mut(&from) else { return };
        let Some(sender) = &participant.sender else { return };
        if let Some(key) = participant.receiver.receive(sender.format(), packet, arrival) {
            self.events.push(participant.press(from, key));
        }
    }

    /// Sends keys to a participant: as events if its format has them, or else as tones. At most 64 keys wait.
    pub fn send_keys(&mut self, to: ParticipantId, keys: &[Key]) {
        if let Some(Participant { sender: Some(sender), .. }) = self.participants.get_mut(&to) {
            sender.press(keys);
        }
    }

    /// What was measured of the packets that a participant has sent.
    #[must_use]
    pub fn quality(&self, id: ParticipantId) -> Option<Quality> {
        self.participants.get(&id).map(|participant| participant.receiver.quality())
    }

    /// Mixes the next 20 ms, and sends one packet to each connected participant.
    pub fn tick(&mut self, mut send: impl FnMut(ParticipantId, &Packet<'_>)) {
        let next_voice = |(id, participant): (&ParticipantId, &mut Participant)| {
            (*id, participant.next_voice(*id, &mut self.events))
        };
        let voices: Vec<_> = self.participants.iter_mut().map(next_voice).collect();
        let mut channels = [Channel { frame: SILENCE, has_key: false }; 2];
        for (participant, (id, said)) in self.participants.values_mut().zip(&voices) {
            let Participant { listening, player, sender: Some(sender), .. } = participant else { continue };
            let sounds =
                if participant.are_prompts_delayed { SILENCE } else { player.tick(listening, &self.clips) };
            let mut heard = Channel { frame: sounds, has_key: false };
            for (_, voice) in voices.iter().filter(|(speaker, _)| listening.hears.contains(speaker)) {
                mix(&mut heard.frame, &voice.frame);
                heard.has_key |= voice.has_key;
            }
            sender.tick(&heard.frame, |packet| send(*id, packet));
            self.events
                .extend(player.take_ended(listening).map(|playback| Event::Played { to: *id, playback }));
            if let Some(recording) = self.recording.filter(|recording| recording.participant == *id) {
                channels = [*said, heard];
                if recording.is_paused || recording.skips_hold && listening.hears.is_empty() {
                    channels.iter_mut().for_each(|channel| channel.frame = SILENCE);
                }
            }
        }
        if let Some(recording) = self.recording {
            let [said, heard] = &channels;
            self.events.extend(self.recorder.push(recording.id, said, heard).map(Event::Recorded));
        }
    }

    /// The events since the last call, in their order. Call it after every tick.
    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }
}

impl Participant {
    fn press(&mut self, from: ParticipantId, key: Key) -> Event {
        self.player.note_key(&self.listening);
        Event::Key { from, key }
    }

    /// Tones count as keys only where no events were negotiated, since a gateway may send both.
    fn next_voice(&mut self, id: ParticipantId, events: &mut Vec<Event>) -> Channel {
        let Voice { frame, has_key, key_of_tones } = self.receiver.tick();
        let reads_tones =
            |sender: &Sender| sender.format().key_payload_type.is_none() && !sender.expects_echo();
        if let Some(key) = key_of_tones.filter(|_| self.sender.as_ref().is_some_and(reads_tones)) {
            events.push(self.press(id, key));
        }
        Channel { frame: if self.listening.is_secret { SILENCE } else { frame }, has_key }
    }
}

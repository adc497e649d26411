//! A participant's connection, and whether the other end is still there.

use crate::server::resources::Resources;
use crate::server::tick::{TICKS_PER_SECOND, Tick};
use crate::server::{rtp, webrtc};
use crate::state::{Connection, Endpoints, Error, Measurement, MissingAudio, RoomEvent};
use audio::Format;
use audio::room::ParticipantId;
use audio::rtp::{Counts, Packet};
use std::time::Duration;

const SENDING_TICKS: u32 = TICKS_PER_SECOND;
/// A browser without a microphone only checks its connection, every four to six seconds.
const DISCONNECT_TICKS: u32 = 8 * TICKS_PER_SECOND;
/// A phone's first packet shows that it has our answer, and that a NAT before it is open. Some send none until we do.
const FIRST_PACKET_TICKS_MAX: u32 = TICKS_PER_SECOND;
/// Some trunks start a call inactive, and open it a moment later.
const DELAYED_TICKS_MAX: u32 = 5 * TICKS_PER_SECOND;

enum Transport {
    Rtp(Box<rtp::Peer>),
    WebRtc(Box<webrtc::Peer>),
}

pub(super) struct Participant {
    id: ParticipantId,
    transport: Transport,
    /// The format that the mixer was last given.
    format: Option<Format>,
    /// Ticks are counted instead of time, so that a stall of the server is not blamed on the peer.
    silent_ticks: u32,
    /// Whether a phone has sent audio at all, or whether a browser did so until it fell silent.
    has_sent_audio: bool,
    /// The ticks for which prompts have waited, because it could not hear them yet. `None` once it can.
    delayed_ticks: Option<u32>,
    /// The last event about the connection.
    pub presence: Option<RoomEvent>,
}

impl Participant {
    /// Keeps the present connection if it can become the wanted one.
    pub(super) fn connect(
        id: ParticipantId,
        present: Option<Self>,
        wanted: &Connection,
        resources: &Resources,
    ) -> Result<Self, Error> {
        if let Some(mut participant) = present
            && participant.update(wanted)
        {
            return Ok(participant);
        }
        let no_port = |error: std::io::Error| {
            tracing::warn!(%error, "no audio port could be opened");
            resources.metrics.refused("port");
            Error::NoPort
        };
        let transport = match wanted {
            Connection::Rtp { remote } => {
                let mut peer = rtp::Peer::open(&resources.rtp_ports, &resources.settings).map_err(no_port)?;
                peer.set_remote(*remote);
                Transport::Rtp(Box::new(peer))
            }
            Connection::WebRtc { offer } => {
                let port = resources.webrtc_port().map_err(no_port)?;
                Transport::WebRtc(Box::new(webrtc::Peer::accept(offer, port).ok_or(Error::BadOffer)?))
            }
        };
        Ok(Self {
            id,
            transport,
            format: None,
            silent_ticks: 0,
            has_sent_audio: false,
            delayed_ticks: Some(0),
            presence: None,
        })
    }

    fn update(&mut self, wanted: &Connection) -> bool {
        match (&mut self.transport, wanted) {
            (Transport::Rtp(peer), Connection::Rtp { remote }) => {
                if peer.remote() != *remote {
                    peer.set_remote(*remote);
                    self.silent_ticks = 0;
                }
                true
            }
            (Transport::WebRtc(peer), Connection::WebRtc { offer }) => peer.offer == *offer,
            _ => false,
        }
    }

    pub(super) fn describe(&self, endpoints: &mut Endpoints) {
        match &self.transport {
            Transport::Rtp(peer) => endpoints.rtp.extend([(self.id, peer.local)]),
            Transport::WebRtc(peer) => endpoints.answers.extend([(self.id, peer.answer.clone())]),
        }
    }

    pub(super) fn is_sending(&self) -> bool {
        self.silent_ticks < SENDING_TICKS
    }

    /// Tells the mixer when audio can flow, so that a prompt does not start before it can be heard.
    pub(super) fn update_format(&mut self, mixer: &mut audio::room::Room) {
        let format = match &self.transport {
            Transport::Rtp(peer) => peer.remote().map(|remote| remote.format),
            Transport::WebRtc(peer) => peer.format(),
        };
        if let Some(format) = format
            && self.format.replace(format) != Some(format)
        {
            mixer.connect(self.id, format, crate::random_number());
        }
    }

    /// Gives the mixer the packets that have arrived. Returns an event if the peer has come or gone.
    pub(super) fn receive(
        &mut self,
        mixer: &mut audio::room::Room,
        tick: &mut Tick<'_>,
    ) -> Option<RoomEvent> {
        let id = self.id;
        let mut has_audio = false;
        let mut deliver = |packet: &Packet<'_>, arrival| {
            has_audio = true;
            mixer.receive(id, packet, arrival);
        };
        let was_heard = match &mut self.transport {
            Transport::Rtp(peer) => peer.receive(tick, &mut deliver),
            Transport::WebRtc(peer) => peer.receive(tick, &mut deliver),
        };
        self.update_format(mixer);
        if has_audio || was_heard && !self.is_sending() {
            self.has_sent_audio = has_audio;
        }
        self.silent_ticks = if was_heard { 0 } else { self.silent_ticks.saturating_add(1) };
        if let Some(ticks) = self.delayed_ticks.filter(|_| self.format.is_some()) {
            self.delayed_ticks = (ticks < DELAYED_TICKS_MAX && !self.can_hear()).then_some(ticks + 1);
            mixer.delay_prompts(id, self.delayed_ticks.is_some());
        }
        let presence = self.current_presence(was_heard, mixer)?;
        (self.presence.as_ref() != Some(&presence)).then(|| self.presence.insert(presence).clone())
    }

    fn can_hear(&self) -> bool {
        let Transport::Rtp(peer) = &self.transport else { return true };
        // A simulated phone has no port, and its prompts play to nobody.
        let is_simulated = peer.remote().is_some_and(|remote| remote.address.port() == 0);
        let has_waited = self.has_sent_audio || self.silent_ticks >= FIRST_PACKET_TICKS_MAX;
        is_simulated || peer.destination().is_some() && has_waited
    }

    fn current_presence(&self, was_heard: bool, mixer: &audio::room::Room) -> Option<RoomEvent> {
        let from = self.id;
        let missing = |cause| Some(RoomEvent::AudioMissing { from, cause });
        match &self.transport {
            Transport::Rtp(_) if was_heard => Some(RoomEvent::Connected(from)),
            Transport::Rtp(peer) if peer.remote().is_none() || self.is_sending() => None,
            Transport::Rtp(peer) => missing(match peer.refusal {
                Some(refusal) => refusal,
                None if !self.has_sent_audio => MissingAudio::NeverArrived,
                None if mixer.quality(from)?.suppresses_silence => MissingAudio::Pause,
                None => MissingAudio::Stopped,
            }),
            Transport::WebRtc(peer) if peer.format().is_none() || self.silent_ticks >= DISCONNECT_TICKS => {
                self.presence.is_some().then_some(RoomEvent::Disconnected(from))
            }
            Transport::WebRtc(_) if self.has_sent_audio && !self.is_sending() => {
                missing(MissingAudio::Stopped)
            }
            Transport::WebRtc(_) => Some(RoomEvent::Connected(from)),
        }
    }

    pub(super) fn exchange_reports(&mut self, mixer: &audio::room::Room, tick: &mut Tick<'_>) {
        if let Transport::Rtp(peer) = &mut self.transport {
            peer.exchange_reports(tick, || mixer.quality(self.id)?.reception);
        }
    }

    /// `None` if it has never been connected.
    pub(super) fn measured(&self, mixer: &audio::room::Room) -> Option<RoomEvent> {
        let Counts { received, lost, late, jitter_sum, jitter_packets } = mixer.quality(self.id)?.counts;
        let reported = match &self.transport {
            Transport::Rtp(peer) => peer.measurement(),
            Transport::WebRtc(peer) => peer.measurement(),
        };
        let jitter = jitter_sum.checked_div(jitter_packets as u32).unwrap_or_default();
        let measurement = Measurement {
            received: received - late,
            lost: lost + late,
            jitter_ms: (jitter + Duration::from_micros(500)).as_millis() as u32,
            ..reported
        };
        (received + reported.sent > 0).then_some(RoomEvent::Measured { of: self.id, measurement })
    }

    pub(super) fn send(&mut self, packet: &Packet<'_>, tick: &mut Tick<'_>) {
        match &mut self.transport {
            Transport::Rtp(peer) => peer.send(packet, tick),
            Transport::WebRtc(peer) => peer.send(packet, tick),
        }
    }
}

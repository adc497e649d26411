//! A participant's connection, and whether the other end is still there.

use crate::server::resources::Resources;
use crate::server::tick::{TICKS_PER_SECOND, Tick};
use crate::server::{rtp, webrtc};
use crate::state::{Connection, Endpoints, Error, RoomEvent};
use audio::Format;
use audio::room::ParticipantId;
use audio::rtp::Packet;

const SENDING_TICKS: u32 = TICKS_PER_SECOND;
/// A browser without a microphone only checks its connection, every four to six seconds.
const DISCONNECT_TICKS: u32 = 8 * TICKS_PER_SECOND;
const TIMEOUT_TICKS: u32 = 60 * TICKS_PER_SECOND;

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
        Ok(Self { id, transport, format: None, silent_ticks: 0, presence: None })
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
        let mut deliver = |packet: &Packet<'_>| mixer.receive(id, packet);
        let was_heard = match &mut self.transport {
            Transport::Rtp(peer) => peer.receive(tick, &mut deliver),
            Transport::WebRtc(peer) => peer.receive(tick, &mut deliver),
        };
        self.update_format(mixer);
        self.silent_ticks = if was_heard { 0 } else { self.silent_ticks.saturating_add(1) };
        let presence = match &self.transport {
            Transport::Rtp(_) if was_heard => RoomEvent::Connected(id),
            Transport::Rtp(peer) if peer.destination().is_none() => return None,
            _ if self.silent_ticks >= TIMEOUT_TICKS => RoomEvent::TimedOut(id),
            Transport::WebRtc(peer) if peer.format().is_some() && self.silent_ticks < DISCONNECT_TICKS => {
                RoomEvent::Connected(id)
            }
            Transport::WebRtc(_) if self.presence.is_some() => RoomEvent::Disconnected(id),
            _ => return None,
        };
        (self.presence.as_ref() != Some(&presence)).then(|| self.presence.insert(presence).clone())
    }

    pub(super) fn send(&mut self, packet: &Packet<'_>, tick: &mut Tick<'_>) {
        match &mut self.transport {
            Transport::Rtp(peer) => peer.send(packet, tick),
            Transport::WebRtc(peer) => peer.send(packet, tick),
        }
    }
}

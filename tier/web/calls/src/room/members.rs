//! The parties in a room, and how the audio of each travels.

use super::key_copies::KeyCopies;
use crate::browser::is_browser;
use audio::room::ParticipantId;
use audio::{Codec, Format, LocalEndpoint, RemoteEndpoint};
use media::{Connection, MissingAudio};
use messages::encryption;
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::time::Instant;
use voice::Party;

/// A page may be about to connect to a simulated phone, and should not miss the greeting.
const SIMULATED_WAIT_MAX: Duration = Duration::from_secs(2);

pub(crate) struct Member {
    /// It differs from the party's id, because a port is reserved before a phone is dialled.
    pub(super) id: ParticipantId,
    /// `None` until a browser has made its offer.
    pub(super) connection: Option<Connection>,
    /// The server's end, as the phone was last told it.
    pub(super) advertised: Option<LocalEndpoint>,
    /// Takes the answer to a browser's offer.
    pub(super) reply: Option<oneshot::Sender<String>>,
    pub(super) has_sent_audio: bool,
    /// Why its audio does not arrive at the moment, and since when that counts.
    pub(super) missing_audio: Option<(MissingAudio, Instant)>,
    /// Whether the line's log tells of its missing audio.
    pub(super) was_missed: bool,
    pub(super) keys: KeyCopies,
    added_at: Instant,
}

impl Member {
    pub(crate) fn new(id: ParticipantId, connection: Option<Connection>) -> Self {
        Self {
            id,
            connection,
            advertised: None,
            reply: None,
            has_sent_audio: false,
            missing_audio: None,
            was_missed: false,
            keys: KeyCopies::default(),
            added_at: Instant::now(),
        }
    }

    pub(super) fn phone() -> Self {
        Self { connection: Some(Connection::Rtp { remote: None }), ..Self::browser() }
    }

    pub(super) fn browser() -> Self {
        Self::new(ParticipantId(u64::from_le_bytes(encryption::random())), None)
    }

    /// Whether it is a phone whose address is known.
    pub(super) fn has_address(&self) -> bool {
        self.remote().is_some()
    }

    pub(super) fn remote(&self) -> Option<RemoteEndpoint> {
        match self.connection {
            Some(Connection::Rtp { remote }) => remote,
            _ => None,
        }
    }

    /// Another cause does not restart the time.
    pub(super) fn note_missing_audio(&mut self, cause: MissingAudio) {
        self.missing_audio = Some((cause, self.missing_audio.map_or_else(Instant::now, |(_, since)| since)));
    }
}

#[derive(Default)]
pub(crate) struct Members {
    pub(crate) by_party: BTreeMap<Party, Member>,
}

impl Members {
    pub(super) fn id_of(&self, party: Party) -> Option<ParticipantId> {
        self.by_party.get(&party).map(|member| member.id)
    }

    pub(super) fn find(&mut self, id: ParticipantId) -> Option<(Party, &mut Member)> {
        self.by_party.iter_mut().find(|(_, member)| member.id == id).map(|(party, member)| (*party, member))
    }

    pub(super) fn browsers(&self) -> impl Iterator<Item = Party> {
        self.by_party.keys().copied().filter(|party| is_browser(*party))
    }

    pub(super) fn participants(&self) -> BTreeMap<Party, ParticipantId> {
        self.by_party.iter().map(|(party, member)| (*party, member.id)).collect()
    }

    pub(super) fn connections(&self) -> BTreeMap<ParticipantId, Connection> {
        self.by_party.values().filter_map(|member| Some((member.id, member.connection.clone()?))).collect()
    }

    /// Prompts play only to connected parties. So a simulated phone without a page gets an address that leads nowhere.
    pub(super) fn connect_silent_phones(&mut self) {
        let format = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: None };
        let nowhere =
            RemoteEndpoint { address: (Ipv4Addr::UNSPECIFIED, 0).into(), format, key: None, receives: false };
        for member in
            self.by_party.values_mut().filter(|member| member.added_at.elapsed() >= SIMULATED_WAIT_MAX)
        {
            if let Some(Connection::Rtp { remote }) = &mut member.connection {
                *remote = Some(nowhere);
            }
        }
    }

    /// A browser's offer is good for one server only.
    pub(super) fn forget_offers(&mut self) {
        for member in self.by_party.values_mut() {
            member.connection.take_if(|connection| matches!(connection, Connection::WebRtc { .. }));
            member.reply = None;
        }
    }

    /// Takes the address from a phone's SDP. The dialer has checked it against the tier's network rules.
    pub(super) fn set_remote(&mut self, party: Party, remote: RemoteEndpoint) {
        if let Some(member) = self.by_party.get_mut(&party) {
            member.connection = Some(Connection::Rtp { remote: Some(remote) });
        }
    }
}
